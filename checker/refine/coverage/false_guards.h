// Which guards of the specification's actions were false in some state of a trace, for arguments that it knows.
//
//   FalseGuards guards(program, constants, options);
//   if (schedule.IsDue(commit, observed_step)) guards.TryAround(commit, observed_step, before, after);
//   guards.Counts()                                               // {Commit, `token = newest'}: 40 tries, 12 times
//   false
//
// A step of a trace shows guards that hold. What would have been refused is seen by trying steps that nobody took: each
// one once more behind itself, and all other actions in front of it, with arguments that were met elsewhere or that
// Next has for them. A guard that is false in no such try is one whose absence in the code this trace could not have
// shown. Each conjunct is looked at by itself, those in front of it true or not; where it errs it counts as not
// evaluated. Of several ways through an action, by `\/' or `\E', the one that comes furthest counts. Cost: a try of
// every action for a step that is looked at. After the k-th step of an action that is one about k/4 later, so that it
// grows with the logarithm of the trace's length; memory O(actions).
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/eval/chance.h"
#include "checker/eval/evaluator.h"
#include "checker/observe/observation.h"
#include "checker/program/expr_facts.h"
#include "checker/refine/verdict.h"

namespace kelpie::refine {

class FalseGuards {
 public:
  // Which steps of one behavior are looked at.
  class Schedule {
   public:
    // Called for each step, with the action that it was.
    [[nodiscard]] bool IsDue(resolve::DefinitionId action, const observe::ObservedStep& step);

   private:
    struct Turn {
      std::uint64_t steps = 0;
      std::uint64_t next = 1;  // the step that is looked at next
    };
    std::map<resolve::DefinitionId, Turn> turns_;
  };

  // Of a specification that prints, draws or sets registers nothing is tried: it would be seen.
  FalseGuards(const std::shared_ptr<const program::Program>& program, const eval::ConstantValues& constants,
              eval::EvalOptions options);

  // A try that takes more than a million units of work (eval/work_limit.h) is cut short.
  void TryAround(resolve::DefinitionId action, const observe::ObservedStep& step, const eval::State& before,
                 const eval::State& after);
  // By action; those that had a value at least once.
  [[nodiscard]] std::vector<GuardCount> Counts() const;

 private:
  struct Arguments {
    std::vector<std::optional<eval::Value>> parameters;
    std::vector<std::pair<std::string, eval::Value>> bound;  // names in the action's body
  };
  // The latest of several, and how many there were.
  template <typename Item>
  struct Latest {
    std::vector<Item> items;
    std::size_t count = 0;
  };
  struct Action {
    program::ClaimPaths paths;
    std::vector<resolve::ExprId> domains;  // by parameter: what Next binds for it; invalid: that depends on others
    bool is_tried = false;                 // false: a group of others, as far as is known
    Latest<Arguments> known;               // of steps that were looked at
  };

  void AllowAllArguments(const program::Program& program);
  // Those of the step from `before` to `after`, where the event leaves some out; nothing: they cannot be told.
  [[nodiscard]] std::optional<Arguments> Find(resolve::DefinitionId action, const observe::ObservedStep& step,
                                              const eval::State& before, const eval::State& after);
  void Know(const std::string& parameter, const eval::Value& value);
  // A value that Next has for a parameter in this state, or that was met under its name; nothing: there is none.
  [[nodiscard]] std::optional<eval::Value> Draw(const Action& action, std::size_t parameter, const eval::State& state);
  // With arguments of an earlier step, one of them exchanged every other time; or about whom the present step is.
  void TryAny(const Action& action, const eval::State& state);
  void Try(const Action& action, const Arguments& arguments, const eval::State& state);

  std::unique_ptr<eval::Evaluator> finder_;        // of the specification as it is; null: nothing is tried
  std::unique_ptr<program::ExprFacts> facts_;      // .. too
  std::shared_ptr<const program::Program> tried_;  // its Next is any action with any arguments
  std::unique_ptr<eval::Evaluator> evaluator_;     // of that one
  std::map<resolve::DefinitionId, Action> actions_;
  std::map<std::string, Latest<eval::Value>> values_;  // by parameter name, each once
  std::map<std::string, eval::Value> present_;         // arguments of the present step, by parameter name
  eval::Chance chance_;                                // always the same numbers
  std::map<std::pair<resolve::DefinitionId, resolve::ExprId>, GuardCount> counts_;
};

}  // namespace kelpie::refine
