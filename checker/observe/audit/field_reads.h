// The fields of a line that a mapping may read, as far as its text shows.
//
//   const FieldReads reads(module, {body});
//   reads.names()                                          // {"op", "state.level"}
//   if (reads.MayRead("text")) ...
//
// A field is read with all that it contains, and "" is the whole line. A test such as "n" \in DOMAIN event reads no
// value. event.call.n, event.return.n and event.args.n all read n. A parameter or a definition may stand for the line
// or a field. Every answer is an upper bound; comparison_counter.h counts what a check has really compared.
#pragma once

#include <functional>
#include <set>
#include <span>
#include <string>
#include <string_view>

#include "checker/program/program.h"

namespace kelpie::observe {

using FieldNames = std::set<std::string, std::less<>>;

class FieldReads {
 public:
  FieldReads() = default;
  // Of all definitions of a module. With `within`, only of those whose body is among these expressions.
  explicit FieldReads(const resolve::ResolvedSpec& module, const std::set<resolve::ExprId>* within = nullptr);
  // Of some formulas, with what the model file replaces.
  FieldReads(const program::Program& module, std::span<const resolve::ExprId> bodies);

  [[nodiscard]] const FieldNames& names() const { return names_; }
  // Whether the text names this field of the line, or a part of it.
  [[nodiscard]] bool Selects(std::string_view field) const { return selected_.contains(field); }
  // Also true if the field may be read under a computed name, or from a copy of the line.
  [[nodiscard]] bool MayRead(std::string_view field) const;
  // False only if each use of the line selects a field, or tests for a field that cannot be `text`.
  [[nodiscard]] bool may_notice_text() const { return may_notice_text_; }
  // Whether the module has `r.text` for some record, and no string with which it could test for that field.
  [[nodiscard]] bool reads_text_untested() const { return fields_.contains("text") && !strings_.contains("text"); }

 private:
  class Finder;

  void NoteWords(const resolve::ResolvedSpec& module, const std::set<resolve::ExprId>* within);

  FieldNames names_;
  FieldNames selected_;
  FieldNames fields_;  // that the text selects from any record
  FieldNames strings_;
  bool has_computed_name_ = false;
  bool may_notice_text_ = false;
};

// Whether `names` has the field, or one that contains it.
[[nodiscard]] bool CoversField(const FieldNames& names, std::string_view field);

// The lower-case letters and digits of a name, so that currentTerm and current_term are alike.
[[nodiscard]] std::string PlainName(std::string_view name);

}  // namespace kelpie::observe
