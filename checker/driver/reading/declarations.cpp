#include "checker/driver/reading/declarations.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "checker/driver/input/read_warnings.h"
#include "checker/driver/reading/first_lines.h"
#include "trace/file/log/line_time.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::driver {

namespace {

using trace::DoubtKind;

// Keys of LogFields with their expressions. In a change, an empty expression removes its key.
using FieldKeys = std::vector<std::pair<std::string, std::string>>;

struct ProposedChange {
  FieldKeys keys;
  std::string condition = {};  // under which it is the right one
};
using ProposedChanges = std::vector<ProposedChange>;

constexpr std::array kKindsOfOrder = {DoubtKind::kSharedLog,   DoubtKind::kRunsBackwards, DoubtKind::kTimeGoesBack,
                                      DoubtKind::kBehindClock, DoubtKind::kStampOrder,    DoubtKind::kUnusedClock,
                                      DoubtKind::kFileOrder,   DoubtKind::kPartsAsNodes,  DoubtKind::kGuessedNodes};
constexpr std::array kOtherDeclarableKinds = {
    DoubtKind::kOwnField,    DoubtKind::kWithheldLine, DoubtKind::kCopiedLines, DoubtKind::kGuessedTime,
    DoubtKind::kGuessedDate, DoubtKind::kMissingDate,  DoubtKind::kMissingZone};

bool LacksRemedy(const trace::Doubt& doubt, DoubtKind kind) {
  return doubt.is(kind) && doubt.cure == trace::Doubt(kind, "").cure;
}

bool IsDeclarable(const trace::Doubt& doubt) {
  const auto is_of = [&](DoubtKind kind) { return LacksRemedy(doubt, kind); };
  return std::ranges::any_of(kKindsOfOrder, is_of) || std::ranges::any_of(kOtherDeclarableKinds, is_of);
}

void ApplyChange(const FieldKeys& change, FieldKeys& keys) {
  for (const auto& [key, expression] : change) {
    const auto known = std::ranges::find(keys, key, &FieldKeys::value_type::first);
    (known != keys.end() ? *known : keys.emplace_back(key, "")).second = expression;
  }
}

class Proposer {
 public:
  Proposer(const LogSurvey& survey, TraceInput& input) : survey_(survey), input_(input) {
    trace::file::ReaderOptions reader = input.reading().lanes.reader;
    reader.is_step = input.StepTest();
    logs_ = SampleLogs(survey.pipe_copy() ? survey.finished_path() : survey.path(), std::move(reader));
    input.has_log_fields() ? ReadLogFields() : SpellOutReservedFields();
  }

  void Propose(refine::CheckResult& result) const {
    if (std::ranges::any_of(logs_, &SampledLog::has_other_structure)) return;
    ProposedChanges orders = OrdersFor(result.doubts);
    for (ProposedChange& order : orders) {
      const bool has_clock = std::ranges::count(order.keys, "clock_error", &FieldKeys::value_type::first) > 0;
      if (!has_clock && HasDoubt(result, DoubtKind::kPartsAsNodes)) order.keys.emplace_back("node", "LineFile");
    }
    trace::Doubts doubts = result.doubts;
    for (trace::Doubt& doubt : doubts) {
      if (!IsDeclarable(doubt)) continue;
      const ProposedChanges changes = ChangesFor(doubt, orders, HasDoubt(result, DoubtKind::kWithheldLine));
      if (changes.empty() && doubt.is(DoubtKind::kBehindClock))
        doubt.cure += "; LogFields also needs a `time` if EntityTick reads no stamp";
      if (changes.empty()) continue;
      doubt.cure = doubt.is(DoubtKind::kCopiedLines)    ? "move the copy out of the folder, or "
                   : doubt.is(DoubtKind::kPartsAsNodes) ? "join the parts into one file, oldest first, or "
                                                        : "";
      doubt.cure += CureOf(changes);
    }
    result.SetDoubts(std::move(doubts));
  }

 private:
  [[nodiscard]] const resolve::ResolvedSpec& module() const { return *input_.mappings().All().front(); }
  [[nodiscard]] std::string Get(const std::string& key) const {
    const auto known = std::ranges::find(keys_, key, &FieldKeys::value_type::first);
    return known == keys_.end() ? "" : known->second;
  }
  [[nodiscard]] bool Has(const std::string& key) const { return !Get(key).empty(); }
  [[nodiscard]] bool Extends(const std::string& name) const {
    const auto imports = module().imports.find(module().name);
    return imports != module().imports.end() && imports->second.contains(name);
  }

