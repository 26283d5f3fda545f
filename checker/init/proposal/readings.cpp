#include "checker/init/proposal/readings.h"

#include <algorithm>

#include "checker/init/proposal/names.h"
#include "trace/value/text.h"

namespace kelpie::init {

namespace {

constexpr std::size_t kTableRowsMax = 20;

std::string Applied(const std::string& name, const std::string& argument) {
  return name.empty() ? argument : name + "(" + argument + ")";
}

std::string LastWordOf(std::string_view text) {
  while (!text.empty() && !IsWordCharacter(text.back())) text.remove_suffix(1);
  std::size_t begin = text.size();
  while (begin > 0 && IsWordCharacter(text[begin - 1])) --begin;
  return std::string(text.substr(begin));
}

// `body` has $ for the parameter.
Reading Defined(const resolve::ResolvedSpec& spec, const std::string& name, std::string body) {
  const std::string parameter = FreshName(spec, "logged");
  for (std::size_t at = 0; (at = body.find("($", at)) != std::string::npos;) body.replace(at + 1, 1, parameter);
  return {FreshName(spec, name), "", Applied(FreshName(spec, name), parameter) + " == " + body + "\n"};
}

}  // namespace

std::string Reading::FieldText(const std::string& field) const { return Applied(of_field, field); }
std::string Reading::StateText(const std::string& state) const { return Applied(of_state, state); }

Readings::Readings(const Inputs& inputs)
    : spec_(inputs.spec()), words_(WordsOfSpec(inputs.program())), nothing_(NameOfNothing(spec_)) {}

const std::vector<Reading>& Readings::Of(const Column& column, Type type) const {
  const auto [entry, is_new] = cache_.try_emplace({&column, type});
  if (is_new) entry->second = OfValues(column, type);
  return entry->second;
}

std::vector<Reading> Readings::OfValues(const Column& column, Type type) const {
  using trace::ValueKind;
  using enum Type;
  if (column.HasOnly(ValueKind::kString)) return OfText(column, type);
  const bool is_integer = column.HasOnly(ValueKind::kInt);
  if (is_integer && type == kSet) return {{"", "Cardinality"}};
  if (is_integer && type == kSequence) return {{"", "Len"}};
  // Init may write an empty function as <<>>.
  const bool fits = is_integer                           ? type == kInteger
                    : column.HasOnly(ValueKind::kBool)   ? type == kBoolean
                    : column.HasOnly(ValueKind::kRecord) ? type == kRecord || type == kSequence
                    : column.DistinctScalars().empty()   ? type == kSet || type == kSequence || type == kRecord
                                                         : true;
  return fits || type == kUnknown ? std::vector<Reading>(1) : std::vector<Reading>();
}

std::vector<Reading> Readings::OfText(const Column& column, Type type) const {
  using enum Type;
  std::set<std::string> texts;
  for (const auto& [line, value] : column.values) texts.insert(value.text());
  const auto all = [&](const auto& predicate) { return std::ranges::all_of(texts, predicate); };
  const auto may_be = [&](Type wanted) { return type == wanted || type == kUnknown; };
  std::vector<Reading> readings;
  if (may_be(kInteger) && all([](const std::string& text) { return IntegerOf(text).has_value(); }))
    readings.push_back({"atoi"});
  if (may_be(kBoolean) && all([](const std::string& text) { return IsOneOf(text, {"true", "false"}); }))
    readings.push_back(Defined(spec_, "IsTrue", R"(Matches($, "(?i)true"))"));
  if (all([](const std::string& text) { return text.find_first_of("<{[(") == 0; })) {
    if (type != kName && type != kInteger && type != kBoolean) return {{}, {"", "ToString"}};
  }
  // A variable of any type may begin as a model value.
  const auto is_placeholder = [&](const std::string& text) { return IsWord(text) && IsNameOfNoValue(text); };
  if (!may_be(kName) && std::ranges::any_of(texts, is_placeholder)) readings.emplace_back();
  if (!may_be(kName)) return readings;
  const auto is_word = [&](const std::string& text) { return words_.contains(text); };
  const auto ends_in_word = [&](const std::string& text) { return !is_word(text) && is_word(LastWordOf(text)); };
  if (static_cast<std::size_t>(std::ranges::count_if(texts, ends_in_word)) * 2 > texts.size()) {
    readings.push_back(Defined(spec_, "LastWord", R"(Captures($, "(\\w*)\\W*$")[1])"));
  } else if (Reading table = NameTable(texts); !table.definition.empty()) {
    readings.push_back(std::move(table));
  }
  readings.emplace_back();
  const auto is_integer = [](const std::string& text) { return IntegerOf(text).has_value(); };
  if (type == kUnknown && std::ranges::any_of(texts, is_integer) && !all(is_integer))
    readings.push_back({"", "ToString"});
  return readings;
}

// The constant or the string of the specification whose name alone is most similar. Empty if there is none.
std::string Readings::WordLike(const std::string& logged) const {
  if (words_.contains(logged)) return "";
  if (logged.empty() || IsNameOfNothing(logged)) return nothing_;
  int best = 59;
  std::string found;
  for (const std::string& word : words_) {
    const int similarity = Similarity(logged, word);
    if (similarity == best) found.clear();
    if (similarity <= best) continue;
    best = similarity;
    found = spec_.FindConstant(word) ? word : LiteralOf(trace::Value::String(word)).value_or("");
  }
  return found;
}

Reading Readings::NameTable(const std::set<std::string>& texts) const {
  if (texts.size() > kTableRowsMax) return {};
  const std::string parameter = FreshName(spec_, "logged");
  std::string rows;
  for (const std::string& text : texts) {
    const std::string word = WordLike(text);
    const std::optional<std::string> literal = LiteralOf(trace::Value::String(text));
    if (!word.empty() && literal) rows += trace::Joined({parameter, " = ", *literal, " -> ", word, "\n    [] "}, "");
  }
  if (rows.empty()) return {};
  const std::string number = table_names_.empty() ? "" : std::to_string(table_names_.size() + 1);
  const std::string& name = table_names_.emplace(rows, FreshName(spec_, "NameInSpec" + number)).first->second;
  return {name, "", Applied(name, parameter) + " ==\n  CASE " + rows + "OTHER -> " + parameter + "\n"};
}

}  // namespace kelpie::init
