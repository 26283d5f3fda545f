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
#include "checker/driver/trace_check.h"
#include "checker/eval/work_limit.h"
#include "checker/os/shell_quote.h"
#include "checker/program/formula_parts.h"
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
    // A stale read is no sign of a set that is too small, and each candidate costs a whole check.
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

std::uint64_t TrialsAllowedFor(const std::string& path) {
  constexpr std::uint64_t kTrialsMax = 64;
  constexpr std::uint64_t kBytesMax = 32U << 20U;
  const std::uint64_t bytes = EstimateTraceBytes(path);
  return std::min(kTrialsMax, kBytesMax / std::max<std::uint64_t>(bytes, 1));
}

// A long search over orders has come no further than the canonical order. Another value is then worth that search only
// if the canonical order gets past the event. 0: every value is worth it.
std::uint64_t EventToPassInCanonicalOrder(const refine::CheckResult& result) {
  constexpr std::uint64_t kCheapCuts = 1'000;
  const bool is_long = result.orders && result.orders->cuts > kCheapCuts;
  return is_long && result.failed_at && result.failed_at->index == result.orders->first_rejected
             ? result.failed_at->index
             : 0;
}

// A unit for each byte of the module with Next. LogLines reads the whole log when the specification is loaded.
std::uint64_t WorkOfLoading(const report::CheckCase& c) {
  const program::Program& program = *c.program;
  const bool has_text = c.sources && program.next.is_valid() && program.expr(program.next).span.is_known();
  const std::uint64_t line_count = program.log ? c.result.event_count + c.result.ignored_count : 0;
  return (has_text ? c.sources->text(program.expr(program.next).span.file).size() : 0) + refine::WorkOf(line_count, 0);
}

// The constants on which a value of an initial state depends, apart from the keys of functions.
std::set<std::uint32_t> ConstantsOfInitialValues(const program::Program& program) {
  using resolve::ExprKind;
  std::set<std::uint32_t> constants;
  program::WalkExprs(*program.spec, program.init, [&](const resolve::Expr& expr, std::vector<resolve::ExprId>& open) {
    if (expr.kind == ExprKind::kConstant) constants.insert(expr.constant.index);
    if (expr.definition.is_valid()) open.push_back(program.Body(expr.definition));
    open.insert(open.end(), expr.operands.begin(), expr.operands.end());
    for (const resolve::Bound& bound : expr.bounds) {
      if (expr.kind != ExprKind::kFunction) open.push_back(bound.set);
    }
    for (const resolve::ExceptUpdate& update : expr.updates) open.push_back(update.value);
    for (const resolve::CaseArm& arm : expr.arms) open.insert(open.end(), {arm.guard, arm.value});
  });
  return constants;
}

class ConstantSearch {
 public:
  ConstantSearch(const std::string& path, const CheckOptions& options, const report::CheckCase& c, std::size_t index)
      : reading_(ReadingOf(c)),
        options_(ForVerdictOnly(options)),
        index_(index),
        trials_left_(TrialsAllowedFor(path)),
        best_(c.result),
        rejected_(c.rejected),
        load_work_(WorkOfLoading(c)) {
    const std::set<std::uint32_t> initial = ConstantsOfInitialValues(*c.program);
    options_.budget.progress = nullptr;
    options_.budget.explain_work_max /= 64;
    for (const auto& [id, replacement] : c.program->model->constants) {
      const resolve::Constant& constant = c.program->spec->constants[id.index];
      if (replacement.term && constant.arity == 0)
        constants_.push_back(
            {constant.name, DumpModelTerm(*replacement.term), *replacement.term, initial.contains(id.index)});
    }
  }

  [[nodiscard]] bool is_too_large() const { return trials_left_ == 0 && !constants_.empty(); }

  [[nodiscard]] bool is_out_of_work() const { return is_out_of_work_; }
  // Why the last round has left out values, apart from the work. Empty: it has not, or it has found one that helps.
  [[nodiscard]] const std::string& omission() const { return omission_; }

  std::optional<refine::Repair> Run() {
    while (best_.verdict == refine::Verdict::kViolates && !best_.explanations.empty() && Improve()) {
    }
    refine::Repair repair{.kind = refine::RepairKind::kConstant, .helps = true, .changes_model = true};
    std::string flags;
    for (const Constant& constant : constants_) {
      const std::string value = DumpModelTerm(constant.value);
      if (value == constant.original) continue;
      repair.text += (flags.empty() ? "the model's constant " : ", and ") + constant.name + " were " + value +
                     " instead of " + constant.original;
      flags += " --constant " + os::QuoteForShell(constant.name + "=" + value);
    }
    if (flags.empty()) return std::nullopt;
    repair.text += " (" + flags.substr(1) + ")";
    if (best_.verdict == refine::Verdict::kViolates && best_.failed_at) {
      repair.refused_then = best_.failed_at->index;
      repair.refused_then_id = best_.failed_at->id;
      repair.refused_then_where = *best_.failed_at;
    }
    return repair;
  }

 private:
  struct Constant {
    std::string name;
    std::string original;
    ModelTerm value;
    bool is_initial = false;  // a value of an initial state depends on it
  };

