#include "checker/eval/modules/text_pattern.h"

#include <re2/re2.h>

#include <unordered_map>

#include "checker/eval/work_meter.h"

namespace kelpie::eval {

namespace {

void CountSearch(std::string_view text) {
  WorkMeter::Count(Work::kPattern);
  WorkMeter::Count(Work::kPatternByte, text.size());
}

}  // namespace

const TextPattern& TextPattern::Of(const std::string& pattern) {
  constexpr std::size_t kPatternsMax = 2'048;  // a mapping may compute a new pattern from each line
  thread_local std::unordered_map<std::string, TextPattern> known;
  if (const auto found = known.find(pattern); found != known.end()) return found->second;
  if (known.size() >= kPatternsMax) known.clear();
  return known.try_emplace(pattern, pattern).first->second;
}

TextPattern::TextPattern(const std::string& pattern)
    : compiled_(std::make_unique<re2::RE2>(pattern, re2::RE2::Quiet)),
      is_literal_(pattern.find_first_of(R"(\.+*?()|[]{}^$)") == std::string::npos) {}

TextPattern::~TextPattern() = default;

const std::string& TextPattern::error() const { return compiled_->error(); }

bool TextPattern::LiteralOccursIn(std::string_view literal, std::string_view text) {
  constexpr std::size_t kBytesPerUnit = 128;
  WorkMeter::Count(Work::kEvaluation, 1 + text.size() / kBytesPerUnit);
  return text.find(literal) != std::string_view::npos;
}

bool TextPattern::OccursIn(std::string_view text) const {
  if (is_literal_) return LiteralOccursIn(compiled_->pattern(), text);
  CountSearch(text);
  return compiled_->Match({text.data(), text.size()}, 0, text.size(), re2::RE2::UNANCHORED, nullptr, 0);
}

std::vector<std::string_view> TextPattern::Captures(std::string_view text) const {
  CountSearch(text);
  const int count = compiled_->NumberOfCapturingGroups() + 1;  // the first is the whole match
  std::vector<re2::StringPiece> match(static_cast<std::size_t>(count));
  std::vector<std::string_view> groups;
  if (!compiled_->Match({text.data(), text.size()}, 0, text.size(), re2::RE2::UNANCHORED, match.data(), count))
    return groups;
  for (std::size_t i = 1; i < match.size(); ++i) groups.emplace_back(match[i].data(), match[i].size());
  return groups;
}

}  // namespace kelpie::eval
