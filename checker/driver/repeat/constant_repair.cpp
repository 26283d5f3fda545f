#include "checker/driver/repeat/constant_repair.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <map>
#include <set>

#include "checker/driver/input/event_stream.h"
#include "checker/driver/reading/settle.h"
#include "checker/driver/repeat/repeated_check.h"
#include "checker/driver/repeat/step_trial.h"
#include "checker/driver/settings.h"
#include "checker/eval/work_limit.h"
#include "checker/os/shell_quote.h"
#include "checker/refine/explain/check_work.h"
#include "checker/refine/explain/explainer.h"
#include "checker/refine/time_limit.h"
#include "tla/resolve/dump.h"
#include "trace/file/run.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/reserved_names.h"

namespace kelpie::driver {

namespace {

using resolve::DumpModelTerm;
using resolve::ModelTerm;

bool IsSmallNumber(std::int64_t number) { return number > INT32_MIN && number < INT32_MAX; }

// The numbers and words that the explanation of a violation shows.
struct ShownValues {
  std::vector<std::int64_t> numbers;
  std::vector<std::string> words;

  explicit ShownValues(const refine::CheckResult& result) {
    const refine::Explanation& explanation = result.explanations.front();
    if (explanation.mismatch) Add(explanation.mismatch->found_value);
    if (explanation.mismatch) Add(explanation.mismatch->expected);
    // A stale read is no sign of a set that is too small.
    if (explanation.check == refine::Check::kGuard) words.clear();
    if (const auto& formula = explanation.formula) {
      if (formula->sides) AddParts({formula->sides->logged, formula->sides->computed});
      AddParts(formula->parts);
    }
    for (const auto& [name, text] : result.failed_at.value_or(refine::EventReference()).arguments) AddPrinted(text);
    for (const eval::ConjunctValue& conjunct : explanation.conjuncts) {
      if (conjunct.truth == eval::ConjunctValue::Truth::kFalse) AddParts(conjunct.parts);
      for (const eval::ConjunctValue::Cause& cause : conjunct.causes) AddParts(cause.parts);
    }
  }

  void AddPrinted(const std::string& text) {
    std::int64_t number = 0;
    if (std::from_chars(text.data(), text.data() + text.size(), number).ec == std::errc())
      return Add(eval::Value::Int(number));
    Add(eval::Value::String(text.starts_with('"') ? text.substr(1, text.size() - 2) : text));
  }

  void AddParts(const std::vector<eval::ConjunctValue::Part>& parts) {
    for (const eval::ConjunctValue::Part& part : parts) Add(part.value);
  }

