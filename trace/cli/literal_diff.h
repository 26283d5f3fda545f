// The options of `diff A B` without a specification, and that comparison. Both programs that have the verb use it.
//
//   LiteralDiff literal;
//   literal.DeclareShared(command);
//   literal.DeclareOwn(command);
//   if (!command.Parse(argc, argv, out, err)) return literal.Run(left, right, out, err);
#pragma once

#include <iosfwd>
#include <string>
#include <vector>

#include "trace/diff/run_diff.h"
#include "trace/options/command.h"

namespace kelpie::trace::cli {

class LiteralDiff {
 public:
  // --ignore, --strict, --accept-doubt and --json, which other comparisons take too.
  void DeclareShared(options::Command& command);
  void DeclareOwn(options::Command& command);
  // Returns the exit code.
  [[nodiscard]] int Run(const std::string& left, const std::string& right, std::ostream& out, std::ostream& err) const;

  [[nodiscard]] const diff::DiffOptions& options() const { return options_; }
  [[nodiscard]] const std::vector<std::string>& accepted_doubts() const { return accepted_doubts_; }
  [[nodiscard]] bool is_json() const { return is_json_; }

 private:
  diff::DiffOptions options_;
  std::vector<std::string> ignored_;
  std::vector<std::string> accepted_doubts_;
  bool is_json_ = false;
};

}  // namespace kelpie::trace::cli
