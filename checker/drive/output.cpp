#include "checker/drive/output.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "checker/drive/run/protocol.h"
#include "checker/driver/driven/driven_run.h"
#include "checker/observe/exchange.h"
#include "checker/report/json/json_value.h"
#include "checker/report/phrases.h"
#include "trace/file/json_builder.h"
#include "trace/value/event_names.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::drive {

namespace {

using report::Counted;
using report::Pad;
using std::to_string;

constexpr std::size_t kShownTextMax = 240;

constexpr std::array<std::pair<const char*, std::uint64_t InputCounts::*>, 7> kInputColumns = {
    {{"sent", &InputCounts::sent},
     {"probes", &InputCounts::probes},
     {"taken", &InputCounts::taken},
     {"replaced", &InputCounts::replaced},
     {"refused", &InputCounts::refused},
     {"failed", &InputCounts::failed},
     {"unknown", &InputCounts::unknown}}};

std::uint64_t SumOf(const std::vector<InputCounts>& inputs, std::uint64_t InputCounts::*count) {
  std::uint64_t sum = 0;
  for (const InputCounts& counts : inputs) sum += counts.*count;
  return sum;
}

std::string InputsText(const std::vector<InputCounts>& inputs) {
  constexpr std::size_t kColumnWidth = 10;
  std::size_t name_width = 5;
  for (const InputCounts& counts : inputs) name_width = std::max(name_width, counts.action.size());
  const auto row = [&](const InputCounts* counts) {
    std::string text = "  " + Pad(counts != nullptr ? trace::PrintableLine(counts->action) : "input", name_width);
    for (const auto& [title, count] : kInputColumns) {
      if (count != &InputCounts::sent && count != &InputCounts::taken && SumOf(inputs, count) == 0) continue;
      const std::string cell = counts != nullptr ? to_string(counts->*count) : title;
      text.append(" ").append(report::PadLeft(cell, kColumnWidth - 1));
    }
    return text + "\n";
  };
  std::string out = row(nullptr);
  for (const InputCounts& counts : inputs) out += row(&counts);
  return out;
}

std::string PairsText(const PairCoverage& pairs) {
  std::string out = "  tried " + to_string(pairs.tried_count) + " of " + (pairs.is_model_complete ? "" : "at least ") +
                    Counted(pairs.pair_count, "pair") + " of a state and an input, in " +
                    Counted(pairs.state_count, "state");
  if (pairs.exhausted_after > 0) out += "; the last new one in run " + to_string(pairs.exhausted_after);
  out += "\n";
  const std::string unreached = trace::Joined(
      pairs.unreached, ", ", [](const auto& one) { return to_string(one.second) + " with " + one.first; });
  if (!unreached.empty()) out += "  the system never let a run reach " + unreached + "; the nearest:\n";
  for (const std::string& example : pairs.unreached_examples) out += "    " + trace::PrintableLine(example) + "\n";
  if (pairs.beyond_depth_count > 0)
    out += "  --depth " + to_string(pairs.depth_max) + " keeps runs from " + Counted(pairs.beyond_depth_count, "pair") +
           " and all that follow\n";
  return out;
}

const char* NameOf(GoalCount::Kind kind) {
  return kind == GoalCount::Kind::kProbe ? "probe" : kind == GoalCount::Kind::kPredicate ? "goal" : "gap";
}

std::string GoalsText(const std::vector<GoalCount>& goals) {
  std::string out;
  std::size_t guard_count = 0;
  std::size_t probed_count = 0;
  for (const GoalCount& goal : goals) {
    const bool is_probe = goal.kind == GoalCount::Kind::kProbe;
    guard_count += is_probe ? 1 : 0;
    probed_count += is_probe && goal.reached_count > 0 ? 1 : 0;
    if (is_probe && goal.reached_count > 0) continue;
    out += "  " + std::string(NameOf(goal.kind)) + " " +
           (goal.reached_count == 0 ? "never reached" : "reached " + Counted(goal.reached_count, "time")) + ": " +
           trace::PrintableLine(goal.text) + (goal.place.empty() ? "" : "   " + goal.place) + "\n";
  }
  return guard_count == 0 ? out
                          : "  probed " + to_string(probed_count) + " of " + Counted(guard_count, "guard") + "\n" + out;
}

template <typename Fact>
void AppendFacts(const char* label, const std::vector<Fact>& facts, std::string& text) {
  for (const Fact& fact : facts) {
    text.append(text.empty() ? "" : ", ").append(label).append(fact.location.variable);
    for (const trace::Value& key : fact.location.path) text.append("[").append(ValueText(key)).append("]");
    text.append(" = ").append(ValueText(fact.value));
  }
}

// What the answer adds to its request.
std::string AnswerText(const trace::Event& event) {
  if (observe::HasSystemDied(event)) return "no answer: the adapter died";
  if (event.kind == trace::EventKind::kEnd) return "end";
  std::string text = event.outcome ? std::string(NameOf(*event.outcome)) : "";
  const trace::Claim requested = observe::RequestedClaim(event.input);
  const auto add = [&text](const std::string& part) { text.append(text.empty() ? "" : ", ").append(part); };
  const auto add_step = [&](const trace::Claim& step) {
    std::vector<trace::Value::Field> outputs = step.args.named;
    for (const trace::Value::Field& input : requested.args.named)
      std::erase_if(outputs, [&](const trace::Value::Field& argument) { return IsSameArgument(input, argument); });
    if (step.action != requested.action || outputs.size() + requested.args.named.size() != step.args.named.size())
      return add(ClaimText(step));
    for (const trace::Value::Field& output : outputs) add(ArgumentText(output));
  };
  for (const trace::Claim& claim : event.claims) {
    if (!claim.action.empty()) add_step(claim);
    if (!claim.steps.empty()) add_step(claim.steps.front());
    for (std::size_t i = 1; i < claim.steps.size(); ++i) add("then " + ClaimText(claim.steps[i]));
    AppendFacts("before: ", claim.reads, text);
    AppendFacts("", claim.updates, text);
  }
  return text;
}

// A column for each client: + is a call, | an open call, and * its return.
class Timeline {
 public:
  explicit Timeline(const std::vector<trace::Event>& events) {
    for (const trace::Event& event : events) {
      if (event.kind != trace::EventKind::kCall || !event.has_input()) continue;
      inputs_[event.operation] = event.input;
      while (columns_.size() <= ColumnOf(event.input)) columns_ += ". ";
    }
  }

