#include "checker/tlc/trace_files.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>

#include "checker/eval/modules/json_text.h"
#include "checker/eval/running.h"
#include "checker/explore/tlc/postcondition.h"
#include "checker/tlc/state_text.h"
#include "checker/tlc/tlc_json.h"
#include "checker/value/value_order.h"
#include "trace/file/trace_reader.h"
#include "trace/io/output_file.h"
#include "trace/value/text.h"

namespace kelpie::tlc {

namespace {

bool IsJsonFormat(const std::string& format) { return format == "json" || format == "tlc"; }

std::string ModuleText(const std::string& path, const std::string& body) {
  return "---- MODULE " + std::filesystem::path(path).stem().string() + " ----\n" + body + "====\n";
}

// Did -dumpTrace or -simulate write this module, here or in TLC?
bool IsGeneratedModule(const std::string& path) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(path, error)) return false;
  std::ifstream file(path);
  std::string head(4096, '\0');
  file.read(head.data(), static_cast<std::streamsize>(head.size()));
  const std::string_view body = std::string_view(head).substr(head.find('\n') + 1);
  return body.starts_with("LOCAL INSTANCE TLC\n\nCounterExample == \n\t") ||
         body.starts_with("LOCAL INSTANCE TLC\n\nTrace == \n\t") ||
         (body.starts_with("\\* <") && body.substr(body.find('\n') + 1).starts_with("STATE_1 == \n"));
}

std::string CounterexampleText(const TraceFileOptions::File& file, const eval::Value& counterexample) {
  const eval::Value states = eval::StatesOf(counterexample).value_or(eval::Value::Sequence({}));
  if (IsJsonFormat(file.format)) {
    std::set<eval::Value, eval::ValueLess> names;
    for (const eval::Value& state : states.items()) {
      for (std::size_t i = 0; i < state.size(); ++i) names.insert(state.Key(i));
    }
    const eval::Value variables = eval::Value::Sequence({names.begin(), names.end()});
    return "{\"counterexample\":" + eval::JsonText(counterexample) + ",\"vars\":" + eval::JsonText(variables) + "}\n";
  }
  const std::string definition = file.format == "tla" ? "CounterExample == \n\t" + eval::ToString(counterexample)
                                                      : "Trace == \n\t" + eval::ToString(states);
  return ModuleText(file.path, "LOCAL INSTANCE TLC\n\n" + definition + "\n\n");
}

}  // namespace

TraceFileOptions TraceFilesOf(const CommandLine& line) {
  TraceFileOptions options;
  for (const Option& option : line.options) {
    if (option.name != "-dumpTrace" && option.name != "-loadTrace") continue;
    TraceFileOptions::File file{trace::LowerCase(option.values[0]), option.values[1]};
    (option.name == "-dumpTrace" ? options.dumped.emplace_back() : options.loaded) = std::move(file);
  }
  options.behavior_prefix = line.Value("-simulate file");
  return options;
}

std::string UnsupportedFormat(const TraceFileOptions& options) {
  for (const TraceFileOptions::File& file : options.dumped) {
    if (!IsJsonFormat(file.format) && file.format != "tla" && file.format != "tlcplain")
      return "-dumpTrace " + file.format + " is not supported; the formats are json, tla, tlc and tlcplain";
  }
  if (options.loaded.path.empty() || IsJsonFormat(options.loaded.format)) return "";
  return "-loadTrace " + options.loaded.format + " is not supported; the formats are json and tlc";
}

bool TraceFiles::Succeeded(const trace::Status& status) {
  if (!status.ok() && error_.empty()) {
    error_ = status.error().Render();
    error_.pop_back();
  }
  return status.ok();
}

bool TraceFiles::MayWriteModule(const std::string& option, const std::string& path) {
  trace::io::OutputPlan alone;
  alone.AddOutput({.option = option, .path = path});
  return Succeeded(plan_.CheckDataWrite(path)) && (IsGeneratedModule(path) || Succeeded(alone.Check()));
}

