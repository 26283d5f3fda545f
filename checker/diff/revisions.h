// Compares the verdicts that two revisions of a specification give the same traces.
//
//   Result<RevisionComparison> comparison = CompareRevisions({"old/S.tla", "S.tla"}, traces, options, 1);
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/diff/failure.h"
#include "checker/diff/rejection.h"
#include "checker/driver/trace_check.h"

namespace kelpie::diff {

struct RevisionVerdict {
  refine::Verdict verdict = refine::Verdict::kConforms;  // conforms, violates or inconclusive
  std::uint64_t event_count = 0;                         // of the trace, as far as it was checked
  std::optional<refine::EventReference> event;           // that is rejected
  std::optional<Rejection> rejection;
  std::string limit;  // why it is inconclusive
};

struct TraceVerdicts {
  enum class Change : std::uint8_t {
    kNewlyRejected,
    kNewlyAccepted,
    kOtherReason,  // both reject it, at different events or by different conjuncts
    kUnknown,      // a check is inconclusive
    kNone,
  };
  std::string trace;
  Change change = Change::kNone;
  std::array<RevisionVerdict, 2> sides;  // base, head
};

struct RevisionComparison {
  std::array<std::string, 2> spec_files;
  std::vector<TraceVerdicts> traces;  // by the kind of change, then in the given order
  std::vector<std::string> notes;     // the warnings of the checks

  [[nodiscard]] std::size_t CountOf(TraceVerdicts::Change change) const;
  [[nodiscard]] std::size_t changed_count() const;
};

// Each revision has the model file beside it; if the base has none, it has the head's. A mapping is replaced by the
// file of its name beside the revision, if there is one. A trace that one revision cannot check is a failure.
[[nodiscard]] Result<RevisionComparison> CompareRevisions(const std::array<std::string, 2>& spec_files,
                                                          const std::vector<std::string>& traces,
                                                          const driver::CheckOptions& options, std::size_t jobs);

}  // namespace kelpie::diff
