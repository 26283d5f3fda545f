#include "checker/diff/text_file.h"

#include "trace/file/input.h"
#include "trace/file/sniff.h"

namespace kelpie::diff {

Result<std::string> ReadTextStart(const std::string& path, std::size_t size_bytes) {
  constexpr std::size_t kChunkBytes = 4'096;
  trace::Result<trace::file::Input> input = trace::file::Input::Open(path, kChunkBytes);
  if (!input.ok()) return Fail(input.error());
  std::string text;
  for (bool has_more = true, is_first = true; has_more && text.size() < size_bytes; is_first = false) {
    const trace::Result<bool> read = input->Ensure(kChunkBytes);
    if (!read.ok()) return Fail(read.error());
    has_more = *read;
    if (is_first) trace::file::SelectEncoding(*input);
    text += input->data();
    input->Consume(input->data().size());
  }
  return text;
}

}  // namespace kelpie::diff
