// What the writers of one form share: the choice of rewrites, fresh names, and the entries of the model file.
//
//   const std::string format = draft.ChooseFormat("update", {{"equation", "$0' = $1"}, {"helper", "Set($0, $1)"}});
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tests/semantics/oracle/random.h"

namespace kelpie::oracle {

// Each entry is "topic: alternative".
struct Rewrites {
  std::set<std::string> offered;
  std::set<std::string> taken;
};

class Draft {
 public:
  // At each choice, a rewrite takes the place of the plain text with a probability of `rewrite_percent`.
  Draft(Random& random, std::size_t rewrite_percent) : random_(random), rewrite_percent_(rewrite_percent) {}

  // The first alternative is the plain one.
  std::string Choose(const std::string& topic, const std::vector<std::string>& alternatives) {
    for (std::size_t i = 1; i < alternatives.size(); ++i) rewrites.offered.insert(topic + ": " + alternatives[i]);
    const bool is_rare = topic == "modules" || topic == "refinement" || topic == "invariant" || topic == "choice";
    if (random_.Below(100) >= (is_rare ? kRarePercent : rewrite_percent_)) return alternatives.front();
    const std::string& chosen = alternatives[1 + random_.Below(alternatives.size() - 1)];
    rewrites.taken.insert(topic + ": " + chosen);
    return chosen;
  }

  // Chooses among pairs of a name and a text, and returns the text.
  std::string ChooseFormat(const std::string& topic, const std::vector<std::pair<std::string, std::string>>& formats) {
    std::vector<std::string> names;
    names.reserve(formats.size());
    for (const auto& format : formats) names.push_back(format.first);
    const std::string chosen = Choose(topic, names);
    for (const auto& [name, text] : formats) {
      if (name == chosen) return text;
    }
    return "";
  }

  bool Applies(const std::string& topic, const std::string& rewrite) { return Choose(topic, {"", rewrite}) == rewrite; }

  std::string Fresh(const std::string& stem) { return stem + std::to_string(++name_count_); }

  Rewrites rewrites;
  std::set<std::string> overrides;  // "A <- B"
  bool may_override = false;        // false where an INSTANCE would hide the name from the model file
  bool may_draw = false;            // RandomElement may stand for a quantifier

 private:
  // Of topics that come up once in a form or not at all, so that a short run meets all their rewrites.
  static constexpr std::size_t kRarePercent = 60;

  Random& random_;
  std::size_t rewrite_percent_;
  std::size_t name_count_ = 0;
};

}  // namespace kelpie::oracle
