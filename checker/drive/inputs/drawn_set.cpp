#include "checker/drive/inputs/drawn_set.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <set>
#include <string>
#include <utility>

#include "checker/program/term_writer.h"
#include "checker/value/integer.h"
#include "checker/value/value_order.h"

namespace kelpie::drive {

namespace {

using SetKind = DrawnSet::Kind;

eval::Value Calculate(eval::IntegerOp op, const eval::Value& a, const eval::Value& b) {
  return eval::ComputeInteger(op, a, b).value_or(a);
}

eval::Value Offset(const eval::Value& integer, std::int64_t by) {
  return Calculate(eval::IntegerOp::kAdd, integer, eval::Value::Int(by));
}

eval::Value WidthOf(const DrawnSet& range) {
  return Offset(Calculate(eval::IntegerOp::kSubtract, range.high, range.low), 1);
}

// Values of different types cannot share a set.
eval::Value SetOrFirst(const std::vector<eval::Value>& values) {
  const std::optional<eval::Value> set = eval::MakeSet(values);
  return set ? *set : eval::Value::SetFromSorted({values.front()});
}

bool Fits(const DrawnSet& set, const eval::Value& value) {
  const auto do_items_fit = [&] {
    for (std::size_t i = 0; i < value.size(); ++i) {
      if (!Fits(set.parts[i % set.parts.size()], value.item(i))) return false;
    }
    return true;
  };
  switch (set.kind) {
    case SetKind::kListed: return set.elements.Contains(value);
    case SetKind::kRange:
      return value.is_integer() && eval::CompareIntegers(set.low, value) <= 0 &&
             eval::CompareIntegers(value, set.high) <= 0;
    case SetKind::kStrings: return value.kind() == eval::ValueKind::kString;
    case SetKind::kUnion:
      return std::ranges::any_of(set.parts, [&](const DrawnSet& part) { return Fits(part, value); });
    case SetKind::kSubsets: return value.is_set() && do_items_fit();
    case SetKind::kSequences: return value.is_sequence() && do_items_fit();
    case SetKind::kFunctions: return value.is_function() && eval::Same(value.Domain(), set.elements) && do_items_fit();
  }
  return false;
}

class SetReader {
 public:
  SetReader(program::TermExpander& expander, refine::Stepper& stepper) : expander_(expander), stepper_(stepper) {}

  std::optional<DrawnSet> Read(const program::Term& term) {
    using resolve::Builtin;
    using resolve::ExprKind;
    if (term.form == program::Term::Form::kName) return term.parts.empty() ? std::nullopt : Read(term[0]);
    if (term.Is(Builtin::kInterval)) return ReadInterval(term);
    if (term.Is(Builtin::kSetMinus)) return Read(term[0]);
    if (term.Is(ExprKind::kSetFilter)) return Read(term[1]);
    if (term.Is(Builtin::kUnion2)) return Compose(SetKind::kUnion, term.parts);
    if (term.Is(Builtin::kPowerSet)) return Compose(SetKind::kSubsets, term.parts);
    if (term.Is(Builtin::kSeq)) return Compose(SetKind::kSequences, term.parts);
    if (term.Is(ExprKind::kRecordSet)) return ReadRecords(term);
    if (term.Is(ExprKind::kCross))
      return Compose(SetKind::kFunctions, term.parts, eval::Value::Sequence(eval::State(term.parts.size())).Domain());
    if (term.Is(ExprKind::kFunctionSet)) {
      const eval::Value domain = Evaluate(term[0]);
      return domain.is_set() ? Compose(SetKind::kFunctions, {&term[1]}, domain) : std::nullopt;
    }
    std::optional<Builtin> builtin = term.Is(ExprKind::kBuiltin) ? std::optional(term.expr->builtin) : std::nullopt;
    if (const resolve::Replacement* const replacement = ReplacementOf(*term.expr)) {
      if (replacement->definition) return Read(expander_.Expand(stepper_.program().Body(*replacement->definition)));
      builtin = replacement->builtin;
    }
    if (builtin == Builtin::kNat) return DrawnSet{.low = eval::Value::Int(0), .size = HUGE_VAL, .is_large = true};
    if (builtin == Builtin::kIntSet) return DrawnSet{.size = HUGE_VAL, .is_large = true};
    if (builtin == Builtin::kStringSet) return DrawnSet{.kind = SetKind::kStrings, .size = HUGE_VAL, .is_large = true};
    const eval::Value listed = is_inner_ ? Evaluate(term) : eval::Value();
    if (!listed.is_set() || listed.size() == 0) return std::nullopt;
    return DrawnSet{.kind = SetKind::kListed, .elements = listed, .size = static_cast<double>(listed.size())};
  }

