// Events that say less than all, and long traces of them: what an event costs, beside one that says all.
#include <benchmark/benchmark.h>
#include <sys/resource.h>

#include <algorithm>
#include <functional>

#include "bench/lease_events.h"
#include "bench/suite.h"
#include "checker/refine/checker.h"

namespace kelpie::bench::partial_bench {
namespace {

constexpr std::size_t kActors = 100;

// A checker of lease events, fed one by one.
class Judge {
 public:
  Judge(const std::shared_ptr<const program::Program>& program, std::size_t actors)
      : events_(actors), checker_(Make(program, events_.header())) {}

  [[nodiscard]] trace::Event Next() { return events_.Next(); }
  bool Feed(const trace::Event& event) {
    where_.id = event.id;
    where_.index = event.id.seq;
    return checker_->Feed(event, where_);
  }
  void FeedGood(const trace::Event& event) { Require(Feed(event), "an event was refused"); }
  refine::CheckResult Finish() { return checker_->Finish(); }

 private:
  static std::unique_ptr<refine::Checker> Make(const std::shared_ptr<const program::Program>& program,
                                               const trace::Header& header) {
    auto constants = observe::ReadConstants(*program, header);
    Require(constants.ok(), "the constants cannot be read");
    return std::make_unique<refine::Checker>(program, header, std::move(constants.value()), refine::Budget(),
                                             eval::EvalOptions());
  }

