// A bound on the work of all evaluators of this thread, for searches that are optional, such as an explanation.
//
//   const WorkLimit limit(1'000'000);
//   Status status = evaluator.Successors(state, request, visit);
//   if (WorkLimit::is_reached()) ...                  // the status is an error then, and the search is incomplete
//
// A unit of work is one variable bound, one next value chosen, or one recursive application. The count does not depend
// on the machine. Once the limit is reached, every evaluation that needs another unit fails at once.
// A limit that is made while another one is in force replaces it for its own lifetime.
//
// While a WorkLimit::Stop exists, its question is asked every 1,024 units, and a yes counts as the end of the work.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <utility>

#include "checker/eval/eval_error.h"

namespace kelpie::eval {

class WorkLimit {
 public:
  // Work without a limit is not stopped either.
  static constexpr std::uint64_t kNone = INT64_MAX;

  class Stop;

  explicit WorkLimit(std::uint64_t units)
      : outer_left_(std::exchange(left_, static_cast<std::int64_t>(std::min(units, kNone)))),
        outer_reserve_(std::exchange(reserve_, 0)) {
    if (units < kNone) Divide();
  }
  ~WorkLimit() {
    left_ = outer_left_;
    reserve_ = outer_reserve_;
  }
  WorkLimit(const WorkLimit&) = delete;
  WorkLimit& operator=(const WorkLimit&) = delete;

  [[nodiscard]] static bool is_reached() { return left_ < 0; }
  // It was reached because of a Stop.
  [[nodiscard]] static bool is_stopped() { return left_ < 0 && reserve_ > 0; }
  [[nodiscard]] static std::uint64_t units_left() {
    return left_ < 0 ? 0 : static_cast<std::uint64_t>(left_ + reserve_);
  }

  // Called by the evaluator. Throws EvalFailure.
  static void Spend() {
    if (--left_ < 0) [[unlikely]] {
      RefillOrFail();
    }
  }

  // For work outside the evaluator. It asks the Stop, even for 0 units. False: the limit is reached.
  static bool TrySpend(std::uint64_t units) {
    if (is_reached()) return false;
    left_ -= static_cast<std::int64_t>(units);
    return Refill();
  }

 private:
  static constexpr std::int64_t kSlice = 1'024;

  // Leaves one slice in `left_` if there is a Stop, and otherwise everything.
  static void Divide() {
    const std::int64_t all = left_ + reserve_;
    left_ = must_stop_ != nullptr ? std::min(all, kSlice) : all;
    reserve_ = all - left_;
  }

  static bool Refill() {
    if (reserve_ == 0) return left_ >= 0;
    Divide();
    if (left_ >= 0 && must_stop_ != nullptr && (*must_stop_)()) reserve_ += std::exchange(left_, -1) + 1;
    return left_ >= 0;
  }

  [[gnu::cold, gnu::noinline]] static void RefillOrFail() {
    if (!Refill()) throw EvalFailure{{ErrorKind::kSize, "the limit on evaluation work was reached", {}, "", {}}};
  }

  // The units that remain are the sum of these two.
  static inline thread_local std::int64_t left_ = INT64_MAX;
  static inline thread_local std::int64_t reserve_ = 0;
  static inline thread_local const std::function<bool()>* must_stop_ = nullptr;
  std::int64_t outer_left_;
  std::int64_t outer_reserve_;
};

// Ends the work of this thread early, under the present limit and under those made later. Once `must_stop` is true, it
// stays true. If it is empty, the object has no effect. After its lifetime the present limit has its other units again.
class WorkLimit::Stop {
 public:
  explicit Stop(std::function<bool()> must_stop) : question_(std::move(must_stop)), outer_(must_stop_) {
    if (question_) must_stop_ = &question_;
    Divide();
  }
  ~Stop() {
    must_stop_ = outer_;
    Divide();
  }
  Stop(const Stop&) = delete;
  Stop& operator=(const Stop&) = delete;

 private:
  std::function<bool()> question_;
  const std::function<bool()>* outer_;
};

}  // namespace kelpie::eval
