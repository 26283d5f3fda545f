// Reads a log's value as what the specification has in its place.
//
//   Conversion conversion;
//   eval::Value members = conversion.Apply(written, type);      // <<2, 1>> where `type` is a set: {1, 2}
//   if (conversion.ambiguity()) ...
//
// Logs have no sets and no integer keys. An array becomes a set, the key "3" the key 3, and the number 3.0 the integer
// 3 where the type has only that reading. Where it has both, the value stays as written and the ambiguity is noted.
// The same goes for a word that the specification has as a model value and as a string. Under a mapping, a string also
// becomes the value that it is the text of, and an integer its digits, where the type has only that; the same for
// a Boolean and its word. A word that names a model value is a string where the type has any string, but not that
// value.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/observe/pattern.h"
#include "checker/observe/types/value_type.h"
#include "trace/value/value.h"

namespace kelpie::observe {

// False: Conversion changes nothing in it, whatever the type. Whole floats are not looked for.
[[nodiscard]] bool MayNeedConversion(const trace::Value& value);
// The same of a key in a path.
[[nodiscard]] inline bool MayBeIntegerKey(const std::string& text) { return text[0] >= '-' && text[0] <= '9'; }

// Whether a string or a key in it is a shared word.
[[nodiscard]] bool HasSharedWord(const trace::Value& value, const program::LogWords& words);

// Whether `actual` is one of the readings of `written`. Cost: O(size), and O(size^2) for sets of collections.
[[nodiscard]] bool IsReadingOf(const eval::Value& written, const eval::Value& actual);
// The item of `function` at a reading of the key; null: there is none.
[[nodiscard]] const eval::Value* ItemAtReadingOf(const eval::Value& key, const eval::Value& function);

struct Ambiguity {
  std::vector<eval::Value> path;  // from the converted value down to the part
  eval::Value written;
  eval::Value other;

  // "<<1, 2>> or {1, 2}"
  [[nodiscard]] std::string Readings() const { return ShortText(written) + " or " + ShortText(other); }
};

class Conversion {
 public:
  // The text of a whole float, and its integer.
  using WholeFloat = std::pair<eval::Value, eval::Value>;

  struct Options {
    std::span<const WholeFloat> whole_floats = {};  // the strings that the log wrote as numbers
    const ValueReader* reader = nullptr;            // null: there is no shared word, and no text is read
    bool reads_text = false;                        // strings as values, and integers as strings
    bool takes_other = false;                       // each ambiguous part is converted, too
    bool reads_booleans = false;                    // Booleans as strings, and "true" as TRUE. Requires: reads_text
    bool reads_words = false;                       // model values as strings. Requires: a reader
  };

  Conversion() = default;
  explicit Conversion(const Options& options)
      : options_(options),
        has_shared_(options.reader != nullptr && options.reader->words().has_shared()),
        converts_scalars_(has_shared_ || options.reads_text || options.reads_words || !options.whole_floats.empty()) {}

  // False: a value without parts stays as it is.
  [[nodiscard]] bool converts_scalars() const { return converts_scalars_; }

  // The same object where nothing changes. Cost: O(size of the parts that have a type).
  [[nodiscard]] eval::Value Apply(const eval::Value& value, const ValueType* type);
  // The same of an argument of a function with that type.
  [[nodiscard]] eval::Value ApplyToKey(const eval::Value& key, const ValueType* function);

  // The first one; that of a number, if there is one.
  [[nodiscard]] const std::optional<Ambiguity>& ambiguity() const { return ambiguity_; }

 private:
  eval::Value ConvertText(const eval::Value& text, const ValueType& type);
  [[nodiscard]] eval::Value ConvertBoolean(const eval::Value& truth, const ValueType& type) const;
  [[nodiscard]] bool IsText(const eval::Value& word, const ValueType* type) const;
  eval::Value ConvertWord(const eval::Value& word, const ValueType& type);
  eval::Value ConvertWordKey(const eval::Value& key, const ValueType& function);
  [[nodiscard]] bool IsShared(const eval::Value& value) const;
  eval::Value ConvertArray(const eval::Value& array, const ValueType& type);
  eval::Value ConvertFunction(const eval::Value& function, const ValueType& type);
  eval::Value ToSet(const eval::Value& collection, const ValueType& type);
  eval::Value Choose(const eval::Value& written, const eval::Value& other);

  Options options_;
  bool has_shared_ = false;
  bool converts_scalars_ = false;
  std::vector<eval::Value> path_;
  std::optional<Ambiguity> ambiguity_;
};

}  // namespace kelpie::observe
