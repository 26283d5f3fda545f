#include "checker/driver/checkpoint_file.h"

#include <unordered_map>

#include "checker/driver/itf_value.h"
#include "checker/stored/checkpoint.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

using refine::Checkpoint;
using refine::HiddenStep;
using refine::HiddenTrail;
using refine::Writing;
using report::Json;
using report::ToItf;

namespace {

constexpr const char* kFormat = "kelpie.checkpoint/1";

// Objects that many share are written once, in front of what has them; a number says which.
template <typename Object>
class Numbers {
 public:
  [[nodiscard]] bool IsNew(const Object* object) const { return object != nullptr && !numbers_.contains(object); }
  void Add(const Object* object, Json json) {
    numbers_.emplace(object, all_.size());
    all_.push_back(std::move(json));
  }
  // Nothing for null. Requires: it is not new.
  [[nodiscard]] Json Of(const Object* object) const { return object != nullptr ? Json(numbers_.at(object)) : Json(); }
  Json TakeAll() { return std::move(all_); }

 private:
  std::unordered_map<const Object*, std::size_t> numbers_;
  Json all_ = Json::array();
};

Json ToJson(const Writing& writing) {
  Json arguments = Json::array();
  for (const auto& [name, value] : writing.arguments) arguments.push_back({name.text(), ToItf(value)});
  return {writing.index,       writing.incarnation, writing.seq,           writing.offset,      writing.line,
          writing.node.text(), writing.file.text(), writing.action.text(), std::move(arguments),
          writing.is_hidden_step};
}

Json ToJson(const HiddenStep& step, const Numbers<HiddenStep>& steps) {
  Json arguments = Json::array();
  for (const auto& [name, value] : step.arguments) arguments.push_back({name, ToItf(value)});
  const Json id = {step.before_id.node, step.before_id.incarnation, step.before_id.seq};
  return {step.before, step.action, std::move(arguments), steps.Of(step.earlier.get()),
          id,          step.count,  step.before_file,     step.before_line};
}

// First the oldest, so that each names one that is there. Chains are long: no recursion.
Json AddTrail(const HiddenTrail& trail, Numbers<HiddenStep>& steps) {
  std::vector<const HiddenStep*> fresh;
  for (const HiddenStep* step = trail.get(); steps.IsNew(step); step = step->earlier.get()) fresh.push_back(step);
  for (auto step = fresh.rbegin(); step != fresh.rend(); ++step) steps.Add(*step, ToJson(**step, steps));
  return steps.Of(trail.get());
}

Json ToJson(const Checkpoint& known) {
  Numbers<HiddenStep> steps;
  Json frontier = Json::array();
  for (const refine::Candidate& candidate : known.frontier) {
    frontier.push_back({report::ListOf(candidate.state, ToItf), AddTrail(candidate.hidden, steps)});
    if (candidate.tested.any()) frontier.back().push_back(refine::PositionsOf(candidate.tested));
  }
  Numbers<Writing> writings;
  Json written = Json::array();
  for (const refine::WrittenPlace& place : known.written) {
    if (writings.IsNew(place.writing.get())) writings.Add(place.writing.get(), ToJson(*place.writing));
    written.push_back({place.slot, report::ListOf(place.path, ToItf), writings.Of(place.writing.get())});
    if (place.is_of_other_items) written.back().push_back(true);
  }
  Json lost = nullptr;
  if (known.lost) lost = {known.lost->name, known.lost->value, known.lost->option};
  Json warnings = Json::array(), codes = Json::array();
  for (const trace::Doubt& doubt : known.doubts) {
    warnings.push_back(doubt.message);
    codes.push_back(doubt.code);
  }
  return Json{{"is_started", known.is_started},
              {"has_observed", known.has_observed},
              {"is_complete", known.is_complete},
              {"events", known.event_count},
              {"ignored", known.ignored_count},
              {"frontier_max", known.frontier_max},
              {"coverage", known.coverage},
              {"coverage_by_candidate", known.coverage_by_candidate},
              {"cut", known.cut},
              {"warnings", std::move(warnings)},
              {"warning_codes", std::move(codes)},
              {"warned_errors", known.warned_errors},
              {"unread", known.are_unread_present},
              {"antecedents", known.are_antecedents_met},
              {"compared_variables", known.basis.variables},
              {"compared_arguments", known.basis.arguments},
              {"start", known.assumed_start ? Json(*known.assumed_start) : Json()},
              {"lost", std::move(lost)},
              {"hidden", steps.TakeAll()},
              {"frontier", std::move(frontier)},
              {"writings", writings.TakeAll()},
              {"written", std::move(written)}};
}

// Reads the items of an array from `index` on.
void ReadItems(const Json& json, std::size_t index, auto&... items) { (json.at(index++).get_to(items), ...); }

// Throws what nlohmann throws where a field is of another kind, and std::out_of_range for a wrong number or value.
class CheckpointReader {
 public:
  Checkpoint Read(const Json& json) {
    Checkpoint known;
    json.at("is_started").get_to(known.is_started);
    json.at("has_observed").get_to(known.has_observed);
    json.at("is_complete").get_to(known.is_complete);
    json.at("events").get_to(known.event_count);
    json.at("ignored").get_to(known.ignored_count);
    json.at("frontier_max").get_to(known.frontier_max);
    json.at("coverage").get_to(known.coverage);
    json.at("coverage_by_candidate").get_to(known.coverage_by_candidate);
    json.at("cut").get_to(known.cut);
    for (const Json& message : json.at("warnings")) {
      const auto kind = trace::FindDoubtKind(json.at("warning_codes").at(known.doubts.size()).get<std::string>());
      known.doubts.emplace_back(kind.value_or(trace::DoubtKind::kCheckpoint), message.get<std::string>());
    }
    json.at("warned_errors").get_to(known.warned_errors);
    json.at("unread").get_to(known.are_unread_present);
    json.at("antecedents").get_to(known.are_antecedents_met);
    json.at("compared_variables").get_to(known.basis.variables);
    json.at("compared_arguments").get_to(known.basis.arguments);
    if (!json.at("start").is_null()) known.assumed_start = json.at("start").get<std::string>();
    if (const Json& lost = json.at("lost"); !lost.is_null()) {
      known.lost = refine::LimitReached{lost.at(0).get<std::string>(), lost.at(1).get<std::uint64_t>(),
                                        lost.at(2).get<std::string>()};
    }
    std::vector<HiddenTrail> steps;
    for (const Json& one : json.at("hidden")) steps.push_back(ReadHidden(one, steps));
    for (const Json& one : json.at("frontier")) {
      known.frontier.push_back({ReadAll(one.at(0)), ReadNumber(one.at(1), steps)});
      for (const Json& invariant : one.size() > 2 ? one.at(2) : Json::array())
        known.frontier.back().tested.set(invariant.get<std::size_t>());
    }
    std::vector<std::shared_ptr<const Writing>> writings;
    for (const Json& one : json.at("writings")) writings.push_back(ReadWriting(one));
    for (const Json& one : json.at("written")) {
      known.written.push_back({one.at(0).get<std::uint32_t>(), ReadAll(one.at(1)), ReadNumber(one.at(2), writings),
                               one.size() > 3 && one.at(3).get<bool>()});
    }
    return known;
  }

