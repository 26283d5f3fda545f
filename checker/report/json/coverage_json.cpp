#include "checker/report/json/coverage_json.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "checker/program/formula_parts.h"
#include "checker/report/coverage.h"

namespace kelpie::report {

// What the JSON shows of a condition or a guard beside its counts.
struct CoveredExpr {
  tla::Place place;
  tla::Place as_read;     // identifies it; one place in an algorithm may have several expressions in the translation
  UntrueCondition spans;  // `parent` and `body` only if the condition was never true
  std::string text;       // only if it was never true or never false
  std::set<std::string> actions;  // only if it was never true
};
using CoveredExprs = std::map<std::uint32_t, CoveredExpr>;  // by expression

namespace {

// By expression: the actions in whose text it stands, or in that of an operator that they use.
std::vector<std::set<std::string>> ActionsByExpr(const program::Program& program) {
  std::vector<std::set<std::string>> actions(program.spec->exprs.size());
  for (const program::ActionOperator& action : program.actions) {
    if (!action.is_leaf) continue;
    for (const resolve::ExprId id : program::MentionedExprs(program, {program.Body(action.definition)}))
      actions[id.index].insert(action.name);
  }
  return actions;
}

CoveredExprs DescribeExprs(const MergedCoverage& coverage) {
  const program::Program& program = *coverage.program;
  CoveredExprs exprs;
  const auto add = [&](resolve::ExprId id) {
    const tla::Span& span = program.expr(id).span;
    exprs[id.index] = !span.is_known() ? CoveredExpr()
                                       : CoveredExpr{.place = coverage.sources->PlaceOf(span),
                                                     .as_read = coverage.sources->PlaceAsRead(span),
                                                     .spans = {.span = span},
                                                     .text = std::string(coverage.sources->TextOf(span))};
  };
  for (const eval::TruthCount& truth : coverage.truths) add(truth.expr);
  for (const refine::GuardCount& guard : coverage.guards) add(guard.expr);
  const auto actions = ActionsByExpr(program);
  for (const UntrueCondition& untrue : UntrueConditions(coverage.truths, program)) {
    CoveredExpr& expr = exprs.at(untrue.place.expr.index);
    expr.spans = untrue;
    expr.actions = actions[untrue.place.expr.index];
  }
  return exprs;
}

void AddTranslatedPlace(const CoveredExpr& expr, Json& json) {
  if (Json place = PlaceToJson(expr.as_read); place != json["place"]) json["translated_place"] = std::move(place);
}

tla::Place ReadTranslatedPlace(const Json& json) { return ReadPlace(json.value("translated_place", json.at("place"))); }

void WriteConditions(const CoverageCounts& counts, const CoveredExprs& exprs, Json& json) {
  Json conditions = Json::array();
  std::vector<UntrueCondition> untrue;
  for (const eval::TruthCount& truth : counts.truths) {
    const CoveredExpr& expr = exprs.at(truth.expr.index);
    conditions.push_back(
        {{"place", PlaceToJson(expr.place)}, {"evaluated", truth.evaluated_count}, {"true", truth.held_count}});
    AddTranslatedPlace(expr, conditions.back());
    if (truth.held_count == 0 && expr.spans.span.is_known())
      untrue.emplace_back(expr.spans).place = {truth.expr, truth.evaluated_count > 0};
  }
  Json never_true = Json::array();
  for (const DeadPlace& dead : DeadPlaces(untrue)) {
    const CoveredExpr& expr = exprs.at(dead.expr.index);
    never_true.push_back({{"text", expr.text},
                          {"place", PlaceToJson(expr.place)},
                          {"reached", dead.is_reached},
                          {"actions", expr.actions}});
  }
  json["conditions"] = std::move(conditions);
  json["never_true"] = std::move(never_true);
}

void WriteGuards(const CoverageCounts& counts, const CoveredExprs& exprs, Json& json) {
  Json guards = Json::array();
  Json never_false = Json::array();
  for (const refine::GuardCount& guard : counts.guards) {
    const CoveredExpr& expr = exprs.at(guard.expr.index);
    const Json place = PlaceToJson(expr.place);
    guards.push_back({{"action", guard.action},
                      {"place", place},
                      {"evaluated", guard.evaluated_count},
                      {"false", guard.false_count}});
    AddTranslatedPlace(expr, guards.back());
    if (guard.false_count == 0)
      never_false.push_back({{"action", guard.action}, {"text", expr.text}, {"place", place}});
  }
  json["guards"] = std::move(guards);
  json["never_false"] = std::move(never_false);
}

// Requires: the conditions and guards are in the order of the text.
void WriteCounts(const CoverageCounts& counts, const std::optional<std::set<ActionPair>>& unseen_pairs,
                 const CoveredExprs& exprs, Json& json) {
  json["traces"] = counts.trace_count;
  json["actions"] = counts.actions;
  Json pairs = Json::array();
  for (const auto& [pair, count] : counts.pairs)
    pairs.push_back({{"first", pair.first}, {"second", pair.second}, {"events", count}});
  json["pairs"] = std::move(pairs);
  json["unseen_pairs"] = unseen_pairs ? PairsToJson(*unseen_pairs) : Json();
  WriteConditions(counts, exprs, json);
  WriteGuards(counts, exprs, json);
}

std::uint64_t ReadCount(const Json& json) { return json.get_ref<const Json::number_unsigned_t&>(); }

ActionPair ReadPair(const Json& json) {
  return {json.at("first").get<std::string>(), json.at("second").get<std::string>()};
}

}  // namespace

Json PairsToJson(const std::set<ActionPair>& pairs) {
  Json all = Json::array();
  for (const auto& [first, second] : pairs) all.push_back({{"first", first}, {"second", second}});
  return all;
}

Json CoverageToJson(const MergedCoverage& coverage) {
  Json json{{"spec", coverage.spec}};
  WriteCounts(coverage, coverage.unseen_pairs, DescribeExprs(coverage), json);
  json["name"] = coverage.name.empty() ? Json() : Json(coverage.name);
  Json& definitions = json["definitions"] = Json::object();
  for (const program::ActionOperator& action : coverage.program->actions) {
    if (!action.definition.is_valid() || !coverage.actions.contains(action.name)) continue;
    const tla::Span& span = coverage.program->spec->definition(action.definition).name_span;
    definitions[action.name] = PlaceOrNull(*coverage.sources, span);
  }
  return json;
}

EarlierCoverage ReadEarlierCoverage(const Json& json) {
  EarlierCoverage earlier;
  earlier.spec = json.value("spec", "");
  earlier.trace_count = json.contains("traces") ? ReadCount(json["traces"]) : 0;
  for (const auto& [action, count] : json.at("actions").items()) earlier.actions[action] += ReadCount(count);
  for (const Json& pair : json.at("pairs")) earlier.pairs[ReadPair(pair)] += ReadCount(pair.at("events"));
  for (const Json& one : json.at("conditions")) {
    earlier.truths.push_back({{}, ReadCount(one.at("evaluated")), ReadCount(one.at("true"))});
    earlier.truth_places.push_back(ReadTranslatedPlace(one));
  }
  for (const Json& one : json.value("guards", Json::array())) {
    earlier.guards.push_back(
        {one.at("action").get<std::string>(), {}, ReadCount(one.at("evaluated")), ReadCount(one.at("false"))});
    earlier.guard_places.push_back(ReadTranslatedPlace(one));
  }
  return earlier;
}

// A shard lists only the outermost conditions that were never true, and which those are depends on its traces. So it
// describes all of them here, and the sum works the list out again.
Json ShardCoverageToJson(const MergedCoverage& coverage) {
  const CoveredExprs exprs = DescribeExprs(coverage);
  const auto as_read = [&](const tla::Span& span) {
    return span.is_known() ? PlaceToJson(coverage.sources->PlaceAsRead(span)) : Json();
  };
  Json untrue = Json::array();
  for (const eval::TruthCount& truth : coverage.truths) {
    const CoveredExpr& expr = exprs.at(truth.expr.index);
    if (truth.held_count > 0 || !expr.spans.span.is_known()) continue;
    untrue.push_back({{"id", truth.expr.index},
                      {"text", expr.text},
                      {"parent", as_read(expr.spans.parent)},
                      {"body", as_read(expr.spans.body)},
                      {"actions", expr.actions}});
  }
  const auto id_of = [](const auto& count) { return count.expr.index; };
  return Json{{"files", Json::array({coverage.spec_file, coverage.config_file})},
              {"position", coverage.position},
              {"condition_ids", ListOf(coverage.truths, id_of)},
              {"guard_ids", ListOf(coverage.guards, id_of)},
              {"untrue", std::move(untrue)}};
}

// clang-tidy takes the default constructor of Json for one that throws.
struct ShardCoverageSum::OfSpec {                             // NOLINT(bugprone-exception-escape)
  std::pair<std::uint64_t, std::size_t> rank{UINT64_MAX, 0};  // its first trace, and its place in that trace's shard
  Json first;                                                 // has the fields that all shards share
  CoverageCounts counts;
  std::optional<std::set<ActionPair>> unseen_pairs;  // in some shard
  CoveredExprs exprs;
  std::map<std::string, std::uint32_t> file_indexes;

