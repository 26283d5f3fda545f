// The doubts that a check gets beside its verdict. Both engines run one table of audits.
//
//   Audited audited{input, events, sides, side, side.c};
//   RunAudits(Engine::Kind::kByEntity, AuditStage::kModel, audited);
//
// An audit may reject the input or withdraw a violation, but it never makes a log conform.
#pragma once

#include <cstdint>
#include <optional>
#include <span>

#include "checker/driver/pass/order_evidence.h"
#include "checker/driver/reading/engine.h"

namespace kelpie::driver {

enum class AuditStage : std::uint8_t {
  kModel,  // the search has come to its end without an error
  kInput,  // the trace is read as far as it will be
};

struct Audited {
  const TraceInput& input;
  const EventStream& events;
  std::span<const SpecSide> sides;  // all of the check
  SpecSide& side;
  report::CheckCase& c;  // of that side; in kModel it is `side.c`
  // For kModel:
  std::optional<std::uint64_t> unfinished_count = {};  // the events that were checked, of a trace that goes on
  const OrderEvidence* order = nullptr;                // of a whole log
  // For kInput:
  bool has_seen_all = false;  // `events` has had every event of the run
  trace::Doubts of_reader = {};
  trace::Doubts of_lines = {};      // as EventMapper::Doubts
  bool has_pending_entity = false;  // for kInput
};

void RunAudits(Engine::Kind engine, AuditStage stage, Audited& audited);
// Runs kInput with the doubts of the stream and the side.
void AuditInputOfWholeLog(Audited& audited);

// For --assume-end. An incomplete last line may have done the pending work, unless the user accepts that doubt.
[[nodiscard]] bool HasCutOffLine(const trace::Doubts& of_reader, const CheckOptions& options);

}  // namespace kelpie::driver
