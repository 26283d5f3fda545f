#include "checker/driver/log/line_listing.h"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>

#include "checker/driver/input/trace_input.h"
#include "checker/driver/log/unknown_lines.h"
#include "checker/driver/settings.h"
#include "checker/observe/event_value.h"
#include "checker/observe/mapping/mapped_entities.h"
#include "checker/os/interrupt.h"
#include "checker/refine/event_number.h"
#include "checker/refine/time_limit.h"
#include "checker/report/text.h"
#include "checker/slice/proof.h"
#include "trace/file/log/inner_lines.h"
#include "trace/file/run.h"
#include "trace/value/event_names.h"
#include "trace/value/printable.h"

namespace kelpie::driver {

namespace {

using ListedFields = std::vector<trace::Value::Field>;

// Builds the record `event`. It keeps the values as they are written, so that null shows and no string is interned.
class EventRecord {
 public:
  trace::Value Of(const trace::Event& event) {
    std::map<std::string, trace::Value> fields;
    if (event.log) {
      const std::shared_ptr<const trace::LogLine> log = trace::file::WithoutReaderNotes({.log = event.log}).log;
      fields.insert(log->parts.begin(), log->parts.end());
    }
    if (!event.log || !event.log->is_verbatim) {
      const observe::Result<eval::Value> reserved = reserved_.Make(event, "");
      const trace::Value record = reserved.ok() ? observe::ToTrace(reserved.value()) : trace::Value();
      fields.insert(record.fields().begin(), record.fields().end());
    }
    if (event.claims.size() == 1) fields.insert(event.claims[0].args.named.begin(), event.claims[0].args.named.end());
    return trace::Value::Record({fields.begin(), fields.end()});
  }

 private:
  observe::ValueReader names_{program::LogWords()};
  observe::EventValues reserved_{
      std::set<std::string>{"action", "args", "group", "hybrid_ns", "incarnation", "kind", "node", "operation",
                            "outcome", "reads", "seq", "true_ns", "updates", "versions", "wall_ns"},
      names_};
};

ListedFields OrderOf(const trace::Event& event, const std::string& file) {
  using trace::Value;
  ListedFields order;
  const std::string node = refine::NodeName(event.id, file);
  if (!node.empty()) order.emplace_back("node", Value::String(node));
  if (event.kind != trace::EventKind::kStep) order.emplace_back("kind", Value::String(std::string(NameOf(event.kind))));
  if (event.outcome) order.emplace_back("outcome", Value::String(std::string(NameOf(*event.outcome))));
  if (!event.group.empty()) order.emplace_back("group", Value::String(event.group));
  return order;
}

// Asks the rules about each step and each operation.
class RuleTrial {
 public:
  explicit RuleTrial(SpecSide& side) : side_(side) {
    side.mapping->UseUnknownLines(observe::Mapping::UnknownLineUse::kDescribeAll);
  }

  // Replaces a return by its whole operation.
  std::string Try(trace::Event& event, const refine::EventReference& where) {
    is_other_ = false;
    EventMapper& mapper = *side_.mapper;
    mapper.NoteOperation(event, where);
    if (event.kind == trace::EventKind::kCall) {
      calls_[event.operation] = event;
      return "";
    }
    auto call =
        event.kind == trace::EventKind::kReturn ? calls_.extract(event.operation) : decltype(calls_)::node_type();
    SelectEntity(event, where);
    if (call.empty()) return Describe(mapper.MapLine(event, where), where);
    trace::Event& effect = call.mapped();
    effect.kind = trace::EventKind::kStep;
    if (effect.claims.size() == 1 && event.claims.size() == 1 && event.outcome != trace::Outcome::kUnknown) {
      const ListedFields& results = event.claims[0].args.named;
      effect.claims[0].args.named.insert(effect.claims[0].args.named.end(), results.begin(), results.end());
    }
    const bool has_failed = event.outcome == trace::Outcome::kFailed;
    event = mapper.JoinOperation(std::move(effect));
    return has_failed ? "ignored" : DescribeOperation(event);
  }

  // Whether the line of the last Try is unknown.
  [[nodiscard]] bool is_other() const { return is_other_; }

  // Asks about the operations without a return.
  void Finish() {
    for (auto& [operation, call] : calls_) {
      call.kind = trace::EventKind::kStep;
      (void)DescribeOperation(side_.mapper->JoinOperation(std::move(call)));
    }
  }

 private:
  // The rules may differ between the keys of a line, and are asked about its first one.
  void SelectEntity(const trace::Event& event, const refine::EventReference& where) {
    observe::MappedEntities* const entities = side_.mapping->entities();
    if (entities == nullptr) return;
    observe::LineKeys keys;
    const bool has_keys = !event.claims.empty() && !side_.mapping->ReadKeys(event, {where.file, where.line}, keys);
    key_ = has_keys && !keys.is_all() && !keys.keys().empty() ? keys.keys().front() : "";
    entities->Select(key_);
  }

  [[nodiscard]] std::string DescribeOperation(const trace::Event& operation) {
    const trace::LogLine* const log = operation.log.get();
    return Describe(side_.mapper->MapOperation(operation), {.file = log != nullptr ? log->call_file : side_.c.trace,
                                                            .line = log != nullptr ? log->call_line : 0});
  }

