// Steps that break an action property beside the path that accepts a log (trace_spec.h): they are left out of the
// model, and told when the log is not accepted without them.
//
//   LeftOutSteps left_out(program, trace_spec, store, behaviors, result);
//   left_out.Add(index, step);  ...  left_out.JudgeAcceptance();
#pragma once

#include <cstdint>

#include "checker/explore/checkpoint/value_stream.h"
#include "checker/explore/expansion.h"
#include "checker/explore/explorer.h"
#include "checker/explore/found_behaviors.h"
#include "checker/explore/store/state_store.h"
#include "checker/explore/tlc/trace_spec.h"

namespace kelpie::explore {

class LeftOutSteps {
 public:
  LeftOutSteps(const program::Program& program, const TraceSpec& trace_spec, const StateStore& store,
               FoundBehaviors& behaviors, ExploreResult& result)
      : program_(program), trace_spec_(trace_spec), store_(store), behaviors_(behaviors), result_(result) {}

  // The one of the longest behavior is kept.
  void Add(std::uint32_t index, const JudgedStep& step);
  // Gives what it has values of its own.
  void CopyValues() {
    for (eval::Value& value : to_) value = value.Copied();
  }
  void Save(ValueWriter& out) const;
  void Restore(ValueReader& in);
  // When all else was judged: accepted, or was something left out that would be wanted?
  void JudgeAcceptance();

 private:
  const program::Program& program_;
  const TraceSpec& trace_spec_;
  const StateStore& store_;
  FoundBehaviors& behaviors_;
  ExploreResult& result_;
  std::uint32_t from_ = 0;
  eval::State to_;
};

}  // namespace kelpie::explore