  void ReadLogFields() {
    const std::optional<resolve::DefinitionId> definition = module().FindDefinition("LogFields");
    if (!definition) return;
    const resolve::ExprId body = module().definition(*definition).body;
    const resolve::Expr& whole = module().expr(body);
    is_one_record_ = whole.kind == resolve::ExprKind::kRecord || whole.kind == resolve::ExprKind::kTuple;
    for (std::vector<resolve::ExprId> open = {body}; !open.empty();) {
      const resolve::Expr& e = module().expr(open.back());
      open.pop_back();
      if (e.kind == resolve::ExprKind::kApply) open.push_back(module().definition(e.definition).body);
      if (e.kind == resolve::ExprKind::kApply && module().definition(e.definition).is_recursive) open.pop_back();
      if (e.kind == resolve::ExprKind::kIf || e.kind == resolve::ExprKind::kLet)
        open.insert(open.end(), e.operands.begin(), e.operands.end());
      for (const resolve::CaseArm& arm : e.arms) open.push_back(arm.value);
      for (std::size_t i = 0; e.kind == resolve::ExprKind::kRecord && i < e.fields.size(); ++i) {
        const std::string text(input_.sources()->TextOf(module().expr(e.operands[i]).span));
        is_one_record_ = is_one_record_ && text.find('\n') == std::string::npos;  // its columns may have a meaning
        ApplyChange({{e.fields[i], text}}, keys_);
      }
    }
  }

  // With LogFields no name is reserved any more.
  void SpellOutReservedFields() {
    for (const SampledLog& log : logs_) {
      for (const std::string& key : log.reserved) {
        const std::string field = key == "time" ? "hybrid_ns" : key;
        ApplyChange({{key, key == "kind"      ? KindAmong(R"("call", "return", "end")")
                           : key == "outcome" ? R"(IF "outcome" \in DOMAIN event THEN event.outcome ELSE "ok")"
                                              : "event." + field}},
                    keys_);
      }
    }
  }

  static std::string KindAmong(const std::string& kinds) {
    return R"(IF "kind" \in DOMAIN event /\ event.kind \in {)" + kinds + R"(} THEN event.kind ELSE "step")";
  }

  // The stamps of the log that has the file, or else of the first log that has any.
  [[nodiscard]] const SampledLog* FindLog(const std::string& file) const {
    const auto has_file = [&](const SampledLog& log) {
      return log.path == file || std::ranges::count(log.later_parts, file) > 0;
    };
    auto found = std::ranges::find_if(logs_, has_file);
    if (found == logs_.end()) found = std::ranges::find_if(logs_, [](const auto& log) { return !log.stamps.empty(); });
    return found == logs_.end() ? nullptr : &*found;
  }

  [[nodiscard]] ProposedChange ByStamps(const std::string& clock_error) const {
    ProposedChange change{
        {{"order", ""}, {"clock_error", clock_error.empty() ? "0" : trace::QuotedString(clock_error)}},
        "the time stamps give the order"};
    if (!clock_error.empty()) change.condition += ", and the clocks differ by that much";
    const CheckOptions& options = survey_.options();
    const bool needs_time =
        Has("seq") || Has("vclock") ||
        (options.follow && (options.checkpoint.is_wanted() || input_.mappings().Defines("Entities")));
    if (const SampledLog* const log = FindLog(""); needs_time && !Has("time") && log != nullptr)
      change.keys.emplace_back("time", log->stamps.front().expression);
    return change;
  }

