#include "tests/reference_system/guards/conditions.h"

#include <algorithm>
#include <cctype>
#include <regex>
#include <utility>

namespace kelpie::guards {
namespace {

struct Part {
  std::size_t begin = 0;
  std::size_t end = 0;
};

bool IsWordPart(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; }

// Where a string, a character or a comment that begins at `at` ends; `at` itself for anything else.
std::size_t SkipInert(std::string_view text, std::size_t at) {
  if (text.substr(at, 2) == "//") return std::min(text.find('\n', at), text.size());
  const char quote = text[at];
  const bool is_separator = quote == '\'' && at > 0 && IsWordPart(text[at - 1]);  // 1'000
  if ((quote != '"' && quote != '\'') || is_separator) return at;
  std::size_t end = at + 1;
  while (end < text.size() && text[end] != quote) end += text[end] == '\\' ? 2 : 1;
  return std::min(end + 1, text.size());
}

// The first of `wanted` from `at` on that no bracket opened since encloses.
std::size_t FindOutside(std::string_view text, std::size_t at, std::string_view wanted) {
  int depth = 0;
  while (at < text.size()) {
    const std::size_t after = SkipInert(text, at);
    if (after != at) {
      at = after;
      continue;
    }
    const char c = text[at];
    if (depth == 0 && wanted.find(c) != std::string_view::npos) return at;
    if (c == '(' || c == '[' || c == '{') ++depth;
    if (c == ')' || c == ']' || c == '}') --depth;
    if (depth < 0) return std::string_view::npos;
    ++at;
  }
  return std::string_view::npos;
}

std::vector<Part> Split(std::string_view text, Part whole, std::string_view by) {
  std::vector<Part> parts;
  std::size_t begin = whole.begin;
  const std::string_view part = text.substr(0, whole.end);
  for (std::size_t at = begin; (at = FindOutside(part, at, by.substr(0, 1))) != std::string_view::npos;) {
    const bool is_it = part.substr(at, by.size()) == by;
    if (is_it) parts.push_back({std::exchange(begin, at + by.size()), at});
    at += is_it ? by.size() : 1;
  }
  parts.push_back({begin, whole.end});
  for (Part& one : parts) {
    while (one.begin < one.end && std::isspace(static_cast<unsigned char>(text[one.begin])) != 0) ++one.begin;
    while (one.end > one.begin && std::isspace(static_cast<unsigned char>(text[one.end - 1])) != 0) --one.end;
  }
  return parts;
}

enum class Branch { kActs, kLeaves, kActsAndLeaves };

// What is done where the condition holds; it begins at `at`.
Branch BranchAt(std::string_view text, std::size_t at) {
  static const std::regex leaving(R"(^\s*(return|continue|break)\b)");
  const auto leaves = [&](std::size_t from) { return std::regex_search(std::string(text.substr(from, 40)), leaving); };
  at = text.find_first_not_of(" \n", at);
  if (at == std::string_view::npos || text[at] != '{') {
    return at != std::string_view::npos && leaves(at) ? Branch::kLeaves : Branch::kActs;
  }
  const std::size_t end = FindOutside(text, at + 1, "}");
  std::size_t last = at + 1;
  for (std::size_t next = last; (next = FindOutside(text, next, ";")) < end; ++next) {
    if (text.find_first_not_of(" \n", next + 1) < end) last = next + 1;
  }
  if (!leaves(last)) return Branch::kActs;
  return last == at + 1 ? Branch::kLeaves : Branch::kActsAndLeaves;
}

std::string OneLine(std::string_view text) {
  static const std::regex bug(R"( (\|\||&&) !?Has\(Bug::\w+\))");
  std::string line;
  for (const char c : text) {
    const bool is_space = std::isspace(static_cast<unsigned char>(c)) != 0;
    if (!is_space || (!line.empty() && line.back() != ' ')) line += is_space ? ' ' : c;
  }
  return std::regex_replace(line, bug, "");
}

class Rewriter {
 public:
  Rewriter(const std::string& file, std::string_view text, std::size_t first)
      : file_(file), text_(text), first_(first) {}

  Rewritten Run() {
    for (std::size_t at = 0; at < text_.size();) {
      const std::size_t after = SkipInert(text_, at);
      if (after != at) {
        at = after;
        continue;
      }
      if (at == 0 || text_[at - 1] == '\n') NoteFunction(at);
      at = At(at);
    }
    out_.text += text_.substr(copied_);
    return std::move(out_);
  }

 private:
  // Functions begin in the first column.
  void NoteFunction(std::size_t at) {
    static const std::regex head(R"(^[A-Za-z\[].*?(~?\w+)\()");
    const std::string line(text_.substr(at, text_.find('\n', at) - at));
    std::smatch match;
    if (std::regex_search(line, match, head)) function_ = match[1];
  }

