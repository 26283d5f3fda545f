#include "tests/semantics/laws/order_case.h"

#include <algorithm>
#include <tuple>

namespace kelpie::laws {

namespace {

Json Fact(const std::string& variable, const Json& value, const Json& key = nullptr) {
  Json fact = Json::object();
  fact["path"] = Json::array({variable});
  if (!key.is_null()) fact["path"].push_back(key);
  fact["value"] = value;
  return fact;
}

const Json& ValueOf(const WrittenState& state, const std::string& variable) {
  return std::find_if(state.begin(), state.end(), [&](const auto& one) { return one.first == variable; })->second;
}

// What an event shows of a state: whole variables or single places, few of them.
Json SomeFacts(const WrittenState& state, Rng& rng) {
  Json facts = Json::array();
  for (const char* function : {"f", "g"}) {
    const Json& value = ValueOf(state, function);
    const std::string key = rng.OneIn(2) ? "a" : "b";
    if (rng.OneIn(6)) {
      facts.push_back(Fact(function, value));
    } else if (rng.OneIn(3)) {
      facts.push_back(Fact(function, value[key], key));
    }
  }
  if (rng.OneIn(8)) facts.push_back(Fact("s", ValueOf(state, "s")));
  if (rng.OneIn(5)) facts.push_back(Fact("x", ValueOf(state, "x")));
  return facts;
}

// What an event shows of a step: places behind it, an element that came or went, a variable that is as it was.
Json SomeChanges(const WrittenState& before, const WrittenState& after, Rng& rng, Json& frame) {
  Json facts = SomeFacts(after, rng);
  const auto is_shown = [&](const std::string& variable) {
    return std::any_of(facts.begin(), facts.end(), [&](const Json& fact) { return fact["path"][0] == variable; });
  };
  for (const auto& [variable, value] : before) {
    if (is_shown(variable)) continue;
    if (ValueOf(after, variable) == value && rng.OneIn(8)) frame[variable] = "closed";
    if (variable != "s" || !rng.OneIn(3)) continue;
    for (const char* key : {"a", "b"}) {
      const auto has = [&](const Json& set) {
        return std::find(set["#set"].begin(), set["#set"].end(), Json(key)) != set["#set"].end();
      };
      if (has(value) == has(ValueOf(after, "s"))) continue;
      Json fact = Fact("s", key);
      fact["op"] = has(value) ? "remove" : "add";
      facts.push_back(fact);
    }
  }
  return facts;
}

Json MakeEvent(const char* kind) {
  Json event = Json::object();
  event["kind"] = kind;
  return event;
}

void SetClaim(Json& event, const Json& claim) { event["claims"] = Json::array({claim}); }

// Events in the order in which they happened, before nodes number them.
class CaseMaker {
 public:
  CaseMaker(const OrderCase& one, Rng& rng) : spec_(one.spec), rng_(rng), is_one_file_(rng.OneIn(3)) {}

  std::vector<OrderEvent> Make(const Behavior& behavior) {
    if (rng_.OneIn(8)) AddObservation(behavior.states[0]);
    for (std::size_t i = 0; i < behavior.steps.size(); ++i) {
      if (i + 1 < behavior.steps.size() && rng_.OneIn(12)) {
        AddTwoSteps(behavior, i++);
      } else {
        AddStep(behavior, i);
      }
      if (rng_.OneIn(8)) AddObservation(behavior.states[i + 1]);
    }
    return std::move(happened_);
  }

 private:
  Json Claim() const {
    Json claim = Json::object();
    claim["spec"] = spec_.text.name;
    return claim;
  }

  void Add(Json json, const std::string& node) {
    happened_.push_back({is_one_file_ ? "" : node, 0, std::move(json), {}});
  }
  std::string Node() { return "n" + std::to_string(1 + rng_.Below(3)); }

  void AddObservation(const WrittenState& state) {
    Json event = MakeEvent("observe");
    Json claim = Claim();
    claim["updates"] = SomeFacts(state, rng_);
    SetClaim(event, claim);
    Add(std::move(event), Node());
  }

  Json ClaimOfStep(const Behavior& behavior, std::size_t i, bool is_named) {
    Json claim = Claim();
    if (!is_named) return claim;
    claim["action"] = behavior.steps[i].action;
    claim["args"] = behavior.steps[i].args;
    if (rng_.OneIn(4)) claim["args"].erase("v");
    if (rng_.OneIn(8)) claim["args"].erase("k");
    return claim;
  }

