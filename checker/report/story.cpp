#include "checker/report/story.h"

#include <algorithm>
#include <map>
#include <set>

#include "checker/report/cause_finder.h"
#include "checker/report/phrases.h"
#include "trace/value/lookup.h"

namespace kelpie::report {

namespace {

constexpr std::size_t kHeardMax = 8;       // of events that others were heard from
constexpr std::size_t kNeighboursMax = 3;  // on each side of the refused event

std::string ArgumentsText(const trace::Claim& claim) {
  std::string text;
  const auto add = [&](const std::string& name, const trace::Value& value) {
    const std::string shown = refine::ScalarText(value);
    if (shown.empty()) return;
    text += (text.empty() ? "" : ", ") + (name.empty() ? "" : name + " = ") + Shorten(shown, 40);
  };
  for (const auto& [name, value] : claim.args.named) add(name, value);
  for (const trace::Value& value : claim.args.positional) add("", value);
  return text;
}

class Teller {
 public:
  Teller(const std::vector<PlacedEvent>& window, const refine::CheckResult& result) : window_(window), result_(result) {
    CauseFinder finder;
    for (const PlacedEvent& one : window) causes_[one.index] = finder.Add(one.event, one.index);
  }

  Story Tell() {
    StoryEvent& refused = Add(*result_.failed_at);
    refused.is_refused = refused.is_part = true;
    const std::uint64_t end = refused.index;
    // The page shows only the nearest explanation.
    if (!result_.explanations.empty()) AddWriters(result_.explanations.front(), end);
    AddHeard(end);
    AddNeighbours(end);
    std::set<std::string> nodes;
    for (auto& [index, event] : events_) {
      nodes.insert(event.id.node);
      story_.events.push_back(std::move(event));
    }
    story_.nodes.assign(nodes.begin(), nodes.end());
    return std::move(story_);
  }

 private:
  const PlacedEvent* Placed(std::uint64_t index) const {
    const auto at = std::ranges::lower_bound(window_, index, {}, &PlacedEvent::index);
    return at != window_.end() && at->index == index ? &*at : nullptr;
  }

  StoryEvent& Add(const refine::EventReference& where) {
    StoryEvent& event = events_[where.index];
    if (event.index != 0) return event;
    event.index = where.index;
    event.id = where.id;
    event.where = where;
    event.action = where.action;
    for (const auto& [name, value] : where.arguments) {
      if (value == "..." || value == "?") continue;
      event.arguments += (event.arguments.empty() ? "" : ", ") + name + " = " + Shorten(value, 40);
    }
    return event;
  }

  StoryEvent& Add(const PlacedEvent& placed) {
    StoryEvent& event = events_[placed.index];
    if (event.index != 0) return event;
    event.index = placed.index;
    event.id = placed.event.id;
    event.where = {.id = event.id, .index = event.index, .file = placed.file, .line = placed.line};
    if (const trace::Claim* claim = trace::ClaimAbout(placed.event, result_.claimed_spec)) {
      const bool is_observation = placed.event.kind == trace::EventKind::kObserve;
      event.action = claim->action.empty() && is_observation ? "an observation" : claim->action;
      event.arguments = ArgumentsText(*claim);
    }
    return event;
  }

  void AddWriters(const refine::Explanation& explanation, std::uint64_t end) {
    for (const refine::Writer& writer : explanation.written_by) {
      if (writer.event.index == 0 || writer.event.index == end) continue;
      StoryEvent& event = Add(writer.event);
      event.is_part = true;
      event.roles.push_back("wrote " + Shorten(writer.location, 60));
      story_.links.push_back({event.index, end, true});
    }
    if (const auto& entity = explanation.entity) AddEntity(*entity, end);
  }

  void AddEntity(const refine::EntityHistory& entity, std::uint64_t end) {
    for (const refine::EventReference& earlier : entity.events) {
      if (earlier.index == end) continue;
      StoryEvent& event = Add(earlier);
      event.is_part = true;
      if (event.roles.empty()) event.roles.push_back("has the same " + entity.name);
    }
  }

  void AddHeard(std::uint64_t end) {
    std::vector<std::uint64_t> todo = {end};
    for (std::size_t i = 0; i < todo.size(); ++i) {
      for (const std::uint64_t from : causes_[todo[i]]) {
        const PlacedEvent* placed = Placed(from);
        if (placed == nullptr || from > todo[i]) continue;
        const bool is_new = std::find(todo.begin(), todo.end(), from) == todo.end();
        if (is_new && todo.size() > kHeardMax) continue;
        StoryEvent& event = Add(*placed);
        event.is_part = true;
        event.roles.push_back("heard by " + EventText(events_[todo[i]].where));
        story_.links.push_back({from, todo[i], false});
        if (is_new) todo.push_back(from);
      }
    }
  }

  void AddNeighbours(std::uint64_t end) {
    std::size_t before = 0;
    std::size_t after = 0;
    for (auto one = window_.rbegin(); one != window_.rend() && before < kNeighboursMax; ++one) {
      if (one->index >= end || trace::ClaimAbout(one->event, result_.claimed_spec) == nullptr) continue;
      ++before;
      Add(*one);
    }
    for (const PlacedEvent& one : window_) {
      if (one.index <= end || after == kNeighboursMax - 1 ||
          trace::ClaimAbout(one.event, result_.claimed_spec) == nullptr)
        continue;
      ++after;
      Add(one);
    }
  }

  const std::vector<PlacedEvent>& window_;
  const refine::CheckResult& result_;
  std::map<std::uint64_t, std::vector<std::uint64_t>> causes_;
  std::map<std::uint64_t, StoryEvent> events_;
  Story story_;
};

}  // namespace

Story TellStory(const std::vector<PlacedEvent>& window, const refine::CheckResult& result) {
  if (!result.failed_at || result.failed_at->index == 0) return {};
  return Teller(window, result).Tell();
}

}  // namespace kelpie::report