bool TraceFiles::Prepare(ExploreOptions& explore) {
  plan_.AddInput(options_.loaded.path);
  if (!options_.loaded.path.empty()) {
    if (!Load()) return false;
    explore.replay = {loaded_.size(), [this](std::size_t index, const eval::State& state) {
                        return std::all_of(loaded_[index].begin(), loaded_[index].end(), [&](const auto& variable) {
                          return IsJsonOf(variable.second, state[variable.first]);
                        });
                      }};
  }
  for (const TraceFileOptions::File& file : options_.dumped) {
    if (IsJsonFormat(file.format)) {
      using Kind = trace::io::PlannedOutput::Kind;
      plan_.AddOutput({"-dumpTrace", file.path, file.format == "tlc" ? Kind::kOfTlc : Kind::kTrace, {}});
    } else if (!MayWriteModule("-dumpTrace", file.path)) {
      return false;
    }
    std::error_code reported_below;
    std::filesystem::create_directories(std::filesystem::path(file.path).parent_path(), reported_below);
    if (!Succeeded(plan_.Check()) || !Succeeded(trace::io::OutputFile(file.path).Prepare())) return false;
  }
  if (options_.behavior_prefix.empty()) return true;
  explore.show_behavior = [this](const std::vector<explore::TraceState>& behavior) { WriteBehavior(behavior); };
  return MayWriteModule("-simulate file", BehaviorPath()) && Succeeded(trace::io::OutputFile(BehaviorPath()).Prepare());
}

bool TraceFiles::Load() {
  const std::string& path = options_.loaded.path;
  trace::Result<trace::file::TraceReader> reader = trace::file::TraceReader::Open(path);
  const bool is_other = reader.ok() ? reader->format() != trace::file::Format::kTlcJson
                                    : reader.error().kind == trace::ErrorKind::kUnknownFormat;
  if (is_other) {
    error_ =
        path + " is not a counterexample in TLC's JSON. TLC's binary format is not read; use -dumpTrace json there";
    return false;
  }
  if (!reader.ok()) return Succeeded(reader.TakeError());
  std::set<std::string> unknown_names;
  for (trace::file::LocatedEvent located;;) {
    trace::Result<bool> has_next = reader->Next(located);
    if (!has_next.ok()) return Succeeded(has_next.TakeError());
    if (!*has_next) break;
    LoadedState& state = loaded_.emplace_back();
    for (const trace::Update& update : located.event.claims.front().updates) {
      const std::optional<resolve::VariableId> variable = program_.spec->FindVariable(update.location.variable);
      if (variable) state.emplace_back(variable->index, update.value);
      if (!variable) unknown_names.insert(update.location.variable);
    }
  }
  const std::string complaint =
      " in " + path + " is not a variable of " + program_.spec->name + ", and is not compared";
  for (const std::string& name : unknown_names) warnings_.push_back(name + complaint);
  return true;
}

std::string TraceFiles::ReplayMismatch(const explore::ExploreResult& result) const {
  const bool is_pass_in_doubt = result.fails_strict && result.violations.empty();
  if ((result.outcome != explore::Outcome::kOk && !is_pass_in_doubt) || result.depth >= loaded_.size()) return "";
  const std::string subject = "state " + std::to_string(result.depth + 1) + " of " + options_.loaded.path;
  return subject + (result.depth == 0 ? " is no initial state" : " is no successor of the state before it") +
         ", so the rest was not checked; `kelpie check` on the file explains why";
}

std::string TraceFiles::BehaviorPath() const {
  const std::uint64_t each = options_.behaviors_per_worker > 0 ? options_.behaviors_per_worker : UINT64_MAX;
  return options_.behavior_prefix + "_" + std::to_string(behavior_count_ / each) + "_" +
         std::to_string(behavior_count_ % each);
}

void TraceFiles::WriteBehavior(const std::vector<explore::TraceState>& behavior) {
  const std::string path = BehaviorPath();
  ++behavior_count_;
  if (!error_.empty() || !MayWriteModule("-simulate file", path)) return;
  std::string body;
  for (std::size_t i = 0; i < behavior.size(); ++i) {
    body += "\\* " + (i == 0 ? InitLabel(program_) : ActionLabel(program_, behavior[i].action)) + "\nSTATE_" +
            std::to_string(i + 1) + " == \n" + StateText(program_, behavior[i]) + "\n\n";
  }
  Succeeded(trace::io::OutputFile(path).Write(ModuleText(path, body)));
}

std::vector<std::string> TraceFiles::WriteCounterexample(const explore::ExploreResult& result) {
  std::vector<std::string> written;
  if (result.trace.empty() || options_.dumped.empty() || !Succeeded(plan_.Check())) return written;
  const eval::Value counterexample = explore::FailureRecord(program_, result);
  for (const TraceFileOptions::File& file : options_.dumped) {
    if (Succeeded(trace::io::OutputFile(file.path).Write(CounterexampleText(file, counterexample))))
      written.push_back(file.path);
  }
  return written;
}

}  // namespace kelpie::tlc
