#include "impl/torture/torture_verb.h"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <ostream>
#include <system_error>

#include "impl/main/exit_codes.h"
#include "impl/server/data_directory.h"
#include "impl/server/record_files.h"
#include "impl/server/verbs.h"
#include "impl/torture/outside_trace.h"
#include "impl/torture/tool_ledger.h"
#include "impl/torture/torture_run.h"
#include "trace/file/json_write.h"
#include "trace/options/command.h"
#include "trace/value/printable.h"

namespace kelpie::torture {
namespace {

namespace fs = std::filesystem;

// The run, and what the two checks say about it.
struct TortureReport {
  TortureRun run;
  HistoryVerdict history;
  std::uint64_t events = 0;
  std::uint64_t query_count = 0;  // that Z3 answered
  int checker_exit = cluster::kExitBadInput;
  std::string checker_output;  // or why there is no trace
  std::string impossible;      // why no correct nodes can have written the records; empty: they can have

  void AddCheck(int exit, const std::string& output) {
    if (exit == cluster::kExitOk) return;
    checker_output += "\n" + output;
    if (checker_exit != server::kExitFailed) checker_exit = exit;
  }
  [[nodiscard]] const char* TraceVerdict() const {
    if (checker_exit == cluster::kExitOk) return "conforms";
    if (checker_exit == server::kExitFailed) return "violates";
    return checker_exit == server::kExitInconclusive ? "inconclusive" : "unchecked";
  }
  [[nodiscard]] const char* HistoryResult() const {
    if (!history.anomaly.empty()) return "violates";
    return history.undecided.empty() ? "conforms" : "inconclusive";
  }
  [[nodiscard]] std::string HistoryLimit() const {
    if (history.undecided.empty()) return "";
    return "limit: the open calls of " + history.undecided + " have too many orders to try; see history.jsonl\n";
  }
  [[nodiscard]] int Exit() const {
    if (checker_exit == server::kExitFailed || !history.anomaly.empty() || !run.crash.empty() || !impossible.empty())
      return server::kExitFailed;
    const bool is_decided = checker_exit == cluster::kExitOk && history.undecided.empty() && run.stall.empty();
    return is_decided ? cluster::kExitOk : server::kExitInconclusive;
  }
  [[nodiscard]] const char* Verdict() const {
    if (Exit() == cluster::kExitOk) return "passed";
    return Exit() == server::kExitFailed ? "failed" : "inconclusive";
  }
};

std::vector<std::string> NumberedNames(const std::string& prefix, std::uint32_t count) {
  std::vector<std::string> names;
  for (std::uint32_t number = 1; number <= count; ++number) names.push_back(prefix + std::to_string(number));
  return names;
}

// Returns what is wrong with the names, or an empty string. Without names it selects all faults.
std::string SelectFaults(const std::vector<std::string>& names, TortureOptions& options) {
  std::vector<std::string> known;
  for (const Nemesis::Fault& fault : Nemesis::Faults(options.cluster)) {
    known.emplace_back(fault.name);
    if (names.empty() || std::count(names.begin(), names.end(), fault.name) > 0) options.faults.push_back(fault);
  }
  for (const std::string& name : names) {
    if (std::count(known.begin(), known.end(), name) > 0) continue;
    return "this store or network has no fault '" + name + "'; --faults takes " + server::JoinNames(known);
  }
  return "";
}

std::string CreateRunFolder(const std::string& wanted) {
  if (wanted.empty()) {
    std::string path = (fs::temp_directory_path() / "kelpie-torture-XXXXXX").string();
    if (mkdtemp(path.data()) == nullptr)
      throw std::system_error(errno, std::generic_category(), "cannot create " + path);
    return path;
  }
  fs::create_directories(wanted);
  if (fs::is_empty(wanted)) return wanted;
  throw std::system_error(ENOTEMPTY, std::generic_category(), "cannot use " + wanted + " for --out");
}

// Counters and accounts alternate.
std::vector<std::string> ActorNames(std::uint32_t count) {
  std::vector<std::string> names = NumberedNames("a", count);
  for (std::size_t index = 1; index < names.size(); index += 2) names[index].insert(0, "account:");
  names.insert(names.end(), {kLoggedAccount, kAgent});
  return names;
}

HistoryVerdict CheckClients(std::vector<ClientCall> history, const std::vector<ToolEffect>& effects) {
  const std::string anomaly = CheckAgents(history, effects);
  std::erase_if(history, [](const ClientCall& call) { return actors::TypeNameOf(call.actor) == "agent"; });
  HistoryVerdict verdict = CheckHistory(std::move(history), actors::SampleTypes());
  if (verdict.anomaly.empty()) verdict.anomaly = anomaly;
  return verdict;
}

void WriteHistory(const std::vector<ClientCall>& history, const std::string& path) {
  using trace::file::JsonString;
  // Messages have any bytes, and JSON must be UTF-8.
  const auto quote = [](const std::string& bytes) { return JsonString(trace::PrintableLine(bytes)); };
  std::ofstream file(path);
  for (const ClientCall& call : history) {
    file << R"({"actor":)" << JsonString(call.actor) << R"(,"message":)" << quote(call.message) << R"(,"id":)"
         << JsonString(call.id) << R"(,"begin_ns":)" << call.begin_ns << R"(,"end_ns":)"
         << (call.end_ns == kNeverNs ? "null" : std::to_string(call.end_ns)) << R"(,"reply":)"
         << (call.reply ? quote(*call.reply) : "null") << "}\n";
  }
  file.close();
  if (!file) throw std::system_error(errno, std::generic_category(), "cannot write " + path);
}

// Z3 decides each guard of the three central specifications beside the evaluator.
void CheckGuards(const std::string& checker, const std::string& folder, TortureReport& report) {
  std::vector<std::string> command = {checker, "check", "--guards", "both", "--repairs", "0"};
  for (const std::string name : {"KelpieLease", "KelpieClusterMembership", "KelpieWAL"})
    command.insert(command.end(), {"--spec", name});
  command.insert(command.end(), {"--", folder + "/trace"});
  const int exit = ChildProcess(command, folder + "/guards.txt").Wait();
  const std::string output = server::ReadWholeFile(folder + "/guards.txt").value_or("");
  constexpr std::string_view kCount = " Z3 answered ";
  for (std::size_t at = output.find(kCount); at != std::string::npos; at = output.find(kCount, at + 1))
    report.query_count += std::strtoull(output.c_str() + at + kCount.size(), nullptr, 10);
  report.AddCheck(exit, "with Z3:\n" + output);
}

// Returns why the records give no trace, or an empty string.
std::string CheckRecords(const std::string& checker, const std::string& records, const std::string& folder,
                         TortureReport& report) {
  const std::string trace = folder + "/trace";
  const auto events = server::ProjectRecords({.records = records, .out = trace, .is_json_lines = false});
  if (!events) return events.error() + "\n";
  report.events = *events;
  report.checker_exit = ChildProcess({checker, "check", "--all-specs", "--", trace}, folder + "/check.txt").Wait();
  report.checker_output = server::ReadWholeFile(folder + "/check.txt").value_or("");
  return "";
}

// Unlike ProjectRecords it writes nothing, so a full disk is not held against the nodes.
std::string FindImpossibleRecord(const std::string& records) {
  struct Discard final : node::EventSink {
    void Write(const trace::Event& /*event*/) override {}
  } sink;
  auto files = server::ReadRecordFiles(records);
  if (!files) return "";
  const auto events = node::Projector::Open(std::move(*files)).and_then([&sink](const node::Projector& projector) {
    return projector.Project(sink);
  });
  return events ? "" : events.error();
}

void CheckOutside(const std::string& checker, const LocalClusterOptions& options, TortureReport& report) {
  const std::string trace = options.folder + "/outside";
  std::string output = WriteOutsideTrace(report.run, options.ttl_ms, options.folder + "/records", trace);
  int exit = cluster::kExitBadInput;
  if (output.empty()) {
    exit = ChildProcess({checker, "check", "--repairs", "0", "--", trace}, trace + ".txt").Wait();
    output = server::ReadWholeFile(trace + ".txt").value_or("");
  }
  report.AddCheck(exit, output);
}

void CheckTrace(const std::string& checker, const std::string& folder, TortureReport& report) {
  const std::string records = folder + "/records";
  std::string problem = CheckRecords(checker, records, folder, report);
  if (problem.empty()) return CheckGuards(checker, folder, report);
  if (report.run.has_all_records) report.impossible = FindImpossibleRecord(records);
  // The clients' records can still show a violation, but cannot make the run pass.
  const std::string alone = records + "/clients";
  fs::create_directory(alone);
  fs::copy(records + "/" + kClientsFile, alone);
  problem += "only the clients' records are checked:\n";
  problem += CheckRecords(checker, alone, folder, report);
  report.checker_output.insert(0, problem);
  if (report.checker_exit != server::kExitFailed) report.checker_exit = cluster::kExitBadInput;
}

void PrintReportJson(const TortureReport& report, const std::string& kept, std::ostream& out) {
  const auto or_null = [](const std::string& text) { return text.empty() ? "null" : trace::file::JsonString(text); };
  const TortureRun& run = report.run;
  out << R"({"format":"kelpie.torture/1","verdict":")" << report.Verdict() << R"(","trace":")" << report.TraceVerdict()
      << R"(","events":)" << report.events << R"(,"queries":)" << report.query_count << R"(,"history":")"
      << report.HistoryResult() << R"(","anomaly":)" << or_null(report.history.anomaly) << R"(,"stall":)"
      << or_null(run.stall) << R"(,"crash":)" << or_null(run.crash) << R"(,"calls":{"committed":)"
      << run.calls.committed << R"(,"accepted":)" << run.calls.accepted << R"(,"unknown":)" << run.calls.unknown
      << R"(,"not_executed":)" << run.calls.not_executed << R"(,"rejected":)" << run.calls.rejected << R"(,"expired":)"
      << run.calls.expired << R"(,"other_message":)" << run.calls.other_message << R"(},"takeovers":)" << run.takeovers
      << R"(,"tool_effects":)" << run.tool_effects.size() << R"(,"migrations":)" << run.migrations << R"(,"faults":{)";
  for (const FaultCount& fault : run.faults) {
    out << (&fault == run.faults.data() ? "\"" : ",\"") << fault.name << R"(":{"injected":)" << fault.injected
        << R"(,"with_evidence":)" << fault.with_evidence << "}";
  }
  out << R"(},"impossible":)" << or_null(report.impossible) << R"(,"folder":)" << or_null(kept) << "}\n";
}

