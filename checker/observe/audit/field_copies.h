// The fields of a line that repeat those of a record in it. The reader of text makes such copies: `bal={"a":1}` gives
// the fields `bal` and `a`, and a mapping may read the value under either name.
//
//   const FieldCopies copies(fields);
//   if (const auto* holder = copies.HolderOf(field)) ...
//
// A record counts only if the line has the names of all its fields. Cost: O(n log n) for a line with such a record.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "trace/value/value.h"

namespace kelpie::observe {

class FieldCopies {
 public:
  using Field = trace::Value::Field;

  // The fields outlive the object.
  explicit FieldCopies(std::span<const Field> line);

  // The record that has this field of the line too, or the array of which all elements have it. Null: there is none.
  [[nodiscard]] const Field* HolderOf(const Field& field) const;
  // Whether the line has a copy of this field of one of its records.
  [[nodiscard]] bool IsCopied(const Field& holder, const Field& inner) const;

 private:
  [[nodiscard]] const Field* Find(const std::string& name) const;

  std::vector<const Field*> holders_;
  std::vector<const Field*> sorted_;  // the line by name; empty if no record can be a holder
};

}  // namespace kelpie::observe
