#include "checker/value/integer.h"

#include <gmp.h>

#include <algorithm>
#include <charconv>
#include <cstring>

namespace kelpie::eval {

namespace {

class GmpInteger {
 public:
  GmpInteger() { mpz_init(number_); }
  explicit GmpInteger(const Value& integer) {
    if (integer.is_int()) {
      mpz_init_set_si(number_, integer.as_int());
    } else {
      mpz_init_set_str(number_, integer.symbol().text().c_str(), 10);
    }
  }
  ~GmpInteger() { mpz_clear(number_); }
  GmpInteger(const GmpInteger&) = delete;
  GmpInteger& operator=(const GmpInteger&) = delete;

  [[nodiscard]] mpz_ptr get() { return number_; }
  [[nodiscard]] std::optional<Value> ToValue() const {
    if (mpz_fits_slong_p(number_) != 0) return Value::Int(mpz_get_si(number_));
    std::string text(mpz_sizeinbase(number_, 10) + 2, '\0');  // with the sign and the terminator
    mpz_get_str(text.data(), 10, number_);
    text.resize(std::strlen(text.c_str()));
    return ParseInteger(text);
  }

 private:
  mpz_t number_;
};

// False: the power is certainly over the limit, and is not computed.
bool RaiseInteger(GmpInteger& result, GmpInteger& base, GmpInteger& exponent) {
  constexpr std::size_t kBitsMax = 4 * kIntegerDigitsMax;
  if (mpz_cmpabs_ui(base.get(), 1) <= 0) {
    const unsigned parity = mpz_tstbit(exponent.get(), 0) != 0 ? 1 : 2;
    mpz_pow_ui(result.get(), base.get(), mpz_size(exponent.get()) == 0 ? 0 : parity);
    return true;
  }
  if (mpz_cmpabs_ui(exponent.get(), kBitsMax / (mpz_sizeinbase(base.get(), 2) - 1)) > 0) return false;
  mpz_pow_ui(result.get(), base.get(), mpz_get_ui(exponent.get()));
  return true;
}

[[gnu::noinline]] std::optional<Value> ComputeWithGmp(IntegerOp op, const Value& a, const Value& b) {
  GmpInteger left(a);
  GmpInteger right(b);
  GmpInteger result;
  switch (op) {
    case IntegerOp::kAdd: mpz_add(result.get(), left.get(), right.get()); break;
    case IntegerOp::kSubtract: mpz_sub(result.get(), left.get(), right.get()); break;
    case IntegerOp::kMultiply: mpz_mul(result.get(), left.get(), right.get()); break;
    case IntegerOp::kDivide: mpz_fdiv_q(result.get(), left.get(), right.get()); break;
    case IntegerOp::kModulo: mpz_fdiv_r(result.get(), left.get(), right.get()); break;
    case IntegerOp::kPower:
      if (!RaiseInteger(result, left, right)) return std::nullopt;
      break;
  }
  return result.ToValue();
}

}  // namespace

std::optional<Value> ComputeInteger(IntegerOp op, const Value& a, const Value& b) {
  if (a.is_int() && b.is_int()) {
    std::int64_t result = 0;
    if (op == IntegerOp::kAdd && !__builtin_add_overflow(a.as_int(), b.as_int(), &result)) return Value::Int(result);
    if (op == IntegerOp::kSubtract && !__builtin_sub_overflow(a.as_int(), b.as_int(), &result))
      return Value::Int(result);
    if (op == IntegerOp::kMultiply && !__builtin_mul_overflow(a.as_int(), b.as_int(), &result))
      return Value::Int(result);
  }
  return ComputeWithGmp(op, a, b);
}

int SignOf(const Value& integer) {
  if (!integer.is_int()) return integer.symbol().text().starts_with('-') ? -1 : 1;
  return integer.as_int() < 0 ? -1 : (integer.as_int() > 0 ? 1 : 0);
}

int CompareIntegers(const Value& a, const Value& b) {
  if (a.is_same_object(b)) return 0;
  if (a.is_int() && b.is_int()) return a.as_int() < b.as_int() ? -1 : 1;
  if (a.is_int()) return -SignOf(b);
  if (b.is_int() || SignOf(a) != SignOf(b)) return SignOf(a);
  const std::string& left = a.symbol().text();
  const std::string& right = b.symbol().text();
  const bool is_shorter = left.size() != right.size() ? left.size() < right.size() : left < right;
  return is_shorter ? -SignOf(a) : SignOf(a);
}

std::optional<Value> ParseInteger(std::string_view text) {
  const bool is_negative = text.starts_with('-');
  std::string_view digits = text.substr(is_negative ? 1 : 0);
  if (digits.empty() || !std::ranges::all_of(digits, [](char c) { return c >= '0' && c <= '9'; })) return std::nullopt;
  std::int64_t small = 0;
  if (std::from_chars(text.data(), text.data() + text.size(), small).ec == std::errc()) return Value::Int(small);
  digits.remove_prefix(digits.find_first_not_of('0'));
  if (digits.size() > kIntegerDigitsMax) return std::nullopt;
  return Value::BigInt(std::string(is_negative ? "-" : "").append(digits));
}

std::string IntegerLimitMessage() {
  return "the result has more than " + std::to_string(kIntegerDigitsMax) + " digits, the limit for an integer";
}

}  // namespace kelpie::eval
