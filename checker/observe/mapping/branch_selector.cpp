#include "checker/observe/mapping/branch_selector.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <string_view>
#include <utility>

#include "checker/eval/scoped_value.h"
#include "checker/value/value_order.h"
#include "tla/resolve/expr_parts.h"
#include "trace/value/line_template.h"

namespace kelpie::observe {

namespace {

using RepeatPart = MappingFormula::RepeatPart;

bool IsFieldOfEveryEvent(const std::string& name) {
  constexpr std::array kNames = {"action", "args", "incarnation", "kind", "node", "reads", "seq", "updates"};
  return std::ranges::find(kNames, name) != kNames.end();
}

// Time stamps and names of nodes would make each line of text a kind of its own.
std::string KindOfField(const std::string& name, const eval::Value& value) {
  const std::string_view text = value.kind() == eval::ValueKind::kString ? std::string_view(value.symbol().text()) : "";
  const std::string kind = text.find(' ') != std::string_view::npos ? trace::TemplateOf(text) : "";
  if (kind.find('*') == std::string::npos) return name + " = " + eval::ShortText(value);
  return name + " like " + eval::ToString(eval::Value::String(kind));
}

// Equal for conditions that are written alike.
std::string ConditionSignature(const resolve::ResolvedSpec& module, const MappingFormula::Node& condition) {
  std::string signature = condition.is_negated ? "~" : "";
  std::set<std::uint32_t> entered;
  for (std::vector<ExprId> open = {condition.expr}; !open.empty();) {
    const resolve::Expr& e = module.expr(open.back());
    open.pop_back();
    for (const std::int64_t number : {static_cast<std::int64_t>(e.kind), static_cast<std::int64_t>(e.builtin),
                                      e.integer, std::int64_t{e.variable.index}, std::int64_t{e.constant.index}})
      signature.append(std::to_string(number)).append(" ");
    signature.append(e.text).append("\n");
    if (e.kind == resolve::ExprKind::kApply && entered.insert(e.definition.index).second)
      open.push_back(module.definition(e.definition).body);
    resolve::ForEachPart(e, [&](ExprId part) { open.push_back(part); });
  }
  return signature;
}

}  // namespace

BranchSelector::BranchSelector(const MappingFormula& formula, MappedStates& states, EventConversion& conversion)
    : formula_(formula), states_(states), conversion_(conversion), outcomes_(formula.nodes.size()) {
  for (const MappingFormula::Node& node : formula.nodes) {
    if (node.uses != nullptr) conversion.AddFormula(node.expr);
    if (node.kind == MappingFormula::Kind::kCondition) conversion.AddCondition(node.expr);
  }
}

eval::Status BranchSelector::Select(const eval::State& frame, const trace::LogLine* log) {
  frame_ = &frame;
  log_ = log;
  is_result_open_ = states_.IsResultUnknown(frame);
  if (is_result_open_) {
    if (Decide(formula_.root).has_error) return ErrorOf(formula_.root);
    if (eval::Status error = EmitRules()) return error;
    KeepBranchesOfOperation();
    if (!branches_.empty()) return std::nullopt;
    is_result_open_ = false;
  }
  untrue_.clear();
  is_whole_event_read_ = false;
  const Outcome root = Decide(formula_.root);
  if (root.has_error) return ErrorOf(formula_.root);
  if (root.truth == Truth::kUnknown && ReadsLine(formula_.root)) return AbsentFieldError(*MissedField(formula_.root));
  if (eval::Status error = EmitRules()) return error;
  lacked_ = FieldOfOtherLines();
  if (lacked_ != nullptr) branches_.clear();
  return branches_.size() > 1 && SettleRivals(formula_.root) ? EmitRules() : std::nullopt;
}

// Notes the true disjuncts that have different conditions, and makes all false but the preferred one. Returns whether
// it made one false. The counts and options of a Repeat are one choice that the user offers, so it is not taken apart.
bool BranchSelector::SettleRivals(Index index) {
  const MappingFormula::Node& node = formula_.nodes[index];
  if (is_result_open_ || !node.has_action || node.uses != nullptr || node.repeat_part == RepeatPart::kWhole)
    return false;
  const auto drops = [this](Index part) { return outcomes_[part].truth == Truth::kTrue && SettleRivals(part); };
  if (node.kind != MappingFormula::Kind::kAny) return std::ranges::count_if(node.children, drops) > 0;
  std::vector<Index> disjuncts;
  ListDisjuncts(index, disjuncts);
  std::vector<std::set<std::string>> conditions(disjuncts.size());
  std::vector<std::size_t> firsts;  // of the disjuncts with equal conditions, which are one rival
  // Within a rule, a disjunct without a condition is a choice that the user offers for all its lines.
  const auto is_rival = [&](std::size_t i) { return index == formula_.root || !conditions[i].empty(); };
  for (std::size_t i = 0; disjuncts.size() > 1 && i < disjuncts.size(); ++i) {
    AddConditions(disjuncts[i], conditions[i]);
    const auto is_alike = [&](std::size_t first) { return conditions[first] == conditions[i]; };
    if (is_rival(i) && std::ranges::none_of(firsts, is_alike)) firsts.push_back(i);
  }
  if (firsts.size() < 2) return std::ranges::count_if(disjuncts, drops) > 0;
  std::vector<std::uint32_t> rivals(firsts.size());
  std::ranges::transform(firsts, rivals.begin(), [&](std::size_t first) { return disjuncts[first]; });
  rivals_.insert(std::move(rivals));
  for (std::size_t i = 0; preferred_rival_ && i < disjuncts.size(); ++i) {
    const std::size_t preferred = firsts[std::min(*preferred_rival_, firsts.size() - 1)];
    if (is_rival(i) && conditions[i] != conditions[preferred]) outcomes_[disjuncts[i]] = {};
  }
  return std::ranges::count_if(disjuncts, drops) > 0 || preferred_rival_;
}

void BranchSelector::ListDisjuncts(Index index, std::vector<Index>& disjuncts) const {
  const MappingFormula::Node& node = formula_.nodes[index];
  if (node.kind != MappingFormula::Kind::kAny || outcomes_[index].is_empty || node.repeat_part == RepeatPart::kWhole)
    return disjuncts.push_back(index);
  for (const Index child : node.children) {
    if (outcomes_[child].truth == Truth::kTrue) ListDisjuncts(child, disjuncts);
  }
}

void BranchSelector::AddConditions(Index index, std::set<std::string>& conditions) const {
  const MappingFormula::Node& node = formula_.nodes[index];
  if (node.repeat_part == RepeatPart::kBounds) return;  // they select counts, and every line has one
  if (node.kind == MappingFormula::Kind::kCondition && node.uses->reads_event)
    conditions.insert(ConditionSignature(*states_.module().spec, node));
  for (const Index child : node.children) {
    if (outcomes_[child].truth != Truth::kTrue) continue;
    AddConditions(child, conditions);
    if (node.kind == MappingFormula::Kind::kAny) return;  // an absorbing branch leaves the later ones undecided
    if (node.repeat_part == RepeatPart::kRounds) return;  // all rounds have the same conditions
  }
}

eval::Status BranchSelector::EmitRules() {
  std::size_t count = 0;
  for (std::size_t i = 0; i < formula_.rules.size(); ++i) {
    const MappingFormula::Rule& rule = formula_.rules[i];
    if (outcomes_[rule.node].truth != Truth::kTrue) continue;
    emitted_.resize(1);
    emitted_.front().clear();
    if (!Emit(rule.node, emitted_) || count + emitted_.size() > kBranchesMax) {
      return UnsupportedForm("more than " + std::to_string(kBranchesMax) + " branches of the mapping take this line",
                             rule.span, "their number is the product over the conjuncts that are disjunctions");
    }
    const tla::Span span = InnermostDisjunct(rule);
    for (Branch& branch : emitted_) {
      Selected& selected = count < branches_.size() ? branches_[count] : branches_.emplace_back();
      selected.branch.swap(branch);
      selected.rule = i;
      selected.span = span;
      ++count;
    }
  }
  branches_.resize(count);
  return std::nullopt;
}

// Follows the one part of the rule that takes the line; of conjuncts, the one with the action.
tla::Span BranchSelector::InnermostDisjunct(const MappingFormula::Rule& rule) const {
  tla::Span span = rule.span;
  for (const MappingFormula::Node* node = &formula_.nodes[rule.node];;) {
    const MappingFormula::Node* only = nullptr;
    bool has_condition = false;
    std::size_t count = 0;
    for (const Index index : node->children) {
      const MappingFormula::Node& child = formula_.nodes[index];
      if (outcomes_[index].truth != Truth::kTrue) continue;
      const bool is_condition = outcomes_[index].is_empty || child.kind == MappingFormula::Kind::kCondition;
      has_condition = has_condition || is_condition;
      const bool is_aside = node->kind == MappingFormula::Kind::kAll && node->has_action && !child.has_action;
      if (is_condition || is_aside) continue;
      only = &child;
      ++count;
    }
    if (has_condition && node->disjunct.is_known()) span = node->disjunct;
    if (count != 1) return span;
    node = only;
  }
}

// A rule for other kinds of lines reads absent fields too. So a branch with an open condition needs a true condition
// about a field of the operation or, if no branch has one, at least to read such a field. Removes the conditions.
void BranchSelector::KeepBranchesOfOperation() {
  enum Fit : std::uint8_t { kNone, kReadsLine, kSelected };
  std::vector<Fit> fits;
  for (Selected& selected : branches_) {
    Fit fit = kNone;
    bool has_open = false;
    bool reads_field = false;
    std::erase_if(selected.branch, [&](std::uint32_t token) {
      if (token >= kEndFactors) return false;
      const MappingFormula::Node& leaf = formula_.nodes[token];
      const bool is_condition = leaf.kind == MappingFormula::Kind::kCondition;
      const bool is_true_condition = is_condition && !outcomes_[token].is_open;
      has_open = has_open || outcomes_[token].is_open;
      reads_field = reads_field || !leaf.uses->fields.empty();
      if (HasField(*leaf.uses, is_true_condition)) fit = std::max(fit, is_true_condition ? kSelected : kReadsLine);
      return is_condition || BindsToAbsentResult(leaf);
    });
    fits.push_back(!has_open && (fit != kNone || !reads_field) ? kSelected : fit);
  }
  const Fit needed = std::ranges::count(fits, kSelected) > 0 ? kSelected : kReadsLine;
  std::vector<Selected> kept;
  for (std::size_t i = 0; i < fits.size(); ++i) {
    if (fits[i] >= needed) kept.push_back(std::move(branches_[i]));
  }
  branches_ = std::move(kept);
}

// v = event.result, or v \in event.results. Without the leaf, v takes its values from elsewhere.
bool BranchSelector::BindsToAbsentResult(const MappingFormula::Node& leaf) const {
  const resolve::Expr& e = states_.module().expr(leaf.expr);
  const bool may_bind = e.kind == resolve::ExprKind::kBuiltin &&
                        (e.builtin == resolve::Builtin::kEqual || e.builtin == resolve::Builtin::kIn);
  const auto is_bound = [&](ExprId side) {
    return states_.module().expr(side).kind == resolve::ExprKind::kVariable && !states_.uses().Of(side).bound.empty();
  };
  return may_bind && !leaf.uses->reads_next() && std::ranges::any_of(e.operands, is_bound) &&
         states_.ReadsAbsentResult(leaf.expr, *frame_);
}

// If every branch that takes the line reads fields, and the line has none of them: one of these fields.
const FieldPath* BranchSelector::FieldOfOtherLines() const {
  if (branches_.empty() || is_whole_event_read_ || ReadsLine(formula_.root)) return nullptr;
  const FieldPath* absent = nullptr;
  for (const Selected& selected : branches_) {
    absent = nullptr;
    for (const std::uint32_t token : selected.branch) {
      if (token >= kEndFactors) continue;
      const Uses& uses = *formula_.nodes[token].uses;
      if (uses.reads_whole_event || HasField(uses, true)) return nullptr;
      if (absent == nullptr && !uses.fields.empty()) absent = &uses.fields.front();
    }
    if (absent == nullptr) break;
  }
  return absent;
}

bool BranchSelector::IsExpanded(const MappingFormula::Node& node) const {
  return is_result_open_ && node.expansion && states_.ReadsAbsentResult(node.expr, *frame_);
}

BranchSelector::Outcome BranchSelector::Decide(Index index) {
  const MappingFormula::Node& node = formula_.nodes[index];
  switch (node.kind) {
    case MappingFormula::Kind::kAll:
    case MappingFormula::Kind::kCompose: return outcomes_[index] = DecideAll(node);
    case MappingFormula::Kind::kAny: return outcomes_[index] = DecideAny(node);
    case MappingFormula::Kind::kCondition:
      outcomes_[index] = DecideCondition(index);
      if (outcomes_[index].truth != Truth::kTrue) untrue_.push_back(index);
      return outcomes_[index];
    default: return outcomes_[index] = IsExpanded(node) ? Decide(node.expansion.value_or(0)) : Outcome{Truth::kTrue};
  }
}

BranchSelector::Outcome BranchSelector::DecideAll(const MappingFormula::Node& node) {
  Outcome all{Truth::kTrue, node.kind == MappingFormula::Kind::kAll};
  all.has_empty = all.is_empty;
  for (const Index child : node.children) {
    const Outcome one = Decide(child);
    if (one.truth == Truth::kFalse) return {};
    all = {std::min(all.truth, one.truth), all.is_empty && one.is_empty, all.has_error || one.has_error, false,
           all.has_empty && one.has_empty};
  }
  return all;
}

BranchSelector::Outcome BranchSelector::DecideAny(const MappingFormula::Node& node) {
  // An empty branch allows all that the others do, unless one of them would make the line a step.
  const bool may_absorb = !node.has_action && (!node.primes || node.is_beside_step);
  const bool is_root = &node == &formula_.nodes[formula_.root];  // each rule is decided, to count its lines
  Outcome any;
  for (const Index child : node.children) {
    const Outcome one = Decide(child);
    if (one.is_empty && may_absorb && !is_root) return one;
    any = {std::max(any.truth, one.truth), false, any.has_error || one.has_error, false,
           any.has_empty || one.has_empty};
  }
  // In "n" \notin DOMAIN event \/ x' = event.n, the second disjunct is not meant for a line that the first one takes.
  for (std::size_t i = 0; any.has_empty && !is_root && i < node.children.size(); ++i) {
    if (outcomes_[node.children[i]].truth == Truth::kTrue && NeedsAbsentField(node.children[i]))
      outcomes_[node.children[i]] = {};
  }
  return any;
}

// Whether each branch of a true node has a formula that reads a field which the line lacks.
bool BranchSelector::NeedsAbsentField(Index index) const {
  const MappingFormula::Node& node = formula_.nodes[index];
  if (outcomes_[index].has_empty) return false;
  if (node.uses != nullptr) return !node.uses->reads_whole_event && states_.AbsentField(node.expr, *frame_) != nullptr;
  const auto needs = [&](Index child) { return outcomes_[child].truth != Truth::kTrue || NeedsAbsentField(child); };
  return node.kind == MappingFormula::Kind::kAny ? std::ranges::all_of(node.children, needs)
                                                 : std::ranges::any_of(node.children, needs);
}

BranchSelector::Outcome BranchSelector::DecideCondition(Index index) {
  const MappingFormula::Node& node = formula_.nodes[index];
  const std::optional<eval::Result<bool>> holds = states_.Decide(node.expr, conversion_.FrameFor(node.expr, *frame_));
  if (!holds && is_result_open_ && states_.ReadsAbsentResult(node.expr, *frame_))
    return {.truth = Truth::kTrue, .is_open = true};
  if (!holds) return {Truth::kUnknown};
  if (!holds->ok()) return {Truth::kUnknown, false, true};
  if (holds->value() == node.is_negated) return {};
  is_whole_event_read_ = is_whole_event_read_ || node.uses->reads_whole_event;
  // KeepBranchesOfOperation needs the conditions in the branches.
  return {.truth = Truth::kTrue, .is_empty = !is_result_open_, .has_empty = !is_result_open_};
}

// Appends each branch of a true node to each of `branches`. False: there are too many.
bool BranchSelector::Emit(Index index, std::vector<Branch>& branches) {
  const MappingFormula::Node& node = formula_.nodes[index];
  if (outcomes_[index].is_empty) return true;
  const auto mark = [&](std::uint32_t token) {
    if (node.kind != MappingFormula::Kind::kCompose) return;
    for (Branch& branch : branches) branch.push_back(token);
  };
  if (IsExpanded(node)) return Emit(node.expansion.value_or(0), branches);
  if (node.uses != nullptr) {
    for (Branch& branch : branches) branch.push_back(index);
    return true;
  }
  // KeepBranchesOfOperation weighs the fields that each combination of options reads.
  if (node.has_rounds && !is_in_round_ && !(is_result_open_ && states_.uses().Of(node.expr).reads_event))
    return EmitRounds(index, branches);
  if (node.kind != MappingFormula::Kind::kAny) {
    for (const Index child : node.children) {
      mark(child == node.children.front() ? kBeginFactors : kNextFactor);
      if (!Emit(child, branches)) return false;
    }
    mark(kEndFactors);
    return true;
  }
  const auto is_true = [&](Index child) { return outcomes_[child].truth == Truth::kTrue; };
  if (std::ranges::count_if(node.children, is_true) == 1)
    return Emit(*std::ranges::find_if(node.children, is_true), branches);
  const std::vector<Branch> before = std::exchange(branches, {});
  for (const Index child : node.children) {
    if (!is_true(child)) continue;
    std::vector<Branch> more = before;
    if (!Emit(child, more) || branches.size() + more.size() > kBranchesMax) return false;
    std::ranges::move(more, std::back_inserter(branches));
  }
  return true;
}

// One branch for each option of the repeated action, which has that option in every round.
bool BranchSelector::EmitRounds(Index index, std::vector<Branch>& branches) {
  std::vector<Branch> options;
  for (const Index round : formula_.nodes[index].children) {
    std::vector<Branch> of_round(1);
    const eval::ScopedValue in_round(is_in_round_, true);
    if (!Emit(round, of_round) || branches.size() * of_round.size() > kBranchesMax) return false;
    const bool is_first = options.empty();
    if (is_first) options.resize(of_round.size());
    if (of_round.size() != options.size()) return false;  // a condition has a value only at times
    for (std::size_t i = 0; i < options.size(); ++i) {
      options[i].push_back(is_first ? kBeginRounds + index : kNextFactor);
      options[i].insert(options[i].end(), of_round[i].begin(), of_round[i].end());
    }
  }
  for (const Branch& before : std::exchange(branches, {})) {
    for (const Branch& option : options) {
      Branch& branch = branches.emplace_back(before);
      branch.insert(branch.end(), option.begin(), option.end());
      branch.push_back(kEndFactors);
    }
  }
  return true;
}

// Whether a branch without a false condition reads a field that the line has.
bool BranchSelector::ReadsLine(Index index) const {
  const MappingFormula::Node& node = formula_.nodes[index];
  if (outcomes_[index].truth == Truth::kFalse) return false;
  if (node.uses == nullptr) {
    // An absorbing branch has ended the search for other ones.
    for (const Index child : node.children) {
      if (ReadsLine(child)) return true;
      if (node.kind == MappingFormula::Kind::kAny && outcomes_[index].is_empty && outcomes_[child].is_empty) break;
    }
    return false;
  }
  return HasField(*node.uses, outcomes_[index].is_empty);
}

// A field that every event has counts only in a true condition, because the line itself may lack it.
bool BranchSelector::HasField(const Uses& uses, bool is_true_condition) const {
  return std::ranges::any_of(uses.fields, [&](const FieldPath& field) {
    if (field.In(states_.EventOf(*frame_)) == nullptr) return false;
    return is_true_condition || !IsFieldOfEveryEvent(field.Text()) || (log_ != nullptr && log_->IsOwn(field.Text()));
  });
}

// Requires: the node is unknown. Prefers a branch that reads the line.
const FieldPath* BranchSelector::MissedField(Index index) const {
  const MappingFormula::Node& node = formula_.nodes[index];
  if (node.uses != nullptr) return states_.AbsentField(node.expr, *frame_);
  const FieldPath* missed = nullptr;
  for (const Index child : node.children) {
    if (outcomes_[child].truth != Truth::kUnknown) continue;
    if (ReadsLine(child)) return MissedField(child);
    if (missed == nullptr) missed = MissedField(child);
  }
  return missed;
}

eval::Status BranchSelector::ErrorOf(Index index) {
  const MappingFormula::Node& node = formula_.nodes[index];
  if (IsExpanded(node)) return ErrorOf(node.expansion.value_or(0));
  for (const Index child : node.children) {
    if (outcomes_[child].has_error) return ErrorOf(child);
  }
  const std::optional<eval::Result<bool>> holds = states_.Decide(node.expr, conversion_.FrameFor(node.expr, *frame_));
  if (holds && !holds->ok()) return holds->error();
  return UnsupportedForm("this condition has a value only at times", states_.module().expr(node.expr).span, "");
}

std::string BranchSelector::KindOfLine() const {
  constexpr std::size_t kFieldsMax = 3;
  if (lacked_ != nullptr) return "no " + lacked_->Text();
  std::vector<std::string> names;
  std::string kind;
  for (const Index index : untrue_) {
    for (const FieldPath& field : formula_.nodes[index].uses->fields) {
      std::string name = field.Text();
      if (names.size() == kFieldsMax || std::ranges::find(names, name) != names.end()) continue;
      const eval::Value* const value = field.In(states_.EventOf(*frame_));
      const bool is_lacked = value == nullptr || (name == "action" && eval::Same(*value, eval::Value::String("")));
      kind += (kind.empty() ? "" : ", ") + (!is_lacked ? KindOfField(name, *value) : "no " + name);
      names.push_back(std::move(name));
    }
  }
  return kind.empty() ? "no true condition" : kind;
}

tla::Span BranchSelector::ExcludingCondition() {
  const auto is_true = [this](Index condition) { return Decide(condition).truth == Truth::kTrue; };
  for (const MappingFormula::Rule& rule : formula_.rules) {
    // Of several rules, one without outer conditions does not claim all lines.
    if (outcomes_[rule.node].truth != Truth::kFalse || (rule.outer_conditions.empty() && formula_.rules.size() > 1))
      continue;
    if (!std::ranges::all_of(rule.outer_conditions, is_true)) continue;
    const tla::Span span = FindFalseCondition(rule.node).span;
    return span.is_known() ? span : rule.span;
  }
  return {};
}

// Requires: the node is false. Prefers a condition about the event, and then the branch that came furthest.
BranchSelector::FalseCondition BranchSelector::FindFalseCondition(Index index) const {
  const MappingFormula::Node& node = formula_.nodes[index];
  if (node.uses != nullptr) return {node.uses->reads_event, 0, states_.module().expr(node.expr).span};
  FalseCondition best;
  std::size_t true_count = 0;
  for (const Index child : node.children) {
    true_count += outcomes_[child].is_empty ? 1 : 0;
    if (outcomes_[child].truth != Truth::kFalse) continue;
    FalseCondition found = FindFalseCondition(child);
    found.true_count += true_count;
    if (node.kind != MappingFormula::Kind::kAny) return found;
    if (!best.span.is_known() ||
        std::pair(found.reads_event, found.true_count) > std::pair(best.reads_event, best.true_count))
      best = found;
  }
  return best;
}

}  // namespace kelpie::observe
