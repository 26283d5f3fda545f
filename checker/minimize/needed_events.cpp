#include "checker/minimize/needed_events.h"

#include <algorithm>

#include "checker/refine/explain/shown_formulas.h"
#include "checker/value/value_order.h"

namespace kelpie::minimize {

using eval::State;
using observe::StatePath;

// Places of the state that decide why an event is refused.
std::vector<StatePath> NeededEvents::PlacesOf(const refine::CheckResult& result) const {
  std::vector<StatePath> places;
  if (result.explanations.empty()) return places;
  const refine::Explanation& explanation = result.explanations.front();
  const auto add_parts = [&](const std::vector<eval::ConjunctValue::Part>& parts) {
    for (const auto& part : parts) {
      if (auto path = refine::PathOf(*case_.program->spec, part)) places.push_back(std::move(*path));
    }
  };
  for (const observe::Mismatch& mismatch : refine::MismatchesOf(explanation)) places.push_back(mismatch.path);
  for (const auto& conjunct : explanation.conjuncts) {
    if (conjunct.truth == eval::ConjunctValue::Truth::kTrue) continue;
    for (auto cause = conjunct.causes.rbegin(); cause != conjunct.causes.rend(); ++cause) add_parts(cause->parts);
    add_parts(conjunct.parts);
  }
  add_parts(explanation.clause_parts);
  return places;
}

std::size_t NeededEvents::KeptBefore(std::size_t at) const {
  while (at > 0 && !is_kept_[at - 1]) --at;
  return at;  // one past it; 0: there is none
}

std::optional<std::size_t> NeededEvents::LastWriter(std::size_t before, const StatePath& place,
                                                    const std::vector<bool>& is_in) const {
  for (std::size_t at = KeptBefore(before); at > 0; at = KeptBefore(at - 1)) {
    const std::size_t earlier = KeptBefore(at - 1);
    const bool is_writer =
        earlier == 0 || states_[earlier - 1].empty() || !refine::IsSameAt(states_[at - 1], states_[earlier - 1], place);
    if (is_writer && !is_in[at - 1]) return at - 1;
  }
  return std::nullopt;
}

bool NeededEvents::AddWriters(std::size_t at, const State& now, const std::vector<StatePath>& places,
                              std::vector<bool>& is_in) const {
  const std::size_t earlier = KeptBefore(at);
  if (earlier == 0 || now.empty()) return false;
  const State& then = states_[earlier - 1];
  bool is_any = false;
  for (const StatePath& place : places) {
    if (then.empty() || refine::IsSameAt(now, then, place)) continue;
    const auto writer = LastWriter(at, place, is_in);
    if (!writer) continue;
    is_in[*writer] = true;
    is_any = true;
  }
  return is_any;
}

std::optional<std::vector<bool>> NeededEvents::Find(const driver::Refusal& why, std::uint64_t tries_max) {
  const std::size_t last = events_.size() - 1;
  ++tries_;
  const driver::EventJudge::Outcome whole = judge_.Judge(events_, is_kept_, &states_);
  if (whole.last != last || driver::RefusalOf(case_, whole.result) != why) return std::nullopt;
  const std::vector<StatePath> of_reason = PlacesOf(whole.result);
  std::vector<StatePath> all;
  for (std::uint32_t slot = 0; slot < case_.program->spec->variables.size(); ++slot) all.push_back({slot, {}});
  std::vector<bool> is_in(events_.size(), false);
  is_in[last] = true;
  while (tries_ < tries_max) {
    ++tries_;
    std::vector<State> states;
    const driver::EventJudge::Outcome few = judge_.Judge(events_, is_in, &states);
    if (few.last == last && driver::RefusalOf(case_, few.result) == why) return is_in;
    if (few.result.verdict != refine::Verdict::kViolates && few.last != last) return std::nullopt;
    const bool is_refused = few.result.verdict == refine::Verdict::kViolates && !few.result.explanations.empty();
    State now;
    if (is_refused) now = few.result.explanations.front().before;
    for (std::size_t at = few.last; now.empty() && at-- > 0;) now = states[at];
    if (now.empty()) now = states[few.last];
    const std::vector<StatePath> places = is_refused ? PlacesOf(few.result) : of_reason;
    if (AddWriters(few.last, now, places, is_in)) continue;
    // What decides is not among the values told.
    if (AddWriters(few.last, now, of_reason, is_in) || AddWriters(few.last, now, all, is_in)) continue;
    // Several states explain the events so far, and another one was looked at: whatever came last may tell them apart.
    std::size_t at = KeptBefore(few.last);
    while (at > 0 && is_in[at - 1]) at = KeptBefore(at - 1);
    if (at == 0) return std::nullopt;
    is_in[at - 1] = true;
  }
  return std::nullopt;
}

}  // namespace kelpie::minimize
