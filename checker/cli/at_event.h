// The states that explain a trace up to an event, and the value of any expression in them (--at N, --eval EXPR).
//
//   if (at.is_wanted()) return at.Show(cases, sources, options, is_json, out, err);
//
// After event N; where event N is the refused one, in front of it. The expression is TLA+ over the names of the
// specification: it is read as a definition of a module that extends it.
#pragma once

#include <cstdint>
#include <iosfwd>
#include <string>
#include <vector>

#include "checker/driver/trace_check.h"

namespace CLI {
class App;
}

namespace kelpie::cli {

class AtEvent {
 public:
  // Both outlive the parsing.
  AtEvent(CLI::App& app, driver::CheckOptions& options);
  [[nodiscard]] bool is_wanted() const { return options_.at > 0; }
  // False: something was said on `err`.
  [[nodiscard]] bool Finish(std::ostream& err) const;
  // The exit code: 3 for an expression that cannot be read or evaluated, with its place.
  [[nodiscard]] int Show(const std::vector<report::CheckCase>& cases, tla::SourceMap& sources, bool is_json,
                         std::ostream& out, std::ostream& err) const;

 private:
  driver::CheckOptions& options_;
  std::string expression_;
};

}  // namespace kelpie::cli
