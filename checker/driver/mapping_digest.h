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

#include "checker/stored/mapping_text.h"
#include "tla/resolve/resolved_module.h"
#include "tla/source/source.h"

namespace kelpie::driver {

class MappingDigest {
 public:
  MappingDigest() = default;  // of no mapping
  // Reads the files of the module again.
  MappingDigest(const resolve::ResolvedSpec& module, const tla::SourceMap& sources);

  // Empty without a mapping.
  [[nodiscard]] std::string Text() const;
  // `digest` is a Text(), or what an earlier release has stored in its place.
  [[nodiscard]] bool Continues(const std::string& digest) const;

 private:
  std::vector<stored::MappingPiece> pieces_;
};

}  // namespace kelpie::driver
