#include "checker/diff/sets/ignored_text.h"

#include <algorithm>
#include <array>
#include <set>
#include <string_view>
#include <utility>

#include "checker/diff/log_line.h"
#include "checker/diff/sets/profile.h"
#include "trace/value/digest.h"

namespace kelpie::diff {

namespace {

constexpr std::size_t kHiddenDigitCount = 11;
constexpr std::array<std::string_view, 3> kHiddenStarts = {"<text 0", "<error 0", "<name:0"};

// Of the replacement that the text begins with; 0 if there is none.
std::size_t SizeOfHidden(std::string_view text) {
  for (const std::string_view start : kHiddenStarts) {
    const std::size_t end = start.size() + kHiddenDigitCount;
    if (text.starts_with(start) && end < text.size() && text[end] == '>' &&
        text.find_first_not_of("0123456789abcdef", start.size()) == end)
      return end + 1;
  }
  return 0;
}

// What a mapping calls ignored lines has their text, unless it only names fields that they lack.
bool QuotesLine(const std::string& owner) {
  return owner.find(" = ") != std::string::npos || owner.find(" like ") != std::string::npos;
}

bool IsOfIgnoredKinds(const MeasureKey& key) {
  return key.kind == MeasureKind::kLine && key.aspect == MeasureAspect::kPlain && !key.action.empty();
}

void ReplaceQuotedKind(const std::string& kind, const std::string& by, std::string& title) {
  if (const std::size_t at = title.find("`" + kind + "`"); at != std::string::npos)
    title.replace(at + 1, kind.size(), by);
}

// `new_outcome` gets the old key.
template <typename NewKey, typename NewOutcome>
void RenameMeasures(RunSet& set, const NewKey& new_key, const NewOutcome& new_outcome) {
  for (auto& [key, measure] : std::exchange(set.measures, {})) {
    for (auto& [outcome, series] : std::exchange(measure.outcomes, {}))
      measure.outcomes.emplace(new_outcome(key, outcome), std::move(series));
    set.measures.emplace(new_key(key), std::move(measure));
  }
  for (std::set<MeasureKey>* const keys : {&set.overflowed, &set.amounts}) {
    for (const MeasureKey& key : std::exchange(*keys, {})) keys->insert(new_key(key));
  }
}

}  // namespace

std::string IgnoredText::Hidden(const std::string& text) {
  if (SizeOfHidden(text) == text.size()) return text;
  const bool is_name = FormOfText(text) == LineValue::Form::kName && text.find(' ') == std::string::npos;
  std::string hidden(kHiddenStarts[is_name ? 2 : IsErrorKind(text) ? 1 : 0]);
  hidden += trace::DigestOf(text).substr(16 - kHiddenDigitCount) + ">";
  texts_.emplace(hidden, text);
  return hidden;
}

void IgnoredText::Hide(RunSet& set) {
  const auto hide_owner = [this](const std::string& owner) { return QuotesLine(owner) ? Hidden(owner) : owner; };
  std::map<std::string, std::pair<std::string, std::string>> groups;  // the owner and the kind, by the action
  std::set<std::string> kinds;
  for (const auto& [key, measure] : set.measures) {
    if (!IsOfIgnoredKinds(key)) continue;
    for (const auto& [kind, series] : measure.outcomes) {
      groups.try_emplace(key.action + " `" + kind + "`", key.action, kind);
      kinds.insert(kind);
    }
  }
  const auto hide_key = [&](MeasureKey key) {
    if (IsOfIgnoredKinds(key)) key.action = hide_owner(key.action);
    const auto group = groups.find(key.action);
    if (group == groups.end()) return key;
    const auto& [owner, kind] = group->second;
    key.action = hide_owner(owner) + " `" + Hidden(kind) + "`";
    if (IsOfRoute(key)) {
      key.title.resize(key.title.size() - key.route.size());
      key.title += key.route = Hidden(key.route);
    }
    ReplaceQuotedKind(kind, Hidden(kind), key.title);
    return key;
  };
  RenameMeasures(set, hide_key, [&](const MeasureKey& key, const std::string& outcome) {
    if (key.kind == MeasureKind::kIgnored) return hide_owner(outcome);
    if (IsOfIgnoredKinds(key)) return Hidden(outcome);
    if (!groups.contains(key.action) || !IsFieldValue(key) || IsSign(key) || IsSetting(key)) return outcome;
    const LineValue::Form form = FormOfText(outcome);
    const bool is_of_line = form != LineValue::Form::kMissing && outcome != "(many values)" && outcome != R"("")";
    return form == LineValue::Form::kNumber || !is_of_line ? outcome : Hidden(outcome);
  });
  for (auto& [title, name] : std::exchange(set.id_fields, {})) {
    const std::size_t begin = title.find('`') + 1;
    const std::string kind = title.substr(begin, title.rfind('`') - begin);
    std::string hidden = title;
    if (kinds.contains(kind)) ReplaceQuotedKind(kind, Hidden(kind), hidden);
    // A value without a key is named by its title.
    set.id_fields.emplace(hidden, name == title ? hidden : name);
  }
}

std::string IgnoredText::Shown(std::string text) const {
  for (std::size_t at = 0; (at = text.find('<', at)) != std::string::npos; ++at) {
    const std::size_t size = SizeOfHidden(std::string_view(text).substr(at));
    const auto found = texts_.find(text.substr(at, size));
    if (found == texts_.end()) continue;
    text.replace(at, size, found->second);
    at += found->second.size() - 1;
  }
  return text;
}

MeasureKey IgnoredText::Shown(MeasureKey key) const {
  for (std::string* const text : {&key.action, &key.title, &key.route}) *text = Shown(std::move(*text));
  return key;
}

Finding IgnoredText::Shown(Finding finding) const {
  finding.measure = Shown(std::move(finding.measure));
  finding.outcome = Shown(std::move(finding.outcome));
  return finding;
}

void IgnoredText::Show(RunSet& set) const {
  RenameMeasures(
      set, [this](const MeasureKey& key) { return Shown(key); },
      [this](const MeasureKey&, const std::string& outcome) { return Shown(outcome); });
  for (auto& [title, name] : std::exchange(set.id_fields, {})) set.id_fields.emplace(Shown(title), Shown(name));
}

bool HasHiddenText(const Finding& finding) {
  return SizeOfHidden(finding.outcome) > 0 || std::ranges::any_of(kHiddenStarts, [&](std::string_view start) {
           return finding.measure.title.find(start) != std::string::npos;
         });
}

}  // namespace kelpie::diff
