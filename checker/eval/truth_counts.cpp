#include "checker/eval/truth_counts.h"

#include <algorithm>
#include <tuple>
#include <vector>

namespace kelpie::eval {

std::vector<TruthCount> TruthCounter::TruthCounts(const program::Program& program) const {
  std::vector<TruthCount> counts;
  for (std::uint32_t i = 0; i < counts_.size(); ++i) {
    if (counts_[i].is_known) counts.push_back({ExprId{i}, counts_[i].evaluated, counts_[i].held});
  }
  std::sort(counts.begin(), counts.end(), [&](const TruthCount& a, const TruthCount& b) {
    const Span& left = program.expr(a.expr).span;
    const Span& right = program.expr(b.expr).span;
    // What holds another one comes before it.
    return std::tuple(left.file.index, left.line, left.column, right.end_line, right.end_column) <
           std::tuple(right.file.index, right.line, right.column, left.end_line, left.end_column);
  });
  return counts;
}

}  // namespace kelpie::eval
