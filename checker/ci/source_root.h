// The folder that the paths in reports are relative to. GitHub and coverage services look a path up in the repository,
// wherever the check was run.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

namespace kelpie::ci {

// The nearest folder with a `.git`, from the current folder upwards.
[[nodiscard]] std::optional<std::filesystem::path> FindRepositoryRoot(const std::filesystem::path& start = ".");

// Whether a project file in `folder` may name `path`, which is relative to it, as an output. Behind all symbolic links
// it must lie in the repository of that folder, or without one in the folder itself, and not in a `.git`.
[[nodiscard]] bool MayProjectWrite(const std::string& folder, const std::string& path);

class SourceRoot {
 public:
  // An empty `folder` stands for the root of the repository, or for the current folder if there is no repository.
  explicit SourceRoot(const std::string& folder);

  // `path` is absolute, or relative to the current folder. The result is relative to the root if the file is below it,
  // and absolute otherwise.
  [[nodiscard]] std::string Locate(const std::string& path) const;

 private:
  std::filesystem::path root_;
};

}  // namespace kelpie::ci