void PrintReport(const TortureReport& report, const std::string& kept, std::ostream& out) {
  const TortureRun& run = report.run;
  if (report.checker_exit != cluster::kExitOk) out << report.checker_output << "\n";
  out << "faults with evidence, of those injected:\n";
  for (const FaultCount& fault : run.faults) {
    out << "  " << fault.name << " " << fault.with_evidence << " of " << fault.injected << "\n";
  }
  out << "calls: " << run.calls.committed << " committed, " << run.calls.accepted << " accepted, " << run.calls.unknown
      << " unknown, " << run.calls.not_executed << " not executed, " << run.calls.rejected << " rejected, "
      << run.calls.expired << " expired, " << run.calls.other_message << " with another message\n"
      << "actors: " << run.takeovers << " takeovers, " << run.migrations << " migrations started, "
      << run.tool_effects.size() << " effects of tools\n"
      << "history: " << report.HistoryResult() << (report.history.anomaly.empty() ? "" : "; ") << report.history.anomaly
      << "\n"
      << "trace: " << report.TraceVerdict() << ", " << report.events << " events; Z3 answered " << report.query_count
      << " queries\n";
  out << report.HistoryLimit();
  if (!report.impossible.empty()) out << "impossible records: " << report.impossible << "\n";
  if (!run.crash.empty()) out << "crash: " << run.crash << "\n";
  if (!run.stall.empty()) out << "stall: " << run.stall << "\n";
  if (!kept.empty()) out << "files: " << kept << "\n";
  out << report.Verdict() << "\n";
}

