#include "checker/refine/explain/abridged_text.h"

#include <algorithm>

#include "checker/refine/verdict.h"
#include "checker/value/environment_text.h"
#include "checker/value/value_order.h"
#include "trace/value/printable.h"

namespace kelpie::refine {

using eval::Value;

namespace {

bool IsListable(const Value& value) { return value.is_set() || value.is_function(); }

std::string CutText(const std::string& text, std::size_t length) {
  const std::size_t bytes_max = std::max(length, kRecordBytesMax);
  return text.size() <= bytes_max ? text : std::string(trace::Utf8Prefix(text, bytes_max)) + "...";
}

// `other`: null, or a value of the same kind, whose equal entries or elements are left out.
std::string ListedText(const Value& value, const Value* other, std::size_t length) {
  if (eval::HoldsEnvironment(value)) return CutText(eval::ToString(value), length);
  const bool is_record = value.is_function() && value.is_record();
  const bool has_keys = value.is_function() && (other != nullptr || !value.is_sequence());
  const bool keeps_all = is_record && value.size() <= kRecordFieldsMax;
  std::string text;
  std::size_t shown_count = 0;
  std::size_t equal_count = 0;
  for (std::size_t i = 0; i < value.size(); ++i) {
    const Value& item = value.item(i);
    const Value* const counterpart = other != nullptr && has_keys ? other->Apply(value.Key(i)) : nullptr;
    if (counterpart != nullptr ? eval::Same(*counterpart, item)
                               : other != nullptr && !has_keys && other->Contains(item)) {
      ++equal_count;
      continue;
    }
    std::string one = !has_keys   ? ""
                      : is_record ? value.Key(i).symbol().text() + " |-> "
                                  : AbridgedText(value.Key(i)) + " :> ";
    one += counterpart != nullptr ? ContrastText(item, *counterpart) : AbridgedText(item, length);
    if (shown_count > 0 && text.size() + one.size() > (keeps_all ? std::max(length, kRecordBytesMax) : length)) {
      equal_count = 0;
      break;
    }
    text.append(shown_count++ == 0 ? "" : has_keys && !is_record ? " @@ " : ", ").append(one);
  }
  if (const std::size_t rest = value.size() - shown_count; rest > 0) {
    const std::string noun = value.is_set() ? " equal element" : keeps_all ? " equal field" : " equal item";
    text += (shown_count > 0 ? ", and " : "") + std::to_string(rest) +
            (equal_count == 0 ? " more" : noun + (rest == 1 ? "" : "s"));
  }
  return value.is_set() ? "{" + text + "}"
         : is_record    ? "[" + text + "]"
         : has_keys     ? "(" + text + ")"
                        : "<<" + text + ">>";
}

}  // namespace

bool HasPartsWithin(const Value& value, std::size_t& left) {
  if (!IsListable(value)) return true;
  if (value.size() > left) return false;
  left -= value.size();
  return std::ranges::all_of(value.items(), [&](const Value& item) { return HasPartsWithin(item, left); });
}

bool FitsIn(const Value& value, std::size_t length) {
  std::size_t left = length;
  return HasPartsWithin(value, left) && eval::ToString(value).size() <= length;
}

std::string AbridgedText(const Value& value, std::size_t length) {
  return IsListable(value) && !FitsIn(value, length) ? ListedText(value, nullptr, length)
                                                     : CutText(eval::ToString(value), length);
}

std::string LoggedText(const trace::Value& value) {
  using Kind = trace::ValueKind;
  if (const std::string scalar = value.is_unknown() ? "?" : ScalarText(value); !scalar.empty())
    return CutText(scalar, 0);
  std::vector<std::string> items;
  for (const trace::Value& element : value.elements()) items.push_back(LoggedText(element));
  for (const auto& [name, field] : value.fields()) items.push_back(name + " |-> " + LoggedText(field));
  for (const auto& [key, entry] : value.entries()) items.push_back(LoggedText(key) + " :> " + LoggedText(entry));
  std::string text;
  std::size_t count = 0;
  for (; count < items.size() && text.size() < (value.kind() == Kind::kRecord ? kRecordBytesMax : 60); ++count)
    text.append(count == 0 ? "" : value.kind() == Kind::kMap ? " @@ " : ", ").append(items[count]);
  if (count < items.size()) text += ", and " + std::to_string(items.size() - count) + " more";
  if (value.kind() == Kind::kSet) return "{" + text + "}";
  return value.kind() == Kind::kSequence || items.empty() ? "<<" + text + ">>"
         : value.kind() == Kind::kRecord                  ? "[" + text + "]"
                                                          : "(" + text + ")";
}

std::string ContrastText(const Value& value, const Value& other) {
  constexpr std::size_t kPlainBytesMax = 60;
  if (!IsListable(value) || value.kind() != other.kind() || FitsIn(value, kPlainBytesMax) || eval::Same(value, other))
    return AbridgedText(value);
  return ListedText(value, &other, 2 * kPlainBytesMax);
}

}  // namespace kelpie::refine
