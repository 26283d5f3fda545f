#include "checker/eval/cache/expression_shape.h"

#include <algorithm>
#include <cstdlib>
#include <deque>
#include <map>
#include <utility>

#include "checker/eval/analysis/captured_slots.h"
#include "checker/eval/compiled.h"
#include "tla/resolve/builtins.h"

namespace kelpie::eval {

namespace {

class ShapeWalker {
 public:
  explicit ShapeWalker(const Compiled& compiled) : compiled_(compiled), code_(*compiled.code) {}

  std::optional<ExpressionShape> Run(const LoopBody& body) {
    Frame& frame = frames_.emplace_back(Frame{.values = body.frame});
    for (const SlotId slot : body.bound) frame.bound[slot] = bound_count_++;
    if (body.index) index_number_ = frame.bound[*body.index];
    for (const NodeId part : body.parts) Walk(part, frame);
    if (observes_errors_) std::fill(shape_.applied_counts.begin(), shape_.applied_counts.end(), 0);
    return is_cacheable_ ? std::optional(std::move(shape_)) : std::nullopt;
  }

 private:
  using Tokens = std::vector<std::uint64_t>;
  static constexpr std::size_t kStepsMax = 20'000;
  static constexpr std::size_t kDepthMax = 400;
  // Tokens that begin something other than a node, which begins with its opcode.
  enum : std::uint64_t { kInput = 256, kRepeated, kAbsent };

  // The frame of the expression, or of a unit that it calls.
  struct Frame {
    Frame* caller = nullptr;  // owns the slots below inherited_count
    SlotId inherited_count = 0;
    const Value* values = nullptr;          // as LoopBody::frame
    std::map<SlotId, std::uint64_t> bound;  // the number of each slot that is set inside the expression
    std::map<NodeId, std::uint64_t> memos;  // where the tokens of an argument or LET definition begin
  };

  static const std::uint64_t* NumberOf(const Frame& frame, SlotId slot) {
    if (slot < frame.inherited_count) return NumberOf(*frame.caller, slot);
    const auto found = frame.bound.find(slot);
    return found == frame.bound.end() ? nullptr : &found->second;
  }

  void Add(std::uint64_t token) { shape_.tokens.push_back(token); }

  void AddLiterals(Tokens& tokens, std::uint32_t first, std::uint32_t count) const {
    for (std::uint32_t i = first; i < first + count; ++i)
      tokens.insert(tokens.end(),
                    {static_cast<std::uint64_t>(compiled_.literals[i].kind()), compiled_.literals[i].Identity()});
  }

  // What a part reads, if it can be an input.
  struct Candidate {
    Tokens tokens;
    bool reads_frame = false;
    bool reads_state = false;
  };

  bool IsFree(NodeId id, const Frame& frame, Candidate& candidate) {
    const Node& node = code_.node(id);
    if (!compiled_.closures[id].can_find || node.is_described() || ++step_count_ > kStepsMax) return false;
    candidate.tokens.push_back(static_cast<std::uint64_t>(node.op));
    switch (node.op) {
      case Opcode::kLiteral: AddLiterals(candidate.tokens, node.a, 1); return true;
      case Opcode::kConstant:
      case Opcode::kOnce: candidate.tokens.push_back(node.a); return node.op == Opcode::kOnce || node.c == 1;
      case Opcode::kVariable:
      case Opcode::kNextVariable: candidate.tokens.push_back(node.a); return candidate.reads_state = true;
      case Opcode::kLocal:
        candidate.tokens.push_back(node.a);
        candidate.reads_frame = true;
        return NumberOf(frame, node.a) == nullptr;
      // A slot that the expression clears itself holds an old value until then.
      case Opcode::kMemo:
        if (NumberOf(frame, node.a) != nullptr) return false;
        if (frame.values == nullptr || frame.values[node.a].is_unset()) return IsFree(node.b, frame, candidate);
        candidate.tokens.push_back(node.a);
        return candidate.reads_frame = true;
      case Opcode::kInline: return code_.calls[node.b].memo_slots.empty() && IsFree(node.a, frame, candidate);
      default: break;
    }
    bool is_free = true;
    program::ForEachChild(code_, node, [&](NodeId child) { is_free = is_free && IsFree(child, frame, candidate); });
    return is_free;
  }

