// The label of an event that has no step: what it claims, and what a call or a return adds to its operation.
//
//   const OperationText text(c, side.mapping.get());
//   text.FieldsOf(event)                                   // {"f = \"read\"", "value = 4"}
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "checker/observe/audit/field_reads.h"
#include "checker/observe/mapping.h"
#include "checker/report/results.h"

namespace kelpie::driver {

// As report::EventName, but without the number of the step, and with at most 200 bytes of each argument.
[[nodiscard]] std::string WholeEventName(const refine::EventReference& event);

class OperationText {
 public:
  // `mapping` may be null.
  OperationText(const report::CheckCase& c, const observe::Mapping* mapping);

  // Under a mapping: the fields of the line that its rules read. Otherwise: the arguments, reads and updates of a
  // return. The list and its values are cut to the size of a label.
  [[nodiscard]] std::vector<std::string> FieldsOf(const trace::Event& event) const;

 private:
  std::string spec_;
  std::optional<observe::FieldReads> rule_reads_;
};

}  // namespace kelpie::driver
