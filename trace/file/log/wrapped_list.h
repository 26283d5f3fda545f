// Finds the records of an export that is one JSON object with one array of them. Private to this library.
//
//   FindWrappedList(R"({"events": [{"op": "lock"}], "count": 1})", options)->begin;   // 11
//
// An object of which the caller reads a field is a record itself, and so is an event of the trace format.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "trace/file/located_event.h"

namespace kelpie::trace::file {

struct WrappedList {
  std::size_t begin = 0;  // of the bracket
  std::size_t end = 0;    // behind the closing one
  bool has_next_page = false;
};

[[nodiscard]] std::optional<WrappedList> FindWrappedList(std::string_view object, const ReaderOptions& options);

}  // namespace kelpie::trace::file
