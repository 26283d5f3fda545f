// Files that `check` writes its results to, beside what it prints: --junit, --html, --witness, --write-order.
//
//   ReportFiles files(app);                              // before parsing
//   if (!files.Open(err)) return 3;                      // before the work: a bad path shows at once
//   if (!files.Write(cases, err)) ...
#pragma once

#include <iosfwd>
#include <optional>
#include <string>
#include <vector>

#include "checker/driver/trace_check.h"
#include "checker/report/json.h"
#include "trace/io/output_file.h"
#include "trace/io/output_plan.h"

namespace CLI {
class App;
}

namespace kelpie::cli {

class ReportFiles {
 public:
  ReportFiles(CLI::App& app, driver::CheckOptions& options);  // both outlive the parsing
  // Those that were asked for. The caller checks them with an OutputPlan before Open.
  [[nodiscard]] std::vector<trace::io::PlannedOutput> outputs() const;
  [[nodiscard]] bool Open(std::ostream& err);
  // Reads what a page shows of a trace beyond its result, too.
  [[nodiscard]] bool Write(std::vector<report::CheckCase>& cases, std::ostream& err);

 private:
  driver::CheckOptions& options_;
  std::string junit_;
  std::string html_;
  std::string order_;
  std::string title_ = "Kelpie check";
  std::string witness_;
  std::optional<trace::io::OutputFile> junit_file_;
  std::optional<trace::io::OutputFile> witness_file_;
  std::optional<trace::io::OutputFile> html_file_;
  std::optional<trace::io::OutputFile> order_file_;
};

}  // namespace kelpie::cli
