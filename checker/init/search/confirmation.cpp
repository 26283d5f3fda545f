#include "checker/init/search/confirmation.h"

#include <algorithm>
#include <set>

#include "checker/init/proposal/names.h"
#include "trace/value/text.h"

namespace kelpie::init {

namespace {

using RuleSet = std::set<std::size_t>;

bool IsSupportedByName(const LoggedField& field) { return field.role != LoggedField::Role::kUnnamed; }

// The rules that have the field, and bind neither it nor a record that contains it.
RuleSet UnboundRules(const Draft& draft, const LoggedField& field) {
  RuleSet rules;
  for (const auto& [rule, events] : field.events) {
    const auto covers = [&](const Binding& binding) { return IsPartOf(field.name, binding.field); };
    if (draft.rules[rule].is_active() && std::ranges::none_of(draft.rules[rule].bindings, covers)) rules.insert(rule);
  }
  return rules;
}

Draft WithCandidate(Draft draft, const Candidate& candidate, const RuleSet& rules) {
  for (const auto& [rule, binding] : candidate.by_rule) {
    if (rules.contains(rule)) draft.rules[rule].bindings.push_back(binding);
  }
  return draft;
}

// The search for the bindings of one field.
class FieldConfirmation {
 public:
  FieldConfirmation(const Inputs& inputs, const LoggedField& field, Trials& trials, Draft& draft, Outcome& current)
      : inputs_(inputs),
        field_(field),
        trials_(trials),
        draft_(draft),
        current_(current),
        open_(UnboundRules(draft, field)),
        total_(Held(current, open_)) {
    for (const auto& [rule, events] : field.events) bound_count_ += open_.contains(rule) ? 0 : Held(current, {rule});
  }

  std::optional<FirstMapping::Refuted> Run() {
    if (total_ >= (IsSupportedByName(field_) ? 1 : 3)) Search();
    if (open_.empty() && !(best_ && IsResult())) return std::nullopt;
    WithdrawIfRare();
    if (!best_ || !best_->outcome.failed) {
      if (IsSupportedByName(field_)) ReportUndecided();
      return std::nullopt;
    }
    return Refutation(*best_);
  }

  // Whether it left out a binding that no line refutes.
  [[nodiscard]] bool is_undecided() const { return is_undecided_; }

 private:
  struct Attempt {
    const Candidate* candidate = nullptr;
    RuleSet rules;
    Outcome outcome;
    std::size_t held = 0;  // lines on which the binding held
  };

  [[nodiscard]] bool IsResult() const { return field_.role == LoggedField::Role::kResult; }

  [[nodiscard]] std::size_t Held(const Outcome& outcome, const RuleSet& rules) const {
    std::size_t count = 0;
    for (const std::size_t rule : rules) {
      count += std::ranges::count_if(
          field_.events.at(rule), [&](std::size_t event) { return outcome.Explains(inputs_.envelope.events[event]); });
    }
    return count;
  }

  [[nodiscard]] Attempt Try(const Candidate& candidate, RuleSet rules) const {
    std::erase_if(rules, [&](std::size_t rule) { return !candidate.by_rule.contains(rule); });
    if (Held(current_, rules) == 0) return {};
    Outcome outcome = trials_.Run(WithCandidate(draft_, candidate, rules));
    const std::size_t held = Held(outcome, rules);
    return {&candidate, std::move(rules), std::move(outcome), held};
  }

  // Without a name, only a binding that holds on most lines is more than chance.
  bool AcceptIfConfirmed(const Attempt& attempt) {
    const std::size_t held = attempt.held;
    const bool is_enough = IsSupportedByName(field_) ? held > 0 : held >= 3 && held * 2 > total_;
    if (!is_enough || !attempt.outcome.IsAsGoodAs(current_)) return false;
    Accept(attempt);
    return true;
  }

  void Accept(const Attempt& attempt) {
    draft_ = WithCandidate(std::move(draft_), *attempt.candidate, attempt.rules);
    current_ = attempt.outcome;
    std::erase_if(open_, [&](std::size_t rule) { return attempt.rules.contains(rule); });
  }

