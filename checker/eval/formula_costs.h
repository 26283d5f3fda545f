// The time of actions, liveness properties, and the formulas that visit large collections or go to the solver, so that
// a slow check can name the slowest.
//
//   options.costs = std::make_shared<FormulaCosts>(ReadSeconds);
//   ...
//   if (const FormulaCosts::Cost* cost = options.costs->Dominant(seconds)) ...
//
// The time of a formula includes that of its parts. Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <tuple>
#include <utility>
#include <vector>

#include "checker/eval/interpreter.h"

namespace kelpie::eval {

class FormulaCosts {
 public:
  static constexpr std::size_t kSizeMin = 128;  // a smaller collection is not worth reading the clock
  static constexpr std::size_t kWhole = 1;      // in place of a size: the time is that of an action or a property

  struct Cost {
    tla::Span span;
    double seconds = 0;
    std::uint64_t evaluation_count = 0;
    // Of its collection; of one that is not listed, the elements that were visited. 0: the time is the solver's.
    std::uint64_t size_max = 0;
    bool is_open = false;             // it is being evaluated
    std::uint64_t untimed_count = 0;  // of the evaluations
    double opened_at = 0;
  };

  // `read_seconds` reads a clock that does not go back.
  explicit FormulaCosts(double (*read_seconds)()) : read_seconds_(read_seconds) {}
  FormulaCosts(const FormulaCosts&) = delete;
  FormulaCosts& operator=(const FormulaCosts&) = delete;

  // The innermost formula with over a fifth of so many seconds, and over half the time of the slowest. Null: none.
  [[nodiscard]] const Cost* Dominant(double seconds) const;
  // From now on `listener` gets the dominant formula, or null, about every two seconds while formulas are timed.
  void Listen(std::function<void(const Cost*)> listener);

 private:
  friend class CostScope;
  void Notify(double now) const;
  // The evaluations that are under way count up to `now`.
  [[nodiscard]] const Cost* DominantAt(double seconds, double now) const;

  double (*read_seconds_)();
  enum class Subject : std::uint8_t { kLoop, kGuard, kAction, kSteps, kProperty };
  std::map<std::tuple<const program::Program*, Subject, std::uint32_t>, Cost> costs_;  // by expression or definition
  // The entries of kSteps, which each step needs, for the first program: that of Next, and then by action.
  const program::Program* stepping_program_ = nullptr;
  std::vector<Cost*> step_costs_;
  std::function<void(const Cost*)> listener_;
  double listening_since_ = 0;
  mutable double notified_at_ = 0;
};

// Counts its own lifetime for a node.
class CostScope {
 public:
  static constexpr std::size_t kUnlisted = SIZE_MAX;

  CostScope() = default;
  CostScope(Interpreter& in, NodeId id, std::size_t size) { Note(in, id, size); }
  // The solver's time for a guard or an assignment, and for a whole action. `costs` may be null.
  CostScope(FormulaCosts* costs, const program::Program& program, ExprId guard);
  CostScope(FormulaCosts* costs, const program::Program& program, DefinitionId action);
  // The evaluator's time for the steps of an action, or of Next if `action` is invalid; and for one position of a
  // liveness property. While these are quick, only a sample of them is timed, so they do not count as slow.
  struct StepsOf {
    DefinitionId action;
  };
  struct PropertyAt {
    std::size_t index = 0;  // in Program::liveness
  };
  CostScope(FormulaCosts* costs, const program::Program& program, StepsOf steps);
  CostScope(FormulaCosts* costs, const program::Program& program, PropertyAt property);
  CostScope(const CostScope&) = delete;
  CostScope& operator=(const CostScope&) = delete;
  ~CostScope() {
    if (cost_ != nullptr) [[unlikely]]
      End();
  }

  // The node visits a collection of this size. The time counts from the first large one.
  void Note(Interpreter& in, NodeId id, std::size_t size) {
    if (size >= FormulaCosts::kSizeMin && in.options().costs) [[unlikely]]
      Begin(in, id, size);
  }

  [[nodiscard]] bool is_timed() const { return cost_ != nullptr; }
  // Returns work(), whose time does not count. Requires: is_timed().
  template <typename Work>
  bool Excluding(const Work& work) {
    const double begin_seconds = read_seconds_();
    const bool result = work();
    begin_seconds_ += read_seconds_() - begin_seconds;
    return result;
  }

 private:
  void OpenWhole(const FormulaCosts& costs, FormulaCosts::Cost& cost);
  void Begin(Interpreter& in, NodeId id, std::size_t size);
  // False: an outer scope counts that time already.
  bool Open(const FormulaCosts& costs, FormulaCosts::Cost& cost, const tla::Span& span);
  void End();
  [[gnu::noinline]] static FormulaCosts::Cost& FindSteps(FormulaCosts& costs, const program::Program& program,
                                                         DefinitionId action);

  FormulaCosts::Cost* cost_ = nullptr;
  const Interpreter* counting_ = nullptr;  // the collection is not listed, so its count gives the size
  std::uint64_t asked_before_ = 0;
  double (*read_seconds_)() = nullptr;
  double begin_seconds_ = 0;
};

}  // namespace kelpie::eval
