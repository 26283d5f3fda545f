#include "tests/fuzz/fuzz.h"

#include <sys/mman.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>

namespace kelpie::fuzz {

void Require(bool claim, const char* what) {
  if (claim) return;
  std::fprintf(stderr, "CLAIM BROKEN: %s\n", what);
  std::abort();
}

std::size_t ContentBytesMax(std::string_view file) {
  const std::string_view head = file.substr(0, 2);
  const bool is_packed = head == "\x1F\x8B" || file.find("\x28\xB5\x2F\xFD") != std::string_view::npos;
  if (is_packed) return 3 * kUnpackedBytesMax;  // it may be UTF-16, and one more buffer may pass the limit
  const bool is_utf16 = head == "\xFF\xFE" || head == "\xFE\xFF" || head.find('\0') != std::string_view::npos;
  return file.size() + (is_utf16 ? file.size() / 2 : 0);
}

MemoryFile::MemoryFile() : descriptor_(memfd_create("kelpie-fuzz", MFD_CLOEXEC)) {
  Require(descriptor_ >= 0, "a file in memory");
}

MemoryFile::~MemoryFile() { close(descriptor_); }

void MemoryFile::Write(std::string_view bytes) const {
  Require(ftruncate(descriptor_, 0) == 0, "truncate");
  std::size_t done = 0;
  while (done < bytes.size()) {
    const ssize_t count = pwrite(descriptor_, bytes.data() + done, bytes.size() - done, static_cast<off_t>(done));
    Require(count > 0, "write");
    done += static_cast<std::size_t>(count);
  }
}

}  // namespace kelpie::fuzz
