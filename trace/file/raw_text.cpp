#include "trace/file/raw_text.h"

#include <algorithm>
#include <string_view>

#include "trace/file/input.h"
#include "trace/file/sniff.h"

namespace kelpie::trace::file {

Result<RawText> ReadRawText(const std::string& path, const ReaderOptions& options, std::uint64_t from,
                            std::size_t bytes_max) {
  Result<Input> input = Input::Open(path, options.buffer_bytes);
  if (!input.ok()) return input.TakeError();
  if (Status detected = input->DetectCompression(options.unpacked_bytes_max); !detected.ok()) return detected.error();
  if (Result<bool> head = input->Ensure(4); !head.ok()) return head.TakeError();
  SelectEncoding(*input);
  RawText raw{std::max(from, input->offset()), {}};
  while (raw.text.size() < bytes_max) {
    Result<bool> more = input->Ensure(1);
    if (!more.ok()) return more.TakeError();
    if (!*more) break;
    const std::string_view data = input->data();
    const std::uint64_t skipped = raw.offset - std::min(raw.offset, input->offset());
    if (skipped < data.size()) raw.text += data.substr(skipped, bytes_max - raw.text.size());
    input->Consume(data.size());
  }
  return raw;
}

}  // namespace kelpie::trace::file