  bool AddInput(NodeId id, const Frame& frame, std::size_t applied_count) {
    Candidate candidate;
    if (!IsFree(id, frame, candidate) || !(candidate.reads_frame || candidate.reads_state)) return false;
    const auto [input, is_new] = inputs_.emplace(std::move(candidate.tokens), shape_.inputs.size());
    if (is_new) {
      shape_.inputs.push_back(id);
      shape_.applied_counts.push_back(applied_count);
    }
    shape_.applied_counts[input->second] = std::min(shape_.applied_counts[input->second], applied_count);
    if (shape_.inputs.size() > ExpressionShape::kInputsMax) is_cacheable_ = false;
    shape_.reads_state = shape_.reads_state || candidate.reads_state;
    Add(kInput);
    Add(input->second);
    return true;
  }

  // Of i, i + 1 or i - 1, where i is the index: how far it is from i. Nothing: it is something else.
  [[nodiscard]] std::optional<std::int64_t> OffsetOf(NodeId id, const Frame& frame) const {
    constexpr std::int64_t kLiteralMax = 1'000;
    const Node& node = code_.node(id);
    if (node.op == Opcode::kLocal || node.op == Opcode::kMemo) {
      const std::uint64_t* const number = NumberOf(frame, node.a);
      if (number == nullptr) return std::nullopt;
      if (node.op == Opcode::kMemo) return OffsetOf(node.b, frame);
      return *number == index_number_ ? std::optional<std::int64_t>(0) : std::nullopt;
    }
    if (node.op != Opcode::kPlus && node.op != Opcode::kMinus) return std::nullopt;
    const bool is_swapped = node.op == Opcode::kPlus && code_.node(node.a).op == Opcode::kLiteral;
    const Node& added = code_.node(is_swapped ? node.a : node.b);
    if (added.op != Opcode::kLiteral) return std::nullopt;
    const Value& literal = compiled_.literals[added.a];
    if (!literal.is_int() || literal.as_int() < -kLiteralMax || literal.as_int() > kLiteralMax) return std::nullopt;
    const std::optional<std::int64_t> inner = OffsetOf(is_swapped ? node.b : node.a, frame);
    return inner ? std::optional(*inner + std::abs(literal.as_int())) : std::nullopt;
  }

  // True: the node compares the index with thresholds, and reads nothing else.
  bool AddThresholds(const Node& node, const Frame& frame) {
    const bool is_membership = node.op == Opcode::kIn || node.op == Opcode::kNotIn;
    const bool is_comparison = node.op == Opcode::kEqual || node.op == Opcode::kNotEqual ||
                               (node.op >= Opcode::kLess && node.op <= Opcode::kGreaterEqual);
    if (!index_number_ || !(is_membership || is_comparison)) return false;
    const bool is_swapped = is_comparison && !OffsetOf(node.a, frame);
    const std::optional<std::int64_t> offset = OffsetOf(is_swapped ? node.b : node.a, frame);
    if (!offset) return false;
    const Node& set = code_.node(node.b);
    std::vector<ExpressionShape::Threshold> found;
    if (is_comparison) {
      found = {{is_swapped ? node.a : node.b}};
    } else if (set.op == Opcode::kInterval) {
      found = {{set.a}, {set.b}};
    } else if (set.op == Opcode::kDomain) {
      found = {{set.a, true}};
    }
    Candidate candidate;
    const auto is_free = [&](const ExpressionShape::Threshold& one) { return IsFree(one.node, frame, candidate); };
    if (!std::ranges::all_of(found, is_free) || !(candidate.reads_frame || candidate.reads_state)) return false;
    shape_.thresholds.insert(shape_.thresholds.end(), found.begin(), found.end());
    shape_.offset_max = std::max(shape_.offset_max, *offset);
    return true;
  }

  // Adds the earlier position of what `known` names, if it has one.
  template <typename Key>
  bool IsRepeated(std::map<Key, std::uint64_t>& known, const Key& key) {
    const auto [first, is_new] = known.emplace(key, shape_.tokens.size());
    if (is_new) return false;
    Add(kRepeated);
    Add(first->second);
    return true;
  }

  void WalkUnit(UnitId id, Frame& from) {
    const program::Unit& unit = code_.units[id];
    Frame* owner = unit.inherited_count == 0 ? nullptr : &from;
    while (owner != nullptr && owner->inherited_count >= unit.inherited_count) owner = owner->caller;
    if (IsRepeated(units_, std::pair(id, owner))) return;
    Frame& frame = frames_.emplace_back(Frame{.caller = owner, .inherited_count = unit.inherited_count});
    for (const SlotId slot : unit.parameters) frame.bound[slot] = bound_count_++;
    Walk(unit.body, frame);
  }

