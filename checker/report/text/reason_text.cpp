#include "checker/report/text/reason_text.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <span>
#include <sstream>
#include <utility>

#include "checker/refine/explain/abridged_text.h"
#include "checker/refine/explain/clause.h"
#include "checker/refine/explain/collection_blame.h"
#include "checker/refine/explain/part_values.h"
#include "checker/report/part_name.h"
#include "checker/report/value_phrases.h"
#include "checker/value/value_order.h"
#include "tla/resolve/expr_parts.h"
#include "trace/value/printable.h"

namespace kelpie::report {

namespace {

// The rest of the formula keeps its columns.
std::string WithoutComments(std::string_view formula) {
  std::string out;
  bool is_in_string = false;
  int comment_depth = 0;
  for (std::size_t i = 0; i < formula.size(); ++i) {
    const std::string_view pair = is_in_string ? "" : formula.substr(i, 2);
    if (pair == "(*" || (pair == "*)" && comment_depth > 0)) {
      comment_depth += formula[i++] == '(' ? 1 : -1;
      out += "  ";
    } else if (comment_depth == 0 && pair == "\\*") {
      i = std::min(formula.find('\n', i), formula.size()) - 1;
    } else if (comment_depth == 0) {
      is_in_string = is_in_string != (formula[i] == '"');
      if (is_in_string && formula[i] == '\\' && i + 1 < formula.size()) out += formula[i++];
      out += formula[i];
    } else {
      out += formula[i] == '\n' ? '\n' : ' ';
    }
  }
  return out;
}

class ReasonWriter {
 public:
  using Cause = eval::ConjunctValue::Cause;
  using Part = eval::ConjunctValue::Part;

  // `formulas`: the false one, and then its causes.
  ReasonWriter(std::vector<Cause> formulas, const refine::Explanation& explanation, const CheckCase& c,
               WrittenElements& written)
      : formulas_(std::move(formulas)), explanation_(explanation), c_(c), written_(written) {
    for (const auto& [name, value] :
         explanation.nearest_action.empty() ? explanation.claimed_arguments : explanation.arguments) {
      if (!refine::FitsIn(value, kShortBytesMax)) names_.emplace(value, name);
    }
  }

  std::string Write() {
    for (std::size_t i = 0; i < formulas_.size(); ++i) {
      if (IsNeedlessCondition(i) || IsNeedlessRecursion(i)) {
        i = EndOf(i) - 1;
        continue;
      }
      if (NeedsLine(i)) WriteFormula(i);
      if (formulas_[i].role == Cause::Role::kPremise) {
        WritePremise(i);
        i = EndOf(i) - 1;
      } else {
        WriteValues(i);
      }
    }
    WriteUnplaced();
    return std::move(out_);
  }

 private:
  static constexpr std::size_t kShortBytesMax = 40;
  static constexpr std::size_t kValueBytes = 120;

  static std::string LocationOf(const Part& part) { return observe::PathText(part.variable, part.path); }
  static bool IsWithinLocation(const std::string& inner, const std::string& outer) {
    return !outer.empty() && (inner == outer || inner.starts_with(outer + ".") || inner.starts_with(outer + "["));
  }
  static bool IsCondition(const Cause& cause) {
    return cause.role != Cause::Role::kReason && cause.role != Cause::Role::kOperand;
  }

  // A formula of a mapping has no expression.
  [[nodiscard]] resolve::ExprKind KindOf(const Cause& cause) const {
    return cause.expr.is_valid() ? c_.program->expr(cause.expr).kind : resolve::ExprKind::kApply;
  }

  // The index after the last cause that belongs to this formula.
  [[nodiscard]] std::size_t EndOf(std::size_t index) const {
    const int depth = formulas_[index].depth + (formulas_[index].role == Cause::Role::kReason ? 0 : 1);
    for (++index; index < formulas_.size() && formulas_[index].depth >= depth;) ++index;
    return index;
  }
  [[nodiscard]] bool IsLeaf(std::size_t index) const {
    return EndOf(index) == index + 1 || IsCondition(formulas_[index + 1]);
  }

