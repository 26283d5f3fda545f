#include "checker/driver/log/trace_structure.h"

#include <algorithm>
#include <string>
#include <vector>

#include "trace/file/log/field_use.h"
#include "trace/file/run.h"
#include "trace/file/trace_reader.h"
#include "trace/value/lookup.h"

namespace kelpie::driver {

namespace {

bool HasOrderBeyondLogFields(const trace::Event& line) {
  // A history in EDN has its nodes and kinds in fields of its own.
  const bool is_edn_history = (line.kind == trace::EventKind::kCall || line.kind == trace::EventKind::kReturn) &&
                              line.claims.size() == 1 &&
                              trace::FieldNamed(line.claims[0].args.named, "process") != nullptr;
  return is_edn_history || !line.causes.empty() || !line.versions.empty() || line.id.incarnation != 0;
}

// `written` is the same line without reserved names.
bool LosesReadFields(const trace::Event& line, const trace::Event& written, const trace::file::ReaderOptions& options) {
  if (line.claims.size() != 1 || written.claims.size() != 1) return line.claims.size() > 1;
  const trace::Claim& claim = line.claims[0];
  const auto is_lost = [&](const std::string& name) {
    return trace::file::MayReadField(options, name) && trace::FieldNamed(written.claims[0].args.named, name) == nullptr;
  };
  return std::ranges::any_of(claim.args.named, is_lost, &trace::Value::Field::first) ||
         (trace::file::NamesField(options, "args") && !claim.args.named.empty() && is_lost("args")) ||
         (trace::file::MayReadField(options, "reads") && !claim.reads.empty()) ||
         (trace::file::MayReadField(options, "updates") && !claim.updates.empty());
}

}  // namespace

bool SuitsLogFields(const trace::file::Log& log, std::uint64_t line_count) {
  trace::file::ReaderOptions verbatim = log.options;
  verbatim.is_verbatim = true;
  auto reader = trace::file::TraceReader::Open(log.path, log.options);
  auto verbatim_reader = trace::file::TraceReader::Open(log.path, verbatim);
  trace::file::LocatedEvent line;
  trace::file::LocatedEvent written;
  for (std::uint64_t count = 0; count < line_count && TryNext(reader, line); ++count) {
    if (HasOrderBeyondLogFields(line.event)) return false;
    const bool is_same_line = TryNext(verbatim_reader, written) && written.offset == line.offset;
    if (is_same_line && LosesReadFields(line.event, written.event, log.options)) return false;
  }
  return true;
}

}  // namespace kelpie::driver
