#include "checker/eval/atom_reads.h"

#include <algorithm>
#include <set>
#include <utility>

#include "checker/eval/interpreter.h"

namespace kelpie::eval {

namespace {

// The slots of a Reads: the state, the next state, the paths in the text, and one that marks an impure atom.
std::uint32_t TextSlot(std::size_t variable_count, std::size_t variable) {
  return static_cast<std::uint32_t>(2 * variable_count + variable);
}
std::uint32_t ImpureSlot(std::size_t variable_count) { return TextSlot(variable_count, variable_count); }

class PathFinder {
 public:
  PathFinder(Interpreter& in, const std::vector<SlotId>& captured, const Value* f)
      : in_(in), captured_(captured), f_(f) {}

  std::vector<StatePath> Find(NodeId id) {
    Walk(id, false);
    return std::move(paths_);
  }

 private:
  [[nodiscard]] const Node& Behind(NodeId id) const {
    const Node& node = in_.node(id);
    return node.op == Opcode::kMemo ? Behind(node.b) : node.op == Opcode::kInline ? Behind(node.a) : node;
  }

  // Unset: the node may have several values, or its value is not known yet.
  [[nodiscard]] Value KeyOf(NodeId id, bool is_in_unit) const {
    const Node& node = Behind(id);
    Value key = Value::Unset();
    if (node.op == Opcode::kLiteral) key = in_.literals()[node.a];
    if (node.op == Opcode::kConstant) key = in_.constant(node.a);
    if (node.op == Opcode::kOnce) key = in_.once(node.a);
    if (node.op == Opcode::kLocal && !is_in_unit && std::ranges::count(captured_, node.a) > 0) key = f_[node.a];
    if (node.op == Opcode::kTuple) {
      std::vector<Value> parts;
      for (const NodeId part : in_.code().list(node)) parts.push_back(KeyOf(part, is_in_unit));
      if (std::ranges::none_of(parts, &Value::is_unset)) key = Value::Sequence(std::move(parts));
    }
    return key.is_lazy() ? Value::Unset() : key;
  }

  [[nodiscard]] std::optional<StatePath> PathOf(NodeId id, bool is_in_unit) const {
    const Node& node = Behind(id);
    if (node.op == Opcode::kVariable || node.op == Opcode::kNextVariable) return StatePath{node.a};
    return node.op == Opcode::kApply ? PathBelow(node.a, node.b, is_in_unit) : std::nullopt;
  }

  [[nodiscard]] std::optional<StatePath> PathBelow(NodeId collection, NodeId key, bool is_in_unit) const {
    std::optional<StatePath> path = PathOf(collection, is_in_unit);
    if (path && path->keys.emplace_back(KeyOf(key, is_in_unit)).is_unset()) path.reset();
    return path;
  }

  void Walk(NodeId id, bool is_in_unit) {
    if (!seen_.emplace(id, is_in_unit).second) return;
    const Node& node = in_.node(id);
    std::optional<StatePath> path = PathOf(id, is_in_unit);
    switch (node.op) {
      case Opcode::kOnce: return;
      case Opcode::kIn:
      case Opcode::kNotIn:
        path = PathBelow(Behind(node.b).op == Opcode::kDomain ? Behind(node.b).a : node.b, node.a, is_in_unit);
        if (path) path->is_membership = true;
        break;
      case Opcode::kAssign:
      case Opcode::kAssignIn:
      case Opcode::kAssignSubset:
      case Opcode::kUnchanged: paths_.push_back({node.a}); break;
      case Opcode::kCall: Walk(in_.code().units[node.a].body, true); break;
      default: break;
    }
    if (path) return paths_.push_back(std::move(*path));
    program::ForEachChild(in_.code(), node, [&](NodeId child) { Walk(child, is_in_unit); });
  }

  Interpreter& in_;
  const std::vector<SlotId>& captured_;
  const Value* f_;
  std::set<std::pair<NodeId, bool>> seen_;
  std::vector<StatePath> paths_;
};

}  // namespace

std::vector<StatePath> FindPathsInText(Interpreter& in, NodeId id, const std::vector<SlotId>& captured,
                                       const Value* f) {
  return PathFinder(in, captured, f).Find(id);
}

void BeginAtomReads(Reads& reads, std::size_t variable_count, bool is_pure) {
  reads.Begin(ImpureSlot(variable_count) + 1);
  if (!is_pure) reads.AddWhole(ImpureSlot(variable_count));
}

void AddPathsInText(Reads& reads, std::size_t variable_count, const std::vector<StatePath>& paths) {
  for (const StatePath& path : paths) {
    const std::uint32_t slot = TextSlot(variable_count, path.variable);
    if (path.keys.empty()) {
      reads.AddWhole(slot);
    } else if (path.is_membership) {
      reads.AddMember(slot, Value::Sequence(path.keys));
    } else {
      reads.AddAt(slot, Value::Sequence(path.keys));
    }
  }
}

std::optional<std::vector<StatePath>> PathsOfAtom(const Reads& reads, std::size_t variable_count) {
  using Kind = Reads::PlaceKind;
  const auto has = [&](std::uint32_t slot, bool must_be_whole) {
    return std::ranges::any_of(reads.places(), [&](const Reads::Place& place) {
      return place.slot == slot && (!must_be_whole || place.kind == Kind::kWhole);
    });
  };
  if (has(ImpureSlot(variable_count), true)) return std::nullopt;
  std::vector<StatePath> paths;
  for (const Reads::Place& place : reads.places()) {
    const auto variable = static_cast<std::uint32_t>(place.slot % variable_count);
    const std::uint32_t text_slot = TextSlot(variable_count, variable);
    const bool uses_text = has(text_slot, false) && !has(text_slot, true);
    if (uses_text != (place.slot == text_slot)) continue;
    if (!has(variable, false) && !has(static_cast<std::uint32_t>(variable_count + variable), false)) continue;
    StatePath& path = paths.emplace_back(StatePath{variable});
    if (place.key.is_unset() || place.key.is_lazy()) continue;
    const std::span<const Value> keys = uses_text ? place.key.items() : std::span(&place.key, 1);
    path.keys.assign(keys.begin(), keys.end());
    path.is_membership = place.kind == Kind::kMember;
  }
  return paths;
}

std::optional<std::vector<StatePath>> PathsInTextOfAtom(const Reads& reads, std::size_t variable_count) {
  std::vector<StatePath> paths;
  for (const Reads::Place& place : reads.places()) {
    if (place.slot == ImpureSlot(variable_count)) return std::nullopt;
    if (place.slot < TextSlot(variable_count, 0)) continue;
    StatePath& path = paths.emplace_back(StatePath{static_cast<std::uint32_t>(place.slot % variable_count)});
    if (place.key.is_unset()) continue;
    path.keys.assign(place.key.items().begin(), place.key.items().end());
    path.is_membership = place.kind == Reads::PlaceKind::kMember;
  }
  return paths;
}

}  // namespace kelpie::eval
