// What a group of steps does, remembered by what it read of the state.
//
//   StepCache cache(evaluator.StepGroups(), variable_count);
//   cache.ForgetWhatIsFull();
//   cache.Ask(state, row, questions);
//   for (StepCache::Question& question : questions) {
//     if (StepAnswer* answer = question.answer) ...
//     else if (question.is_wanted) {
//       eval::Reads* reads = cache.Begin(question); ... cache.AddStep(...); ... cache.End();
//     }
//   }
//
// The steps of a group depend on the places that it reads (checker/eval/action/reads.h), and a step says how it changes what
// was there. A group has a tree of questions about places (place_tree.h), at whose ends is what the steps change. So a
// question is answered wherever it has been asked, whatever the rest of the state is: specifications of systems read
// and change a few places a step.
// Memory: about kBytesMax for all groups. A group whose answers are seldom known
// rests, longer each time.
// Requires: states of one StateStore, whose equal parts are one object. Threads: one.
// Source: transition caching: Blom, van de Pol and Weber, LTSmin: distributed and symbolic reachability (2010), by
// variables that are known beforehand.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/explore/cache/place_tree.h"
#include "checker/explore/cache/resting.h"
#include "checker/explore/cache/step_answers.h"
#include "checker/explore/reused_list.h"
#include "checker/explore/store/state_store.h"

namespace kelpie::explore {

class StepCache {
 public:
  StepCache(const std::vector<eval::StepGroup>& groups, std::size_t slot_count);

  // What the steps of a group do to the state, asked and answered.
  struct Question {
    std::uint32_t group = 0;
    const eval::Value* element = nullptr;  // of the group's set (eval::StepGroup::elements_of); null: all of the group
    StepAnswer* answer = nullptr;          // null: not known
    bool is_wanted = false;                // what is not known is worth remembering
    PlaceTree::Way way;
    std::uint64_t answers_before = 0;  // how many there were when it was asked
  };

  // Answers that were found until now may be forgotten.
  void ForgetWhatIsFull();
  // The questions whose answer is not known to be that there is no step, in the order of the groups and elements.
  // What they point to is valid as long as the state, and until ForgetWhatIsFull.
  void Ask(const eval::State& state, std::span<const std::uint32_t> row, ReusedList<Question>& questions);
  // The same of one question that had no answer: other states may have been asked and answered since.
  void AskAgain(const eval::State& state, std::span<const std::uint32_t> row, Question& question);

  // The answer, of the state that was asked last: where the search has to note what it reads, step by step. Without End
  // nothing is remembered.
  [[nodiscard]] eval::Reads* Begin(const Question& question);
  // The step that is being visited. `numbers`: of the values of `next`.
  void AddStep(resolve::DefinitionId definition, const eval::State& next, std::span<const std::uint32_t> numbers);
  void End();

  // The number of the value that a change of parts makes of value `base`; kNoNumber: not known.
  [[nodiscard]] std::uint32_t Changed(const StepChange& change, std::uint32_t base) const {
    const Known& known = known_[PlaceOf(change.number, base)];
    return known.change == change.number && known.base == base ? known.number : kNoNumber;
  }
  // So that memory has what Changed looks at when it does.
  void ExpectChanged(const StepChange& change, std::uint32_t base) const {
    __builtin_prefetch(&known_[PlaceOf(change.number, base)]);
  }
  void NoteChanged(const StepChange& change, std::uint32_t base, std::uint32_t number) {
    known_[PlaceOf(change.number, base)] = {change.number, base, number};
  }

 private:
  static constexpr std::uint32_t kNone = UINT32_MAX;
  static constexpr std::size_t kBytesMax = std::size_t{48} << 20;
  static constexpr std::size_t kBytesOfGroupMin = std::size_t{16} << 10;
  static constexpr int kKnownBits = 16;
  static constexpr std::uint32_t kNoStep = PlaceTree::kMeaningMax;  // at an end; else the place of the answer

  struct Table {
    PlaceTree tree;
    StepAnswers answers;
    Resting resting;
  };
  struct Known {
    std::uint32_t change = kNone;
    std::uint32_t base = 0;
    std::uint32_t number = 0;
  };

  // False: there is no step.
  bool AskOne(Question& question, std::size_t index);
  void Answer(Question& question);
  static std::size_t PlaceOf(std::uint32_t change, std::uint32_t base) {
    const std::uint64_t both = (std::uint64_t{change} << 32) | base;
    return (both * 0x9e3779b97f4a7c15ULL) >> (64 - kKnownBits);
  }
  void AddPart(const eval::Reads::Part& part, const eval::Value& changed);

  const std::vector<eval::StepGroup>& groups_;
  std::size_t slot_count_;
  std::size_t bytes_of_group_max_;
  PlaceNumbers places_;
  std::vector<Table> tables_;          // by group
  std::vector<std::size_t> full_;      // groups whose tables are
  ReusedList<std::uint32_t> waiting_;  // questions that memory has to be waited for
  std::uint32_t group_ = 0;            // that is being answered
  std::uint32_t element_ = PlaceNumbers::kNone;
  eval::Reads reads_;
  StepAnswers::Draft draft_;
  StepAnswer none_;  // no step
  std::uint64_t answer_count_ = 0;
  std::uint32_t change_count_ = 0;
  std::vector<Known> known_;  // what falls on one place replaces the other
};

}  // namespace kelpie::explore
