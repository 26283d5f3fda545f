// Whether a run has ended: the last event of every node is an `end` event.
//
//   end.Note(event, where);                               // each event
//   if (const auto open = end.FindOpenNode()) ...
//
// In a log, an `end` line without a node ends all nodes, and other lines without a node count only if no line has one.
// Memory: one entry for each node.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "trace/value/event.h"

namespace kelpie::refine {

class RunEnd {
 public:
  struct OpenNode {
    std::string name;
    std::string file;  // of its last event; empty: it has none
    std::uint64_t line = 0;
    std::string end_file = {};  // of an end before its last event; empty: there is none
    std::uint64_t end_line = 0;
  };

  // Before the first event. A node that the header lists is open until its end, unless the trace is that of one node.
  void Expect(const trace::Header& header);
  void Note(const trace::Event& event, const std::string& file, std::uint64_t line);
  // Nothing if the run has ended. A run without events has not.
  [[nodiscard]] std::optional<OpenNode> FindOpenNode() const;
  // `is_assumed`: as Budget::assumes_end.
  [[nodiscard]] bool HasEnded(bool is_assumed) const { return is_assumed || !FindOpenNode(); }
  // Why the run has not ended, with the lines in question. Empty if it has.
  [[nodiscard]] std::string Describe() const;

 private:
  std::map<std::string, OpenNode> open_;
  std::map<std::string, OpenNode> last_ends_;  // by node
  std::optional<OpenNode> last_common_end_;
  bool has_event_ = false;
  bool has_named_log_node_ = false;
};

}  // namespace kelpie::refine