  [[nodiscard]] bool empty() const { return columns_.empty(); }

  // The request and the answer that the next event shows.
  std::pair<std::string, std::string> Row(trace::Event event) {
    const bool is_call = event.kind == trace::EventKind::kCall;
    const auto input = inputs_.find(event.operation);
    if (input == inputs_.end())
      return {columns_ + (event.has_input() ? RequestText(event.input) : "a further step"),
              is_call ? "" : AnswerText(event)};
    event.input = input->second;
    char& mark = columns_[ColumnOf(event.input)];
    mark = is_call ? '+' : '*';
    std::string request = columns_ + RequestText(event.input);
    mark = is_call ? '|' : '.';
    if (is_call) return {std::move(request), ""};
    if (driver::IsMarkedAsRefused(event)) event.outcome = trace::Outcome::kRefused;
    // A return has only the outputs.
    event.input = ActionRequest(observe::RequestedClaim(event.input).action, {});
    const std::string answer = AnswerText(event);
    return {std::move(request), answer.empty() ? "ok" : answer};
  }

 private:
  static std::size_t ColumnOf(const trace::Value& input) {
    return 2 * static_cast<std::size_t>(driver::FieldOrUnknown(input, "client").as_int());
  }

  std::map<std::string, trace::Value> inputs_;  // by operation
  std::string columns_;
};

std::string EventsText(const std::vector<trace::Event>& events) {
  constexpr std::size_t kShownMax = 60;
  constexpr std::size_t kRequestWidthMax = 48;
  Timeline timeline(events);
  std::vector<std::pair<std::string, std::string>> rows;
  std::size_t width = 0;
  for (const trace::Event& event : events) width = std::max(width, rows.emplace_back(timeline.Row(event)).first.size());
  std::string out = timeline.empty() ? "" : "      each client has a column: + call, | open, * return\n";
  const std::size_t first = rows.size() - std::min(rows.size(), kShownMax);
  if (first > 0) out += "  ...\n";
  for (std::size_t i = first; i < rows.size(); ++i) {
    if (driver::IsIdleEvent(events[i]) && i + 1 < rows.size()) continue;
    const std::string request = report::Shorten(rows[i].first, kShownTextMax);
    const std::string answer = report::Shorten(rows[i].second, kShownTextMax);
    out += "  " + Pad(to_string(i + 1), 3) + " " +
           (answer.empty() ? request : Pad(request, std::min(width, kRequestWidthMax)) + "  -> " + answer) + "\n";
  }
  return out;
}

std::string ChoicesText(const DriveResult& result) {
  std::string overlaps;
  for (const auto& [actions, count] : result.overlaps)
    overlaps += (overlaps.empty() ? "" : ", ") + actions.first + " and " + actions.second + " " + to_string(count);
  std::string out = overlaps.empty()
                        ? ""
                        : "  " + Counted(result.round_count, "round") + "; calls that overlapped: " + overlaps + "\n";
  const std::string drawn = trace::Joined(result.drawn);
  if (!drawn.empty()) out += "  arguments were drawn from large sets for " + drawn + "\n";
  for (const Replay& replay : result.replays) {
    if (replay.repeat_count > 1)
      out += "  " + trace::PrintableLine(replay.file) + " was sent " + Counted(replay.repeat_count, "time") + "\n";
  }
  return out;
}

std::string FailureText(const FailedRun& failure) {
  std::string out = "\n" + (failure.number == 0 ? "the replay" : "run " + to_string(failure.number)) +
                    " failed after " + Counted(failure.input_count, "input");
  if (failure.shrunk_input_count < failure.input_count || failure.reproduced_count > 0)
    out += "; shrunk to " + to_string(failure.shrunk_input_count) + " in " + Counted(failure.attempt_count, "run");
  out += failure.events.empty() ? "\n" : ":\n";
  out += EventsText(failure.events);
  if (failure.replay_count > 0) {
    out += "  reproduced in " + to_string(failure.reproduced_count) + " of " + Counted(failure.replay_count, "replay");
    out += failure.reproduced_count == failure.replay_count ? "\n"
           : failure.reproduced_count > 0                   ? ": the failure is flaky\n"
                                          : ": the failure is flaky, or `init` does not undo the earlier runs\n";
  }
  if (failure.is_confirmed == false)
    out += "  a new adapter process does not reproduce it as the old one did; does `init` undo the earlier runs?\n";
  if (failure.alike_count > 0)
    out += "  " + Counted(failure.alike_count, "later run") + " failed for the same reason\n";
  if (failure.is_shrinking_cut_off) out += "  shrinking stopped early, at --max-shrink, a timeout or an interrupt\n";
  return out;
}

std::string LogTailText(std::string_view log) {
  constexpr std::size_t kLinesMax = 20;
  if (log.ends_with('\n')) log.remove_suffix(1);
  if (log.empty()) return "the adapter's log is empty\n";
  std::string lines;
  for (std::size_t count = 0; count < kLinesMax && !log.empty(); ++count) {
    const std::size_t begin = log.rfind('\n') + 1;
    lines.insert(0, "  | " + report::Shorten(log.substr(begin), kShownTextMax) + "\n");
    log = log.substr(0, begin == 0 ? 0 : begin - 1);
  }
  return "the end of the adapter's log:\n" + lines;
}

void WriteFailureJson(const FailedRun& failure, trace::file::JsonBuilder& json) {
  json.Object().Key("run").Number(failure.number).Key("inputs").Number(failure.input_count);
  json.Key("shrunk_inputs").Number(failure.shrunk_input_count).Key("attempts").Number(failure.attempt_count);
  json.Key("cut_off").Boolean(failure.is_shrinking_cut_off).Key("replays").Number(failure.replay_count);
  json.Key("alike").Number(failure.alike_count).Key("confirmed");
  (void)(failure.is_confirmed ? json.Boolean(*failure.is_confirmed) : json.Null());
  json.Key("reproduced").Number(failure.reproduced_count).Key("adapter_exit");
  (failure.adapter_exit.empty() ? json.Null() : json.Text(failure.adapter_exit)).Key("events").Array();
  for (const trace::Event& event : failure.events) json.Json(event);
  json.End().End();
}

void WritePairsJson(const PairCoverage& pairs, trace::file::JsonBuilder& json) {
  json.Object().Key("states").Number(pairs.state_count).Key("pairs").Number(pairs.pair_count);
  json.Key("beyond_depth").Number(pairs.beyond_depth_count);
  json.Key("tried").Number(pairs.tried_count).Key("complete").Boolean(pairs.is_model_complete).Key("exhausted_after");
  (pairs.exhausted_after == 0 ? json.Null() : json.Number(pairs.exhausted_after)).Key("unreached").Object();
  for (const auto& [action, count] : pairs.unreached) json.Key(action).Number(count);
  json.End().End();
}

void WriteTextsJson(const std::vector<std::string>& texts, trace::file::JsonBuilder& json) {
  json.Array();
  for (const std::string& text : texts) json.Text(trace::PrintableLine(text));
  json.End();
}

void WriteDriveJson(const DriveResult& result, trace::file::JsonBuilder& json) {
  constexpr std::size_t kLogBytesMax = 4096;
  json.Object().Key("name");
  (result.name.empty() ? json.Null() : json.Text(result.name)).Key("seed").Number(result.seed);
  json.Key("runs").Number(result.run_count).Key("sent").Number(SumOf(result.inputs, &InputCounts::sent));
  json.Key("seconds").Raw(to_string(result.seconds)).Key("inputs").Object();
  for (const InputCounts& counts : result.inputs) {
    json.Key(counts.action).Object();
    for (const auto& [title, count] : kInputColumns) json.Key(title).Number(counts.*count);
    json.End();
  }
  json.End().Key("steps").Object();
  for (const auto& [action, count] : result.steps) json.Key(action).Number(count);
  json.End().Key("pairs");
  result.pairs ? WritePairsJson(*result.pairs, json) : (void)json.Null();
  json.Key("goals").Array();
  for (const GoalCount& goal : result.goals) {
    json.Object().Key("kind").Text(NameOf(goal.kind)).Key("text").Text(trace::PrintableLine(goal.text));
    json.Key("place").Text(goal.place).Key("reached").Number(goal.reached_count).End();
  }
  json.End().Key("replays").Array();
  for (const Replay& replay : result.replays) {
    json.Object().Key("file").Text(trace::PrintableLine(replay.file)).Key("sent").Number(replay.sent_count);
    WriteTextsJson(replay.skipped, json.Key("repeats").Number(replay.repeat_count).Key("skipped"));
    json.End();
  }
  json.End().Key("failure");
  result.failure ? WriteFailureJson(*result.failure, json) : (void)json.Null();
  json.Key("further_failures").Array();
  for (const FailedRun& failure : result.further_failures) WriteFailureJson(failure, json);
  json.End().Key("rounds").Number(result.round_count).Key("overlaps").Array();
  for (const auto& [actions, count] : result.overlaps)
    json.Object()
        .Key("actions")
        .Array()
        .Text(actions.first)
        .Text(actions.second)
        .End()
        .Key("count")
        .Number(count)
        .End();
  WriteTextsJson(result.drawn, json.End().Key("drawn"));
  std::string log;
  trace::AppendForTerminal(
      std::string_view(result.log).substr(result.log.size() - std::min(result.log.size(), kLogBytesMax)), false, log);
  WriteTextsJson(result.files, json.Key("log").Text(log).Key("files"));
  json.End();
}

}  // namespace

