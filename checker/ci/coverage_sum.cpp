#include "checker/ci/coverage_sum.h"

#include <algorithm>

#include "checker/report/coverage.h"

namespace kelpie::ci {

namespace {

report::ActionPair PairIn(const Json& json) { return {TextField(json, "first"), TextField(json, "second")}; }

}  // namespace

tla::Span SpecCoverageSum::SpanAt(const Json& place) {
  if (place.is_null()) return {};
  const tla::Place at = report::ReadPlace(place);
  const auto file = file_indexes_.try_emplace(at.file, static_cast<std::uint32_t>(file_indexes_.size())).first;
  return {tla::FileId{file->second}, at.line, at.column, at.end_line, at.end_column};
}

void SpecCoverageSum::AddCounts(const Json& one, const char* outcome, Counts& sum) {
  if (sum.json.is_null()) {
    sum = {one, SpanAt(one.at("place"))};
    return;
  }
  for (const char* field : {"evaluated", outcome})
    sum.json[field] = CountField(sum.json, field) + CountField(one, field);
}

void SpecCoverageSum::AddGuards(const Json& coverage, const Json& details) {
  const Json::array_t& guards = ListField(coverage, "guards");
  for (std::size_t i = 0; i < guards.size(); ++i) {
    const auto id = details.at("guard_ids").at(i).get<std::uint32_t>();
    const auto [known, is_new] = guard_indexes_.try_emplace({TextField(guards[i], "action"), id}, guards_.size());
    if (is_new) guards_.emplace_back();
    AddCounts(guards[i], "false", guards_[known->second]);
  }
  for (const Json& guard : ListField(coverage, "never_false"))
    guard_texts_[guard.at("place").dump()] = TextField(guard, "text");
}

void SpecCoverageSum::AddPairs(const Json& coverage) {
  for (const Json& pair : ListField(coverage, "pairs")) pairs_[PairIn(pair)] += CountField(pair, "events");
  if (coverage.at("unseen_pairs").is_null()) return;
  if (!unseen_pairs_) unseen_pairs_.emplace();
  for (const Json& pair : ListField(coverage, "unseen_pairs")) unseen_pairs_->insert(PairIn(pair));
}

void SpecCoverageSum::Add(const Json& coverage, const Json& details) {
  if (first_.is_null()) first_ = coverage;
  trace_count_ += CountField(coverage, "traces");
  for (const auto& [action, count] : coverage.at("actions").items()) actions_[action] += count.get<std::uint64_t>();
  const Json::array_t& conditions = ListField(coverage, "conditions");
  for (std::size_t i = 0; i < conditions.size(); ++i)
    AddCounts(conditions[i], "true", conditions_[details.at("condition_ids").at(i).get<std::uint32_t>()]);
  AddGuards(coverage, details);
  AddPairs(coverage);
  for (const Json& one : ListField(details, "untrue")) {
    untrue_[one.at("id").get<std::uint32_t>()] = {TextField(one, "text"), one.at("actions"), SpanAt(one.at("parent")),
                                                  SpanAt(one.at("body"))};
  }
}

// A shard lists only the outermost conditions that were never true, and which those are depends on its traces. So the
// list is worked out again from the sums.
void SpecCoverageSum::FinishConditions(Json& coverage) const {
  std::vector<std::uint32_t> ids;
  ids.reserve(conditions_.size());
  for (const auto& [id, counts] : conditions_) ids.push_back(id);
  std::ranges::stable_sort(ids, &report::ComesBefore, [&](std::uint32_t id) { return conditions_.at(id).span; });
  Json& conditions = coverage["conditions"] = Json::array();
  std::vector<report::UntrueCondition> untrue;
  for (const std::uint32_t id : ids) {
    const Counts& counts = conditions_.at(id);
    conditions.push_back(counts.json);
    const auto details = untrue_.find(id);
    if (details == untrue_.end() || CountField(counts.json, "true") > 0) continue;
    untrue.push_back({{resolve::ExprId{id}, CountField(counts.json, "evaluated") > 0},
                      counts.span,
                      details->second.parent,
                      details->second.body});
  }
  Json& never_true = coverage["never_true"] = Json::array();
  for (const report::DeadPlace& dead : report::DeadPlaces(untrue)) {
    never_true.push_back({{"text", untrue_.at(dead.expr.index).text},
                          {"place", conditions_.at(dead.expr.index).json.at("place")},
                          {"reached", dead.is_reached},
                          {"actions", untrue_.at(dead.expr.index).actions}});
  }
}

void SpecCoverageSum::FinishGuards(Json& coverage) const {
  std::vector<Counts> sorted = guards_;
  std::ranges::stable_sort(sorted, &report::ComesBefore, &Counts::span);
  Json guards = Json::array();
  Json never_false = Json::array();
  for (const Counts& guard : sorted) {
    guards.push_back(guard.json);
    const Json& place = guard.json.at("place");
    const auto text = guard_texts_.find(place.dump());
    if (CountField(guard.json, "false") == 0 && text != guard_texts_.end())
      never_false.push_back({{"action", guard.json.at("action")}, {"text", text->second}, {"place", place}});
  }
  coverage["guards"] = std::move(guards);
  coverage["never_false"] = std::move(never_false);
}

void SpecCoverageSum::FinishPairs(Json& coverage) const {
  Json& pairs = coverage["pairs"] = Json::array();
  for (const auto& [pair, count] : pairs_)
    pairs.push_back({{"first", pair.first}, {"second", pair.second}, {"events", count}});
  if (!unseen_pairs_) return;
  Json& unseen = coverage["unseen_pairs"] = Json::array();
  for (const report::ActionPair& pair : *unseen_pairs_) {
    if (!pairs_.contains(pair)) unseen.push_back({{"first", pair.first}, {"second", pair.second}});
  }
}

Json SpecCoverageSum::Finish() const {
  Json coverage = first_;
  coverage["traces"] = trace_count_;
  coverage["actions"] = actions_;
  FinishConditions(coverage);
  FinishGuards(coverage);
  FinishPairs(coverage);
  return coverage;
}

void CoverageSum::Add(const Json& result) {
  if (result.at("exercised").is_null()) return;
  is_measured_ = true;
  const Json::array_t& exercised = ListField(result, "exercised");
  for (std::size_t i = 0; i < exercised.size(); ++i) {
    const Json& details = result.at("shard").at("coverage").at(i);
    Entry& entry = entries_[exercised[i].at("name").dump() + details.at("files").dump()];
    entry.rank = std::min(entry.rank, {CountField(details, "position"), i});
    entry.sum.Add(exercised[i], details);
  }
}

Json CoverageSum::Finish() const {
  if (!is_measured_) return nullptr;
  std::multimap<std::pair<std::uint64_t, std::size_t>, const SpecCoverageSum*> by_rank;
  for (const auto& [key, entry] : entries_) by_rank.emplace(entry.rank, &entry.sum);
  Json exercised = Json::array();
  for (const auto& [rank, sum] : by_rank) exercised.push_back(sum->Finish());
  return exercised;
}

}  // namespace kelpie::ci
