// Recognizes a mapping by the digest of its whole text, which the checkpoints of earlier releases have. A present one
// has the digest of the rules alone, and so survives the declarations that an upgrade asks for.
//
//   HadTextWithDigest({{"A\n", {"A\n"}}, {"", {"B\n", ""}}}, trace::DigestOf("A\n"))    // true: B may be new
#pragma once

#include <string>
#include <vector>

namespace kelpie::stored {

// Some lines of the mapping's files.
struct MappingPiece {
  std::string essence;             // what must stay as it is
  std::vector<std::string> forms;  // the present text, and what it may have been before lines were added
};

// Whether one form of each piece gives a text with this digest. So the mapping may have gained lines, and has lost
// none. Requires: each piece has a form.
[[nodiscard]] bool HadTextWithDigest(std::vector<MappingPiece> pieces, const std::string& text_digest);

}  // namespace kelpie::stored
