#include "checker/drive/run/tally.h"

#include <algorithm>

#include "checker/driver/driven/driven_run.h"
#include "checker/report/phrases.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::drive {

Tally::Tally(const InputLister& lister, bool has_mapping) : has_mapping_(has_mapping), outputs_(lister.hello().size()) {
  for (std::uint32_t action = 0; action < outputs_.size(); ++action) {
    counts_.push_back({lister.hello()[action].name});
    for (const std::string& name : lister.OutputsOf(action)) outputs_[action].try_emplace(name);
  }
}

void Tally::NoteOutputs(std::uint32_t action, const trace::Claim& step) {
  for (auto& [name, count] : outputs_[action]) {
    const auto given = std::ranges::find(step.args.named, name, &trace::Value::Field::first);
    if (!step.args.positional.empty() || (given != step.args.named.end() && !given->second.is_unknown())) {
      ++count.given;
    } else if (!step.reads.empty() || !step.updates.empty()) {
      ++count.shown_otherwise;
    }
  }
}

void Tally::NoteAnswer(const Call& call, const trace::Event& answer) {
  const std::uint32_t action = call.input->action;
  if (action == Input::kNoAction) return;
  InputCounts& counts = counts_[action];
  ++counts.sent;
  counts.probes += call.kind == InputKind::kProbe ? 1 : 0;
  switch (answer.outcome.value_or(trace::Outcome::kOk)) {
    case trace::Outcome::kOk: break;
    case trace::Outcome::kRefused: ++counts.refused; return;
    case trace::Outcome::kFailed: ++counts.failed; return;
    case trace::Outcome::kUnknown: ++counts.unknown; return;
  }
  const bool has_steps = !answer.claims.empty() && !answer.claims.front().steps.empty();
  const std::vector<trace::Claim>& steps = has_steps ? answer.claims.front().steps : answer.claims;
  const auto step = std::ranges::find(steps, counts.action, &trace::Claim::action);
  ++(step != steps.end() ? counts.taken : counts.replaced);
  if (step == steps.end()) return;
  // A bound variable is an output once an answer has it.
  const trace::Value& sent = driver::FieldOrUnknown(call.input->request, "args");
  for (const auto& [name, value] : step->args.named) {
    if (driver::FieldOrUnknown(sent, name).is_unknown()) outputs_[action].try_emplace(name);
  }
  NoteOutputs(action, *step);
}

void Tally::NoteRound(const std::vector<Call>& calls) {
  const auto has_other_client = [&](const Call& call) { return call.client != calls.front().client; };
  round_count_ += std::ranges::any_of(calls, has_other_client) ? 1 : 0;
}

void Tally::NoteOverlaps(const std::vector<trace::Event>& events) {
  std::map<std::string, std::string> open;  // actions, by operation
  for (const trace::Event& event : events) {
    if (event.kind == trace::EventKind::kReturn) open.erase(event.operation);
    if (event.kind != trace::EventKind::kCall || !event.has_input()) continue;
    const std::string& action = driver::FieldOrUnknown(event.input, "action").text();
    for (const auto& [operation, other] : open) ++overlaps_[std::minmax(action, other)];
    open[event.operation] = action;
  }
}

void Tally::Report(DriveResult& result, refine::CheckResult& all) const {
  result.inputs = counts_;
  result.round_count = round_count_;
  result.overlaps = overlaps_;
  if (has_idle_) std::erase(all.config_ignored, "fairness");
  for (const auto& [kind, message] : doubts_) all.AddDoubt({kind, message});
  for (std::size_t action = 0; !has_mapping_ && action < counts_.size(); ++action) {
    const InputCounts& counts = counts_[action];
    for (const auto& [name, output] : outputs_[action]) {
      const std::uint64_t missing = counts.taken - (output.given > 0 ? output.given : output.shown_otherwise);
      if (missing == 0) continue;
      const std::string subject = "the output " + name + " of " + counts.action;
      all.AddDoubt(
          {trace::DoubtKind::kMissingOutput,
           {},
           subject + " is missing in " + std::to_string(missing) + " of " + report::Counted(counts.taken, "answer"),
           subject});
    }
  }
}

trace::Doubt UnusedInputDoubt(const InputCounts& counts) {
  const std::string subject = "the input " + counts.action;
  std::string message = subject + " never took effect: " + std::to_string(counts.sent) + " sent";
  for (const auto& [count, outcome] : {std::pair(counts.failed, " failed"),
                                       {counts.refused, " refused"},
                                       {counts.replaced, " answered with other steps"},
                                       {counts.unknown, " unknown"}}) {
    if (count > 0) message.append(", ").append(std::to_string(count)).append(outcome);
  }
  return {trace::DoubtKind::kUnusedInput, {}, std::move(message), subject};
}

}  // namespace kelpie::drive
