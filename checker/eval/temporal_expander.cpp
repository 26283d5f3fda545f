#include "checker/eval/temporal_expander.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/eval/analysis/code_footprint.h"
#include "checker/eval/expr/enumeration.h"
#include "checker/eval/interpreter.h"

namespace kelpie::eval {

namespace {

using Op = TemporalFormula::Op;

bool IsTemporal(Opcode op) { return op >= Opcode::kAlways && op <= Opcode::kStrongFairness; }

constexpr std::size_t kNodesMax = 1'000'000;  // of one formula, written out

// The slots that every branch of an action assigns, as far as its text shows.
std::set<std::uint32_t> AlwaysAssigned(const Code& code, NodeId id) {
  const Node& node = code.node(id);
  std::vector<NodeId> branches;
  switch (node.op) {
    case Opcode::kAssign:
    case Opcode::kAssignIn:
    case Opcode::kAssignSubset:
    case Opcode::kUnchanged: return {node.a};
    case Opcode::kInline:
    case Opcode::kCount:
    case Opcode::kExists: return AlwaysAssigned(code, node.a);
    case Opcode::kMemo: return AlwaysAssigned(code, node.b);
    case Opcode::kAnd: {
      std::set<std::uint32_t> all;
      for (const NodeId part : code.list(node)) {
        if (code.node(part).is_step()) all.merge(AlwaysAssigned(code, part));
      }
      return all;
    }
    case Opcode::kOr: branches.assign(code.list(node).begin(), code.list(node).end()); break;
    case Opcode::kIf: branches = {node.b, node.c}; break;
    case Opcode::kCase:
      for (std::size_t i = 1; i < code.list(node).size(); i += 2) branches.push_back(code.list(node)[i]);
      if (node.a != kNoNode) branches.push_back(node.a);
      break;
    default: break;
  }
  std::set<std::uint32_t> common;
  for (std::size_t i = 0; i < branches.size(); ++i) {
    const std::set<std::uint32_t> assigned = AlwaysAssigned(code, branches[i]);
    if (i == 0) common = assigned;
    std::erase_if(common, [&](std::uint32_t slot) { return !assigned.contains(slot); });
  }
  return common;
}

// Whether a node only says that some variables are unchanged.
bool IsUnchangedVariables(const Code& code, NodeId id) {
  const Node& node = code.node(id);
  if (node.op == Opcode::kInline) return IsUnchangedVariables(code, node.a);
  if (node.op != Opcode::kAnd) return node.op == Opcode::kUnchanged;
  return std::ranges::all_of(code.list(node), [&](NodeId part) { return IsUnchangedVariables(code, part); });
}

// Walks the code of one formula. The frame holds what quantifiers and operators around the present place have bound.
class TemporalWalker {
 public:
  TemporalWalker(Interpreter& in, TemporalExpander& expander, Value* frame, std::size_t frame_size)
      : in_(in), expander_(expander), code_(in.code()), f_(frame), frame_size_(frame_size) {
    for (const Node& node : code_.nodes) {  // children first
      bool has = IsTemporal(node.op);
      ForEachChild(code_, node, [&](NodeId child) { has = has || has_temporal_[child]; });
      has_temporal_.push_back(has);
    }
  }

  TemporalFormula Run() {
    made_.root = Walk(code_.units[0].body);
    return std::move(made_);
  }

 private:
  std::uint32_t Add(TemporalFormula::Node node) {
    if (made_.nodes.size() >= kNodesMax) {
      in_.FailAt(ErrorKind::kSize, "a temporal formula has more than " + std::to_string(kNodesMax) + " parts",
                 node.span, "quantify over smaller sets");
    }
    made_.nodes.push_back(std::move(node));
    return static_cast<std::uint32_t>(made_.nodes.size() - 1);
  }
  std::uint32_t Make(Op op, NodeId at, std::vector<std::uint32_t> parts) {
    return Add({.op = op, .parts = std::move(parts), .span = in_.SpanOf(at)});
  }

  std::uint32_t Atom(NodeId id) {
    const AtomId atom = expander_.AddAtom(id, f_, frame_size_);
    return Add({.op = Op::kAtom, .atom = atom, .is_step = code_.node(id).is_step(), .span = in_.SpanOf(id)});
  }

