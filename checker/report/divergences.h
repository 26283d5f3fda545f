// What follows the first failure of a check: the causes of --keep-going.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/refine/recovery/recovery_counts.h"
#include "checker/report/entity_report.h"

namespace kelpie::report {

struct Divergences {
  static constexpr std::size_t kCausesMax = 500;
  enum class Scope : std::uint8_t {
    kNone,
    kOffered,  // the report only names --keep-going
    kAll,
  };

  Scope scope = Scope::kNone;
  bool has_one_order = true;
  // They count lines and have no keys. The first is the failure of a plain check; each example is a first line.
  std::vector<EntityCause> causes = {};
  std::vector<EntityFailure> findings = {};  // the first EntityReport::kFailuresMax
  refine::RecoveryCounts counts = {};
  std::optional<refine::RecoveryStop> stop = {};  // absent: the trace was read to its end
};

// Null if the check has not looked beyond its first failure.
[[nodiscard]] const Divergences* DivergencesOf(const CheckCase& c);
[[nodiscard]] bool IsFirstCauseAccepted(const CheckCase& c);
// The next three are empty if they have nothing to say.
[[nodiscard]] std::string DivergencesText(const CheckCase& c);
[[nodiscard]] std::string KeepGoingHint(const CheckCase& c);
// The headline of a check that fails only because it stopped: all causes that it has found are accepted.
[[nodiscard]] std::string StoppedSummary(const CheckCase& c);
// "Ship: paid = total is false (19 lines)"
[[nodiscard]] std::string DivergenceSummary(const EntityCause& cause);
// That, and the explanation of its first line.
[[nodiscard]] std::string DivergenceText(const EntityCause& cause);

}  // namespace kelpie::report