  tla::Span SpanAt(const tla::Place& at) {
    if (at.line == 0) return {};
    const auto file = file_indexes.try_emplace(at.file, static_cast<std::uint32_t>(file_indexes.size())).first;
    return {tla::FileId{file->second}, at.line, at.column, at.end_line, at.end_column};
  }

  // An element of `exercised`, and the element of `shard.coverage` that belongs to it.
  void Add(const Json& coverage, const Json& details) {
    if (first.is_null()) first = coverage;
    EarlierCoverage shard = ReadEarlierCoverage(coverage);
    const auto identify = [this](auto& all, const Json& listed, const Json& ids) {
      for (std::size_t i = 0; i < all.size(); ++i) {
        all[i].expr = resolve::ExprId{ids.at(i).get<std::uint32_t>()};
        CoveredExpr& expr = exprs[all[i].expr.index];
        expr.place = ReadPlace(listed.at(i).at("place"));
        expr.as_read = ReadTranslatedPlace(listed.at(i));
        expr.spans.span = SpanAt(expr.as_read);
      }
    };
    identify(shard.truths, coverage.at("conditions"), details.at("condition_ids"));
    identify(shard.guards, coverage.value("guards", Json::array()), details.at("guard_ids"));
    counts.Add(shard);
    std::size_t never_false_count = 0;
    for (const refine::GuardCount& guard : shard.guards) {
      if (guard.false_count == 0)
        coverage.at("never_false").at(never_false_count++).at("text").get_to(exprs[guard.expr.index].text);
    }
    for (const Json& one : details.at("untrue")) {
      CoveredExpr& expr = exprs[one.at("id").get<std::uint32_t>()];
      one.at("text").get_to(expr.text);
      one.at("actions").get_to(expr.actions);
      expr.spans.parent = SpanAt(ReadPlace(one.at("parent")));
      expr.spans.body = SpanAt(ReadPlace(one.at("body")));
    }
    if (coverage.at("unseen_pairs").is_null()) return;
    if (!unseen_pairs) unseen_pairs.emplace();
    for (const Json& pair : coverage.at("unseen_pairs")) unseen_pairs->insert(ReadPair(pair));
  }

