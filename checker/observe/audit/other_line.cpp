#include "checker/observe/audit/other_line.h"

#include "trace/value/event_names.h"
#include "trace/value/lookup.h"
#include "trace/value/printable.h"

namespace kelpie::observe {

namespace {

std::string TextOfOtherLine(const trace::Event& event, const trace::Claim& claim) {
  if (event.log) {
    const trace::Value* const text =
        trace::FieldNamed(event.log->is_text ? claim.args.named : event.log->parts, "text");
    if (text != nullptr) return text->text();
  }
  const ValueReader reader({});
  std::string fields = claim.action.empty() ? "" : "action |-> " + trace::QuotedString(claim.action);
  for (const auto& [name, value] : claim.args.named) {
    const Result<Pattern> read = reader.Read(value);
    fields += (fields.empty() ? "" : ", ") + name + " |-> " + (read.ok() ? read.value().ToString() : "?");
  }
  return fields.empty() ? "a line without fields" : "[" + fields + "]";
}

}  // namespace

eval::EvalError OtherLine::AsError(const tla::Span& declaration) const {
  return {.kind = eval::ErrorKind::kNoCase,
          .message = bad.message + ": " + trace::PrintableLine(bad.found),
          .span = declaration,
          .hint = bad.hint,
          .cause = eval::ErrorCause::kOtherLine};
}

OtherLine DescribeOtherLine(const trace::Event& event, const trace::Claim& claim, const std::string& kind,
                            LinePlace place) {
  constexpr std::size_t kTextBytesMax = 500;
  std::string text = TextOfOtherLine(event, claim);
  if (text.size() > kTextBytesMax) text = std::string(trace::Utf8Prefix(text, kTextBytesMax)) + " ...";
  const std::string cure = kind.empty() ? "its `kind` is \"" + std::string(trace::NameOf(event.kind)) +
                                              "\", which keeps it from the rules; define LogFields"
                                        : "add a rule for the lines with " + trace::PrintableLine(kind);
  return {{"other-line", std::string(kOtherLineMessage), std::move(text), "a rule or a declaration for each line",
           cure + ", or describe such lines in IgnoredLines if they are no steps"},
          std::string(place.path),
          place.line,
          kind.empty() ? "kind = " + trace::QuotedString(trace::NameOf(event.kind)) : kind};
}

}  // namespace kelpie::observe
