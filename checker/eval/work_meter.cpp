#include "checker/eval/work_meter.h"

#include "checker/value/value_work.h"

namespace kelpie::eval {

namespace {

// The weights are fitted to the CPU time of twenty searches on one x86 core, among them those of bench/hidden_steps.py,
// bench/orders.py and bench/real_servers.py.
constexpr std::uint64_t kComparisonNs = 20;
constexpr std::uint64_t kBlockByteNs = 2;

constexpr std::uint64_t NsOf(Work kind) {
  switch (kind) {
    case Work::kEvaluation: return 30;
    case Work::kBinding: return 120;
    case Work::kCall: return 800;
    case Work::kPattern: return 2'000;
    case Work::kPatternByte: return 6;
    case Work::kEvent: return 8'000;
    case Work::kState: return 400;
    case Work::kHiddenStep: return 4'000;
    case Work::kObligations: return 5'000;
    case Work::kBranch: return 1'500;
    case Work::kRenamed: return 40;
    case Work::kFeature: return 30;
    case Work::kTerm: return 1'000;
    case Work::kCut: return 200;
    case Work::kFootprint: return 1'000;
    case Work::kSolverTerm: return 400;
    case Work::kQuery: return 700'000;
  }
  return 0;
}

}  // namespace

std::uint64_t WorkMeter::ns() {
  std::uint64_t sum = kComparisonNs * comparison_count + kBlockByteNs * block_bytes;
#pragma GCC unroll 32
  for (std::size_t i = 0; i < kKindCount; ++i) sum += NsOf(static_cast<Work>(i)) * counts[i];
  return sum;
}

std::uint64_t WorkMeter::WeightNs(Work kind) { return NsOf(kind); }

}  // namespace kelpie::eval