int Torture(TortureOptions options, bool json, std::ostream& out, std::ostream& err) {
  const fs::path program = fs::read_symlink("/proc/self/exe");
  const fs::path checker = program.parent_path() / "kelpie-checker";
  if (!fs::exists(checker)) throw std::system_error(ENOENT, std::generic_category(), "cannot run " + checker.string());
  const bool is_temporary = options.cluster.folder.empty();
  const std::string folder = CreateRunFolder(options.cluster.folder);
  options.cluster.program = program;
  options.cluster.disk_library = program.parent_path() / disk::kLibraryName;
  options.cluster.folder = folder;
  options.cluster.tools = CreateTools(folder, options.cluster.ttl_ms);
  err << "torture: running in " << folder << "\n";
  TortureReport report;
  try {
    report.run = RunFaults(options, err);
  } catch (const NoNamespacesError& error) {
    if (is_temporary) fs::remove_all(folder);
    err << "torture: cannot make network namespaces here: " << error.what() << "; use --network loopback\n";
    return cluster::kExitBadInput;
  }
  err << "torture: checking\n";
  WriteHistory(report.run.history, folder + "/history.jsonl");
  report.history = CheckClients(report.run.history, report.run.tool_effects);
  for (const std::string& anomaly :
       {CheckToolKills(ReadToolKills(folder), options.cluster.ttl_ms), report.run.unfinished, report.run.backlog}) {
    if (report.history.anomaly.empty()) report.history.anomaly = anomaly;
  }
  CheckTrace(checker, folder, report);
  CheckOutside(checker, options.cluster, report);
  const bool is_kept = !is_temporary || report.Exit() != cluster::kExitOk;
  if (!is_kept) fs::remove_all(folder);
  if (json && report.checker_exit != cluster::kExitOk) err << report.checker_output;
  if (json) err << report.HistoryLimit();
  (json ? PrintReportJson : PrintReport)(report, is_kept ? folder : "", out);
  return report.Exit();
}

}  // namespace

