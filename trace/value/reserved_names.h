// Names in events that have a meaning beyond the specification's own.
//
//   claim.action = WithStutter("Send");          // "[Send]_vars": a step of Send, or a stuttering step
//   if (auto action = WithoutStutter(claim.action)) ...
//
// No TLA+ identifier begins with `[`, so such a name is never that of an operator.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace kelpie::trace {

// Begins Header::run in the traces that `kelpie drive` saves.
inline constexpr std::string_view kDrivenRunPrefix = "kelpie.drive/";

// The claim "`action` or a stuttering step". An empty action is any step, and gives "[Next]_vars".
[[nodiscard]] inline std::string WithStutter(std::string_view action) {
  return std::string("[").append(action.empty() ? "Next" : action).append("]_vars");
}

// The action inside such a claim, empty for any step; nullopt for every other name. A view into `claimed`.
[[nodiscard]] inline std::optional<std::string_view> WithoutStutter(std::string_view claimed) {
  constexpr std::string_view kEnd = "]_vars";
  if (!claimed.starts_with('[') || !claimed.ends_with(kEnd)) return std::nullopt;
  const std::string_view action = claimed.substr(1, claimed.size() - 1 - kEnd.size());
  if (action.starts_with('[')) return std::nullopt;
  return action == "Next" ? std::string_view() : action;
}

// Quint (`mbt::actionTaken`) and Apalache (`__InLoop`) store their own notes among the variables of a state. Such a
// name is a variable only where the specification declares it.
[[nodiscard]] inline bool IsToolNote(std::string_view variable) {
  return variable.starts_with("mbt::") || variable.starts_with("__");
}

}  // namespace kelpie::trace
