#include "checker/minimize/smaller_trace.h"

#include <algorithm>
#include <set>
#include <utility>

#include "checker/driver/input/event_stream.h"
#include "checker/minimize/kept_events.h"
#include "checker/minimize/needed_events.h"

namespace kelpie::minimize {

namespace {

void CollectNames(const trace::Value& value, std::set<std::string>& names) {
  if (value.kind() == trace::ValueKind::kModelValue || value.kind() == trace::ValueKind::kString)
    names.insert(value.text());
  for (const trace::Value& element : value.elements()) CollectNames(element, names);
  for (const auto& [field, part] : value.fields()) CollectNames(part, names);
  for (const auto& [key, part] : value.entries()) {
    CollectNames(key, names);
    CollectNames(part, names);
  }
}

// Names of things that an event is about: its arguments and the places that it shows.
std::set<std::string> NamesOf(const trace::Event& event) {
  std::set<std::string> names;
  for (const trace::Claim& claim : event.claims) {
    for (const auto& [name, value] : claim.args.named) CollectNames(value, names);
    for (const trace::Value& value : claim.args.positional) CollectNames(value, names);
    for (const trace::Read& read : claim.reads)
      for (const trace::Value& step : read.location.path) CollectNames(step, names);
    for (const trace::Update& update : claim.updates)
      for (const trace::Value& step : update.location.path) CollectNames(step, names);
  }
  return names;
}

}  // namespace

SmallerTrace::SmallerTrace(const report::CheckCase& refused, const CheckOptions& check,
                           const MinimizeOptions& options)
    : case_(refused),
      check_(driver::SearchSettingsOf(check)),
      options_(options),
      judge_(refused, check_, header_),
      reason_(driver::RefusalOf(refused, refused.result)) {
  // A trace that says less is no gain where it leaves so much open that each try takes long.
  const std::uint64_t frontier_max = 2 * std::max<std::uint64_t>(refused.result.frontier_max, 2);
  check_.budget.repairs_max = 0;
  check_.budget.frontier_max = std::min(check_.budget.frontier_max, frontier_max);
  // The limit ends a try only if the search does not go on depth first.
  if (check_.budget.strategy == refine::Strategy::kAdaptive) check_.budget.strategy = refine::Strategy::kFrontier;
  check_.budget.is_sensitivity_wanted = false;
  check_.budget.is_vacuity_wanted = false;
  // Nor is one that leaves so much open that it has to be solved for.
  if (check_.guards.engine == refine::GuardEngine::kAuto) check_.guards.engine = refine::GuardEngine::kConcrete;
  if (!refused.result.orders) return;
  const std::uint64_t cuts_max = 2 * std::max<std::uint64_t>(refused.result.orders->cuts, 100);
  check_.budget.orders.cuts_max = std::min(check_.budget.orders.cuts_max, cuts_max);
  if (check_.budget.orders.cuts_max == cuts_max) check_.budget.orders.memory_max = 0;
  check_.budget.orders.is_order_assumed = check.assume_order;
}

std::string SmallerTrace::Load() {
  driver::EventStream stream(case_.trace, *case_.reading);
  if (stream.error()) return stream.error()->bad.message;
  header_ = stream.merged().header();
  while (trace::Event* const event = stream.Next()) {
    original_.push_back(std::move(*event));
    if (original_.size() > options_.events_max) break;
    if (!case_.result.orders && original_.size() == case_.result.failed_at->index) break;
  }
  if (stream.error()) return "the trace cannot be read a second time";
  if (original_.size() > options_.events_max)
    return "the limit of " + std::to_string(options_.events_max) +
           " events was reached; raise it with --minimize-events";
  if (original_.size() < case_.result.failed_at->index) return "the trace cannot be read a second time";
  const auto use = [&](std::size_t count) {
    events_.assign(original_.begin(), original_.begin() + static_cast<std::ptrdiff_t>(count));
    is_kept_.assign(count, true);
  };
  use(case_.result.failed_at->index);
  // One order is much cheaper to ask, and mostly says the same.
  if (case_.result.orders && !Fails()) {
    is_any_order_ = true;
    use(original_.size());
  }
  original_ = events_;
  for (std::size_t i = 0; i < events_.size(); ++i) {
    if (!events_[i].operation.empty()) operations_[events_[i].operation].push_back(i);
  }
  return "";
}

bool SmallerTrace::Fails() {
  ++tries_;
  if (retelling_ != nullptr) return retelling_->Tell(is_kept_, events_);
  if (is_any_order_) return driver::RefusalOf(case_, judge_.JudgeOrders(events_, is_kept_)) == reason_;
  const driver::EventJudge::Outcome outcome = judge_.Judge(events_, is_kept_);
  return outcome.last + 1 == events_.size() && driver::RefusalOf(case_, outcome.result) == reason_;
}

bool SmallerTrace::FailsWithEnoughRoom(const driver::SearchSettings& whole) {
  const auto raise = [](std::uint64_t& limit, std::uint64_t limit_max) {
    constexpr std::uint64_t kFactor = 4;
    return std::exchange(limit, limit > limit_max / kFactor ? limit_max : limit * kFactor) < limit_max;
  };
  while (!Fails()) {
    const bool has_more_states = raise(check_.budget.frontier_max, whole.budget.frontier_max);
    const bool has_more_cuts = raise(check_.budget.orders.cuts_max, whole.budget.orders.cuts_max);
    if (has_more_states || has_more_cuts) continue;
    if (std::exchange(check_.guards.engine, whole.guards.engine) != whole.guards.engine) continue;
    if (std::exchange(check_.budget.strategy, whole.budget.strategy) == whole.budget.strategy) return false;
  }
  return true;
}

void SmallerTrace::Run() {
  // What events show of numbers that others drew keeps those others: without it more events can go. Arguments are
  // left until few events are: they tell which of many ways was taken.
  if (!TellAgain()) {
    LeaveOutPlaces();
    Grow();
  }
  constexpr std::size_t kSmall = 4;
  for (std::size_t count = 0; kept_count() != count && !is_over();) {
    count = kept_count();
    LeaveOutPlaces();
    LeaveOutArguments();
    LeaveOutGroups();
    LeaveOutPieces(kept_count() / 2, kept_count() / 16 + kSmall, nullptr);
    // Events of one kind, as the ticks of a clock, can go together though those between them stay.
    for (const std::string& action : ActionsByCount()) LeaveOutPieces(kept_count() / 2, 2, &action);
    LeaveOutPieces(kSmall, 1, nullptr);
  }
  SayAgain();
  // With what is told again, events that had stood for it are not needed any more.
  LeaveOutPieces(kept_count() / 2, 1, nullptr);
  LeaveOutFacts();
}

bool SmallerTrace::TellAgain() {
  if (is_any_order_ || is_over() || case_.result.explanations.empty()) return false;
  Retelling retelling(judge_, case_, check_, header_, original_);
  if (!retelling.Begin(reason_)) return false;
  const std::uint64_t frontier_max = std::exchange(check_.budget.frontier_max, 64);  // less is shown
  retelling_ = &retelling;
  const bool is_possible = Fails();
  for (std::size_t count = 0; is_possible && kept_count() != count && !is_over();) {
    count = kept_count();
    LeaveOutGroups();
    LeaveOutPieces(count / 2, 1, nullptr);
    // An event that gives a thing back can go together with the one that takes it again.
    while (SearchAmong(nullptr).RemovePair()) continue;
  }
  retelling_ = nullptr;
  if (!is_possible) check_.budget.frontier_max = frontier_max;
  // What is told now is true as the whole trace was.
  for (std::size_t i = 0; is_possible && i < events_.size(); ++i) {
    if (is_kept_[i]) original_[i].claims.assign(1, retelling.WholeClaim(i, events_[i]));
  }
  return is_possible;
}

void SmallerTrace::Grow() {
  if (is_any_order_ || is_over() || case_.result.explanations.empty()) return;
  NeededEvents needed(judge_, case_, events_, is_kept_);
  // Half of the tries are left for what is smaller still.
  auto few = needed.Find(reason_, (options_.tries_max - tries_) / 2);
  tries_ += needed.tries();
  if (few) is_kept_ = std::move(*few);
}

std::size_t SmallerTrace::kept_count() const {
  return static_cast<std::size_t>(std::count(is_kept_.begin(), is_kept_.end(), true));
}

template <typename Count>
std::size_t SmallerTrace::CountKept(Count count) const {
  std::size_t gone = 0;
  for (std::size_t i = 0; i < events_.size(); ++i) {
    for (std::size_t claim = 0; is_kept_[i] && claim < events_[i].claims.size(); ++claim)
      gone += count(original_[i].claims[claim]) - count(events_[i].claims[claim]);
  }
  return gone;
}

std::size_t SmallerTrace::facts_left_out() const {
  return CountKept([](const trace::Claim& claim) { return claim.reads.size() + claim.updates.size(); });
}

std::size_t SmallerTrace::arguments_left_out() const {
  return CountKept([](const trace::Claim& claim) { return claim.args.named.size(); });
}

std::string SmallerTrace::Write(bool is_chain) const {
  return WriteRun(options_.folder, header_, Renumber(events_, is_kept_, is_chain));
}

// Changes the claims of all events but the refused one; takes it back if what they said was needed.
template <typename Change>
bool SmallerTrace::TryToSay(Change change) {
  if (is_over()) return false;
  std::vector<std::pair<std::size_t, std::vector<trace::Claim>>> saved;
  for (std::size_t i = 0; i < end(); ++i) {
    if (!is_kept_[i]) continue;
    std::vector<trace::Claim> claims = events_[i].claims;
    bool is_changed = false;
    for (std::size_t claim = 0; claim < claims.size(); ++claim)
      is_changed |= change(original_[i].claims[claim], events_[i].claims[claim]);
    if (is_changed) saved.emplace_back(i, std::move(claims));
  }
  if (saved.empty() || Fails()) return !saved.empty();
  for (auto& [i, claims] : saved) events_[i].claims = std::move(claims);
  return false;
}

// By variable.
void SmallerTrace::LeaveOutPlaces() {
  if (is_any_order_) return;  // what a history says is little, and each question costs a search
  std::set<std::string> variables;
  for (std::size_t i = 0; i < end(); ++i) {
    for (const trace::Claim& claim : events_[i].claims) {
      if (!is_kept_[i]) break;
      for (const trace::Read& read : claim.reads) variables.insert(read.location.variable);
      for (const trace::Update& update : claim.updates) variables.insert(update.location.variable);
    }
  }
  for (const std::string& variable : variables) {
    const auto is_it = [&](const auto& fact) { return fact.location.variable == variable; };
    TryToSay([&](const trace::Claim&, trace::Claim& claim) {
      return std::erase_if(claim.reads, is_it) + std::erase_if(claim.updates, is_it) > 0;
    });
  }
}

// By action and name.
void SmallerTrace::LeaveOutArguments() {
  if (is_any_order_) return;
  std::set<std::pair<std::string, std::string>> arguments;
  for (std::size_t i = 0; i < end(); ++i) {
    for (const trace::Claim& claim : events_[i].claims) {
      for (const auto& [name, value] : claim.args.named) {
        if (is_kept_[i]) arguments.emplace(claim.action, name);
      }
    }
  }
  for (const auto& [action, argument] : arguments) {
    TryToSay([&, &name = argument, &of = action](const trace::Claim&, trace::Claim& claim) {
      return claim.action == of && std::erase_if(claim.args.named, [&](const auto& a) { return a.first == name; }) > 0;
    });
  }
}

// Arguments that are still true are told: people read them.
void SmallerTrace::SayAgain() {
  const auto say = [](const trace::Claim& said, trace::Claim& claim) {
    const bool is_changed = said.args.named.size() != claim.args.named.size();
    if (is_changed) claim.args = said.args;
    return is_changed;
  };
  if (TryToSay(say)) return;
  for (std::size_t i = 0; i < end(); ++i) {
    for (std::size_t claim = 0; is_kept_[i] && claim < events_[i].claims.size(); ++claim) {
      const Arguments& said = original_[i].claims[claim].args.named;
      for (std::size_t a = 0; a < said.size() && !is_over(); ++a)
        SayAgain(said, a, events_[i].claims[claim].args.named);
    }
  }
}

// One of them, in its place.
void SmallerTrace::SayAgain(const Arguments& said, std::size_t which, Arguments& args) {
  const auto is_known = [&](std::size_t a) {
    return std::any_of(args.begin(), args.end(), [&](const auto& one) { return one.first == said[a].first; });
  };
  if (is_known(which)) return;
  std::ptrdiff_t place = 0;
  for (std::size_t a = 0; a < which; ++a) place += is_known(a) ? 1 : 0;
  args.insert(args.begin() + place, said[which]);
  if (!Fails()) args.erase(args.begin() + place);
}

// Leaves out what `is_in` says, an operation as a whole, never the refused event itself; takes it back if that was
// needed.
bool SmallerTrace::Try(const std::function<bool(std::size_t)>& is_in) {
  if (is_over()) return false;
  const std::vector<bool> saved = is_kept_;
  for (std::size_t i = 0; i < end(); ++i) is_kept_[i] = is_kept_[i] && !is_in(i);
  if (is_kept_ == saved) return false;
  for (const auto& [name, events] : operations_) {
    const bool is_whole = std::all_of(events.begin(), events.end(), [&](std::size_t i) { return is_kept_[i]; });
    for (const std::size_t i : events) is_kept_[i] = is_kept_[i] && (is_whole || i >= end());
  }
  if (kept_count() > 0 && Fails()) return true;
  is_kept_ = saved;
  return false;
}

void SmallerTrace::LeaveOutGroups() {
  Try([&](std::size_t i) { return events_[i].claims.empty() && events_[i].operation.empty(); });
  std::set<std::string> nodes;
  std::set<std::string> names;
  std::set<std::string> actions;
  std::vector<std::set<std::string>> names_of;
  for (std::size_t i = 0; i < events_.size(); ++i) {
    const trace::Event& event = events_[i];
    names_of.push_back(is_kept_[i] ? NamesOf(event) : std::set<std::string>());
    if (!is_kept_[i]) continue;
    nodes.insert(event.id.node);
    for (const trace::Claim& claim : event.claims) actions.insert(claim.action);
    names.insert(names_of.back().begin(), names_of.back().end());
  }
  for (const std::string& node : nodes) Try([&](std::size_t i) { return events_[i].id.node == node; });
  for (const std::string& name : names) Try([&](std::size_t i) { return names_of[i].count(name) > 0; });
  for (const std::string& action : actions) {
    Try([&](std::size_t i) { return IsOf(i, action); });
  }
}

bool SmallerTrace::IsOf(std::size_t i, const std::string& action) const {
  return std::any_of(events_[i].claims.begin(), events_[i].claims.end(),
                     [&](const trace::Claim& claim) { return claim.action == action; });
}

// First the one that most events claim.
std::vector<std::string> SmallerTrace::ActionsByCount() const {
  std::map<std::string, std::size_t> counts;
  for (std::size_t i = 0; i < events_.size(); ++i) {
    for (const trace::Claim& claim : events_[i].claims) counts[claim.action] += is_kept_[i] ? 1 : 0;
  }
  std::vector<std::string> actions;
  for (const auto& [action, count] : counts) actions.push_back(action);
  std::stable_sort(actions.begin(), actions.end(),
                   [&](const std::string& a, const std::string& b) { return counts[a] > counts[b]; });
  return actions;
}

// Among all events, or those of one action.
base::DeltaDebugging SmallerTrace::SearchAmong(const std::string* action) {
  const auto list = [this, action] {
    std::vector<std::size_t> kept;
    for (std::size_t i = 0; i < end() && !is_over(); ++i) {
      if (is_kept_[i] && (action == nullptr || IsOf(i, *action))) kept.push_back(i);
    }
    return kept;
  };
  const auto try_without = [this](std::span<const std::size_t> events) {
    return Try([&](std::size_t i) { return std::ranges::binary_search(events, i); });
  };
  return {list, try_without};
}

void SmallerTrace::LeaveOutPieces(std::size_t largest, std::size_t smallest, const std::string* action) {
  (void)SearchAmong(action).RemoveRanges(largest, smallest);
}

// What events show, all of an event at once, then one by one.
void SmallerTrace::LeaveOutFacts() {
  for (std::size_t i = events_.size(); i-- > 0;) {
    if (!is_kept_[i]) continue;
    for (std::size_t claim = 0; claim < events_[i].claims.size(); ++claim) {
      LeaveOut(events_[i].claims[claim].reads);
      LeaveOut(events_[i].claims[claim].updates);
    }
  }
}

template <typename Fact>
void SmallerTrace::LeaveOut(std::vector<Fact>& facts) {
  if (facts.empty() || is_over()) return;
  std::vector<Fact> saved = std::exchange(facts, {});
  if (Fails()) return;
  facts = std::move(saved);
  for (std::size_t i = facts.size(); i-- > 0 && facts.size() > 1 && !is_over();) {
    Fact fact = std::move(facts[i]);
    facts.erase(facts.begin() + static_cast<std::ptrdiff_t>(i));
    if (!Fails()) facts.insert(facts.begin() + static_cast<std::ptrdiff_t>(i), std::move(fact));
  }
}

}  // namespace kelpie::minimize
