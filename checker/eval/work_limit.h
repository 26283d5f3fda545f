// A bound on the work of all evaluators of this thread, for searches that are optional, such as an explanation.
//
//   const WorkLimit limit(1'000'000);
//   Status status = evaluator.Successors(state, request, visit);
//   if (WorkLimit::is_reached()) ...                  // the status is an error then, and the search is incomplete
//
// A unit of work is one variable bound, one next value chosen, or one recursive application. The count does not depend
// on the machine. Once the limit is reached, every evaluation that needs another unit fails at once.
// A limit that is made while another one is in force replaces it for its own lifetime.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>

#include "checker/eval/eval_error.h"

namespace kelpie::eval {

class WorkLimit {
 public:
  static constexpr std::uint64_t kNone = INT64_MAX;

  explicit WorkLimit(std::uint64_t units)
      : outer_(std::exchange(left_, static_cast<std::int64_t>(std::min(units, kNone)))) {}
  ~WorkLimit() { left_ = outer_; }
  WorkLimit(const WorkLimit&) = delete;
  WorkLimit& operator=(const WorkLimit&) = delete;

  [[nodiscard]] static bool is_reached() { return left_ < 0; }
  [[nodiscard]] static std::uint64_t units_left() { return left_ < 0 ? 0 : static_cast<std::uint64_t>(left_); }

  // Called by the evaluator. Throws EvalFailure.
  static void Spend() {
    if (--left_ < 0) [[unlikely]] {
      Fail();
    }
  }

 private:
  [[noreturn, gnu::cold, gnu::noinline]] static void Fail() {
    throw EvalFailure{{ErrorKind::kSize, "the limit on evaluation work was reached", {}, "", {}}};
  }

  static inline thread_local std::int64_t left_ = INT64_MAX;
  std::int64_t outer_;
};

}  // namespace kelpie::eval
