#include "checker/driver/reading/first_lines.h"

#include <algorithm>
#include <cctype>
#include <utility>

#include "checker/driver/log/trace_structure.h"
#include "trace/file/log/log_folder.h"
#include "trace/file/log/stamp_order.h"
#include "trace/file/run.h"
#include "trace/file/trace_reader.h"
#include "trace/value/printable.h"

namespace kelpie::driver {

namespace {

std::string FieldExpression(const std::string& name) {
  const auto is_of_name = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
  const bool is_name =
      !name.empty() && std::islower(static_cast<unsigned char>(name[0])) != 0 && std::ranges::all_of(name, is_of_name);
  return is_name ? "event." + name : "event[" + trace::QuotedString(name) + "]";
}

// It counts words, because the numbers of a stamp need not have a fixed width.
std::string CaptureOfStamp(const std::string& text, std::size_t begin, std::size_t end) {
  std::string pattern = begin == 0 ? "^(" : "^.{" + std::to_string(begin) + "}(";
  for (std::size_t at = text.find(' ', begin); at < end; at = text.find(' ', text.find_first_not_of(' ', at)))
    pattern += R"(\S+ +)";
  const bool ends_word = end == text.size() || text[end] == ' ' || text[end] == '\t';
  pattern += ends_word ? R"(\S+))" : R"(\S*[0-9Z]))";
  return "Captures(event.text, " + trace::QuotedString(pattern) + ")[1]";
}

std::vector<SampledStamp> StampsOfLine(const trace::Event& line) {
  std::vector<SampledStamp> stamps;
  std::string whole;
  for (const auto& [name, value] : line.claims.front().args.named) {
    const std::string text = value.kind() == trace::ValueKind::kInt ? std::to_string(value.as_int()) : value.text();
    if (name == "text") {
      whole = text;
    } else if (const auto stamp = trace::file::ParseStamp(text); stamp && stamp->has_unit()) {
      stamps.push_back({FieldExpression(name), text, *stamp});
    }
  }
  if (const auto leading = stamps.empty() ? trace::file::FindLeadingStamp(whole) : std::nullopt) {
    stamps.push_back({CaptureOfStamp(whole, leading->begin, leading->end),
                      whole.substr(leading->begin, leading->end - leading->begin), leading->stamp});
  }
  return stamps;
}

void NoteReservedFields(const trace::Event& line, const std::string& log_name, SampledLog& log) {
  const auto note = [&](bool is_used, const char* key) {
    if (is_used) log.reserved.insert(key);
  };
  const bool is_of_operation = line.kind == trace::EventKind::kCall || line.kind == trace::EventKind::kReturn;
  note(!line.id.node.empty() && line.id.node != log_name, "node");
  note(is_of_operation || line.kind == trace::EventKind::kEnd, "kind");
  note(!line.operation.empty(), "operation");
  note(line.outcome.has_value(), "outcome");
  note(!line.group.empty(), "group");
  note(!line.vclock.empty(), "vclock");
  note(line.hybrid_ns.has_value(), "time");
}

}  // namespace

std::vector<SampledLog> SampleLogs(const std::string& path, trace::file::ReaderOptions options) {
  constexpr std::uint64_t kSampledLinesMax = 1'000;
  if (path.empty() || trace::file::IsReadOnce(path)) return {};
  const auto own_fields = options.own_fields ? std::make_shared<trace::file::OwnFields>(*options.own_fields) : nullptr;
  options = trace::file::SurveyOptions(std::move(options), [](const trace::file::TimeStamp&) {});
  options.own_fields = own_fields;
  options.wait = nullptr;
  options.copy = nullptr;
  const trace::Result<trace::file::Logs> logs = trace::file::ListLogs(path, options);
  if (!logs.ok()) return {};
  std::vector<SampledLog> sampled;
  for (const trace::file::Log& log : logs->all) {
    SampledLog& one = sampled.emplace_back(SampledLog{log.path, log.options.log.later_parts});
    one.has_other_structure = !options.is_verbatim && !SuitsLogFields(log, kSampledLinesMax);
    auto reader = trace::file::TraceReader::Open(log.path, log.options);
    trace::file::LocatedEvent line;
    for (std::uint64_t count = 0; count < kSampledLinesMax && TryNext(reader, line); ++count) {
      if (!options.envelope) NoteReservedFields(line.event, log.options.log.name, one);
      const bool is_wanted = one.stamps.empty() && one.proposal.time.empty() && line.event.claims.size() == 1;
      if (!is_wanted || (options.is_step && !options.is_step(line))) continue;
      one.stamps = StampsOfLine(line.event);
      (void)trace::file::ProposeTimeFields(line.event, &one.proposal);
    }
  }
  return sampled;
}

}  // namespace kelpie::driver
