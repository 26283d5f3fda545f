#include "checker/driver/page/event_table.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>

#include "checker/driver/input/event_stream.h"
#include "checker/driver/log/mapped_lines.h"
#include "checker/driver/page/operation_text.h"
#include "checker/observe/exchange.h"
#include "checker/report/cause_finder.h"
#include "checker/report/phrases.h"
#include "trace/file/log/step_lines.h"
#include "trace/file/raw_text.h"
#include "trace/file/run.h"
#include "trace/value/event_names.h"
#include "trace/value/lookup.h"
#include "trace/value/printable.h"

namespace kelpie::driver {

namespace {

// Under a mapping only a request of `drive` is known to name an action.
std::string ClaimTextOf(const report::CheckCase& c, const trace::Event& event, bool is_mapped) {
  refine::EventReference claim;
  if (!is_mapped) refine::DescribeClaim(*c.program, c.result.claimed_spec, event, claim);
  if (claim.action.empty() && event.has_input())
    refine::DescribeClaim(*c.program, c.result.claimed_spec, {.claims = {observe::RequestedClaim(event.input)}}, claim);
  return claim.action.empty() ? "" : WholeEventName(claim);
}

// The times of events in nanoseconds. A time whose unit is not known is no time.
class EventClock {
 public:
  std::optional<std::int64_t> TimeOf(const trace::file::LocatedEvent& located) {
    constexpr std::int64_t kYear2001Ns = 1'000'000'000'000'000'000;
    const trace::Event& event = located.event;
    if (event.true_ns) return event.true_ns;
    if (event.hybrid_ns && !event.log) return event.hybrid_ns;
    if (event.wall_ns) return event.wall_ns;
    if (!located.time || !event.hybrid_ns) return event.log ? located.stamp_ns : std::nullopt;
    // LogFields may give a number of any unit. It has become nanoseconds only if it is a date.
    if (!is_dated_) is_dated_ = *located.time >= kYear2001Ns;
    return *is_dated_ ? event.hybrid_ns : located.stamp_ns;
  }

 private:
  std::optional<bool> is_dated_;
};

}  // namespace

class EventTable::RowMaker {
 public:
  RowMaker(EventTable& table, const report::CheckCase& c, const Options& options,
           const std::unordered_set<std::uint64_t>& named_events, bool is_file_order)
      : table_(table),
        c_(c),
        named_events_(named_events),
        operation_text_(c, options.mapping),
        is_mapped_(options.mapping != nullptr),
        is_file_order_(is_file_order) {}

  void Add(const trace::Event& event, const refine::EventReference& where, std::optional<std::int64_t> time_ns) {
    const auto [file, is_new] = file_numbers_.try_emplace(where.file, table_.files_.size());
    if (is_new) table_.files_.push_back(where.file);
    trace::file::JsonBuilder json;
    json.Array().Text(trace::PrintableLine(event.id.node)).Number(event.id.incarnation).Number(file->second);
    json.Text(trace::NameOf(event.kind)).Number(event.id.seq);
    json.Raw(where.line == 0 ? "null" : std::to_string(static_cast<std::int64_t>(where.line - event.id.seq))).Array();
    // In file order the reader makes each line a cause of the next, although their nodes may be independent.
    last_of_file_.resize(table_.files_.size());
    const std::uint64_t line_before = std::exchange(last_of_file_[file->second], where.index);
    for (const std::uint64_t cause : causes_.Add(event, where.index)) {
      if (!is_file_order_ || cause != line_before) json.Number(where.index - cause);
    }
    json.End().Text(named_events_.contains(where.index) ? "" : ClaimTextOf(c_, event, is_mapped_));
    if (!event.operation.empty() || event.outcome) {
      json.Text(event.operation).Text(event.outcome ? trace::NameOf(*event.outcome) : "");
      json.Text(refine::ScalarText(trace::MemberOf(event.input, "client")));
      for (const std::string& field : operation_text_.FieldsOf(event)) json.Text(field);
    }
    Row& row = table_.rows_.emplace_back(Row{where.index, file->second, where.offset, json.End().text(), "", time_ns});
    if (where.line > 0) return;
    std::string line;
    trace::file::AppendJson(event, line);
    row.line = report::Shorten(line, kQuotedBytesMax);
  }

