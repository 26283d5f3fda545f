#include "checker/ci/source_root.h"

#include <algorithm>
#include <deque>
#include <system_error>

namespace kelpie::ci {

std::optional<std::filesystem::path> FindRepositoryRoot(const std::filesystem::path& start) {
  std::error_code ignored;
  for (std::filesystem::path folder = std::filesystem::canonical(start, ignored);; folder = folder.parent_path()) {
    if (std::filesystem::exists(folder / ".git", ignored)) return folder;
    if (folder == folder.parent_path()) return std::nullopt;
  }
}

// weakly_canonical would stop resolving links at the first missing folder, which is created later.
bool MayProjectWrite(const std::string& folder, const std::string& path) {
  namespace fs = std::filesystem;
  constexpr int kLinksMax = 40;  // the kernel's limit
  std::error_code error;
  fs::path reached = fs::canonical(folder.empty() ? "." : folder, error);
  if (error) return false;
  const fs::path root = FindRepositoryRoot(reached).value_or(reached);
  const auto is_inside = [&] {
    const auto [in_root, below] = std::ranges::mismatch(root, reached);
    return in_root == root.end() && std::find(below, reached.end(), ".git") == reached.end();
  };
  std::deque<fs::path> names = {path};
  for (int link_count = 0; !names.empty();) {
    const fs::path name = std::move(names.front());
    names.pop_front();
    if (std::distance(name.begin(), name.end()) > 1) {
      names.insert(names.begin(), name.begin(), name.end());
      continue;
    }
    if (name.empty() || name == ".") continue;
    reached = name == ".." ? reached.parent_path() : reached / name;
    const fs::file_status status = fs::symlink_status(reached, error);
    if (!fs::exists(status) && !is_inside()) return false;
    if (!fs::is_symlink(status)) continue;
    names.push_front(fs::read_symlink(reached, error));
    if (error || ++link_count > kLinksMax) return false;
    reached = reached.parent_path();
  }
  return is_inside();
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