  // A binding that holds on two lines among many holds by chance.
  void WithdrawIfRare() {
    const std::size_t refuted = Held(current_, open_);
    const std::size_t held = bound_count_ + total_ - refuted;
    if (IsResult() || held > 2 || held * 3 >= refuted || (best_ && best_->held > 2)) return;
    for (const auto& [rule, events] : field_.events) {
      if (std::erase_if(draft_.rules[rule].bindings, [&](const Binding& one) { return one.field == field_.name; }) > 0)
        open_.insert(rule);
    }
  }

  void ReportUndecided() {
    for (const std::size_t rule : open_) {
      const auto first =
          std::ranges::find_if(field_.candidates, [&](const Candidate& one) { return one.by_rule.contains(rule); });
      if (first != field_.candidates.end())
        draft_.rules[rule].unconfirmed.push_back({first->by_rule.at(rule), "No replay could decide this:"});
    }
    is_undecided_ = true;
  }

  void Search() {
    TryCandidates();
    if (!best_ || open_.empty() || IsResult()) return;
    // Some kinds may be logged before their step and others after it.
    if (AcceptForOtherRules(*best_)) TryCandidates();
  }

  // Until all rules have a binding. The first call finds the refuted candidate that holds longest.
  void TryCandidates() {
    const bool is_first = !best_;
    for (const Candidate& candidate : field_.candidates) {
      if (open_.empty()) return;
      Attempt attempt = !is_first && &candidate == best_->candidate ? Attempt() : Try(candidate, open_);
      if (AcceptIfConfirmed(attempt) || !is_first || !attempt.outcome.failed) continue;
      if (!attempt.outcome.is_violation() && (best_ || IsResult() || !attempt.outcome.is_error())) continue;
      if (!attempt.outcome.IsAsGoodAs(current_) && (!best_ || attempt.held > best_->held)) best_ = std::move(attempt);
    }
  }

  // Takes the binding out of each rule at whose line it fails. Returns whether the other rules confirm it.
  bool AcceptForOtherRules(Attempt attempt) {
    if (attempt.held == 0 && field_.role > LoggedField::Role::kNamed) return false;
    // If it held on a line of the rule that refutes it, it is no mere chance in the others.
    const std::optional<std::size_t> first = RuleOfLine(inputs_, draft_, attempt.outcome.failed);
    const bool is_doubtful = !first || !attempt.rules.contains(*first) || Held(attempt.outcome, {*first}) < 3;
    const Outcome refuting = attempt.outcome;
    std::erase_if(attempt.rules, [&](std::size_t rule) { return !open_.contains(rule); });
    while (attempt.outcome.is_violation()) {
      const std::optional<std::size_t> failed = RuleOfLine(inputs_, draft_, attempt.outcome.failed);
      if (!failed || attempt.rules.erase(*failed) == 0) return false;
      if (is_doubtful && Held(current_, attempt.rules) * 4 < total_) return false;
      attempt = Try(*attempt.candidate, attempt.rules);
      if (!AcceptIfConfirmed(attempt)) continue;
      held_elsewhere_ = attempt.held - Held(refuting, attempt.rules);
      return true;
    }
    return false;
  }

  void Comment(const Candidate& candidate, const std::string& note) {
    for (const auto& [rule, binding] : candidate.by_rule) {
      if (open_.contains(rule)) draft_.rules[rule].unconfirmed.push_back({binding, note});
    }
  }