  // A condition is left out if it is repeated, if it only walks towards an element that is shown, or if it only finds
  // the key of an entry that is shown.
  [[nodiscard]] bool IsNeedlessCondition(std::size_t index) const {
    const Cause& condition = formulas_[index];
    if (!IsCondition(condition) || condition.role == Cause::Role::kBinding) return false;
    const auto repeats_it = [&](const Cause& other) {
      return other.span == condition.span &&
             std::ranges::equal(other.parts, condition.parts, eval::ValueSame(), &Part::value, &Part::value);
    };
    if (std::ranges::any_of(std::span(formulas_).first(index), repeats_it)) return true;
    const auto reads_state = [](const Cause& one) {
      return std::ranges::any_of(one.parts, [](const Part& part) { return !part.variable.empty(); });
    };
    if (!explanation_.elements.empty() &&
        std::ranges::none_of(std::span(formulas_).first(EndOf(index)).subspan(index), reads_state))
      return true;
    // An operator may have the function under the name of a parameter.
    const auto is_function = [&](const Part& part) {
      const auto is_it = [&](const Part& path) { return eval::Same(path.value, part.value) && HasShownEntry(path); };
      return std::ranges::any_of(formulas_, [&](const Cause& one) { return std::ranges::any_of(one.parts, is_it); });
    };
    const auto is_function_or_name = [&](const Part& part) { return is_function(part) || part.variable.empty(); };
    return condition.is_true && IsLeaf(index) && std::ranges::any_of(condition.parts, is_function) &&
           std::ranges::all_of(condition.parts, is_function_or_name);
  }

  [[nodiscard]] bool IsNeedlessRecursion(std::size_t index) const {
    const auto is_same = [&](const Cause& one) { return one.span == formulas_[index].span && one.depth == 0; };
    return index > 0 && formulas_[index].depth == 0 && !explanation_.elements.empty() &&
           std::ranges::count_if(formulas_, is_same) > 2;
  }

  // The body of a false \E, for one binding.
  [[nodiscard]] bool IsNearestBinding(std::size_t index) const {
    return formulas_[index].role == Cause::Role::kOperand &&
           KindOf(formulas_[index - 1]) == resolve::ExprKind::kExists &&
           refine::IsWithin(formulas_[index].span, formulas_[index - 1].span);
  }

  [[nodiscard]] bool HasShownEntry(const Part& whole) const {
    const std::string location = LocationOf(whole);
    const auto is_entry = [&](const Part& part) {
      return part.path.size() > whole.path.size() && IsWithinLocation(LocationOf(part), location);
    };
    return std::ranges::any_of(formulas_, [&](const Cause& one) { return std::ranges::any_of(one.parts, is_entry); });
  }

  [[nodiscard]] bool HasLastHeld(std::size_t index) const {
    return explanation_.last_held && !has_written_last_held_ &&
           explanation_.last_held->formula == formulas_[index].span;
  }

  // A formula on the way inwards gets no line if the line before has its text, or if it is long.
  [[nodiscard]] bool NeedsLine(std::size_t index) const {
    const Cause& cause = formulas_[index];
    if (index == 0 || cause.role != Cause::Role::kReason || IsLeaf(index) || HasLastHeld(index)) return true;
    // The branch and the condition of a choice have their own lines.
    if (KindOf(cause) == resolve::ExprKind::kIf || KindOf(cause) == resolve::ExprKind::kCase) return false;
    // An application tells where the body on the next line comes from.
    const bool is_applied = !refine::IsWithin(formulas_[index + 1].span, cause.span);
    return (is_applied || !refine::IsWithin(cause.span, last_written_)) &&
           FormulaText(cause.span, c_).size() <= 2 * kValueBytes;
  }

  void WriteFormula(std::size_t index) {
    const Cause& cause = formulas_[index];
    indent_ = 8 + std::min(2 * cause.depth, 8);
    last_written_ = cause.span;
    if (IsNearestBinding(index) && !IsLeaf(index)) {
      out_ += std::string(indent_ - 2, ' ') + "the nearest binding fails\n";
      return;
    }
    std::string text = AlignedText(cause.span, c_);
    if (cause.role == Cause::Role::kBinding) {
      text = "\\E";
      for (const resolve::Bound& bound : c_.program->expr(cause.expr).bounds)
        text += (text == "\\E" ? " " : ", ") + FormulaText(bound.span, c_);
    }
    out_ += FormulaLines(index == 0 ? "  > " : std::string(indent_ - 2, ' ') + CauseLead(cause) + " ", text,
                         Pad(cause.is_true ? "TRUE" : "FALSE", 7) + PlaceText(*c_.sources, cause.span));
    if (!HasLastHeld(index)) return;
    has_written_last_held_ = true;
    for (const std::string& line : LastHeldLines(explanation_, c_)) WriteLine(line);
  }

