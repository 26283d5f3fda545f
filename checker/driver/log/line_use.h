// What a mapping can learn from a line, as far as its source shows.
//
//   const LineUse use(*module.spec);
//   if (use.may_notice_text()) line = WithoutLineText(line);
//
// A line with structure has its text in LogLine::parts. A mapping may tell plain text from other lines by the presence
// of `text`, or may compare the whole record, so such a mapping first gets the line without it.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "checker/program/program.h"
#include "trace/value/event.h"

namespace kelpie::driver {

class LineUse {
 public:
  LineUse() = default;
  // With `within`, only those expressions of the module count.
  explicit LineUse(const resolve::ResolvedSpec& module, const std::set<resolve::ExprId>* within = nullptr);

  // Whether the mapping names the field in `event.f`, `event["f"]`, `event.call.f` or `event.return.f`. A parameter or
  // a definition may stand for `event`.
  [[nodiscard]] bool Selects(std::string_view field) const { return selected_.contains(field); }
  // Also true if the field may be read under a computed name, or from a copy of the line.
  [[nodiscard]] bool MayRead(std::string_view field) const;
  // False only if each use of the line selects a field, or tests for a field that cannot be `text`.
  [[nodiscard]] bool may_notice_text() const { return may_notice_text_; }
  // Whether the module has `r.text` for some record, and no string with which it could test for that field.
  [[nodiscard]] bool reads_text_untested() const { return fields_.contains("text") && !strings_.contains("text"); }

 private:
  using Names = std::set<std::string, std::less<>>;
  Names selected_;
  Names fields_;  // of any record
  Names strings_;
  bool has_computed_name_ = false;
  bool may_notice_text_ = false;
};

// The line without the `text` that stands beside its fields, also in `call` and `return`. Nothing if it has none.
[[nodiscard]] std::optional<trace::Event> WithoutLineText(const trace::Event& line);

}  // namespace kelpie::driver
