// Decides IgnoredLines for a line, at a cost that hardly grows with the number of its patterns.
//
//   DeclaredLines declared(states, body);
//   if (declared.Holds(frame)) ...
//
// The disjuncts Matches(event.f, "...") about one field are searched together. A disjunct without a value is false.
#pragma once

#include <memory>
#include <vector>

#include "checker/eval/modules/text_pattern.h"
#include "checker/observe/mapping/mapped_states.h"

namespace kelpie::observe {

class DeclaredLines {
 public:
  // `states` outlives the object.
  DeclaredLines(MappedStates& states, ExprId body);

  // `frame`: with the line.
  [[nodiscard]] bool Holds(const eval::State& frame);

 private:
  struct Search {
    const FieldPath* field = nullptr;
    std::vector<ExprId> disjuncts = {};
    std::string text = {};
    std::unique_ptr<eval::TextPattern> pattern = {};
  };

  void Add(ExprId disjunct);
  [[nodiscard]] bool HoldsAny(const std::vector<ExprId>& disjuncts, const eval::State& frame);

  MappedStates& states_;
  std::vector<Search> searches_;
  std::vector<ExprId> others_;
};

}  // namespace kelpie::observe
