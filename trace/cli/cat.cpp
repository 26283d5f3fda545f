#include <algorithm>
#include <ostream>
#include <utility>

#include "trace/cli/commands.h"
#include "trace/cli/strict.h"
#include "trace/file/json_write.h"
#include "trace/file/run.h"
#include "trace/value/event_names.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::trace::cli {

namespace {

// Which events are shown: those from a first to a last one, both included.
class Range {
 public:
  [[nodiscard]] static Result<Range> Parse(const ReadOptions& options) {
    Range range;
    for (const auto& [text, position] : {std::pair(&options.from, &range.from_), std::pair(&options.to, &range.to_)}) {
      if (text->empty()) continue;
      Result<file::Position> parsed = ParsePosition(*text);
      if (!parsed.ok()) return parsed.TakeError();
      *position = std::move(*parsed);
    }
    return range;
  }

  [[nodiscard]] const std::optional<file::Position>& from() const { return from_; }
  [[nodiscard]] bool has_offsets() const {
    return (from_ && from_->kind == file::Position::Kind::kOffset) ||
           (to_ && to_->kind == file::Position::Kind::kOffset);
  }

  // Whether the event, the number-th of its file or run, is shown.
  bool Shows(const file::LocatedEvent& event, std::uint64_t number) {
    has_begun_ = has_begun_ || !from_ || from_->IsReachedBy(event, number);
    if (!has_begun_) return false;
    if (!to_) return true;
    if (to_->kind == file::Position::Kind::kNumber && number > to_->number) return false;
    if (to_->kind == file::Position::Kind::kOffset && event.offset > to_->number) return false;
    return true;
  }
  // Whether nothing behind the event is shown.
  bool EndsWith(const file::LocatedEvent& event, std::uint64_t number) {
    if (!to_ || !to_->IsReachedBy(event, number)) return false;
    // Of the events of a block all begin at the same byte.
    has_ended_ = to_->kind != file::Position::Kind::kOffset || event.offset > to_->number;
    return has_ended_;
  }

  // Once all was read: the end of the range that was not met by any event.
  Status CheckMet(const ReadOptions& options) const {
    const bool has_begun = has_begun_ || !from_;
    const bool needs_end = to_ && to_->kind == file::Position::Kind::kId;
    if (has_begun && (!needs_end || has_ended_)) return Status();
    return Error{.kind = ErrorKind::kNoSuchEvent,
                 .message = "the trace has no such event",
                 .found = has_begun ? options.to : options.from,
                 .hint = "`kelpie trace stats` shows the nodes and how many events they have"};
  }

