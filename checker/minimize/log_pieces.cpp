#include "checker/minimize/log_pieces.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <string_view>
#include <utility>

#include "checker/driver/input/event_stream.h"
#include "trace/file/raw_text.h"

namespace kelpie::minimize {

namespace {

constexpr std::string_view kBlanks = " \t\r\n";

}  // namespace

std::string LogPieces::Read(const std::string& path, const trace::order::MergeOptions& reading,
                            std::uint64_t events_max) {
  driver::EventStream stream(path, reading);
  if (const auto& error = stream.error()) return error->bad.message;
  std::map<std::string, std::size_t> open;     // the units of operations and groups, by a tagged name
  while (stream.NextAsWritten() != nullptr) {  // what follows the rejected line may be damaged
    const trace::file::LocatedEvent& located = stream.written();
    const std::uint64_t index = stream.where().index;
    if (located.line == 0) return located.file + " has no lines; convert it with `kelpie trace convert`";
    auto file = std::ranges::find(files_, located.file, &File::path);
    if (file == files_.end()) file = files_.insert(file, {located.file});
    if (index > events_max) {
      const bool is_cut = !file->pieces.empty() && file->pieces.back().index == 0;
      if (!is_cut) file->pieces.push_back({located.offset, 0});
      continue;
    }
    file->pieces.push_back({located.offset, index});
    const trace::Event& event = located.event;
    const std::string name = !event.group.empty()      ? "g" + event.group
                             : event.operation.empty() ? ""
                                                       : "o" + event.operation;
    if (name.empty() || event.kind == trace::EventKind::kCall) open.erase(name);
    const auto [unit, is_new] = open.try_emplace(name, unit_count_);
    unit_count_ += is_new ? 1 : 0;
    unit_of_event_.push_back(unit->second);
  }
  for (File& file : files_) {
    if (std::string error = ReadText(file, reading.lanes.reader); !error.empty()) return error;
  }
  return "";
}

std::string LogPieces::ReadText(File& file, const trace::file::ReaderOptions& options) {
  constexpr std::size_t kBytesMax = std::size_t{1} << 30U;
  std::ranges::sort(file.pieces, {}, &Piece::offset);
  auto raw = trace::file::ReadRawText(file.path, options, 0, kBytesMax + 1);
  if (!raw.ok()) return raw.error().message;
  if (raw->text.size() > kBytesMax)
    return file.path + " has more than 1 GiB of text; cut off what follows the violation";
  file.text = std::move(raw->text);
  for (Piece& piece : file.pieces) piece.offset -= std::min(piece.offset, raw->offset);
  if (file.pieces.back().offset >= file.text.size()) return file.path + " has changed since it was checked";
  const std::size_t first = file.text.find_first_not_of(kBlanks);
  const std::size_t last = file.text.find_last_not_of(kBlanks);
  const bool is_bracketed =
      first < file.pieces.front().offset && last > file.pieces.back().offset &&
      ((file.text[first] == '[' && file.text[last] == ']') || (file.text[first] == '(' && file.text[last] == ')'));
  if (is_bracketed) {
    file.closing = file.text.substr(last);
    file.text.resize(last);
  }
  return "";
}

tl::expected<LogPieces::Written, std::string> LogPieces::Write(const std::string& folder,
                                                               const std::vector<bool>& is_kept,
                                                               std::uint64_t marked) const {
  Written written;
  for (const File& file : files_) {
    const std::string name = std::filesystem::path(file.path).filename().string();
    std::string text = file.text.substr(0, file.pieces.front().offset);
    for (std::size_t i = 0; i < file.pieces.size(); ++i) {
      const Piece& piece = file.pieces[i];
      if (piece.index == 0 || !is_kept[unit_of_event_[piece.index - 1]]) continue;
      if (piece.index == marked) {
        written.marked_name = name;
        written.marked_offset = text.size();
      }
      const std::uint64_t end = i + 1 < file.pieces.size() ? file.pieces[i + 1].offset : file.text.size();
      text.append(file.text, piece.offset, end - piece.offset);
    }
    if (!file.closing.empty()) text = text.substr(0, text.find_last_not_of(" \t\r\n,") + 1) + file.closing;
    const std::filesystem::path path = std::filesystem::path(folder) / name;
    if (text.empty()) {
      std::error_code ignored;
      std::filesystem::remove(path, ignored);
      continue;
    }
    std::ofstream out(path, std::ios::binary | std::ios::trunc);
    if (!(out << text << std::flush)) return tl::unexpected(path.string() + " cannot be written");
    written.names.push_back(name);
  }
  return written;
}

}  // namespace kelpie::minimize
