#include "impl/torture/outside_trace.h"

#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "impl/machines/node/node_rows.h"
#include "impl/main/run_directory.h"
#include "impl/node/step_list.h"
#include "impl/server/record_files.h"

namespace kelpie::torture {
namespace {

constexpr const char* kOutsideSpec = "KelpieNodeOutside";

struct RecordedTools {
  std::vector<machines::CallFact> requests;
  std::vector<machines::CallFact> replies;
  std::vector<machines::CallFact> absent_queries;  // whose answer the node took as "absent"
};

tl::expected<RecordedTools, std::string> FindRecordedTools(const std::vector<node::RecordFile>& files) {
  using Kind = machines::CallFactKind;
  RecordedTools tools;
  for (const node::RecordFile& file : files) {
    std::map<std::string, machines::CallFact> last_queries;  // by actor
    for (wire::RecordReader reader(file.bytes);;) {
      const auto next = reader.Next();
      if (!next) return tl::make_unexpected(file.name + ": " + next.error());
      const std::optional<wire::Record>& record = *next;
      if (!record) break;
      const auto* fact = std::get_if<machines::CallFact>(&record->body);
      if (fact == nullptr) continue;
      if (fact->kind == Kind::kCallTool || fact->kind == Kind::kQueryTool) tools.requests.push_back(*fact);
      if (fact->kind == Kind::kToolReply) tools.replies.push_back(*fact);
      if (fact->kind == Kind::kQueryTool) last_queries[fact->actor] = *fact;
      if (fact->kind == Kind::kToolAbsent) tools.absent_queries.push_back(last_queries[fact->actor]);
    }
  }
  return tools;
}

class OutsideEmitter final : private node::TrueTime {
 public:
  // Shows the initial state, so that a run without tools has an event too.
  explicit OutsideEmitter(node::EventSink& sink) : writer_(kOutsideSpec, *this, sink) {
    trace::Claim start = writer_.MakeClaim("", {});
    node::AddUpdate(start, node::Place("printed"), Value::Set({}));
    writer_.Observe(node::kWorldTag, std::move(start));
  }

  void AddStarts(const std::vector<ProbedStart>& starts) {
    for (const ProbedStart& start : starts) {
      Step("StartNode", {{"defect", Value::String(start.defect)}, {"serves", Value::Bool(start.serves)}});
      if (start.takes_foreign_call)
        Step("FailOverToOtherCluster", {{"isCallTaken", Value::Bool(*start.takes_foreign_call)}});
      for (const FileStep& step : start.file_steps) {
        std::vector<Value> names;
        names.reserve(step.path.size());
        for (const std::string& name : step.path) names.push_back(Value::String(name));
        Step(step.action.c_str(), {{"path", Value::Sequence(std::move(names))}});
      }
    }
  }

  void AddTools(const RecordedTools& recorded, const ToolPrograms& programs, std::int64_t timeout_ms) {
    for (const machines::CallFact& fact : recorded.requests) {
      const bool is_query = fact.kind == machines::CallFactKind::kQueryTool;
      RequestStep("RequestTool",
                  {.actor = fact.actor, .call = fact.tool_call, .token = fact.call.key, .is_query = is_query},
                  fact.call.data);
    }
    for (const machines::ToolRequest& start : programs.starts)
      RequestStep("StartProgram", start, machines::IntentDigestOf(start.tool, start.argument));
    for (const ToolKill& kill : programs.kills) {
      Step("KillProgram", {{"a", Value::String(kill.actor)},
                           {"lifetimeMs", Value::Int(kill.lifetime_ms)},
                           {"timeoutMs", Value::Int(timeout_ms)}});
    }
    for (const LateEffect& late : programs.late_effects) {
      Step("ActLate", {{"a", Value::String(late.actor)},
                       {"call", node::Count(late.call)},
                       {"isProgramKilled", Value::Bool(late.is_program_killed)},
                       {"hasNodeGoneOn", Value::Bool(late.has_node_gone_on)}});
    }
    for (const machines::ToolReply& success : programs.successes)
      ValueStep("Succeed", success.actor, success.call, machines::TraceDigestOf(success.value));
    for (const machines::CallFact& fact : recorded.replies)
      ValueStep("ReceiveValue", fact.actor, fact.tool_call, fact.reply);
    for (const machines::ToolReply& absence : programs.absences)
      Step("AnswerAbsent", {{"a", Value::String(absence.actor)}, {"call", node::Count(absence.call)}});
    for (const machines::CallFact& query : recorded.absent_queries)
      Step("ReceiveAbsent", {{"a", Value::String(query.actor)}, {"call", node::Count(query.tool_call)}});
  }

 private:
  using Value = trace::Value;

  [[nodiscard]] std::int64_t TrueMs() const override { return 0; }

  void Step(const char* action, node::NamedValues args) {
    writer_.Step(node::kWorldTag, writer_.MakeClaim(action, std::move(args)));
  }
  void RequestStep(const char* action, const machines::ToolRequest& request, const std::string& intent) {
    Step(action, {{"request", Value::Record({{"actor", Value::String(request.actor)},
                                             {"call", node::Count(request.call)},
                                             {"token", node::Count(request.token)},
                                             {"isQuery", Value::Bool(request.is_query)},
                                             {"intent", node::Count(machines::TraceDigestOf(intent))}})}});
  }
  void ValueStep(const char* action, const std::string& actor, std::uint64_t call, std::uint64_t value) {
    Step(action, {{"a", Value::String(actor)}, {"call", node::Count(call)}, {"value", node::Count(value)}});
  }

  node::EventWriter writer_;
};

}  // namespace

std::string WriteOutsideTrace(const TortureRun& run, std::int64_t tool_timeout_ms, const std::string& records,
                              const std::string& out) {
  const auto recorded = server::ReadRecordFiles(records).and_then(FindRecordedTools);
  if (!recorded) return recorded.error();
  trace::Header header;
  header.nodes = {node::kWorldTag.first};
  header.specs = {{kOutsideSpec, ""}};
  cluster::RunDirectory directory({.path = out}, std::move(header));
  if (std::string problem = directory.Open(); !problem.empty()) return problem;
  OutsideEmitter emitter(directory);
  emitter.AddStarts(run.starts);
  emitter.AddTools(*recorded, run.tool_programs, tool_timeout_ms);
  return directory.Publish("{\"format\":\"kelpie.project/1\"}\n");
}

}  // namespace kelpie::torture