 private:
  // The model's replacements may form a cycle, so only some are followed.
  const resolve::Replacement* ReplacementOf(const resolve::Expr& e) {
    if (e.kind != resolve::ExprKind::kConstant || !e.operands.empty() ||
        stepper_.constants().contains(e.constant.index))
      return nullptr;
    const resolve::Replacement* const given = stepper_.program().Replaces(e.constant);
    return given != nullptr && ++replaced_count_ < program::TermExpander::kDepthMax ? given : nullptr;
  }

  // Unset: the term is no constant, or has no value.
  eval::Value Evaluate(const program::Term& term) {
    if (term.level > resolve::Level::kConstant || !term.free.empty()) return eval::Value::Unset();
    const auto or_unset = [](const eval::Result<eval::Value>& value) {
      return value.ok() ? value.value() : eval::Value::Unset();
    };
    if (term.scope == nullptr || (term.form == program::Term::Form::kPlain && term.parts.empty()))
      return or_unset(stepper_.evaluator().Evaluate(term.id));
    program::ExprEditor editor(stepper_.program());
    program::TermWriter writer(editor, [&](program::NameId) { return editor.Add({.kind = resolve::ExprKind::kBool}); });
    const resolve::ExprId written = writer.Write(term);
    return or_unset(
        eval::Evaluator(editor.program(), stepper_.constants(), stepper_.evaluator().options()).Evaluate(written));
  }

  std::optional<DrawnSet> ReadInterval(const program::Term& term) {
    DrawnSet range{.low = Evaluate(term[0]), .high = Evaluate(term[1])};
    if (!range.low.is_integer() || !range.high.is_integer() || eval::SignOf(WidthOf(range)) <= 0) return std::nullopt;
    range.size = static_cast<double>(WidthOf(range).is_int() ? WidthOf(range).as_int() : INT64_MAX);
    range.is_large = range.size > DrawnSet::kListedRangeMax;
    return range;
  }

  std::optional<DrawnSet> ReadRecords(const program::Term& term) {
    std::map<eval::Value, const program::Term*, eval::ValueLess> by_field;
    for (std::size_t i = 0; i < term.parts.size(); ++i) by_field[eval::Value::String(term.expr->fields[i])] = &term[i];
    std::vector<eval::Value> fields;
    std::vector<const program::Term*> parts;
    for (const auto& [field, part] : by_field) {
      fields.push_back(field);
      parts.push_back(part);
    }
    return Compose(SetKind::kFunctions, parts, eval::Value::SetFromSorted(std::move(fields)));
  }

  std::optional<DrawnSet> Compose(SetKind kind, const std::vector<const program::Term*>& parts,
                                  eval::Value domain = {}) {
    is_inner_ = true;
    DrawnSet set{.kind = kind, .elements = std::move(domain), .size = kind == SetKind::kUnion ? 0.0 : 1.0};
    for (const program::Term* const term : parts) {
      std::optional<DrawnSet> part = Read(*term);
      if (!part) return std::nullopt;
      set.size = kind == SetKind::kUnion ? set.size + part->size : set.size * part->size;
      set.is_large = set.is_large || part->is_large;
      set.parts.push_back(std::move(*part));
    }
    if (kind == SetKind::kFunctions && parts.size() == 1) set.size = std::pow(set.size, set.elements.size());
    if (kind == SetKind::kSubsets) set.size = std::exp2(set.size);
    if (kind == SetKind::kSequences) set.size = HUGE_VAL;
    set.is_large = set.is_large || set.size > DrawnSet::kListedProductMax;
    return set;
  }

