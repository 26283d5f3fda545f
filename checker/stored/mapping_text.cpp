#include "checker/stored/mapping_text.h"

#include <algorithm>
#include <map>
#include <utility>

#include "checker/base/assert.h"
#include "trace/value/digest.h"

namespace kelpie::stored {

namespace {

// The blank lines and comments around a declaration may have come with it.
void AllowNewMargins(std::vector<MappingPiece>& pieces) {
  const auto allow = [](auto begin, auto end) {
    bool is_beside = false;
    for (auto piece = begin; piece != end; ++piece) {
      const bool may_be_new = piece->forms.back().empty();
      if (is_beside && !may_be_new && piece->essence.empty()) piece->forms.emplace_back();
      is_beside = piece->forms.back().empty();
    }
  };
  allow(pieces.begin(), pieces.end());
  allow(pieces.rbegin(), pieces.rend());
}

}  // namespace

// Equal beginnings have equal digests, so each is continued once.
bool HadTextWithDigest(std::vector<MappingPiece> pieces, const std::string& text_digest) {
  KELPIE_ASSERT(std::ranges::none_of(pieces, [](const MappingPiece& piece) { return piece.forms.empty(); }),
                "each piece has its present text");
  AllowNewMargins(pieces);
  constexpr std::size_t kFormsMax = 50'000;
  std::map<std::string, trace::Digest> beginnings = {{"", {}}};
  for (const MappingPiece& piece : pieces) {
    std::map<std::string, trace::Digest> longer;
    for (const std::string& form : piece.forms) {
      if (longer.size() > kFormsMax) return false;
      for (auto [text, digest] : beginnings) {
        digest.Add(form);
        longer.emplace(digest.Text(), digest);
      }
    }
    beginnings = std::move(longer);
  }
  return beginnings.contains(text_digest);
}

}  // namespace kelpie::stored
