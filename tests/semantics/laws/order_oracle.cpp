// Every order of a small trace, tried plainly: which events have happened, which effects, which state.
#include <algorithm>
#include <map>
#include <unordered_set>

#include "checker/report/json/json_value.h"
#include "checker/value/value_order.h"
#include "tests/semantics/laws/order_case.h"

namespace kelpie::laws {

namespace {

using refine::Verdict;

class AllOrders {
 public:
  explicit AllOrders(const OrderCase& one)
      : one_(one), program_(*one.spec.program), evaluator_(one.spec.program, {}, {}), count_(one.events.size()) {
    for (std::size_t i = 0; i < count_; ++i) {
      before_.push_back(0);
      for (const std::size_t cause : one.events[i].causes) before_[i] |= 1U << cause;
      for (std::size_t j = 0; j < count_; ++j) {
        const bool is_earlier = one.events[j].node == one.events[i].node && one.events[j].seq < one.events[i].seq;
        if (is_earlier) before_[i] |= 1U << j;
      }
    }
    AddGroup();
  }

  Judgement Judge() {
    (void)evaluator_.InitialStates([&](const eval::State& state) {
      const eval::Result<bool> kept = Keeps(evaluator_, nullptr, state);
      if (kept.ok() && kept.value()) Add({}, NumberOf(state));
      return true;
    });
    // Depth first, so that a trace that has an order ends the search early.
    while (!queue_.empty() && !has_order_) {
      const Point at = std::move(queue_.back());
      queue_.pop_back();
      Visit(at);
    }
    if (has_order_) return {};
    return {Verdict::kViolates, largest_.second + 1, ""};
  }

 private:
  using Arguments = std::vector<std::pair<std::string, eval::Value>>;
  struct StepOfNext {
    std::size_t next = 0;  // number of the state behind it
    eval::State state;
    std::string action;
    Arguments arguments;
  };
  struct Point {
    std::size_t state = 0;              // number
    std::uint32_t happened = 0;         // events
    std::uint32_t effects = 0;          // of operations, by the event that calls
    std::vector<std::uint64_t> lost;    // steps taken for each lost event
    std::vector<std::uint64_t> hidden;  // since the last step or observation
    std::uint32_t past = 0;             // Past
  };
  // What the states so far have shown of the predicates P and Q.
  enum Past : std::uint8_t { kIsP = 1, kAwaitsQ = 2, kHadQ = 4, kHadP = 8, kLostQ = 16, kPFell = 32 };

  std::uint32_t PastAfter(std::uint32_t past, const eval::State& state) {
    const auto holds = [&](const char* name) {
      return evaluator_.Holds(program_.Body(*program_.spec->FindDefinition(name)), &state).value();
    };
    if (holds("P")) {
      past |= kIsP | kHadP | kAwaitsQ;
    } else if ((past & kIsP) != 0) {
      past = (past - kIsP) | kPFell;
    }
    if (holds("Q")) return (past | kHadQ) & ~std::uint32_t{kAwaitsQ};
    return (past & kHadP) != 0 ? past | kLostQ : past;
  }

  // A run that has not ended can still keep all promises but one.
  bool KeepsPromises(std::uint32_t past) const {
    const bool has_ended = KindOf(count_ - 1) == "end";
    return std::ranges::all_of(one_.promises, [&](Promise promise) {
      switch (promise) {
        case Promise::kLeadsTo: return !has_ended || (past & kAwaitsQ) == 0;
        case Promise::kEventually: return !has_ended || (past & kHadQ) != 0;
        case Promise::kSettles: return !has_ended || (past & kIsP) != 0;
        case Promise::kFalls: return !has_ended || (past & kPFell) != 0;
        case Promise::kStays: break;
      }
      return (past & kLostQ) == 0;
    });
  }

  // The step is behind all events of the group, and before what follows one that could be its last.
  void AddGroup() {
    for (std::size_t i = 0; i < count_; ++i) {
      if (JsonOf(i).contains("group")) group_.push_back(i);
    }
    if (group_.empty()) return;
    for (std::size_t through = 0; through < count_; ++through) {
      for (std::size_t i = 0; i < count_; ++i) {
        if (Has(before_[i], through)) before_[i] |= before_[through];
      }
    }
    const std::size_t step = group_.back();
    const std::vector<std::uint32_t> before = before_;
    for (const std::size_t member : group_) {
      const bool is_last =
          std::none_of(group_.begin(), group_.end(), [&](std::size_t other) { return Has(before[other], member); });
      if (member == step) continue;
      before_[step] |= 1U << member;
      for (std::size_t i = 0; i < count_; ++i) {
        if (is_last && i != step && Has(before[i], member)) before_[i] |= 1U << step;
      }
    }
  }

  const Json& JsonOf(std::size_t event) const { return one_.events[event].json; }
  std::string KindOf(std::size_t event) const { return JsonOf(event)["kind"]; }
  static bool Has(std::uint32_t set, std::size_t event) { return (set >> event & 1U) != 0; }

