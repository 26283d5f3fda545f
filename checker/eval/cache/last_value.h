// What an expression was the last time, for states that differ only in what it does not read: the candidates of a
// frontier mostly do.
//
//   LastValue last(code, node);
//   const Value value = last.Get(state, frame, [&] { return Evaluate(node); });
//
// Cost: a look at each variable and bound name that it reads. Memory: their values and its own, which are held.
#pragma once

#include <vector>

#include "checker/eval/analysis/code_footprint.h"
#include "checker/value/value.h"

namespace kelpie::eval {

class LastValue {
 public:
  LastValue(const Code& code, NodeId expression) {
    CodeFootprint footprint(code);
    footprint.Add(expression);
    is_function_of_inputs_ = footprint.is_clean() && !footprint.is_step();
    for (const std::uint32_t slot : footprint.variables()) inputs_.push_back({true, slot, {}});
    for (const SlotId slot : footprint.FreeLocals()) inputs_.push_back({false, slot, {}});
  }

  template <typename Evaluate>
  [[nodiscard]] Value Get(const Value* state, const Value* frame, const Evaluate& evaluate) {
    if (!is_function_of_inputs_) return evaluate();
    for (Input& input : inputs_) {
      const Value& now = (input.is_variable ? state : frame)[input.slot];
      // A rule may read any variable.
      if (now.is_same_object(input.value) && !now.is_lazy()) continue;
      input.value = now;
      value_ = Value::Unset();
    }
    if (value_.is_unset()) value_ = evaluate();
    return value_;
  }

 private:
  struct Input {
    bool is_variable = false;
    std::uint32_t slot = 0;
    Value value;
  };
  bool is_function_of_inputs_ = false;
  std::vector<Input> inputs_;
  Value value_ = Value::Unset();
};

}  // namespace kelpie::eval
