#include "checker/stored/ignored_kinds.h"

#include <algorithm>
#include <map>
#include <sstream>

namespace kelpie::stored {

namespace {

constexpr const char* kContinuationKind = "text that continues a record";

// The words that both namings keep, each followed by a blank.
std::string ConstantWordsOf(std::string kind) {
  std::ranges::replace(kind, '"', ' ');
  std::istringstream words(kind);
  std::string kept;
  for (std::string word; words >> word;) {
    const bool is_constant = word.find_first_of("0123456789=*\\'") == std::string::npos && !word.ends_with("...");
    if (is_constant && word != "like") kept += word + " ";
  }
  return kept;
}

std::vector<std::string> KindsOnlyOf(const std::set<std::string>& one, const std::set<std::string>& other) {
  std::vector<std::string> kinds;
  for (const std::string& kind : one) {
    if (!other.contains(kind) && kind.find('"') != std::string::npos) kinds.push_back(kind);
  }
  return kinds;
}

void RenameKind(const std::string& from, const std::string& to, std::set<std::string>& names, KindRenames& renames) {
  renames.emplace_back(from, to);
  names.erase(from);
  names.insert(to);
}

}  // namespace

KindMatch MatchIgnoredKinds(std::set<std::string> base, std::set<std::string> head) {
  KindMatch match;
  std::map<std::string, std::string> by_words;  // one kind of the base for those that have the same words
  for (const std::string& kind : KindsOnlyOf(base, head))
    RenameKind(kind, by_words.try_emplace(ConstantWordsOf(kind), kind).first->second, base, match.base);
  for (const std::string& kind : KindsOnlyOf(head, base)) {
    const std::string words = ConstantWordsOf(kind);
    const auto begins_it = [&](const auto& older) {
      return older.second.find("...") != std::string::npos ? words.starts_with(older.first) : words == older.first;
    };
    const auto longest = std::find_if(by_words.rbegin(), by_words.rend(), begins_it);
    if (longest != by_words.rend()) RenameKind(kind, longest->second, head, match.head);
  }
  match.loses_detail = !match.head.empty() || head.contains(kContinuationKind);
  if (!head.contains(kContinuationKind)) return match;
  // The base has each line of a stack trace as a kind, or among the lines that lack a field.
  const auto lacking = std::ranges::find_if(base, [](const std::string& kind) { return kind.starts_with("no "); });
  if (lacking != base.end()) {
    match.head.emplace_back(kContinuationKind, *lacking);
  } else {
    for (const std::string& kind : KindsOnlyOf(base, head)) match.base.emplace_back(kind, kContinuationKind);
  }
  return match;
}

}  // namespace kelpie::stored