  void Add(const std::optional<eval::Value>& value) {
    const auto add = [](auto& list, const auto& one) {
      constexpr std::size_t kCountMax = 3;
      if (list.size() < kCountMax && std::ranges::count(list, one) == 0) list.push_back(one);
    };
    if (value && value->is_int() && IsSmallNumber(value->as_int())) add(numbers, value->as_int());
    if (value && value->kind() == eval::ValueKind::kString) add(words, value->symbol().text());
  }
};

// The nearest values come first.
std::vector<ModelTerm> OtherValues(const ModelTerm& term, const ShownValues& shown) {
  std::vector<ModelTerm> others;
  if (term.kind == ModelTerm::Kind::kInt && term.text.empty() && IsSmallNumber(term.integer)) {
    std::set<std::pair<std::int64_t, std::int64_t>> changes = {{1, 1}};
    for (const std::int64_t a : shown.numbers) {
      changes.emplace(std::abs(a - term.integer), a - term.integer);
      for (const std::int64_t b : shown.numbers) changes.emplace(std::abs(a - b), a - b);
    }
    for (const auto& [distance, change] : changes) {
      if (distance > 0 && (term.integer + change >= 0 || term.integer < 0))
        others.push_back({.integer = term.integer + change});
    }
  }
  if (term.elements.empty()) return others;
  const auto add_element = [&](const ModelTerm& element) {
    if (std::ranges::count(term.elements, DumpModelTerm(element), DumpModelTerm) == 0)
      others.emplace_back(term).elements.push_back(element);
  };
  const ModelTerm::Kind kind = term.elements.front().kind;
  if (kind == ModelTerm::Kind::kInt) {
    for (const std::int64_t number : shown.numbers) add_element({.integer = number});
  } else if (kind == ModelTerm::Kind::kString || kind == ModelTerm::Kind::kModelValue) {
    for (const std::string& word : shown.words) add_element({.kind = kind, .text = word});
  }
  return others;
}

// A unit for each byte of the module with Next. LogLines reads the whole log when the specification is loaded.
std::uint64_t WorkOfLoading(const report::CheckCase& c) {
  const program::Program& program = *c.program;
  const bool has_text = c.sources && program.next.is_valid() && program.expr(program.next).span.is_known();
  const std::uint64_t line_count = program.log ? c.result.event_count + c.result.ignored_count : 0;
  return (has_text ? c.sources->text(program.expr(program.next).span.file).size() : 0) + refine::WorkOf(line_count, 0);
}

struct ConstantChange {
  std::string name;
  std::string from;
  std::string to;
};

// Each constant gets its nearest candidate before any gets its second.
std::multimap<std::size_t, ConstantChange> RankConstantChanges(const report::CheckCase& c) {
  const ShownValues shown(c.result);
  std::multimap<std::size_t, ConstantChange> by_rank;
  for (const auto& [id, replacement] : c.program->model->constants) {
    const resolve::Constant& constant = c.program->spec->constants[id.index];
    if (!replacement.term || constant.arity > 0) continue;
    std::size_t rank = replacement.term->elements.empty() ? 1 : 0;
    for (const ModelTerm& value : OtherValues(*replacement.term, shown))
      by_rank.emplace(rank++, ConstantChange{constant.name, DumpModelTerm(*replacement.term), DumpModelTerm(value)});
  }
  return by_rank;
}

void AddRepairOf(const ConstantChange& change, const refine::EventReference& rejected, refine::CheckResult& result) {
  const std::string option = "--constant " + os::QuoteForShell(change.name + "=" + change.to);
  // The other repairs have been tried on more events, so those that help come first.
  result.repairs.insert(std::ranges::find(result.repairs, false, &refine::Repair::helps),
                        {.kind = refine::RepairKind::kConstant,
                         .helps = true,
                         .text = "the model's constant " + change.name + " were " + change.to + " instead of " +
                                 change.from + " (" + option + ")",
                         .event = rejected.index,
                         .event_id = rejected.id,
                         .is_partly_tried = true,
                         .changes_model = true});
}

// Returns why values were left out, or an empty text.
std::string TryOtherConstants(const std::string& path, const CheckOptions& given, std::size_t case_index,
                              const refine::EventReference& rejected, report::CheckCase& c) {
  constexpr std::uint64_t kBytesMax = 32U << 20U;  // each trial opens the trace, which may mean sorting it
  constexpr std::uint64_t kWorkOfOpening = 100'000;
  StepTrial trial(ReadingOf(c), case_index, c, rejected);
  const auto changes = RankConstantChanges(c);
  if (changes.empty() || !trial.is_possible()) return "";
  if (EstimateTraceBytes(path) > kBytesMax) {
    return "other values of the model's constants were not tried, because the trace has over 32 MiB; "
           "--constant sets one";
  }
  const std::string omission = "not all values of the model's constants were tried";
  const eval::WorkLimit limit(refine::AllowanceAfter(refine::WorkOf(c.result), given.budget));
  const std::uint64_t load_work = WorkOfLoading(c);
  CheckOptions options = ForVerdictOnly(given);
  options.budget.progress = nullptr;
  options.budget.explain_work_max /= 64;  // nobody reads why a trial fails
  for (const auto& [rank, change] : changes) {
    if (refine::TimeLimit::IsReached(given.budget.time_limit))
      return omission + ": " + given.budget.time_limit->Reason() + "; --constant sets one";
    if (eval::WorkLimit::units_left() <= load_work) return refine::WorkLimitWarning(omission, given.budget);
    CheckOptions changed = options;
    changed.constants.push_back(change.name + "=" + change.to);
    const bool is_accepted = trial.IsAccepted(std::move(changed));
    // A trial allows the hidden steps anew, so it may accept the event whatever the constants are.
    const bool helps = is_accepted && !trial.IsAccepted(options);
    if (eval::WorkLimit::is_reached()) return refine::WorkLimitWarning(omission, given.budget);
    if (helps) AddRepairOf(change, rejected, c.result);
    if (is_accepted) break;
    eval::WorkLimit::TrySpend(load_work + kWorkOfOpening);
  }
  return "";
}

// A run states its constants in its header, and a driven system receives them from Kelpie.
bool HasKnownConstants(const std::string& path, const report::CheckCase& checked) {
  if (checked.program->model->has_supplied_constants) return true;
  if (!checked.reading) return false;
  const EventStream stream(path, *checked.reading);
  return stream.is_open() && stream.merged().header().run.starts_with(trace::kDrivenRunPrefix);
}

}  // namespace

void AddConstantRepairs(const std::string& path, const CheckOptions& options, std::vector<report::CheckCase>& cases) {
  if (options.budget.repairs_max == 0 || options.follow || options.checkpoint.is_wanted() || AllowsSideEffects(options))
    return;
  for (std::size_t i = 0; i < cases.size(); ++i) {
    refine::CheckResult& result = cases[i].result;
    if (result.verdict != refine::Verdict::kViolates || !result.failed_at || result.explanations.empty()) continue;
    const refine::EventReference rejected = *result.failed_at;
    if (trace::file::IsReadOnce(path) || HasKnownConstants(path, cases[i])) continue;
    const auto begin = std::chrono::steady_clock::now();
    const std::string omission = TryOtherConstants(path, options, i, rejected, cases[i]);
    cases[i].seconds += std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
    if (!omission.empty()) result.AddDoubt({trace::DoubtKind::kIncompleteReport, omission});
  }
}

}  // namespace kelpie::driver
