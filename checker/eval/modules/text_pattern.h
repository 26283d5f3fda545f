// The regular expressions of Matches and Captures, in RE2's syntax. A search takes time linear in the text.
//
//   const TextPattern& pattern = TextPattern::Of("term ([0-9]+)");
//   if (pattern.error().empty()) pattern.Captures("at term 3");   // {"3"}
//
// Threads: each thread has its own compiled patterns.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace re2 {
class RE2;
}  // namespace re2

namespace kelpie::eval {

class TextPattern {
 public:
  static constexpr const char* kHint =
      R"(patterns have RE2's syntax, without backreferences or lookaround; in a TLA+ string each backslash is doubled, )"
      R"(as in "\\d+" and "\\[")";

  // The reference is valid until the thread's next call.
  [[nodiscard]] static const TextPattern& Of(const std::string& pattern);

  explicit TextPattern(const std::string& pattern);
  ~TextPattern();

  // Why the pattern does not compile; empty if it does. The searches require that it does.
  [[nodiscard]] const std::string& error() const;
  [[nodiscard]] bool is_literal() const { return is_literal_; }
  [[nodiscard]] bool OccursIn(std::string_view text) const;
  // The same for a pattern that is_literal. Every search counts as work (work_meter.h).
  [[nodiscard]] static bool LiteralOccursIn(std::string_view literal, std::string_view text);
  // The groups of the leftmost match, as parts of `text`; none if there is no match. An unused group is empty.
  [[nodiscard]] std::vector<std::string_view> Captures(std::string_view text) const;

 private:
  std::unique_ptr<re2::RE2> compiled_;
  bool is_literal_;  // the pattern matches only itself
};

}  // namespace kelpie::eval
