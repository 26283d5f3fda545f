#include "checker/init/search/repairs.h"

#include <algorithm>

#include "checker/init/proposal/costs.h"
#include "checker/init/proposal/names.h"
#include "checker/init/search/value_repairs.h"

namespace kelpie::init {

namespace {

constexpr std::size_t kHiddenActionsMax = 4;
constexpr int kRepeatedHiddenSteps = 4;
constexpr std::size_t kOtherActionsMax = 3;
constexpr std::size_t kAlternativesMax = 8;
constexpr std::size_t kTrustedLinesMin = 3;  // a rule that held so often is not replaced

std::string ErrorNote(const std::string& change, const Failure& failure) {
  return change + ", since the check stopped with an error: " + failure.outcome.reason;
}

void AddModelRepairs(const Inputs& inputs, const Draft& draft, const Failure& failure, std::vector<Repair>& repairs) {
  const auto add = [&](const std::string& change) -> Draft& {
    Draft& changed = repairs.emplace_back(Repair{draft, cost::kOtherReading}).draft;
    changed.notes.push_back(ErrorNote(change, failure));
    return changed;
  };
  const std::vector<ConstantProposal> constants = ConstantsOf(inputs, draft);
  if (!draft.names_model_values && !constants.empty())
    add("the log's names are model values").names_model_values = true;
  for (const ConstantProposal& constant : constants) {
    const std::optional<resolve::ConstantId> id = inputs.spec().FindConstant(constant.name);
    if (id && ModelOf(inputs.program(), *id) != nullptr)
      add(constant.name + " keeps the model's value").kept_constants.insert(constant.name);
  }
  if (inputs.envelope.without_clock && !draft.ignores_clock) add("the vector clock is not used").ignores_clock = true;
}

// The repairs of a failure at a line of one rule.
class RuleRepairer {
 public:
  RuleRepairer(const Inputs& inputs, RuleChoices& choices, const Draft& draft, const Failure& failure,
               std::size_t index, std::vector<Repair>& repairs)
      : inputs_(inputs),
        choices_(choices),
        draft_(draft),
        failure_(failure),
        index_(index),
        rule_(draft.rules[index]),
        binding_(failure.binding ? &rule_.bindings[*failure.binding] : nullptr),
        repairs_(repairs) {}

  void Run() {
    if (failure_.binding) {
      Rebind(*failure_.binding);
      Unbind(*failure_.binding);
    } else if (failure_.outcome.is_error()) {
      AvoidError();
    }
    // A history has a line for every operation, and a rejected operation is what the user is looking for.
    if (inputs_.envelope.has_operations) return;
    IgnoreOwnMessages();
    if (failure_.outcome.is_violation()) Hide();
    // A process is often named like its first label.
    const auto shows_label = [](const Binding& one) { return one.variable != nullptr && one.variable->name == "pc"; };
    if (rule_.evidence != Rule::Evidence::kName || (Similarity(rule_.kind->label, rule_.action->name) < kSameName &&
                                                    std::ranges::any_of(rule_.bindings, shows_label)))
      Widen();
    if (failure_.held < kTrustedLinesMin && rule_.kind->lines.size() > failure_.held + 1) Replace();
    if (failure_.held > 0 && binding_ == nullptr && rule_.evidence == Rule::Evidence::kReplay) MoveAction();
  }

 private:
  Draft& Add(int price) {
    return repairs_
        .emplace_back(Repair{draft_, price, failure_.binding_count(), false, rule_.evidence == Rule::Evidence::kName})
        .draft;
  }
  void AddStep(Rule rule, int price) {
    repairs_.emplace_back(Repair{draft_, price, SIZE_MAX, true}).draft.rules[index_] = std::move(rule);
  }

  // It keeps the bindings that earlier repairs have settled, if its arguments are the same.
  void AddWiderStep(Rule rule, int price) {
    const bool is_alike = !rule.arguments.empty() && std::ranges::none_of(rule.arguments, &Argument::is_open) &&
                          std::ranges::equal(rule.arguments, rule_.arguments, {}, &Argument::whole, &Argument::whole);
    for (Binding& binding : rule.bindings) {
      const auto settled = std::ranges::find(rule_.bindings, binding.field, &Binding::field);
      if (is_alike && settled != rule_.bindings.end()) binding = *settled;
    }
    AddStep(std::move(rule), price);
    repairs_.back().binding_count = failure_.binding_count();
  }

