#include "checker/driver/files/unfinished_line.h"

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "checker/report/entity_report.h"
#include "trace/file/raw_text.h"
#include "trace/file/run.h"
#include "trace/file/trace_reader.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"

namespace kelpie::driver {

namespace {

// The text of the line at that offset, unless a line break, a closing quote or a bracket shows that it is whole.
std::optional<std::string> ReadOpenLine(const std::string& path, std::uint64_t offset,
                                        const trace::file::ReaderOptions& options) {
  constexpr std::size_t kOpenLineBytesMax = 1U << 20U;
  trace::Result<trace::file::RawText> raw = trace::file::ReadRawText(path, options, offset, kOpenLineBytesMax);
  if (!raw.ok() || raw->text.size() == kOpenLineBytesMax || raw->text.find('\n') != std::string::npos)
    return std::nullopt;
  std::string& text = raw->text;
  text.resize(text.find_last_not_of('\0') + 1);
  if (text.empty() || std::string_view("\"]}) \t\r").find(text.back()) != std::string_view::npos) return std::nullopt;
  return std::move(text);
}

std::string WrittenText(const eval::Value& value) {
  return value.is_name() ? value.symbol().text() : value.is_scalar() ? eval::ToString(value) : "";
}

// False only if the line ends with a field, and the mapping reads neither that field nor the text.
bool MayReadLastField(const std::string& path, std::uint64_t offset, const std::string& text,
                      const trace::file::ReaderOptions& of_log) {
  if (!of_log.reads_field || of_log.reads_field("text")) return true;
  trace::Result<trace::file::TraceReader> reader = trace::file::TraceReader::Open(
      path, {.is_foreign = true, .is_verbatim = true, .allows_plain_clocks = true, .reads_field = of_log.reads_field});
  trace::file::LocatedEvent line;
  bool is_found = false;
  while (!is_found && trace::file::TryNext(reader, line)) is_found = line.offset >= offset;
  if (!is_found || line.event.claims.size() != 1) return true;
  return std::ranges::any_of(line.event.claims.front().args.named, [&](const trace::Value::Field& field) {
    const trace::Value& value = field.second;
    const std::string written = value.kind() == trace::ValueKind::kInt ? std::to_string(value.as_int()) : value.text();
    return of_log.reads_field(field.first) && text.ends_with(written);
  });
}

// True only if the word has become an argument or a logged value, and the false formula has other values.
bool IsBesideRejection(const std::string& word, const refine::CheckResult& result) {
  const auto is_word = [&](const eval::Value& value) { return WrittenText(value) == word; };
  const auto is_shown = [&](const observe::Fact& fact) {
    return fact.pattern.is_exact() && is_word(fact.pattern.value());
  };
  const auto has_word = [&](const eval::ConjunctValue::Part& part) {
    return is_word(part.value) || std::ranges::any_of(part.path, is_word);
  };
  const auto is_beside = [&](const refine::Explanation& one) {
    const bool is_argument = std::ranges::any_of(one.claimed_arguments.empty() ? one.arguments : one.claimed_arguments,
                                                 [&](const auto& argument) { return is_word(argument.second); });
    if (one.formula || (!is_argument && std::ranges::none_of(result.refused_updates, is_shown))) return false;
    if (one.mismatch) return !is_argument && one.mismatch->found_value && !is_word(*one.mismatch->found_value);
    return one.check == refine::Check::kGuard && std::ranges::any_of(one.conjuncts, [&](const auto& conjunct) {
             return conjunct.truth == eval::ConjunctValue::Truth::kFalse &&
                    std::ranges::none_of(conjunct.parts, has_word);
           });
  };
  return !result.explanations.empty() && std::ranges::all_of(result.explanations, is_beside);
}

// By entity, the only violation; any other one stands by itself.
const refine::CheckResult* FindOnlyRejection(const report::CheckCase& c) {
  if (!c.entities) return &c.result;
  if (c.entities->CountOf(refine::Verdict::kViolates) != 1) return nullptr;
  const auto cause = std::ranges::find_if(c.entities->causes, [](const report::EntityCause& one) {
    return one.verdict == refine::Verdict::kViolates && !one.is_accepted;
  });
  return &cause->example.check.result;
}

}  // namespace

void DoubtUnfinishedLine(const LogSurvey& survey, Attempt& attempt) {
  if (survey.options().maps.empty()) return;
  const trace::file::ReaderOptions& reader = attempt.input->reading().lanes.reader;
  for (report::CheckCase& c : attempt.cases) {
    const refine::CheckResult* const rejection = Violates(c.result) ? FindOnlyRejection(c) : nullptr;
    if (rejection == nullptr || !rejection->check || !rejection->failed_at || rejection->failed_at->line == 0) continue;
    const refine::EventReference& where = *rejection->failed_at;
    const std::string path = trace::file::IsReadOnce(survey.path()) ? survey.finished_path() : where.file;
    const std::optional<std::string> text = path.empty() ? std::nullopt : ReadOpenLine(path, where.offset, reader);
    if (!text) continue;
    const std::string word = text->substr(text->find_last_of(" \t=,;|") + 1);
    if (IsBesideRejection(word, *rejection) || !MayReadLastField(path, where.offset, *text, reader)) continue;
    c.result.AddDoubt(
        {trace::DoubtKind::kUnfinishedLine,
         {.file = where.file, .line = where.line, .offset = where.offset},
         "this last line has no line break, so its last word " + trace::QuotedString(word) + " may be cut off"});
  }
}

}  // namespace kelpie::driver
