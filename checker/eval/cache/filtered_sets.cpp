#include "checker/eval/cache/filtered_sets.h"

#include <algorithm>

namespace kelpie::eval {

namespace {

using program::Code;
using program::Node;
using program::NodeId;
using program::Opcode;

// Does a name's value depend on what the filter binds?
bool DependsOn(const Code& code, NodeId id, const std::vector<program::SlotId>& bound) {
  const Node& node = code.node(id);
  if (node.op == Opcode::kLocal) return std::find(bound.begin(), bound.end(), node.a) != bound.end();
  if (node.op == Opcode::kCall || node.op == Opcode::kRecursiveFunction) return true;
  bool depends = false;
  program::ForEachChild(code, node, [&](NodeId child) { depends = depends || DependsOn(code, child, bound); });
  return depends;
}

// False: something in the condition is no function of values.
bool FindDeciding(const Code& code, NodeId id, const std::vector<program::SlotId>& bound, std::vector<NodeId>& found) {
  const Node& node = code.node(id);
  switch (node.op) {
    case Opcode::kLocal:
      if (DependsOn(code, id, bound)) return true;
      found.push_back(id);
      return true;
    case Opcode::kMemo: found.push_back(id); return !DependsOn(code, id, bound);
    case Opcode::kVariable: found.push_back(id); return true;
    case Opcode::kLiteral: return true;
    case Opcode::kConstant: return node.c == 1;
    case Opcode::kAnd:
    case Opcode::kOr:
    case Opcode::kNot:
    case Opcode::kImplies:
    case Opcode::kEqual:
    case Opcode::kNotEqual:
    case Opcode::kLess:
    case Opcode::kLessEqual:
    case Opcode::kGreater:
    case Opcode::kGreaterEqual:
    case Opcode::kIn:
    case Opcode::kNotIn:
    case Opcode::kSetEnumeration:
    case Opcode::kTuple: break;
    case Opcode::kApply:
      if (DependsOn(code, id, bound)) break;
      found.push_back(id);
      return !node.is_step();
    default: return false;
  }
  bool is_known = true;
  program::ForEachChild(code, node,
                        [&](NodeId child) { is_known = is_known && FindDeciding(code, child, bound, found); });
  return is_known;
}

}  // namespace

const FilteredSets::Facts& FilteredSets::FactsOf(const Compiled& compiled, NodeId filter) {
  const auto [place, is_new] = facts_.try_emplace({&compiled, filter});
  if (is_new) {
    const Code& code = *compiled.code;
    std::vector<NodeId> found;
    const Node& node = code.node(filter);
    if (FindDeciding(code, node.a, code.bound(node)[0].slots, found)) place->second = std::move(found);
  }
  return place->second;
}

bool FilteredSets::Known::IsOf(const Compiled& of, NodeId node, const std::vector<Value>& values) const {
  return compiled == &of && filter == node &&
         std::equal(deciding.begin(), deciding.end(), values.begin(), values.end(), AreOneValue);
}

FilteredSets::Known& FilteredSets::PlaceOf(NodeId filter, const std::vector<Value>& deciding) {
  if (known_.empty()) known_.resize(kEntries);
  std::uint64_t hash = filter;
  for (const Value& value : deciding) hash = MixHash(hash, value.hash());
  return known_[hash % kEntries];
}

void FilteredSets::Keep(Known& place, Known known) {
  const auto cost_of = [](const Value& now, const Value& before) {
    return before.is_set() && (now.is_same_object(before) || now.IsRelatedTo(before)) ? 0 : now.size();
  };
  known.cost = cost_of(known.base, place.base) + cost_of(known.filtered, place.filtered);
  if (known.cost == 0) known.cost = place.cost;  // changes of what is counted
  cost_ += known.cost - place.cost;
  place = std::move(known);
  place.asked_at = ++answer_count_;
  const bool is_too_much = cost_ > kCostMax;
  if (answer_count_ % kKeptFor != 0 && !is_too_much) return;
  for (Known& one : known_) {
    if (!is_too_much && one.asked_at + kKeptFor >= answer_count_) continue;
    cost_ -= one.cost;
    one = {};
  }
}

}  // namespace kelpie::eval
