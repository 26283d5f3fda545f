// What a mapping sees of an operation: the records `call` and `return`, and the fields on which the two agree.
//
//   fields.Note(event, file, line);              // each event, before the search over orders gets it
//   mapping.Translate(fields.Complete(effect));  // the step that the search makes of a call and its return
//
// Memory: the operations that are under way.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "trace/value/event.h"

namespace kelpie::driver {

class OperationFields {
 public:
  // Removes from a return the arguments that its call has, so that the two can be joined.
  void Note(trace::Event& event, const std::string& file, std::uint64_t line);
  [[nodiscard]] trace::Event Complete(trace::Event effect) const;

 private:
  struct Operation {
    trace::LogLine log;
    std::vector<trace::Value::Field> call;
    std::optional<std::vector<trace::Value::Field>> result;  // nothing: it is unknown
  };

  std::map<std::string, Operation> open_;
  std::optional<std::string> returned_;  // at the last event
};

}  // namespace kelpie::driver
