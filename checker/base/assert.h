// The assertion for preconditions at the boundaries of the checker's libraries. It is on in every build.
//
//   KELPIE_ASSERT(index < states.size(), "the index names a state of the frontier");
//
// A failed assertion is a bug in Kelpie; bad input never fails one. The library interface turns the exception into
// Error::Kind::kInternal, and the command exits with 70. No code between those two may catch it and go on to a verdict.
#pragma once

#include <stdexcept>

namespace kelpie::base {

class AssertionFailure : public std::logic_error {
 public:
  using std::logic_error::logic_error;
};

[[noreturn, gnu::cold]] void FailAssertion(const char* file, int line, const char* condition, const char* requirement);

}  // namespace kelpie::base

// `requirement` states what must hold, as a string literal.
#define KELPIE_ASSERT(condition, requirement) \
  ((condition) ? static_cast<void>(0) : ::kelpie::base::FailAssertion(__FILE__, __LINE__, #condition, (requirement)))
