#include "trace/file/log/ignored_lines.h"

#include <algorithm>
#include <utility>

#include "trace/file/log/step_lines.h"

namespace kelpie::trace::file {

IgnoredLines::IgnoredLines(const std::vector<Log>& logs, IsStep is_step) : is_step_(std::move(is_step)) {
  constexpr std::size_t kBufferBytes = 16U << 10U;
  for (const Log& log : logs) {
    const std::vector<std::string>& later = log.options.log.later_parts;
    for (std::size_t i = 0; i <= later.size(); ++i) files_[i == 0 ? log.path : later[i - 1]] = {cursors_.size(), i};
    cursors_.emplace_back(Cursor{log}).log.options.buffer_bytes = std::min(log.options.buffer_bytes, kBufferBytes);
  }
}

bool IgnoredLines::Contains(const std::string& file, std::uint64_t line) {
  const auto found = files_.find(file);
  if (found == files_.end()) return false;
  const std::vector<bool>& ignored = found->second.ignored;
  Cursor& cursor = cursors_[found->second.cursor];
  // A further record on the same line may still be a step.
  const auto is_open = [&] { return line + 1 > ignored.size() || (line + 1 == ignored.size() && ignored.back()); };
  while (!cursor.has_ended && cursor.part <= found->second.part && is_open()) ReadRecord(cursor);
  return line < ignored.size() ? ignored[line] : ignored.back() && cursor.reader.has_value();
}

void IgnoredLines::ReadRecord(Cursor& cursor) {
  if (!cursor.reader) {
    Result<TraceReader> opened = TraceReader::Open(cursor.log.path, cursor.log.options);
    if (opened.ok()) cursor.reader.emplace(std::move(*opened));
  }
  const Result<bool> more = cursor.reader ? cursor.reader->Next(record_) : Result<bool>(false);
  const auto file = more.ok() && *more ? files_.find(record_.file) : files_.end();
  cursor.has_ended = file == files_.end();
  if (!more.ok()) cursor.reader.reset();
  if (cursor.has_ended) return;
  cursor.part = file->second.part;
  std::vector<bool>& ignored = file->second.ignored;
  if (record_.line >= ignored.size()) {
    const bool is_last_ignored = ignored.back();
    ignored.resize(record_.line, is_last_ignored);
    ignored.push_back(true);
  }
  if (!IsIgnoredLine(record_, is_step_)) ignored[record_.line] = false;
}

}  // namespace kelpie::trace::file
