#include "checker/observe/mapping/line_choices.h"

#include <algorithm>
#include <charconv>
#include <string_view>

#include "trace/value/text.h"

namespace kelpie::observe {

namespace {

constexpr std::string_view kPunctuation = ".,:;!?";

// Without the blanks at its ends; or else without the punctuation at its end, and without a fraction of zeros.
std::string_view StemOf(std::string_view text) {
  if (text.starts_with(' ') || text.ends_with(' ')) return trace::Trimmed(text, " ");
  text = text.substr(0, text.find_last_not_of(kPunctuation) + 1);
  const std::size_t point = text.find_first_not_of("-0123456789");
  const bool is_whole = point > 0 && point < text.size() && text[point] == '.' && text.find_last_not_of('0') == point;
  return is_whole ? text.substr(0, point) : text;
}

}  // namespace

bool HasPlainSpelling(const trace::Value& value, bool is_of_text) {
  if (value.kind() != trace::ValueKind::kString) return false;
  const std::string& text = value.text();
  if (HasOuterBlank(text)) return !StemOf(text).empty();
  const bool may_have = value.is_whole_float() ||
                        (is_of_text && !text.empty() && kPunctuation.find(text.back()) != std::string_view::npos);
  return may_have && text.find(' ') == std::string::npos && !StemOf(text).empty() && StemOf(text) != text;
}

trace::Value PlainSpelling(const std::string& text) {
  const std::string stem(StemOf(text));
  std::int64_t number = 0;
  std::from_chars(stem.data(), stem.data() + stem.size(), number);
  return std::to_string(number) == stem ? trace::Value::Int(number) : trace::Value::String(stem);
}

std::optional<trace::Event> Respell(const trace::Event& line, const std::set<Spelling>& spellings) {
  std::optional<trace::Event> other;
  for (std::size_t i = 0; line.claims.size() == 1 && i < line.claims[0].args.named.size(); ++i) {
    const auto& [name, value] = line.claims[0].args.named[i];
    if (!HasPlainSpelling(value, true) || !spellings.contains({name, value.text()})) continue;
    if (!other) other = line;
    other->claims[0].args.named[i].second = PlainSpelling(value.text());
  }
  return other;
}

}  // namespace kelpie::observe
