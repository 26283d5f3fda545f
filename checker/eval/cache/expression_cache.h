// Reuses the results of expressions that loop or recurse, by the values of their inputs (expression_shape.h).
//
// States differ in little, so most parts of an invariant, a guard or a refinement mapping see the inputs that they saw
// before. The same mechanism hoists an invariant subexpression out of a loop and shares a common one.
//
// A node that may be worth it is a site. A site is analyzed only after it has done some work, so a short run pays
// nothing. Errors are not cached, and a result is not reused where its nesting would exceed EvalLimits::depth_max.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "checker/eval/cache/result_table.h"
#include "checker/eval/closure/closure.h"

namespace kelpie::eval {

struct CacheSite {
  Closure::Test test = nullptr;  // the functions that the cache wraps
  Closure::Eval eval = nullptr;
  ResultTable* table = nullptr;  // null: not analyzed yet
  std::uint64_t work = 0;        // until it was analyzed
  std::uint32_t fixed_work = 0;  // of an evaluation, apart from its loops
  bool reads_state = false;
  std::vector<const Closure*> inputs;
};

// Wraps the closures of the sites, and returns the sites.
[[nodiscard]] std::vector<CacheSite> AddCacheSites(const Code& code, std::vector<Closure>& closures);

class ExpressionCache {
 public:
  explicit ExpressionCache(Interpreter& in) : in_(in) {}

  // Evaluates a site of the current code. `is_test`: by its `test`, to TRUE or FALSE.
  Value Evaluate(CacheSite& site, const Closure& self, Value* f, bool is_test);

 private:
  Value Measure(CacheSite& site, const Closure& self, Value* f, bool is_test);
  void Analyze(CacheSite& site, NodeId id);
  Value EvaluateAndInsert(CacheSite& site, const Closure& self, Value* f, bool is_test, std::uint64_t hash);

  Interpreter& in_;
  std::size_t held_count_ = 0;
  std::map<std::vector<std::uint64_t>, ResultTable> tables_;  // by the tokens of the shape
  std::vector<Value> open_inputs_;                            // of the evaluations in progress, the innermost last
};

}  // namespace kelpie::eval
