// The released form of DecodeRecord.
#pragma once

#include <string_view>

#include "trace/record/record_decode.h"

namespace kelpie::trace::record {

[[nodiscard]] inline Result<Event> DecodeRecord(std::string_view bytes, const Definitions& definitions) {
  Event event;
  if (Status decoded = DecodeRecord(bytes, definitions, event); !decoded.ok()) return decoded.TakeError();
  return event;
}

}  // namespace kelpie::trace::record
