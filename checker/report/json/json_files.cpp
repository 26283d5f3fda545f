// The files in JSON or JSON lines: witnesses, orders and state graphs.
#include <algorithm>

#include "checker/explore/store/state_store.h"
#include "checker/report/graph.h"
#include "checker/report/json/json_value.h"
#include "checker/report/order.h"
#include "checker/report/witness.h"

namespace kelpie::report {

namespace {

std::string Line(const Json& json) { return json.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n"; }

Json EditToJson(const refine::StateEdit& edit, const program::Program& program) {
  Json path = Json::array({program.spec->variables[edit.slot].name});
  for (const eval::Value& key : edit.path) path.push_back(ToItf(key));
  Json json{{"path", std::move(path)}, {"op", NameOf(edit.kind)}};
  if (edit.kind == refine::EditKind::kSplice) {
    json["at"] = edit.at;
    json["count"] = edit.count;
  }
  if (edit.kind != refine::EditKind::kDelete) json["value"] = ToItf(edit.value);
  return json;
}

bool HasPartialEdits(const refine::WitnessStep& step) {
  return !std::ranges::all_of(step.edits, &refine::StateEdit::is_whole_variable);
}

Json StepToJson(const refine::WitnessStep& step, const program::Program& program) {
  Json values = Json::object();
  Json edits = Json::array();
  for (const refine::StateEdit& edit : step.edits) {
    if (edit.is_whole_variable()) {
      values[program.spec->variables[edit.slot].name] = ToItf(edit.value);
    } else {
      edits.push_back(EditToJson(edit, program));
    }
  }
  Json json{{"kind", NameOf(step.kind)}};
  if (step.kind == refine::WitnessKind::kInitial) {
    json["state"] = std::move(values);
    return json;
  }
  json["index"] = step.index;
  if (step.kind != refine::WitnessKind::kHidden) {
    json["event"] = {{"node", step.event.node}, {"incarnation", step.event.incarnation}, {"seq", step.event.seq}};
  }
  if (step.kind != refine::WitnessKind::kObserve && step.kind != refine::WitnessKind::kPlace) {
    json["action"] = step.action.empty() ? Json(nullptr) : Json(step.action);
    json["args"] = ArgumentsToJson(step.arguments);
  }
  json["changed"] = std::move(values);
  if (!edits.empty()) json["edits"] = std::move(edits);
  return json;
}

}  // namespace

std::string WitnessLines(const std::vector<CheckCase>& cases, const WitnessSettings& settings) {
  Json bounds = Json::object();
  for (const refine::HiddenAction& action : settings.hidden) bounds[action.name] = action.times_max;
  std::string text;
  for (const CheckCase& c : cases) {
    if (c.result.witness.empty() || !c.program) continue;
    const bool has_edits = std::ranges::any_of(c.result.witness, HasPartialEdits);
    Json header = {{"format", has_edits ? "kelpie.witness/2" : "kelpie.witness/1"},
                   {"trace", c.trace},
                   {"spec", c.result.spec},
                   {"spec_file", c.spec_file + c.instance_suffix()},
                   {"config", settings.config.empty() ? Json(nullptr) : Json(settings.config)},
                   {"hidden", bounds},
                   {"salvage", settings.is_salvaged}};
    if (!settings.maps.empty()) header["maps"] = settings.maps;
    if (!settings.order.empty()) header["order"] = settings.order;
    if (settings.skips_text) header["skip_text"] = true;
    if (settings.assumes_end) header["assume_end"] = true;
    for (const auto& given : c.program->model->given) header["constants"].push_back(given.second);
    text += Line({{"witness", std::move(header)}});
    for (const refine::WitnessStep& step : c.result.witness) text += Line(StepToJson(step, *c.program));
  }
  return text;
}

std::string OrderLine(const CheckCase& c, const refine::OrderedEvent& one) {
  static constexpr const char* kKinds[] = {"event", "effect", "lost"};
  const Json line = {{"spec", c.result.spec},
                     {"trace", c.trace},
                     {"index", one.event.index},
                     {"node", one.event.id.node},
                     {"incarnation", one.event.id.incarnation},
                     {"seq", one.event.id.seq},
                     {"kind", kKinds[static_cast<std::size_t>(one.kind)]},
                     {"action", one.event.action.empty() ? Json(nullptr) : Json(one.event.action)}};
  return Line(line);
}

std::string GraphToJson(const explore::StateGraph& graph, const program::Program& program, const StepActions& instances) {
  const auto line = [](const Json& value) { return value.dump(-1, ' ', false, Json::error_handler_t::replace); };
  std::string out = "{\"format\":\"kelpie.graph/1\",\"spec\":" + line(program.spec->name) +
                    ",\"complete\":" + (graph.is_complete ? "true" : "false") + ",\"states\":[";
  const std::vector<bool> is_initial = InitialOf(graph);
  for (std::uint32_t i = 0; i < graph.store.size(); ++i) {
    out += i > 0 ? ",\n" : "\n";
    out += line({{"index", i + 1},
                 {"level", graph.store.level(i)},
                 {"initial", bool(is_initial[i])},
                 {"state", StateToJson(graph.store.state(i), program)}});
  }
  out += "\n],\"steps\":[";
  for (const explore::GraphStep& step : graph.steps) {
    out += &step == graph.steps.data() ? "\n" : ",\n";
    const std::string name = NameOf(step, program);
    Json json{{"from", step.from + 1}, {"to", step.to + 1}, {"action", name.empty() ? Json(nullptr) : Json(name)}};
    if (instances) {
      Json& lists = json["args"] = Json::array();
      for (const eval::ActionInstance& action : instances(step)) lists.push_back(ArgumentsToJson(action.arguments));
    }
    out += line(json);
  }
  return out + "\n]}\n";
}

}  // namespace kelpie::report
