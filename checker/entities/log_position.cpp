#include "checker/entities/log_position.h"

#include <algorithm>

#include "checker/entities/entity_line.h"

namespace kelpie::entities {

std::uint64_t LogPosition::DigestOf(const trace::Event& event, std::uint64_t line, std::uint64_t before) {
  content_.clear();
  AppendContent(event, content_);
  return StableHash(content_, before + line + 1);
}

bool LogPosition::BeginsKnownPart(const trace::Event& event, const trace::file::LocatedEvent& located) {
  return std::ranges::count(parts_, DigestOf(event, located.line, 0), &LogPart::identity) > 0;
}

void LogPosition::End(const std::string& file, const Cursor& cursor) {
  if (!cursor.part) return;
  parts_[*cursor.part].is_open = false;
  if (cursor.count < parts_[*cursor.part].count && !changed_file_) changed_file_ = file;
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
  Rename(file, "former " + file);
  if (!old.empty() && std::ranges::count(parts_, old, &LogPart::file) == 1) Rename(old, file);
  parts_[part].file = file;
}

void LogPosition::EndFiles() {
  for (const auto& [file, cursor] : cursors_) End(file, cursor);
  cursors_.clear();
}

bool LogPosition::IsCovered(const trace::Event& event, const trace::file::LocatedEvent& located, bool has_keys) {
  const auto [place, is_new] = cursors_.try_emplace(located.file);
  Cursor& cursor = place->second;
  if (is_new || (is_followed_ && located.line > 0 && located.line <= cursor.first_line)) {
    End(located.file, cursor);
    cursor = {.first_line = located.line};
  }
  if (has_keys) cursor.digest = DigestOf(event, located.line, cursor.digest);
  if (has_keys && !cursor.part) {
    const auto is_free = [&](std::size_t part) {
      return std::ranges::none_of(cursors_, [&](const auto& other) { return other.second.part == part; });
    };
    std::size_t part = 0;
    while (part < parts_.size() && (parts_[part].identity != cursor.digest || !is_free(part))) ++part;
    has_met_known_part_ = has_met_known_part_ || part < parts_.size();
    if (part == parts_.size()) parts_.push_back({.identity = cursor.digest});
    are_read_.resize(parts_.size());
    NamePart(part, located.file);
    are_read_[part] = true;
    parts_[part].is_open = true;
    cursor.part = part;
  }
  if (!cursor.part) return false;
  LogPart& part = parts_[*cursor.part];
  cursor.count += has_keys ? 1 : 0;
  const bool is_covered = has_keys ? cursor.count <= part.count : located.line <= part.last_line;
  if (is_covered && has_keys && cursor.count == part.count && cursor.digest != part.digest && !changed_file_)
    changed_file_ = located.file;
  if (is_covered) return true;
  part.last_line = std::max(part.last_line, located.line);
  if (has_keys) {
    part.count = cursor.count;
    part.digest = cursor.digest;
  }
  return false;
}

std::vector<std::string> LogPosition::MissingFiles() const {
  std::vector<std::string> files;
  for (std::size_t part = 0; part < parts_.size(); ++part) {
    if (parts_[part].is_open && !are_read_[part]) files.push_back(parts_[part].file);
  }
  return files;
}

std::vector<LogPart> LogPosition::Save(bool has_ended) const {
  std::vector<LogPart> parts(parts_.end() - static_cast<std::ptrdiff_t>(std::min(parts_.size(), kPartsMax)),
                             parts_.end());
  // A part that is missing stays open, and so remains a doubt of each later result.
  for (std::size_t i = 0; has_ended && i < parts.size(); ++i)
    parts[i].is_open = parts[i].is_open && !are_read_[parts_.size() - parts.size() + i];
  return parts;
}

}  // namespace kelpie::entities
