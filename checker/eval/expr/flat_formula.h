// What is told by places and numbers alone, as a tree of small functions that make nothing and never fail:
// holder = n /\ clock[n] \div 1000 < deadline[n].
//
//   const std::vector<FlatPart> flat = MakeFlatFormula(code, node);     // empty: it has other parts
//   const Value* value = flat.back().In(scene);                         // null: ask the interpreter
//
// Operators are put in place and nothing is remembered. Whatever is not as it mostly is, a place that is not there, a
// value of another kind, a name that has no value yet, is left to the interpreter, which begins anew and meets all
// errors in text order. That is right since nothing here has an effect. Threads: one.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "checker/eval/context.h"

namespace kelpie::eval {

// Where the names of a formula have their values; one that has none is unset.
struct FlatScene {
  enum Row : std::uint8_t { kLiterals, kFrame, kState, kOnce, kConstants, kRowCount };
  std::array<const Value*, kRowCount> rows;
  const Value* next;  // null: there is no next state
  const std::uint8_t* assigned;
};

// Small, and side by side with its operands: what an event touches does not fit the processor's first cache.
struct FlatPart {
  using Run = const Value* (*)(const FlatPart&, const FlatScene&);
  struct Operand {
    std::uint32_t row : 4 = 0;     // of a name; kRowCount: another part
    std::uint32_t index : 28 = 0;  // in the row; or how far in front of this part the other one is
  };
  static constexpr std::size_t kOperandsMax = 5;

  // Good until the next question. Null, unset and a rule all say: ask the interpreter.
  [[nodiscard]] const Value* In(const FlatScene& scene) const { return run(*this, scene); }
  [[nodiscard]] const Value* Name(std::size_t i, const FlatScene& scene) const {
    return scene.rows[operands[i].row] + operands[i].index;
  }
  [[nodiscard, gnu::always_inline]] const Value* Get(std::size_t i, const FlatScene& scene) const {
    return operands[i].row != FlatScene::kRowCount ? Name(i, scene) : (this - operands[i].index)->In(scene);
  }

  Run run = nullptr;
  std::uint32_t count = 0;
  std::array<Operand, kOperandsMax> operands = {};
  mutable Value result = {};  // a truth or a number
};

// The whole is the last part. Cost: O(size), which is small: what is large is not flat.
[[nodiscard]] std::vector<FlatPart> MakeFlatFormula(const program::Code& code, program::NodeId formula);

// The value of a node by its flat formula, which is made at the first call. Null: the node has to be evaluated.
[[nodiscard]] const Value* FlatValue(Interpreter& in, NodeId id, Value* f);

}  // namespace kelpie::eval
