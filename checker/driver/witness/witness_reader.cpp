#include "checker/driver/witness/witness_reader.h"

#include <algorithm>
#include <fstream>
#include <utility>

#include "checker/driver/input/trace_input.h"
#include "checker/driver/itf_value.h"
#include "checker/driver/witness/witness_trace.h"
#include "checker/liveness/progress.h"
#include "checker/refine/explain/state_edits.h"
#include "checker/value/value_order.h"
#include "trace/file/log/stamp_meanings.h"
#include "trace/file/run.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

using report::Json;

namespace {

// Why a witness is not believed. A refusal is about the behavior, any other about what was given.
struct Doubt {
  bool is_refusal = false;
  std::string text;
};

std::string TextField(const Json& object, const char* name) {
  const auto found = object.find(name);
  return found != object.end() && found->is_string() ? found->get<std::string>() : std::string();
}

// The liveness obligations along a behavior whose end was assumed.
struct WitnessLiveness {
  explicit WitnessLiveness(const SpecSide& side) : evaluator(side.loaded.program, side.constants, side.search.eval) {}

  eval::Evaluator evaluator;
  liveness::Progress progress{evaluator};
  liveness::Owed obligations = progress.Begin();
};

// Judges a file of witnesses line by line.
class Reader {
 public:
  // `is_shifted`: LineTime begins where it does in the witnesses of earlier releases.
  Reader(const RecheckOptions& options, Placement placement, bool is_shifted)
      : options_(options), placement_(placement), is_shifted_(is_shifted) {}

  report::WitnessVerdict Run(const std::string& file) {
    using Outcome = report::WitnessVerdict::Outcome;
    std::ifstream in(file, std::ios::binary);
    std::optional<Doubt> doubt;
    try {
      doubt = in ? ReadLines(in) : Bad("there is no such file, or it cannot be read");
    } catch (const Json::exception&) {
      doubt = Bad("a field of this line is of another kind than a witness has it");
    }
    if (recheck_) verdict_.undecided_count += recheck_->unjudged_count();
    verdict_.outcome = verdict_.undecided_count > 0 ? Outcome::kInconclusive : Outcome::kHolds;
    if (!doubt) return verdict_;
    verdict_.outcome = doubt->is_refusal ? Outcome::kRejected : Outcome::kBadInput;
    verdict_.line = line_;
    verdict_.message = doubt->text;
    return verdict_;
  }

  [[nodiscard]] bool is_sorted() const { return input_ && input_->reading().lanes.reader.stamp_order; }
  [[nodiscard]] bool may_be_shifted() const { return may_be_shifted_; }

 private:
  std::optional<Doubt> ReadLines(std::istream& in) {
    std::string text;
    while (std::getline(in, text)) {
      ++line_;
      const Json json = Json::parse(text, nullptr, false);
      if (!json.is_object()) return Bad("this is no line of a witness");
      auto doubt = json.contains("witness") ? Open(json["witness"]) : Look(json);
      if (doubt) return doubt;
    }
    if (!recheck_) return Bad("the file holds no witness");
    return Close();
  }

  static Doubt Bad(std::string text) { return {false, std::move(text)}; }
  static Doubt Refuse(std::string text) { return {true, std::move(text)}; }

  std::optional<Doubt> Close() {
    if (!recheck_) return std::nullopt;
    verdict_.undecided_count += recheck_->unjudged_count();
    recheck_.reset();
    if (state_.empty()) return Refuse("the behavior has no state");
    if (auto refusal = trace_->Finish()) return Refuse(*refusal);
    if (!liveness_) return std::nullopt;
    for (const liveness::PropertyProgress& property : liveness_->progress.Tell(liveness_->obligations, state_, true)) {
      if (property.status == liveness::LivenessStatus::kViolated)
        return Refuse("the behavior violates the property " + property.name + ", because the run is over");
      if (property.status == liveness::LivenessStatus::kUndecided) ++verdict_.undecided_count;
    }
    return std::nullopt;
  }

