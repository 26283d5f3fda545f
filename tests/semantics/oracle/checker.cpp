#include "tests/semantics/oracle/checker.h"

#include <algorithm>
#include <cstdlib>
#include <nlohmann/json.hpp>

#include "tests/semantics/oracle/files.h"
#include "tests/support/places.h"

namespace kelpie::oracle {

namespace {

using Json = nlohmann::json;

Value ReadValue(const Json& json) {
  if (json.is_boolean()) return Value::Bool(json.get<bool>());
  if (json.is_number()) return Value::Int(json.get<std::int64_t>());
  if (json.is_string()) return Value::String(json.get<std::string>());
  if (json.contains("#model")) return Value::ModelValue(json["#model"].get<std::string>());
  if (json.is_array() || json.contains("#set")) {
    std::vector<Value> items;
    for (const Json& item : json.is_array() ? json : json["#set"]) items.push_back(ReadValue(item));
    return json.is_array() ? Value::Sequence(items) : Value::Set(items);
  }
  std::map<Value, Value> entries;
  if (json.contains("#map")) {
    for (const Json& entry : json["#map"]) entries.emplace(ReadValue(entry.at(0)), ReadValue(entry.at(1)));
  } else {
    for (const auto& field : json.items()) entries.emplace(Value::String(field.key()), ReadValue(field.value()));
  }
  return Value::Function(entries);
}

Graph ReadGraph(const Json& json) {
  Graph graph;
  std::set<Value> values;  // states share most of them
  for (const Json& entry : json.at("states")) {
    if (entry.at("initial").get<bool>()) graph.initial.push_back(graph.nodes.size());
    Node& node = graph.nodes.emplace_back();
    node.level = entry.at("level").get<std::size_t>();
    for (const auto& variable : entry.at("state").items()) {
      node.state.emplace(variable.key(), *values.insert(ReadValue(variable.value())).first);
    }
  }
  std::map<std::string, std::shared_ptr<Label>> labels;
  std::size_t last_level = 1;  // from which a step starts
  for (const Json& step : json.at("steps")) {
    const std::string action = step.at("action").is_null() ? "" : step["action"].get<std::string>();
    std::shared_ptr<Label>& label = labels[action];
    if (!label) {
      label = std::make_shared<Label>(Label{.is_any_name_possible = true});
      if (!action.empty()) label->applications.push_back({.name = action});
    }
    Node& from = graph.nodes.at(step.at("from").get<std::size_t>() - 1);
    from.edges.push_back({step.at("to").get<std::size_t>() - 1, label});
    last_level = std::max(last_level, from.level);
  }
  // The search is breadth first, so a limit interrupts only its last level.
  for (Node& node : graph.nodes) node.is_expanded = json.at("complete").get<bool>() || node.level < last_level;
  return graph;
}

std::string FirstProblem(const Json& result) {
  for (const Json& diagnostic : result.value("diagnostics", Json::array())) {
    if (diagnostic.at("severity") == "error") return diagnostic.at("message").get<std::string>();
  }
  const Json limit = result.value("limit", Json());
  return limit.is_object() ? limit.value("name", "") : "";
}

bool IsWrongKind(const Json& check) {
  for (const Json& diagnostic : check.value("diagnostics", Json::array())) {
    if (diagnostic.at("severity") == "error") return diagnostic.at("code") == "wrong-kind";
  }
  return false;
}

std::string CrashText(const Outcome& outcome) {
  return "exit " + std::to_string(outcome.exit) + ": " + outcome.err.substr(0, outcome.err.find('\n'));
}

// The exit code that `check` documents for these verdicts.
int ExitFor(const std::vector<Verdict>& verdicts) {
  const auto has = [&](const char* name) {
    return std::any_of(verdicts.begin(), verdicts.end(), [&](const Verdict& verdict) { return verdict.name == name; });
  };
  if (has("violates")) return 1;
  if (has("bad_input") || has("evaluation")) return 3;
  return has("inconclusive") ? 2 : 0;
}

}  // namespace

std::string DefaultCheckerProgram() {
  const char* const program = std::getenv("KELPIE_CHECKER");
  return program != nullptr ? program : std::string(kBinaryDir) + "/bin/kelpie-checker";
}

Exploration Checker::Explore(const Model& model, const Words& options, const std::string& folder) const {
  const std::string file = folder + "/graph.json";
  RemoveFolder(file);
  Words command = {program_, "explore", model.spec,     "--config", model.config, "--deadlock",
                   "off",    "--json",  "--dump-graph", "json",     "--out",      file};
  // Only the graph is wanted, so the model has no formula, and the graph may have no step.
  command.insert(command.end(), {"--accept-doubt", "nothing-checked,no-behavior"});
  command.insert(command.end(), model.options.begin(), model.options.end());
  command.insert(command.end(), options.begin(), options.end());
  const Outcome outcome = RunProgram(command, folder, cpu_seconds_max_);
  const Json result = Json::parse(outcome.out, nullptr, false);
  if (outcome.exit > 3 || !result.is_object()) return {"crash", CrashText(outcome)};
  Exploration exploration{result.value("result", "bad_input"), FirstProblem(result)};
  if (outcome.exit == 0 || outcome.exit == 2) exploration.graph = ReadGraph(Json::parse(ReadFile(file)));
  return exploration;
}

Words Checker::CheckCommand(const Model& model, const Words& options, const Words& trace_files) const {
  Words command = {program_, "check"};
  command.insert(command.end(), trace_files.begin(), trace_files.end());
  command.insert(command.end(), {"--spec", model.spec, "--config", model.config});
  command.insert(command.end(), model.options.begin(), model.options.end());
  command.insert(command.end(), options.begin(), options.end());
  return command;
}

std::vector<Verdict> Checker::CheckFiles(const Model& model, const Words& options, const Words& files,
                                         const std::string& folder) const {
  Words command = CheckCommand(model, options, files);
  command.emplace_back("--json");
  const Outcome outcome = RunProgram(command, folder, cpu_seconds_max_);
  const Json result = Json::parse(outcome.out, nullptr, false);
  std::vector<Verdict> verdicts;
  for (const Json& check : result.is_object() ? result.value("checks", Json::array()) : Json::array()) {
    const Json& failed_at = check.at("failed_at");
    verdicts.push_back({check.at("verdict").get<std::string>(), failed_at.is_null() ? 0 : failed_at.get<std::size_t>(),
                        FirstProblem(check), IsWrongKind(check)});
  }
  if (verdicts.size() == files.size() && outcome.exit == ExitFor(verdicts)) return verdicts;
  if (files.size() == 1) return {{"crash", 0, CrashText(outcome)}};
  verdicts.clear();
  for (const std::string& file : files) verdicts.push_back(CheckFiles(model, options, {file}, folder).front());
  if (std::none_of(verdicts.begin(), verdicts.end(), [](const Verdict& one) { return one.name == "crash"; })) {
    verdicts.front() = {"crash", 0, "only with all traces in one call, " + CrashText(outcome)};
  }
  return verdicts;
}

std::vector<Verdict> Checker::Check(const Model& model, const Words& options, const std::vector<Trace>& traces,
                                    const std::string& folder) const {
  Words files;
  for (const Trace& trace : traces) {
    files.push_back(
        WriteFile(folder + "/traces/" + std::to_string(files.size() + 1) + ".jsonl", ToJsonLines(trace, model.style)));
  }
  return CheckFiles(model, options, files, folder);
}

}  // namespace kelpie::oracle
