#include "checker/report/cause_finder.h"

#include "trace/file/json_write.h"

namespace kelpie::report {

std::vector<std::uint64_t> CauseFinder::Add(const trace::Event& event, std::uint64_t index) {
  std::set<std::uint64_t> causes;
  const auto add = [&](const trace::EventId& id) {
    if (const auto known = index_of_.find(id); known != index_of_.end()) causes.insert(known->second);
  };
  for (const trace::EventId& cause : event.causes) add(cause);
  for (const auto& [node, at] : event.vclock) {
    if (std::exchange(clock_of_[event.id.node][node], at) != at && node != event.id.node)
      add({node, at.first, at.second});
  }
  for (const auto& [name, version] : event.versions) {
    Object& object = objects_[name];
    if (object.event_count > 0 && object.event_count < event_count_) causes.insert(object.last_event);
    object = {index, object.event_count + 1};
  }
  for (const trace::Claim& claim : event.claims) AddElements(claim, index, causes);
  causes.erase(index);
  index_of_[event.id] = index;
  ++event_count_;
  return {causes.begin(), causes.end()};
}

void CauseFinder::AddElements(const trace::Claim& claim, std::uint64_t index, std::set<std::uint64_t>& causes) {
  for (const trace::UpdateOp op : {trace::UpdateOp::kRemove, trace::UpdateOp::kAdd}) {
    for (const trace::Update& update : claim.updates) {
      if (update.op != op || update.value.is_unknown()) continue;
      std::string key = claim.spec + ' ' + update.location.variable;
      for (const trace::Value& step : update.location.path) trace::file::AppendJson(step, key += ' ');
      trace::file::AppendJson(update.value, key += ' ');
      if (op == trace::UpdateOp::kAdd) {
        added_by_[std::move(key)] = index;
      } else if (const auto added = added_by_.extract(key)) {
        causes.insert(added.mapped());
      }
    }
  }
  for (const trace::Claim& step : claim.steps) AddElements(step, index, causes);
}

}  // namespace kelpie::report