  std::optional<Doubt> Open(const Json& header) {
    if (auto doubt = Close()) return doubt;
    const std::string format = TextField(header, "format");
    if (format != "kelpie.witness/1" && format != "kelpie.witness/2")
      return Bad("the witness is of a format that is not known");
    liveness_.reset();
    trace_.reset();
    mapping_.reset();
    side_.reset();
    const std::string path = options_.trace.empty() ? TextField(header, "trace") : options_.trace;
    input_.emplace(Reading{.path = path, .placement = placement_, .shares_line_time = !is_shifted_},
                   OptionsOfCheck(header));
    if (auto doubt = Load(*input_)) return doubt;
    verdict_.warnings.insert(verdict_.warnings.end(), trace_->warnings().begin(), trace_->warnings().end());
    const trace::file::ReaderOptions& reader = input_->reading().lanes.reader;
    const std::int64_t added_ns = reader.keeps_stamps && reader.stamp_meanings ? reader.stamp_meanings->added_ns() : 0;
    may_be_shifted_ = may_be_shifted_ || added_ns != 0 || input_->moves_line_times();
    if (is_shifted_) trace_->ShiftLineTimes(-added_ns);
    trace_->Use(program_);
    hidden_max_.clear();
    const Json hidden = header.value("hidden", Json::object());
    for (const auto& [action, times] : hidden.items()) hidden_max_[action] = times.get<std::uint64_t>();
    if (side_->mapping) {
      for (const auto& [action, times] : side_->mapping->hidden())
        hidden_max_[action] = std::max<std::uint64_t>(hidden_max_[action], times);
      mapping_ = std::make_unique<WitnessMapping>(*side_);
      if (auto error = trace_->UseMapping(*mapping_)) return Bad(*error);
    }
    hidden_.clear();
    recheck_ = std::make_unique<recheck::Recheck>(program_, side_->constants, side_->search.eval);
    if (header.value("assume_end", false) && !program_->liveness.empty()) liveness_.emplace(*side_);
    state_.clear();
    return std::nullopt;
  }

  // The options with which the check read its trace.
  [[nodiscard]] CheckOptions OptionsOfCheck(const Json& header) const {
    CheckOptions check;
    check.specs = {options_.spec.empty() ? TextField(header, "spec_file") : options_.spec};
    check.config = options_.config.empty() ? TextField(header, "config") : options_.config;
    check.library = options_.library;
    check.maps = options_.maps.empty() ? header.value("maps", std::vector<std::string>()) : options_.maps;
    const std::string order = header.value("order", "");
    check.order = order == "file" ? LineOrder::kFile : order == "causal" ? LineOrder::kCausal : LineOrder::kDefault;
    check.constants = header.value("constants", std::vector<std::string>());
    check.salvage = header.value("salvage", false);
    check.skip_text = header.value("skip_text", false);
    check.evaluation = options_.evaluation;
    check.evaluation.use_caches = false;
    return check;
  }

  std::optional<Doubt> Load(TraceInput& input) {
    std::optional<report::CheckCase> failed = ReadTrace(input);
    while (input.LearnedOwnField()) failed = ReadTrace(input);
    if (!failed) side_ = std::make_unique<SpecSide>(input.LoadSide(input.options().specs.front()));
    const report::CheckCase& c = failed ? *failed : side_->c;
    verdict_.diagnostics += tla::Render(*c.sources, c.diagnostics);
    if (const std::optional<observe::BadInput>& bad = c.result.bad_input)
      return Bad((c.result.failed_at ? "the trace cannot be read: " : "") + bad->message);
    program_ = side_->loaded.program;
    return std::nullopt;
  }

  std::optional<report::CheckCase> ReadTrace(TraceInput& input) {
    TraceInput::Opened events = input.Open();
    if (!events) return std::move(events.error());
    trace_ = WitnessTrace::Read(*events);
    const std::optional<StreamError>& error = events->error();
    return error ? std::optional(input.UnreadableCase(*error)) : std::nullopt;
  }

  std::optional<std::string> Begin() {
    if (!mapping_) return recheck_->Begin(state_);
    if (auto refusal = mapping_->Begin(state_)) return refusal;
    if (mapping_->is_start_assumed()) return recheck_->JudgeState(state_);
    eval::State initial = state_;  // as Init has it, which gives the mapping's variables no value
    for (std::uint32_t slot = 0; slot < initial.size(); ++slot) {
      if (program_->IsCarried(slot)) initial[slot] = eval::Value::String(observe::kNoValueYet);
    }
    return recheck_->Begin(initial);
  }

