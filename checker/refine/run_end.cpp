#include "checker/refine/run_end.h"

#include "checker/refine/event_number.h"
#include "trace/value/log_lanes.h"

namespace kelpie::refine {

void RunEnd::Expect(const trace::Header& header) {
  if (!header.node.empty()) return;
  for (const std::string& node : header.nodes) open_.try_emplace(node);
}

void RunEnd::Note(const trace::Event& event, const std::string& file, std::uint64_t line) {
  const std::string& node = event.id.node;
  // A mapping leaves no claim of a line that it ignores.
  if (event.log && event.kind == trace::EventKind::kStep && event.claims.empty()) return;
  has_event_ = true;
  has_named_log_node_ = has_named_log_node_ || (event.log && !node.empty());
  if (event.kind == trace::EventKind::kEnd) {
    open_.erase(node);
    last_ends_[std::string(trace::EndsLanes(event) ? trace::WithoutLane(node) : node)] = {node, file, line};
    if (trace::EndsLanes(event))
      std::erase_if(open_, [&](const auto& one) { return trace::EndsLane(event, one.first); });
    if (!node.empty()) return;
    // A trace without nodes has one end, whichever nodes its header lists.
    std::erase_if(open_, [&](const auto& one) { return event.log || one.second.file.empty(); });
    if (!event.log) return;
    last_common_end_ = {node, file, line};
    return;
  }
  // An order of concurrent lines may put one after the end that precedes it in the file.
  if (last_common_end_ && line < last_common_end_->line && file == last_common_end_->file) return;
  OpenNode& open = open_[node];
  open.file = file;
  open.line = line;
}

std::optional<RunEnd::OpenNode> RunEnd::FindOpenNode() const {
  for (const auto& [name, last] : open_) {
    if (name.empty() && has_named_log_node_ && !last_common_end_) continue;
    OpenNode open{name, last.file, last.line};
    auto own = last_ends_.find(name);
    if (own == last_ends_.end()) own = last_ends_.find(NodeName({name}, last.file));
    if (const std::optional<OpenNode> end = own != last_ends_.end() ? own->second : last_common_end_) {
      open.end_file = end->file;
      open.end_line = end->line;
    }
    return open;
  }
  return has_event_ ? std::nullopt : std::optional(OpenNode());
}

std::string RunEnd::Describe() const {
  const std::optional<OpenNode> open = FindOpenNode();
  if (!open) return "";
  if (open->file.empty())
    return open->name.empty() ? "the run has no end event"
                              : "a header lists the node " + open->name + ", which has no event";
  const auto place = [](const std::string& file, std::uint64_t line) {
    return line > 0 ? EventPlace({.file = file, .line = line}) : "an event in " + file.substr(file.rfind('/') + 1);
  };
  const std::string node = NodeName({open->name}, open->file);
  const std::string who = node.empty() ? "the run" : node;
  const std::string last = place(open->file, open->line);
  if (!open->end_file.empty())
    return last + " comes after the end of " + who + " at " + place(open->end_file, open->end_line);
  return who + " has no end, and stops at " + last +
         (last_ends_.empty() ? R"(; in a log, LogFields must give the last line the kind "end")" : "");
}

}  // namespace kelpie::refine
