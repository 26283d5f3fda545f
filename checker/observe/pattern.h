// What was observed of a value: all of it, or a shape with unknown leaves.
//
//   Result<Pattern> p = reader.Read(trace_value);
//   if (!p->Agrees(state_value)) ...
//
// Agreement is docs/semantics.md: unknown agrees with everything; scalars and sets by
// equality, where what TLC refuses to compare disagrees; records, functions and sequences by
// equal DOMAIN and entry by entry. Agreement never errs.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/base/result.h"
#include "checker/eval/eval_types.h"
#include "checker/observe/name_table.h"
#include "checker/program/log_words.h"
#include "checker/program/program.h"
#include "trace/value/value.h"

namespace kelpie::eval {
class Evaluator;
}

namespace kelpie::observe {

class VariantTags;

// Why a trace cannot be about this spec, or is no trace: exit 3.
struct BadInput {
  std::string code;     // stable, e.g. "unknown-variable"
  std::string message;  // lower case, no full stop: the situation, then the rule
  std::string found;
  std::string expected;
  std::string hint;
};

inline constexpr const char* kAmbiguousValueCode = "ambiguous-value";
// `field` has two `readings`, and the step is refused with the first.
[[nodiscard]] BadInput AmbiguousValue(const std::string& field, const std::string& readings, std::string hint);

template <typename T>
using Result = base::Result<T, BadInput>;

class Pattern {
 public:
  enum class Kind : std::uint8_t { kUnknown, kExact, kFunction, kEither, kAnyReading };

  [[nodiscard]] static Pattern Unknown() { return Pattern(); }
  [[nodiscard]] static Pattern Exact(eval::Value value);
  // Requires: keys are distinct. Entries with unknown parts; exact ones are folded to kExact.
  [[nodiscard]] static Pattern Function(std::vector<std::pair<eval::Value, Pattern>> entries);
  // Agrees with what one of the two agrees with.
  [[nodiscard]] static Pattern Either(Pattern one, Pattern other);

  // Agrees with each reading of a value that a log wrote (conversion.h), as the known parts of the two above do.
  [[nodiscard]] static Pattern AnyReading(eval::Value written);

  void AssignExact(eval::Value value) {
    kind_ = Kind::kExact;
    value_ = std::move(value);
  }

  [[nodiscard]] Kind kind() const { return kind_; }
  [[nodiscard]] bool is_unknown() const { return kind_ == Kind::kUnknown; }
  [[nodiscard]] bool is_exact() const { return kind_ == Kind::kExact; }
  [[nodiscard]] const eval::Value& value() const { return value_; }  // kExact

  [[nodiscard]] bool Agrees(const eval::Value& value) const;
  // As TLA+ text, `?` for what is unknown.
  [[nodiscard]] std::string ToString() const;

 private:
  [[nodiscard]] bool AgreesInAnyReading(const eval::Value& value) const;

  Kind kind_ = Kind::kUnknown;
  eval::Value value_;
  std::vector<std::pair<eval::Value, Pattern>> entries_;  // kFunction: sorted by key. kEither: the two, without keys
};

// Turns trace values into the evaluator's. `words` says which strings stand for model values.
class ValueReader {
 public:
  // `evaluator`: that will compare the values with its own, which is faster then; it must outlive this. Null: anybody.
  // `variants`: which records stand for variants (variants.h). Null: none does.
  explicit ValueReader(program::LogWords words, eval::Evaluator* evaluator = nullptr,
                       std::shared_ptr<const VariantTags> variants = nullptr)
      : words_(std::move(words)), evaluator_(evaluator), variants_(std::move(variants)) {}

  [[nodiscard]] Result<Pattern> Read(const trace::Value& value) const;
  // Requires all of it to be known; `what` and `name` name it in the error.
  [[nodiscard]] Result<eval::Value> ReadExact(const trace::Value& value, std::string_view what,
                                              std::string_view name = {}) const;
  // The value when all of it is known and well formed; else unset, and the two above say why.
  [[nodiscard]] eval::Value TryExact(const trace::Value& value) const;
  [[nodiscard]] eval::Value ReadName(const std::string& text) const;
  // The same of the name of a field: a shared word stays a string.
  [[nodiscard]] eval::Value ReadKey(const std::string& text) const;
  [[nodiscard]] const program::LogWords& words() const { return words_; }

 private:
  // The keys of a record or map as a trace writes them, and their DOMAIN: one object for all that have those keys.
  struct Shape {
    std::vector<eval::Value> keys;
    std::vector<TextEnds> ends;  // of a record's names
    eval::Value domain;
    eval::Value places;  // by element of the DOMAIN: where it is written; no sequence: in that order
  };

  [[nodiscard]] bool uses_caches() const;
  [[gnu::noinline]] eval::Value ReadNewName(const std::string& text) const;
  [[nodiscard]] eval::Value TryItem(const trace::Value& value) const;
  [[nodiscard, gnu::noinline]] eval::Value TryOther(const trace::Value& value) const;
  [[nodiscard, gnu::noinline]] eval::Value TryList(const trace::Value& value) const;
  template <typename Entry>
  [[nodiscard, gnu::noinline]] eval::Value TryFunction(const std::vector<Entry>& entries) const;
  // Good until another value is read. Null: the keys are not distinct known values of one kind. Requires: there are
  // some.
  [[nodiscard]] const Shape* ShapeOf(const std::vector<trace::Value::Field>& fields) const;
  [[nodiscard]] const Shape* ShapeOf(const std::vector<trace::Value::Entry>& entries) const;
  [[nodiscard]] Shape& ShapeAt(std::uint64_t hash) const;
  [[gnu::noinline]] const Shape* MakeShape(Shape written, Shape& place) const;
  Result<Pattern> ReadEntries(std::vector<std::pair<eval::Value, const trace::Value*>> entries) const;
  Result<Pattern> ReadRecord(const trace::Value& value) const;
  program::LogWords words_;
  eval::Evaluator* evaluator_;
  std::shared_ptr<const VariantTags> variants_;
  mutable NameTable<eval::Value> names_;  // each text met, as what it stands for
  mutable std::vector<Shape> shapes_;     // what falls on one place replaces the other
};

}  // namespace kelpie::observe