  [[nodiscard]] std::string Describe(const EventMapper::Mapped& mapped, const refine::EventReference& where) {
    if (!mapped.ok()) return "error: " + mapped.error().message;
    is_other_ = mapped.value().is_unknown;
    if (is_other_) {
      side_.mapping->NoteIgnored(mapped.value(), where.file, where.line, false, where.index);
      return "error: " + std::string(observe::kOtherLineMessage);
    }
    if (mapped.value().event.claims.empty()) return "ignored";
    refine::EventReference claim;
    refine::DescribeClaim(*side_.loaded.program, side_.loaded.program->spec->name, mapped.value().event, claim);
    if (claim.action.empty()) return "taken";
    std::string arguments;
    for (const auto& [name, value] : claim.arguments)
      arguments.append(arguments.empty() ? "" : ", ").append(name).append(" = ").append(value);
    const std::string entity = is_sliced_ && !key_.empty() ? " for the entity " + key_ : "";
    return claim.action + (arguments.empty() ? "" : "(" + arguments + ")") + entity;
  }

  SpecSide& side_;
  bool is_sliced_ = slice::IsSliced(*side_.loaded.program);  // then the arguments have a placeholder for the key
  std::string key_;
  std::map<std::string, trace::Event> calls_;  // that have not returned
  bool is_other_ = false;
};

// `trial` may be null.
Listing ListStream(EventStream& events, RuleTrial* trial, const std::function<bool(const ListedLine&)>& visit) {
  EventRecord record;
  events.AllowReadingAhead();
  while (trace::Event* event = events.Next()) {
    const refine::EventReference& where = events.where();
    ListedLine line{
        .file = where.file, .line = where.line, .offset = where.offset, .order = OrderOf(*event, where.file)};
    if (event->log) line.prefix = event->log->prefix;
    // The lines of a group are one event, which stands at the last of them.
    const bool is_member = event->claims.empty() && event->log && event->log->is_verbatim;
    if (trial != nullptr && !is_member) {
      line.rules = trial->Try(*event, where);
      line.is_other = trial->is_other();
    }
    line.event = record.Of(is_member ? events.written().event : *event);
    if (!visit(line)) break;
  }
  Listing listing;
  if (trial != nullptr) trial->Finish();
  if (events.is_open()) listing.warnings = events.merged().Warnings();
  if (const std::optional<StreamError>& error = events.error()) {
    const trace::Error of_group{.kind = trace::ErrorKind::kMixedForms,
                                .place = {.file = error->where.file, .line = error->where.line},
                                .message = error->bad.message,
                                .hint = error->bad.hint};
    listing.error = error->cause.value_or(of_group).Render();
  }
  return listing;
}

trace::order::MergeOptions ReadingWithoutMapping(const std::string& path, const CheckOptions& options) {
  trace::order::MergeOptions reading = MergeOptionsOf(options);
  reading.lanes.reader.is_foreign = true;
  trace::order::MergeOptions verbatim = reading;
  verbatim.lanes.reader.is_verbatim = verbatim.lanes.is_file_order = true;
  if (trace::file::IsReadOnce(path)) return verbatim;
  const EventStream events(path, reading);
  const bool is_trace =
      events.is_open() && (std::ranges::any_of(events.merged().files(), &trace::order::FileFacts::has_header) ||
                           !EventStream(path, verbatim).is_open());
  return is_trace ? reading : verbatim;
}

}  // namespace

Listing ListLines(const std::string& path, const CheckOptions& options,
                  const std::function<bool(const ListedLine&)>& visit) {
  if (options.maps.empty()) {
    EventStream events(path, ReadingWithoutMapping(path, options));
    return ListStream(events, nullptr, visit);
  }
  TraceInput input(path, options);
  // A late line may show that a reserved field is the log's own, which changes the lines before it.
  for (bool may_learn = input.is_complete_file(); may_learn;) {
    TraceInput::Opened events = input.Open();
    if (events && !input.has_log_fields()) events->SkipToEnd();
    may_learn = input.LearnedOwnField();
  }
  TraceInput::Opened events = input.Open();
  if (!events) return {report::StoredCheckText(events.error()), {}};
  for (const std::string& file : input.spec_files()) {
    SpecSide side = input.LoadSide(file);
    if (!side.checker) return {report::StoredCheckText(side.c), {}};
    if (!side.mapper) continue;
    RuleTrial trial(side);
    Listing listing = ListStream(*events, &trial, visit);
    listing.error += RefusalOfUnknownLines(side);
    return listing;
  }
  return ListStream(*events, nullptr, visit);
}

void DescribeUnknownLines(EventStream& events, SpecSide& side) {
  side.mapping->SkipLogInit();
  RuleTrial trial(side);
  while (trace::Event* const event = events.Next()) {
    if (refine::TimeLimit::IsReached(side.search.budget.time_limit) || os::Interrupt::is_met()) return;
    (void)trial.Try(*event, events.where());
  }
  trial.Finish();
}

}  // namespace kelpie::driver
