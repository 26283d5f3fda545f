// Files that `check` writes its results to, beside what it prints: --junit, --html, --witness, --write-order.
//
//   ReportFiles files(paths);
//   if (!files.Open(err)) return 3;                      // before the work: a bad path shows at once
//   if (!files.Write(cases, options, err)) ...
#pragma once

#include <iosfwd>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/kelpie.h"
#include "trace/io/output_file.h"
#include "trace/io/output_plan.h"

namespace kelpie::cli {

// An empty path stands for a file that was not asked for.
struct ReportPaths {
  std::string junit;
  std::string html;
  std::string html_title = "Kelpie check";
  std::string witness;
  std::string order;

  // Those that were asked for. The caller checks them with an OutputPlan before Open.
  [[nodiscard]] std::vector<trace::io::PlannedOutput> outputs() const;
};

// The errors of the expressions of --eval that fit none of the specifications on a page. Empty: there are none.
[[nodiscard]] std::string FindExpressionError(const std::vector<TraceResult>& cases);

class ReportFiles {
 public:
  explicit ReportFiles(ReportPaths paths) : paths_(std::move(paths)) {}
  [[nodiscard]] bool Open(std::ostream& err);
  [[nodiscard]] bool Write(const std::vector<TraceResult>& cases, const CheckOptions& options, std::ostream& err);

 private:
  ReportPaths paths_;
  std::optional<trace::io::OutputFile> junit_file_;
  std::optional<trace::io::OutputFile> witness_file_;
  std::optional<trace::io::OutputFile> html_file_;
  std::optional<trace::io::OutputFile> order_file_;
};

}  // namespace kelpie::cli
