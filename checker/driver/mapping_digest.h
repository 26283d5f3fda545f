// Whether a check may go on from a checkpoint with the present text of its mapping.
//
//   const MappingDigest digest(module, sources);
//   store(digest.Text());
//   if (!digest.Continues(stored)) ...
//
// The rules must be the same. The declarations that Kelpie asks for may differ, because the lines that a checkpoint
// covers may be gone when it asks. They say which later lines are checked and in which order, and no state depends on
// them. Blank lines and lines of comment may differ too.
#pragma once

#include <string>
#include <vector>

#include "tla/resolve/resolved_module.h"
#include "tla/source/source.h"

namespace kelpie::driver {

class MappingDigest {
 public:
  // Some lines of the mapping's files.
  struct Piece {
    std::string essence;             // what must stay as it is
    std::vector<std::string> forms;  // the present text, and what it may have been before lines were added
  };

  MappingDigest() = default;  // of no mapping
  // Reads the files of the module again.
  MappingDigest(const resolve::ResolvedSpec& module, const tla::SourceMap& sources);

  // Empty without a mapping.
  [[nodiscard]] std::string Text() const;
  // `stored` is a Text(), or the digest of the whole text that checkpoints of earlier releases have. That one is
  // recognized only if the mapping has gained lines since, and has lost none.
  [[nodiscard]] bool Continues(const std::string& stored) const;

 private:
  [[nodiscard]] bool HasFormWithDigest(const std::string& stored) const;

  std::vector<Piece> pieces_;
};

}  // namespace kelpie::driver