  std::vector<std::size_t> group_;  // events of the one there may be

  struct HashKey {
    std::size_t operator()(const std::vector<std::uint64_t>& key) const {
      std::size_t hash = 0;
      for (const std::uint64_t one : key) hash = (hash ^ one) * 0x9E3779B97F4A7C15ULL;
      return hash ^ (hash >> 32U);
    }
  };

  void Add(Point at, std::size_t state) {
    at.state = state;
    at.lost.resize(count_);
    at.hidden.resize(one_.hidden.actions.size());
    if (!one_.promises.empty()) at.past = PastAfter(at.past, states_[state]);
    std::vector<std::uint64_t> key = {at.happened, at.effects, state, at.past};
    key.insert(key.end(), at.lost.begin(), at.lost.end());
    key.insert(key.end(), at.hidden.begin(), at.hidden.end());
    if (!seen_.insert(std::move(key)).second) return;
    std::size_t first = 0;
    while (Has(at.happened, first)) ++first;
    largest_ = std::max(largest_, {static_cast<std::size_t>(__builtin_popcount(at.happened)), first});
    has_order_ = has_order_ || (first == count_ && (one_.promises.empty() || KeepsPromises(at.past)));
    queue_.push_back(std::move(at));
  }

  std::size_t NumberOf(const eval::State& state) {
    std::string text;
    for (const eval::Value& value : state) text += eval::ToString(value) + "\n";
    const auto [known, is_new] = numbers_.try_emplace(std::move(text), states_.size());
    if (is_new) states_.push_back(state);
    return known->second;
  }

  static bool Is(const eval::Value& value, const Json& json) {
    if (value.is_int()) return json.is_number() && json == value.as_int();
    return report::ToItf(value) == json;
  }

  const eval::Value& ValueOf(const eval::State& state, const std::string& variable) const {
    return state[program_.spec->FindVariable(variable)->index];
  }

  bool Agrees(const Json& claim, const char* field, const eval::State& before, const eval::State& state) const {
    if (!claim.contains(field)) return true;
    return std::all_of(claim[field].begin(), claim[field].end(), [&](const Json& fact) {
      const std::string variable = fact["path"][0];
      const eval::Value& value = ValueOf(state, variable);
      if (fact.contains("op")) {
        const eval::Value element = eval::Value::String(fact["value"].get<std::string>());
        const bool is_added = fact["op"] == "add";
        return value.Contains(element) == is_added && ValueOf(before, variable).Contains(element) != is_added;
      }
      if (fact["path"].size() == 1) return Is(value, fact["value"]);
      return Is(*value.Apply(eval::Value::String(fact["path"][1].get<std::string>())), fact["value"]);
    });
  }

  // The claim has no updates of what its frame closes.
  bool IsInFrame(const Json& claim, const eval::State& before, const eval::State& after) const {
    if (!claim.contains("frame")) return true;
    const auto& frame = claim["frame"].items();
    return std::all_of(frame.begin(), frame.end(), [&](const auto& closed) {
      return eval::Same(ValueOf(before, closed.key()), ValueOf(after, closed.key()));
    });
  }

  bool IsStepOf(const Json& claim, const eval::State& before, const StepOfNext& step) const {
    if (claim.contains("action") && claim["action"] != step.action) return false;
    const bool has_arguments = std::all_of(step.arguments.begin(), step.arguments.end(), [&](const auto& argument) {
      if (!claim.contains("args") || !claim["args"].contains(argument.first)) return true;
      return Is(argument.second, claim["args"][argument.first]);
    });
    return has_arguments && Agrees(claim, "reads", before, before) && Agrees(claim, "updates", before, step.state) &&
           IsInFrame(claim, before, step.state);
  }

  // Every step of Next that all claims allow, from a state to `to`.
  void Step(const std::vector<const Json*>& claims, const Point& at, Point to) {
    const eval::State state = states_[at.state];
    to.hidden.assign(to.hidden.size(), 0);
    if (claims.size() == 1 && claims[0]->contains("steps")) return TwoSteps((*claims[0])["steps"], at, to);
    for (const StepOfNext& step : StepsFrom(at.state)) {
      const bool is_it =
          std::all_of(claims.begin(), claims.end(), [&](const Json* claim) { return IsStepOf(*claim, state, step); });
      if (is_it) Add(to, step.next);
    }
  }

  void TwoSteps(const Json& claims, const Point& at, Point to) {
    const eval::State state = states_[at.state];
    for (const StepOfNext& first : StepsFrom(at.state)) {
      if (!IsStepOf(claims[0], state, first)) continue;
      if (!one_.promises.empty()) to.past = PastAfter(at.past, first.state);
      for (const StepOfNext& second : StepsFrom(first.next)) {
        if (IsStepOf(claims[1], first.state, second)) Add(to, second.next);
      }
    }
  }

