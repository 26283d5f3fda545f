#include "checker/observe/branch_selector.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <string_view>
#include <utility>

namespace kelpie::observe {

namespace {

bool IsFieldOfEveryEvent(const std::string& name) {
  constexpr std::array kNames = {"action", "args", "incarnation", "kind", "node", "reads", "seq", "updates"};
  return std::ranges::find(kNames, name) != kNames.end();
}

// Time stamps and names of nodes would make each line of text a kind of its own. So only the beginning of such a text
// counts, and a * stands for the words with digits.
std::string KindOfField(const std::string& name, const eval::Value& value) {
  constexpr int kWordsMax = 2;
  const auto has = [](std::string_view text, std::string_view any) { return text.find_first_of(any) != text.npos; };
  constexpr std::string_view kDigits = "0123456789";
  std::string_view rest = value.kind() == eval::ValueKind::kString ? std::string_view(value.symbol().text()) : "";
  if (!has(rest, " ") || !has(rest, kDigits)) return name + " = " + eval::ShortText(value);
  std::string shape;
  for (int words = 0; !rest.empty() && words < kWordsMax;) {
    const std::string_view word = rest.substr(0, rest.find(' '));
    rest.remove_prefix(std::min(word.size() + 1, rest.size()));
    if (has(word, kDigits)) {
      if (!shape.ends_with("* ")) shape += "* ";
    } else if (!word.empty()) {
      shape.append(word).append(" ");
      words += word.size() > 1 ? 1 : 0;
    }
  }
  shape = rest.empty() ? shape.substr(0, shape.size() - 1) : shape + "...";
  return name + " like " + eval::ShortText(eval::Value::String(shape));
}

}  // namespace

BranchSelector::BranchSelector(const MappingFormula& formula, MappedStates& states)
    : formula_(formula), states_(states), outcomes_(formula.nodes.size()) {}

eval::Status BranchSelector::Select(const eval::State& frame) {
  frame_ = &frame;
  untrue_.clear();
  const Outcome root = Decide(formula_.root);
  branches_.resize(root.truth == Truth::kTrue ? 1 : 0);
  if (root.has_error) return ErrorOf(formula_.root);
  if (root.truth == Truth::kUnknown && ReadsLine(formula_.root)) return AbsentFieldError(*MissedField(formula_.root));
  if (branches_.empty()) return std::nullopt;
  branches_.front().clear();
  if (Emit(formula_.root, branches_)) return std::nullopt;
  return UnsupportedForm("more than " + std::to_string(kBranchesMax) + " branches of the mapping take this line",
                         states_.module().expr(formula_.nodes[formula_.root].expr).span,
                         "their number is the product over the conjuncts that are disjunctions");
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
    default: return outcomes_[index] = {Truth::kTrue};
  }
}

BranchSelector::Outcome BranchSelector::DecideAll(const MappingFormula::Node& node) {
  Outcome all{Truth::kTrue, node.kind == MappingFormula::Kind::kAll};
  for (const Index child : node.children) {
    const Outcome one = Decide(child);
    if (one.truth == Truth::kFalse) return {};
    all = {std::min(all.truth, one.truth), all.is_empty && one.is_empty, all.has_error || one.has_error};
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
    any = {std::max(any.truth, one.truth), false, any.has_error || one.has_error};
  }
  return any;
}

BranchSelector::Outcome BranchSelector::DecideCondition(Index index) {
  const MappingFormula::Node& node = formula_.nodes[index];
  const std::optional<eval::Result<bool>> holds = states_.Decide(node.expr, *frame_);
  if (!holds) return {Truth::kUnknown};
  if (!holds->ok()) return {Truth::kUnknown, false, true};
  return holds->value() != node.is_negated ? Outcome{Truth::kTrue, true} : Outcome();
}

// Appends each branch of a true node to each of `branches`. False: there are too many.
bool BranchSelector::Emit(Index index, std::vector<Branch>& branches) {
  const MappingFormula::Node& node = formula_.nodes[index];
  if (outcomes_[index].is_empty) return true;
  const auto mark = [&](std::uint32_t token) {
    if (node.kind != MappingFormula::Kind::kCompose) return;
    for (Branch& branch : branches) branch.push_back(token);
  };
  if (node.uses != nullptr) {
    for (Branch& branch : branches) branch.push_back(index);
    return true;
  }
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

// Whether a branch without a false condition reads a field that the line has. A field that every event has counts only
// in a true condition, because the line itself may lack it.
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
  const bool is_true_condition = outcomes_[index].is_empty;
  return std::ranges::any_of(node.uses->fields, [&](const FieldPath& field) {
    return field.In(states_.EventOf(*frame_)) != nullptr && (is_true_condition || !IsFieldOfEveryEvent(field.Text()));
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
  for (const Index child : node.children) {
    if (outcomes_[child].has_error) return ErrorOf(child);
  }
  const std::optional<eval::Result<bool>> holds = states_.Decide(node.expr, *frame_);
  if (holds && !holds->ok()) return holds->error();
  return UnsupportedForm("this condition has a value only at times", states_.module().expr(node.expr).span, "");
}

std::string BranchSelector::KindOfLine() const {
  constexpr std::size_t kFieldsMax = 3;
  std::vector<std::string> names;
  std::string kind;
  for (const Index index : untrue_) {
    for (const FieldPath& field : formula_.nodes[index].uses->fields) {
      std::string name = field.Text();
      if (names.size() == kFieldsMax || std::ranges::find(names, name) != names.end()) continue;
      const eval::Value* const value = field.In(states_.EventOf(*frame_));
      kind += (kind.empty() ? "" : ", ") + (value != nullptr ? KindOfField(name, *value) : "no " + name);
      names.push_back(std::move(name));
    }
  }
  return kind.empty() ? "no true condition" : kind;
}

}  // namespace kelpie::observe
