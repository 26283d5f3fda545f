// Translates the events of an EventStream by one specification's mapping.
//
//   mapper.NoteOperation(*event, events.where());     // only where calls and returns are joined
//   eval::Result<observe::SaidEvent> mapped = mapper.MapLine(*event, events.where());
//
// Beside what the rules do, it rejects a line that a rule would read wrongly, and notices a line that its `kind` or
// its reader keeps from the rules. The rules get each element of `steps` by itself, and each of several claims
// for other specifications.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "checker/driver/log/line_doubts.h"
#include "checker/driver/log/line_use.h"
#include "checker/driver/log/operation_fields.h"
#include "checker/observe/mapping.h"
#include "checker/refine/verdict.h"
#include "trace/file/located_event.h"
#include "trace/file/read_warning.h"

namespace kelpie::driver {

class EventMapper {
 public:
  using Mapped = eval::Result<observe::SaidEvent>;
  // Binds another copy of the mapping, for trial translations that must not be counted. It may return null.
  using Bind = std::function<std::unique_ptr<observe::Mapping>()>;

  // `mapping` outlives the object.
  // `spec`: the name by which claims address the specification directly.
  EventMapper(observe::Mapping& mapping, Bind bind, std::string spec = {})
      : mapping_(&mapping), bind_(std::move(bind)), spec_(std::move(spec)) {}

  [[nodiscard]] Mapped MapLine(const trace::Event& event, const refine::EventReference& where);

  // Call this with each event before MapLine. It removes from a return the fields that its call has.
  void NoteOperation(trace::Event& event, const refine::EventReference& where) {
    operations_.Note(event, where.file, where.line);
  }
  // The step that a call and its return stand for, with the fields of both.
  [[nodiscard]] trace::Event JoinOperation(trace::Event effect) const {
    return operations_.Complete(std::move(effect));
  }
  // Requires: `operation` comes from JoinOperation.
  [[nodiscard]] Mapped MapOperation(const trace::Event& operation) { return Map(operation, {}); }
  // Forgets the open operations and the ignored lines, for another pass over the trace.
  void Rewind();

  // Whether the line is part of an operation, or a rule takes it or fails on it. Nothing is counted.
  [[nodiscard]] bool IsStep(const trace::file::LocatedEvent& line);

  [[nodiscard]] const LineUse& use() const { return use_; }
  // The first lines that a rule would have taken, or taken otherwise, but for their `kind` or the way they were read.
  [[nodiscard]] trace::Doubts Doubts() const;
  [[nodiscard]] const LineDoubts& line_doubts() const { return line_doubts_; }

 private:
  [[nodiscard]] Mapped Map(const trace::Event& event, observe::LinePlace place);
  // The event has notes of its reader (trace/file/log/inner_lines.h).
  [[nodiscard]] Mapped MapNoted(const trace::Event& event, observe::LinePlace place);
  [[nodiscard]] Mapped MapContinuation(const trace::Event& event, observe::LinePlace place);
  void RejectIfMisread(const trace::Event& event, observe::LinePlace place, Mapped& mapped);
  [[nodiscard]] Mapped Translate(const trace::Event& event, observe::LinePlace place);
  [[nodiscard]] Mapped TranslateSteps(const trace::Event& event, observe::LinePlace place);
  [[nodiscard]] bool HasOnlyOtherClaims(const trace::Event& event) const;
  // The elements of the line's `steps`, or its claims if all are for other specifications, as events.
  [[nodiscard]] std::vector<trace::Event> PartsOf(const trace::Event& event) const;
  void NoteIfClaimWithheld(const trace::Event& event, observe::LinePlace place);
  [[nodiscard]] eval::EvalError Reject(std::string message, std::string hint) const;
  void NoteIfOtherNotation(const trace::Event& event, observe::LinePlace place);
  // Nothing if the mapping cannot be bound again.
  [[nodiscard]] std::optional<Mapped> TranslateOnTrial(const trace::Event& event, observe::LinePlace place);
  // Nothing if no rule takes the event.
  [[nodiscard]] std::optional<observe::SaidEvent> Try(const trace::Event& event, observe::LinePlace place);
  void NoteIfWithheld(const trace::Event& event, const refine::EventReference& where);
  [[nodiscard]] bool WouldTake(const trace::Event& event, observe::LinePlace place);
  // The first field that differs between call and return, and without which no rule takes the operation.
  [[nodiscard]] std::optional<std::string> FindReadDifference(const trace::Event& operation, observe::LinePlace place);

  observe::Mapping* mapping_;
  Bind bind_;
  std::string spec_;
  LineUse use_{*mapping_->module()->spec};
  std::unique_ptr<observe::Mapping> trial_mapping_;  // bound when it is first needed
  OperationFields operations_{use_};
  std::optional<trace::file::ReadWarning> withheld_;
  std::optional<trace::file::ReadWarning> other_notation_;  // it explains why no rule takes any line
  LineDoubts line_doubts_;
  bool has_taken_ = false;
  bool has_only_text_ = true;                                      // before a line is taken
  bool lacks_header_ = false;                                      // `other_notation_` says so
  std::optional<std::pair<std::int64_t, std::int64_t>> last_tie_;  // its time and logger, of a line that was taken
};

}  // namespace kelpie::driver
