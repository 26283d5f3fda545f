// Runs one step of an actor type and enforces the interface's rules. Nodes call types only through these functions.
//
//   Step step = Execute(*type, state, "deposit 5");
//
// A step that throws, exceeds a limit, names an undeclared tool or changes anything on a read-only message is rejected.
// A rejected step keeps the state, has no intent, and its reply is kErrorPrefix followed by the reason.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "impl/actors/actor_type.h"

namespace kelpie::actors {

inline constexpr std::size_t kStateBytesMax = std::size_t{256} * 1024;
// Applies to a message, a reply, and a tool's argument and value.
inline constexpr std::size_t kMessageBytesMax = std::size_t{16} * 1024;
inline constexpr std::string_view kErrorPrefix = "error: ";

[[nodiscard]] Step Execute(const ActorType& type, std::string_view state, std::string_view message);
[[nodiscard]] Step Resume(const ActorType& type, std::string_view state, const ToolResult& result);

// Returns nothing if the type does not declare the tool.
[[nodiscard]] std::optional<ToolClass> ClassOf(const ActorType& type, std::string_view tool);

}  // namespace kelpie::actors
