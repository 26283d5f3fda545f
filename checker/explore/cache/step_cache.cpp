#include "checker/explore/cache/step_cache.h"

#include <algorithm>

namespace kelpie::explore {

StepCache::StepCache(const std::vector<eval::StepGroup>& groups, RowCoder& coder, std::size_t thread)
    : groups_(groups),
      coder_(coder),
      places_(coder),
      trees_(groups.size()),
      disabled_(groups.size()),
      edits_(coder, thread),
      resting_(groups.size()) {}

void StepCache::ForgetIfFull(std::size_t bytes_max) {
  const std::size_t bytes = places_.bytes() + trees_.bytes() + edits_.bytes() + answers_.size() * sizeof(Instruction);
  if (bytes <= std::min(bytes_max, kBytesMax)) return;
  places_.Clear();
  trees_ = DecisionTrees(groups_.size());
  edits_.Clear();
  answers_.resize(1);
}

void StepCache::Ask(StepPlan& plan) {
  places_.Begin(plan.row);
  plan.sum = SumOf(plan.row);
  plan.steps.Shrink(0);
  plan.writes.Shrink(0);
  plan.questions.clear();
  disabled_.ForEachOther(plan.row, [&](std::uint32_t group) {
    if (!groups_[group].elements_of) return AskOne(plan, {group});
    const Shape& shape = coder_.layout().shape(*groups_[group].elements_of);
    const eval::Value& set = coder_.ValueOf(shape.first, plan.row[shape.first]);
    if (!shape.is_leaf() || !set.is_set()) return AskOne(plan, {group});
    const eval::Value* element = set.items().data();
    for (const std::uint32_t number : places_.Elements(shape.first)) AskOne(plan, {group, number, element++});
  });
  plan.step_count = plan.steps.size();
}

[[gnu::always_inline]] inline bool StepCache::Answer(StepPlan& plan, const Question& question) {
  places_.set_element(question.element_number);
  const std::uint32_t answer = trees_.Find(question.group, places_);
  if (answer == kNoStep || answer == kNoNumber) return answer == kNoStep;
  const std::size_t step_count = plan.steps.size();
  std::uint64_t sum = plan.sum;
  if (Run(answer, plan, sum)) return true;
  plan.steps.Shrink(step_count);
  return false;
}

[[gnu::always_inline]] inline void StepCache::AskOne(StepPlan& plan, Question question) {
  Resting& resting = resting_[question.group];
  const bool is_awake = resting.IsAwake();
  if (Answer(plan, question)) {
    if (is_awake) resting.Hit();
    return;
  }
  question.is_wanted = is_awake && groups_[question.group].is_cachable &&
                       (question.element == nullptr || question.element_number != kNoNumber);
  question.step_count = plan.steps.size();
  plan.questions.push_back(question);
}

bool StepCache::AskAgain(StepPlan& plan, const Question& question) {
  places_.Begin(plan.row);
  if (!question.is_wanted || !Answer(plan, question)) return false;
  resting_[question.group].Hit();
  return true;
}

// False: an entry is not known, or an edit is refused.
bool StepCache::Run(std::uint32_t answer, StepPlan& plan, std::uint64_t& sum) {
  const auto write = [&](ColumnWrite one) {
    sum += TermOf(one.column, one.code) - TermOf(one.column, plan.row[one.column]);
    plan.writes.Add() = one;
  };
  auto write_begin = static_cast<std::uint32_t>(plan.writes.size());
  for (const Instruction* next = &answers_[answer]; next->kind != Instruction::kEnd; ++next) {
    if (next->kind == Instruction::kWrite) {
      write({next->column, next->operand});
    } else if (next->kind == Instruction::kStep) {
      const auto write_end = static_cast<std::uint32_t>(plan.writes.size());
      plan.steps.Add() = {resolve::DefinitionId{next->operand}, write_begin, write_end, TagOf(sum)};
      write_begin = write_end;
      sum = plan.sum;
    } else if (next->kind == Instruction::kEdit) {
      const ColumnWrite edited = edits_.Apply(next->operand, plan.row);
      if (edited.code == kNoNumber) return false;
      write(edited);
    } else {
      const std::uint32_t of_entry = trees_.Find(next->operand, places_);
      if (of_entry == kNoNumber || !Run(of_entry, plan, sum)) return false;
    }
  }
  return true;
}

eval::Reads* StepCache::Begin(Row row, const Question& question) {
  constexpr std::uint8_t kKeysMax = 8;
  group_ = question.group;
  places_.Begin(row_ = row);
  places_.set_element(question.element_number);
  draft_.clear();
  entries_.clear();
  return &places_.BeginReads(kKeysMax);
}

void StepCache::AddStep(resolve::DefinitionId definition, const eval::State& next, Row next_row) {
  for (std::uint32_t slot = 0; slot < next.size(); ++slot) AddChange(slot, next[slot], next_row);
  draft_.push_back({Instruction::kStep, 0, definition.index});
}

// EXCEPT reads what it replaces, so a column that it leaves equal here stays equal wherever the answer is found.
void StepCache::AddChange(std::uint32_t slot, const eval::Value& next, Row next_row) {
  const eval::Reads::SlotChange& change = places_.reads().change(slot);
  if (!change.is_all && change.parts.empty()) return;
  const Shape& shape = coder_.layout().shape(slot);
  if (!change.is_all && shape.is_leaf())
    return draft_.push_back({Instruction::kEdit, 0, edits_.Add(shape.first, change.parts, next)});
  if (!change.is_all && next.is_set()) places_.reads().AddWhole(slot);
  for (std::uint32_t column = shape.first; column < shape.first + shape.width; ++column) {
    if (change.is_all || next_row[column] != row_[column])
      draft_.push_back({Instruction::kWrite, column & 0xFFFFFFU, next_row[column]});
  }
  if (!change.is_all || change.first_entry == eval::Reads::kNoEntry || !shape.Fits(next)) return;
  for (std::uint32_t i = 0; i < shape.part_count; ++i)
    entries_.push_back({change.first_entry + i, &coder_.layout().shape(shape.first_part + i)});
}

void StepCache::End() {
  if (!entries_.empty() && AreEntriesIndependent()) return LearnByEntry();
  const std::span<const RowPlaces::Id> path = places_.Resolve();
  if (draft_.empty() && path.size() == 1 && places_.is_column(path[0])) disabled_.Add(group_, path[0], row_[path[0]]);
  Learn(group_, path, draft_);
}

// Nothing else may depend on an entry. The evaluator records a read of v' as one of all of v.
bool StepCache::AreEntriesIndependent() {
  const eval::Reads& reads = places_.reads();
  const auto is_step = [](const Instruction& one) { return one.kind == Instruction::kStep; };
  const auto may_read_entries = [&](const eval::Reads::Place& place) {
    return place.kind == eval::Reads::PlaceKind::kWhole && std::ranges::any_of(entries_, [&](const Entry& entry) {
             return coder_.layout().slot_of(entry.shape->first) == place.slot;
           });
  };
  return entries_.size() == reads.entry_count() && std::ranges::count_if(draft_, is_step) == 1 &&
         std::ranges::none_of(reads.places(), may_read_entries);
}

// The answer has a kEntry in the place of the writes of each entry. Its tree is made when it is first needed.
void StepCache::LearnByEntry() {
  const auto is_at = [](const Entry& entry, Instruction::Kind kind) {
    return [&entry, kind](const Instruction& one) { return one.kind == kind && one.column == entry.shape->first; };
  };
  std::vector<Instruction> outline = draft_;
  for (const Entry& entry : entries_) {
    const auto first = std::ranges::find_if(outline, is_at(entry, Instruction::kWrite));
    first->kind = Instruction::kEntry;
    first->operand = kNoNumber;
    outline.erase(first + 1, first + entry.shape->width);
  }
  const std::uint32_t answer = Learn(group_, places_.Resolve(eval::Reads::kNoEntry), outline);
  for (std::size_t at = answer; answer != kNoNumber && answers_[at].kind != Instruction::kEnd; ++at) {
    const auto entry = std::ranges::find_if(
        entries_, [&](const Entry& one) { return is_at(one, Instruction::kEntry)(answers_[at]); });
    if (entry == entries_.end()) continue;
    if (answers_[at].operand == kNoNumber) answers_[at].operand = trees_.AddRoot();
    Learn(answers_[at].operand, places_.Resolve(entry->number),
          {std::ranges::find_if(draft_, is_at(*entry, Instruction::kWrite)), entry->shape->width});
  }
}

std::uint32_t StepCache::Learn(DecisionTrees::Root root, std::span<const RowPlaces::Id> path,
                               std::span<const Instruction> instructions) {
  const auto next = static_cast<std::uint32_t>(answers_.size());
  const std::uint32_t answer = trees_.Learn(root, path, places_, instructions.empty() ? kNoStep : next);
  if (answer != next) return answer;
  answers_.insert(answers_.end(), instructions.begin(), instructions.end());
  answers_.emplace_back();
  return answer;
}

}  // namespace kelpie::explore
