#include "checker/stored/saved_result.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "checker/report/json/entity_json.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::stored {

using report::Json;

namespace {

// A result without `extent` has no timelines. Its list of failures gives the beginning of each.
bool AddTimelines(Json& entities) {
  if (entities.contains("extent")) return false;
  std::map<std::string, report::FailureTimeline> by_title;
  for (const Json& failure : entities.at("failures")) {
    const std::uint64_t index = failure.at("index").get_ref<const Json::number_unsigned_t&>();
    by_title[failure.at("cause").get<std::string>()].Add(index, std::nullopt);
  }
  for (Json& cause : entities.at("causes")) {
    // Of two causes with one title, the first gets the failures.
    cause["timeline"] = report::TimelineToJson(std::exchange(by_title[cause.at("title").get<std::string>()], {}));
  }
  entities["extent"] = {{"index", 0U}, {"time_ms", nullptr}};
  return true;
}

// Before a doubt had the fields `count` and `key`, it had them only in these sentences.
void RecoverCountAndKey(trace::Doubt& doubt) {
  using trace::DoubtKind;
  const std::string message = doubt.message;
  const auto between = [&](std::string_view before, std::string_view after) {
    const std::size_t end = message.rfind(after);
    const std::size_t begin = end == std::string::npos ? end : message.rfind(before, end);
    return begin == std::string::npos ? "" : message.substr(begin + before.size(), end - begin - before.size());
  };
  if (doubt.is(DoubtKind::kUnreadField)) doubt.key = between("the field `", "`, which is named");
  if (doubt.is(DoubtKind::kNeverEqual)) doubt.key = between(" compares ", ", and these are never equal");
  if (doubt.is(DoubtKind::kUnusedAcceptance)) doubt.key = doubt.PlaceText();
  if (doubt.is(DoubtKind::kUnusedRule)) {
    doubt.key = doubt.subject.substr(std::min(doubt.subject.size(), std::string_view("mapping rule ").size()));
    doubt.count = message.starts_with("no event met") ? 0 : 1;
  }
  const std::string digits = between(" (", " such line");
  const std::uint64_t count = std::strtoull(digits.c_str(), nullptr, 10);
  if (count > 0 && doubt.is(DoubtKind::kTimeGoesBack)) {
    doubt = report::LateLinesDoubt(doubt.place, count, message.starts_with("by its time stamp"));
  } else if (count > 0 && doubt.is(DoubtKind::kExcludedLine)) {
    const std::size_t begin = message.rfind(" (" + digits + " such line");
    doubt.message.erase(begin, message.find(')', begin) + 1 - begin);
    doubt.count = count;
  }
}

bool UpgradeShardDoubt(Json& json) {
  if (json.contains("key")) return false;
  json.update({{"key", ""}, {"count", 1U}});
  trace::Doubt doubt = report::ReadShardDoubt(json);
  RecoverCountAndKey(doubt);
  json = report::ShardDoubtToJson(doubt);
  return true;
}

}  // namespace

bool UpgradeResult(Json& result) {
  bool has_changed = false;
  for (Json& check : result.at("checks")) {
    const auto entities = check.find("entities");
    if (entities == check.end() || entities->is_null()) continue;
    has_changed |= AddTimelines(*entities);
    if (entities->at("shard").is_null()) continue;
    for (Json& doubt : entities->at("shard").at("doubts")) has_changed |= UpgradeShardDoubt(doubt);
  }
  return has_changed;
}

}  // namespace kelpie::stored
