// A baseline without `templates` names the kinds of ignored lines by their first two words, and a present run by their
// templates. Neither name follows from the other, so both sides of a comparison get the names that they can share.
//
//   const KindMatch match = MatchIgnoredKinds(names_in_baseline, names_in_runs);
//   for (const auto& [from, to] : match.head) ... add the lines of `from` to those of `to` ...
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

namespace kelpie::stored {

// Pairs of a name that the side has and its new name, to be applied in this order. The new name may be in use.
using KindRenames = std::vector<std::pair<std::string, std::string>>;

struct KindMatch {
  KindRenames base;
  KindRenames head;
  bool loses_detail = false;  // the head tells lines apart in a way that the base does not
};

[[nodiscard]] KindMatch MatchIgnoredKinds(std::set<std::string> base, std::set<std::string> head);

}  // namespace kelpie::stored
