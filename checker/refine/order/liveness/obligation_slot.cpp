#include "checker/refine/order/liveness/obligation_slot.h"

#include <algorithm>
#include <cstdlib>
#include <set>
#include <utility>

namespace kelpie::refine {

using eval::Value;

namespace {

constexpr std::size_t kKeyedConjunctsMax = 64;  // a step that affects more accesses whole variables

Value KeyOfConjunct(std::uint32_t number) { return Value::Int(std::int64_t{number} + 1); }

}  // namespace

ObligationSlot::ObligationSlot(liveness::Progress& progress, const eval::State& sample, const Scope& scope)
    : progress_(progress), slot_(static_cast<std::uint32_t>(sample.size())), readers_(sample.size()) {
  const liveness::SavedObligations begun = liveness::Progress::Save(progress.Begin());
  for (std::size_t i = 0; i < begun.properties.size(); ++i) {
    if (scope.property.value_or(i) != i) continue;
    for (const auto& [number, conjunct] : begun.properties[i].conjuncts) {
      Footprint reads;
      for (const eval::StatePath& path : progress.PathsOf(conjunct, sample))
        reads.accesses.push_back({path.variable, path.keys.empty() ? std::nullopt : std::optional(path.keys.front())});
      const bool is_wide = std::ranges::any_of(reads.accesses, [](const Access& read) { return !read.key; });
      if (is_wide && !wide_property_) wide_property_ = i;
      if (!is_wide || !scope.omits_wide) AddConjunct(number, conjunct, std::move(reads));
    }
  }
  std::ranges::sort(all_);
}

void ObligationSlot::AddConjunct(std::uint32_t number, const liveness::Obligations& conjunct, Footprint reads) {
  all_.push_back(number);
  first_.resize(std::max<std::size_t>(first_.size(), number + 1), Value::Int(kFulfilled));
  first_[number] = Value::Int(Intern(conjunct));
  is_of_end_.resize(first_.size());
  is_of_end_[number] = progress_.DependsOnlyOnEnd(conjunct);
  for (const Access& read : reads.accesses) {
    Readers& readers = readers_[read.slot];
    (read.key ? readers.of_key[*read.key] : readers.of_whole).push_back(number);
  }
  reads_.resize(first_.size());
  reads_[number] = std::move(reads);
}

std::int64_t ObligationSlot::Intern(const liveness::Obligations& conjunct) {
  const auto [known, is_new] = ids_.try_emplace(conjunct, kFirstOpen + std::ssize(open_));
  if (is_new) open_.push_back(conjunct);
  return known->second;
}

// --- footprints

ObligationSlot::Numbers ObligationSlot::AddAccesses(Footprint& step) const {
  if (step.is_all) return all_;
  std::set<std::uint32_t> affected;
  const auto add = [&](const Numbers& numbers) { affected.insert(numbers.begin(), numbers.end()); };
  for (const Access& access : step.accesses) {
    if (!access.is_write) continue;
    const Readers& readers = readers_[access.slot];
    add(readers.of_whole);
    if (!access.key) {
      for (const auto& [key, numbers] : readers.of_key) add(numbers);
    } else if (const auto numbers = readers.of_key.find(*access.key); numbers != readers.of_key.end()) {
      add(numbers->second);
    }
  }
  Numbers conjuncts(affected.begin(), affected.end());
  step.Append(FootprintOf(conjuncts));
  return conjuncts;
}

Footprint ObligationSlot::FootprintOf(const Numbers& conjuncts) const {
  Footprint found;
  if (conjuncts.size() <= kKeyedConjunctsMax) {
    for (const std::uint32_t number : conjuncts) {
      found.Append(reads_[number]);
      found.accesses.push_back({.slot = slot_, .key = KeyOfConjunct(number), .is_write = true, .reads_old = true});
    }
    return found;
  }
  for (std::uint32_t slot = 0; slot < slot_; ++slot) {
    if (!readers_[slot].of_whole.empty() || !readers_[slot].of_key.empty()) found.accesses.push_back({slot});
  }
  found.accesses.push_back({.slot = slot_, .is_write = true, .reads_old = true});
  return found;
}

// --- states

std::optional<eval::State> ObligationSlot::Begin(const eval::State& initial) {
  eval::State state = initial;
  state.push_back(Value::Sequence(first_));
  return Join(state, all_, Split(state, all_));
}

Candidate ObligationSlot::Split(const eval::State& state, const Numbers& conjuncts, bool is_at_end) const {
  liveness::Progress::NumberedConjuncts open;
  for (const std::uint32_t number : conjuncts) {
    const std::int64_t id = std::abs(state[slot_].item(number).as_int());
    if (id != kFulfilled && (is_at_end || !is_of_end_[number]))
      open.emplace_back(number, open_[static_cast<std::size_t>(id - kFirstOpen)]);
  }
  // This search reports no vacuity, so its steps need not evaluate any premise.
  return {.state = {state.begin(), state.end() - 1}, .owed = progress_.Only(open), .tested = ~InvariantSet()};
}

std::optional<eval::State> ObligationSlot::Join(const eval::State& before, const Numbers& conjuncts,
                                                Candidate successor) {
  // A stuttering step makes the obligations include the new state, so a step that changes nothing leaves them alone.
  const liveness::Owed owed = progress_.After(successor.owed, successor.state, successor.state, 0);
  std::map<std::uint32_t, std::int64_t> ids;
  for (const liveness::PropertyState& left : owed->of_property) {
    if (left.violated_at) return std::nullopt;
    // An atom without a value leaves the properties undecided, which is no violation.
    if (owed->error) continue;
    left.conjuncts.ForEach([&](std::uint64_t number, const liveness::Obligations& conjunct) {
      ids.emplace(static_cast<std::uint32_t>(number), Intern(conjunct));
    });
  }
  Value variable = before[slot_];
  for (const std::uint32_t number : conjuncts) {
    if (is_of_end_[number]) continue;
    const auto open = ids.find(number);
    const std::int64_t old = variable.item(number).as_int();
    const std::int64_t id = (open != ids.end() ? open->second : kFulfilled) * (old < 0 ? -1 : 1);
    if (id != old) variable = variable.With(KeyOfConjunct(number), Value::Int(id));
  }
  successor.state.push_back(std::move(variable));
  return std::move(successor.state);
}

eval::State ObligationSlot::Close(eval::State state, const Numbers& conjuncts) const {
  for (const std::uint32_t number : conjuncts)
    state[slot_] = state[slot_].With(KeyOfConjunct(number), Value::Int(-std::abs(state[slot_].item(number).as_int())));
  return state;
}

ObligationSlot::Numbers ObligationSlot::ClosedAmong(const eval::State& state, Numbers conjuncts) const {
  std::erase_if(conjuncts, [&](std::uint32_t number) { return state[slot_].item(number).as_int() >= 0; });
  return conjuncts;
}

}  // namespace kelpie::refine