  // One choice settles all doubts about order, so it is made for the first of them in kKindsOfOrder.
  [[nodiscard]] ProposedChanges OrdersFor(const trace::Doubts& doubts) const {
    const auto find = [&](DoubtKind kind) {
      return std::ranges::find_if(doubts, [&](const trace::Doubt& one) { return LacksRemedy(one, kind); });
    };
    const auto* const kind = std::ranges::find_if(kKindsOfOrder, [&](auto one) { return find(one) != doubts.end(); });
    if (kind == kKindsOfOrder.end()) return {};
    const trace::Doubt& doubt = *find(*kind);
    const ProposedChange as_written = {{{"order", R"("file")"}}, "each file has its lines in their true order"};
    const ProposedChange concurrent = {{{"order", R"("causal")"}}, "nothing orders the lines of different nodes"};
    if (*kind == DoubtKind::kSharedLog) {
      ProposedChange apart = Has("clock_error") ? ProposedChange() : ByStamps("");
      apart.keys.insert(apart.keys.begin(), {"node", "event." + doubt.proposal});
      apart.condition = "the processes may write in another order than they act";
      return {apart, as_written};
    }
    const bool has_stamps = Has("time") || FindLog("") != nullptr || input_.reading().lanes.reader.stamp_order;
    if (*kind == DoubtKind::kBehindClock && has_stamps) {
      const std::string error = Has("clock_error") ? Get("clock_error") : "0";
      return {{{{"order", ""}, {"seq", ""}, {"clock_error", error}},
               "one call checks the finished log; it also needs a `time` if EntityTick reads no stamp"}};
    }
    if (Has("clock_error") || *kind == DoubtKind::kBehindClock) return {};
    switch (*kind) {
      case DoubtKind::kRunsBackwards: return {ByStamps("")};
      case DoubtKind::kTimeGoesBack: {
        // Only a counter confirms the order of lines that are far from the place of their stamps.
        const bool counts = !Has("seq") && (Has("order") || Extends("Kelpie"));
        return {ByStamps(""), counts ? ProposedChange{{{"seq", "LineNumber"}}, as_written.condition} : as_written};
      }
      case DoubtKind::kFileOrder: return {as_written, concurrent};
      case DoubtKind::kPartsAsNodes: return {{{{"node", "LineFile"}}, "each file is a process"}};
      case DoubtKind::kGuessedNodes: return {{as_written.keys, "each file is a process"}};
      default: break;
    }
    ProposedChange unordered = {Has("node") && !survey_.is_folder() ? concurrent.keys : as_written.keys,
                                "the clocks of different nodes cannot be compared"};
    if (!input_.reading().lanes.reader.reads_field(std::string(trace::file::kLineTimeField)))
      unordered.keys.insert(unordered.keys.end(), {{"time", ""}, {"time_format", ""}});
    if (!has_stamps) return {unordered};
    if (doubt.proposal.empty()) return {ByStamps(""), unordered};
    // The proposal is the error under which the log conforms, so it must not be the only choice.
    return {{ByStamps("").keys, "the nodes share one clock"}, ByStamps(doubt.proposal), unordered};
  }

  [[nodiscard]] ProposedChanges ChangesFor(const trace::Doubt& doubt, const ProposedChanges& orders,
                                           bool has_withheld_line) const {
    if (std::ranges::any_of(kKindsOfOrder, [&](DoubtKind kind) { return doubt.is(kind); })) return orders;
    ProposedChanges changes;
    if (doubt.is(DoubtKind::kOwnField) || doubt.is(DoubtKind::kWithheldLine)) {
      if (input_.has_log_fields()) return {};
      changes = orders.empty() ? ProposedChanges(1) : orders;
      // Without LogFields, the nodes of one file are concurrent.
      if (orders.empty() && Has("node") && !Has("vclock")) changes[0].keys.emplace_back("order", R"("causal")");
      const std::string kind = Has("operation") || Has("outcome") ? KindAmong(R"("call", "return")") : "";
      for (ProposedChange& change : changes) {
        if (has_withheld_line) change.keys.emplace_back("kind", kind);
      }
      return changes;
    }
    changes = doubt.is(DoubtKind::kCopiedLines) ? ProposedChanges{{{{"node", "LineFile"}}, "each file is a process"}}
                                                : TimesFor(doubt);
    for (ProposedChange& change : changes) {
      if (!orders.empty()) change.keys.insert(change.keys.begin(), orders[0].keys.begin(), orders[0].keys.end());
    }
    return changes;
  }

  [[nodiscard]] ProposedChanges TimesFor(const trace::Doubt& doubt) const {
    if (doubt.is(DoubtKind::kMissingZone)) return WithZone(doubt.proposal);
    const SampledLog* const log = FindLog(doubt.place.file);
    if (log == nullptr || Has("time_format")) return {};
    ProposedChanges changes;
    if (doubt.is(DoubtKind::kGuessedTime)) {
      for (const SampledStamp& one : log->stamps)
        changes.push_back({{{"time", one.expression}}, "that is when the line happened"});
    } else if (doubt.is(DoubtKind::kMissingDate)) {
      if (log->proposal.time.empty() || logs_.size() > 1) return {};
      changes.push_back({{{"time", log->proposal.time}, {"time_format", trace::QuotedString(log->proposal.format)}},
                         "that is the format of the stamps"});
    } else if (!log->stamps.empty() && log->stamps[0].stamp.date_orders != 0) {
      std::string format = trace::file::ProposeTimeFormat(log->stamps[0].text);
      const std::size_t day = format.find("%d");
      const std::size_t month = format.find("%m");
      if (day == std::string::npos || month == std::string::npos) return {};
      for (const bool is_day_first : {day < month, month < day}) {
        changes.push_back({{{"time", Has("time") ? Get("time") : log->stamps[0].expression},
                            {"time_format", trace::QuotedString(format)}},
                           is_day_first ? "the day comes before the month" : "the month comes before the day"});
        std::swap(format[day + 1], format[month + 1]);
      }
    }
    return changes;
  }

