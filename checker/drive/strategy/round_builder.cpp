#include "checker/drive/strategy/round_builder.h"

#include <algorithm>
#include <set>

namespace kelpie::drive {

namespace {

// Whether the call, or a later one of its client, is among the calls that are `done`.
bool IsPast(const std::vector<Call>& calls, std::size_t index, std::uint32_t done) {
  for (std::size_t later = index + 1; later < calls.size(); ++later) {
    if ((done >> later & 1U) != 0 && calls[later].client == calls[index].client) return true;
  }
  return (done >> index & 1U) != 0;
}

}  // namespace

RoundBuilder::RoundBuilder(InputLister& lister, const Situation& situation, bool is_replay)
    : lister_(lister), situation_(situation), is_replay_(is_replay) {
  for (std::size_t client = 0; client < lister.client_count(); ++client) {
    if (std::ranges::count(situation.open, client, &Call::client) == 0) free_clients_.push_back(client);
  }
}

bool RoundBuilder::ShareSession(const Input& a, const Input& b) const {
  const std::optional<std::size_t> of_a = lister_.hello()[a.action].session;
  const std::optional<std::size_t> of_b = lister_.hello()[b.action].session;
  if (of_a && of_b) return eval::Same(a.arguments.item(*of_a), b.arguments.item(*of_b));
  // A name in a blocking call is mostly that of the caller, who cannot wait twice.
  const auto is_name = [](const eval::Value& value) {
    return value.is_scalar() && !value.is_integer() && !value.is_bool();
  };
  return IsBlockingAction(a) && a.text == b.text && std::ranges::any_of(a.arguments.items(), is_name);
}

const Offer* RoundBuilder::OfferIn(const eval::State& state, const InputRef& input) {
  const auto [entry, is_new] = offers_.try_emplace({eval::HashState(state), input});
  std::optional<Offer>& offer = entry->second;
  if (is_new) offer = lister_.Decide(state, *input);
  return offer && (is_replay_ || offer->kind != InputKind::kOutOfBounds) ? &*offer : nullptr;
}

// A client sends its next input without looking at the answer, although the system may have taken another step.
bool RoundBuilder::SurvivesReplacement(const InputRef& input) {
  return std::ranges::all_of(situation_.position->frontier, [&](const eval::State& state) {
    return std::ranges::all_of(lister_.OutputSuccessors(state),
                               [&](const eval::State& next) { return OfferIn(next, input) != nullptr; });
  });
}

bool RoundBuilder::TryInterleavings(std::vector<Call> calls) {
  std::vector<InputRef> inputs;
  inputs.reserve(calls.size());
  for (const Call& call : calls) inputs.push_back(call.input);
  if (calls.size() > 1) {
    for (const Call& call : situation_.open) inputs.push_back(call.input);
    inputs.insert(inputs.end(), situation_.uncertain.begin(), situation_.uncertain.end());
  }
  if (inputs.size() > calls.size() + kCallsMax) return false;
  std::vector<std::pair<std::uint32_t, const eval::State*>> nodes;  // a bit for each input that has taken effect
  for (const eval::State& state : situation_.position->frontier) nodes.emplace_back(0, &state);
  const std::size_t start_count = nodes.size();
  std::set<std::pair<std::uint32_t, std::uint64_t>> known;
  std::set<std::pair<std::size_t, std::uint64_t>> answers;  // that each call may get
  for (std::size_t node = 0; node < nodes.size(); ++node) {
    const auto [done, state] = nodes[node];
    for (std::size_t i = 0; i < inputs.size(); ++i) {
      if (IsPast(calls, i, done)) continue;
      const Offer* const offer = OfferIn(*state, inputs[i]);
      if (i < calls.size()) {
        if (offer == nullptr) return false;
        calls[i].kind = std::max(calls[i].kind, offer->kind);
        answers.emplace(i, offer->outputs);
      }
      if (offer == nullptr || calls.size() == 1) continue;
      const bool has_unknown_effect = offer->kind <= InputKind::kOutOfBounds && offer->successors.empty();
      if (has_unknown_effect || nodes.size() > kNodesMax) return false;
      for (const eval::State& next : offer->successors) {
        if (known.emplace(done | 1U << i, eval::HashState(next)).second) nodes.emplace_back(done | 1U << i, &next);
      }
    }
  }
  const auto is_final = [&](const auto& node) { return node.first == (1U << calls.size()) - 1; };
  has_conflict_ =
      answers.size() > calls.size() || std::cmp_greater(std::ranges::count_if(nodes, is_final), start_count);
  calls_ = std::move(calls);
  return true;
}

bool RoundBuilder::Add(const InputRef& input, std::size_t lane, std::size_t tag) {
  const auto shares_session = [&](const Call& other) { return ShareSession(*input, *other.input); };
  if (lane >= free_clients_.size() || calls_.size() == kCallsMax ||
      std::ranges::any_of(situation_.open, shares_session))
    return false;
  const auto partner = std::ranges::find_if(calls_, shares_session);
  const std::size_t client = partner != calls_.end() ? partner->client : free_clients_[lane];
  const auto may_hold_up = [&](const Call& other) { return other.client == client && IsBlockingAction(*other.input); };
  if (std::ranges::any_of(calls_, may_hold_up)) return false;
  if (std::ranges::count(calls_, client, &Call::client) > 0 &&
      (lister_.client_count() == 1 || !SurvivesReplacement(input)))
    return false;
  std::vector<Call> calls = calls_;
  calls.push_back({input, InputKind::kEnabled, client, tag});
  return TryInterleavings(std::move(calls));
}

Turn RoundBuilder::Take() {
  if (calls_.empty()) return {};
  const bool may_wait = lister_.client_count() > 1 && IsBlockingAction(*calls_.front().input);
  const bool is_round = calls_.size() > 1 || may_wait || !situation_.open.empty();
  return {std::move(calls_), is_round};
}

}  // namespace kelpie::drive