  std::uint32_t Walk(NodeId id) {
    if (!has_temporal_[id]) return Atom(id);
    const Node& node = code_.node(id);
    switch (node.op) {
      case Opcode::kAlways: return Make(Op::kAlways, id, {Walk(node.a)});
      case Opcode::kEventually: return Make(Op::kEventually, id, {Walk(node.a)});
      case Opcode::kNot: return Make(Op::kNot, id, {Walk(node.a)});
      case Opcode::kLeadsTo: return Make(Op::kLeadsTo, id, {Walk(node.a), Walk(node.b)});
      case Opcode::kImplies: return Make(Op::kImplies, id, {Walk(node.a), Walk(node.b)});
      case Opcode::kEquivalent: return Make(Op::kEquivalent, id, {Walk(node.a), Walk(node.b)});
      case Opcode::kWeakFairness: return Fairness(Op::kWeakFairness, id, node);
      case Opcode::kStrongFairness: return Fairness(Op::kStrongFairness, id, node);
      case Opcode::kAnd:
      case Opcode::kOr: {
        std::vector<std::uint32_t> parts;
        for (const NodeId part : code_.list(node)) parts.push_back(Walk(part));
        return Make(node.op == Opcode::kAnd ? Op::kAnd : Op::kOr, id, std::move(parts));
      }
      case Opcode::kForAll:
      case Opcode::kExists: return Quantifier(id, node);
      case Opcode::kIf: {
        const std::uint32_t condition = Walk(node.a);
        const std::uint32_t yes = Walk(node.b);
        return If(id, condition, yes, Walk(node.c));
      }
      case Opcode::kMemo:
      case Opcode::kOnce: return Walk(node.b);
      case Opcode::kInline:
        for (const SlotId slot : code_.calls[node.b].memo_slots) f_[slot] = Value::Unset();
        return Walk(node.a);
      case Opcode::kCase:
        if (node.a != kNoNode) return Case(id, node);
        [[fallthrough]];
      default:
        in_.Fail(ErrorKind::kUnsupported, "a temporal formula stands where only a state or a step can be judged", id,
                 "temporal operators may be combined by /\\, \\/, ~, =>, <=>, IF, CASE with OTHER, \\A and \\E");
    }
  }

  std::uint32_t Fairness(Op op, NodeId id, const Node& node) {
    const std::uint32_t made = Make(op, id, {Atom(node.a), Atom(node.b)});
    const Node& angle = code_.node(node.a);
    const std::set<std::uint32_t> assigned = AlwaysAssigned(code_, angle.a);
    const std::set<std::uint32_t> subscript = AlwaysAssigned(code_, angle.b);
    made_.nodes[made].may_omit_variable =
        !std::includes(assigned.begin(), assigned.end(), subscript.begin(), subscript.end());
    return made;
  }

  // (condition => yes) /\ (condition \/ no)
  std::uint32_t If(NodeId id, std::uint32_t condition, std::uint32_t yes, std::uint32_t no) {
    const std::uint32_t then = Make(Op::kImplies, id, {condition, yes});
    const std::uint32_t otherwise = Make(Op::kOr, id, {condition, no});
    return Make(Op::kAnd, id, {then, otherwise});
  }

  // The first guard that is true decides; OTHER stands in `a`.
  std::uint32_t Case(NodeId id, const Node& node) {
    std::uint32_t made = Walk(node.a);
    const auto arms = code_.list(node);
    for (std::size_t i = arms.size(); i >= 2; i -= 2) {
      const std::uint32_t guard = Walk(arms[i - 2]);
      made = If(id, guard, Walk(arms[i - 1]), made);
    }
    return made;
  }

  std::uint32_t Quantifier(NodeId id, const Node& node) {
    std::vector<std::uint32_t> parts;
    (void)ForEachBinding(in_, code_.bound(node), f_, id, [&] {
      parts.push_back(Walk(node.a));
      return true;
    });
    return Make(node.op == Opcode::kForAll ? Op::kAnd : Op::kOr, id, std::move(parts));
  }

