#include "checker/os/system_calls.h"

#include <dlfcn.h>
#include <fcntl.h>

#include <filesystem>
#include <system_error>

namespace kelpie::os {

void CloseDescriptor(int& descriptor) {
  if (descriptor >= 0) ::close(descriptor);
  descriptor = -1;
}

std::vector<char*> NullTerminated(std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  pointers.reserve(texts.size() + 1);
  for (std::string& text : texts) pointers.push_back(text.data());
  pointers.push_back(nullptr);
  return pointers;
}

#if defined(__linux__) && !defined(KELPIE_POSIX_FALLBACKS)

bool OpenPipe(std::array<int, 2>& ends) { return ::pipe2(ends.data(), O_CLOEXEC) == 0; }

std::string ProgramPath() {
  std::error_code error;
  return std::filesystem::read_symlink("/proc/self/exe", error).string();
}

#else

// A program that another thread starts between these calls inherits the ends.
bool OpenPipe(std::array<int, 2>& ends) {
  if (::pipe(ends.data()) != 0) return false;
  for (const int end : ends) ::fcntl(end, F_SETFD, FD_CLOEXEC);
  return true;
}

// The checker is linked statically, so the loader's file that holds its data is the program.
std::string ProgramPath() {
  static constexpr char kAnchor = 0;
  Dl_info file{};
  if (::dladdr(&kAnchor, &file) == 0 || file.dli_fname == nullptr) return "";
  std::error_code error;
  return std::filesystem::canonical(file.dli_fname, error).string();
}

#endif

}  // namespace kelpie::os