  program::TermExpander& expander_;
  refine::Stepper& stepper_;
  bool is_inner_ = false;  // a listed set matters only as a part of another
  std::size_t replaced_count_ = 0;
};

}  // namespace

std::optional<DrawnSet> ReadDrawnSet(const program::Term& set, program::TermExpander& expander,
                                     refine::Stepper& stepper) {
  return SetReader(expander, stepper).Read(set);
}

ValueDrawer::ValueDrawer(eval::Evaluator& evaluator, std::uint64_t seed) : random_(~seed) {
  std::set<eval::Value, eval::ValueLess> known;
  for (const resolve::Expr& e : evaluator.program().spec->exprs) {
    if (e.kind == resolve::ExprKind::kInt) known.insert(eval::Value::Int(e.integer));
    if (e.kind == resolve::ExprKind::kString) known.insert(eval::Value::String(e.text));
  }
  for (const auto& [constant, replacement] : evaluator.program().model->constants) {
    if (!replacement.term) continue;
    if (const eval::Result<eval::Value> value = evaluator.ConstantValue(constant); value.ok())
      known.insert(value.value());
  }
  constants_.assign(known.begin(), known.end());
}

std::optional<eval::Value> ValueDrawer::PickPart(const DrawnSet& set, const std::vector<eval::Value>& values) {
  constexpr int kTriesMax = 4;
  for (int i = 0; i < kTriesMax && !values.empty(); ++i) {
    eval::Value part = values[random_.Below(values.size())];
    while (!Fits(set, part) && (part.is_set() || part.is_function()) && part.size() > 0) {
      const std::size_t index = random_.Below(part.size());
      part = part.is_function() && random_.Below(2) == 0 ? part.Key(index) : part.item(index);
    }
    if (Fits(set, part)) return part;
  }
  return std::nullopt;
}

eval::Value ValueDrawer::DrawInteger(const DrawnSet& range, const eval::State& state) {
  using eval::Value;
  constexpr std::array kWordBits = {7U, 8U, 15U, 16U, 31U, 32U, 53U, 63U, 64U};
  constexpr int kTriesMax = 8;
  const auto below = [this](std::uint64_t count) { return static_cast<std::int64_t>(random_.Below(count)); };
  const auto power = [](std::int64_t bits) {
    return Calculate(eval::IntegerOp::kPower, Value::Int(2), Value::Int(bits));
  };
  for (int i = 0; i < kTriesMax; ++i) {
    Value near;
    switch (random_.Below(8)) {
      case 0: near = random_.Below(2) == 0 ? range.low : range.high; break;
      case 1: near = PickPart(range, constants_).value_or(range.low); break;
      case 2: near = PickPart(range, state).value_or(range.high); break;
      case 3: near = Value::Int(below(8)); break;
      case 4: near = power(kWordBits[random_.Below(kWordBits.size())]); break;
      case 5: near = power(below(63)); break;
      case 6: near = Value::Int(below(std::uint64_t{1} << random_.Below(63))); break;
      default:
        return Calculate(eval::IntegerOp::kAdd, range.low,
                         Calculate(eval::IntegerOp::kModulo, Value::Int(below(INT64_MAX)), WidthOf(range)));
    }
    if (eval::SignOf(range.low) < 0 && random_.Below(3) == 0)
      near = Calculate(eval::IntegerOp::kSubtract, Value::Int(0), near);
    near = Offset(near, below(2) - below(2));
    if (Fits(range, near)) return near;
  }
  return range.low;
}

eval::Value ValueDrawer::DrawString(const DrawnSet& strings) {
  constexpr std::array kPieces = {"a", "b", "c", "A",  "0",  "1",  " ", ".", "/",
                                  "-", "%", "'", "\"", "\\", "\n", "é", "😀"};
  constexpr std::size_t kLetterCount = 3;
  constexpr std::size_t kLongLength = 300;
  if (const auto known = random_.Below(6) == 0 ? PickPart(strings, constants_) : std::nullopt) return *known;
  const std::size_t piece_count = random_.Below(2) == 0 ? kLetterCount : kPieces.size();
  std::string text;
  for (std::size_t left = random_.Below(random_.Below(16) == 0 ? kLongLength : 5); left > 0; --left)
    text += kPieces[random_.Below(piece_count)];
  return eval::Value::String(text);
}

eval::Value ValueDrawer::Draw(const DrawnSet& set, const eval::State& state) {
  if (const auto known = set.is_large && random_.Below(3) == 0 ? PickPart(set, state) : std::nullopt) return *known;
  switch (set.kind) {
    case SetKind::kListed: return set.elements.item(random_.Below(set.elements.size()));
    case SetKind::kRange: return DrawInteger(set, state);
    case SetKind::kStrings: return DrawString(set);
    case SetKind::kUnion: return Draw(set.parts[random_.Below(set.parts.size())], state);
    default: break;
  }
  constexpr std::size_t kItemsMax = 20;
  const bool is_function = set.kind == SetKind::kFunctions;
  std::vector<eval::Value> items(is_function ? set.elements.size()
                                             : random_.Below(random_.Below(8) == 0 ? kItemsMax + 1 : 4));
  for (std::size_t i = 0; i < items.size(); ++i) items[i] = Draw(set.parts[i % set.parts.size()], state);
  if (is_function) return eval::Value::Function(set.elements, std::move(items));
  return set.kind == SetKind::kSubsets ? SetOrFirst(items) : eval::Value::Sequence(std::move(items));
}

eval::Value ValueDrawer::DrawPool(const DrawnSet& set, std::size_t count, const eval::State& state) {
  constexpr std::size_t kDrawsMax = 24;
  const bool is_whole = set.kind == SetKind::kRange && set.size <= static_cast<double>(count);
  std::vector<eval::Value> values(is_whole ? static_cast<std::size_t>(set.size) : std::min(count, kDrawsMax));
  for (std::size_t i = 0; i < values.size(); ++i)
    values[i] = is_whole ? Offset(set.low, static_cast<std::int64_t>(i)) : Draw(set, state);
  return SetOrFirst(values);
}

}  // namespace kelpie::drive