  std::optional<FirstMapping::Refuted> Refutation(const Attempt& attempt) {
    const std::size_t held = attempt.held + held_elsewhere_ + bound_count_;
    const std::size_t total = total_ + bound_count_;
    // A bug may come early in a long log.
    const bool is_suspect = attempt.held >= 10 || (held * 2 >= total && (attempt.held > 0 || total_ < 3) &&
                                                   held >= (IsSupportedByName(field_) ? 1 : 2));
    // A result is all that an operation shows, and the search over orders allows for its timing. So it stays a
    // conjunct, and the check reports the line.
    const std::string& label = draft_.rules[field_.events.begin()->first].kind->label;
    const bool is_only_reading = inputs_.spec().variables.size() == 1 && Similarity(label, "read") > 0;
    const bool stays = IsResult() && !open_.empty() && (is_suspect || is_only_reading);
    if (!is_suspect && !stays && (!IsSupportedByName(field_) || open_.empty())) return std::nullopt;
    const std::size_t rule = RuleOfLine(inputs_, draft_, attempt.outcome.failed).value_or(0);
    const auto& by_rule = attempt.candidate->by_rule;
    const Binding& binding = (by_rule.contains(rule) ? by_rule.find(rule) : by_rule.begin())->second;
    const std::string& place = inputs_.sample.lines[attempt.outcome.failed.value_or(0)].place;
    if (stays) {
      Accept(attempt);
    } else {
      Comment(*attempt.candidate, "This holds on " + std::to_string(held) + " of " + std::to_string(total) +
                                      " lines and fails at " + place + (is_suspect ? ", which may be a bug:" : ":"));
    }
    return FirstMapping::Refuted{binding.comparison,  held, total, place, attempt.outcome.reason,
                                 is_suspect || stays, stays};
  }

  const Inputs& inputs_;
  const LoggedField& field_;
  Trials& trials_;
  Draft& draft_;
  Outcome& current_;  // of `draft_`
  RuleSet open_;
  bool is_undecided_ = false;
  std::size_t total_;               // lines that have the field and are explained without it
  std::size_t bound_count_ = 0;     // lines of the rules that had a binding for it before
  std::optional<Attempt> best_;     // the refuted candidate that held longest
  std::size_t held_elsewhere_ = 0;  // later lines of other rules on which that one holds
};

// The field as one rule has it. Nothing if it has too few values there to confirm a binding that no name supports.
std::optional<LoggedField> FieldOfRule(const Draft& draft, LoggedField field, std::size_t rule) {
  constexpr std::size_t kDistinctValuesMin = 3;
  std::erase_if(field.events, [&](const auto& entry) { return entry.first != rule; });
  std::erase_if(field.candidates, [&](const Candidate& one) { return !one.by_rule.contains(rule); });
  if (field.candidates.empty()) return std::nullopt;
  const Column* const column = field.candidates.front().by_rule.at(rule).values.column;
  if (column == nullptr || column->DistinctScalars().size() < kDistinctValuesMin) return std::nullopt;
  // Ids that count up also equal the size of the set that collects them.
  const auto is_element = [&](const Binding& one) { return one.field == field.name && !one.binder.empty(); };
  if (std::ranges::any_of(draft.rules, [&](const Rule& one) { return std::ranges::any_of(one.bindings, is_element); }))
    std::ranges::stable_sort(field.candidates, {},
                             [&](const Candidate& one) { return !is_element(one.by_rule.at(rule)); });
  return field;
}

}  // namespace

std::vector<FirstMapping::Refuted> ConfirmBindings(const Inputs& inputs, const std::vector<LoggedField>& fields,
                                                   Trials& trials, Draft& draft) {
  std::vector<FirstMapping::Refuted> refuted;
  Outcome current = trials.RunOrShorten(draft);
  std::vector<std::string> undecided;
  const auto confirm = [&](const LoggedField& field) {
    FieldConfirmation confirmation(inputs, field, trials, draft, current);
    const std::optional<FirstMapping::Refuted> one = confirmation.Run();
    if (one) refuted.push_back(*one);
    if (confirmation.is_undecided()) undecided.push_back(field.name);
    return !one;
  };
  std::vector<const LoggedField*> shared;
  for (const LoggedField& field : fields) {
    if (confirm(field) && !IsSupportedByName(field) && field.events.size() > 1) shared.push_back(&field);
  }
  // One field may show another variable in each kind, as a task does that moves from a queue to a set.
  for (const LoggedField* const field : shared) {
    for (const std::size_t rule : UnboundRules(draft, *field)) {
      if (const std::optional<LoggedField> own = FieldOfRule(draft, *field, rule)) confirm(*own);
    }
  }
  if (!undecided.empty())
    draft.notes.push_back("no replay could test some comparisons, which are comments: " + trace::Joined(undecided));
  return refuted;
}

}  // namespace kelpie::init