  std::size_t At(std::size_t at) {
    const auto begins = [&](std::string_view word) {
      return text_.substr(at, word.size()) == word && (at == 0 || !IsWordPart(text_[at - 1]));
    };
    if (begins("if (")) return Asked(at + 4, BranchAt(text_, FindOutside(text_, at + 4, ")") + 1));
    if (begins("while (")) return Named(at + 7, FindOutside(text_, at + 7, ")"));
    if (begins("const bool ")) {
      const std::size_t equals = text_.find_first_of("=;", at);
      if (text_[equals] == '=') return Named(equals + 1, FindOutside(text_, equals + 1, ";"));
    }
    if (begins("return ")) {
      const std::size_t end = FindOutside(text_, at + 7, ";");
      return function_ == "Step" ? Ended(at + 7, end) : Named(at + 7, end);
    }
    return at + 1;
  }

  std::size_t Asked(std::size_t begin, Branch branch) {
    const std::size_t end = FindOutside(text_, begin, ")");
    const std::size_t semicolon = FindOutside(text_.substr(0, end), begin, ";");
    if (semicolon != std::string_view::npos) begin = semicolon + 1;
    static const std::regex declares(R"(^[\w:<>* ]+[ *&]\w+ = )");
    if (std::regex_search(std::string(text_.substr(begin, end - begin)), declares)) return end;
    const std::vector<Part> either = Split(text_, {begin, end}, "||");
    const bool is_choice = branch == Branch::kActsAndLeaves;
    if (is_choice) Open(Split(text_, {begin, end}, ";").front(), false, ", never");
    if (branch == Branch::kLeaves) {
      for (const Part& part : either) Take(part, false);
    } else if (either.size() > 1) {
      Take({begin, end}, true);
    } else {
      for (const Part& part : Split(text_, {begin, end}, "&&")) Take(part, true);
    }
    if (is_choice) CopyTo(end, "))");
    return end;
  }

  // What a name stands for, a function says, or a loop goes on by, where it is more than one condition.
  std::size_t Named(std::size_t begin, std::size_t end) {
    const std::string_view whole = text_.substr(0, end);
    const std::vector<Part> parts = Split(text_, {begin, end}, "&&");
    const bool is_choice =
        FindOutside(whole, begin, "?") != std::string_view::npos || Split(text_, {begin, end}, "||").size() > 1;
    if (parts.size() < 2 || is_choice) return begin;
    for (const Part& part : parts) Take(part, true);
    return end;
  }

  // What a step of a machine returns is shown to whoever compares steps.
  std::size_t Ended(std::size_t begin, std::size_t end) {
    if (!text_.substr(begin, end - begin).starts_with("std::move(")) return begin;
    CopyTo(begin, "::kelpie::guards::Ended(");
    CopyTo(end, ")");
    return end;
  }

  void Take(Part part, bool neutral) {
    static const std::regex bug(
        R"(^!?(Has\(Bug::\w+\)|(StartsBlindly|MovesAnywhere|GovernsForEver|ResignsFirst|RemembersView|KeepsCopy)\(\)|options_\.regression == \w+::\w+|(heeds_poison|retries_sync|trusts_scan)_)$)");
    if (std::regex_match(std::string(text_.substr(part.begin, part.end - part.begin)), bug)) return;
    Open(part, neutral, "");
    CopyTo(part.end, "))");
  }

  void Open(Part part, bool neutral, const char* how) {
    std::string name = file_ + " " + function_ + ": " + OneLine(text_.substr(part.begin, part.end - part.begin)) + how;
    const auto same = std::count_if(out_.conditions.begin(), out_.conditions.end(), [&](const Condition& one) {
      return one.name == name || one.name.starts_with(name + " #");
    });
    if (same > 0) name += " #" + std::to_string(same + 1);
    CopyTo(part.begin, "::kelpie::guards::LeaveOut(" + std::to_string(first_ + out_.conditions.size()) +
                           (neutral ? ", true, " : ", false, ") + "static_cast<bool>(");
    out_.conditions.push_back({name, neutral});
  }

  void CopyTo(std::size_t end, const std::string& more) {
    out_.text += text_.substr(copied_, end - copied_);
    out_.text += more;
    copied_ = end;
  }

  const std::string& file_;
  std::string_view text_;
  std::size_t first_;
  std::size_t copied_ = 0;
  std::string function_;
  Rewritten out_;
};

}  // namespace

Rewritten Rewrite(const std::string& file, std::string_view text, std::size_t first) {
  return Rewriter(file, text, first).Run();
}

}  // namespace kelpie::guards
