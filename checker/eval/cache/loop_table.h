// The value of an expression for each element of a loop, and a summary of these values that follows their changes.
//
//   std::optional<Value> ids = FollowImage(in, {.id = map}, elements, f, {}, [&](const Value& m) { return IdOf(m); });
//
// A table knows the earlier value of an element that has changed or gone, so it can take that out of its summary.
// Memory: about 100 bytes an element.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <unordered_map>
#include <utility>

#include "checker/eval/cache/loop_cache.h"

namespace kelpie::eval {

using ElementFunction = FunctionRef<Value(const Value& element)>;

class LoopTable {
 public:
  LoopTable() = default;
  LoopTable(const LoopTable&) = delete;
  LoopTable& operator=(const LoopTable&) = delete;
  virtual ~LoopTable() = default;

  // Evaluates the pending elements; an unset value leaves one out. False: the summary cannot be made. After that, and
  // after an EvalFailure, the table is of no use.
  [[nodiscard]] bool Update(Interpreter& in, const LoopRun& run, Value* f, ElementFunction evaluate);

 protected:
  // These get the row of an element: the element, plus origin() if it is an integer.
  virtual void Add(const Value& row, const Value& value) = 0;
  virtual void Remove(const Value& row, const Value& value) = 0;
  [[nodiscard]] virtual bool Finish() { return true; }
  // The items that a queue has lost since the table was built.
  [[nodiscard]] std::int64_t origin() const { return origin_; }

 private:
  std::unordered_map<Value, Value, ValueHash, ValueSame> values_;
  std::int64_t origin_ = 0;
};

// The table of a loop, brought up to date by evaluate(table, element). Null: the caller has to run the plain loop.
// Requires: LoopRun::IsFollowed.
template <typename Table, typename Evaluate>
std::shared_ptr<Table> FollowTable(Interpreter& in, Loop loop, const LoopElements& elements, Value* f,
                                   std::span<const Value> operands, const Evaluate& evaluate) {
  loop.may_shift = true;
  loop.result = Table::kResult;
  LoopRun run(in, loop, elements, f, operands);
  std::shared_ptr<Table> table = std::static_pointer_cast<Table>(run.TakeTable());
  if (run.is_unchanged()) return table;
  if (!table && !run.MayBuildTable()) return nullptr;
  if (!table) table = std::make_shared<Table>();
  if (!table->Update(in, run, f, [&](const Value& element) { return evaluate(*table, element); })) return nullptr;
  run.Keep(Value::Bool(true), table);
  return table;
}

// The set of the values, and their sum. Nothing: the caller has to run the plain loop. Require: LoopRun::IsFollowed.
[[nodiscard]] std::optional<Value> FollowImage(Interpreter& in, const Loop& loop, const LoopElements& elements,
                                               Value* f, std::span<const Value> operands, ElementFunction image_of);
[[nodiscard]] std::optional<Value> FollowSum(Interpreter& in, const Loop& loop, const LoopElements& elements, Value* f,
                                             std::span<const Value> operands, ElementFunction term_of);

}  // namespace kelpie::eval
