#include "checker/minimize/kept_events.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <set>

#include "checker/os/result_folder.h"
#include "trace/file/run.h"
#include "trace/file/trace_writer.h"

namespace kelpie::minimize {

namespace {

using Lane = std::pair<std::string, std::uint64_t>;  // node, incarnation
// The latest kept event of each node that an event comes after, as a position in the result.
using Past = std::map<std::string, std::size_t>;

class Renumbering {
 public:
  explicit Renumbering(bool is_chain) : is_chain_(is_chain) {}

  void Add(const trace::Event& event, bool is_kept) {
    Past past = past_of_node_[event.id.node];
    for (const trace::EventId& cause : event.causes) Join(past, past_of_event_[cause]);
    for (const auto& [node, at] : event.vclock) {
      if (node != event.id.node) Join(past, past_of_event_[{node, at.first, at.second}]);
    }
    for (const auto& [object, version] : event.versions) Join(past, past_of_object_[object]);
    if (is_chain_ && !kept_.empty()) past[kept_.back().id.node] = kept_.size() - 1;
    if (is_kept) Keep(event, past);
    for (const auto& [object, version] : event.versions) past_of_object_[object] = past;
    past_of_event_[event.id] = past;
    past_of_node_[event.id.node] = std::move(past);
  }
  [[nodiscard]] std::vector<trace::Event> Take() { return std::move(kept_); }

 private:
  static void Join(Past& past, const Past& other) {
    for (const auto& [node, at] : other) past[node] = std::max(past[node], at);
  }

  void Keep(const trace::Event& event, Past& past) {
    Past& told = told_of_node_[event.id.node];
    trace::Event kept = event;
    kept.id.seq = ++seq_of_lane_[{event.id.node, event.id.incarnation}];
    kept.causes.clear();
    kept.vclock.clear();
    kept.versions.clear();
    for (const auto& [node, at] : past) {
      const auto known = told.find(node);
      const bool is_told = known != told.end() && known->second >= at;  // by the node's kept events before
      if (node != event.id.node && !is_told) kept.causes.push_back(kept_[at].id);
    }
    past[event.id.node] = kept_.size();
    told = past;
    kept_.push_back(std::move(kept));
  }

  bool is_chain_;
  std::vector<trace::Event> kept_;
  std::map<Lane, std::uint64_t> seq_of_lane_;
  std::map<std::string, Past> past_of_node_;
  std::map<std::string, Past> told_of_node_;  // what its kept events come after, as they say
  std::map<std::string, Past> past_of_object_;
  std::map<trace::EventId, Past> past_of_event_;
};

}  // namespace

std::vector<trace::Event> Renumber(const std::vector<trace::Event>& events, const std::vector<bool>& is_kept,
                                   bool is_chain) {
  Renumbering renumbering(is_chain);
  for (std::size_t i = 0; i < events.size(); ++i) renumbering.Add(events[i], is_kept[i]);
  return renumbering.Take();
}

std::string WriteRun(const std::string& folder, const trace::Header& header, const std::vector<trace::Event>& events) {
  os::ResultFolder result(folder);
  if (result.fresh().empty()) return result.Commit({});
  std::vector<std::string> names;
  std::map<Lane, std::vector<const trace::Event*>> lanes;
  std::set<std::string> nodes;
  for (const trace::Event& event : events) {
    lanes[{event.id.node, event.id.incarnation}].push_back(&event);
    if (!event.id.node.empty()) nodes.insert(event.id.node);
  }
  for (const auto& [lane, lane_events] : lanes) {
    trace::Header own = header;
    own.nodes.assign(nodes.begin(), nodes.end());
    own.node = lane.first;
    own.incarnation = lane.second;
    const std::string name =
        lane.first.empty() ? "trace.jsonl" : trace::file::FileNameOf(lane.first, lane.second, true);
    names.push_back(name);
    auto writer = trace::file::TraceWriter::Create((std::filesystem::path(result.fresh()) / name).string(), own,
                                                   {.format = trace::file::Format::kJsonLines});
    if (!writer.ok()) return writer.error().message;
    for (const trace::Event* event : lane_events) {
      if (const auto status = writer->Append(*event); !status.ok()) return status.error().message;
    }
    if (const auto status = writer->Close(); !status.ok()) return status.error().message;
  }
  return result.Commit(names);
}

}  // namespace kelpie::minimize