  // Each constant gets its nearest candidate before any gets its second.
  bool Improve() {
    const ShownValues shown(best_);
    std::multimap<std::size_t, std::pair<Constant*, ModelTerm>> by_rank;
    for (Constant& constant : constants_) {
      std::size_t rank = constant.value.elements.empty() ? 1 : 0;
      for (ModelTerm& value : OtherValues(constant.value, shown))
        by_rank.emplace(rank++, std::pair(&constant, std::move(value)));
    }
    // A long check is repeated only for a value that helps the rejected step, or that changes the first state.
    constexpr std::uint64_t kCheapWork = 200'000;
    std::optional<StepTrial> step;
    if (best_.failed_at && refine::WorkOf(best_) > kCheapWork) step.emplace(reading_, index_, best_, rejected_);
    for (auto& [rank, change] : by_rank) {
      if (refine::TimeLimit::IsReached(options_.budget.time_limit)) break;
      if (trials_left_ == 0) {
        omission_ = "they would need too many further checks of the trace";
        return false;
      }
      // A value can only help if the check gets at least as far.
      is_out_of_work_ = eval::WorkLimit::units_left() <= refine::WorkOf(best_);
      if (is_out_of_work_) return false;
      std::swap(change.first->value, change.second);
      const bool is_useless = step && !change.first->is_initial && step->IsRejectedAlike(TrialOptions());
      if (is_useless) {
        eval::WorkLimit::TrySpend(load_work_ + kCheapWork / 2);
        omission_ = "the trace is long, so it was checked again only with values that change the rejected step";
      } else if (GetsFurther()) {
        omission_.clear();
        return true;
      }
      std::swap(change.first->value, change.second);
    }
    if (!by_rank.empty() && refine::TimeLimit::IsReached(options_.budget.time_limit))
      omission_ = options_.budget.time_limit->Reason();
    return false;
  }

  [[nodiscard]] CheckOptions TrialOptions() const {
    CheckOptions options = options_;
    options.budget.orders.canonical_events_min = EventToPassInCanonicalOrder(best_);
    for (const Constant& constant : constants_) {
      if (const std::string value = DumpModelTerm(constant.value); value != constant.original)
        options.constants.push_back(constant.name + "=" + value);
    }
    return options;
  }

  bool GetsFurther() {
    --trials_left_;
    const std::uint64_t allowed = eval::WorkLimit::units_left();
    std::vector<report::CheckCase> cases = CheckTraceAs(reading_, TrialOptions());
    is_out_of_work_ = eval::WorkLimit::is_reached();
    if (index_ >= cases.size() || is_out_of_work_) return false;
    refine::CheckResult& result = cases[index_].result;
    // The evaluator counts nothing for reading events, for cuts and for queries.
    const std::uint64_t counted = allowed - eval::WorkLimit::units_left();
    eval::WorkLimit::TrySpend(std::max({counted, refine::WorkOf(result), load_work_}) - counted);
    if (result.limit) {
      trials_left_ = 0;  // the next one would cost as much
      omission_ = "the check with one of them was inconclusive";
    } else if (result.verdict == refine::Verdict::kViolates && result.failed_at && !result.orders &&
               result.failed_at->index <= EventToPassInCanonicalOrder(best_)) {
      omission_ = "the search for an order of the events is slow, so some values were tried in one order only";
    }
    const bool fails_later = result.verdict == refine::Verdict::kViolates && result.failed_at && best_.failed_at &&
                             result.failed_at->index > best_.failed_at->index;
    if (result.verdict != refine::Verdict::kConforms && !fails_later) return false;
    best_ = std::move(result);
    rejected_ = cases[index_].rejected;
    return true;
  }

  Reading reading_;
  CheckOptions options_;
  std::size_t index_;  // among the cases of the trace
  std::uint64_t trials_left_;
  bool is_out_of_work_ = false;
  std::string omission_;
  refine::CheckResult best_;
  std::shared_ptr<const report::RejectedEvent> rejected_;  // of `best_`
  std::uint64_t load_work_;                                // of one trial
  std::vector<Constant> constants_;
};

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
    if (result.verdict != refine::Verdict::kViolates || !result.failed_at || trace::file::IsReadOnce(path)) continue;
    const refine::EventReference rejected = *result.failed_at;
    if (HasKnownConstants(path, cases[i])) continue;
    const eval::WorkLimit limit(refine::AllowanceAfter(refine::WorkOf(result), options.budget));
    ConstantSearch search(path, options, cases[i], i);
    if (search.is_too_large()) {
      result.AddDoubt({trace::DoubtKind::kIncompleteReport,
                       "other values of the model's constants were not tried, because the trace has over 32 MiB; "
                       "--constant sets one"});
      continue;
    }
    const auto begin = std::chrono::steady_clock::now();
    std::optional<refine::Repair> repair = search.Run();
    cases[i].seconds += std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
    if (search.is_out_of_work()) {
      result.AddDoubt({trace::DoubtKind::kIncompleteReport,
                       refine::WorkLimitWarning("not all values of the model's constants were tried", options.budget)});
    } else if (!search.omission().empty()) {
      result.AddDoubt({trace::DoubtKind::kIncompleteReport, "not all values of the model's constants were tried: " +
                                                                search.omission() + "; --constant sets one"});
    }
    if (!repair) continue;
    repair->event = rejected.index;
    repair->event_id = rejected.id;
    const auto explains_less = [end = repair->refused_then](const refine::Repair& other) {
      return end == 0 || !other.helps || (other.refused_then != 0 && other.refused_then < end);
    };
    result.repairs.insert(std::ranges::find_if(result.repairs, explains_less), std::move(*repair));
  }
}

}  // namespace kelpie::driver
