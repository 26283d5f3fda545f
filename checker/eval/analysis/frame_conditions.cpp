#include "checker/eval/analysis/frame_conditions.h"

#include <algorithm>

#include "checker/value/value_order.h"

namespace kelpie::eval {

namespace {

using program::Code;
using program::Node;
using program::Opcode;

constexpr std::size_t kVariablesMax = 64;

// Does a true child never make its parent false?
bool IsPositive(const Code& code, const Node& parent, program::NodeId child) {
  switch (parent.op) {
    case Opcode::kAnd:
    case Opcode::kOr: return true;
    case Opcode::kIf:
    case Opcode::kImplies: return child != parent.a;
    case Opcode::kInline:
    case Opcode::kForAll:
    case Opcode::kExists:
    case Opcode::kSquare:
    case Opcode::kAngle: return child == parent.a;
    case Opcode::kCase:
      for (std::uint32_t guard = 0; guard < parent.list_size; guard += 2) {
        if (code.lists[parent.list + guard] == child) return false;
      }
      return true;
    default: return false;
  }
}

// Under a negation, or in a condition, a skipped disjunct could itself make the step true and so hide its error.
void KeepPositive(const Code& code, std::vector<std::uint64_t>& stays) {
  std::vector<bool> is_positive(code.nodes.size(), true);
  for (std::size_t unit = 1; unit < code.units.size(); ++unit) is_positive[code.units[unit].body] = false;
  for (std::size_t id = code.nodes.size(); id-- > 0;) {  // parents first
    const Node& node = code.nodes[id];
    if (!is_positive[id]) stays[id] = 0;
    program::ForEachChild(code, node, [&](program::NodeId child) {
      if (!is_positive[id] || !IsPositive(code, node, child)) is_positive[child] = false;
    });
  }
}

// By node: is it evaluated in the first frame, and about the two states of the step?
std::vector<bool> OwnNodes(const Code& code) {
  std::vector<bool> is_own(code.nodes.size(), false);
  is_own[code.units[0].body] = true;
  for (std::size_t id = code.nodes.size(); id-- > 0;) {  // parents first
    const Node& node = code.nodes[id];
    if (is_own[id] && node.op != Opcode::kEnabled && node.op != Opcode::kCompose)
      program::ForEachChild(code, node, [&](program::NodeId child) { is_own[child] = true; });
  }
  return is_own;
}

// Of UNCHANGED e, which is added to `derived` when e is new. 0: it has none.
std::uint64_t DerivedBit(const Code& code, program::NodeId unchanged, std::size_t variable_count,
                         std::vector<program::NodeId>& derived) {
  const auto value_of = [&](program::NodeId id) -> const Node& { return code.node(code.node(id).a); };
  const Node& value = value_of(unchanged);
  if (value.op != Opcode::kInline || !value.is_of_state() || value.is_step()) return 0;
  const auto known = std::ranges::find_if(derived, [&](program::NodeId other) {
    return code.calls[value_of(other).b].effective == code.calls[value.b].effective;
  });
  const std::size_t bit = variable_count + static_cast<std::size_t>(known - derived.begin());
  if (bit >= kVariablesMax) return 0;
  if (known == derived.end()) derived.push_back(unchanged);
  return std::uint64_t{1} << bit;
}

}  // namespace

FrameConditions FindFrameConditions(const Code& code, std::size_t variable_count, bool follows_changes) {
  FrameConditions found{std::vector<std::uint64_t>(code.nodes.size(), 0), {}};
  std::vector<std::uint64_t>& stays = found.stays;
  const std::vector<bool> is_own = OwnNodes(code);
  bool is_gain = false;
  for (std::size_t id = 0; id < code.nodes.size(); ++id) {  // children first
    const Node& node = code.nodes[id];
    if (node.op == Opcode::kCount || node.has_effects()) return {};
    std::uint64_t& wanted = stays[id];
    switch (node.op) {
      case Opcode::kUnchanged:
        if (node.a < std::min(variable_count, kVariablesMax)) wanted = std::uint64_t{1} << node.a;
        break;
      case Opcode::kUnchangedValue:
        if (follows_changes && is_own[id])
          wanted = DerivedBit(code, static_cast<program::NodeId>(id), variable_count, found.derived);
        break;
      case Opcode::kAnd:
        for (const program::NodeId part : code.list(node)) wanted |= stays[part];
        break;
      case Opcode::kOr: {
        const auto parts = code.list(node);
        if (!parts.empty()) wanted = UINT64_MAX;
        for (const program::NodeId part : parts) wanted &= stays[part];
        break;
      }
      case Opcode::kIf: wanted = stays[node.b] & stays[node.c]; break;
      case Opcode::kInline:
      case Opcode::kExists:
      case Opcode::kAngle: wanted = stays[node.a]; break;
      default: break;
    }
    is_gain = is_gain || wanted != 0 || (follows_changes && node.op == Opcode::kExists && node.is_step());
  }
  if (!is_gain) return {};
  KeepPositive(code, stays);
  return found;
}

std::uint64_t ChangedVariables(const Value* state, const Value* next, std::size_t variable_count) {
  std::uint64_t changed = 0;
  for (std::size_t slot = 0; slot < std::min(variable_count, kVariablesMax); ++slot) {
    const bool is_same = state[slot].is_same_object(next[slot]) || Same(state[slot], next[slot]);
    if (!is_same) changed |= std::uint64_t{1} << slot;
  }
  return changed;
}

}  // namespace kelpie::eval
