// The `init` requests for an adapter that lets Kelpie choose some variables of the initial state.
//
//   InitialStates initial(stepper, drawer, {"capacity"});
//   const eval::Result<InputRef> request = initial.Draw();
//
// A variable that a conjunct `x \in S` of Init takes from a large set is drawn; the others are listed.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "checker/drive/inputs/drawn_set.h"
#include "checker/drive/inputs/input.h"
#include "checker/observe/pattern.h"

namespace kelpie::drive {

class InitialStates {
 public:
  static constexpr std::size_t kListedMax = 10'000;

  // The stepper and the drawer outlive the object. Requires: the specification has the variables.
  InitialStates(refine::Stepper& stepper, ValueDrawer& drawer, const std::vector<std::string>& variables);

  // Without variables there is one request.
  [[nodiscard]] eval::Result<InputRef> Draw();
  // The request whose `state` is this record. Null: no initial state has these values.
  [[nodiscard]] InputRef Find(const trace::Value& state, const observe::ValueReader& reader);

 private:
  [[nodiscard]] eval::Status List(const refine::Stepper::Pinned& pinned, std::vector<eval::State>& states);
  [[nodiscard]] InputRef RequestFor(const eval::State& state) const;

  refine::Stepper& stepper_;
  ValueDrawer& drawer_;
  std::vector<trace::Value::Field> constants_;
  std::map<std::string, std::uint32_t> slots_;
  std::map<std::uint32_t, DrawnSet> large_;  // by slot
  std::vector<eval::State> listed_;
};

}  // namespace kelpie::drive
