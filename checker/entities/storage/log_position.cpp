#include "checker/entities/storage/log_position.h"

#include <algorithm>
#include <fstream>

#include "checker/entities/entity_line.h"
#include "trace/file/run.h"

namespace kelpie::entities {

namespace {

bool BeginsWith(const LogHead& head, const LogHead& front) {
  return !front.empty() && front.size() <= head.size() && head[front.size() - 1] == front.back();
}

bool HasWholeHead(const LogPart& part) { return part.count > 0 || part.head.size() == LogPosition::kHeadLinesMax; }

// 0: the file has no whole line there.
std::uint64_t DigestOfLineAt(const std::string& file, std::uint64_t offset) {
  if (trace::file::IsReadOnce(file)) return 0;
  std::ifstream in(file, std::ios::binary);
  std::string text;
  std::getline(in.seekg(static_cast<std::streamoff>(offset)), text);
  constexpr std::size_t kLengthMin = 16;  // a line such as `{` identifies nothing
  return in.good() && text.size() >= kLengthMin ? StableHash(text) : 0;
}

}  // namespace

std::uint64_t LogPosition::DigestOf(const trace::Event& event, std::uint64_t line, std::uint64_t before) {
  content_.clear();
  AppendContent(event, content_);
  return StableHash(content_, before + line + 1);
}

void LogPosition::Extend(const trace::Event& event, std::uint64_t line, LogHead& head) {
  head.push_back(DigestOf(event, line, head.empty() ? 0 : head.back()));
}

LogPosition::Match LogPosition::MatchOf(const LogHead& head) const {
  Match match = Match::kNone;
  for (const LogPart& part : parts_) {
    if (BeginsWith(head, part.head)) match = std::max(match, HasWholeHead(part) ? Match::kSure : Match::kPossible);
  }
  return match;
}

bool LogPosition::IsFree(std::size_t part) const {
  return (!are_read_[part] || parts_[part].count > 0) &&
         std::ranges::none_of(cursors_, [&](const auto& other) { return other.second.part == part; });
}

bool LogPosition::MayBecomeKnown(const LogHead& head) const {
  for (std::size_t part = 0; head.size() < kHeadLinesMax && part < parts_.size(); ++part) {
    if (BeginsWith(parts_[part].head, head) && IsFree(part)) return true;
  }
  return false;
}

void LogPosition::Identify(const std::string& file, Cursor& cursor) {
  std::size_t part = parts_.size();
  std::size_t known_count = 0;
  for (std::size_t other = 0; other < parts_.size(); ++other) {
    const LogHead& head = parts_[other].head;
    if (head.size() <= known_count || !BeginsWith(cursor.read.head, head) || !IsFree(other)) continue;
    part = other;
    known_count = head.size();
  }
  for (std::size_t other = 0; part == parts_.size() && other < parts_.size(); ++other) {
    const LogPart& known = parts_[other];
    if (known.sample_digest == 0 || !IsFree(other) || DigestOfLineAt(file, known.sample_offset) != known.sample_digest)
      continue;
    part = other;
    known_count = cursor.held.size();
  }
  has_met_known_part_ = has_met_known_part_ || part < parts_.size();
  if (part == parts_.size()) parts_.emplace_back();
  are_read_.resize(parts_.size());
  NamePart(part, file);
  are_read_[part] = true;
  cursor.part = part;
  cursor.line_count = cursor.held.size();
  parts_[part].is_open = true;
  cursor.has_new_line = known_count < cursor.held.size();
  for (std::size_t i = known_count; i < cursor.held.size(); ++i) released_.push_back(std::move(cursor.held[i]));
  cursor.held.clear();
}

void LogPosition::Update(const Cursor& cursor, LogPart& part) {
  if (!cursor.has_new_line) return;
  const LogPart known = std::exchange(part, cursor.read);
  part.file = known.file;
  part.line_count = std::max(part.line_count, known.line_count);
}

void LogPosition::End(const std::string& file, Cursor& cursor) {
  if (!cursor.held.empty()) Identify(file, cursor);
  if (!cursor.part) return;
  if (cursor.count < parts_[*cursor.part].count && !changed_file_) changed_file_ = file;
  Update(cursor, parts_[*cursor.part]);
  parts_[*cursor.part].is_open = false;
}

void LogPosition::Rename(const std::string& from, const std::string& to) {
  bool is_used = false;
  for (std::size_t part = 0; part < parts_.size(); ++part) {
    if (parts_[part].file == from && are_read_[part]) return;
    is_used = is_used || parts_[part].file == from;
  }
  if (!is_used) return;
  on_rename_(from, to);
  for (LogPart& part : parts_) {
    if (part.file == from) part.file = to;
  }
}

// The parts of a followed file share one name, which therefore stays.
void LogPosition::NamePart(std::size_t part, const std::string& file) {
  const std::string old = parts_[part].file;
  if (old == file) return;
  Rename(file, file + " (before rotation)");
  if (!old.empty() && std::ranges::count(parts_, old, &LogPart::file) == 1) Rename(old, file);
  parts_[part].file = file;
}

void LogPosition::EndFiles() {
  for (auto& [file, cursor] : cursors_) End(file, cursor);
  cursors_.clear();
}

bool LogPosition::IsCovered(const trace::Event& event, const trace::file::LocatedEvent& located, bool has_keys) {
  const auto [place, is_new] = cursors_.try_emplace(located.file);
  Cursor& cursor = place->second;
  if (is_new || (is_followed_ && located.line > 0 && located.line <= cursor.first_line)) {
    End(located.file, cursor);
    cursor = {.first_line = located.line};
  }
  LogPart& read = cursor.read;
  if (!HasWholeHead(read)) Extend(event, located.line, read.head);
  ++read.line_count;
  read.last_line = std::max(read.last_line, located.line);
  if (has_keys) read.digest = DigestOf(event, located.line, read.digest);
  if (has_keys && ++read.count == 1 && !is_followed_ && (located.time || located.is_sorted_by_time))
    read.sample_digest = DigestOfLineAt(located.file, read.sample_offset = located.offset);
  if (!cursor.part) {
    if (!has_keys && MayBecomeKnown(read.head)) {
      cursor.held.push_back({.event = event,
                             .file = located.file,
                             .offset = located.offset,
                             .line = located.line,
                             .stamp_ns = located.stamp_ns});
      return true;
    }
    Identify(located.file, cursor);
  }
  const LogPart& part = parts_[*cursor.part];
  bool is_covered = part.last_line == 0 || located.line <= part.last_line;
  if (is_covered) {
    ++cursor.line_count;
    is_covered = has_keys ? ++cursor.count <= part.count : cursor.line_count <= part.line_count;
  }
  if (is_covered && has_keys) {
    cursor.digest = cursor.has_new_line ? DigestOf(event, located.line, cursor.digest) : read.digest;
    if (cursor.count == part.count && cursor.digest != part.digest && !changed_file_) changed_file_ = located.file;
  }
  cursor.has_new_line = cursor.has_new_line || !is_covered;
  return is_covered;
}

bool LogPosition::CanSave() const {
  return std::ranges::none_of(cursors_, [this](const auto& one) {
    const Cursor& cursor = one.second;
    return cursor.has_new_line && cursor.part && cursor.count < parts_[*cursor.part].count;
  });
}

std::vector<std::string> LogPosition::MissingFiles() const {
  std::vector<std::string> files;
  for (std::size_t part = 0; part < parts_.size(); ++part) {
    if (parts_[part].is_open && !are_read_[part]) files.push_back(parts_[part].file);
  }
  return files;
}

std::vector<LogPart> LogPosition::Save(bool has_ended) const {
  std::vector<LogPart> parts = parts_;
  for (const auto& [file, cursor] : cursors_) {
    if (cursor.part) Update(cursor, parts[*cursor.part]);
  }
  // A part that is missing stays open, and so remains a doubt of each later result.
  for (std::size_t i = 0; has_ended && i < parts.size(); ++i) parts[i].is_open = parts[i].is_open && !are_read_[i];
  parts.erase(parts.begin(), parts.end() - static_cast<std::ptrdiff_t>(std::min(parts.size(), kPartsMax)));
  return parts;
}

}  // namespace kelpie::entities
