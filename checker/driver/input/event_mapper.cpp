#include "checker/driver/input/event_mapper.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>
#include <vector>

#include "checker/driver/log/ambiguous_fields.h"
#include "checker/driver/log/line_steps.h"
#include "checker/driver/log/other_readings.h"
#include "checker/observe/audit/unknown_kinds.h"
#include "trace/file/log/continued_lines.h"
#include "trace/file/log/table.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/event_names.h"
#include "trace/value/lookup.h"
#include "trace/value/printable.h"

namespace kelpie::driver {

namespace {

// An operation is reported at its call.
observe::LinePlace PlaceOfLine(const trace::Event& event, observe::LinePlace place) {
  if (event.log && event.log->call_line != 0) return {event.log->call_file, event.log->call_line};
  return place;
}

trace::Place DoubtPlaceOf(observe::LinePlace place) { return {.file = std::string(place.path), .line = place.line}; }

bool IsPartOfOperation(const trace::Event& event) {
  return event.kind == trace::EventKind::kCall || event.kind == trace::EventKind::kReturn;
}

// Whether the line of a log is a header of the trace format, with constants.
bool GivesConstants(const trace::Event& event) {
  const trace::Value* const header =
      event.log && event.claims.size() == 1 ? trace::FieldNamed(event.claims[0].args.named, "header") : nullptr;
  const trace::Value* const format = header != nullptr ? trace::FieldNamed(header->fields(), "format") : nullptr;
  return format != nullptr && format->text().starts_with("kelpie.trace/") &&
         trace::FieldNamed(header->fields(), "constants") != nullptr;
}

bool BeginsXml(const trace::Event& event) {
  if (!event.log || event.claims.size() != 1) return false;
  const trace::Value* text = trace::FieldNamed(event.claims[0].args.named, "text");
  if (text == nullptr) text = trace::FieldNamed(event.log->parts, "text");
  return text != nullptr && text->text().starts_with("<?xml ");
}

}  // namespace

EventMapper::Mapped EventMapper::MapLine(const trace::Event& event, const refine::EventReference& where) {
  using Kind = trace::EventKind;
  const bool is_kept_back = event.kind == Kind::kMark || event.kind == Kind::kEnd || event.kind == Kind::kLost;
  if (is_kept_back && !event.claims.empty() && !withheld_) NoteIfWithheld(event, where);
  return Map(event, {where.file, where.line});
}

trace::Doubts EventMapper::Doubts() const {
  trace::Doubts doubts;
  if (const auto& first = withheld_ || has_taken_ ? withheld_ : other_notation_) doubts.emplace_back(*first);
  for (trace::Doubt& doubt : line_doubts_.OfContinuedLines()) doubts.push_back(std::move(doubt));
  return doubts;
}

void EventMapper::Rewind() {
  operations_ = OperationFields(use_);
  mapping_->ignored().clear();
  mapping_->unknown_kinds().ResetCounts();
  last_tie_.reset();
}

EventMapper::Mapped EventMapper::Map(const trace::Event& event, observe::LinePlace place) {
  place = PlaceOfLine(event, place);
  if (trace::file::HasReaderNotes(event)) [[unlikely]]
    return MapNoted(event, place);
  if (const auto without_text = use_.may_notice_text() ? WithoutLineText(event) : std::nullopt) {
    if (!use_.MayRead("text") || WouldTake(*without_text, place)) return Map(*without_text, place);
  }
  Mapped mapped = Translate(event, place);
  if (!has_taken_) [[unlikely]] {
    has_taken_ = !mapped.ok() || !mapped.value().event.claims.empty() || IsPartOfOperation(event);
    if (!has_taken_) NoteIfOtherNotation(event, place);
    if (!has_taken_ && !withheld_ && !mapped.value().is_declared && !use_.MayRead("header") && GivesConstants(event)) {
      withheld_ = {trace::DoubtKind::kUnreadPart, DoubtPlaceOf(place),
                   "under LogFields a header is a line like any other, so its constants were not used; give them by "
                   "--constant or from LogLines[1], and describe the line in IgnoredLines"};
    }
  }
  if (mapped.ok() && mapped.value().terms.is_mapped) line_doubts_.NoteTaken();
  if (event.log) RejectIfMisread(event, place, mapped);
  return mapped;
}

void EventMapper::RejectIfMisread(const trace::Event& event, observe::LinePlace place, Mapped& mapped) {
  const auto reject = [&](std::string message, std::string hint) {
    mapped = Reject(std::move(message), std::move(hint));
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
    const bool is_open = !withheld_ && mapped.ok() && !mapped.value().is_declared;
    if (const trace::AuditCap* const cap = is_open ? FindCapOfAmbiguity(event, use_) : nullptr) {
      trace::Doubt doubt = cap->DoubtAt(DoubtPlaceOf(place));
      doubt.message += "; describe such lines in IgnoredLines";
      withheld_ = std::move(doubt);
    }
  }
  if (const auto field = is_taken ? std::nullopt : FindReadDifference(event, place)) {
    return reject("a rule reads the field `" + *field + "`, on which the call and the return of this operation differ",
                  "read event.call." + *field + " or event.return." + *field);
  }
}

EventMapper::Mapped EventMapper::MapNoted(const trace::Event& event, observe::LinePlace place) {
  using Cause = trace::file::InnerLines::Cause;
  const trace::file::Continuation continuation = trace::file::ContinuationOf(event);
  const trace::Event line = trace::file::WithoutReaderNotes(event);
  if (mapping_->refuses_other_lines() &&
      trace::FieldNamed(event.log->parts, trace::file::TraceMargins::kNote) != nullptr && !IsPartOfOperation(line) &&
      !WouldTake(line, place))
    return mapping_->TranslateContinuation(line, place);
  Mapped mapped = continuation.is_record() ? Map(line, place) : MapContinuation(event, place);
  if (!mapped.ok()) return mapped;
  const auto doubt = trace::file::ReaderDoubtOf(event);
  if (doubt && mapped.value().is_declared) line_doubts_.NoteDeclared(*doubt, DoubtPlaceOf(place));
  // Its declaration would also silence that doubt.
  if (doubt && mapped.value().is_unknown) mapping_->SuspectUnknownLine("it is damaged");
  if (!continuation.is_record()) return mapped;
  const OtherReadings readings(use_, [&](const trace::Event& reading) { return Try(reading, place); });
  if (continuation.role != trace::file::Continuation::Role::kRecord && mapped.value().terms.is_mapped)
    line_doubts_.NoteUnprefixed(line_doubts_.has_unprefixed_step() || readings.IsTaken(line), DoubtPlaceOf(place));
  // The notes of an operation are those of its call, which was asked about them.
  if (event.log->call_line != 0) return mapped;
  if (const auto tie = trace::file::TimeTieOf(event); tie && !mapped.value().event.claims.empty()) {
    if (last_tie_ && last_tie_->first == tie->time && last_tie_->second != tie->logger && !withheld_) {
      withheld_ = {trace::DoubtKind::kEqualTimes, DoubtPlaceOf(place),
                   "records of two loggers in this batch have the same time, so their order is not known"};
    }
    last_tie_ = {tie->time, tie->logger};
  }
  const std::optional<trace::file::InnerLines> inner = trace::file::InnerLinesOf(event);
  if (!inner || !readings.IsMisread(line, *inner)) return mapped;
  const std::string message =
      DescribeInnerLines(inner->cause) + std::string(", and a rule would take a part by itself");
  if (!IsPartOfOperation(line) && (inner->cause == Cause::kSecondBeginning || inner->cause == Cause::kRepeatedKeys))
    return Reject(message, "two writers may have shared the file; put each event on a line of its own");
  if (withheld_) return mapped;
  if (inner->cause == Cause::kSpanEvents) {
    withheld_ = {trace::DoubtKind::kUnreadPart, DoubtPlaceOf(place),
                 message + "; export them as log records, or let a rule read event.events"};
  } else {
    withheld_ = {trace::DoubtKind::kJoinedLines, DoubtPlaceOf(place), message};
  }
  return mapped;
}

EventMapper::Mapped EventMapper::MapContinuation(const trace::Event& event, observe::LinePlace place) {
  const trace::file::Continuation continuation = trace::file::ContinuationOf(event);
  const trace::Event line = trace::file::WithoutReaderNotes(event);
  const OtherReadings readings(use_, [&](const trace::Event& reading) { return Try(reading, place); });
  if (!continuation.is_indented && readings.TakesException(line)) return Map(line, place);
  // The text of an exception differs from run to run, so it needs no more declaration than the indented frames do.
  Mapped mapped = mapping_->TranslateContinuation(line, place);
  if (!mapped.ok()) return mapped;
  const std::optional<trace::file::InnerLines> inner = trace::file::InnerLinesOf(event);
  const bool is_wanted = inner && !mapped.value().is_declared && readings.TakesOneOf(line, *inner);
  line_doubts_.NoteContinuation(continuation.role, is_wanted, DoubtPlaceOf(place));
  return mapped;
}

EventMapper::Mapped EventMapper::Translate(const trace::Event& event, observe::LinePlace place) {
  if ((event.claims.size() > 1 || IsPartOfOperation(event)) && HasOnlyOtherClaims(event)) [[unlikely]] {
    if (event.kind == trace::EventKind::kStep) return TranslateSteps(event, place);
    if (!withheld_) NoteIfClaimWithheld(event, place);
  }
  for (const trace::Claim& claim : event.claims) {
    if (!claim.steps.empty()) [[unlikely]]
      return TranslateSteps(event, place);
  }
  return mapping_->Translate(event, place);
}

EventMapper::Mapped EventMapper::TranslateSteps(const trace::Event& event, observe::LinePlace place) {
  const auto may_read = [this](const char* field) { return use_.MayRead(field); };
  const std::vector<trace::Event> steps = PartsOf(event);
  const auto has_read_argument = [this](const trace::Claim& step) {
    return std::ranges::any_of(step.args.named, [this](const auto& field) { return use_.MayRead(field.first); });
  };
  const bool reads_steps =
      std::ranges::any_of(std::array{"action", "args", "reads", "updates"}, may_read) ||
      std::ranges::any_of(observe::ClaimOfLine(event, "").steps, has_read_argument) ||
      (event.claims.size() > 1 && HasOnlyOtherClaims(event) &&
       std::ranges::any_of(steps, [&](const trace::Event& part) { return has_read_argument(part.claims[0]); }));
  if (event.kind != trace::EventKind::kStep || steps.empty() || !reads_steps) return mapping_->Translate(event, place);
  // A claim that names the specification needs no rule.
  const std::optional<observe::SaidEvent> whole = Try(event, place);
  if (whole && !whole->terms.is_mapped) return mapping_->Translate(event, place);
  std::size_t taken_count = 0;
  bool are_plain = true;
  for (const trace::Event& step : steps) {
    const std::optional<observe::SaidEvent> said = Try(step, place);
    taken_count += said ? 1 : 0;
    are_plain = are_plain && (!said || IsPlainStep(*said));
  }
  if (whole && taken_count == 0) return mapping_->Translate(event, place);
  if (taken_count > 1 && !are_plain) mapping_->KeepBranches();
  std::vector<observe::SaidEvent> taken;
  std::optional<observe::SaidEvent> ignored;
  bool has_unknown = false;
  for (const trace::Event& step : steps) {
    Mapped mapped = mapping_->Translate(step, place);
    if (!mapped.ok()) return mapped;
    observe::SaidEvent& said = mapped.value();
    has_unknown = has_unknown || said.is_unknown;
    if (said.excluded_by.is_known() && taken_count > 0 && !withheld_) {
      withheld_ = {trace::DoubtKind::kExcludedLine, DoubtPlaceOf(place),
                   "an inner condition of a rule excludes an element of the `steps` of this line"};
    }
    if (!said.event.claims.empty() && !said.terms.is_mapped)
      return Reject("rules take this line, but not each of its `steps`, which name the specification",
                    "give each step a rule");
    if (!said.event.claims.empty()) {
      taken.push_back(std::move(said));
    } else if (!ignored || said.excluded_by.is_known()) {
      ignored = std::move(said);
    }
  }
  std::optional<observe::SaidEvent> joined = taken.empty() ? std::move(ignored) : JoinSteps(std::move(taken));
  if (joined) joined->is_unknown = has_unknown;
  if (joined) return std::move(*joined);
  return Reject("more than 10,000 branches take the `steps` of this line", "write the steps as events of their own");
}

bool EventMapper::HasOnlyOtherClaims(const trace::Event& event) const {
  const auto is_other = [this](const trace::Claim& claim) { return !claim.spec.empty() && claim.spec != spec_; };
  return !event.claims.empty() && std::ranges::all_of(event.claims, is_other);
}

std::vector<trace::Event> EventMapper::PartsOf(const trace::Event& event) const {
  if (!HasOnlyOtherClaims(event)) return StepsOf(event);
  std::vector<trace::Event> parts;
  for (const trace::Claim& claim : event.claims) {
    trace::Event single = event;
    single.claims = {claim};
    if (claim.steps.empty()) {
      parts.push_back(std::move(single));
    } else {
      std::ranges::move(StepsOf(single), std::back_inserter(parts));
    }
  }
  return parts;
}

// The rules get such claims only of a step.
void EventMapper::NoteIfClaimWithheld(const trace::Event& event, observe::LinePlace place) {
  for (trace::Event& part : PartsOf(event)) {
    part.kind = trace::EventKind::kStep;
    if (!WouldTake(part, place)) continue;
    withheld_ = {trace::DoubtKind::kUncheckedClaim, DoubtPlaceOf(place),
                 "a rule would take the claim for " + trace::QuotedString(part.claims[0].spec) +
                     ", but the mapping gets it of an event of kind `" + std::string(trace::NameOf(event.kind)) +
                     "` only if it is the one claim and has no `spec`"};
    return;
  }
}

eval::EvalError EventMapper::Reject(std::string message, std::string hint) const {
  return {eval::ErrorKind::kOutsideDomain, std::move(message), mapping_->span(), std::move(hint), {}};
}

void EventMapper::NoteIfOtherNotation(const trace::Event& event, observe::LinePlace place) {
  const bool is_text = event.log && event.log->is_text;
  if (std::exchange(has_only_text_, has_only_text_ && is_text) && !is_text && lacks_header_) other_notation_.reset();
  if (other_notation_) return;
  if (BeginsXml(event)) {
    other_notation_ = {trace::DoubtKind::kUnreadPart, DoubtPlaceOf(place),
                       "this file is XML, which is read only as lines of text; export it as CSV or JSON lines"};
    return;
  }
  lacks_header_ = has_only_text_ && !use_.MayRead("text") && trace::file::IsTableName(place.path);
  if (lacks_header_) {
    other_notation_ = {trace::DoubtKind::kUnreadPart, DoubtPlaceOf(place),
                       "this table seems to have no header, so its rows were read as text; put a row with the names "
                       "of the columns above it"};
    return;
  }
  const OtherReadings readings(use_, [&](const trace::Event& reading) { return Try(reading, place); });
  if (const std::optional<std::string> example = readings.FindOtherNotation(event)) {
    other_notation_ = {trace::DoubtKind::kUnreadPart, DoubtPlaceOf(place),
                       "this line has its fields inside a string, or in a notation that is not read: `" + *example +
                           "`; convert it to JSON or to key=value with blanks between (for example with `jq -r` or "
                           "`sed`), or read it with Captures"};
  }
}

void EventMapper::NoteIfWithheld(const trace::Event& event, const refine::EventReference& where) {
  trace::Event step = event;
  step.kind = trace::EventKind::kStep;
  if (!WouldTake(step, PlaceOfLine(event, {where.file, where.line}))) return;
  withheld_ = {trace::DoubtKind::kWithheldLine,
               {.file = where.file, .line = where.line},
               "a rule would take this line, but its `kind` is \"" + std::string(trace::NameOf(event.kind)) +
                   "\", so it was not checked"};
}

std::optional<EventMapper::Mapped> EventMapper::TranslateOnTrial(const trace::Event& event, observe::LinePlace place) {
  if (!trial_mapping_) trial_mapping_ = bind_();
  if (!trial_mapping_) return std::nullopt;
  trial_mapping_->SkipLogInit();
  trial_mapping_->UseUnknownLines(observe::Mapping::UnknownLineUse::kCount);
  return trial_mapping_->Translate(event, place);
}

std::optional<observe::SaidEvent> EventMapper::Try(const trace::Event& event, observe::LinePlace place) {
  std::optional<Mapped> mapped = TranslateOnTrial(event, place);
  if (!mapped || !mapped->ok() || mapped->value().event.claims.empty()) return std::nullopt;
  return std::move(mapped->value());
}

bool EventMapper::IsStep(const trace::file::LocatedEvent& line) {
  if (line.event.kind != trace::EventKind::kStep) return IsPartOfOperation(line.event);
  if (!trace::file::ContinuationOf(line.event).is_record()) return false;
  const trace::Event event = trace::file::WithoutReaderNotes(line.event);
  const std::optional<Mapped> mapped = TranslateOnTrial(event, {line.file, line.line});
  if (!mapped || !mapped->ok() || !mapped->value().event.claims.empty()) return true;
  const auto without_text = use_.may_notice_text() ? WithoutLineText(event) : std::nullopt;
  return without_text && WouldTake(*without_text, {line.file, line.line});
}

bool EventMapper::WouldTake(const trace::Event& event, observe::LinePlace place) {
  return Try(event, place).has_value();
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
