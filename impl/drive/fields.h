// Typed access to the JSON objects that `kelpie drive` sends.
//
//   const Fields args = Fields(line).Object("args");
//   const std::string node = args.Name("n");
//
// A missing field, or one of another type, throws BadRequest. The exception does not leave this library.
#pragma once

#include <cstdint>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "trace/value/value.h"

namespace kelpie::drive {

class BadRequest : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

class Fields {
 public:
  // The value must outlive this object. A value that is no record has no fields.
  explicit Fields(const trace::Value& record) : record_(&record) {}

  [[nodiscard]] bool Has(std::string_view field) const { return Find(field) != nullptr; }
  // A missing object is an empty one.
  [[nodiscard]] Fields Object(std::string_view field) const;
  // A string or a model value, of letters, digits and underscores.
  [[nodiscard]] std::string Name(std::string_view field) const;
  // A set of 1 to kNamesMax names, sorted.
  [[nodiscard]] std::vector<std::string> Names(std::string_view field) const;
  [[nodiscard]] std::int64_t Integer(std::string_view field, std::int64_t min, std::int64_t max) const;

  static constexpr std::size_t kNamesMax = 64;

 private:
  [[nodiscard]] const trace::Value* Find(std::string_view field) const;

  const trace::Value* record_;
};

}  // namespace kelpie::drive
