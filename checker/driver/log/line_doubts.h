// The doubts about single lines that depend on what a mapping makes of them.
//
//   doubts.NoteContinuation(role, is_wanted, place);
//   doubts.OfContinuedLines();                         // continued-line
//   doubts.WithoutDeclared(trace.Warnings());          // without damaged-line for the lines that IgnoredLines
//   describes
//
// A line may be noted several times, because the search over orders reads it again. Memory: a few places for each file.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "trace/file/log/inner_lines.h"
#include "trace/value/doubt.h"

namespace kelpie::driver {

class LineDoubts {
 public:
  // A rule has taken a line.
  void NoteTaken() { ++taken_count_; }
  // That line lacks the prefix of the record before it.
  // `is_step`: the rule does not just take any line. Once there is such a step, it does not matter.
  void NoteUnprefixed(bool is_step, const trace::Place& place);
  [[nodiscard]] bool has_unprefixed_step() const { return first_unprefixed_.line > 0; }
  // A line was kept from the rules. `is_wanted`: a rule would take it, and IgnoredLines does not describe it.
  void NoteContinuation(trace::file::Continuation::Role role, bool is_wanted, const trace::Place& place);
  // IgnoredLines describes a line about which the reader has raised this doubt.
  void NoteDeclared(trace::DoubtKind kind, const trace::Place& place);

  // Whether rules have taken both lines that lack the prefix and others. If all lack it, the program prints its steps.
  [[nodiscard]] bool has_doubtful_step() const { return has_unprefixed_step() && unprefixed_count_ < taken_count_; }
  [[nodiscard]] trace::Doubts OfContinuedLines() const;
  [[nodiscard]] trace::Doubts WithoutDeclared(trace::Doubts doubts) const;

 private:
  // A wanted line, and the last continued line below it.
  struct Block {
    trace::Place wanted;
    std::uint64_t last_line = 0;
  };
  struct Declared {
    std::uint64_t count = 0;
    std::map<std::string, std::uint64_t> last_lines;         // by file
    std::set<std::pair<std::string, std::uint64_t>> places;  // the first ones
  };

  std::uint64_t taken_count_ = 0;
  std::uint64_t unprefixed_count_ = 0;
  trace::Place first_unprefixed_;
  std::optional<trace::Place> first_wanted_;  // that no frame follows
  std::map<std::string, Block> open_blocks_;  // by file
  std::map<trace::DoubtKind, Declared> declared_;
};

}  // namespace kelpie::driver