 private:
  EventTable& table_;
  const report::CheckCase& c_;
  const std::unordered_set<std::uint64_t>& named_events_;
  OperationText operation_text_;
  bool is_mapped_;
  bool is_file_order_;
  std::vector<std::uint64_t> last_of_file_;
  report::CauseFinder causes_;
  std::map<std::string, std::size_t> file_numbers_;
};

EventTable::EventTable(const report::CheckCase& c, const Options& options,
                       const std::unordered_set<std::uint64_t>& named_events)
    : trace_(c.trace) {
  if (options.kept != nullptr) {
    RowMaker maker(*this, c, options, named_events, true);
    for (const KeptLines::Line& line : options.kept->lines) {
      has_later_ = line.where.index > options.last;
      if (has_later_ || line.where.index < options.first) continue;
      maker.Add(*line.event, line.where, line.time_ns);
      if (!line.text.empty()) rows_.back().line = trace::PrintableLine(line.text);
    }
    ReadLines(options.kept->reader);
    return;
  }
  if (trace::file::IsReadOnce(c.trace)) return;
  trace::order::MergeOptions reading = *c.reading;
  reading.lanes.reader.keeps_stamps = true;
  EventStream stream(c.trace, reading);
  RowMaker maker(*this, c, options, named_events, reading.lanes.is_file_order);
  EventClock clock;
  while (const trace::Event* const event = stream.NextAsWritten()) {
    const refine::EventReference& where = stream.where();
    has_later_ = where.index > options.last;
    if (has_later_) break;
    const std::optional<std::int64_t> time_ns = clock.TimeOf(stream.written());
    if (where.index < options.first) continue;
    maker.Add(*event, where, time_ns);
    if (options.is_step && !named_events.contains(where.index) &&
        trace::file::IsIgnoredLine(stream.written(), options.is_step))
      rows_.back().line = "(ignored; --show-ignored shows its text)";
  }
  ReadLines(c.reading->lanes.reader);
}

void EventTable::ReadLines(const trace::file::ReaderOptions& reader) {
  std::vector<std::vector<Row*>> by_file(files_.size());
  for (Row& row : rows_) {
    if (row.line.empty()) by_file[row.file].push_back(&row);
  }
  for (std::size_t file = 0; file < files_.size(); ++file) {
    if (by_file[file].empty()) continue;
    std::ranges::stable_sort(by_file[file], {}, &Row::offset);
    auto text = trace::file::RawTextReader::Open(files_[file], reader);
    if (!text.ok()) continue;
    for (Row* const row : by_file[file]) {
      const auto raw = text->Read(row->offset, kQuotedBytesMax + 1);
      row->line = raw.ok() ? trace::PrintableLine(QuoteRecord(raw->text)) : "(the line cannot be read again)";
    }
  }
}

void EventTable::Write(std::uint64_t first, trace::file::JsonBuilder& json) const {
  json.Key("hasLater").Boolean(has_later_).Key("logs").Array();
  const std::string folder = (std::filesystem::path(trace_) / "").string();
  for (const std::string& file : files_)
    json.Text(trace::PrintableLine(file.substr(file.starts_with(folder) ? folder.size() : file.rfind('/') + 1)));
  json.End().Key("events").Array();
  for (const Row& row : rows_) {
    if (row.index >= first) json.Raw(row.json);
  }
  WriteTimes(first, json.End());
}

void EventTable::WriteTimes(std::uint64_t first, trace::file::JsonBuilder& json) const {
  constexpr std::int64_t kNsPerMicrosecond = 1'000;
  json.Key("times").Array();
  std::optional<std::int64_t> last;
  const bool has_times = std::ranges::any_of(rows_, [](const Row& row) { return row.time_ns.has_value(); });
  for (const Row& row : rows_) {
    if (row.index < first || !has_times) continue;
    if (row.time_ns) {
      const std::int64_t time = *row.time_ns / kNsPerMicrosecond;
      json.Raw(std::to_string(time - std::exchange(last, time).value_or(time)));
    } else {
      json.Null();
    }
  }
  json.End();
}

std::string EventTable::Lines(std::uint64_t first) const {
  std::string text;
  for (const Row& row : rows_) {
    if (row.index >= first) text.append(row.line).append("\n");
  }
  return text;
}

std::size_t EventTable::SizeBytes(std::uint64_t first) const {
  std::size_t size_bytes = 0;
  for (const Row& row : rows_) size_bytes += row.index >= first ? row.json.size() + row.line.size() : 0;
  return size_bytes;
}

}  // namespace kelpie::driver
