// Evaluation is true, false or an error with a place in the spec; this is the error.
//
//   Result<Value> r = evaluator.Evaluate(expr, state);
//   if (!r.ok()) Report(r.error().message, r.error().span);
//
// Source for what is an error and when: Specifying Systems, section 14.2; TLC.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/base/result.h"
#include "tla/source/source.h"

namespace kelpie::eval {

enum class ErrorKind : std::uint8_t {
  kType,             // an operator met a value of the wrong kind
  kIncomparable,     // two values that cannot be compared
  kOutsideDomain,    // a function applied outside its DOMAIN, a field that a record lacks
  kNotEnumerable,    // an infinite set was to be enumerated
  kNoWitness,        // CHOOSE found no element
  kNoCase,           // no guard of a CASE is true and there is no OTHER
  kUnassigned,       // a primed variable was read before it had a value
  kIncompleteState,  // a successor left a variable without a value
  kOverflow,         // an integer over the limit, or beyond 64 bits where it counts or indexes
  kArithmetic,       // division by zero, % by less than one, negative exponent
  kAssert,           // TLC's Assert was false
  kDepth,            // recursion deeper than the limit
  kSize,             // a set or function larger than the limit
  kFile,             // a file that the specification reads is missing or has no value
  kUnsupported,      // cannot be evaluated, such as a temporal formula
};

[[nodiscard]] const char* NameOf(ErrorKind kind);

// One operator application on the way to the error, innermost first.
struct ErrorFrame {
  std::string operator_name;
  tla::Span span;
  std::vector<std::string> arguments;  // as text; empty: it had no value yet, or is long
};

// Errors that callers treat apart from the others of their kind.
enum class ErrorCause : std::uint8_t {
  kOther,
  kEmptyChoice,  // the operator CHOOSE itself found no element
  kAbsentField,  // a mapping read a field that the line lacks
  kOtherLine,    // no rule of a mapping takes the line, and OtherLines makes that an error
};

struct EvalError {
  ErrorKind kind = ErrorKind::kType;
  std::string message;
  tla::Span span;
  std::string hint;
  std::vector<ErrorFrame> frames;
  ErrorCause cause = ErrorCause::kOther;
  std::string subject = {};  // the path of an absent field; the second argument of a false Assert, as text
};

// Thrown only inside checker/eval; never leaves the room.
struct EvalFailure {
  EvalError error;
};

template <typename T>
using Result = base::Result<T, EvalError>;

// Success, or the error.
using Status = std::optional<EvalError>;

}  // namespace kelpie::eval
