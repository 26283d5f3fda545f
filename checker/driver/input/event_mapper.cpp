#include "checker/driver/input/event_mapper.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "checker/driver/log/ambiguous_fields.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/event_names.h"
#include "trace/value/printable.h"

namespace kelpie::driver {

namespace {

// An operation is reported at its call.
observe::LinePlace PlaceOfLine(const trace::Event& event, observe::LinePlace place) {
  if (event.log && event.log->call_line != 0) return {event.log->call_file, event.log->call_line};
  return place;
}

}  // namespace

EventMapper::Mapped EventMapper::MapLine(const trace::Event& event, const refine::EventReference& where) {
  using Kind = trace::EventKind;
  const bool is_kept_back = event.kind == Kind::kMark || event.kind == Kind::kEnd || event.kind == Kind::kLost;
  if (is_kept_back && !event.claims.empty() && !withheld_) NoteIfWithheld(event, where);
  return Map(event, {where.file, where.line});
}

void EventMapper::Rewind() {
  operations_ = OperationFields(use_);
  mapping_->ignored().clear();
}

EventMapper::Mapped EventMapper::Map(const trace::Event& event, observe::LinePlace place) {
  place = PlaceOfLine(event, place);
  if (const auto without_text = use_.may_notice_text() ? WithoutLineText(event) : std::nullopt) {
    if (!use_.MayRead("text") || WouldTake(*without_text, place)) return Map(*without_text, place);
  }
  Mapped mapped = mapping_->Translate(event, place);
  if (!event.log) return mapped;
  const auto reject = [this](std::string message, std::string hint) {
    return eval::EvalError{eval::ErrorKind::kOutsideDomain, std::move(message), mapping_->span(), std::move(hint), {}};
  };
  const bool is_taken = mapped.ok() && !mapped.value().event.claims.empty();
  if (is_taken && !event.log->lack.empty())
    return reject("a rule takes this line, but " + event.log->lack, "change LogFields, or let no rule take such lines");
  if (!is_taken && !event.log->differing.empty()) {
    const auto would_take = [&](const trace::Event& reading) { return WouldTake(reading, place); };
    if (const auto key = FindNeededAmbiguity(event, would_take)) {
      return reject("a rule needs the field " + trace::QuotedString(*key) +
                        ", which has no single value: this line repeats it with another value, or is damaged",
                    "correct the line, or let a rule read event[" + trace::QuotedString(*key + "#1") +
                        "]; `kelpie lines` shows the fields");
    }
  }
  if (const auto field = is_taken ? std::nullopt : FindReadDifference(event, place)) {
    return reject("a rule reads the field `" + *field + "`, on which the call and the return of this operation differ",
                  "read event.call." + *field + " or event.return." + *field);
  }
  return mapped;
}

void EventMapper::NoteIfWithheld(const trace::Event& event, const refine::EventReference& where) {
  trace::Event step = event;
  step.kind = trace::EventKind::kStep;
  if (!WouldTake(step, PlaceOfLine(event, {where.file, where.line}))) return;
  withheld_ = {trace::DoubtKind::kWithheldLine,
               {.file = where.file, .line = where.line},
               "a rule would take this line, but its `kind` is \"" + std::string(trace::NameOf(event.kind)) +
                   "\", so it was not checked; if the field is the log's own, define LogFields in the mapping"};
}

bool EventMapper::WouldTake(const trace::Event& event, observe::LinePlace place) {
  if (!trial_mapping_) trial_mapping_ = bind_();
  if (!trial_mapping_) return false;
  trial_mapping_->SkipLogInit();
  const Mapped mapped = trial_mapping_->Translate(event, place);
  return mapped.ok() && !mapped.value().event.claims.empty();
}

std::optional<std::string> EventMapper::FindReadDifference(const trace::Event& operation, observe::LinePlace place) {
  const std::vector<std::string>& differing = operation.log->differing;
  const auto would_take = [&](const trace::Value& end, std::size_t count) {
    trace::Event filled = operation;
    for (const trace::Value::Field& field : end.fields()) {
      const auto found = std::find(differing.begin(), differing.end(), field.first);
      if (static_cast<std::size_t>(found - differing.begin()) < count) filled.claims[0].args.named.push_back(field);
    }
    return WouldTake(filled, place);
  };
  for (std::size_t count = 1; count <= differing.size(); ++count) {
    for (const auto& [name, end] : operation.log->parts) {
      if (would_take(end, count)) return differing[count - 1];
    }
  }
  return std::nullopt;
}

}  // namespace kelpie::driver
