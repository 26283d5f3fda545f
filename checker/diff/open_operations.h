// Joins the call and the return of an operation into one step event.
//
//   operations.Call(event, where, past, time_ns);
//   if (auto whole = operations.Return(event, where)) ... whole->event ...
//
// Memory: the operations that are under way.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "checker/diff/causality.h"
#include "checker/driver/log/operation_fields.h"
#include "checker/refine/verdict.h"

namespace kelpie::diff {

class OpenOperations {
 public:
  struct Operation {
    trace::Event event;  // a step with the claims of both ends; its clocks are the call's
    refine::EventReference where;
    Causality::Past past;  // of the call
    std::optional<std::int64_t> call_ns;
    trace::Outcome outcome = trace::Outcome::kUnknown;
    std::optional<observe::BadInput> contradiction = {};  // between the call and a return that succeeded
  };

  // `is_mapped`: the step gets the records `call` and `return` that a mapping reads.
  // `use` is null without a mapping.
  explicit OpenOperations(const driver::LineUse* use)
      : is_mapped_(use != nullptr), fields_(use != nullptr ? *use : driver::LineUse()) {}

  // False if the operation is open already.
  [[nodiscard]] bool Call(trace::Event event, const refine::EventReference& where, Causality::Past past,
                          std::optional<std::int64_t> time_ns);
  // Nothing if the operation is not open.
  [[nodiscard]] std::optional<Operation> Return(trace::Event event, const refine::EventReference& where);
  // At the end of the run: the operations without a return, in the order of their calls.
  [[nodiscard]] std::optional<Operation> TakeOldest();

 private:
  [[nodiscard]] Operation Take(const std::string& name, const trace::Event* result);

  bool is_mapped_;
  driver::OperationFields fields_;
  std::map<std::string, Operation> open_;
  std::map<std::uint64_t, std::string> by_index_;  // of the call
};

}  // namespace kelpie::diff