  // Variables by name; what is not named keeps its value.
  std::optional<Doubt> ReadState(const Json& values, eval::State& state) const {
    if (!values.is_object()) return Bad("the line has no values");
    for (const auto& [name, json] : values.items()) {
      const auto variable = program_->spec->FindVariable(name);
      auto value = values_.Read(json);
      if (!variable) return Bad("the specification has no variable " + name);
      if (!value) return Bad("the value of " + name + " cannot be read");
      state[variable->index] = std::move(*value);
    }
    if (state_.empty() && values.size() < state.size()) return Bad("a variable has no value");
    return std::nullopt;
  }

  std::optional<Doubt> ReadEdit(const Json& json, eval::State& state) const {
    constexpr std::size_t kPathMax = 200;  // as deep as a value may be
    const Json& path = json.at("path");
    if (!path.is_array() || path.empty() || path.size() > kPathMax) return Bad("the path of an edit cannot be read");
    const std::string name = path.front();
    const auto variable = program_->spec->FindVariable(name);
    const auto kind = refine::FindEditKind(json.value("op", ""));
    if (!variable) return Bad("the specification has no variable " + name);
    if (!kind) return Bad("the op of an edit is none of set, delete, add, remove, splice");
    refine::StateEdit edit{
        *kind, variable->index, {}, {}, json.value("at", std::uint64_t{0}), json.value("count", std::uint64_t{0})};
    for (std::size_t i = 1; i < path.size(); ++i) {
      auto key = values_.Read(path[i]);
      if (!key) return Bad("a key in an edit of " + name + " cannot be read");
      edit.path.push_back(std::move(*key));
    }
    if (*kind != refine::EditKind::kDelete) {
      auto value = values_.Read(json.value("value", Json()));
      if (!value) return Bad("the value in an edit of " + name + " cannot be read");
      edit.value = std::move(*value);
    }
    if (!refine::ApplyEdit(edit, state)) return Bad("an edit does not fit the value that " + name + " has");
    return std::nullopt;
  }

  std::optional<Doubt> Look(const Json& json) {
    if (!recheck_) return Bad("a line of a behavior stands before its witness line");
    const std::string kind = json.value("kind", "");
    const bool is_initial = kind == "initial";
    if (is_initial != state_.empty()) return Refuse("a behavior begins with one initial state");
    eval::State next = is_initial ? eval::State(program_->spec->variables.size()) : state_;
    if (auto doubt = ReadState(json.value(is_initial ? "state" : "changed", Json()), next)) return doubt;
    for (const Json& edit : json.value("edits", Json::array())) {
      if (auto doubt = ReadEdit(edit, next)) return doubt;
    }
    const eval::State before = std::exchange(state_, std::move(next));
    if (is_initial) {
      auto refusal = Begin();
      if (!refusal) refusal = trace_->Begin(state_);
      return refusal ? std::optional(Refuse(*refusal)) : std::nullopt;
    }
    return LookAtStep(kind, json, before);
  }

  std::optional<Doubt> LookAtStep(const std::string& kind, const Json& json, const eval::State& before) {
    recheck::ClaimedStep shown;
    if (const auto action = json.find("action"); action != json.end() && action->is_string()) shown.action = *action;
    const Json arguments = json.value("args", Json::object());  // items() refers to it
    for (const auto& [name, argument] : arguments.items()) {
      auto value = values_.Read(argument);
      if (!value) return Bad("the argument " + name + " cannot be read");
      shown.arguments.emplace_back(name, std::move(*value));
    }
    recheck::ClaimedStep claimed;
    if (kind == "hidden") {
      if (++hidden_[shown.action] > hidden_max_[shown.action])
        return Refuse(shown.action + " may not happen unreported so often between two events");
      if (auto refusal = trace_->TakeHidden(before, state_)) return Refuse(*refusal);
    } else {
      const Json event = json.value("event", Json::object());
      const trace::EventId id{event.value("node", ""), event.value("incarnation", std::uint64_t{0}),
                              event.value("seq", std::uint64_t{0})};
      const auto role = WitnessTrace::RoleOf(kind);
      if (!role) return Bad("this kind of line is not known: " + kind);
      if (auto refusal = trace_->Take(id, *role, before, state_, claimed)) return Refuse(*refusal);
      if (*role != WitnessTrace::Role::kPlace) hidden_.clear();
    }
    if (kind == "observe" || kind == "place") {
      const bool is_same = std::equal(before.begin(), before.end() - program_->carried_count, state_.begin(),
                                      [](const eval::Value& a, const eval::Value& b) { return eval::Same(a, b); });
      return is_same ? std::nullopt : std::optional(Refuse("an event that is no step changes nothing"));
    }
    ++verdict_.step_count;
    auto refusal = recheck_->Step(before, state_, shown);
    if (!refusal && !claimed.action.empty()) refusal = Agree(claimed, shown, before);
    if (liveness_)
      liveness_->obligations = liveness_->progress.After(liveness_->obligations, before, state_, verdict_.step_count);
    return refusal ? std::optional(Refuse(*refusal)) : std::nullopt;
  }

