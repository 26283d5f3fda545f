// A line of the log as an entity keeps it, and which of an entity's lines may have happened in either order.
//
//   AppendLine(line, entity.lines);
//   for (const EntityLine& line : DecodeLines(entity.lines)) ...
#pragma once

#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/entities/storage/bytes.h"
#include "trace/value/event.h"

namespace kelpie::entities {

// The names of the log's files, by number. Threads: any.
class FileNames {
 public:
  [[nodiscard]] std::uint32_t NumberOf(const std::string& name);
  [[nodiscard]] std::string NameOf(std::uint32_t number) const;
  [[nodiscard]] std::vector<std::string> All() const;
  // Takes what All returned.
  void Restore(std::vector<std::string> names);
  // A rotation has renamed the file. Its earlier lines keep their number, and `from` gets a new one.
  void Rename(const std::string& from, const std::string& to);

 private:
  mutable std::mutex mutex_;
  std::vector<std::string> names_;
};

struct LinePosition {
  std::uint64_t index = 0;  // among all events of the log, from 1 on
  std::uint64_t line = 0;
  std::uint32_t file = 0;
};

template <typename Io, OfType<LinePosition> T>
void Transfer(Io& io, T& position) {
  io(position.index, position.line, position.file);
}

struct EntityLine {
  trace::Event event;
  LinePosition position;
  std::uint64_t offset = 0;
  std::uint64_t number_in_log = 0;      // among the events of all parts of its log; 0: EntityStart does not read it
  std::optional<std::int64_t> time_ns;  // absent: it has no time that could order it
  std::uint64_t run = 0;  // how often the times of the steps have decreased: of its node, if nodes are concurrent
};

// Moves what a mapping can read of `event` into the line, and leaves the memory of its earlier event behind.
void TakeEvent(trace::Event& event, EntityLine& line);
void AppendLine(const EntityLine& line, std::string& bytes);
[[nodiscard]] std::string EncodeLines(const std::vector<EntityLine>& lines);
[[nodiscard]] std::vector<EntityLine> DecodeLines(std::string_view bytes);
// What the line says, without its place and its number in the log.
void AppendContent(const trace::Event& event, std::string& bytes);

// The `time` of LogFields may be a number of any unit. It is in nanoseconds only if it is a date.
[[nodiscard]] inline bool IsDate(std::int64_t time) {
  constexpr std::int64_t kYear2001Ns = 1'000'000'000'000'000'000;
  return time >= kYear2001Ns;
}

// Enough of some lines to decide whether a later one is concurrent with one of them.
struct LineTimes {
  static constexpr std::int64_t kNone = INT64_MIN;

  std::int64_t latest_ns = kNone;
  std::int64_t other_node_ns = kNone;  // the latest of the nodes other than that of the last line
  // Of concurrent nodes: that of the last line, as a hash. Otherwise: 1 + the run of the first step at `latest_ns`.
  // 0: there is no such line.
  std::uint64_t writer = 0;
};

template <typename Io, OfType<LineTimes> T>
void Transfer(Io& io, T& times) {
  io(times.latest_ns, times.other_node_ns, times.writer);
}

inline constexpr std::int64_t kLatenessNsMax = 5'000'000'000;

struct LineOrder {
  // Times order the lines of different nodes, unless they differ by at most the clock error.
  bool are_nodes_concurrent = false;
  // Nothing but the file orders the lines, so two whose stamps decrease may have happened in either order.
  bool is_guessed = false;
  // The log declares its times, but is not sorted by them. Each run of a node then counts as a node.
  bool has_unsorted_times = false;
  bool has_file_order = false;  // each file counts as one node, whichever nodes its lines name
  bool has_clock = false;       // for the lines of different nodes
  std::int64_t clock_error_ns = 0;
  std::int64_t uncertainty_ns_max = 0;  // of the lines' events; only AreConcurrent uses that of each
  std::int64_t lateness_ns = 0;         // by which a line may be behind the time of the log when it is read

  [[nodiscard]] bool is_open() const { return are_nodes_concurrent || is_guessed; }
  // Whether no line that is read at the time `now_ns` should be concurrent with one at `time_ns`.
  [[nodiscard]] bool HasPassed(std::int64_t time_ns, std::int64_t now_ns) const;
  // Whether the clocks prove that the line has happened before one at `time_ns`.
  [[nodiscard]] bool EndsBefore(const EntityLine& line, std::int64_t time_ns) const;
  // Whether a buffered writer may still add a line with the stamp `time_ns` when the log has reached `now_ns`.
  [[nodiscard]] bool MayBeLate(std::int64_t time_ns, std::int64_t now_ns) const;
  // Whether `line` may precede one of `earlier`, which were read before it.
  [[nodiscard]] bool IsConcurrent(const LineTimes& earlier, const EntityLine& line) const;
  // The line has the latest time of `earlier`, but a time has decreased between them, so another writer may have
  // written it. It is then concurrent.
  [[nodiscard]] bool IsTie(const LineTimes& earlier, const EntityLine& line) const;
  [[nodiscard]] bool AreConcurrent(const EntityLine& earlier, const EntityLine& later) const;
  // The line is of another node than the last one, and one of the two has no time.
  [[nodiscard]] bool IsUnordered(const LineTimes& earlier, const EntityLine& line) const;
  void Note(const EntityLine& line, LineTimes& times) const;
};

}  // namespace kelpie::entities
