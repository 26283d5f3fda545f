#include "trace/file/states/json_document.h"

#include <algorithm>

namespace kelpie::trace::file {

Place JsonDocument::PlaceAt(std::size_t position) {
  if (position < counted_) {
    counted_ = 0;
    line_number_ = 1;
  }
  const std::string_view passed = text_.substr(counted_, position - counted_);
  line_number_ += static_cast<std::uint64_t>(std::count(passed.begin(), passed.end(), '\n'));
  counted_ = position;
  return {.file = input_.path(), .line = line_number_, .column = 0, .offset = input_.offset() + position};
}

Error JsonDocument::ErrorOf(const JsonFailure& failure) const {
  const std::string_view before = text_.substr(0, failure.position);
  const std::size_t line_start = before.rfind('\n') == std::string_view::npos ? 0 : before.rfind('\n') + 1;
  return {.kind = failure.kind,
          .place = {.file = input_.path(),
                    .line = static_cast<std::uint64_t>(std::count(before.begin(), before.end(), '\n')) + 1,
                    .column = ColumnOf(text_.substr(line_start), failure.position - line_start),
                    .offset = input_.offset() + failure.position},
          .message = failure.at_end ? "the file ends inside its JSON text" : failure.message,
          .found = failure.at_end ? "end of file" : failure.found,
          .expected = failure.expected,
          .hint = failure.at_end ? kind_ + " is one JSON object, and is of no use in part" : failure.hint};
}

Status JsonDocument::Read() {
  while (!input_.at_end() && input_.data().size() <= bytes_max_) {
    Result<bool> more = input_.Ensure(input_.data().size() + 1);
    if (!more.ok()) return more.TakeError();
  }
  text_ = input_.data();
  input_.Count(&InputCounts::record_bytes, text_.size());
  if (text_.size() <= bytes_max_) return Status();
  return Error{.kind = ErrorKind::kTooLong,
               .place = {.file = input_.path()},
               .message = kind_ + " is longer than " + std::to_string(bytes_max_) + " bytes, the limit itf_bytes_max"};
}

}  // namespace kelpie::trace::file
