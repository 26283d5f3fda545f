// Traces that leave the order open: nodes without a common clock, and operations that take time.
#include <benchmark/benchmark.h>

#include "bench/loading.h"
#include "bench/register_histories.h"
#include "bench/suite.h"
#include "checker/refine/order/all_orders.h"

namespace kelpie::bench::orders_bench {
namespace {

using trace::Value;

refine::CheckResult Check(const std::shared_ptr<const program::Program>& program, const trace::Header& header,
                          const std::vector<trace::Event>& events, refine::Budget budget = {}) {
  auto constants = observe::ReadConstants(*program, header);
  Require(constants.ok(), "the constants cannot be read");
  budget.orders.keeps_order = false;
  return refine::CheckAllOrders({program, header, constants.value(), budget}, events,
                                std::vector<bool>(events.size(), true));
}

// --- nodes without a clock

// What an event says of its counter.
enum class Detail : std::uint8_t {
  kCounts,  // what it made of it: one order for each counter
  kSteps,   // nothing: many orders do, and more do not
};

// Node after node, as files without clocks are read.
std::vector<trace::Event> Counting(std::size_t nodes, std::size_t count, std::size_t keys, Detail detail) {
  Numbers numbers(7);
  std::vector<std::vector<trace::Event>> files(nodes);
  std::vector<std::int64_t> counts(keys);
  for (std::size_t i = 0; i < count; ++i) {
    const std::size_t node = numbers.Below(nodes);
    const std::size_t key = numbers.Below(keys);
    const auto amount = static_cast<std::int64_t>(1 + numbers.Below(3));
    const bool is_taken = numbers.Below(3) == 0 && counts[key] >= amount;
    counts[key] += is_taken ? -amount : 1;
    trace::Claim claim;
    claim.action = is_taken ? "Take" : "Up";
    const Value name = Value::String(KeyName(key));
    claim.args.named = {{"k", name}};
    if (is_taken) claim.args.named.emplace_back("amount", Value::Int(amount));
    if (detail == Detail::kCounts)
      claim.updates = {{{"counts", {name}}, trace::UpdateOp::kSet, Value::Int(counts[key])}};
    trace::Event event;
    event.id = {"n" + std::to_string(node), 1, files[node].size() + 1};
    event.claims.push_back(std::move(claim));
    files[node].push_back(std::move(event));
  }
  std::vector<trace::Event> events;
  for (auto& file : files) events.insert(events.end(), file.begin(), file.end());
  return events;
}

// Of two concurrent events one in `keys` pairs is about the same counter, and depends on the other.
void OpenOrders(benchmark::State& state, std::size_t count, std::size_t keys, Detail detail) {
  const auto program = Load("bench/specs/Counters", {"Keys"});
  trace::Header header = HistoryHeader(keys);
  header.constants.front().first = "Keys";
  const std::vector<trace::Event> events = Counting(5, count, keys, detail);
  std::uint64_t cuts = 0;
  refine::Verdict verdict{};
  for (auto _ : state) {
    const refine::CheckResult result = Check(program, header, events);
    verdict = result.verdict;
    cuts = result.orders ? result.orders->cuts : 0;
  }
  const bool is_cut_off = verdict == refine::Verdict::kInconclusive && keys == 1;
  Require(verdict == refine::Verdict::kConforms || is_cut_off, "the counters do not conform");
  state.SetLabel(refine::NameOf(verdict));
  state.SetItemsProcessed(static_cast<std::int64_t>(count) * state.iterations());
  state.counters["cuts"] = static_cast<double>(cuts);
}

// --- histories

// `spoiled`: the last read finds what nobody wrote.
std::vector<serial::RegisterOperation> History(const HistoryOptions& options, bool is_spoiled) {
  std::vector<serial::RegisterOperation> history = MakeHistory(options);
  for (auto one = history.rbegin(); is_spoiled && one != history.rend(); ++one) {
    if (one->kind != serial::RegisterOperation::Kind::kRead) continue;
    one->value = -1;
    break;
  }
  return history;
}

void Histories(benchmark::State& state, const HistoryOptions& options, bool is_spoiled,
               std::size_t timeout_period = 0) {
  const auto program = Load(RegisterSpec(), {"Key"});
  const trace::Header header = HistoryHeader(options.keys);
  const std::vector<serial::RegisterOperation> history = History(options, is_spoiled);
  std::vector<trace::Event> events = EventsOf(history);
  if (timeout_period > 0) TimeOut(history, timeout_period, events);
  std::uint64_t cuts = 0;
  for (auto _ : state) {
    const refine::CheckResult result = Check(program, header, events);
    Require(result.verdict == (is_spoiled ? refine::Verdict::kViolates : refine::Verdict::kConforms),
            "the history was judged wrongly");
    cuts = result.orders->cuts;
  }
  state.SetItemsProcessed(static_cast<std::int64_t>(options.operations) * state.iterations());
  state.counters["cuts"] = static_cast<double>(cuts);
}

// The same by a judge that knows nothing but registers.
void RegistersAlone(benchmark::State& state, const HistoryOptions& options, bool is_spoiled) {
  const std::vector<serial::RegisterOperation> history = History(options, is_spoiled);
  for (auto _ : state) Require(serial::IsLinearizable(history) != is_spoiled, "the history was judged wrongly");
  state.SetItemsProcessed(static_cast<std::int64_t>(options.operations) * state.iterations());
}

constexpr HistoryOptions kFewClients{.clients = 5, .operations = 200, .keys = 1};

void Register() {
  BENCHMARK_CAPTURE(OpenOrders, tiny, 30, 3, Detail::kCounts);
  BENCHMARK_CAPTURE(OpenOrders, independent_90, 1000, 10, Detail::kCounts)->Unit(benchmark::kMillisecond);
  BENCHMARK_CAPTURE(OpenOrders, independent_90_untold, 1000, 10, Detail::kSteps)->Unit(benchmark::kMillisecond);
  BENCHMARK_CAPTURE(OpenOrders, dependent, 1000, 1, Detail::kCounts)->Unit(benchmark::kMillisecond);
  BENCHMARK_CAPTURE(OpenOrders, dependent_untold, 1000, 1, Detail::kSteps)->Unit(benchmark::kMillisecond);
#define KELPIE_HISTORY(name, is_spoiled, ...)                                                                 \
  BENCHMARK_CAPTURE(Histories, name, HistoryOptions{__VA_ARGS__}, is_spoiled)->Unit(benchmark::kMillisecond); \
  BENCHMARK_CAPTURE(RegistersAlone, name, HistoryOptions{__VA_ARGS__}, is_spoiled)->Unit(benchmark::kMillisecond)
  KELPIE_HISTORY(tiny, false, .clients = 3, .operations = 10, .keys = 2);
  KELPIE_HISTORY(24_clients_8_keys, false, .clients = 24, .operations = 400, .keys = 8);
  KELPIE_HISTORY(24_clients_8_keys_stale, true, .clients = 24, .operations = 400, .keys = 8);
  KELPIE_HISTORY(50_clients_10_keys, false, .clients = 50, .operations = 800, .keys = 10);
  KELPIE_HISTORY(12_clients_1_key, false, .clients = 12, .operations = 400, .keys = 1);
  KELPIE_HISTORY(12_clients_1_key_stale, true, .clients = 12, .operations = 400, .keys = 1);
#undef KELPIE_HISTORY
  BENCHMARK_CAPTURE(Histories, timeouts, kFewClients, false, 4)->Unit(benchmark::kMillisecond);
  BENCHMARK_CAPTURE(Histories, timeouts_stale, kFewClients, true, 4)->Unit(benchmark::kMillisecond);
}
const Suite kSuite("orders_bench", Register);

}  // namespace
}  // namespace kelpie::bench::orders_bench
