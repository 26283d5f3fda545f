// The doubts that the user accepts by their code (--accept-doubt). They stay in every report, and pass --strict.
//
//   if (const std::string problem = CheckDoubtCode(code); !problem.empty()) ...
//   AcceptDoubts(codes, doubts);
//   if (is_strict && FailsStrict(doubts)) err << AcceptanceAdvice(doubts) << "\n";
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "trace/value/doubt.h"

namespace kelpie::trace {

// Empty if a kind of doubt has this code. Otherwise a message that names the nearest code.
[[nodiscard]] std::string CheckDoubtCode(std::string_view code);

[[nodiscard]] bool IsAccepted(std::span<const std::string> codes, std::string_view code);

void AcceptDoubts(std::span<const std::string> codes, std::span<Doubt> doubts);

// Names the option with which these doubts pass --strict. It repeats the codes that are accepted already, because the
// command line replaces the list of a project file. Requires: FailsStrict(doubts).
[[nodiscard]] std::string AcceptanceAdvice(std::span<const Doubt> doubts);

}  // namespace kelpie::trace
