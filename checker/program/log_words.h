// Which strings of a log stand for model values (docs/semantics.md, "Strings, model values and numbers").
//
//   if (words.model_values.contains("Leader")) ...          // the log's "Leader" is the model value Leader
//
// A word is shared if the specification has it as a model value and also as a string or a field name. The place where
// a shared word stands decides which one it is (checker/observe/types/conversion.h).
#pragma once

#include <functional>
#include <set>
#include <string>
#include <string_view>

namespace kelpie::program {

// The model value that a log's null is under a mapping.
inline constexpr std::string_view kLogNull = "null";

struct LogWords {
  using Words = std::set<std::string, std::less<>>;

  Words model_values;        // what a string stands for unless its place says otherwise
  Words strings;             // model values that the specification or the model file also has as strings
  Words fields;              // model values that the specification, LogFields or Hidden has as names of fields
  bool keeps_nulls = false;  // the mapping uses LogNull, so a field that is null is not left out

  [[nodiscard]] bool has_shared() const { return !strings.empty() || !fields.empty(); }
  [[nodiscard]] bool IsShared(std::string_view word) const { return strings.contains(word) || fields.contains(word); }
  [[nodiscard]] bool IsOnlyModelValue(std::string_view word) const {
    return model_values.contains(word) && !IsShared(word);
  }
  // Neither the mapping nor the specification has a value for a null in an array.
  [[nodiscard]] bool refuses_nulls() const { return !keeps_nulls && !model_values.contains(kLogNull); }
};

}  // namespace kelpie::program
