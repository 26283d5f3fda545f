#include "checker/eval/action/branch_facts.h"

#include <algorithm>
#include <utility>

namespace kelpie::eval {

using program::Node;
using program::NodeId;
using program::Opcode;

namespace {

void AddFactsOfPart(const BranchFacts::Facts& part, BranchFacts::Facts& whole) {
  whole.reads_state = whole.reads_state || part.reads_state;
  whole.reads_cursor = whole.reads_cursor || part.reads_cursor;
  whole.reads_line = whole.reads_line || part.reads_line;
  whole.moves_cursor = whole.moves_cursor || part.moves_cursor;
  whole.writes_state = whole.writes_state || part.writes_state;
  whole.has_application = whole.has_application || part.has_application;
  whole.assigns = whole.assigns || (part.assigns && !part.is_application);
  for (const BranchFacts::Choice& choice : part.choices) {
    if (std::ranges::count(whole.choices, choice) == 0) whole.choices.push_back(choice);
  }
}

bool IsBindingNode(const Node& node) { return program::ChildrenOf(node.op) == "aB"; }

}  // namespace

BranchFacts::BranchFacts(const program::Program& program, const program::Code& code, const CursorVariables* cursor)
    : program_(program), code_(code), cursor_(cursor) {
  Locals locals;
  Visit(code.units[0].body, locals);
}

const BranchFacts::Facts& BranchFacts::Of(NodeId id) const {
  const auto known = facts_.find(id);
  return known != facts_.end() ? known->second : unknown_;
}

bool BranchFacts::IsCursor(std::uint32_t slot) const {
  return cursor_ != nullptr && std::ranges::count(cursor_->slots, slot) > 0;
}

const BranchFacts::Facts& BranchFacts::Visit(NodeId id, Locals& locals) {
  // A recursive operator meets its own entry, which is still empty.
  if (const auto [known, is_new] = facts_.try_emplace(id); !is_new) return known->second;
  const Node& node = code_.node(id);
  if (node.op == Opcode::kCount) return facts_[id] = Facts(Visit(node.a, locals));
  Facts facts;
  if (node.op == Opcode::kLocal) facts = locals[node.a];
  if (node.op == Opcode::kCall) facts = OfCall(node, locals);
  if (IsBindingNode(node)) Bind(node, locals);
  if (node.op != Opcode::kOnce)
    program::ForEachChild(code_, node, [&](NodeId child) { AddFactsOfPart(Visit(child, locals), facts); });
  if (node.op == Opcode::kInline) {
    for (const NodeId argument : code_.calls[node.b].parameters) {
      if (argument != program::kNoNode) Visit(argument, locals);
    }
  }
  AddOwn(node, facts);
  AddShape(node, facts);
  const auto is_literal = [&](NodeId one) { return one != program::kNoNode && code_.node(one).op == Opcode::kLiteral; };
  facts.is_line_reader =
      facts.is_application && facts.moves_cursor && std::ranges::any_of(code_.calls[node.b].parameters, is_literal);
  if (facts.is_line_reader) MarkLineReader(node);
  return facts_[id] = std::move(facts);
}

void BranchFacts::MarkLineReader(const Node& node) {
  program::ForEachChild(code_, node, [&](NodeId child) {
    Facts& facts = facts_[child];
    if (facts.writes_state && !std::exchange(facts.is_line_reader, true)) MarkLineReader(code_.node(child));
  });
}

void BranchFacts::Bind(const Node& binding, Locals& locals) {
  for (const program::Binder& binder : code_.bound(binding)) {
    Facts element;
    if (binder.set != program::kNoNode) AddFactsOfPart(Visit(binder.set, locals), element);
    const bool is_of_state = element.reads_state && binder.set != program::kNoNode;
    for (const program::SlotId slot : binder.slots) {
      locals[slot] = element;
      if (binding.op == Opcode::kExists)
        locals[slot].choices.push_back({slot, is_of_state ? code_.node(binder.set).origin : program::ExprId()});
    }
  }
}

// The parameters of an operator that has its own frame read what the arguments of its first call read.
BranchFacts::Facts BranchFacts::OfCall(const Node& call, Locals& locals) {
  const program::Unit& unit = code_.units[call.a];
  Locals inner;
  for (program::SlotId slot = 0; slot < unit.inherited_count; ++slot) inner[slot] = locals[slot];
  for (std::size_t i = 0; i < unit.parameters.size(); ++i) {
    Facts& parameter = inner[unit.parameters[i]] = {};
    AddFactsOfPart(Visit(code_.list(call)[i], locals), parameter);
    parameter.choices.clear();
  }
  return Visit(unit.body, inner);
}

void BranchFacts::AddOwn(const Node& node, Facts& facts) const {
  switch (node.op) {
    case Opcode::kAssign:
    case Opcode::kAssignIn:
    case Opcode::kAssignSubset: {
      const Node& value = code_.node(node.b);
      if (value.op != Opcode::kVariable || value.a != node.a)
        (IsCursor(node.a) ? facts.moves_cursor : facts.writes_state) = true;
      facts.assigns = facts.writes_state;
      [[fallthrough]];
    }
    case Opcode::kVariable:
    case Opcode::kNextVariable:
    case Opcode::kUnchanged: (IsCursor(node.a) ? facts.reads_cursor : facts.reads_state) = true; break;
    case Opcode::kApply: facts.reads_line = facts.reads_line || Of(node.b).reads_cursor; break;
    case Opcode::kEnabled: facts.moves_cursor = facts.writes_state = false; break;
    case Opcode::kModuleOperator:
      if (code_.builtins[node.a] == resolve::Builtin::kTlcGet)
        (cursor_ != nullptr && cursor_->slots.empty() ? facts.reads_cursor : facts.reads_state) = true;
      break;
    default: break;
  }
  facts.assigns = facts.assigns || (node.op == Opcode::kUnchanged && !IsCursor(node.a));
  if (!IsBindingNode(node)) return;
  for (const program::Binder& binder : code_.bound(node))
    std::erase_if(facts.choices, [&](const Choice& one) { return std::ranges::count(binder.slots, one.slot) > 0; });
}

// The alternatives of one action assign variables themselves, and use operators only as helpers.
bool BranchFacts::ChoosesAmongActions(const Node& disjunction) const {
  std::size_t action_count = 0;
  for (const NodeId operand : code_.list(disjunction)) {
    const Facts& its = Of(operand);
    if (its.is_dispatcher) return true;
    action_count += its.moves_cursor || (its.has_application && (its.is_application || !its.assigns)) ? 1 : 0;
  }
  return action_count > 1;
}

void BranchFacts::AddShape(const Node& node, Facts& facts) const {
  constexpr std::uint32_t kWeightMax = 1'000'000;
  const auto take_longest = [&](NodeId part) {
    if (part != program::kNoNode) facts.weight = std::max(facts.weight, Of(part).weight);
  };
  switch (node.op) {
    case Opcode::kAnd:
      if (program_.expr(node.origin).kind == resolve::ExprKind::kUnchanged) break;
      facts.weight = 0;
      for (const NodeId operand : code_.list(node)) {
        const auto is_other_action = [&](NodeId other) { return other != operand && Of(other).writes_state; };
        const bool is_whole_action =
            !Of(operand).is_application || std::ranges::none_of(code_.list(node), is_other_action);
        facts.weight = std::min(facts.weight + Of(operand).weight, kWeightMax);
        facts.is_dispatcher = facts.is_dispatcher || (Of(operand).is_dispatcher && is_whole_action);
      }
      break;
    case Opcode::kOr:
      std::ranges::for_each(code_.list(node), take_longest);
      facts.is_dispatcher = ChoosesAmongActions(node);
      break;
    case Opcode::kCompose:
      facts.weight = std::min(Of(node.a).weight + Of(node.b).weight, kWeightMax);
      facts.is_dispatcher = Of(node.b).is_dispatcher;
      break;
    case Opcode::kCase:
      take_longest(node.a);
      for (std::size_t i = 1; i < node.list_size; i += 2) take_longest(code_.list(node)[i]);
      facts.is_dispatcher = facts.has_application;
      break;
    case Opcode::kIf:
      take_longest(node.c);
      facts.is_dispatcher = Of(node.b).is_dispatcher || Of(node.c).is_dispatcher;
      [[fallthrough]];
    case Opcode::kImplies:
    case Opcode::kMemo: take_longest(node.b); break;
    case Opcode::kInline:
    case Opcode::kExists:
    case Opcode::kSquare:
    case Opcode::kAngle:
      take_longest(node.a);
      facts.is_dispatcher = Of(node.a).is_dispatcher;
      break;
    default: break;
  }
  const bool is_call = node.op == Opcode::kInline || node.op == Opcode::kCall;
  facts.is_application = is_call && code_.calls[node.b].definition.is_valid();
  facts.has_application = facts.has_application || (facts.is_application && facts.writes_state);
}

}  // namespace kelpie::eval
