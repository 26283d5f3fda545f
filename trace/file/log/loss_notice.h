// Recognizes the notices with which journald, syslog daemons and OpenTelemetry say that they have dropped something.
// Private to this library.
//
//   if (IsLossNotice("systemd-journald[1]: Suppressed 2 messages from lock.service")) warn();
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "trace/file/located_event.h"
#include "trace/file/log/field_list.h"

namespace kelpie::trace::file {

[[nodiscard]] bool IsLossNotice(std::string_view text);

// What an entry of the journal says is missing, as the message of a doubt.
[[nodiscard]] std::optional<std::string> FindJournalLoss(const FieldList& fields, const ReaderOptions& options);

}  // namespace kelpie::trace::file
