#include "checker/driver/log/mapped_lines.h"

#include <algorithm>

#include "checker/driver/input/read_warnings.h"
#include "checker/refine/verdict_builder.h"
#include "checker/report/phrases.h"
#include "checker/report/value_phrases.h"
#include "trace/file/json_write.h"
#include "trace/file/raw_text.h"
#include "trace/file/run.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

// One line may hold a whole array of records, as an OTLP batch does.
std::string FirstElement(std::string text) {
  std::size_t depth = 0;
  bool is_string = false;
  for (std::size_t at = 0; text.starts_with('{') && at < text.size(); ++at) {
    const char c = text[at];
    if (is_string && c == '\\') ++at;
    is_string = is_string != (c == '"');
    if (is_string || (c != '{' && c != '}') || (c == '{' ? ++depth : --depth) > 0) continue;
    const std::size_t next = text.find_first_not_of(' ', at + 1);
    if (next != std::string::npos && (text[next] == ',' || text[next] == ']')) text.resize(at + 1);
    break;
  }
  return text;
}

}  // namespace

std::string FieldsText(const trace::Event& event) {
  std::string text;
  if (event.claims.size() == 1) trace::file::AppendJson(trace::Value::Record(event.claims.front().args.named), text);
  return text;
}

std::string QuoteRecord(const std::string& text) {
  const std::string_view line = std::string_view(text).substr(0, text.find('\n'));
  return report::ShortenLines(FirstElement(std::string(line.substr(0, line.find('\r')))), kQuotedBytesMax);
}

std::string LineOf(const refine::EventReference& event, const trace::file::ReaderOptions& options) {
  if (event.line == 0) return "";
  const auto raw = trace::file::ReadRawText(event.file, options, event.offset, kQuotedBytesMax + 1);
  return raw.ok() ? QuoteRecord(raw->text) : "";
}

void QuoteFailedLine(report::CheckCase& c, const trace::file::ReaderOptions& options) {
  const refine::CheckResult& r = c.result;
  const bool has_failed =
      r.verdict == refine::Verdict::kViolates || r.verdict == refine::Verdict::kEvaluation || !r.explanations.empty();
  if (has_failed && trace::file::IsReadOnce(c.trace)) return;
  c.line_text = has_failed && r.failed_at ? LineOf(*r.failed_at, options) : "";
  const refine::EventReference* const since = has_failed ? report::OldestObligation(c) : nullptr;
  c.obligation_line = since != nullptr ? LineOf(*since, options) : "";
}

void AddAudit(observe::MappingAudit& audit, const tla::SourceMap& sources, refine::CheckResult& result) {
  audit.AddBasis(result.basis);
  if (result.bad_input) return;
  // Such a comparison, or an ignored line, may also be the cause of a violation.
  AddReadWarnings(audit.ComparisonWarnings(sources), result);
  const bool conforms = result.verdict == refine::Verdict::kConforms;
  AddReadWarnings(conforms ? audit.InputWarnings() : audit.SimilarLineWarnings(), result);
  if (conforms) AddReadWarnings(audit.RuleWarnings(sources), result);
}

void RejectSkippedText(refine::CheckResult& result) {
  const std::string code = trace::Doubt(trace::DoubtKind::kSkippedText, "").code;
  const auto skipped = std::ranges::find(result.doubts, code, &trace::Doubt::code);
  if (result.verdict != refine::Verdict::kConforms || skipped == result.doubts.end()) return;
  refine::VerdictBuilder::RejectInput(
      result,
      {"other-line", "no rule sees the text in a file with a header", skipped->message,
       "a rule or a declaration for each line", "remove the text, or use --skip-text"},
      refine::EventReference{
          .file = skipped->place.file, .offset = skipped->place.offset, .line = skipped->place.line});
}

void WarnOfExcludedLines(report::CheckCase& c, const tla::SourceMap& sources) {
  const observe::IgnoredLines* first = nullptr;
  std::uint64_t count = 0;
  for (const observe::IgnoredLines& lines : c.ignored) {
    if (!lines.condition.is_known()) continue;
    if (first == nullptr) first = &lines;
    count += lines.count;
  }
  if (first == nullptr) return;
  const std::string message = "the outer conditions of a rule hold for this line, but its inner condition `" +
                              report::Shorten(report::OneLine(sources.TextOf(first->condition)), 80) + "` (" +
                              report::PlaceText(sources, first->condition) + ") excludes it, so it was not checked" +
                              "; give such lines a branch, or describe them in IgnoredLines";
  trace::Doubt doubt(trace::DoubtKind::kExcludedLine, {.file = first->file, .line = first->line}, message);
  doubt.count = count;
  AddReadWarnings({doubt}, c.result);
}

}  // namespace kelpie::driver
