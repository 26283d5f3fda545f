// Types that are looked at again by what changed since a state that had them: increment.h.
#include <algorithm>

#include "checker/eval/scopes.h"
#include "checker/value/function_changes.h"

namespace kelpie::eval {

namespace {

// Of a set that says by itself what each item of a function is, among those of one DOMAIN; kNoNode: it is another set.
NodeId SetOfItem(const Code& code, const Node& set, std::size_t index) {
  switch (set.op) {
    case Opcode::kFunctionSet: return set.b;
    case Opcode::kSeqSet: return set.a;
    case Opcode::kRecordSet: return code.lists[set.list + index];
    default: return kNoNode;
  }
}

}  // namespace

// Is `after` in a set? Requires: `before` is, and the set reads no variable.
bool Machine::ContainsSince(NodeId set, Value* f, const Value& before, const Value& after, NodeId at) {
  if (before.is_same_object(after)) return true;
  const Node& node = nodes_[DescriptionOf(set)];
  if (node.op == Opcode::kPowerSet && before.is_set() && after.is_set())
    return IsSubsetSince(node.a, f, before, after, at);
  if (node.op == Opcode::kSeqSet && before.is_sequence() && after.is_sequence() && before.size() > 0 &&
      after.StartsWith(before)) {
    for (std::size_t i = before.size(); i < after.size(); ++i) {
      if (!Contains(node.a, f, after.item(i), at)) return false;
    }
    return true;
  }
  if (SetOfItem(*code_, node, 0) == kNoNode || !HaveOneDomain(before, after)) return Contains(set, f, after, at);
  bool is_in = true;
  after.ForEachChange(before, [&](std::size_t place) {
    return is_in = ContainsSince(SetOfItem(*code_, node, place), f, before.item(place), after.item(place), at);
  });
  return is_in;
}

// The same of v \subseteq S. Requires: it held of `before`.
bool Machine::IsSubsetSince(NodeId set, Value* f, const Value& before, const Value& after, NodeId at) {
  bool is_subset = true;
  after.ForEachDifference(
      before, [&](const Value& element, bool is_in) { return is_subset = !is_in || Contains(set, f, element, at); });
  return is_subset;
}

// Of v \in [S -> T] and v \subseteq S. Requires: it holds in `known`.
bool Machine::IsTypedSince(const Increment& increment, const KnownPair& known, Value* f) {
  const NodeId at = increment.root;
  const Node& root = nodes_[at];
  const std::uint32_t slot = nodes_[root.a].a;
  const Value& before = known.state[slot];
  const Value& after = now_.state[slot];
  if (before.is_same_object(after)) return true;
  if (increment.form == Increment::Form::kSubset)
    return before.is_set() && after.is_set() ? IsSubsetSince(root.b, f, before, after, at) : Test(at, f);
  const std::vector<ChangedPlace>* const places = changes_.steps.Of(slot, before, after);
  if (places == nullptr) return ContainsSince(root.b, f, before, after, at);
  std::size_t asked_depth = 0;  // of the place before
  for (const ChangedPlace& place : *places) {
    // Within what was asked as a whole just now.
    const auto is_one_step = [](const auto& a, const auto& b) { return a.index == b.index; };
    if (&place != places->data() &&
        std::equal(place.steps.begin(), place.steps.begin() + asked_depth, (&place - 1)->steps.begin(), is_one_step))
      continue;
    // Down the type beside the way to the place, as far as it says what each part is by itself.
    NodeId set = root.b;
    std::size_t depth = 0;
    for (; depth < place.depth; ++depth) {
      const NodeId part = SetOfItem(*code_, nodes_[DescriptionOf(set)], place.steps[depth].index);
      if (part == kNoNode) break;
      set = part;
    }
    asked_depth = depth;
    const Value& was = depth == place.depth ? *place.before : *place.steps[depth].before;
    const Value& is = depth == place.depth ? *place.after : *place.steps[depth].after;
    if (!(is.is_scalar() ? Contains(set, f, is, at) : ContainsSince(set, f, was, is, at))) return false;
  }
  return true;
}

}  // namespace kelpie::eval
