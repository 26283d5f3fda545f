#include "checker/entities/partition.h"

#include <algorithm>
#include <charconv>
#include <utility>
#include <vector>

#include "checker/driver/log/log_fields.h"
#include "checker/entities/entity_pass.h"
#include "checker/refine/verdict_builder.h"
#include "trace/file/log/inner_lines.h"
#include "trace/file/log/stamp_order.h"
#include "trace/file/log/step_lines.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/log_lanes.h"

namespace kelpie::entities {

namespace {

// The first lines of a file decide its notation, so each part has them. No part is empty then.
constexpr std::uint64_t kHeadEvents = trace::file::LogLimits().sample_lines_max;
constexpr const char* kUnsplitHint = "check this log with `kelpie check`, whole or with --shard";
constexpr std::string_view kClockRow = "clock ";
constexpr const char* kRepartitionHint = "partition the log again";

// The number and the adjusted times of an event depend on the lines before it, and are left out.
std::uint64_t DigestOfRow(trace::Event& event, const PartRows::Row& row, std::string& bytes) {
  const auto wall_ns = std::exchange(event.wall_ns, std::nullopt);
  EntityLine read{.event = std::move(event), .position = {row.index, row.line}, .offset = row.offset};
  read.event.id.seq = 0;
  const auto hybrid_ns = std::exchange(read.event.hybrid_ns, std::nullopt);
  bytes.clear();
  AppendLine(read, bytes);
  event = std::move(read.event);
  event.hybrid_ns = hybrid_ns;
  event.wall_ns = wall_ns;
  return StableHash(bytes);
}

// Takes numbers, each with the space after it, from the front of `text`.
template <typename... Numbers>
bool TakeNumbers(std::string_view& text, Numbers&... numbers) {
  const auto take = [&text](std::uint64_t& number) {
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    if (text.starts_with(' ')) text.remove_prefix(1);
    return error == std::errc();
  };
  return (take(numbers) && ...);
}

// Null: the event needs no other line.
const char* WhyEventIsUnsplit(const trace::Event& event, const trace::file::ReaderOptions& reader) {
  using Kind = trace::EventKind;
  if (event.kind != Kind::kStep && event.kind != Kind::kObserve && event.kind != Kind::kMark)
    return "this line is no step, and concerns other lines";
  if (!trace::file::ContinuationOf(event).is_record()) return "this line continues the record before it";
  if (!reader.is_verbatim && !event.id.node.empty() && reader.reads_field && reader.reads_field("seq"))
    return "the mapping may read `seq`, which counts all lines of a node unless LogFields is defined";
  return nullptr;
}

class RouteWriter {
 public:
  RouteWriter(const Setup& setup, observe::Mapping& mapping) : options_(setup.entities), router_(setup, mapping) {}

  void Add(trace::Event& event, const trace::file::LocatedEvent& located) {
    const std::uint64_t line = located.line - options_.partition_after;
    router_.ReadKeys(event, located, batch_);
    const observe::LineKeys& keys = batch_.lines.front().keys;
    if (!keys.is_all()) pair_count_ += keys.keys().size();
    const std::uint64_t digest = DigestOfRow(event, {line, ++index_, located.offset}, row_);
    digest_ = StableHash(std::to_string(digest), digest_ + 1);
    row_.clear();
    for (const std::uint64_t number : {line, index_, located.offset, digest})
      row_.append(std::to_string(number)).push_back(' ');
    // A line that makes a tick in the whole log makes one in its piece too.
    const bool is_tick = router_.TakeTick(event, located, batch_).has_value();
    if (!is_tick && (index_ > kHeadEvents || options_.partition_after > 0)) {
      ListShards(event, keys, index_, counts_.size(), shards_);
    } else {
      shards_.clear();
    }
    for (const std::size_t shard : shards_) {
      ++counts_[shard];
      row_.append(std::to_string(shard)).push_back(',');
    }
    if (shards_.empty()) {
      ++shared_count_;
      row_ += "*,";
    }
    row_.back() = '\n';
    out_ << row_;
  }