  // The fields of one line are usually taken at the same moment and keys, so the later ones change in the same way.
  void Rebind(std::size_t failing) {
    const std::vector<LoggedField> fields = choices_.FieldsOf({rule_});
    const auto field = std::ranges::find(fields, binding_->field, &LoggedField::name);
    for (std::size_t c = 0; field != fields.end() && c < std::min(field->candidates.size(), kAlternativesMax); ++c) {
      const Candidate& candidate = field->candidates[c];
      if (candidate.by_rule.at(0).comparison == binding_->comparison) continue;
      std::vector<Binding>& bindings = Add(cost::kOtherReading).rules[index_].bindings;
      bindings[failing] = candidate.by_rule.at(0);
      for (const LoggedField& other : fields) {
        const auto bound = std::ranges::find(bindings, other.name, &Binding::field);
        const auto alike = std::ranges::find(other.candidates, candidate.way, &Candidate::way);
        if (&other == &*field || bound == bindings.end() || alike == other.candidates.end() || candidate.way.empty())
          continue;
        if (bound->values.group == nullptr && (&*bound > &bindings[failing] || !bound->binder.empty()))
          *bound = alike->by_rule.at(0);
      }
    }
  }

  // ConfirmBindings tries the field again, and reports it.
  void Unbind(std::size_t failing) {
    if (rule_.action == nullptr && rule_.bindings.size() == 1) return;
    const bool is_late = failure_.held >= kTrustedLinesMin || rule_.evidence == Rule::Evidence::kName;
    std::vector<Binding>& bindings = Add(is_late ? cost::kLateMismatch : cost::kEarlyMismatch).rules[index_].bindings;
    bindings.erase(bindings.begin() + static_cast<std::ptrdiff_t>(failing));
    repairs_.back().binding_count = failing;
    WithdrawInitialConstant(inputs_, *binding_, failure_.held, repairs_.back().draft);
    // Little is left of a rule without any binding, so another step that keeps them is better.
    if (bindings.empty() && failure_.held < kTrustedLinesMin) repairs_.back().cost = cost::kEarlyMismatch;
  }

  void AvoidError() {
    for (std::size_t p = 0; p < rule_.arguments.size(); ++p) {
      if (rule_.arguments[p].is_open()) continue;
      Rule opened = rule_;
      opened.arguments[p] = {};
      Draft& draft = Add(cost::kEarlyMismatch);
      draft.rules[index_] = choices_.WithLikelyBindings(std::move(opened));
      draft.notes.push_back(ErrorNote(
          "the argument " + rule_.action->parameters[p].name + " of " + rule_.action->name + " is open", failure_));
    }
    if (rule_.evidence != Rule::Evidence::kName) return;
    AddStep({rule_.kind, rule_.action, rule_.arguments}, cost::kLastResort);
    repairs_.back().draft.notes.push_back(ErrorNote("the kind " + rule_.kind->label + " is ignored", failure_));
  }

  // If the line is the kind's first message of a node to itself.
  void IgnoreOwnMessages() {
    const std::vector<Column>& columns = rule_.kind->columns;
    const auto find = [&](std::string_view role) {
      return std::ranges::find_if(columns, [&](const Column& one) { return Similarity(one.name, role) >= 70; });
    };
    const auto from = find("from");
    const auto to = find("to");
    if (rule_.evidence != Rule::Evidence::kName || from == columns.end() || to == columns.end() ||
        rule_.IsArgument(*from))
      return;
    const auto first =
        std::ranges::find_if(rule_.kind->lines, [&](std::size_t line) { return *from->At(line) == *to->At(line); });
    if (first == rule_.kind->lines.end() || *first != failure_.line) return;
    Draft& draft = Add(cost::kOtherReading);
    draft.rules[index_].extra_condition += " /\\ " + from->expression + " # " + to->expression;
    draft.notes.push_back("lines of the kind " + rule_.kind->label +
                          " from a node to itself are ignored, since the specification refuses them");
  }

  void Hide() {
    const std::set<std::string> named = NamedLeaves(draft_);
    const std::map<std::string, int> hidden = HiddenActionsOf(inputs_, draft_);
    // Hidden steps make almost any guess fit its first line.
    const bool is_guess = rule_.evidence != Rule::Evidence::kName;
    const bool has_label = rule_.action != nullptr && IsLabel(inputs_, *rule_.action);
    const int price = !is_guess                        ? cost::kHiddenAction
                      : failure_.held > 0 || has_label ? 2 * cost::kHiddenAction
                                                       : 3 * cost::kHiddenAction;
    std::vector<const Action*> labels;
    for (const Action& action : inputs_.actions) {
      if (!action.is_leaf || action.written.empty() || named.contains(action.name) || hidden.contains(action.name))
        continue;
      const bool may_help =
          binding_ == nullptr || binding_->variable == nullptr || binding_->variable->IsWrittenBy(action);
      if (IsLabel(inputs_, action)) labels.push_back(&action);
      if (!IsLocalLabel(inputs_, action) && may_help && draft_.hidden.size() < kHiddenActionsMax)
        Add(price).hidden[action.name] = 1;
    }
    // Several labels in a row may lack a line.
    if (!labels.empty()) {
      Draft& all = Add(price + cost::kHiddenChange);
      all.hides_labels = true;
      for (const Action* const label : labels) {
        if (!IsLocalLabel(inputs_, *label)) all.hidden[label->name] = 1;
      }
    }
    if (std::ranges::none_of(hidden, [](const auto& one) { return one.second == 1; })) return;
    Draft& repeated = Add(price);
    for (const auto& [name, bound] : hidden) repeated.hidden[name] = kRepeatedHiddenSteps;
  }

