#include "checker/ci/source_root.h"

#include <system_error>

namespace kelpie::ci {

std::optional<std::filesystem::path> FindRepositoryRoot(const std::filesystem::path& start) {
  std::error_code ignored;
  for (std::filesystem::path folder = std::filesystem::canonical(start, ignored);; folder = folder.parent_path()) {
    if (std::filesystem::exists(folder / ".git", ignored)) return folder;
    if (folder == folder.parent_path()) return std::nullopt;
  }
}

SourceRoot::SourceRoot(const std::string& folder) {
  std::error_code ignored;
  root_ = std::filesystem::canonical(folder.empty() ? FindRepositoryRoot().value_or(".").string() : folder, ignored);
}

std::string SourceRoot::Locate(const std::string& path) const {
  std::error_code error;
  const std::filesystem::path absolute = std::filesystem::absolute(path, error);
  // The second spelling is for a file that is reached through a link to somewhere outside the root.
  for (const std::filesystem::path& spelling :
       {std::filesystem::weakly_canonical(absolute, error), absolute.lexically_normal()}) {
    const std::filesystem::path relative = spelling.lexically_relative(root_);
    if (!relative.empty() && *relative.begin() != "..") return relative.string();
  }
  return absolute.lexically_normal().string();
}

}  // namespace kelpie::ci