  LeaseEvents events_;
  std::unique_ptr<refine::Checker> checker_;
  refine::EventReference where_;
};

// --- what an event leaves out

using Leave = std::function<void(trace::Event&)>;

void LeaveNothing(trace::Event& /*event*/) {}

Leave LeaveVariable(const std::string& variable) {
  return [variable](trace::Event& event) {
    std::erase_if(event.claims.front().updates,
                  [&](const trace::Update& update) { return update.location.variable == variable; });
  };
}

constexpr std::size_t kEventCount = 1'000;  // an iteration

// `state.range(0)`: events before those that are measured.
void CheckPartial(benchmark::State& state, const Leave& leave) {
  const auto program = LeaseEvents::Specification();
  Judge judge(program, kActors);
  const auto next = [&] {
    trace::Event event = judge.Next();
    if (event.id.seq > LeaseEvents::kOpeningCount) leave(event);
    return event;
  };
  for (std::int64_t i = 0; i < state.range(0); ++i) judge.FeedGood(next());
  std::vector<trace::Event> batch(kEventCount);
  for (auto _ : state) {
    state.PauseTiming();
    for (trace::Event& event : batch) event = next();
    state.ResumeTiming();
    for (const trace::Event& event : batch) judge.FeedGood(event);
  }
  const refine::CheckResult result = judge.Finish();
  Require(result.verdict == refine::Verdict::kConforms, "the trace does not conform");
  Require(result.frontier_max == 1, "more states explain the events than there should be");
  state.SetItemsProcessed(static_cast<std::int64_t>(kEventCount) * state.iterations());
}

// Transfers by one of four replicas. Where no event tells which, four states explain them all the time.
void CheckReplicas(benchmark::State& state, bool is_told) {
  constexpr std::uint64_t kAccounts = 100;
  const auto program = Load("bench/specs/Replicas", {"Accounts"});
  std::vector<trace::Value> accounts;
  for (std::uint64_t i = 0; i < kAccounts; ++i) accounts.push_back(trace::Value::String("a" + std::to_string(i)));
  trace::Header header;
  header.constants = {{"Accounts", trace::Value::Set(accounts)}};
  auto constants = observe::ReadConstants(*program, header);
  Require(constants.ok(), "the constants cannot be read");
  refine::Checker checker(program, header, std::move(constants.value()), {}, {});
  std::vector<std::int64_t> balances(kAccounts, 100);
  std::int64_t leader = 0;
  Numbers numbers(7);
  std::uint64_t seq = 0;
  const auto next = [&] {
    std::uint64_t from = 0;
    do from = numbers.Below(kAccounts);
    while (balances[from] == 0);
    const std::uint64_t to = (from + 1 + numbers.Below(kAccounts - 1)) % kAccounts;
    const auto amount = std::min<std::int64_t>(balances[from], static_cast<std::int64_t>(1 + numbers.Below(10)));
    balances[from] -= amount;
    balances[to] += amount;
    leader = (leader + static_cast<std::int64_t>(numbers.Below(2))) % 4;
    trace::Claim claim;
    claim.action = "Transfer";
    claim.args.named = {{"from", accounts[from]}, {"to", accounts[to]}, {"amount", trace::Value::Int(amount)}};
    claim.updates = {{{"rows", {accounts[from]}}, trace::UpdateOp::kSet, trace::Value::Int(balances[from])},
                     {{"rows", {accounts[to]}}, trace::UpdateOp::kSet, trace::Value::Int(balances[to])}};
    if (is_told) claim.updates.push_back({{"leader", {}}, trace::UpdateOp::kSet, trace::Value::Int(leader)});
    trace::Event event;
    event.id = {"bank", 1, ++seq};
    event.claims.push_back(std::move(claim));
    return event;
  };
  refine::EventReference where;
  const auto feed = [&](const trace::Event& event) {
    where.id = event.id;
    where.index = event.id.seq;
    Require(checker.Feed(event, where), "an event was refused");
  };
  for (std::int64_t i = 0; i < state.range(0); ++i) feed(next());
  std::vector<trace::Event> batch(kEventCount);
  for (auto _ : state) {
    state.PauseTiming();
    for (trace::Event& event : batch) event = next();
    state.ResumeTiming();
    for (const trace::Event& event : batch) feed(event);
  }
  const refine::CheckResult result = checker.Finish();
  Require(result.verdict == refine::Verdict::kConforms, "the trace does not conform");
  Require(result.frontier_max == (is_told ? 1 : 4), "another number of states explains the events");
  state.SetItemsProcessed(static_cast<std::int64_t>(kEventCount) * state.iterations());
}

// --- the end of a long trace

// A write that claims a token of its past, behind so many events: from the event to the last word about it.
void Explain(benchmark::State& state) {
  const auto program = LeaseEvents::Specification();
  for (auto _ : state) {
    state.PauseTiming();
    Judge judge(program, kActors);
    trace::Event event = judge.Next();
    const auto is_write = [&] { return event.claims.front().action == "CommitWrite"; };
    for (; event.id.seq < static_cast<std::uint64_t>(state.range(0)) || !is_write(); event = judge.Next())
      judge.FeedGood(event);
    for (auto& [name, value] : event.claims.front().args.named) {
      if (name == "token") value = trace::Value::Int(value.as_int() - 1);
    }
    state.ResumeTiming();
    while (judge.Feed(event)) event = judge.Next();
    const refine::CheckResult result = judge.Finish();
    state.PauseTiming();
    Require(result.verdict == refine::Verdict::kViolates && !result.explanations.empty(), "the write was accepted");
    state.ResumeTiming();
  }
}

double PeakKb() {
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  return static_cast<double>(usage.ru_maxrss);
}

// The most memory that the process has had, behind a tenth of the events and behind all.
void Memory(benchmark::State& state) {
  const auto program = LeaseEvents::Specification();
  for (auto _ : state) {
    Judge judge(program, kActors);
    for (std::int64_t i = 1; i <= state.range(0); ++i) {
      judge.FeedGood(judge.Next());
      if (i == state.range(0) / 10) state.counters["kb_behind_a_tenth"] = PeakKb();
    }
    state.counters["kb"] = PeakKb();
    Require(judge.Finish().verdict == refine::Verdict::kConforms, "the trace does not conform");
  }
  state.SetItemsProcessed(state.range(0) * state.iterations());
}

void Register() {
#define KELPIE_PARTIAL(name, ...)                                                                \
  BENCHMARK_CAPTURE(CheckPartial, name, __VA_ARGS__)->Arg(1'000)->Unit(benchmark::kMillisecond); \
  BENCHMARK_CAPTURE(CheckPartial, name, __VA_ARGS__)->Arg(100'000)->Unit(benchmark::kMillisecond)
  BENCHMARK_CAPTURE(CheckPartial, tiny, LeaveArgument)->Arg(20)->Iterations(1);
  KELPIE_PARTIAL(all_told, LeaveNothing);
  KELPIE_PARTIAL(argument_missing, LeaveArgument);
  KELPIE_PARTIAL(requests_hidden, LeaveVariable("requests"));
  KELPIE_PARTIAL(beliefs_hidden, LeaveVariable("nodeBeliefs"));
#undef KELPIE_PARTIAL
  BENCHMARK_CAPTURE(CheckReplicas, tiny, false)->Arg(20)->Iterations(1);
  BENCHMARK_CAPTURE(CheckReplicas, told, true)->Arg(1'000)->Arg(100'000)->Unit(benchmark::kMillisecond);
  BENCHMARK_CAPTURE(CheckReplicas, untold, false)->Arg(1'000)->Arg(100'000)->Unit(benchmark::kMillisecond);
  BENCHMARK(Explain)->Name("Explain/tiny")->Arg(100)->Iterations(1);
  BENCHMARK(Explain)->Name("Explain/behind")->Arg(1'000)->Arg(1'000'000)->Iterations(1)->Unit(benchmark::kMillisecond);
  BENCHMARK(Memory)->Name("Memory/tiny")->Arg(100)->Iterations(1);
  BENCHMARK(Memory)->Name("Memory/events")->Arg(300'000)->Iterations(1)->Unit(benchmark::kMillisecond);
}
const Suite kSuite("partial_bench", Register);

}  // namespace
}  // namespace kelpie::bench::partial_bench
