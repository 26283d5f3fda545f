// Entities, EntityStart and EntityDone of a mapping (docs/entities.md).
//
//   eval::Status error = mapping.ReadKeys(event, place, keys);
//   mapping.entities()->Select(keys.keys().front());
//   mapping.Translate(event, place);
//   eval::Result<bool> is_done = mapping.entities()->IsDone(state);
//
// "The line" is the one that the mapping has read last.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/observe/mapping/entity_tick.h"
#include "checker/observe/mapping/line_keys.h"
#include "checker/observe/mapping/mapped_states.h"
#include "checker/observe/types/event_conversion.h"
#include "tla/source/diagnostic.h"

namespace kelpie::observe {

struct BranchPlan;  // branch_plan.h

// The one element of ThisEntity in a model file, which stands for each key.
inline constexpr std::string_view kEntityPlaceholder = "<this entity>";
// The variable that stands for ThisEntity in the text of a mapping. No module can declare such a name.
inline constexpr std::string_view kThisEntityVariable = "Kelpie!ThisEntity";

// Whether the mapping is checked entity by entity. An `Entities` that the module applies, or that is a constant, is an
// ordinary definition unless the module also has EntityStart or EntityDone, or uses AllEntities or ThisEntity.
[[nodiscard]] bool DeclaresEntities(const resolve::ResolvedSpec& module);

// As LineKeys has it.
[[nodiscard]] std::string KeyText(const eval::Value& key);

class MappedEntities {
 public:
  static constexpr std::size_t kKeyBytesMax = 1'024;
  static constexpr std::size_t kKeysMax = 1'024;  // of one line

  // The references outlive the object; `frame` holds the line. Requires: DeclaresEntities. The object can be used only
  // if no error was added.
  MappedEntities(MappedStates& states, EventConversion& conversion, const eval::ConstantValues& constants,
                 eval::State& frame, tla::Diagnostics& diagnostics);

  // Without an evaluator. False: Entities is no set of plain fields, or the event lacks a word or an integer there.
  [[nodiscard]] bool ReadPlainKeys(const trace::Event& event, LineKeys& keys) const;
  // Of the line. An empty set is an error, and so is one beyond the limits.
  [[nodiscard]] eval::Status EvaluateKeys(LineKeys& keys);
  // The next lines are translated for this entity. Empty: for all at once.
  void Select(std::string_view key) {
    if (this_entity_) selected_ = key;
  }
  // Gives ThisEntity its value for the line.
  void SetThisEntity() {
    if (this_entity_) frame_[this_entity_->index] = FindSelected();
  }
  // The set with the selected key, as Entities has it for the line. Empty if it lacks it, or if nothing uses
  // ThisEntity.
  [[nodiscard]] eval::Value FindSelected();
  // For a line that several branches of the mapping take: the ids of a sliced specification could choose differently.
  [[nodiscard]] eval::Status CheckSeveralBranches(const tla::Span& rule) const;

  [[nodiscard]] bool has_done() const { return done_.is_valid(); }
  [[nodiscard]] eval::Result<bool> IsDone(const eval::State& state);
  // After a tick, an EntityDone that reads the line is false.
  [[nodiscard]] bool does_done_read_line() const { return does_done_read_line_; }
  void set_is_at_tick(bool is_at_tick) { is_at_tick_ = is_at_tick; }
  // For an analysis of EntityDone, which is an expression of the module.
  [[nodiscard]] ExprId done() const { return done_; }
  [[nodiscard]] const Program& module() const { return states_.module(); }
  [[nodiscard]] const eval::ConstantValues& constants() const { return constants_; }
  [[nodiscard]] eval::State InModule(const eval::State& state) const { return states_.Make(state, frame_); }

  // Null: time passes only by lines of AllEntities.
  [[nodiscard]] const EntityTick* tick() const { return tick_ ? &*tick_ : nullptr; }
  // The argument of the tick for the line. `plans`: the branches that take it; a declared tick needs none. Nothing:
  // they set no clock.
  using Time = eval::Result<std::optional<std::int64_t>>;
  [[nodiscard]] Time EvaluateTime(const std::vector<std::shared_ptr<const BranchPlan>>& plans);

  [[nodiscard]] bool has_start() const { return !start_conjuncts_.empty(); }
  // The conjuncts of EntityStart that read only `event`.
  [[nodiscard]] eval::Result<bool> AllowsStartAtLine();
  // Whether the other conjuncts read `event`, too.
  [[nodiscard]] bool do_starts_vary() const { return do_starts_vary_; }
  // The states of those conjuncts. A variable that they do not mention begins as Init says.
  [[nodiscard]] eval::Result<std::vector<eval::State>> ListStarts();
  // `spec` with that predicate in place of Init. Null: it cannot be written in the words of the specification.
  [[nodiscard]] std::shared_ptr<Program> WithStart(const Program& spec);

 private:
  void FindPlainFields();
  [[nodiscard]] eval::Result<eval::Value> EvaluateKeySet() const;
  [[nodiscard]] Time EvaluateTime(ExprId time, const eval::State& frame);
  [[nodiscard]] Time EvaluateTime(const BranchPlan& plan, const EntityTick& tick);
  [[nodiscard]] const eval::State& FrameFor(const std::vector<ExprId>& formulas);

  MappedStates& states_;
  EventConversion& conversion_;
  const eval::ConstantValues& constants_;
  eval::State& frame_;
  ExprId keys_;
  std::vector<std::string> plain_fields_;
  std::optional<resolve::VariableId> this_entity_;
  std::string selected_;
  ExprId done_;
  bool does_done_read_line_ = false;
  std::optional<EntityTick> tick_;
  bool is_at_tick_ = false;
  std::vector<ExprId> start_conditions_;
  std::vector<ExprId> start_conjuncts_;
  bool do_starts_vary_ = false;
};

}  // namespace kelpie::observe