  // Adds what the opcode and the children do not say. False: the children are not part of the shape.
  bool AddFields(const Node& node, Frame& frame) {
    switch (node.op) {
      case Opcode::kLiteral: AddLiterals(shape_.tokens, node.a, 1); return false;
      case Opcode::kOnce: Add(node.a); return false;
      case Opcode::kConstant: Add(node.a); return node.c == 0;
      case Opcode::kLocal: Add(*NumberOf(frame, node.a)); return false;  // one that is bound outside is an input
      case Opcode::kMemo: return !IsRepeated(frame.memos, node.b);
      case Opcode::kCall: WalkUnit(node.a, frame); break;
      case Opcode::kCase: Add(node.a == kNoNode ? 0 : 1); break;
      case Opcode::kFunction:
      case Opcode::kRecursiveFunction: observes_errors_ = true; break;
      case Opcode::kModuleOperator:
        if (code_.builtins[node.a] == resolve::Builtin::kAssertError) observes_errors_ = true;
        if (node.has_effects()) is_cacheable_ = false;
        Add(static_cast<std::uint64_t>(code_.builtins[node.a]));
        break;
      case Opcode::kRecord:
      case Opcode::kRecordSet: AddLiterals(shape_.tokens, node.a, node.list_size); break;
      case Opcode::kExcept:
        Add(node.c);
        for (const program::Update& update : code_.updates_of(node)) Add(update.path.size());
        break;
      default:
        if (node.op >= Opcode::kAssign) is_cacheable_ = false;  // steps, counts and temporal formulas
        break;
    }
    if (program::ChildrenOf(node.op).ends_with('B')) {
      Add(node.c);
      for (const Binder& binder : code_.bound(node))
        Add(binder.set == kNoNode ? kAbsent : (binder.slots.size() * 2 + (binder.is_tuple ? 1 : 0)) << 16U);
    }
    return true;
  }

  void Walk(NodeId id, Frame& frame, std::size_t applied_count = 0) {
    if (++step_count_ > kStepsMax || depth_ >= kDepthMax) is_cacheable_ = false;
    if (!is_cacheable_ || AddInput(id, frame, applied_count)) return;
    if (step_count_ > kStepsMax) {
      is_cacheable_ = false;
      return;
    }
    const Node& node = code_.node(id);
    if (AddThresholds(node, frame)) return;
    Add(static_cast<std::uint64_t>(node.op));
    if (program::ChildrenOf(node.op).ends_with('l') || node.op == Opcode::kLambda) Add(node.list_size);
    for (const SlotId slot : SlotsBoundBy(code_, node)) frame.bound[slot] = bound_count_++;
    if (node.op == Opcode::kInline) Add(code_.calls[node.b].memo_slots.size());
    ++depth_;
    // The count is for the first child. SubSeq reads items as an application does, and returns them whole.
    std::size_t count =
        node.op == Opcode::kApply ? applied_count + 1 : static_cast<std::size_t>(node.op == Opcode::kSubSeq);
    if (AddFields(node, frame))
      program::ForEachChild(code_, node, [&](NodeId child) { Walk(child, frame, std::exchange(count, 0)); });
    --depth_;
  }

  const Compiled& compiled_;
  const Code& code_;
  ExpressionShape shape_;
  std::deque<Frame> frames_;
  std::map<std::pair<UnitId, Frame*>, std::uint64_t> units_;  // where the tokens of each begin
  std::map<Tokens, std::size_t> inputs_;
  std::uint64_t bound_count_ = 0;
  std::optional<std::uint64_t> index_number_;
  std::size_t step_count_ = 0;
  std::size_t depth_ = 0;
  bool is_cacheable_ = true;
  bool observes_errors_ = false;  // an application outside a DOMAIN may give a value, such as a rule
};

}  // namespace

std::optional<ExpressionShape> FindShape(const Compiled& compiled, NodeId id) {
  return FindShape(compiled, LoopBody{.parts = {id}});
}

std::optional<ExpressionShape> FindShape(const Compiled& compiled, const LoopBody& body) {
  return ShapeWalker(compiled).Run(body);
}

}  // namespace kelpie::eval
