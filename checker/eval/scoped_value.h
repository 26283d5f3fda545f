// Gives a variable another value until the end of a scope, also when an exception ends it.
//
//   const ScopedValue is_entered(context.is_entered, true);
#pragma once

#include <utility>

namespace kelpie::eval {

template <typename T>
class ScopedValue {
 public:
  ScopedValue(T& variable, T value) : variable_(variable), saved_(std::exchange(variable, std::move(value))) {}
  // Leaves the value as it is for now.
  explicit ScopedValue(T& variable) : variable_(variable), saved_(variable) {}
  ~ScopedValue() { variable_ = std::move(saved_); }
  ScopedValue(const ScopedValue&) = delete;
  ScopedValue& operator=(const ScopedValue&) = delete;

  [[nodiscard]] const T& saved() const { return saved_; }

 private:
  T& variable_;
  T saved_;
};

}  // namespace kelpie::eval
