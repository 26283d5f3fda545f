// Why there was no successor: the way that came furthest, conjunct by conjunct.
//
//   if (in.Test(guard, f)) return misses.Passed(guard, f, k);
//   misses.Miss(guard, f);
//
// The result is written to SuccessorRequest::nearest. Where that is null, each call costs one test.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "checker/eval/interpreter.h"

namespace kelpie::eval {

class MissRecorder {
 public:
  // A conjunct that held on the way, where the nearest miss is looked for.
  struct PassedLeaf {
    NodeId node;
    Value* frame;
  };
  using Branch = std::vector<PassedLeaf>;

  explicit MissRecorder(Interpreter& in) : in_(in) {}

  // Continues the branch behind a conjunct that holds.
  bool Passed(NodeId id, Value* f, Continuation k) {
    if (!is_wanted()) return k();
    passed_.push_back({id, f});
    const bool goes_on = k();
    passed_.pop_back();
    return goes_on;
  }
  // Calls `take` for the branch of an IF, a CASE or an implication. A miss inside it shows the condition.
  bool InBranch(NodeId choice, Value* f, Continuation k, FunctionRef<bool(Continuation)> take);
  // The branch ends at a false conjunct. `slot`, `expected`: as in ConjunctValue.
  void Miss(NodeId id, Value* f, std::optional<std::uint32_t> slot = {}, std::optional<Value> expected = {}) {
    if (is_wanted()) Record(id, f, slot, std::move(expected));
  }
  // The branch ends at a false Assert in this conjunct. The nearest miss then has both conjuncts and an error.
  void MissAssertion(NodeId id, Value* f, const EvalError& assertion);
  // The branch ends in an error.
  void MissError(const EvalError& error);

  [[nodiscard]] bool is_wanted() const { return in_.now().request != nullptr && in_.now().request->nearest != nullptr; }
  [[nodiscard]] BranchRanking* ranking() const {
    return in_.now().request != nullptr ? in_.now().request->ranking : nullptr;
  }
  void Clear() { passed_.clear(); }
  // A visitor may start another search, which sets the branch of the outer one aside.
  [[nodiscard]] Branch Suspend() { return std::move(passed_); }
  void Resume(Branch branch) { passed_ = std::move(branch); }

 private:
  struct Choice {
    NodeId node;
    Value* frame;
    const SuccessorRequest* request;  // of the search that has made it
    const Choice* outer;
  };

  // Where this miss is to be described. Null: another branch came as far.
  [[nodiscard]] NearestMiss* TargetOf(NodeId id, Value* f);
  // False: it was not described.
  bool Record(NodeId id, Value* f, std::optional<std::uint32_t> slot, std::optional<Value> expected);

  Interpreter& in_;
  Branch passed_;
  const Choice* choice_ = nullptr;  // the innermost one around the present conjunct
};

// The operator that names the current branch, with its arguments.
ActionInstance CurrentAction(Interpreter& in);

}  // namespace kelpie::eval