  // What the event says it was: the same action with some of the arguments, or an operator around it.
  std::optional<std::string> Agree(const recheck::ClaimedStep& claimed, const recheck::ClaimedStep& shown,
                                   const eval::State& before) {
    const auto is_shown = [&](const auto& argument) {
      return std::any_of(shown.arguments.begin(), shown.arguments.end(), [&](const auto& one) {
        return one.first == argument.first && eval::Same(one.second, argument.second);
      });
    };
    const bool is_less =
        claimed.action == shown.action && std::all_of(claimed.arguments.begin(), claimed.arguments.end(), is_shown);
    return is_less ? std::nullopt : recheck_->Takes(before, state_, claimed);
  }

  const RecheckOptions& options_;
  Placement placement_;
  bool is_shifted_;
  bool may_be_shifted_ = false;
  report::WitnessVerdict verdict_;
  ItfReader values_;
  std::uint64_t line_ = 0;
  std::shared_ptr<const program::Program> program_;
  std::optional<TraceInput> input_;
  std::unique_ptr<SpecSide> side_;
  std::unique_ptr<WitnessMapping> mapping_;
  std::unique_ptr<WitnessTrace> trace_;
  std::map<std::string, std::uint64_t> hidden_max_;  // by action
  std::map<std::string, std::uint64_t> hidden_;      // since the last event
  std::unique_ptr<recheck::Recheck> recheck_;
  std::optional<WitnessLiveness> liveness_;
  eval::State state_;  // empty: none yet
};

report::WitnessVerdict RecheckAs(Placement placement, const std::string& file, const RecheckOptions& options,
                                 bool& is_sorted) {
  using Outcome = report::WitnessVerdict::Outcome;
  Reader reader(options, placement, false);
  report::WitnessVerdict verdict = reader.Run(file);
  is_sorted = reader.is_sorted();
  if (verdict.outcome != Outcome::kRejected || !reader.may_be_shifted()) return verdict;
  report::WitnessVerdict shifted = Reader(options, placement, true).Run(file);
  if (shifted.outcome == Outcome::kBadInput || (shifted.line != 0 && shifted.line <= verdict.line)) return verdict;
  shifted.warnings.push_back(trace::Doubt(
      trace::DoubtKind::kCheckpoint, {.file = file},
      "the times of this witness lack the dates or zones of the log, so only their differences were compared; check "
      "the log again with --witness"));
  return shifted;
}

}  // namespace

// A witness names its events by their lanes, and does not say which placement has made those.
report::WitnessVerdict RecheckWitness(const std::string& file, const RecheckOptions& options) {
  using Outcome = report::WitnessVerdict::Outcome;
  bool is_sorted = false;
  report::WitnessVerdict verdict = RecheckAs(Placement::kSorted, file, options, is_sorted);
  if (verdict.outcome != Outcome::kRejected || !is_sorted || trace::file::IsReadOnce(options.trace)) return verdict;
  for (const Placement placement : {Placement::kAsReleased, Placement::kInPlace}) {
    report::WitnessVerdict other = RecheckAs(placement, file, options, is_sorted);
    other.warnings.push_back(trace::Doubt(trace::DoubtKind::kCheckpoint, {.file = file},
                                          "this witness fits only the order that an earlier release gave to the lines; "
                                          "check the log again with --witness"));
    if (other.outcome == Outcome::kHolds || other.outcome == Outcome::kInconclusive) return other;
  }
  return verdict;
}

}  // namespace kelpie::driver
