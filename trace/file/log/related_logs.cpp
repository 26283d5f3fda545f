#include "trace/file/log/related_logs.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <string_view>
#include <utility>

#include "trace/file/log/log_parts.h"

namespace kelpie::trace::file {

namespace {

// The lines of a log's parts as they are written. A very long line comes in pieces.
class RawLines {
 public:
  explicit RawLines(const Log& log) : parts_(log.options.log.later_parts), file_(log.path, std::ios::binary) {
    Advance();
  }

  // Empty at the end.
  [[nodiscard]] const std::string& line() const { return line_; }

  void Advance() {
    constexpr std::size_t kPieceBytes = 4096;
    std::array<char, kPieceBytes> piece;  // NOLINT(cppcoreguidelines-pro-type-member-init): getline fills it
    for (line_.clear(); line_.empty();) {
      file_.getline(piece.data(), piece.size());
      if (file_.gcount() > 0) {
        // A whole line counts its end, which is not stored. Compressed files have zero bytes.
        line_.assign(piece.data(), static_cast<std::size_t>(file_.gcount()) - (file_.good() ? 1 : 0));
        file_.clear();
      } else if (next_part_ < parts_.size()) {
        file_ = std::ifstream(parts_[next_part_++], std::ios::binary);
      } else {
        return;
      }
    }
  }

 private:
  std::vector<std::string> parts_;
  std::size_t next_part_ = 0;
  std::ifstream file_;
  std::string line_;
};

std::uintmax_t BytesOfLog(const Log& log) {
  std::uintmax_t bytes = 0;
  const auto add = [&bytes](const std::string& part) {
    std::error_code error;
    const std::uintmax_t size = std::filesystem::file_size(part, error);
    bytes += error ? 0 : size;
  };
  add(log.path);
  std::ranges::for_each(log.options.log.later_parts, add);
  return bytes;
}

}  // namespace

std::vector<CopiedLog> FindCopiedLogs(const std::vector<Log>& logs) {
  constexpr std::size_t kLogsMax = 64;
  std::vector<CopiedLog> copies;
  std::vector<std::pair<std::uintmax_t, const Log*>> by_size;  // the largest first
  for (const Log& log : logs) {
    if (const std::uintmax_t bytes = BytesOfLog(log); bytes > 0) by_size.emplace_back(bytes, &log);
  }
  if (by_size.size() > kLogsMax) return copies;
  std::ranges::stable_sort(by_size, std::greater(), [](const auto& one) { return one.first; });
  while (by_size.size() > 1) {
    const Log& original = *by_size.front().second;
    by_size.erase(by_size.begin());
    std::vector<RawLines> others;
    others.reserve(by_size.size());
    for (const auto& [bytes, log] : by_size) others.emplace_back(*log);
    for (RawLines lines(original); !lines.line().empty(); lines.Advance()) {
      for (RawLines& other : others) {
        if (other.line() == lines.line()) other.Advance();
      }
    }
    for (std::size_t i = others.size(); i-- > 0;) {
      if (!others[i].line().empty()) continue;
      copies.push_back({by_size[i].second->path, original.path});
      by_size.erase(by_size.begin() + static_cast<std::ptrdiff_t>(i));
    }
  }
  return copies;
}

std::vector<std::string> FindOlderParts(const std::string& path) {
  const std::filesystem::path file(path);
  const std::string name = file.filename().string();
  const PartsByLog logs = LogPartsIn(file.has_parent_path() ? file.parent_path().string() : ".", file.stem().string());
  const auto log = logs.find(name);
  std::vector<std::string> older;
  if (log == logs.end() || log->second.back().file != name) return older;
  for (const LogPart& part : log->second) {
    if (!part.is_newest()) older.push_back((file.parent_path() / part.file).string());
  }
  return older;
}

std::string LogNameOf(const std::string& path) {
  const std::filesystem::path file(path);
  std::string name = file.filename().string();
  for (const auto& [log, parts] : LogPartsIn(file.has_parent_path() ? file.parent_path().string() : ".")) {
    if (std::ranges::count(parts, name, &LogPart::file) > 0) return log;
  }
  return name;
}

}  // namespace kelpie::trace::file