  Json Results(const Behavior& behavior, std::size_t i) {
    Json results = Claim();
    Json frame = Json::object();
    results["updates"] = SomeChanges(behavior.states[i], behavior.states[i + 1], rng_, frame);
    if (!frame.empty()) results["frame"] = frame;
    if (rng_.OneIn(4)) results["reads"] = SomeFacts(behavior.states[i], rng_);
    return results;
  }

  // One event that is two actions in a row.
  void AddTwoSteps(const Behavior& behavior, std::size_t i) {
    Json event = MakeEvent("step");
    Json claim = Claim();
    claim["steps"] = Json::array();
    for (const std::size_t at : {i, i + 1}) {
      Json one = ClaimOfStep(behavior, at, true);
      one.update(Results(behavior, at));
      one.erase("spec");
      claim["steps"].push_back(one);
    }
    SetClaim(event, claim);
    Add(std::move(event), Node());
  }

  void AddStep(const Behavior& behavior, std::size_t i) {
    if (i > 0 && rng_.OneIn(9)) {
      Json lost = MakeEvent("lost");
      lost["lost_count"] = 1 + rng_.Below(2);
      return Add(std::move(lost), Node());
    }
    Json claim = ClaimOfStep(behavior, i, !rng_.OneIn(12));
    const Json results = Results(behavior, i);
    if (!rng_.OneIn(4)) {
      Json event = MakeEvent("step");
      claim.update(results);
      SetClaim(event, claim);
      return Add(std::move(event), Node());
    }
    AddOperation(claim, results);
  }

  // The call some events earlier, the return at the end or never; later events may slip in before it.
  void AddOperation(const Json& claim, const Json& results) {
    const std::string name = "o" + std::to_string(happened_.size());
    Json call = MakeEvent("call");
    call["operation"] = name;
    SetClaim(call, claim);
    const std::size_t at = happened_.size() - rng_.Below(std::min<std::size_t>(happened_.size(), 2) + 1);
    happened_.insert(happened_.begin() + static_cast<std::ptrdiff_t>(at), {is_one_file_ ? "" : name, 0, call, {}});
    if (rng_.OneIn(5)) return;
    Json result = MakeEvent("return");
    result["operation"] = name;
    const std::uint64_t outcome = rng_.Below(8);
    if (outcome < 2) result["outcome"] = outcome == 0 ? "unknown" : "failed";
    if (outcome >= 2) SetClaim(result, results);
    Add(std::move(result), name);
  }

