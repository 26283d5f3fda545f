#include "checker/refine/run_end.h"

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
    if (!name.empty() || !has_named_log_node_ || last_common_end_) return OpenNode{name, last.file, last.line};
  }
  return has_event_ ? std::nullopt : std::optional(OpenNode());
}

}  // namespace kelpie::refine
