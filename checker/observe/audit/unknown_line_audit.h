// Collects the lines that a mapping neither takes nor declares, while a check goes on past them.
//
//   audit.Describe(line, "");
//   audit.Count(place, index);      // once for each line, although it may be translated several times
//
// Cost: a few microseconds for each line that is described, and nothing before the first one.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/observe/audit/rule_labels.h"
#include "checker/observe/audit/unknown_kinds.h"

namespace kelpie::observe {

class UnknownLineAudit {
 public:
  struct Line {
    const trace::Event& event;
    const trace::Claim& claim;
    const eval::State& frame;
    LinePlace place;
  };

  // The first four outlive the object. `hidden`: actions.
  UnknownLineAudit(const MappingFormula& formula, MappedStates& states, EventConversion& conversion,
                   const Program& spec, std::vector<std::string> hidden)
      : formula_(formula), states_(states), conversion_(conversion), spec_(spec), hidden_(std::move(hidden)) {}

  // Whether to note the line that a rule takes as its `count`th, where not all can be.
  [[nodiscard]] static bool IsSampled(std::uint64_t count) { return count <= 100 || count % 1'024 == 0; }
  void NoteStep(const Line& line, std::size_t rule);
  // `suspicion`: why it may be a step, whatever it resembles; may be empty.
  void Describe(const Line& line, std::string suspicion);
  // The same, afterwards, for the line that was described last.
  void Suspect(std::string suspicion);
  // That line, or one without a kind if none was described.
  void Count(LinePlace place, std::uint64_t index) { found_.Add(last_, place, index); }

  [[nodiscard]] UnknownKinds& found() { return found_; }

 private:
  [[nodiscard]] RuleLabels& Labels();
  [[nodiscard]] LineKind KindOf(const Line& line);
  // Into `last_`. `complete` adds what only the first line of a kind needs.
  template <typename Complete>
  void Remember(LineKind kind, const Complete& complete);

  const MappingFormula& formula_;
  MappedStates& states_;
  EventConversion& conversion_;
  const Program& spec_;
  std::vector<std::string> hidden_;
  std::optional<RuleLabels> labels_;
  std::map<std::string, std::shared_ptr<const LineKind>> described_;  // by LineKind::Key
  std::shared_ptr<const LineKind> last_;
  UnknownKinds found_;
};

}  // namespace kelpie::observe
