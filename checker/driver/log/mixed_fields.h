// Finds the fields of a log that are integers in some lines and text in others, as a hexadecimal id is.
//
//   MixedFields mixed;
//   for (...) mixed.Add(name, value, place);
//   for (const MixedField& field : mixed.Found()) if (field.is_id) DigitsToText({field.path}, name, value);
//
// Memory: two examples for each of the first 1,000 fields.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "trace/value/value.h"

namespace kelpie::driver {

struct MixedField {
  // The lines with one kind of value.
  struct Lines {
    std::uint64_t count = 0;
    std::string value;  // of the first
    std::string file;
    std::uint64_t line = 0;
  };

  std::string path;  // such as "order.id"
  Lines integers = {};
  Lines texts = {};
  // The longest integer has at least 4 digits, and so has the length of a text of letters and digits.
  bool is_id = false;
};

class MixedFields {
 public:
  // Adds a field of a line, and the fields of the records in it.
  void Add(const std::string& path, const trace::Value& value, const std::string& file, std::uint64_t line);
  [[nodiscard]] std::vector<MixedField> Found() const;

 private:
  struct Census {
    MixedField field;
    std::size_t digits_max = 0;
    bool has_negative = false;
    std::set<std::size_t> token_sizes = {};
  };

  std::map<std::string, Census> fields_;
};

// Turns the integers at these paths into strings. `value` is the field `path`.
void DigitsToText(const std::set<std::string>& paths, const std::string& path, trace::Value& value);

}  // namespace kelpie::driver