 private:
  std::optional<file::Position> from_;
  std::optional<file::Position> to_;
  bool has_begun_ = false;
  bool has_ended_ = false;
};

// After a failed write, which the program reports, the rest of the trace need not be read.
Status PrintRange(auto& reader, Range& range, std::ostream& out) {
  std::string line;
  for (file::LocatedEvent event;;) {
    Result<bool> more = reader.Next(event);
    if (!more.ok()) return more.TakeError();
    if (!*more) return Status();
    if (range.Shows(event, reader.event_count())) {
      line.clear();
      file::AppendJson(event.event, line);
      out << line.append("\n");
    }
    if (out.fail() || range.EndsWith(event, reader.event_count())) return Status();
  }
}

// Events of one file in its own order, from a place that its index finds.
Status CatFile(const std::string& path, const ReadOptions& options, bool with_header, Range& range, std::ostream& out,
               file::ReadWarnings& warnings) {
  Result<file::TraceReader> reader = file::TraceReader::Open(path, options.merge.lanes.reader);
  if (!reader.ok()) return reader.TakeError();
  if (with_header && reader->has_header()) out << file::JsonBuilder().Json(reader->header()).text() + "\n";
  if (range.from()) {
    Result<bool> there = reader->Seek(*range.from());
    if (!there.ok()) return there.TakeError();
  }
  if (Status read = PrintRange(*reader, range, out); !read.ok() || out.fail()) return read;
  for (file::ReadWarning& warning : reader->Warnings()) warnings.push_back(std::move(warning));
  return Status();
}

Status CatFiles(const std::vector<std::string>& files, const ReadOptions& options, bool with_header, Range& range,
                std::ostream& out, file::ReadWarnings& warnings) {
  warnings = file::UnreadEntries(options.paths);
  for (const std::string& path : files) {
    Status done = CatFile(path, options, with_header, range, out, warnings);
    if (!done.ok() || out.fail()) return done;
  }
  return range.CheckMet(options);
}

Status CatMerged(const ReadOptions& options, Range& range, std::ostream& out, file::ReadWarnings& warnings) {
  Result<order::MergedTrace> trace = order::MergedTrace::Open(options.paths, options.merge);
  if (!trace.ok()) return trace.TakeError();
  if (options.with_header && std::ranges::any_of(trace->files(), &order::FileFacts::has_header))
    out << file::JsonBuilder().Json(trace->header()).text() + "\n";
  if (Status read = PrintRange(*trace, range, out); !read.ok() || out.fail()) return read;
  warnings = trace->Warnings();
  return range.CheckMet(options);
}

Status CatAll(const ReadOptions& options, std::ostream& out, file::ReadWarnings& warnings) {
  Result<Range> range = Range::Parse(options);
  if (!range.ok()) return range.TakeError();
  std::vector<std::string> files;
  for (const std::string& path : options.paths) {
    Result<std::vector<std::string>> found = file::OpenRun(path);
    if (!found.ok()) return found.TakeError();
    files.insert(files.end(), found->begin(), found->end());
  }
  const bool has_range = !options.from.empty() || !options.to.empty();
  if (range->has_offsets() && files.size() != 1) {
    return Error{.kind = ErrorKind::kNoSuchEvent,
                 .message = "a byte says where to begin or to end in one file, and there are several",
                 .found = std::to_string(files.size()) + " files"};
  }
  if (options.by_file) return CatFiles(files, options, false, *range, out, warnings);
  if (range->has_offsets()) return CatFiles(files, options, options.with_header, *range, out, warnings);
  if (has_range && files.size() == 1 && !file::IsReadOnce(files[0])) {
    // A file of one node is in canonical order as it is, and need not be read from its beginning.
    Result<file::TraceReader> reader = file::TraceReader::Open(files[0], options.merge.lanes.reader);
    if (!reader.ok()) return reader.TakeError();
    if (!reader->header().node.empty()) return CatFiles(files, options, options.with_header, *range, out, warnings);
  }
  return CatMerged(options, *range, out, warnings);
}

}  // namespace

Result<file::Position> ParsePosition(const std::string& text) {
  file::Position position;
  const std::size_t seq_at = text.rfind('/');
  const std::size_t incarnation_at = seq_at == std::string::npos || seq_at == 0 ? seq_at : text.rfind('/', seq_at - 1);
  if (text.starts_with('@')) {
    position.kind = file::Position::Kind::kOffset;
    if (ParseNumber(std::string_view(text).substr(1), position.number)) return position;
  } else if (incarnation_at != std::string::npos && incarnation_at != seq_at) {
    position.kind = file::Position::Kind::kId;
    position.id.node = text.substr(0, incarnation_at);
    const std::string_view incarnation = std::string_view(text).substr(incarnation_at + 1, seq_at - incarnation_at - 1);
    const std::string_view seq = std::string_view(text).substr(seq_at + 1);
    if (ParseNumber(incarnation, position.id.incarnation) && ParseNumber(seq, position.id.seq)) return position;
  } else if (ParseNumber(text, position.number) && position.number != 0) {
    return position;
  }
  return Error{.kind = ErrorKind::kNoSuchEvent,
               .message = "a place in a trace that cannot be read",
               .found = QuotedString(text),
               .expected = "the number of an event from 1, an id as n1/1/7, or a byte as @4711"};
}

int Cat(const ReadOptions& options, std::ostream& out, std::ostream& err) {
  file::ReadWarnings warnings;
  const Status status = CatAll(options, out, warnings);
  const auto [exit, text] =
      WeighWarnings(status.ok() ? kExitOk : kExitBadInput, warnings, options.merge.lanes.is_strict, options.accepted_doubts);
  err << text << (status.ok() ? "" : status.error().Render());
  return exit;
}

}  // namespace kelpie::trace::cli
