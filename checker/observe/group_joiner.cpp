#include "checker/observe/group_joiner.h"

#include <algorithm>
#include <utility>

namespace kelpie::observe {

namespace {

// What `more` says beside `all`; an error when the two cannot be one action.
std::optional<BadInput> Unite(trace::Claim& all, const trace::Claim& more, const std::string& group, bool is_verbatim) {
  const auto refuse = [&](std::string what, std::string found, std::string expected) {
    return BadInput{"group", "the events of group " + group + " " + std::move(what), std::move(found),
                    std::move(expected), "a group is one action; events of several actions need no group"};
  };
  if (!all.steps.empty() || !more.steps.empty()) return refuse("claim several actions with `steps`", "", "one action");
  if (all.action.empty()) all.action = more.action;
  if (!more.action.empty() && more.action != all.action) {
    return refuse("claim different actions", more.action, all.action);
  }
  if (!more.args.positional.empty()) {
    if (!all.args.empty() && !(all.args == more.args)) return refuse("give arguments by position twice", "", "names");
    all.args.positional = more.args.positional;
  }
  for (const auto& [name, value] : more.args.named) {
    const auto known = std::ranges::find(all.args.named, name, &trace::Value::Field::first);
    if (known == all.args.named.end()) {
      all.args.named.emplace_back(name, value);
    } else if (!(known->second == value) && is_verbatim) {
      known->second.AssignUnknown();  // lines differ in time stamps and the like; the group lacks such a field
    } else if (!(known->second == value)) {
      return refuse("give the argument " + name + " different values", "", "one value");
    }
  }
  all.reads.insert(all.reads.end(), more.reads.begin(), more.reads.end());
  all.updates.insert(all.updates.end(), more.updates.begin(), more.updates.end());
  for (const auto& [variable, is_closed] : more.frame_closed) all.frame_closed[variable] |= is_closed;
  return std::nullopt;
}

}  // namespace

Result<const trace::Event*> GroupJoiner::Join(const trace::Event& event, std::uint64_t index) {
  if (event.group.empty()) return &event;
  const auto size = sizes_.find(event.group);
  if (size == sizes_.end()) {
    return BadInput{"group", "the last event of the group " + event.group + " is not known", event.group, "",
                    "a trace with groups is read twice: write it to a file first"};
  }
  if (event.kind != trace::EventKind::kStep) {
    return BadInput{"group", "only events of kind step can be joined by `group`", event.group, "step", ""};
  }
  Begun& begun = begun_[event.group];
  if (begun.count == 0) {
    begun.index = index;
    begun.node = event.id.node;
  }
  begun.is_of_many |= begun.node != event.id.node;
  std::vector<trace::Claim>& claims = begun.claims;
  for (const trace::Claim& claim : event.claims) {
    const auto same = std::ranges::find(claims, claim.spec, &trace::Claim::spec);
    if (same == claims.end()) {
      claims.push_back(claim);
    } else if (auto bad = Unite(*same, claim, event.group, event.log && event.log->is_verbatim)) {
      return std::move(*bad);
    }
  }
  if (++begun.count < size->second) return static_cast<const trace::Event*>(nullptr);
  is_any_apart_ |= begun.is_of_many && index - begun.index >= begun.count;
  joined_ = event;
  joined_.claims = std::move(claims);
  joined_.group.clear();
  begun_.erase(event.group);
  return &joined_;
}

}  // namespace kelpie::observe
