#include "checker/explore/cache/step_cache.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "checker/value/value_order.h"

namespace kelpie::explore {

using eval::State;
using eval::Value;

StepCache::StepCache(const std::vector<eval::StepGroup>& groups, std::size_t slot_count)
    : groups_(groups),
      slot_count_(slot_count),
      bytes_of_group_max_(std::max(kBytesOfGroupMin, kBytesMax / std::max<std::size_t>(1, groups.size()))),
      places_(slot_count),
      tables_(groups.size()),
      known_(std::size_t{1} << kKnownBits) {}

void StepCache::ForgetWhatIsFull() {
  // Numbers of changes are never used twice while anything of that number is known.
  constexpr std::uint32_t kChangesOfStateMax = 1U << 24;
  if (change_count_ > kNone - kChangesOfStateMax || places_.is_full()) {
    full_.resize(tables_.size());
    std::iota(full_.begin(), full_.end(), std::size_t{0});
    std::fill(known_.begin(), known_.end(), Known{});
    change_count_ = 0;
    places_.Clear();
  }
  for (const std::size_t group : full_) {
    tables_[group].tree.Clear();
    tables_[group].answers.Clear();
  }
  full_.clear();
}

void StepCache::Ask(const State& state, std::span<const std::uint32_t> row, ReusedList<Question>& questions) {
  places_.Begin(state, row);
  questions.Shrink(0);
  waiting_.Shrink(0);
  const auto ask = [&](std::uint32_t group, const Value* element, std::uint32_t number) {
    Question& question = questions.Add();
    question = {.group = group, .element = element, .answers_before = answer_count_};
    question.way.element = number;
    if (!AskOne(question, questions.size() - 1)) questions.Shrink(questions.size() - 1);
  };
  for (std::uint32_t group = 0; group < groups_.size(); ++group) {
    const std::optional<std::uint32_t>& set = groups_[group].elements_of;
    if (!set || !state[*set].is_set()) {
      ask(group, nullptr, PlaceNumbers::kNone);
      continue;
    }
    const std::span<const std::uint32_t> numbers = places_.Elements(*set);
    for (std::size_t i = 0; i < numbers.size(); ++i) ask(group, &state[*set].items()[i], numbers[i]);
  }
  while (waiting_.size() > 0) {
    std::size_t left_count = 0;
    for (const std::uint32_t i : waiting_) {
      Question& question = questions[i];
      PlaceTree& tree = tables_[question.group].tree;
      tree.Follow(question.way);
      if (tree.Walk(question.way, places_)) {
        waiting_[left_count++] = i;
      } else {
        Answer(question);
      }
    }
    waiting_.Shrink(left_count);
  }
}

void StepCache::AskAgain(const State& state, std::span<const std::uint32_t> row, Question& question) {
  places_.Begin(state, row);
  if (!question.is_wanted || question.answers_before == answer_count_) return;
  PlaceTree& tree = tables_[question.group].tree;
  question.way = tree.Begin(question.way.element);
  while (tree.Walk(question.way, places_)) tree.Follow(question.way);
  Answer(question);
}

bool StepCache::AskOne(Question& question, std::size_t index) {
  Table& table = tables_[question.group];
  question.is_wanted = groups_[question.group].is_cachable && table.resting.IsAwake() &&
                       (question.element == nullptr || question.way.element != PlaceNumbers::kNone);
  if (!question.is_wanted) return true;
  question.way = table.tree.Begin(question.way.element);
  if (table.tree.Walk(question.way, places_)) {
    waiting_.Add() = static_cast<std::uint32_t>(index);
  } else if (question.way.at == PlaceTree::End(kNoStep)) {
    table.resting.Hit();
    return false;
  } else {
    Answer(question);
  }
  return true;
}

void StepCache::Answer(Question& question) {
  if (!PlaceTree::IsEnd(question.way.at)) return;
  Table& table = tables_[question.group];
  table.resting.Hit();
  const std::uint32_t meaning = PlaceTree::MeaningOf(question.way.at);
  question.answer = meaning == kNoStep ? &none_ : &table.answers.at(meaning);
  __builtin_prefetch(question.answer);
  __builtin_prefetch(reinterpret_cast<const char*>(question.answer) + kLine);
}

eval::Reads* StepCache::Begin(const Question& question) {
  group_ = question.group;
  element_ = question.way.element;
  draft_.Clear();
  reads_.Begin(slot_count_);
  return &reads_;
}

void StepCache::AddStep(resolve::DefinitionId definition, const State& next, std::span<const std::uint32_t> numbers) {
  for (std::uint32_t slot = 0; slot < next.size(); ++slot) {
    const eval::Reads::SlotChange& change = reads_.change(slot);
    if (!change.is_all && change.parts.empty()) continue;
    StepChange made{.slot = slot, .is_whole = change.is_all};
    made.part_begin = static_cast<std::uint32_t>(draft_.parts.size());
    if (change.is_all) {
      made.number = numbers[slot];
      if (made.number == kNoNumber) draft_.parts.push_back({.value = next[slot]});
    } else {
      for (const eval::Reads::Part& part : change.parts) AddPart(part, next[slot]);
      // EXCEPT of what is outside the DOMAIN changes nothing.
      if (draft_.parts.size() == made.part_begin) continue;
      made.number = ++change_count_;
    }
    made.part_end = static_cast<std::uint32_t>(draft_.parts.size());
    draft_.changes.push_back(made);
  }
  draft_.steps.push_back({definition, static_cast<std::uint32_t>(draft_.changes.size())});
}

void StepCache::AddPart(const eval::Reads::Part& part, const Value& changed) {
  StepPart made{.kind = part.kind, .value = part.key};
  if (part.kind == eval::Reads::PartKind::kAt) {
    const std::size_t index = changed.IndexOf(part.key);
    if (index == Value::kNowhere) return;  // what is no argument of the function is left out of it
    made.key = part.key;
    if (changed.kind() == eval::ValueKind::kFunction) {
      // The same key as the object that functions of this shape have, which is found without comparing.
      made.key = changed.domain_ref().items()[index];
    }
    made.value = changed.item(index);
  }
  draft_.parts.push_back(std::move(made));
}

void StepCache::End() {
  Table& table = tables_[group_];
  if (table.tree.bytes() + table.answers.bytes() > bytes_of_group_max_) {
    if (full_.empty() || full_.back() != group_) full_.push_back(group_);
    return;
  }
  std::uint32_t* end = table.tree.EndOf(places_, reads_.places(), element_);
  if (end == nullptr || *end != PlaceTree::kUnknown) return;
  ++answer_count_;
  *end = PlaceTree::End(draft_.steps.empty() ? kNoStep : table.answers.Add(draft_));
}

}  // namespace kelpie::explore
