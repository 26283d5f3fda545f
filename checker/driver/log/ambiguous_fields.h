// The readings of a line in which a field has no single value (docs/logs.md, "Text and fields").
//
//   if (auto key = FindNeededAmbiguity(event, [&](const trace::Event& reading) { return WouldTake(reading); })) ...
//
// The reader gives such a field as `key#1`, `key#2` and so on, at any depth, and lists `key` in LogLine::differing.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "checker/driver/log/line_use.h"
#include "trace/value/audit_cap.h"
#include "trace/value/event.h"

namespace kelpie::driver {

// A key such that `is_taken` holds if the key has one of its values. It tries each key alone and all keys together,
// with their first 8 values, and at most 64 keys alone.
[[nodiscard]] std::optional<std::string> FindNeededAmbiguity(const trace::Event& line,
                                                             const std::function<bool(const trace::Event&)>& is_taken);
// The cap that has kept FindNeededAmbiguity from a value that the mapping may read, or null.
[[nodiscard]] const trace::AuditCap* FindCapOfAmbiguity(const trace::Event& line, const LineUse& use);

}  // namespace kelpie::driver