std::string RunsText(const DriveResult& result) {
  if (result.inputs.empty()) return "";
  std::string out = result.name.empty() ? "" : trace::PrintableLine(result.name) + ": ";
  if (!result.replays.empty()) out += Counted(result.replays.size(), "replay") + ", ";
  if (result.run_count > 0) out += Counted(result.run_count, "run") + " with seed " + to_string(result.seed) + ", ";
  out += Counted(SumOf(result.inputs, &InputCounts::sent), "input") + " in " + report::Seconds(result.seconds) + "\n";
  out += InputsText(result.inputs) + ChoicesText(result);
  if (result.pairs && !result.failure) out += PairsText(*result.pairs);
  if (!result.failure) out += GoalsText(result.goals);
  if (result.failure) out += FailureText(*result.failure);
  for (const FailedRun& failure : result.further_failures) out += FailureText(failure);
  return out + (result.cases.empty() ? "" : "\n");
}

std::string ClosingText(const DriveResult& result) {
  constexpr std::size_t kListedMax = 5;
  std::string out;
  if (result.failure && !result.failure->adapter_exit.empty())
    out += "the adapter died with " + result.failure->adapter_exit + "\n";
  if (result.is_adapter_at_fault) out += LogTailText(result.log);
  if (result.files.empty())
    return out + (result.failure && result.failure->number > 0 ? "--out DIR keeps the run\n" : "");
  const bool lists_all = result.files.size() <= kListedMax;
  const std::string files =
      lists_all ? trace::Joined(result.files) : result.files.front() + " to " + result.files.back();
  return out + "wrote " + trace::PrintableLine(files) + "\n";
}

