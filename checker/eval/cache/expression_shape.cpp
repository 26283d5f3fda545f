#include "checker/eval/cache/expression_shape.h"

#include <map>
#include <utility>

#include "checker/eval/analysis/captured_slots.h"
#include "checker/eval/cache/input_finder.h"
#include "checker/eval/compiled.h"

namespace kelpie::eval {

namespace {

class ShapeWalker {
 public:
  explicit ShapeWalker(const Compiled& compiled) : code_(*compiled.code), finder_(compiled) {}

  std::optional<ExpressionShape> Run(NodeId id) {
    Walk(id, finder_.Begin(nullptr));
    return is_cacheable_ ? std::optional(std::move(shape_)) : std::nullopt;
  }

 private:
  using Frame = InputFinder::Frame;
  // Tokens that begin something other than a node, which begins with its opcode.
  enum : std::uint64_t { kInput = 256, kRepeated, kAbsent };

  void Add(std::uint64_t token) { shape_.tokens.push_back(token); }

  bool AddInput(NodeId id, const Frame& frame) {
    InputFinder::Part part;
    if (!finder_.IsFree(id, frame, part) || !part.is_input()) return false;
    const auto [input, is_new] = inputs_.emplace(std::move(part.tokens), shape_.inputs.size());
    if (is_new) shape_.inputs.push_back(id);
    if (shape_.inputs.size() > ExpressionShape::kInputsMax) is_cacheable_ = false;
    shape_.reads_state = shape_.reads_state || part.reads_state;
    Add(kInput);
    Add(input->second);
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
    Frame* const owner = finder_.OwnerOf(id, from);
    if (!IsRepeated(units_, std::pair(id, owner))) Walk(code_.units[id].body, finder_.Enter(id, owner));
  }

  // Adds what the opcode and the children do not say. False: the children are not part of the shape.
  bool AddFields(const Node& node, Frame& frame) {
    switch (node.op) {
      case Opcode::kLiteral: finder_.AddLiterals(shape_.tokens, node.a, 1); return false;
      case Opcode::kOnce: Add(node.a); return false;
      case Opcode::kConstant: Add(node.a); return node.c == 0;
      case Opcode::kLocal:
        Add(*InputFinder::NumberOf(frame, node.a));
        return false;  // one that is bound outside is an input
      case Opcode::kMemo: return !IsRepeated(frame.memos, node.b);
      case Opcode::kCall: WalkUnit(node.a, frame); break;
      case Opcode::kCase: Add(node.a == kNoNode ? 0 : 1); break;
      case Opcode::kModuleOperator:
        if (node.has_effects()) is_cacheable_ = false;
        Add(static_cast<std::uint64_t>(code_.builtins[node.a]));
        break;
      case Opcode::kRecord:
      case Opcode::kRecordSet: finder_.AddLiterals(shape_.tokens, node.a, node.list_size); break;
      case Opcode::kExcept:
        Add(node.c);
        for (const program::Update& update : code_.updates_of(node)) {
          Add(update.path.size());
          Add(update.span.line);  // each EXCEPT reports its own missing keys
        }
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

  void Walk(NodeId id, Frame& frame) {
    if (!is_cacheable_ || AddInput(id, frame)) return;
    if (!finder_.TakeStep() || depth_ >= InputFinder::kDepthMax) {
      is_cacheable_ = false;
      return;
    }
    const Node& node = code_.node(id);
    Add(static_cast<std::uint64_t>(node.op));
    if (program::ChildrenOf(node.op).ends_with('l') || node.op == Opcode::kLambda) Add(node.list_size);
    for (const SlotId slot : SlotsBoundBy(code_, node)) finder_.Bind(frame, slot);
    if (node.op == Opcode::kInline) Add(code_.calls[node.b].memo_slots.size());
    ++depth_;
    if (AddFields(node, frame)) program::ForEachChild(code_, node, [&](NodeId child) { Walk(child, frame); });
    --depth_;
  }

  const Code& code_;
  InputFinder finder_;
  ExpressionShape shape_;
  std::map<std::pair<UnitId, Frame*>, std::uint64_t> units_;  // where the tokens of each begin
  std::map<InputFinder::Tokens, std::size_t> inputs_;
  std::size_t depth_ = 0;
  bool is_cacheable_ = true;
};

}  // namespace

std::optional<ExpressionShape> FindShape(const Compiled& compiled, NodeId id) { return ShapeWalker(compiled).Run(id); }

}  // namespace kelpie::eval
