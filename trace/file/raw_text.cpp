#include "trace/file/raw_text.h"

#include <algorithm>

#include "trace/file/follower.h"
#include "trace/file/sniff.h"

namespace kelpie::trace::file {

Result<RawTextReader> RawTextReader::Open(const std::string& path, const ReaderOptions& options) {
  const std::string& file = path == options.pipe_name ? options.pipe_copy_path : path;
  Result<Input> input = Input::Open(file, options.buffer_bytes, Follower::WithoutWaiting(options.wait));
  if (!input.ok()) return input.TakeError();
  if (Status detected = input->DetectCompression(options.unpacked_bytes_max); !detected.ok()) return detected.error();
  if (Result<bool> head = input->Ensure(4); !head.ok()) return head.TakeError();
  SelectEncoding(*input);
  return RawTextReader(std::move(*input));
}

Result<RawText> RawTextReader::Read(std::uint64_t from, std::size_t bytes_max) {
  from = std::max(from, input_.offset() - consumed_.size());
  const auto available = [&] { return input_.offset() - std::min(from, input_.offset()); };
  while (available() < bytes_max) {
    Result<bool> more = input_.Ensure(1);
    if (!more.ok()) return more.TakeError();
    if (!*more) break;
    consumed_.erase(0, consumed_.size() - available()).append(input_.data());
    input_.Consume(input_.data().size());
  }
  return RawText{from, consumed_.substr(consumed_.size() - available(), bytes_max)};
}

Result<RawText> ReadRawText(const std::string& path, const ReaderOptions& options, std::uint64_t from,
                            std::size_t bytes_max) {
  Result<RawTextReader> reader = RawTextReader::Open(path, options);
  if (!reader.ok()) return reader.TakeError();
  return reader->Read(from, bytes_max);
}

}  // namespace kelpie::trace::file