std::string RunsJson(const std::vector<DriveResult>& results) {
  trace::file::JsonBuilder json;
  json.Array();
  for (const DriveResult& result : results) WriteDriveJson(result, json);
  return json.End().text();
}

std::string DriveJson(const std::vector<DriveResult>& results, bool with_coverage) {
  std::vector<report::CheckCase> cases;
  std::vector<report::MergedCoverage> coverage;
  for (const DriveResult& result : results) {
    cases.insert(cases.end(), result.cases.begin(), result.cases.end());
    coverage.insert(coverage.end(), result.coverage.begin(), result.coverage.end());
  }
  const report::Json verdicts = cases.empty() ? report::Json{{"format", "kelpie.export/1"}, {"exit", 0}}
                                              : report::CheckTree(cases, with_coverage ? &coverage : nullptr);
  return report::JsonDocument(verdicts, "drives", RunsJson(results));
}

std::string ProgressText(const Progress& progress) {
  if (progress.attempt_count > 0) {
    return "run " + to_string(progress.run_count) + " failed; shrinking: " + Counted(progress.shrunk_length, "input") +
           " after " + Counted(progress.attempt_count, "attempt");
  }
  std::string out = "run " + to_string(progress.run_count) + ": " + Counted(progress.input_count, "input") + ", " +
                    to_string(progress.taken_action_count) + " of " + Counted(progress.action_count, "action");
  if (progress.pair_count > 0)
    out += ", " + to_string(progress.tried_pair_count) + " of " + Counted(progress.pair_count, "pair");
  return out;
}

}  // namespace kelpie::drive