  // To the process of its action, or else to one more action; or to any step.
  void Widen() {
    const std::set<std::string> leaves = rule_.Leaves();
    std::vector<const RuleChoice*> unused;
    bool has_process = false;
    for (const RuleChoice& choice : choices_.Of(*rule_.kind)) {
      const Rule& other = choice.rule;
      if (other.evidence == Rule::Evidence::kState && rule_.evidence != other.evidence) AddStep(other, cost::kAnyStep);
      if (!other.is_active() || other.action == nullptr || !other.others.empty() || leaves.empty() ||
          SharingCost(draft_, other) > 0 || std::ranges::includes(leaves, other.action->leaves))
        continue;
      if (other.action->is_leaf) {
        unused.push_back(&choice);
      } else if (std::ranges::includes(other.action->leaves, leaves)) {
        AddWiderStep(other, cost::kWiderStep);
        has_process = true;
      }
    }
    if (has_process || rule_.others.size() >= kOtherActionsMax) return;
    unused.resize(std::min(unused.size(), kAlternativesMax));
    for (const RuleChoice* const choice : unused) {
      Rule wider = rule_;
      wider.others.push_back(choice->rule);
      // Otherwise the first action has explained no line.
      if (failure_.held > 0)
        AddStep(choices_.WithLikelyBindings(std::move(wider)), std::max(cost::kHint, 2 * choice->cost - cost::kAction));
    }
  }

  // A guess may have taken the action of a neighboring line. It goes to a kind that has no step, and this kind gets
  // an action that was hidden.
  void MoveAction() {
    const std::map<std::string, int> hidden = HiddenActionsOf(inputs_, draft_);
    for (std::size_t r = 0; r < draft_.rules.size(); ++r) {
      const Rule& other = draft_.rules[r];
      if (!other.Leaves().empty() || FirstLineOf(inputs_, *other.kind) > failure_.line) continue;
      const std::vector<RuleChoice>& all = choices_.Of(*other.kind);
      const auto moved =
          std::ranges::find(all, rule_.Leaves(), [](const RuleChoice& one) { return one.rule.Leaves(); });
      if (moved == all.end()) continue;
      for (const auto& [own, price] : choices_.Of(*rule_.kind)) {
        if (own.Leaves().size() != 1 || !hidden.contains(own.action->name)) continue;
        AddStep(own, 0);
        repairs_.back().draft.rules[r] = moved->rule;
      }
    }
  }

  // Other arguments, or against its name another step that the logged state confirms.
  void Replace() {
    if (rule_.action == nullptr || !rule_.others.empty()) return;
    for (Rule& other : WithOtherArguments(rule_))
      AddStep(choices_.WithLikelyBindings(std::move(other)), cost::kOtherArguments);
    if (rule_.evidence != Rule::Evidence::kName || rule_.bindings.empty()) return;
    std::size_t count = 0;
    for (const auto& [other, price] : choices_.Of(*rule_.kind)) {
      if (other.action != rule_.action && other.others.empty() && other.bindings.size() >= rule_.bindings.size() &&
          ++count <= kAlternativesMax)
        AddStep(other, std::max(price, cost::kAction) + SharingCost(draft_, other));
    }
  }

  const Inputs& inputs_;
  RuleChoices& choices_;
  const Draft& draft_;
  const Failure& failure_;
  std::size_t index_;
  const Rule& rule_;
  const Binding* binding_;  // that fails; may be null
  std::vector<Repair>& repairs_;
};

}  // namespace

std::vector<Repair> RepairsOf(const Inputs& inputs, RuleChoices& choices, const Draft& draft, const Failure& failure) {
  std::vector<Repair> repairs = ValueRepairs(inputs, draft, failure);
  if (failure.outcome.is_error() && !failure.binding) AddModelRepairs(inputs, draft, failure, repairs);
  if (failure.outcome.is_violation() && failure.rule)
    std::ranges::move(InitialConstantRepairs(inputs, choices, draft, failure.line + 1), std::back_inserter(repairs));
  if (failure.rule) RuleRepairer(inputs, choices, draft, failure, *failure.rule, repairs).Run();
  return repairs;
}

}  // namespace kelpie::init
