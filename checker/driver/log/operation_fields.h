// What a mapping sees of an operation: the records `call` and `return`, and the fields on which the two agree.
//
//   fields.Note(event, file, line);              // each event, before the search over orders gets it
//   mapping.Translate(fields.Complete(effect));  // the step that the search makes of a call and its return
//
// Memory: the operations that are under way.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/driver/log/line_use.h"
#include "trace/value/event.h"

namespace kelpie::driver {

class OperationFields {
 public:
  explicit OperationFields(LineUse use = {}) : use_(std::move(use)) {}

  // Removes from a return the arguments that its call has, so that the two can be joined.
  void Note(trace::Event& event, const std::string& file, std::uint64_t line);
  [[nodiscard]] trace::Event Complete(trace::Event effect) const;

 private:
  struct Operation {
    trace::LogLine log;
    std::vector<trace::Value::Field> call;
    std::optional<std::vector<trace::Value::Field>> result;  // nothing: it is unknown
    std::shared_ptr<const trace::LogLine> result_log = {};
  };

  // The fields of a line, and those of its parts that the mapping may read, such as `text`.
  [[nodiscard]] trace::Value RecordOf(std::vector<trace::Value::Field> fields, const trace::LogLine* log) const;

  LineUse use_;
  std::map<std::string, Operation> open_;
  std::optional<std::string> returned_;  // at the last event
};

}  // namespace kelpie::driver
