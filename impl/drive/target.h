// A system that `kelpie drive` can test: one protocol's real processes, and what each input does to them.
//
//   StepRecorder steps(kind.spec);
//   std::unique_ptr<Target> target = kind.make(constants, machines::Bug::kNone, steps);
//   target->Apply("RequestLease", args);
//
// The processes decide for themselves, so an input only steers towards its action. The steps that they then take go to
// the recorder. A target checks nothing, and passes the planted bug to the state machines without reading it.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "impl/drive/fields.h"
#include "impl/drive/step_recorder.h"
#include "impl/machines/bugs.h"

namespace kelpie::drive {

class Target {
 public:
  virtual ~Target() = default;
  // Requires: the action is one of the inputs. Throws BadRequest.
  virtual void Apply(const std::string& action, const Fields& args) = 0;
};

struct TargetInput {
  std::string_view action;
  std::vector<std::string_view> parameters;
  bool is_probe = false;
};

struct TargetKind {
  const char* spec;
  std::vector<TargetInput> inputs;
  // The new system is in the specification's initial state. Throws BadRequest.
  std::unique_ptr<Target> (*make)(const Fields& constants, machines::Bug bug, StepRecorder& steps);
};

[[nodiscard]] TargetKind LeaseKind();
[[nodiscard]] TargetKind MembershipKind();
[[nodiscard]] TargetKind LogKind();

}  // namespace kelpie::drive
