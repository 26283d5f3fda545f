// Translates vector clocks of plain counters into the lines that they name.
//
//   PlainClocks clocks;
//   Status added = clocks.Add(line);                // each line; those of one node in their order
//   clocks.Complete();                              // or Rewind(), to add the same lines again while translating
//   auto awaited = clocks.Translate(line, warnings);
//
// A translated clock names, for each other node, the last line with a smaller clock. Counters may skip values, because
// a log need not show every tick. Cost: O(nodes^2) a line, amortized. Memory: the clocks that have been added and
// that a line which is not yet translated may still name.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "trace/file/located_event.h"
#include "trace/file/read_warning.h"

namespace kelpie::trace::order {

class PlainClocks {
 public:
  using Position = std::pair<std::uint64_t, std::uint64_t>;  // incarnation, seq

  // Fails for a clock of pairs, and for a plain clock without a counter for its own node.
  [[nodiscard]] static Status CheckForm(const file::LocatedEvent& line);
  // The error for a node whose lines are not those that were surveyed.
  [[nodiscard]] static Error Changed(const file::LocatedEvent& line, const std::string& node);

  // Fails if the line's clock or counter is smaller than that of its node's previous line.
  [[nodiscard]] Status Add(const file::LocatedEvent& line);
  // As Add, but keeps only the last clock of each node. Rewind must follow.
  [[nodiscard]] Status Survey(const file::LocatedEvent& line);
  // All lines have been added.
  void Complete();
  // All lines have been surveyed, and will now be added.
  void Rewind();

  // A node of which a line that has not been added may have a smaller clock.
  struct Awaited {
    std::string node;
    Position after = {0, 0};  // its last line that is known to have a smaller clock
  };
  // Rewrites the clock of the line, or leaves it and says what is awaited. Fails if two clocks contradict each other.
  // Requires: Complete or Rewind was called; the line is the first of its node that has an untranslated plain clock.
  [[nodiscard]] Result<std::optional<Awaited>> Translate(file::LocatedEvent& line, file::ReadWarnings& warnings);

 private:
  using Counts = std::vector<std::pair<std::size_t, std::uint64_t>>;  // by index in nodes_, in the order of the names
  struct Source {
    std::size_t file = 0;  // in files_
    std::uint64_t line = 0;
  };
  struct Stamp {
    Counts counts;
    std::uint64_t own = 0;
    std::uint64_t sum = 0;
    Position position;
    Source source;
  };
  // How far the lines of one node have come in the clocks of another.
  struct Cursor {
    std::uint64_t passed = 0;  // clocks that are smaller
    std::uint64_t own = 0;     // of the last of them
    Position position = {0, 0};
    std::uint64_t final_count = 0;  // of the other node, in the last clock of this one
  };
  struct Node {
    std::string name;
    bool has_lines = false;
    bool is_reported_silent = false;
    std::optional<std::pair<std::int64_t, Source>> counter;  // the last one
    std::deque<Stamp> stamps;
    std::uint64_t dropped = 0;  // before `stamps`
    std::uint64_t translated = 0;
    std::uint64_t total = 0;
    std::unordered_map<std::size_t, Cursor> cursors;  // by the other node
  };

  [[nodiscard]] std::size_t IndexOf(const std::string& name);
  [[nodiscard]] Source SourceOf(const file::LocatedEvent& line);
  [[nodiscard]] std::string NameOf(const Source& source) const;
  // Whether no counter of `stamp` exceeds that of the clock in `spread_`.
  [[nodiscard]] bool IsCovered(const Stamp& stamp) const;
  // The first clock of `other` that is not smaller than the one in `spread_`. Null: there is none, or none yet.
  [[nodiscard]] const Stamp* Advance(Cursor& cursor, const Node& other, std::uint64_t sum) const;
  [[nodiscard]] Result<std::optional<Awaited>> AdvanceAll(const file::LocatedEvent& line, std::size_t index,
                                                          const Stamp& stamp, file::ReadWarnings& warnings);
  void DropUnneeded(std::size_t index);
  [[nodiscard]] Error Contradiction(const file::LocatedEvent& line, const Node& node, const Stamp& earlier) const;

  std::deque<Node> nodes_;
  std::unordered_map<std::string, std::size_t> index_by_name_;
  std::vector<std::string> files_;
  std::unordered_map<std::string, std::size_t> index_by_file_;
  std::vector<std::uint64_t> spread_;  // one clock by index in nodes_; all zero between calls
  std::size_t silent_count_ = 0;
  bool is_rewound_ = false;
};

}  // namespace kelpie::trace::order