  const LawSpec& spec_;
  Rng& rng_;
  bool is_one_file_;
  std::vector<OrderEvent> happened_;
};

// By node and seq as far as causes allow: what a merge without clocks gives.
std::vector<OrderEvent> InCanonicalOrder(std::vector<OrderEvent> events) {
  std::vector<std::size_t> place(events.size(), SIZE_MAX);
  std::vector<OrderEvent> ordered;
  while (ordered.size() < events.size()) {
    std::size_t best = SIZE_MAX;
    for (std::size_t i = 0; i < events.size(); ++i) {
      const bool is_ready = place[i] == SIZE_MAX &&
                            std::all_of(events[i].causes.begin(), events[i].causes.end(),
                                        [&](std::size_t c) { return place[c] != SIZE_MAX; }) &&
                            std::none_of(events.begin(), events.end(), [&](const OrderEvent& other) {
                              return other.node == events[i].node && other.seq < events[i].seq &&
                                     place[static_cast<std::size_t>(&other - events.data())] == SIZE_MAX;
                            });
      if (!is_ready) continue;
      if (best == SIZE_MAX || std::tie(events[i].node, events[i].seq) < std::tie(events[best].node, events[best].seq))
        best = i;
    }
    place[best] = ordered.size();
    ordered.push_back(events[best]);
    for (std::size_t& cause : ordered.back().causes) cause = place[cause];
  }
  return ordered;
}

// One value or argument becomes another one.
void SpoilClaim(Json& claim, Rng& rng) {
  if (claim.contains("steps")) return SpoilClaim(claim["steps"][rng.Below(2)], rng);
  if (claim.contains("args") && rng.OneIn(2)) {
    claim["args"] = Json::object();
    claim["args"]["v"] = rng.Below(3);
  } else if (claim.contains("updates") && !claim["updates"].empty()) {
    Json& value = claim["updates"][rng.Below(claim["updates"].size())]["value"];
    if (value.is_number()) value = rng.Below(3);
  }
}

// Something is said wrongly, or twice, or not at all, or in the wrong turn.
void Spoil(std::vector<OrderEvent>& events, Rng& rng) {
  const std::size_t at = rng.Below(events.size());
  const auto is_point = [&](std::size_t i) {
    return i < events.size() && (events[i].json["kind"] == "step" || events[i].json["kind"] == "observe");
  };
  if (rng.OneIn(4) && is_point(at) && is_point(at + 1)) return std::swap(events[at].json, events[at + 1].json);
  if (rng.OneIn(4) && is_point(at) && is_point(at + 1)) {
    events[at].json = events[at + 1].json;
  } else if (events[at].json.contains("claims")) {
    SpoilClaim(events[at].json["claims"][0], rng);
  }
}

}  // namespace

std::string OrderCase::Text() const {
  std::string text;
  for (const OrderEvent& event : events) {
    text += event.node + ":" + std::to_string(event.seq) + " " + event.json.dump();
    for (const std::size_t cause : event.causes) text += " after " + std::to_string(cause + 1);
    text += "\n";
  }
  for (const auto& action : hidden.actions)
    text += "hidden " + action.name + ":" + std::to_string(action.times_max) + "\n";
  return text + spec.text.module + spec.text.config;
}

OrderCase RandomOrderCase(std::uint64_t seed) {
  constexpr std::uint64_t kCasesOfSpec = 20;  // loading one costs more than judging a trace
  static LawSpec spec;
  static std::uint64_t spec_seed = UINT64_MAX;
  if (spec_seed != seed / kCasesOfSpec) {
    spec_seed = seed / kCasesOfSpec;
    spec = LoadLawSpec(KeyedSpec(spec_seed));
  }
  OrderCase one{.spec = spec, .events = {}, .hidden = {}};
  if (!one.spec.program) return one;
  Rng rng(seed);
  std::string error;
  const auto behavior = RandomBehavior(one.spec, rng, 1 + rng.Below(6), error);
  if (!behavior || behavior->steps.empty()) return one;
  one.events = CaseMaker(one, rng).Make(*behavior);
  if (rng.OneIn(6)) one.hidden.actions.push_back({"A1", static_cast<std::uint32_t>(1 + rng.Below(2))});
  if (rng.OneIn(12)) one.hidden.actions.push_back({"A2", 1});
  std::map<std::string, std::uint64_t> seqs;
  for (std::size_t i = 0; i < one.events.size(); ++i) {
    one.events[i].seq = ++seqs[one.events[i].node];
    if (i > 0 && rng.OneIn(4)) one.events[i].causes.push_back(rng.Below(i));
    // A call is before its return wherever they stand.
    for (std::size_t call = 0; call < i; ++call) {
      if (one.events[i].json["kind"] == "return" &&
          one.events[i].json["operation"] == one.events[call].json.value("operation", ""))
        one.events[i].causes.push_back(call);
    }
  }
  one.events = InCanonicalOrder(std::move(one.events));
  for (std::uint64_t spoils = rng.Below(4); spoils > 0; --spoils) Spoil(one.events, rng);
  return one;
}

OrderCase GroupedOrderCase(std::uint64_t seed) {
  OrderCase one = RandomOrderCase(seed);
  Rng rng(seed + 1);
  std::vector<std::size_t> steps;
  for (std::size_t i = 0; i < one.events.size(); ++i) {
    const Json& event = one.events[i].json;
    if (event["kind"] == "step" && !event["claims"][0].contains("steps")) steps.push_back(i);
  }
  if (steps.empty()) return one;
  OrderEvent& step = one.events[steps[rng.Below(steps.size())]];
  step.json["group"] = "g";
  Json& claim = step.json["claims"][0];
  OrderEvent more{rng.OneIn(2) ? "a" : "z", 1, MakeEvent("step"), {}};
  more.json["group"] = "g";
  SetClaim(more.json, {{"spec", one.spec.text.name}});
  if (claim.contains("updates")) more.json["claims"][0]["updates"] = claim["updates"];
  claim.erase("updates");
  const std::size_t at = rng.Below(one.events.size() + 1);
  if (at > 0 && !rng.OneIn(3)) more.causes.push_back(rng.Below(at));
  for (OrderEvent& event : one.events) {
    for (std::size_t& cause : event.causes) cause += cause >= at ? 1 : 0;
  }
  one.events.insert(one.events.begin() + static_cast<std::ptrdiff_t>(at), std::move(more));
  if (at + 1 < one.events.size() && !rng.OneIn(3))
    one.events[at + 1 + rng.Below(one.events.size() - at - 1)].causes.push_back(at);
  one.events = InCanonicalOrder(std::move(one.events));
  return one;
}

}  // namespace kelpie::laws