  // Whether a part of a formula that has inner formulas adds anything to those.
  [[nodiscard]] bool IsOwnPart(std::size_t index, const Part& part) const {
    for (std::size_t i = index + 1; i < EndOf(index); ++i) {
      if (formulas_[i].role == Cause::Role::kPremise && part.variable.empty()) break;
      const auto is_same = [&](const Part& other) {
        return PartName(other, c_) == PartName(part, c_) && eval::Same(other.value, part.value);
      };
      if (std::ranges::any_of(formulas_[i].parts, is_same) && !IsNeedlessCondition(i)) return false;
    }
    const Cause& cause = formulas_[index];
    const Cause& inner = formulas_[index + 1];
    if (IsNearestBinding(index)) return part.is_local;
    const resolve::ExprKind kind = KindOf(cause);
    const bool has_other_branches = kind == resolve::ExprKind::kAnd || kind == resolve::ExprKind::kIf ||
                                    kind == resolve::ExprKind::kCase || kind == resolve::ExprKind::kLet;
    if (has_other_branches && refine::IsWithin(inner.span, cause.span) && !refine::IsWithin(part.span, inner.span))
      return false;
    if (!part.variable.empty()) return !HasShownEntry(part);
    return part.is_local || (part.value.is_scalar() && !part.value.is_bool());
  }

  // WriteDifference shows what matters of such a set.
  [[nodiscard]] bool IsComputedSide(const Cause& cause, const Part& part) const {
    using Kind = resolve::ExprKind;
    constexpr std::array kComputed = {Kind::kBuiltin, Kind::kSetFilter, Kind::kSetMap, Kind::kSetEnumeration,
                                      Kind::kRecordSet};
    return cause.expr.is_valid() && part.value.is_set() &&
           std::ranges::any_of(c_.program->expr(cause.expr).operands, [&](resolve::ExprId side) {
             return c_.program->expr(side).span == part.span &&
                    std::ranges::count(kComputed, c_.program->expr(side).kind) > 0;
           });
  }

  void WriteValues(std::size_t index) {
    const Cause& cause = formulas_[index];
    const bool is_leaf = IsLeaf(index);
    for (const refine::BlamedElement& element : explanation_.elements) {
      const auto reads_it = [&](const Part& part) { return IsWithinLocation(element.location, LocationOf(part)); };
      // The set of a quantifier comes after the values of its body, unless it is blamed first.
      const bool is_first =
          !explanation_.written_by.empty() && explanation_.written_by.front().location == element.location;
      const auto is_own = [&](const Part& part) {
        return reads_it(part) && (is_leaf || (is_first && IsOwnPart(index, part)));
      };
      if (std::ranges::any_of(cause.parts, is_own)) WriteElement(element);
    }
    for (const Part& part : cause.parts) {
      if ((part.span == cause.span && part.variable.empty()) || IsComputedSide(cause, part)) continue;
      const auto is_its_field = [&](const Part& other) {
        return PartName(other, c_).starts_with(PartName(part, c_) + ".");
      };
      if (part.variable.empty() && !part.is_local && !refine::FitsIn(part.value, kValueBytes) &&
          std::ranges::any_of(cause.parts, is_its_field))
        continue;
      if (is_leaf || IsOwnPart(index, part)) WritePart(part, index > 0 && !cause.expr.is_valid());
    }
    if (is_leaf && !cause.is_true && !explanation_.mismatch && !explanation_.formula) WriteDifference(cause);
  }

  // Of a true premise, only the state that it reads.
  void WritePremise(std::size_t index) {
    for (std::size_t i = index; i < EndOf(index); ++i) {
      for (Part part : formulas_[i].parts) {
        part.is_indirect = true;
        if (!part.variable.empty() && IsLeaf(i)) WritePart(part, false);
      }
    }
  }

  void WriteElement(const refine::BlamedElement& element) {
    if (!written_.insert(&element).second) return;
    const std::string value = ShownText(element.value, kValueBytes);
    std::string subject = value;
    if (const auto known = names_.find(element.value); known != names_.end()) {
      subject = known->second;
    } else if (const Part* const name = value.size() > kShortBytesMax ? NameOf(element.value) : nullptr) {
      subject = (names_[element.value] = PartName(*name, c_)) + " = " + value;
    }
    WriteLine(subject + ElementPredicate(element, c_.result.failed_at));
    const eval::Value* const set = element.is_present || explanation_.before.empty()
                                       ? nullptr
                                       : observe::ValueAt(refine::StateOf(explanation_), element.path);
    if (set == nullptr || element.origin == refine::BlamedElement::Origin::kEvent) return;
    if (const std::string nearest = NearestElementText(*set, element.value); !nearest.empty())
      WriteLine("  the nearest element is " + nearest);
  }

