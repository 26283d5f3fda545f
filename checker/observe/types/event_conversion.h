// Reads `event` as what each formula of a mapping expects (conversion.h).
//
//   conversion.AddFormula(expr);                     // each leaf of the mapping, before the first line
//   conversion.SetLine(event, values);
//   eval::Value seen = conversion.EventFor({&expr, 1});
//
// Each formula has its own type of `event`, so one field may be a set in one rule and a sequence in another. Types are
// inferred when the first line comes that needs them; a line in which no value has another reading is free.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "checker/observe/event_value.h"
#include "checker/observe/mapping/mapped_states.h"
#include "checker/observe/types/conversion.h"
#include "checker/observe/types/type_inference.h"

namespace kelpie::observe {

class EventConversion {
 public:
  // `states` outlives the object.
  EventConversion(MappedStates& states, eval::ConstantValues constants);

  void AddFormula(ExprId formula) { formulas_.try_emplace(formula); }
  void AddCondition(ExprId condition) { formulas_[condition].is_condition = true; }
  // `event`: what `values` made last.
  void SetLine(const eval::Value& event, const EventValues& values);

  // `frame` with the line as one condition reads it. Valid until the next call.
  [[nodiscard]] const eval::State& FrameFor(ExprId condition, const eval::State& frame) {
    return is_needed_ ? ConvertedFrame(condition, frame) : frame;
  }
  // Puts into `frame` the line as these formulas read it together.
  void SetEventFor(const std::vector<ExprId>& formulas, eval::State& frame);
  // Of the calls of SetEventFor since SetLine: the first part of the line that has two readings.
  [[nodiscard]] const std::optional<Ambiguity>& ambiguity() const { return ambiguity_; }
  // Strings of the mapping that are names of model values, too, and meet only model values.
  [[nodiscard]] std::vector<ExprId> MisplacedLiterals();

 private:
  struct Reading {
    const ValueType* type = nullptr;
    bool has_collections = false;  // a set or a key is expected somewhere
    unsigned kinds = 0;            // of all that is below the line itself
    bool reads_text = true;
    bool is_of_condition = false;  // it compares Booleans and words as they are written
  };
  struct Formula {
    TypeInference::Id variable = TypeGraph::kNone;
    std::optional<Reading> reading = {};
    bool is_condition = false;
  };

  const eval::State& ConvertedFrame(ExprId condition, const eval::State& frame);
  Reading ReadingOf(std::span<const ExprId> formulas);
  TypeInference& Types();
  [[nodiscard]] bool AreKindsToldApart(ExprId condition);
  eval::Value Convert(const Reading& reading, std::optional<Ambiguity>& ambiguity) const;

  MappedStates& states_;
  eval::ConstantValues constants_;
  bool may_have_text_;  // false: no integer, Boolean or model value is ever read as a string
  std::unique_ptr<TypeInference> types_;
  std::map<ExprId, Formula> formulas_;
  std::map<std::vector<ExprId>, Reading> readings_;
  bool is_needed_ = false;
  std::optional<Reading> whole_;  // of all formulas together
  const ValueReader* reader_ = nullptr;
  bool has_collections_ = false;  // this and what follows: of the line
  unsigned other_kinds_ = 0;
  eval::Value event_;
  std::vector<Conversion::WholeFloat> whole_floats_;
  std::optional<Ambiguity> ambiguity_;
  eval::State frame_;
};

// For a claim that is read by name, where 3.0 is 3 as it is without a mapping.
void ReplaceWholeFloats(trace::Claim& claim);

}  // namespace kelpie::observe
