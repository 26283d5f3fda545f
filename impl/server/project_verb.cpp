#include <ostream>
#include <utility>
#include <vector>

#include "impl/main/exit_codes.h"
#include "impl/main/run_directory.h"
#include "impl/server/etcd_records.h"
#include "impl/server/record_files.h"
#include "impl/server/verbs.h"
#include "trace/options/command.h"

namespace kelpie::server {
namespace {

std::string ProjectionJson(std::uint64_t events) {
  return R"({"format":"kelpie.project/1","events":)" + std::to_string(events) + "}\n";
}

// Declares in the first event which values are readings of real clocks, so that `diff` does not compare them.
class ClockDeclarer final : public node::EventSink {
 public:
  explicit ClockDeclarer(node::EventSink& sink) : sink_(sink) {}

  void Write(const trace::Event& event) override { Take(trace::Event(event)); }
  void Take(trace::Event&& event) override {
    if (event.claims.empty() || std::exchange(has_declared_, true)) return sink_.Take(std::move(event));
    std::vector<trace::Value> names;
    for (const char* name : {"at", "clock", "deadline", "nodeClocks", "sentAt", "t"})
      names.push_back(trace::Value::String(name));
    node::AddUpdate(event.claims.front(), node::Place("__clocks"), trace::Value::Set(std::move(names)));
    sink_.Take(std::move(event));
  }

 private:
  node::EventSink& sink_;
  bool has_declared_ = false;
};

}  // namespace

tl::expected<std::uint64_t, std::string> ProjectRecords(const ProjectOptions& options) {
  auto files = ReadRecordFiles(options.records);
  if (!files) return tl::make_unexpected(files.error());
  if (!options.etcd.empty()) {
    auto commits = ReadEtcdCommits(*files, options.etcd, options.etcd_access);
    if (!commits) return tl::make_unexpected(commits.error());
    files->push_back(std::move(*commits));
  }
  const auto projector = node::Projector::Open(std::move(*files));
  if (!projector) return tl::make_unexpected(projector.error());
  cluster::RunDirectory directory({.path = options.out, .json_lines = options.is_json_lines, .force = options.force},
                                  projector->header());
  if (std::string problem = directory.Open(); !problem.empty()) return tl::make_unexpected(std::move(problem));
  ClockDeclarer declarer(directory);
  auto events = projector->Project(declarer);
  if (!events) {
    directory.Discard();
    return events;
  }
  if (std::string problem = directory.Publish(ProjectionJson(*events)); !problem.empty()) {
    return tl::make_unexpected(std::move(problem));
  }
  if (options.warnings != nullptr && !projector->clock_breach().empty())
    *options.warnings << "project: warning: " << projector->clock_breach() << "; the trace violates ClockRateBound\n";
  if (options.warnings != nullptr && projector->lacks_digests())
    *options.warnings
        << "project: note: records of an earlier release have no digests, so states and replies cannot be checked\n";
  return events;
}

int RunProject(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  ProjectOptions options;
  std::string format = "jsonl";
  bool json = false;
  EtcdFlags etcd_flags;
  trace::options::Command command("kelpie project",
                                  "Turns the raw records of stopped nodes into a trace that kelpie check reads.");
  command.Add("records", options.records, "the folder that kelpie node --record wrote").Required();
  command.Add("--out", options.out, "the folder of the trace").ValueName("DIR").Required();
  command.Add("--format", format, "the format of the trace files").OneOf({"jsonl", "ktrace"}).ShowDefault();
  command.Add("--etcd", options.etcd, "the addresses of the nodes' etcd, whose history has the commits")
      .ValueName("LIST")
      .CommaSeparated()
      .SingleValue()
      .Check(CheckEtcdEndpoint);
  etcd_flags.AddTo(command);
  command.AddFlag("--force", options.force, "replace an earlier trace");
  command.AddFlag("--json", json, "print the result as one JSON object");
  if (const auto exit = command.Parse(argc, argv, out, err)) return *exit;
  options.is_json_lines = format == "jsonl";
  options.warnings = &err;
  const auto events = etcd_flags.Load(options.etcd).and_then([&options](const EtcdAccess& access) {
    options.etcd_access = access;
    return ProjectRecords(options);
  });
  if (!events) {
    err << "project: " << events.error() << "\n";
    return cluster::kExitBadInput;
  }
  out << (json ? ProjectionJson(*events) : options.out + ": " + std::to_string(*events) + " events\n");
  return cluster::kExitOk;
}

}  // namespace kelpie::server
