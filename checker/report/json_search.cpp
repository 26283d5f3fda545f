#include "checker/report/json_search.h"

#include <algorithm>

#include "checker/report/phrases.h"
#include "trace/value/event_names.h"

namespace kelpie::report {

namespace {

// "n1/1/7", as `trace cat --from` takes it; null where events have no node.
Json IdToJson(const trace::EventId& id) { return id.node.empty() ? Json() : Json(trace::ToText(id)); }

}  // namespace

std::uint64_t HiddenCount(const refine::CheckResult& r) {
  std::uint64_t count = r.hidden_unlisted;
  for (const refine::HiddenUse& use : r.hidden) count += use.count;
  return count;
}

Json HiddenToJson(const refine::CheckResult& r) {
  Json uses = Json::array();
  for (const refine::HiddenUse& use : r.hidden) {
    Json args = Json::object();
    for (const auto& [name, value] : use.arguments) args[name] = ToItf(value);
    uses.push_back(Json{{"before", use.before},
                        {"before_id", IdToJson(use.before_id)},
                        {"action", use.action},
                        {"args", args},
                        {"count", use.count}});
  }
  return uses;
}

Json RepairsToJson(const refine::CheckResult& r) {
  Json repairs = Json::array();
  for (const refine::Repair& repair : r.repairs) {
    repairs.push_back({{"kind", NameOf(repair.kind)},
                       {"tried", true},
                       {"helps", repair.helps},
                       {"text", repair.text},
                       {"event", repair.event},
                       {"event_id", IdToJson(repair.event_id)},
                       {"refused_then", repair.refused_then == 0 ? Json() : Json(repair.refused_then)},
                       {"refused_then_id", IdToJson(repair.refused_then_id)}});
  }
  return repairs;
}

Json OpenArgumentsToJson(const refine::CheckResult& r) {
  Json all = Json::array();
  for (const refine::OpenArgument& open : r.open_arguments) {
    Json values = Json::array();
    for (const eval::Value& value : open.values) values.push_back(ToItf(value));
    all.push_back({{"event", open.event},
                   {"event_id", IdToJson(open.event_id)},
                   {"action", open.action},
                   {"name", open.name},
                   {"values", std::move(values)}});
  }
  return all;
}

Json SensitivityToJson(const refine::CheckResult& r) {
  if (!r.sensitivity) return nullptr;
  Json counts = Json::array();
  for (const refine::SensitivityCount& c : *r.sensitivity) {
    counts.push_back({{"place", c.place},
                      {"tried", c.tried},
                      {"rejected", c.rejected},
                      {"late", c.late},
                      {"undecided", c.undecided}});
  }
  return counts;
}

Json LivenessToJson(const CheckCase& c) {
  Json properties = Json::array();
  for (const liveness::PropertyProgress& property : c.result.liveness) {
    Json owed = Json::array();
    for (const liveness::Obligation& one : property.owed) {
      Json bound = Json::object();
      for (const auto& [name, value] : one.bound) bound[name] = ToItf(value);
      const auto event = std::find_if(c.owed_since.begin(), c.owed_since.end(),
                                      [&](const refine::EventReference& known) { return known.index == one.since; });
      owed.push_back({{"text", one.span.is_known() ? Json(c.sources->TextOf(one.span)) : Json(nullptr)},
                      {"place", one.span.is_known() ? ToJson(c.sources->PlaceOf(one.span)) : Json(nullptr)},
                      {"bound", std::move(bound)},
                      {"since", one.since},
                      {"since_id", event == c.owed_since.end() ? Json(nullptr) : IdToJson(event->id)},
                      {"since_event", event == c.owed_since.end() ? Json(nullptr) : Json(EventName(*event))}});
    }
    properties.push_back({{"name", property.name},
                          {"result", liveness::NameOf(property.status)},
                          {"settled_at", property.at > 0 ? Json(property.at) : Json(nullptr)},
                          {"owed", std::move(owed)},
                          {"reason", property.reason.empty() ? Json(nullptr) : Json(property.reason)}});
  }
  return properties;
}

}  // namespace kelpie::report