  // Appends the offset to the stamps of the logs without a zone. Only a stamp with a year can take one.
  [[nodiscard]] ProposedChanges WithZone(const std::string& offset) const {
    if (offset.empty() || Has("time_format")) return {};
    std::vector<std::pair<std::string, std::vector<std::string>>> files_by_time;
    for (const SampledLog& log : logs_) {
      if (log.stamps.empty()) continue;
      const trace::file::TimeStamp& stamp = log.stamps[0].stamp;
      if (!stamp.has_year() || (!stamp.lacks_zone() && !stamp.zone_minutes)) return {};
      std::string time = Has("time") ? "(" + Get("time") + ")" : log.stamps[0].expression;
      if (stamp.lacks_zone()) time += " \\o " + trace::QuotedString(offset);
      auto known = std::ranges::find(files_by_time, time, &decltype(files_by_time)::value_type::first);
      if (known == files_by_time.end()) known = files_by_time.insert(known, {time, {}});
      for (std::size_t i = 0; i <= log.later_parts.size(); ++i) {
        const std::filesystem::path part(i == 0 ? log.path : log.later_parts[i - 1]);
        known->second.push_back(trace::QuotedString(part.filename().string()));
      }
    }
    std::string time;
    for (const auto& [expression, files] : files_by_time) {
      const bool is_last = &files == &files_by_time.back().second;
      time += is_last ? expression : "IF LineFile \\in {" + trace::Joined(files) + "} THEN " + expression + " ELSE ";
    }
    if (time.empty()) return {};
    return {{{{"time", time}}, offset + " is the zone of the stamps that lack one"}};
  }

  [[nodiscard]] std::string CureOf(const ProposedChanges& changes) const {
    std::string lines;
    std::string added;
    for (const ProposedChange& change : changes) {
      FieldKeys keys = is_one_record_ ? keys_ : FieldKeys();
      ApplyChange(change.keys, keys);
      std::vector<std::string> fields;
      std::string removed;
      for (const auto& [key, expression] : keys) {
        if (!expression.empty()) fields.emplace_back(key).append(" |-> ").append(expression);
        if (expression.empty() && Has(key)) removed.append(", and remove `").append(key).append("`");
      }
      for (const auto& [key, expression] : change.keys) added += expression == Get(key) ? "" : expression;
      const std::string record = fields.empty() ? "<<>>" : "[" + trace::Joined(fields) + "]";
      lines += "\n" + (is_one_record_ ? "LogFields == " + record : trace::Joined(fields));
      if (!change.condition.empty()) lines += "  \\* if " + change.condition + (is_one_record_ ? "" : removed);
    }
    std::vector<std::string> modules;
    const auto uses = [&](const char* word) { return added.find(word) != std::string::npos; };
    if (!Extends("Kelpie") && (uses("LineFile") || uses("LineNumber") || uses("Captures(")))
      modules.emplace_back("Kelpie");
    if (!Extends("Sequences") && uses(" \\o ")) modules.emplace_back("Sequences");
    const std::string what = changes.size() > 1 ? "one of these" : "this";
    return (modules.empty() ? "" : "let the mapping extend " + trace::Joined(modules) + ", and ") +
           (!is_one_record_           ? "put " + what + " into each record of LogFields:"
            : input_.has_log_fields() ? "replace LogFields by " + what + ":"
                                      : "add " + what + " to the mapping:") +
           lines;
  }

  const LogSurvey& survey_;
  const TraceInput& input_;
  std::vector<SampledLog> logs_;
  FieldKeys keys_;             // of any record of LogFields
  bool is_one_record_ = true;  // that can be written in one line
};

}  // namespace

void ProposeDeclarations(const LogSurvey& survey, Attempt& attempt) {
  const auto has_declarable = [](const refine::CheckResult& result) {
    return !result.bad_input && std::ranges::any_of(result.doubts, IsDeclarable);
  };
  if (survey.options().maps.size() != 1 || attempt.has_header || !HasResult(attempt, has_declarable)) return;
  const Proposer proposer(survey, *attempt.input);
  for (report::CheckCase& c : attempt.cases) proposer.Propose(c.result);
}

}  // namespace kelpie::driver
