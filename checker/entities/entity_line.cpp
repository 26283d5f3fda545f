#include "checker/entities/entity_line.h"

#include <algorithm>
#include <memory>

#include "checker/observe/mapping/entity_tick.h"

namespace kelpie::entities {

void Transfer(ByteWriter& io, const trace::Value& value) {
  using trace::ValueKind;
  io(value.kind());
  switch (value.kind()) {
    case ValueKind::kBool: return io(value.as_bool());
    case ValueKind::kInt: return io(value.as_int());
    case ValueKind::kString: return io(value.text(), value.is_whole_float());
    case ValueKind::kBigInt:
    case ValueKind::kModelValue: return io(value.text());
    case ValueKind::kSequence:
    case ValueKind::kSet: return io(value.elements());
    case ValueKind::kRecord: return io(value.fields());
    case ValueKind::kMap: return io(value.entries());
    case ValueKind::kUnknown: return;
  }
}

void Transfer(ByteReader& io, trace::Value& value) {
  using trace::ValueKind;
  switch (const auto kind = io.Read<ValueKind>()) {
    case ValueKind::kBool: return value.AssignBool(io.Read<bool>());
    case ValueKind::kInt: return value.AssignInt(io.Read<std::int64_t>());
    case ValueKind::kString: {
      const auto text = io.Read<std::string_view>();
      return io.Read<bool>() ? value.AssignWholeFloat(text) : value.AssignText(kind, text);
    }
    case ValueKind::kBigInt: value = trace::Value::BigInt(io.Read<std::string>()); return;
    case ValueKind::kModelValue: return value.AssignText(kind, io.Read<std::string_view>());
    case ValueKind::kSequence:
    case ValueKind::kSet: return io(value.AssignElements(kind));
    case ValueKind::kRecord: return io(value.AssignFields());
    case ValueKind::kMap: return io(value.AssignEntries());
    case ValueKind::kUnknown: return value.AssignUnknown();
  }
}

template <typename Io, OfType<trace::Read> T>
void Transfer(Io& io, T& read) {
  io(read.location.variable, read.location.path, read.value);
}

template <typename Io, OfType<trace::Update> T>
void Transfer(Io& io, T& update) {
  io(update.location.variable, update.location.path, update.op, update.value);
}

template <typename Io, OfType<trace::Claim> T>
void Transfer(Io& io, T& claim) {
  io(claim.spec, claim.action, claim.args.named, claim.args.positional, claim.reads, claim.updates, claim.frame_closed,
     claim.steps);
}

template <typename Io, OfType<trace::LogLine> T>
void Transfer(Io& io, T& log) {
  io(log.is_verbatim, log.own_fields, log.is_text, log.prefix, log.lack, log.parts, log.differing);
}

namespace {

constexpr unsigned kHasLog = 1U;
constexpr unsigned kIsUncertain = 2U;

// What a mapping can read of an event. Most lines of a log have none of it.
template <typename Io, typename Event>
void TransferRareFields(Io& io, Event& event) {
  io(event.operation, event.outcome, event.versions, event.wall_ns, event.true_ns, event.group);
}

bool HasRareFields(const trace::Event& event) {
  return !event.operation.empty() || event.outcome || !event.versions.empty() || event.wall_ns || event.true_ns ||
         !event.group.empty();
}

std::uint64_t WriterOf(const LineOrder& order, const EntityLine& line) {
  return order.has_file_order ? line.position.file + 1 : (StableHash(line.event.id.node) + 2 * line.run) | 1U;
}

bool IsOlderThan(std::uint64_t age_ns, std::int64_t time_ns, std::int64_t now_ns) {
  return now_ns > time_ns && static_cast<std::uint64_t>(now_ns) - static_cast<std::uint64_t>(time_ns) > age_ns;
}

}  // namespace

std::uint32_t FileNames::NumberOf(const std::string& name) {
  const std::lock_guard lock(mutex_);
  const auto number = static_cast<std::size_t>(std::ranges::find(names_, name) - names_.begin());
  if (number == names_.size()) names_.push_back(name);
  return static_cast<std::uint32_t>(number);
}

std::string FileNames::NameOf(std::uint32_t number) const {
  const std::lock_guard lock(mutex_);
  return names_.at(number);
}

std::vector<std::string> FileNames::All() const {
  const std::lock_guard lock(mutex_);
  return names_;
}

void FileNames::Restore(std::vector<std::string> names) {
  const std::lock_guard lock(mutex_);
  names_ = std::move(names);
}

void FileNames::Rename(const std::string& from, const std::string& to) {
  const std::lock_guard lock(mutex_);
  std::ranges::replace(names_, from, to);
}

void TakeEvent(trace::Event& event, EntityLine& line) {
  trace::Event& own = line.event;
  if (HasRareFields(event) || HasRareFields(own)) return std::swap(own, event);
  own.claims.swap(event.claims);
  if (own.log != event.log) own.log = event.log;
  if (own.id.node != event.id.node) own.id.node = event.id.node;
  own.id.incarnation = event.id.incarnation;
  own.id.seq = event.id.seq;
  own.kind = event.kind;
  own.hybrid_ns = event.hybrid_ns;
  own.uncertainty_ns = event.uncertainty_ns;
}

void AppendLine(const EntityLine& line, std::string& bytes) {
  const trace::Event& event = line.event;
  ByteWriter io(bytes);
  io(line.position, line.offset, line.number_in_log, line.time_ns, event.id.node, event.id.incarnation, event.id.seq,
     event.kind, event.hybrid_ns, event.claims,
     (event.log ? kHasLog : 0U) | (event.uncertainty_ns > 0 ? kIsUncertain : 0U),
     line.run << 1U | (HasRareFields(event) ? 1U : 0U));
  if (event.log) io(*event.log);
  if (HasRareFields(event)) TransferRareFields(io, event);
  if (event.uncertainty_ns > 0) io(event.uncertainty_ns);
}

std::string EncodeLines(const std::vector<EntityLine>& lines) {
  std::string bytes;
  for (const EntityLine& line : lines) AppendLine(line, bytes);
  return bytes;
}

std::vector<EntityLine> DecodeLines(std::string_view bytes) {
  std::vector<EntityLine> lines;
  for (ByteReader io(bytes); !io.is_at_end();) {
    EntityLine& line = lines.emplace_back();
    trace::Event& event = line.event;
    unsigned parts = 0;
    std::uint64_t run_and_flag = 0;  // the lowest bit: the event has rare fields
    io(line.position, line.offset, line.number_in_log, line.time_ns, event.id.node, event.id.incarnation, event.id.seq,
       event.kind, event.hybrid_ns, event.claims, parts, run_and_flag);
    line.run = run_and_flag >> 1U;
    if ((parts & kHasLog) != 0) event.log = std::make_shared<const trace::LogLine>(io.Read<trace::LogLine>());
    if ((run_and_flag & 1U) != 0) TransferRareFields(io, event);
    if ((parts & kIsUncertain) != 0) io(event.uncertainty_ns);
  }
  return lines;
}

void AppendContent(const trace::Event& event, std::string& bytes) {
  ByteWriter io(bytes);
  io(event.kind, event.claims);
  if (event.log) io(event.log->prefix);
}

bool LineOrder::HasPassed(std::int64_t time_ns, std::int64_t now_ns) const {
  if (!is_open() || time_ns == LineTimes::kNone) return true;
  return IsOlderThan(static_cast<std::uint64_t>(clock_error_ns) + lateness_ns, time_ns + uncertainty_ns_max, now_ns);
}

bool LineOrder::EndsBefore(const EntityLine& line, std::int64_t time_ns) const {
  return has_clock && line.time_ns && IsOlderThan(clock_error_ns, *line.time_ns + line.event.uncertainty_ns, time_ns);
}

bool LineOrder::MayBeLate(std::int64_t time_ns, std::int64_t now_ns) const {
  return !IsOlderThan(std::max(clock_error_ns, kLatenessNsMax), time_ns, now_ns);
}

bool LineOrder::IsConcurrent(const LineTimes& earlier, const EntityLine& line) const {
  if (!line.time_ns) return false;
  if (!are_nodes_concurrent) return (is_guessed && *line.time_ns < earlier.latest_ns) || IsTie(earlier, line);
  // The file after a checkpoint may number its runs anew.
  if (*line.time_ns < earlier.latest_ns && !has_file_order) return true;
  const std::int64_t other_ns = WriterOf(*this, line) == earlier.writer ? earlier.other_node_ns : earlier.latest_ns;
  return other_ns != LineTimes::kNone && !IsOlderThan(clock_error_ns, other_ns + uncertainty_ns_max, *line.time_ns);
}

bool LineOrder::IsTie(const LineTimes& earlier, const EntityLine& line) const {
  return line.run > 0 && is_guessed && earlier.writer != 0 && earlier.writer <= line.run &&
         line.time_ns == earlier.latest_ns && !observe::TimeOfTick(line.event);
}

bool LineOrder::AreConcurrent(const EntityLine& earlier, const EntityLine& later) const {
  LineTimes times;
  Note(earlier, times);
  LineOrder of_line = *this;
  of_line.uncertainty_ns_max = earlier.event.uncertainty_ns;
  return of_line.IsConcurrent(times, later);
}

bool LineOrder::IsUnordered(const LineTimes& earlier, const EntityLine& line) const {
  return are_nodes_concurrent && (!line.time_ns || earlier.latest_ns == LineTimes::kNone) && earlier.writer != 0 &&
         earlier.writer != WriterOf(*this, line);
}

void LineOrder::Note(const EntityLine& line, LineTimes& times) const {
  if (are_nodes_concurrent) {
    const std::uint64_t node = WriterOf(*this, line);
    if (std::exchange(times.writer, node) != node) times.other_node_ns = times.latest_ns;
  } else if (line.time_ns > times.latest_ns || (line.time_ns == times.latest_ns && times.writer == 0)) {
    times.writer = observe::TimeOfTick(line.event) ? 0 : line.run + 1;
  }
  times.latest_ns = std::max(times.latest_ns, line.time_ns.value_or(LineTimes::kNone));
}

}  // namespace kelpie::entities
