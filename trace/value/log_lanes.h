// The nodes into which a reader divides one log by itself: `gate`, `gate#2` and so on, where its stamps go back.
//
//   NoteEndOfLanes("gate", log);               // the reader, on an `end` line
//   if (EndsLane(event, "gate#2")) ...
//
// Their names alone do not show that, since a line may name any node. The note travels in LogLine::own_fields.
#pragma once

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>

#include "trace/value/event.h"

namespace kelpie::trace {

inline constexpr std::string_view kEndOfLanesNote = "#ends ";

// `lane` counts from 0.
[[nodiscard]] inline std::string LaneSuffix(std::size_t lane) {
  return lane == 0 ? "" : "#" + std::to_string(lane + 1);
}

// Requires for a right answer: the reader has named the node.
[[nodiscard]] inline std::string_view WithoutLane(std::string_view node) {
  const std::size_t mark = node.find_last_not_of("0123456789");
  return mark != std::string_view::npos && mark + 1 < node.size() && node[mark] == '#' ? node.substr(0, mark) : node;
}

// Between a node that the lines name and the suffix of its further lanes, because another node may be named `gate#2`.
inline constexpr std::string_view kLateLanes = "@late";

// The node that the lines of a lane name, or the lane if they name none.
[[nodiscard]] inline std::string_view NamedNodeOf(std::string_view lane) {
  const std::string_view first = WithoutLane(lane);
  return first.ends_with(kLateLanes) ? first.substr(0, first.size() - kLateLanes.size()) : lane;
}

inline void NoteEndOfLanes(const std::string& first_lane, LogLine& line) {
  line.own_fields.push_back(std::string(kEndOfLanesNote) + first_lane);
}

[[nodiscard]] inline bool EndsLanes(const Event& event) {
  const auto is_note = [](const std::string& field) { return field.starts_with(kEndOfLanesNote); };
  return event.kind == EventKind::kEnd && event.log && std::ranges::any_of(event.log->own_fields, is_note);
}

[[nodiscard]] inline bool EndsLane(const Event& event, const std::string& node) {
  if (!EndsLanes(event)) return false;
  const auto has_note = [&](const std::string& first_lane) {
    return std::ranges::count(event.log->own_fields, std::string(kEndOfLanesNote) + first_lane) > 0;
  };
  return has_note(node) || has_note(std::string(WithoutLane(node)));
}

}  // namespace kelpie::trace