int RunTorture(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  TortureOptions options;
  double minutes = 1;
  std::uint32_t nodes = 3;
  std::uint32_t actors = 4;
  std::string store = "embedded";
  std::string network = "loopback";
  std::string clocks = "shared";
  std::vector<std::string> faults;
  bool json = false;
  trace::options::Command command(
      "kelpie torture",
      "Runs real nodes on this machine under kills, pauses and network faults, and checks their trace and their "
      "clients' history. Exit code: 0 passed, 1 failed, 2 inconclusive, 3 bad input.");
  command.Add("--minutes", minutes, "inject faults for this long, and until each kind has left evidence")
      .Check([](const std::string& text) {
        const double value = std::strtod(text.c_str(), nullptr);
        return std::string(value >= 0 && value <= 120 ? "" : "must be from 0 to 120");
      })
      .ShowDefault();
  command.Add("--nodes", nodes, "the number of nodes").Range(2, 16).ShowDefault();
  command.Add("--actors", actors, "the number of counters and accounts that all clients share")
      .Range(1, 64)
      .ShowDefault();
  command.Add("--store", store, "etcd: start three members of the etcd in PATH")
      .OneOf({"embedded", "etcd"})
      .ShowDefault();
  command.Add("--network", network, "namespaces: each node and member of etcd is a host, and nftables cuts the links")
      .OneOf({"loopback", "namespaces"})
      .ShowDefault();
  command.Add("--clocks", clocks, "own: each node's clock has its own offset and rate, as on several hosts")
      .OneOf({"shared", "own"})
      .ShowDefault();
  command.Add("--faults", faults, "only these kinds of fault (default: all)").ValueName("LIST").CommaSeparated();
  command.Add("--seed", options.seed, "selects the order of the faults, their random choices, the TTLs and the limits")
      .ShowDefault();
  command.Add("--ttl-ms", options.cluster.ttl_ms, "the longest time to live of a session; faults last in proportion")
      .Range(200, 60'000)
      .ShowDefault();
  command.Add("--wait-ms", options.cluster.wait_ms_max, "the run is inconclusive if a recovery takes longer")
      .Range(1, 3'600'000)
      .ShowDefault();
  command.Add("--bug", options.cluster.bug, "plant a bug in all nodes")
      .ValueName("NAME")
      .Check([](const std::string& name) {
        const auto found = server::FindNodeBug(name);
        return found ? "" : found.error();
      });
  command.Add("--out", options.cluster.folder, "an empty folder for the files (default: kept only after a failure)")
      .ValueName("DIR");
  command.AddFlag("--json", json, "print the result as one JSON object");
  if (const auto exit = command.Parse(argc, argv, out, err)) return *exit;
  options.cluster.uses_etcd = store == "etcd";
  options.cluster.uses_namespaces = network == "namespaces";
  if (const std::string problem = SelectFaults(faults, options); !problem.empty()) {
    err << "torture: " << problem << "\n";
    return cluster::kExitBadInput;
  }
  if (options.seed % 4 != 0) options.cluster.ttl_seed = options.seed;  // one TTL for all is the usual setting
  options.cluster.limits_seed = options.seed;
  if (clocks == "own") options.cluster.clock_seed = options.seed;
  options.cluster.has_small_disk = std::ranges::any_of(
      options.faults, [](const Nemesis::Fault& fault) { return std::string_view(fault.name) == "full_disk"; });
  options.cluster.members = NumberedNames("n", nodes);
  options.cluster.actors = ActorNames(actors);
  options.duration_ms = minutes > 0 ? static_cast<std::int64_t>(minutes * 60'000) : 0;
  std::signal(SIGCHLD, SIG_DFL);  // if the caller ignores it, no exit status can be read
  try {
    return Torture(options, json, out, err);
  } catch (const std::system_error& error) {
    err << "torture: " << error.what() << "\n";
    return cluster::kExitBadInput;
  }
}

}  // namespace kelpie::torture
