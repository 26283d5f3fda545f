#include "checker/report/entity_report.h"

#include "checker/report/phrases.h"
#include "checker/report/text.h"
#include "trace/file/json_builder.h"
#include "trace/value/printable.h"

namespace kelpie::report {

namespace {

std::string FileAndLine(const std::string& file, std::uint64_t line) {
  return trace::PrintableLine(file) + ":" + std::to_string(line);
}

std::string ExampleText(const EntityExample& example) {
  std::string out = "  entity " + Shorten(example.key, 200) + (example.is_assumed ? ", from EntityStart" : "") + ":\n";
  for (const QuotedLine& line : example.lines)
    out += "    " + Pad(std::to_string(line.event), 4) + FileAndLine(line.file, line.line) + "  " +
           Shorten(line.text, 160) + "\n";
  return out + StoredCheckText(example.check);
}

}  // namespace

std::uint64_t EntityReport::CountOf(refine::Verdict verdict) const {
  std::uint64_t count = 0;
  for (const EntityCause& cause : causes) count += cause.verdict == verdict && !cause.is_accepted ? cause.count : 0;
  return count;
}

std::uint64_t EntityReport::CountAccepted() const {
  std::uint64_t count = 0;
  for (const EntityCause& cause : causes) count += cause.is_accepted ? cause.count : 0;
  return count;
}

std::string EntityFailureText(const EntityFailure& failure) {
  return FileAndLine(failure.file, failure.line) + ": entity " + Shorten(failure.key, 200) + ": " +
         trace::PrintableLine(failure.cause);
}

std::string EntityFailureJson(const EntityFailure& failure, bool is_accepted) {
  trace::file::JsonBuilder json;
  json.Object().Key("entity").Text(failure.key).Key("verdict").Text(refine::NameOf(failure.verdict));
  json.Key("cause").Text(failure.cause).Key("accepted").Boolean(is_accepted);
  return json.Key("file").Text(failure.file).Key("line").Number(failure.line).End().text();
}

std::string EntitiesText(const CheckCase& c) {
  const EntityReport& report = *c.entities;
  const EntityCounts& counts = report.counts;
  std::string out = trace::PrintableLine(c.trace) + ": " + std::to_string(counts.all) +
                    " entities: " + std::to_string(report.CountOf(refine::Verdict::kViolates)) + " violate, " +
                    std::to_string(report.CountOf(refine::Verdict::kInconclusive)) + " inconclusive, " +
                    std::to_string(counts.assumed) + " assumed, " + std::to_string(counts.open) + " open, " +
                    std::to_string(counts.pending) + " pending\n";
  for (const EntityCause& cause : report.causes) {
    out += "\n" + trace::PrintableLine(cause.title) + "   (" + std::to_string(cause.count) + "; first " +
           FileAndLine(cause.first.file, cause.first.line) + ", last " + FileAndLine(cause.last.file, cause.last.line) +
           ")\n" + ExampleText(cause.example);
  }
  return out + "\n";
}

}  // namespace kelpie::report