  Interpreter& in_;
  TemporalExpander& expander_;
  const Code& code_;
  Value* f_;
  std::size_t frame_size_;
  TemporalFormula made_;
  std::vector<bool> has_temporal_;  // by node
};

}  // namespace

AtomId TemporalExpander::AddAtom(NodeId id, const Value* f, std::size_t frame_size) {
  StepAtom atom{.compiled = in_.now().compiled, .node = id, .frame = {in_.CapturedSlots(id), f, frame_size}};
  std::uint64_t hash = id;
  for (const Value& value : atom.frame.values()) {
    if (!value.is_unset() && !value.is_lazy()) hash = MixHash(hash, value.hash());
  }
  const auto [first, last] = by_hash_.equal_range(hash);
  const auto known = std::find_if(first, last, [&](const auto& entry) {
    const StepAtom& other = atoms_[entry.second];
    return other.compiled == atom.compiled && other.node == atom.node &&
           std::equal(other.frame.values().begin(), other.frame.values().end(), atom.frame.values().begin(),
                      [](const Value& a, const Value& b) {
                        return a.is_same_object(b) ||
                               (!a.is_unset() && !b.is_unset() && !a.is_lazy() && !b.is_lazy() && Same(a, b));
                      });
  });
  if (known != last) return known->second;
  by_hash_.emplace(hash, static_cast<AtomId>(atoms_.size()));
  atoms_.push_back(std::move(atom));
  return static_cast<AtomId>(atoms_.size() - 1);
}

Result<TemporalFormula> TemporalExpander::ExpandTemporal(ExprId expr) {
  Interpreter::Entry entry(in_);
  try {
    Value* f = in_.BeginEvaluation(entry, expr, nullptr, nullptr);
    return TemporalWalker(in_, *this, f, in_.frame_size()).Run();
  } catch (EvalFailure& failure) {
    return std::move(failure.error);
  }
}

// <<A>>_v and [A]_v look at v first: about a step that leaves it alone, A need not have a truth.
bool TemporalExpander::Test(const StepAtom& atom, Value* f) {
  const Node& node = in_.node(atom.node);
  if (node.op == Opcode::kAngle) return !in_.Test(node.b, f) && in_.Test(node.a, f);
  if (node.op == Opcode::kSquare) return in_.Test(node.b, f) || in_.Test(node.a, f);
  return in_.Test(atom.node, f);
}

bool TemporalExpander::TestRecording(StepAtom& atom, Value* f, std::size_t variable_count, Reads& reads) {
  if (!atom.is_pure.has_value()) {
    const CodeFootprint footprint(in_.code(), atom.node);
    atom.is_pure = footprint.is_clean() && std::ranges::none_of(atom.frame.values(), &Value::is_lazy);
  }
  const bool is_pure = atom.is_pure == true;
  BeginAtomReads(reads, variable_count, is_pure);
  if (!is_pure) return Test(atom, f);
  const auto add_text = [&](NodeId part) {
    if (!atom.paths) atom.paths = FindPathsInText(in_, part, in_.CapturedSlots(atom.node), f);
    AddPathsInText(reads, variable_count, *atom.paths);
  };
  const Node& node = in_.node(atom.node);
  const bool is_square = node.op == Opcode::kSquare;
  if ((!is_square && node.op != Opcode::kAngle) || !IsUnchangedVariables(in_.code(), node.b)) {
    in_.now().reads = &reads;
    const bool holds = Test(atom, f);
    add_text(atom.node);
    return holds;
  }
  // Nearly every step changes the subscript, so it is recorded only where the action does not decide.
  const bool is_stutter = in_.Test(node.b, f);
  in_.now().reads = &reads;
  try {
    if (in_.Test(node.a, f) == is_square) {
      add_text(node.a);
      return is_square;
    }
  } catch (const EvalFailure&) {
    if (!is_stutter) throw;
  }
  return in_.Test(node.b, f) == is_square;
}

Result<bool> TemporalExpander::HoldsAtom(AtomId id, const State& state, const State* next, Reads* reads) {
  Interpreter::Entry entry(in_);
  StepAtom& atom = atoms_[id];
  try {
    Value* f = entry.Start(*atom.compiled);
    atom.frame.CopyTo(f);
    in_.LookAt(&state, next);
    if (reads == nullptr) return Test(atom, f);
    const std::size_t variable_count = in_.program().slot_count();
    in_.now().next_from = next != nullptr ? static_cast<std::uint32_t>(variable_count) : 0;
    return TestRecording(atom, f, variable_count, *reads);
  } catch (EvalFailure& failure) {
    return std::move(failure.error);
  }
}

}  // namespace kelpie::eval