 private:
  eval::Value ReadValue(const Json& json) const {
    auto value = values_.Read(json);
    if (!value) throw std::out_of_range("no value");
    return std::move(*value);
  }
  std::vector<eval::Value> ReadAll(const Json& json) const {
    std::vector<eval::Value> values;
    for (const Json& one : json) values.push_back(ReadValue(one));
    return values;
  }
  template <typename Object>
  static Object ReadNumber(const Json& json, const std::vector<Object>& objects) {
    return json.is_null() ? Object() : objects.at(json.get<std::size_t>());
  }
  HiddenTrail ReadHidden(const Json& json, const std::vector<HiddenTrail>& earlier) const {
    auto step = std::make_shared<HiddenStep>();
    ReadItems(json, 0, step->before, step->action);
    for (const Json& one : json.at(2)) step->arguments.emplace_back(one.at(0).get<std::string>(), ReadValue(one.at(1)));
    step->earlier = ReadNumber(json.at(3), earlier);
    ReadItems(json.at(4), 0, step->before_id.node, step->before_id.incarnation, step->before_id.seq);
    ReadItems(json, 5, step->count, step->before_file, step->before_line);
    return step;
  }
  std::shared_ptr<const Writing> ReadWriting(const Json& json) const {
    const auto symbol = [](const Json& text) { return eval::Intern(text.get<std::string>()); };
    auto writing = std::make_shared<Writing>();
    ReadItems(json, 0, writing->index, writing->incarnation, writing->seq, writing->offset, writing->line);
    writing->node = symbol(json.at(5));
    writing->file = symbol(json.at(6));
    writing->action = symbol(json.at(7));
    for (const Json& one : json.at(8)) writing->arguments.emplace_back(symbol(one.at(0)), ReadValue(one.at(1)));
    json.at(9).get_to(writing->is_hidden_step);
    return writing;
  }

