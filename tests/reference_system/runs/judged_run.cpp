#include "tests/reference_system/runs/judged_run.h"

#include <nlohmann/json.hpp>
#include <sstream>
#include <stdexcept>

#include "checker/cli/verbs.h"
#include "impl/machines/bugs.h"
#include "impl/main/run_directory.h"
#include "impl/node/store_witness.h"
#include "tests/support/places.h"

namespace kelpie::cli {
namespace {

using nlohmann::json;

std::string ReasonOf(const std::string& spec, const json& result) {
  std::string reason = spec + ", check " + result["check"].dump();
  if (result["explanations"].empty()) return reason;
  const json& explanation = result["explanations"][0];
  reason += ", " + explanation["action"].dump();
  for (const json& conjunct : explanation["conjuncts"]) {
    if (conjunct["value"] == false) return reason + ", " + conjunct["text"].dump();
  }
  return reason;
}

}  // namespace

std::vector<std::string> SpecsOf(const std::string& system) {
  cluster::SystemOptions options;
  options.system = system;
  std::vector<std::string> specs;
  for (const auto& spec : cluster::HeaderOf(options).specs) {
    if (spec.name != node::kStoreWitnessSpec) specs.push_back(spec.name);
  }
  return specs;
}

JudgedRun JudgedRuns::Judge(const cluster::SystemOptions& options, const std::string& spec) const {
  JudgedRun judged;
  cluster::RunDirectory directory({.path = folder_, .json_lines = false, .force = true}, cluster::HeaderOf(options));
  std::string problem = directory.Open();
  if (problem.empty()) {
    judged.run = cluster::RunSystem(options, directory);
    problem = directory.Publish(R"({"format":"kelpie.simulate/1"})");
  }
  if (!problem.empty()) throw std::runtime_error(problem);
  for (const std::string& one : spec.empty() ? SpecsOf(options.system) : std::vector<std::string>{spec}) {
    const std::string path = std::string(kSourceDir) + "/tla/specs/" + one + ".tla";
    const std::vector<const char*> arguments = {"check",  folder_.c_str(), "--spec", path.c_str(),
                                                "--json", "--repairs",     "0"};
    std::ostringstream out;
    std::ostringstream err;
    judged.exit = RunCheck(static_cast<int>(arguments.size()), arguments.data(), out, err);
    if (judged.exit == 0) continue;
    judged.out = out.str() + err.str();
    if (judged.exit != 1) return judged;
    const json result = json::parse(out.str());
    judged.reason = ReasonOf(one, result);
    if (result["failed_at"].is_number()) judged.failed_at = result["failed_at"].get<std::uint64_t>();
    return judged;
  }
  return judged;
}

std::vector<std::string> SimulateArguments(const cluster::SystemOptions& options) {
  std::vector<std::string> arguments = {"--system", options.system,
                                        "--seed",   std::to_string(options.lease.seed),
                                        "--steps",  std::to_string(options.lease.steps)};
  const auto add = [&](const std::string& name, const std::string& value) {
    arguments.insert(arguments.end(), {name, value});
  };
  if (options.system == "log" || options.system == "store") {
    if (options.clients != 0) add("--clients", std::to_string(options.clients));
  } else {
    add("--nodes", std::to_string(options.lease.nodes));
    if (options.system != "membership") add("--actors", std::to_string(options.lease.actors));
  }
  for (const machines::BugInfo& info : machines::AllBugs()) {
    if (info.bug == options.lease.bug) add("--bug", std::string(info.name));
  }
  if (!options.left_out.empty()) add("--without", options.left_out);
  if (options.kept_faults) {
    std::string faults;
    for (const std::string& fault : *options.kept_faults) faults += (faults.empty() ? "" : ",") + fault;
    add("--keep-faults", faults.empty() ? "none" : faults);
  }
  return arguments;
}

std::string ReplayOf(const cluster::SystemOptions& options) {
  std::string command = "./kelpie simulate";
  for (const std::string& argument : SimulateArguments(options)) command += " " + argument;
  return command + " --out run --force && ./kelpie check run";
}

}  // namespace kelpie::cli
