// The steps of each group of Next, as writes to columns, keyed by what the group read.
//
//   cache.Ask(plan);                                   // plan.steps are known, and plan.questions are not
//   eval::Reads* reads = cache.Begin(plan.row, question);
//   ... cache.AddStep(definition, next, next_row);     // for each step that the evaluator finds
//   cache.End();
//
// Each group has a decision tree. If its only step builds a split variable with a function constructor, each entry has
// a tree of its own. A group whose answers are seldom known stops learning for a while.
// Memory: at most about kBytesMax. Threads: one.
// Source: transition caching: Blom, van de Pol and Weber, LTSmin: distributed and symbolic reachability (2010), by
// variables that are known beforehand.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/explore/cache/decision_trees.h"
#include "checker/explore/cache/disabled_groups.h"
#include "checker/explore/cache/leaf_edits.h"
#include "checker/explore/cache/resting.h"
#include "checker/explore/reused_list.h"

namespace kelpie::explore {

// The steps from one state, in the order of the search, as far as the cache knows them.
struct StepPlan {
  struct Step {
    resolve::DefinitionId definition;
    std::uint32_t write_begin = 0;
    std::uint32_t write_end = 0;
    std::uint32_t tag = 0;  // of the row that it leads to
  };
  // A group that has to be evaluated.
  struct Question {
    std::uint32_t group = 0;
    std::uint32_t element_number = kNoNumber;
    const eval::Value* element = nullptr;  // of eval::StepGroup::elements_of; null: all of the group
    std::size_t step_count = 0;            // of the known steps before it
    bool is_wanted = false;                // the answer is worth learning
  };

  std::vector<std::uint32_t> row;
  std::uint64_t sum = 0;  // SumOf(row)
  ReusedList<Step> steps;
  std::size_t step_count = 0;  // without those that AskAgain has appended
  ReusedList<ColumnWrite> writes;
  std::vector<Question> questions;

  [[nodiscard]] std::span<const ColumnWrite> WritesOf(const Step& step) const {
    return {writes.data() + step.write_begin, step.write_end - step.write_begin};
  }
};

class StepCache {
 public:
  using Question = StepPlan::Question;
  StepCache(const std::vector<eval::StepGroup>& groups, RowCoder& coder, std::size_t thread);

  // The questions of earlier plans lose their meaning.
  void ForgetIfFull(std::size_t bytes_max = kBytesMax);
  // Fills the plan for its row. May throw NoRoom.
  void Ask(StepPlan& plan);
  // Appends the steps to the plan if they were learned meanwhile.
  [[nodiscard]] bool AskAgain(StepPlan& plan, const Question& question);

  // Without End nothing is learned. The row lives until then.
  [[nodiscard]] eval::Reads* Begin(Row row, const Question& question);
  // Requires: the row has no kNoNumber.
  void AddStep(resolve::DefinitionId definition, const eval::State& next, Row next_row);
  void End();

 private:
  static constexpr std::size_t kBytesMax = std::size_t{32} << 20U;
  static constexpr std::uint32_t kNoStep = 0;

  // An answer is the index of a list of instructions, which ends with kEnd.
  struct Instruction {
    // The operand is a code, the number of an edit, the root of an entry's tree, or the action of the finished step.
    enum Kind : std::uint8_t { kWrite, kEdit, kEntry, kStep, kEnd };
    Kind kind : 8 = kEnd;
    std::uint32_t column : 24 = 0;
    std::uint32_t operand = 0;
  };
  // An entry of a function that the step has constructed.
  struct Entry {
    std::uint32_t number = 0;  // in eval::Reads
    const Shape* shape = nullptr;
  };

  void AskOne(StepPlan& plan, Question question);
  bool Answer(StepPlan& plan, const Question& question);
  bool Run(std::uint32_t answer, StepPlan& plan, std::uint64_t& sum);
  void AddChange(std::uint32_t slot, const eval::Value& next, Row next_row);
  [[nodiscard]] bool AreEntriesIndependent();
  void LearnByEntry();
  std::uint32_t Learn(DecisionTrees::Root root, std::span<const RowPlaces::Id> path,
                      std::span<const Instruction> instructions);

  const std::vector<eval::StepGroup>& groups_;
  const RowCoder& coder_;
  RowPlaces places_;
  DecisionTrees trees_;  // the root of a group is its index
  DisabledGroups disabled_;
  LeafEdits edits_;
  std::vector<Resting> resting_;  // by group
  std::vector<Instruction> answers_{1};
  // Of the answer that is being learned.
  std::uint32_t group_ = 0;
  Row row_;
  std::vector<Instruction> draft_;
  std::vector<Entry> entries_;
};

}  // namespace kelpie::explore