  [[nodiscard]] const Part* NameOf(const eval::Value& value) const {
    for (const Cause& cause : formulas_) {
      for (const Part& part : cause.parts) {
        if (part.is_local && eval::Same(part.value, value)) return &part;
      }
    }
    return nullptr;
  }

  void WritePart(const Part& part, bool names_place) {
    const std::string name = PartName(part, c_);
    const std::string location = LocationOf(part);
    const auto writer = std::ranges::find(explanation_.written_by, location, &refine::Writer::location);
    const bool has_writer = !part.is_primed && writer != explanation_.written_by.end() && !writer->is_of_element &&
                            !blamed_.contains(location);
    const bool is_long = !refine::FitsIn(part.value, kValueBytes);
    if (is_long && !has_writer && HasShownEntry(part)) return;
    std::string value = RelevantText(part.value, location, explanation_);
    if (value == name || std::exchange(shown_[name], value + location) == value + location) return;
    if (value.size() > kShortBytesMax && refine::FitsIn(part.value, refine::kRecordBytesMax)) {
      const auto [known, is_new] = names_.emplace(part.value, name);
      if (!is_new && (known->second == name || part.is_indirect) && !has_writer) return;
      if (!is_new && !is_long && !has_writer) value = "the same as " + known->second;
    }
    std::string line = Pad(trace::PrintableLine(name), 36 - indent_) + " = " + value;
    // The keys in the path tell which of many entries it is.
    const std::string place = names_place || IsInLongVariable(part) ? PlaceName(part, c_) : "";
    if (!place.empty()) line += "   that is " + trace::PrintableLine(place);
    // The last change of a collection is named only for want of a better event.
    const auto& held = explanation_.last_held;
    const bool has_better =
        is_long ? held || !explanation_.elements.empty() : held && held->kind == refine::LastHeld::Kind::kUntilEvent;
    if (has_writer && !(has_better && writer->container == location) && blamed_.insert(location).second)
      line += "   " + SetByText(*writer, c_);
    WriteLine(line);
  }

  [[nodiscard]] bool IsInLongVariable(const Part& part) const {
    const auto is_around = [&](const Part& whole) {
      return whole.path.size() < part.path.size() && IsWithinLocation(LocationOf(part), LocationOf(whole)) &&
             !refine::FitsIn(whole.value, kValueBytes);
    };
    return std::ranges::any_of(formulas_, [&](const Cause& one) { return std::ranges::any_of(one.parts, is_around); });
  }

  // Of a false comparison of two sets or two long values.
  void WriteDifference(const Cause& cause) {
    const resolve::ResolvedSpec& spec = *c_.program->spec;
    const auto e = std::ranges::find(spec.exprs, cause.span, &resolve::Expr::span);
    if (e == spec.exprs.end() || std::ranges::any_of(explanation_.elements, &refine::BlamedElement::is_present)) return;
    const bool is_equation = resolve::IsBuiltin(*e, resolve::Builtin::kEqual);
    if (!is_equation && !resolve::IsBuiltin(*e, resolve::Builtin::kSubsetEq)) return;
    const std::optional<eval::Value> left = refine::ValueAmong(cause.parts, spec, e->operands[0]);
    const std::optional<eval::Value> right = refine::ValueAmong(cause.parts, spec, e->operands[1]);
    if (!left || !right) return;
    if (left->is_set() && right->is_set()) {
      std::array<std::vector<eval::Value>, 2> alone;
      left->ForEachDifference(*right, [&](const eval::Value& element, bool is_left) {
        if (is_left || is_equation) alone.at(is_left ? 0 : 1).push_back(element);
        return true;
      });
      for (std::size_t i = 0; i < 2 && alone[0].size() + alone[1].size() > explanation_.elements.size(); ++i) {
        if (alone.at(i).empty()) continue;
        WriteLine((i == 0 ? "only the left side has " : "only the right side has ") +
                  ShownText(eval::Value::SetFromSorted(alone.at(i)), kValueBytes));
      }
      return;
    }
    if (refine::ContrastText(*left, *right) == refine::AbridgedText(*left)) return;
    WriteLine("the left side is  " + trace::PrintableLine(refine::ContrastText(*left, *right)));
    WriteLine("the right side is " + trace::PrintableLine(refine::ContrastText(*right, *left)));
  }

