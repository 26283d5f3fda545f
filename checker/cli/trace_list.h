// The traces of one call of `check`: which of them are this call's (--shard), how many at a time (--jobs), and whether
// they are still written (--follow).
//
//   TraceList traces(app, options);               // before parsing
//   if (!traces.Finish(err)) return 3;            // behind it
//   std::vector<report::CheckCase> cases = traces.Check([](const CheckOptions& o, const std::string& trace) { ... });
//
// Invariants: results are in the order of the traces, whatever thread came first, and the same as with one job. The
// results point into the object, which outlives them.
#pragma once

#include <functional>
#include <iosfwd>
#include <memory>
#include <string>
#include <vector>

#include "checker/driver/trace_check.h"

namespace CLI {
class App;
}

namespace kelpie::cli {

class TraceList {
 public:
  TraceList(CLI::App& app, driver::CheckOptions& options);  // both outlive the object

  [[nodiscard]] const std::vector<std::string>& all() const { return traces_; }
  // Reads what has a form of its own. False: something was said on `err`.
  [[nodiscard]] bool Finish(std::ostream& err);
  // `command_of`: what repeats the check of one trace.
  [[nodiscard]] std::vector<report::CheckCase> Check(const std::function<std::string(const std::string&)>& command_of);

 private:
  driver::CheckOptions& options_;
  std::vector<std::string> traces_;
  std::size_t jobs_ = 1;
  std::string shard_;
  bool is_followed_ = false;
  std::vector<std::unique_ptr<tla::SourceMap>> sources_;  // by trace
};

}  // namespace kelpie::cli
