#include "checker/ci/input_file.h"

#include <array>
#include <cerrno>
#include <cstring>
#include <fstream>

#include "tla/source/utf16_text.h"

namespace kelpie::ci {

Expected<std::string> ReadInputFile(const std::string& path, std::uint64_t size_mib_max) {
  std::ifstream file(path, std::ios::binary);
  std::string text;
  std::array<char, 1U << 16U> buffer{};
  while (file) {
    file.read(buffer.data(), buffer.size());
    text.append(buffer.data(), static_cast<std::size_t>(file.gcount()));
    if (text.size() > size_mib_max << 20U)
      return InputError(path, "the file is larger than " + std::to_string(size_mib_max) + " MiB");
  }
  if (!file.eof()) return InputError(path, std::string("the file cannot be read: ") + std::strerror(errno));
  if (auto utf8 = tla::DecodeUtf16Text(text)) return std::move(*utf8);
  if (text.starts_with("\xEF\xBB\xBF")) text.erase(0, 3);
  return text;
}

}  // namespace kelpie::ci
