#include "checker/os/program_path.h"

#include <dlfcn.h>

#include <filesystem>
#include <system_error>

namespace kelpie::os {

#if defined(__linux__) && !defined(KELPIE_POSIX_FALLBACKS)

std::string ProgramPath() {
  std::error_code error;
  return std::filesystem::read_symlink("/proc/self/exe", error).string();
}

#else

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
