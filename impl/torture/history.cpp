#include "impl/torture/history.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include "impl/actors/execute.h"
#include "trace/value/printable.h"

namespace kelpie::torture {
namespace {

std::string DescribeCall(const ClientCall& call) {
  return "the call '" + trace::PrintableLine(call.message) + "'" + (call.id.empty() ? "" : " (" + call.id + ")");
}

// Searches the orders of one actor's calls. It applies a call only when some call's end requires it.
class OrderSearch {
 public:
  // Requires: the calls are sorted by their begin.
  OrderSearch(const actors::ActorType& type, const std::vector<ClientCall>& calls, std::size_t candidates_max)
      : type_(type), calls_(calls), candidates_max_(candidates_max) {}

  HistoryVerdict Run() {
    std::vector<std::size_t> ends;
    for (std::size_t index = 0; index < calls_.size(); ++index) {
      if (calls_[index].end_ns != kNeverNs) ends.push_back(index);
    }
    std::sort(ends.begin(), ends.end(), [this](std::size_t a, std::size_t b) { return KeyOf(a) < KeyOf(b); });
    std::size_t begun = 0;
    for (const std::size_t index : ends) {
      const ClientCall& call = calls_[index];
      for (; begun < calls_.size() && calls_[begun].begin_ns <= call.end_ns; ++begun) open_.insert(KeyOf(begun));
      if (!Complete(index)) return {.anomaly = "", .undecided = call.actor};
      if (candidates_.empty()) {
        return {.anomaly = call.actor + ": no order of the calls explains that " + DescribeCall(call) + " returned '" +
                           trace::PrintableLine(call.reply.value_or("")) + "'",
                .undecided = ""};
      }
      open_.erase(KeyOf(index));
    }
    return {};
  }

 private:
  using Key = std::tuple<std::int64_t, bool, std::size_t>;  // a call's end, whether it lacks a reply, and its index

  struct Candidate {
    std::string state;
    std::vector<std::size_t> applied;  // of the open calls; sorted
    friend bool operator<(const Candidate& a, const Candidate& b) {
      return std::tie(a.state, a.applied) < std::tie(b.state, b.applied);
    }
  };

  [[nodiscard]] Key KeyOf(std::size_t index) const { return {calls_[index].end_ns, !calls_[index].reply, index}; }

  // Replaces the candidates with those that have applied the call. Returns false at the limit.
  bool Complete(std::size_t index) {
    std::set<Candidate> seen = std::exchange(candidates_, {});
    std::vector<const Candidate*> pending;
    pending.reserve(seen.size());
    for (const Candidate& candidate : seen) pending.push_back(&candidate);
    while (!pending.empty() && seen.size() <= candidates_max_) {
      Candidate candidate = *pending.back();
      pending.pop_back();
      if (std::erase(candidate.applied, index) > 0) {
        candidates_.insert(std::move(candidate));
        continue;
      }
      for (Candidate& next : Successors(candidate)) {
        if (const auto [at, is_new] = seen.insert(std::move(next)); is_new) pending.push_back(&*at);
      }
    }
    return pending.empty();
  }

  [[nodiscard]] std::vector<Candidate> Successors(const Candidate& from) const {
    std::vector<Candidate> successors;
    // Of the equal messages that fit here, one that ends earlier can take the place of a later one. The exception is a
    // later one with a reply after earlier ones without, since that reply may fit nowhere else.
    std::map<std::string_view, bool> tried;  // by message: whether the call has a reply
    for (const auto& [end_ns, lacks_reply, index] : open_) {
      const ClientCall& call = calls_[index];
      const auto position = std::lower_bound(from.applied.begin(), from.applied.end(), index);
      if (position != from.applied.end() && *position == index) continue;
      const auto earlier = tried.find(call.message);
      if (earlier != tried.end() && (lacks_reply || earlier->second)) continue;
      actors::Step step = actors::Execute(type_, from.state, call.message);
      if (call.reply && *call.reply != step.reply) continue;
      tried[call.message] = !lacks_reply;
      Candidate next{std::move(step.state), from.applied};
      next.applied.insert(next.applied.begin() + (position - from.applied.begin()), index);
      // A read changes nothing, so the first state that gives its reply is as good as any later one.
      if (type_.IsReadOnly(call.message)) return {std::move(next)};
      successors.push_back(std::move(next));
    }
    return successors;
  }

  const actors::ActorType& type_;
  const std::vector<ClientCall>& calls_;
  std::size_t candidates_max_;
  std::set<Key> open_;
  std::set<Candidate> candidates_ = {Candidate{}};
};

}  // namespace

HistoryVerdict CheckHistory(std::vector<ClientCall> attempts, const actors::Registry& types,
                            std::size_t candidates_max) {
  std::stable_sort(attempts.begin(), attempts.end(),
                   [](const ClientCall& a, const ClientCall& b) { return a.begin_ns < b.begin_ns; });
  // The attempts of a call become one call, from the first begin to the first end.
  std::map<std::string, std::vector<ClientCall>> calls_of;
  std::map<std::tuple<std::string, std::string, std::string>, std::size_t> index_of;  // by actor, id and message
  std::map<std::pair<std::string, std::string>, std::string> executed;  // by actor and id: the message with a reply
  for (const ClientCall& attempt : attempts) {
    if (attempt.reply && !attempt.id.empty()) executed.try_emplace({attempt.actor, attempt.id}, attempt.message);
  }
  for (const ClientCall& attempt : attempts) {
    if (const auto other = executed.find({attempt.actor, attempt.id});
        other != executed.end() && other->second != attempt.message) {
      if (!attempt.reply) continue;
      return {.anomaly = attempt.actor + ": " + DescribeCall(attempt) + " was executed, and so was '" +
                         trace::PrintableLine(other->second) + "' under the same id",
              .undecided = ""};
    }
    if (!attempt.reply && types.TypeOf(attempt.actor)->IsReadOnly(attempt.message)) continue;
    std::vector<ClientCall>& calls = calls_of[attempt.actor];
    const auto [known, is_first] = index_of.try_emplace({attempt.actor, attempt.id, attempt.message}, calls.size());
    if (is_first || attempt.id.empty()) {
      calls.push_back(attempt);
      continue;
    }
    ClientCall& call = calls[known->second];
    if (call.reply && attempt.reply && call.reply != attempt.reply) {
      return {.anomaly = call.actor + ": " + DescribeCall(call) + " returned both '" + *call.reply + "' and '" +
                         *attempt.reply + "'",
              .undecided = ""};
    }
    if (attempt.reply) call.reply = attempt.reply;
    call.end_ns = std::min(call.end_ns, attempt.end_ns);
  }
  HistoryVerdict result;
  for (const auto& [actor, calls] : calls_of) {
    HistoryVerdict verdict = OrderSearch(*types.TypeOf(actor), calls, candidates_max).Run();
    if (!verdict.anomaly.empty()) return verdict;
    if (!verdict.undecided.empty()) result = std::move(verdict);
  }
  return result;
}

}  // namespace kelpie::torture
