// The doubts that the user accepts by their code (--accept-doubt). They stay in every report, and prevent no pass.
//
//   if (const std::string problem = CheckDoubtCode(code); !problem.empty()) ...
//   AcceptDoubts(codes, doubts);
//   if (PreventsPass(doubts, is_strict)) err << AcceptanceAdvice(doubts, is_strict) << "\n";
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

// Names the option with which these doubts pass. It repeats the codes that are accepted already, because the
// command line replaces the list of a project file. Requires: PreventsPass(doubts, is_strict).
[[nodiscard]] std::string AcceptanceAdvice(std::span<const Doubt> doubts, bool is_strict);

}  // namespace kelpie::trace