  ItfReader values_;
};

}  // namespace

std::string CheckpointText(const TraceCheckpoint& checkpoint) {
  Json sides = Json::array();
  for (const SideCheckpoint& side : checkpoint.sides) {
    sides.push_back({{"spec", side.by.spec},
                     {"modules", side.by.modules},
                     {"model", side.by.model},
                     {"mapping", side.by.mapping},
                     {"rules_taken", side.rules_taken},
                     {"audit", side.audit},
                     {"known", ToJson(side.known)}});
    for (const observe::IgnoredLines& lines : side.ignored) {
      const tla::Span& at = lines.condition;
      sides.back()["ignored_kinds"].push_back(
          Json::array({lines.kind, lines.count, lines.file, lines.line, at.file.index, at.line, at.column, at.end_line,
                       at.end_column, lines.declared_count}));
    }
  }
  const Json json = {{"format", kFormat},
                     {"events", checkpoint.events},
                     {"trace", checkpoint.trace},
                     {"options", checkpoint.options},
                     {"specs", std::move(sides)}};
  return json.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
}

std::optional<TraceCheckpoint> ReadCheckpoint(const std::string& text) {
  try {
    Json json = Json::parse(text);
    if (json.at("format") != kFormat) return std::nullopt;
    stored::UpgradeCheckpoint(json);
    TraceCheckpoint checkpoint;
    json.at("events").get_to(checkpoint.events);
    json.at("trace").get_to(checkpoint.trace);
    json.at("options").get_to(checkpoint.options);
    for (const Json& one : json.at("specs")) {
      SideCheckpoint& side = checkpoint.sides.emplace_back();
      one.at("spec").get_to(side.by.spec);
      one.at("modules").get_to(side.by.modules);
      one.at("model").get_to(side.by.model);
      one.at("mapping").get_to(side.by.mapping);
      one.at("rules_taken").get_to(side.rules_taken);
      one.at("audit").get_to(side.audit);
      for (const Json& lines : one.value("ignored_kinds", Json::array())) {
        observe::IgnoredLines& read = side.ignored.emplace_back();
        ReadItems(lines, 0, read.kind, read.count, read.file, read.line);
        tla::Span& at = read.condition;
        ReadItems(lines, 4, at.file.index, at.line, at.column, at.end_line, at.end_column, read.declared_count);
      }
      side.known = CheckpointReader().Read(one.at("known"));
    }
    return checkpoint;
  } catch (const Json::exception&) {
    return std::nullopt;
  } catch (const std::out_of_range&) {
    return std::nullopt;
  }
}

}  // namespace kelpie::driver
