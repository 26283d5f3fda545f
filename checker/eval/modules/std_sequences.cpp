// Operators of the module Sequences, and operators given as arguments.
#include <string>

#include "checker/eval/cache/loop_cache.h"
#include "checker/eval/expr/functions.h"
#include "checker/eval/formula_costs.h"
#include "checker/eval/interpreter.h"
#include "checker/eval/modules/standard.h"

namespace kelpie::eval {

namespace {

void RequireSequence(Interpreter& in, const Value& value, NodeId id, const char* op) {
  if (!value.is_sequence())
    in.Fail(ErrorKind::kType, std::string(op) + " expects a sequence, found " + ToString(value), id);
}

// Along one behavior, it continues its last run if the sequence has only grown.
Value SelectItems(Interpreter& in, NodeId id, const Value& sequence, Value* f) {
  const CostScope cost(in, id, sequence.size());
  const auto select_from = [&](std::size_t begin) {
    ValueBuilder kept(sequence.size() - begin);
    for (std::size_t i = begin; i < sequence.size(); ++i) {
      const Value keep = CallLambda(in, in.node(id).b, f, {&sequence.item(i)});
      if (!keep.is_bool()) in.Fail(ErrorKind::kType, "the test of SelectSeq gave " + ToString(keep), id);
      if (keep.as_bool()) kept.Add(sequence.item(i));
    }
    return kept.TakeSequence();
  };
  if (!LoopRun::IsFollowed(in, sequence.size())) return select_from(0);
  const LoopElements positions = LoopElements::KeysOf(sequence);
  LoopRun run(in, {id, Loop::kOperator, Loop::kNoParameter}, positions, f, {&sequence, 1});
  Value selected = run.goes_on() && run.removed().size() == 0
                       ? Concatenated(run.earlier_result(), select_from(sequence.size() - run.pending().size()))
                       : select_from(0);
  run.Keep(selected);
  return selected;
}

}  // namespace

Value Concatenated(const Value& left, const Value& right) {
  constexpr std::size_t kItemsPerAppend = 32;  // to append one costs as much as to copy so many
  if (right.size() == 0) return left;
  if (left.size() > Value::kBlockMax && right.size() * kItemsPerAppend <= left.size()) {
    Value longer = left;
    for (const Value& item : right.items()) longer = longer.Appended(item);
    return longer;
  }
  ValueBuilder builder(left.size() + right.size());
  for (const Value& item : left.items()) builder.Add(item);
  for (const Value& item : right.items()) builder.Add(item);
  return builder.TakeSequence();
}

Value SequenceArgument(Interpreter& in, NodeId id, Value* f, const char* op) {
  Value value = in.Finite(id, f);
  RequireSequence(in, value, id, op);
  return value;
}

Value EvalSequence(Interpreter& in, NodeId id, const Node& node, Value* f) {
  switch (node.op) {
    case Opcode::kLen: {
      const Value* watched = in.now().reads != nullptr ? in.WatchedSize(node.a, ValueKind::kSequence) : nullptr;
      if (watched != nullptr) return Value::Int(static_cast<std::int64_t>(watched->size()));
      Value scratch;
      const Value& value = in.Ref(node.a, f, scratch);
      if (value.kind() == ValueKind::kString)
        return Value::Int(static_cast<std::int64_t>(value.symbol().text().size()));
      if (!value.is_sequence()) in.Fail(ErrorKind::kType, "Len expects a sequence, found " + ToString(value), id);
      return Value::Int(static_cast<std::int64_t>(value.size()));
    }
    case Opcode::kHead:
    case Opcode::kTail: {
      const bool is_head = node.op == Opcode::kHead;
      const Value value = in.Finite(node.a, f);
      if (!is_head && value.kind() == ValueKind::kString) {  // TLC has the Tail of a string, but not its Head
        if (value.symbol().text().empty()) in.Fail(ErrorKind::kOutsideDomain, "Tail of the empty string", id);
        return Value::String(value.symbol().text().substr(1));
      }
      RequireSequence(in, value, node.a, is_head ? "Head" : "Tail");
      if (value.size() == 0) {
        in.Fail(ErrorKind::kOutsideDomain, std::string(is_head ? "Head" : "Tail") + " of the empty sequence", id);
      }
      return is_head ? value.item(0) : value.Slice(1, value.size() - 1);
    }
    case Opcode::kAppend: {
      const Value value = SequenceArgument(in, node.a, f, "Append");
      return value.Appended(in.Finite(node.b, f));
    }
    case Opcode::kConcat: {
      const Value left = in.Finite(node.a, f);
      const Value right = in.Finite(node.b, f);
      if (left.kind() == ValueKind::kString && right.kind() == ValueKind::kString) {
        return Value::String(left.symbol().text() + right.symbol().text());
      }
      if (!left.is_sequence() || !right.is_sequence()) {
        in.Fail(ErrorKind::kType, "\\o expects two sequences, found " + ToString(left) + " and " + ToString(right), id);
      }
      const CostScope cost(in, id, left.size() + right.size());
      return Concatenated(left, right);
    }
    default: {  // kSelectSeq
      const Value value = SequenceArgument(in, node.a, f, "SelectSeq");
      return SelectItems(in, id, value, f);
    }
  }
}

Value EvalSubSeq(Interpreter& in, NodeId id, const Node& node, Value* f) {
  const Value value = in.Finite(node.a, f);
  const bool is_string = value.kind() == ValueKind::kString;  // TLC takes strings for sequences here
  if (!is_string) RequireSequence(in, value, node.a, "SubSeq");
  const std::size_t length = is_string ? value.symbol().text().size() : value.size();
  const std::int64_t from = in.Int(node.b, f);
  const std::int64_t to = in.Int(node.c, f);
  if (from > to) return is_string ? Value::String("") : Value::Sequence({});
  if (from < 1 || to > static_cast<std::int64_t>(length)) {
    in.Fail(ErrorKind::kOutsideDomain,
            "SubSeq from " + std::to_string(from) + " to " + std::to_string(to) + " of a sequence of length " +
                std::to_string(length),
            id);
  }
  const auto first = static_cast<std::size_t>(from - 1);
  const auto last = static_cast<std::size_t>(to);
  if (first == 0 && last == length) return value;
  return is_string ? Value::String(value.symbol().text().substr(first, last - first)) : value.Slice(first, last - first);
}

}  // namespace kelpie::eval