  void WriteUnplaced() {
    indent_ = 8;
    // No part names the entry that an EXCEPT reads as @.
    for (const refine::Writer& writer : explanation_.written_by) {
      const auto is_it = [&](const Part& part) { return !part.is_primed && LocationOf(part) == writer.location; };
      const auto holds_it = [&](const Part& part) { return IsWithinLocation(writer.location, LocationOf(part)); };
      const auto reads_it = [&](const auto& one) { return std::ranges::any_of(one.parts, is_it); };
      if (!explanation_.mismatch && !writer.is_of_element && std::ranges::none_of(formulas_, reads_it) &&
          std::ranges::none_of(explanation_.conjuncts, reads_it) && std::ranges::any_of(formulas_[0].parts, holds_it))
        WriteLine(trace::PrintableLine(writer.location) + ": " + SetByText(writer, c_));
    }
    for (const refine::BlamedElement& element : explanation_.elements) {
      if (!explanation_.mismatch || explanation_.mismatch->path.slot != element.path.slot) WriteElement(element);
    }
    if (std::ranges::any_of(explanation_.elements, &refine::BlamedElement::is_one_of_many))
      WriteLine("further elements are at fault in the same way");
  }

  void WriteLine(const std::string& text) { out_ += std::string(indent_, ' ') + text + "\n"; }

  std::vector<Cause> formulas_;
  const refine::Explanation& explanation_;
  const CheckCase& c_;
  std::string out_;
  std::size_t indent_ = 0;
  tla::Span last_written_;
  bool has_written_last_held_ = false;
  std::map<std::string, std::string> shown_;  // by name: its last value. Inside an operator it may have another one.
  std::map<eval::Value, std::string, eval::ValueLess> names_;  // by a long value that is shown: its name
  std::set<std::string> blamed_;                               // the paths whose writers are shown
  WrittenElements& written_;
};

}  // namespace

std::string FormulaText(const tla::Span& span, const CheckCase& c) {
  return trace::PrintableLine(OneLine(WithoutComments(c.sources->TextOf(span))));
}

std::string AlignedText(const tla::Span& span, const CheckCase& c) {
  std::istringstream text(std::string(span.column > 0 ? span.column - 1 : 0, ' ') +
                          WithoutComments(c.sources->TextOf(span)));
  std::vector<std::string> lines;
  std::size_t margin = SIZE_MAX;
  for (std::string line; std::getline(text, line);) {
    std::ranges::replace(line, '\t', ' ');
    line.erase(line.find_last_not_of(" \r") + 1);
    margin = std::min(margin, line.find_first_not_of(' '));
    if (!line.empty()) lines.push_back(std::move(line));
  }
  // A list is a bullet that stands right below an equal one.
  bool has_list = false;
  std::string out;
  for (const std::string& line : lines) {
    const std::size_t column = line.find_first_not_of(' ');
    const std::string bullet = line.substr(column, 2);
    const auto has_bullet = [&](const std::string& other) { return other.find(bullet, column) == column; };
    has_list = has_list || ((bullet == "/\\" || bullet == "\\/") && std::ranges::count_if(lines, has_bullet) > 1);
    out += (out.empty() ? "" : "\n") + trace::PrintableLine(line.substr(margin));
  }
  return has_list ? out : FormulaText(span, c);
}

std::string FormulaLines(const std::string& lead, const std::string& formula, const std::string& end) {
  constexpr std::size_t kEndColumn = 70;
  constexpr std::size_t kWidth = 130;
  std::string out;
  std::string line = lead + formula;
  for (std::size_t at = line.find('\n'); at != std::string::npos; at = line.find('\n')) {
    out.append(line, 0, at + 1);
    line.replace(0, at + 1, lead.size(), ' ');
  }
  for (const bool is_aligned = !out.empty(); !is_aligned && line.size() > kWidth;) {
    const std::size_t blank = line.rfind(' ', kWidth);
    if (blank <= lead.size() + 2) break;
    out.append(line, 0, blank).append("\n");
    line.replace(0, blank + 1, lead.size() + 2, ' ');
  }
  return out + Pad(line + "  ", kEndColumn) + end + "\n";
}

std::string ReasonText(const eval::ConjunctValue::Cause& formula, const std::vector<eval::ConjunctValue::Cause>& causes,
                       const refine::Explanation& explanation, const CheckCase& c, WrittenElements& written) {
  std::vector<eval::ConjunctValue::Cause> formulas = {formula};
  formulas.insert(formulas.end(), causes.begin(), causes.end());
  return ReasonWriter(std::move(formulas), explanation, c, written).Write();
}

}  // namespace kelpie::report