  Json Finish() {
    const auto span_of = [this](const auto& count) { return exprs.at(count.expr.index).spans.span; };
    std::ranges::sort(counts.truths, {}, [](const eval::TruthCount& truth) { return truth.expr.index; });
    std::ranges::stable_sort(counts.truths, &ComesBefore, span_of);
    std::ranges::stable_sort(counts.guards, &ComesBefore, span_of);
    if (unseen_pairs) std::erase_if(*unseen_pairs, [this](const auto& pair) { return counts.pairs.contains(pair); });
    Json json = first;
    WriteCounts(counts, unseen_pairs, exprs, json);
    return json;
  }
};

void ShardCoverageSum::Add(const Json& result) {
  const Json& exercised = result.at("exercised");
  is_measured_ |= !exercised.is_null();
  for (std::size_t i = 0; i < exercised.size(); ++i) {
    const Json& details = result.at("shard").at("coverage").at(i);
    std::shared_ptr<OfSpec>& spec = specs_[exercised.at(i).at("name").dump() + details.at("files").dump()];
    if (!spec) spec = std::make_shared<OfSpec>();
    spec->rank = std::min(spec->rank, {ReadCount(details.at("position")), i});
    const std::uint64_t trace_count = spec->counts.trace_count;
    spec->Add(exercised.at(i), details);
    // A log whose entities are dealt out is one trace, although every shard has it.
    const Json split = result.at("shard").value("split", Json::array());
    if (result.at("shard").at("index") != 1 &&
        std::find(split.begin(), split.end(), details.at("position")) != split.end())
      spec->counts.trace_count = trace_count;
  }
}

Json ShardCoverageSum::Finish() {
  if (!is_measured_) return nullptr;
  std::multimap<std::pair<std::uint64_t, std::size_t>, OfSpec*> by_rank;
  for (const auto& [key, spec] : specs_) by_rank.emplace(spec->rank, spec.get());
  Json exercised = Json::array();
  for (const auto& [rank, spec] : by_rank) exercised.push_back(spec->Finish());
  return exercised;
}

}  // namespace kelpie::report
