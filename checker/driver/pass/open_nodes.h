// Tells a search over orders which nodes of a trace may still have events.
//
//   NodeSurvey survey(events, options);
//   OpenNodes open(events.merged(), survey);
//   open.Note(event.id, event.kind);       // for each event that is read
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "checker/driver/check_options.h"
#include "checker/driver/following.h"
#include "checker/driver/input/event_stream.h"
#include "trace/value/log_lanes.h"

namespace kelpie::driver {

// The nodes of a finished trace. A file of several nodes may have one that its header does not list, in any line.
class NodeSurvey {
 public:
  NodeSurvey(const EventStream& events, const CheckOptions& options) : events_(events), options_(options) {}

  void AddNodes(bool is_nodeless, std::set<std::string>& nodes) {
    // Only under a mapping may lines with and without a node share a file.
    if (options_.follow || events_.merged().is_as_written() || (is_nodeless && options_.maps.empty())) return;
    if (!std::exchange(is_done_, true)) {
      EventStream all = events_.Rewind();
      while (const trace::Event* event = all.NextAsWritten()) nodes_.insert(event->id.node);
    }
    nodes.insert(nodes_.begin(), nodes_.end());
  }

 private:
  const EventStream& events_;
  const CheckOptions& options_;
  bool is_done_ = false;
  std::set<std::string> nodes_;
};

// The nodes that may still have events.
class OpenNodes {
 public:
  OpenNodes(const trace::order::MergedTrace& trace, NodeSurvey& survey) : trace_(trace), survey_(survey) {}

  void Note(const trace::EventId& id, trace::EventKind kind) {
    LastEvent& event = last_events_[id.node];
    event.incarnation = id.incarnation;
    event.is_over = kind == trace::EventKind::kEnd;
  }

  // Also for each line of followed logs.
  void NoteTime(const trace::file::LocatedEvent& line) {
    settled_.Note(line);
    if (line.event.id.node != newest_) other_ = std::exchange(newest_, line.event.id.node);
    has_lanes_ = has_lanes_ || trace::WithoutLane(line.event.id.node) != line.event.id.node;
    is_in_time_ = line.settled_ns >= line.event.hybrid_ns;
  }

  // No further event will be read. From now on the nodes are those that are known, and each is over behind its `end`.
  void Stop() { is_stopped_ = true; }

  // Nothing: a file of several nodes does not tell which. A node is over behind its last process's `end`; one that
  // only stops may have lost events, which others may still name.
  [[nodiscard]] std::optional<std::set<std::string>> Get() const {
    // Any lane of sorted lines may go on. But what precedes the last lines of two lanes precedes one by its time, and
    // so all later lines.
    if (settled_.is_sorted() && newest_) {
      if (settled_.Covers(settled_)) return is_stopped_ ? std::set<std::string>() : std::set{*newest_};
      if (is_in_time_ && other_) return std::set{*newest_, *other_};
      if (!is_stopped_ || has_lanes_) return std::nullopt;
    }
    std::set<std::string> nodes(trace_.header().nodes.begin(), trace_.header().nodes.end());
    std::map<std::string, std::uint64_t> last;  // incarnation, by node
    bool is_any_mixed = false;
    const bool is_nodeless = trace_.files().size() == 1 && last_events_.contains("");
    for (const trace::order::FileFacts& file : trace_.files()) {
      const std::string& node = file.header.node;
      if (node.empty() && file.header.nodes.empty() && !is_nodeless && !IsKnown(file)) return std::nullopt;
      is_any_mixed = is_any_mixed || node.empty();
      if (!node.empty()) last[node] = std::max(last[node], file.header.incarnation);
    }
    if (is_any_mixed) survey_.AddNodes(is_nodeless, nodes);
    for (const auto& [node, incarnation] : last) nodes.insert(node);
    for (const auto& [node, event] : last_events_) nodes.insert(node);
    for (const auto& [node, event] : last_events_) {
      const auto own = last.find(node);
      const bool is_last = own != last.end() ? event.incarnation >= own->second : is_stopped_;
      if (event.is_over && (!is_any_mixed || is_stopped_) && is_last) nodes.erase(node);
    }
    return nodes;
  }

 private:
  [[nodiscard]] bool IsKnown(const trace::order::FileFacts& file) const { return is_stopped_ && file.event_count > 0; }

  struct LastEvent {
    std::uint64_t incarnation = 0;
    bool is_over = false;
  };
  const trace::order::MergedTrace& trace_;
  NodeSurvey& survey_;
  std::map<std::string, LastEvent> last_events_;
  bool is_stopped_ = false;
  SettledTime settled_{trace_};
  std::optional<std::string> newest_;  // the last two nodes that had a line
  std::optional<std::string> other_;
  bool has_lanes_ = false;
  bool is_in_time_ = false;  // no later line precedes the last one
};

}  // namespace kelpie::driver
