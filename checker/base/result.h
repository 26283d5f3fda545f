// The result type of the checker's libraries: a tl::expected that also converts from its error.
//
//   Result<int, BadInput> Parse(Text text) { if (text.empty()) return BadInput{...}; return 7; }
//   if (const auto number = Parse(text); number.ok()) Use(number.value());
//
// Reading the side that a result does not hold fails an assertion.
#pragma once

#include <tl/expected.hpp>
#include <utility>

#include "checker/base/assert.h"

namespace kelpie::base {

template <typename T, typename E>
class [[nodiscard]] Result : public tl::expected<T, E> {
  using Expected = tl::expected<T, E>;

 public:
  // NOLINTBEGIN(google-explicit-constructor): a function returns either side as it is
  Result(T value) : Expected(tl::in_place, std::move(value)) {}
  Result(E error) : Expected(tl::unexpect, std::move(error)) {}
  // NOLINTEND(google-explicit-constructor)

  // Many results hold a truth value, and `if (result)` would not read it.
  explicit operator bool() const = delete;

  [[nodiscard]] bool ok() const { return this->has_value(); }
  [[nodiscard]] T& value() {
    KELPIE_ASSERT(ok(), "the result holds a value");
    return **this;
  }
  [[nodiscard]] const T& value() const {
    KELPIE_ASSERT(ok(), "the result holds a value");
    return **this;
  }
  [[nodiscard]] const E& error() const {
    KELPIE_ASSERT(!ok(), "the result holds an error");
    return Expected::error();
  }
};

}  // namespace kelpie::base
