// Checks the lines of one entity at a time. All entities of a thread share it, and keep only an Entity each.
//
//   if (checker.Map(line, key, true) != Mapped::kIgnored) checker.Take(line, entity);
//   if (entity.frontier.empty()) failure = checker.Resolve(key, entity);
//
// Take follows the known states in the order of the log, which is fast and explains nothing. If that leaves none, or
// might have missed some, the kept lines are replayed through the ordinary checker (replayer.h).
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "checker/entities/done_cache.h"
#include "checker/entities/replayer.h"
#include "checker/entities/result/tally.h"
#include "checker/refine/coverage/coverage_tracker.h"
#include "checker/refine/coverage/vacuity.h"
#include "checker/refine/event_stepper.h"

namespace kelpie::entities {

class EntityChecker {
 public:
  using Mapped = EntitySide::Mapped;
  // What dropping the kept lines of an entity may cost.
  enum class Cost : std::uint8_t {
    kNothing,  // they stay, if that would need regions or the solver, or lose a state
    kStates,   // it may lose states, but asks no solver
    kSolver,   // it asks the solver, and loses states if that does not help
  };

  // Both outlive the object.
  EntityChecker(const Setup& setup, Tally& tally);

  // An entity before its first line.
  [[nodiscard]] Entity Unborn();
  [[nodiscard]] Mapped Map(const EntityLine& line, std::string_view key, bool is_counted) {
    return mapped_ = side_.Map(line, key, is_counted);
  }
  // The next three are about the line that was mapped last.
  // `is_counted`: its steps count for the coverage.
  void Take(const EntityLine& line, Entity& entity, bool is_counted);
  // After the first line of its own.
  void AllowEntityStart(const std::string& key, const EntityLine& line, Entity& entity);
  // After a line whose stamp is before that of an earlier one, so that it may have been the first.
  void AllowLateStart(const std::string& key, const EntityLine& line, Entity& entity);
  // Whether nothing that the entity did before this line can matter after it.
  [[nodiscard]] bool IsBeginning(const std::string& key, const EntityLine& line);
  // Of a line that was taken before. It leaves no line mapped.
  [[nodiscard]] observe::LineKeys KeysOf(const EntityLine& line);

  // Replays the kept lines. Nothing: they conform, and the entity has its states.
  [[nodiscard]] std::optional<Failure> Resolve(const std::string& key, Entity& entity) {
    return Decide({.key = key}, entity);
  }
  // False: the lines stay. Requires: the frontier is not empty.
  bool DropLines(const std::string& key, Entity& entity, Cost cost);
  // Drops only the lines that no line at the time `now_ns` can precede, and the entity awaits a replay of the others.
  // False: they are too few or do not conform, and the entity is unchanged.
  [[nodiscard]] bool DropPassedLines(const std::string& key, std::int64_t now_ns, Entity& entity);
  // Whether each of its candidates has violated a temporal property, whatever lines follow.
  [[nodiscard]] bool HasViolatedProperty(const Entity& entity);
  // At the end of the log: decides the entity's liveness, and counts it. `last`: its last line.
  [[nodiscard]] std::optional<Failure> Finish(const std::string& key, Entity& entity, const LinePosition& last,
                                              bool is_closed);
  // What reproduces the entity's result, which may be that it conforms.
  [[nodiscard]] Failure Describe(const std::string& key, const Entity& entity, bool is_closed);
  // Of the line that was mapped last, for which Entities has no value.
  [[nodiscard]] Failure RejectKeyless(const EntityLine& line);

  // Counts the premises of invariants that an entity has tested, when no line can refute its behavior any more.
  void CountTested(const refine::InvariantSet& tested);
  // The same for the behavior that is reported of these candidates.
  void CountTested(const refine::Frontier& ends);
  [[nodiscard]] bool has_untested() const { return vacuity_.untested().any(); }
  // Adds the coverage and the mapping's audit so far.
  void AddCounts(Tally& tally);
  // Sets `guards` and `truths`, for --coverage. It ends the checks.
  void ReportConditions(refine::CheckResult& result);

  [[nodiscard]] bool has_hidden_steps() const { return steps_.has_hidden_steps(); }
  [[nodiscard]] EntitySide& side() { return side_; }
  [[nodiscard]] refine::Stepper& stepper() { return *side_.stepper(); }
  [[nodiscard]] const driver::LineDoubts& line_doubts() { return side_.spec().mapper->line_doubts(); }

 private:
  [[nodiscard]] Replayer& replayer();
  [[nodiscard]] bool MayHaveBegun(const std::string& key, const EntityLine& line);
  [[nodiscard]] std::optional<Failure> Decide(Replay replay, Entity& entity);
  // Whether a temporal property was violated before the kept lines, so that `earlier` has the violating line.
  [[nodiscard]] bool KeepsViolatingLine(const Entity& entity);
  void MoveToViolatingLine(const Entity& entity, Failure& failure);
  [[nodiscard]] Replay ReplayFrom(const Origin& origin, const Entity& entity, Replay replay);
  [[nodiscard]] Replayer::Outcome Search(Replay replay, const Entity& entity, const Origin& origin);
  // Nothing: that would cost more.
  [[nodiscard]] std::optional<Replayer::Outcome> FindAllStates(const std::string& key, const Entity& entity,
                                                               const Origin& origin, Cost cost);
  // After a line: folds the new hidden steps into the counts of each candidate.
  void FoldHidden(Entity& entity);
  // The tally gets the hidden steps of the candidate that has the fewest, in place of those that it had.
  void RecountHidden(Entity& entity);
  // `count` may be negative, modulo 2^64.
  void Cover(const std::string& hidden_action, std::uint64_t count);
  // Before the lines are dropped: the candidates keep only the coverage in which they may still differ.
  void DropCommonCoverage(Entity& entity);
  void Adopt(const Replayer::Outcome& outcome, Entity& entity);
  // False: `entity.other` stays as it is, and so must the lines.
  [[nodiscard]] bool AdvanceOther(const std::string& key, Entity& entity, Cost cost);
  // `side` has read the entity's last line.
  [[nodiscard]] bool IsDone(EntitySide& side, const refine::Frontier& frontier);

  const Setup& setup_;
  Tally& tally_;
  EntitySide side_;
  refine::EventStepper steps_{*side_.stepper()};
  refine::CoverageTracker coverage_;
  refine::VacuityTracker vacuity_{*side_.stepper()};
  DoneCache done_{*side_.mapping().module(), side_.stepper()->program()};
  std::optional<refine::Frontier> init_;
  std::unique_ptr<Replayer> replayer_;                       // made when it is first needed
  std::map<std::string, bool, std::less<>> may_have_begun_;  // by the action of the first line
  std::map<std::string, bool, std::less<>> sets_all_;        // by action: SetsAllVariables
  Mapped mapped_ = Mapped::kIgnored;
};

}  // namespace kelpie::entities