  // False: the file could not be written.
  [[nodiscard]] bool End() {
    out_ << "end " << index_ << ' ' << digest_ << ' ' << pair_count_;
    for (const std::uint64_t count : counts_) out_ << ' ' << count + shared_count_;
    return static_cast<bool>(out_ << '\n' << std::flush);
  }

 private:
  const driver::EntityOptions& options_;
  LineRouter router_;
  std::ofstream out_{options_.partition_file, std::ios::binary};
  std::vector<std::uint64_t> counts_ = std::vector<std::uint64_t>(options_.shard_count);
  std::uint64_t shared_count_ = 0;
  std::uint64_t index_ = 0;
  std::uint64_t digest_ = 0;
  std::uint64_t pair_count_ = 0;
  // These are kept for their memory.
  Batch batch_;
  std::vector<std::size_t> shards_;
  std::string row_;
};

report::CheckCase RefuseToPartition(const driver::TraceInput& input, const std::string& why,
                                    refine::EventReference where, const std::string& remedy = "") {
  return input.BadCase({"entities", "the log cannot be partitioned: " + why, "", "", remedy + kUnsplitHint},
                       std::move(where));
}

report::CheckCase PartitionResult(const Setup& setup, const driver::TraceInput& input, bool is_written) {
  if (!is_written) {
    return input.BadCase(
        {"not-written", "--partition cannot write its file", setup.entities.partition_file, "a writable file", ""});
  }
  report::CheckCase c;
  c.trace = setup.path;
  c.sources = std::make_shared<tla::SourceMap>();
  refine::VerdictBuilder::HitLimit(c.result, {"partition", setup.entities.shard_count, "--part for each shard"},
                                   std::nullopt);
  return c;
}

bool IsOrderedByClock(const driver::TraceInput& input) {
  const trace::file::ReaderOptions& reader = input.reading().lanes.reader;
  return input.options().order == driver::LineOrder::kDefault && !input.options().assume_order && reader.envelope &&
         (driver::MaySortByTime(reader) || (reader.stamp_order && reader.stamp_order->is_declared));
}

report::CheckCase WriteStepTimes(const Setup& setup, const driver::TraceInput& input, driver::EventStream& events,
                                 bool has_ticks) {
  const trace::file::ReaderOptions& reader = input.reading().lanes.reader;
  const trace::file::Envelope& fields = *reader.envelope;
  std::ofstream out(setup.entities.partition_file, std::ios::binary);
  out << "times\n";
  std::pair<std::uint64_t, std::int64_t> last;  // the greatest line so far, and its time
  while (events.Next() != nullptr) {
    const trace::file::LocatedEvent& located = events.written();
    const trace::Event& event = located.event;
    if (located.line <= setup.entities.partition_after || trace::file::IsIgnoredLine(located, reader.is_step)) continue;
    if (event.log && !event.log->lack.empty()) return RefuseToPartition(input, event.log->lack, events.where());
    if (const std::optional<std::int64_t> time_ns = reader.stamp_order ? event.hybrid_ns : located.time) {
      if (has_ticks && located.line < last.first && *time_ns != last.second)
        return RefuseToPartition(input, "a later line has an earlier time, and the ticks need them sorted",
                                 events.where(), "sort the log by time first, or ");
      last = std::max(last, {located.line, *time_ns});
      out << located.line - setup.entities.partition_after << ' ' << *time_ns << ' '
          << (fields.names_node ? StableHash(trace::NamedNodeOf(event.id.node)) : 0) << '\n';
    }
  }
  if (events.error()) return input.UnreadableCase(*events.error());
  const bool is_concurrent = setup.order.are_nodes_concurrent;
  out << "end " << (is_concurrent ? setup.order.clock_error_ns : fields.time_decrease_max.value_or(0)) << ' '
      << (is_concurrent || !fields.names_node) << ' ' << fields.names_node << '\n';
  return PartitionResult(setup, input, static_cast<bool>(out.flush()));
}

}  // namespace

report::CheckCase WriteRoutes(const Setup& setup, const driver::TraceInput& input, driver::EventStream& events,
                              observe::Mapping& mapping) {
  const auto refuse = [&](const std::string& why, refine::EventReference where) {
    return RefuseToPartition(input, why, std::move(where));
  };
  const auto& files = events.merged().files();
  const bool has_clock = IsOrderedByClock(input);
  if (files.size() != 1 || (setup.order.are_nodes_concurrent && !has_clock))
    return refuse("something other than the order of one file orders its lines", {.file = setup.path, .line = 1});
  if (files.front().has_header) return refuse("it is a trace with a header", {.file = setup.path, .line = 1});
  if (has_clock) return WriteStepTimes(setup, input, events, mapping.entities()->tick() != nullptr);
  RouteWriter writer(setup, mapping);
  std::uint64_t last_line = 0;
  while (trace::Event* const event = events.Next()) {
    const trace::file::LocatedEvent& located = events.written();
    if (event != &located.event) return refuse("this line is one of a group", events.where());
    if (located.line <= std::exchange(last_line, located.line))
      return refuse("it has not one record in each line, in their order", events.where());
    if (const char* const why = WhyEventIsUnsplit(*event, input.reading().lanes.reader))
      return refuse(why, events.where());
    if (located.line > setup.entities.partition_after) writer.Add(*event, located);
  }
  if (events.error()) return input.UnreadableCase(*events.error());
  return PartitionResult(setup, input, writer.End());
}

std::optional<std::int64_t> ClockErrorOfPart(const CheckOptions& options) {
  if (!options.entities || options.entities->part_file.empty()) return std::nullopt;
  std::ifstream in(options.entities->part_file, std::ios::binary);
  std::string row;
  if (!std::getline(in, row) || !row.starts_with(kClockRow)) return std::nullopt;
  std::string_view text = std::string_view(row).substr(kClockRow.size());
  std::uint64_t error_ns = 0;
  if (!TakeNumbers(text, error_ns) || error_ns > INT64_MAX) return std::nullopt;
  return static_cast<std::int64_t>(error_ns);
}

bool PartRows::Fail(std::string fault) {
  fault_ = std::move(fault);
  return false;
}

bool PartRows::BeginPiece(std::string_view text) {
  piece_.events_before += piece_.event_count;
  row_ = {};
  std::uint64_t digest = 0;
  std::uint64_t pair_count = 0;
  if (!TakeNumbers(text, piece_.lines_before, piece_.bytes_before, piece_.event_count, digest, pair_count,
                   piece_.rows_left, piece_.runs_before))
    return false;
  if (piece_.file != text) files_.emplace_back(text);
  piece_.file = text;
  log_digest_ = StableHash(std::to_string(piece_.lines_before) + " " + std::to_string(digest), log_digest_ + 1);
  pair_count_ += pair_count;
  return !text.empty();
}

bool PartRows::Next() {
  constexpr std::string_view kPiece = "piece ";
  constexpr const char* kDamaged = "the file of --part is damaged";
  while (std::getline(in_, text_)) {
    std::string_view text = text_;
    if (text.starts_with(kClockRow) && piece_.file.empty()) continue;
    if (text == "end" || text.starts_with(kPiece)) {
      if (piece_.rows_left > 0) return Fail("the part lacks lines that the partitioner has counted");
      if (text == "end") return false;
      if (!BeginPiece(text.substr(kPiece.size()))) return Fail(kDamaged);
      continue;
    }
    const std::uint64_t last_line = row_.line;
    if (!TakeNumbers(text, row_.line, row_.index, row_.offset, row_.digest)) return Fail(kDamaged);
    row_.time_ns.reset();
    if (!text.empty()) {
      std::uint64_t time_bits = 0;
      if (!TakeNumbers(text, time_bits, row_.run) || !text.empty()) return Fail(kDamaged);
      row_.time_ns = static_cast<std::int64_t>(time_bits);
    }
    if (row_.line <= last_line) return Fail("the part repeats this line, or has it out of order");
    if (row_.index > 0 && piece_.rows_left-- == 0) return Fail("the part has more lines than the partitioner counted");
    ++count_;
    return true;
  }
  return Fail("the file of --part is missing or incomplete");
}

driver::StreamError PartReader::Error(std::string message, std::string hint) const {
  const trace::Place place = rows_.place();
  return {{"other-trace", std::move(message), "", "", std::move(hint)}, {.file = place.file, .line = place.line}};
}

driver::StreamError PartReader::Mismatch() const {
  if (!rows_.fault().empty()) return Error(rows_.fault(), kRepartitionHint);
  return Error(
      "the part has not the line here that the partitioner has read",
      std::string("a line was lost, added or altered, or its meaning depends on the lines before it; ") + kUnsplitHint);
}

std::optional<driver::StreamError> PartReader::Route(trace::Event& event, const trace::file::LocatedEvent& located,
                                                     LineRouter& router, Batch& batch) {
  const PartRows::Row& row = rows_.row();
  const PartRows::Piece& piece = rows_.piece();
  if (located.line <= rows_.count()) return Mismatch();
  while (rows_.count() < located.line) {
    if (!rows_.Next() || (row.index > 0) != (rows_.count() == located.line)) return Mismatch();
  }
  if (DigestOfRow(event, row, content_) != row.digest) return Mismatch();
  placed_.file = piece.file;
  placed_.line = piece.lines_before + row.line;
  placed_.offset = piece.bytes_before + row.offset;
  placed_.stamp_ns = located.stamp_ns;
  event.id.seq = piece.events_before + row.index;
  if (row.time_ns) {
    event.hybrid_ns = row.time_ns;
    event.id.node += trace::LaneSuffix(piece.runs_before + row.run);
  }
  router.SkipTo(piece.events_before, row.index);
  router.ReadKeys(event, placed_, batch);
  if (router.Route(event, placed_, batch) || router.has_ticks() ||
      (piece.lines_before == 0 && row.index <= kHeadEvents))
    return std::nullopt;
  return Error("this line belongs to another part", kRepartitionHint);
}

void PartReader::MoveToLog(trace::Place& place) const {
  if (place.file != setup_.path || place.line == 0) return;
  PartRows rows(setup_.entities.part_file);
  while (rows.count() < place.line && rows.Next()) {
  }
  place = rows.place();
}

void PartReader::Finish(PassResult& result) {
  for (trace::Doubt& doubt : result.doubts) {
    MoveToLog(doubt.place);
    // The reader would name a byte of the pipe.
    if (doubt.is(trace::DoubtKind::kCutOff) && !doubt.key.empty())
      doubt.message = "the last " + doubt.key + " is cut off and was not read";
  }
  if (result.error && result.error->cause) {
    // The partitioner has read this line without an error.
    trace::Place place = result.error->cause->place;
    MoveToLog(place);
    result.error = Mismatch();
    result.error->where = {.file = place.file, .line = place.line};
  }
  if (result.error || !result.is_read_whole) return;
  bool has_row = rows_.Next();
  while (has_row && rows_.row().index == 0) has_row = rows_.Next();
  if (has_row || !rows_.fault().empty()) result.error = Mismatch();
  result.read.index = rows_.piece().events_before + rows_.piece().event_count;
  if (const std::vector<std::string>& files = rows_.files(); files.size() > 1) {
    result.oldest_part = files.front();
    trace::file::Log& log = result.rotated_logs.emplace_back(trace::file::Log{files.front(), {}});
    log.options.log.later_parts.assign(files.begin() + 1, files.end());
  }
  result.read.digest = rows_.log_digest();
  result.read.foreign_pairs = rows_.pair_count() - result.read.own_pairs;
}

}  // namespace kelpie::entities
