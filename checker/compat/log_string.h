// The released form of TextField.
#pragma once

#include <string>
#include <string_view>

#include "trace/file/json_write.h"
#include "trace/file/log/log_text.h"

namespace kelpie::trace::file {

// The text as a JSON string in UTF-8.
[[nodiscard]] inline std::string LogString(std::string_view text) {
  std::string valid;
  AppendAsUtf8(text, valid);
  return JsonString(valid);
}

}  // namespace kelpie::trace::file