  const std::vector<StepOfNext>& StepsFrom(std::size_t number) {
    const auto [known, is_new] = steps_.try_emplace(number);
    if (!is_new) return known->second;
    const eval::State state = states_[number];
    (void)evaluator_.Successors(state, {}, [&, &steps = known->second](const eval::Successor& successor) {
      const eval::Result<bool> kept = Keeps(evaluator_, &state, successor.state);
      if (!kept.ok() || !kept.value()) return true;
      const eval::ActionInstance action = successor.action();
      steps.push_back({NumberOf(successor.state), successor.state, program_.spec->definition(action.definition).name,
                       action.arguments});
      return true;
    });
    return known->second;
  }

  // The event of the kind that has the same operation; count_: none.
  std::size_t Partner(std::size_t event, const std::string& kind) const {
    for (std::size_t i = 0; i < count_; ++i) {
      if (KindOf(i) == kind && JsonOf(i)["operation"] == JsonOf(event)["operation"]) return i;
    }
    return count_;
  }

  void Visit(const Point& at) {
    for (std::size_t event = 0; event < count_; ++event) {
      const bool is_next = !Has(at.happened, event) && (before_[event] & ~at.happened) == 0;
      if (is_next) Happen(at, event);
      if (Has(at.happened, event) && KindOf(event) == "call" && !Has(at.effects, event)) TakeEffect(at, event);
      if (Has(at.happened, event) && KindOf(event) == "lost") TakeLost(at, event);
    }
    for (std::size_t i = 0; i < one_.hidden.actions.size(); ++i) {
      if (at.hidden[i] == one_.hidden.actions[i].times_max) continue;
      Point to = at;
      if (!one_.hidden.actions[i].is_unbounded()) ++to.hidden[i];
      for (const StepOfNext& step : StepsFrom(at.state)) {
        if (step.action == one_.hidden.actions[i].name) Add(to, step.next);
      }
    }
  }

  void Happen(const Point& at, std::size_t event) {
    Point to = at;
    to.happened |= 1U << event;
    const std::string kind = KindOf(event);
    const bool is_joined = JsonOf(event).contains("group");
    if (is_joined && event != group_.back()) return Add(to, at.state);
    std::vector<const Json*> claims;
    for (const std::size_t member : is_joined ? group_ : std::vector{event}) {
      if (kind == "step") claims.push_back(&JsonOf(member)["claims"][0]);
    }
    if (kind == "step") return Step(claims, at, to);
    if (kind == "observe") {
      to.hidden.assign(to.hidden.size(), 0);
      if (!Agrees(JsonOf(event)["claims"][0], "updates", states_[at.state], states_[at.state])) return;
    }
    if (kind == "return") {
      const std::string outcome = JsonOf(event).value("outcome", "ok");
      const bool has_effect = Has(at.effects, Partner(event, "call"));
      if ((outcome == "ok" && !has_effect) || (outcome == "failed" && has_effect)) return;
    }
    Add(to, at.state);
  }

  void TakeEffect(const Point& at, std::size_t call) {
    const std::size_t result = Partner(call, "return");
    const bool has_result = result != count_ && !JsonOf(result).contains("outcome");
    if (result != count_ && JsonOf(result).value("outcome", "") == "failed") return;
    Point to = at;
    to.effects |= 1U << call;
    std::vector<const Json*> claims = {&JsonOf(call)["claims"][0]};
    if (has_result) claims.push_back(&JsonOf(result)["claims"][0]);
    if (!has_result || !Has(at.happened, result)) Step(claims, at, to);
  }

  void TakeLost(const Point& at, std::size_t lost) {
    if (at.lost[lost] == JsonOf(lost)["lost_count"].get<std::uint64_t>()) return;
    for (std::size_t i = 0; i < count_; ++i) {
      const bool is_behind =
          one_.events[i].node == one_.events[lost].node && one_.events[i].seq > one_.events[lost].seq;
      if (is_behind && Has(at.happened, i)) return;
    }
    Point to = at;
    ++to.lost[lost];
    Step({}, at, to);
  }

  const OrderCase& one_;
  const program::Program& program_;
  eval::Evaluator evaluator_;
  std::size_t count_;
  std::vector<std::uint32_t> before_;                     // by event
  std::map<std::string, std::size_t> numbers_;            // of states, by their text
  std::map<std::size_t, std::vector<StepOfNext>> steps_;  // by number of the state
  std::vector<eval::State> states_;                       // by number
  std::unordered_set<std::vector<std::uint64_t>, HashKey> seen_;
  std::vector<Point> queue_;
  bool has_order_ = false;
  std::pair<std::size_t, std::size_t> largest_ = {0, 0};  // events, the first one outside
};

}  // namespace

Judgement JudgeAllOrders(const OrderCase& one) { return AllOrders(one).Judge(); }

}  // namespace kelpie::laws
