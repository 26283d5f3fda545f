#include "checker/cli/report_files.h"

#include <ostream>

#include "checker/cli/order_file.h"
#include "checker/cli/verb_support.h"
#include "checker/report/entity_report.h"
#include "checker/report/html.h"
#include "checker/report/junit.h"
#include "checker/report/packed_run.h"
#include "checker/report/witness.h"

namespace kelpie::cli {

namespace {

const report::PackedRun* FirstRunOf(const TraceResult& c) {
  if (!c.entities) return c.run.get();
  if (c.entities->selected) return c.entities->selected->check.run.get();
  return c.entities->causes.empty() ? nullptr : c.entities->causes.front().example.check.run.get();
}

}  // namespace

std::vector<trace::io::PlannedOutput> ReportPaths::outputs() const {
  std::vector<trace::io::PlannedOutput> outputs = {
      {"--junit", junit}, {"--html", html}, {"--witness", witness}, {"--write-order", order}};
  std::erase_if(outputs, [](const trace::io::PlannedOutput& output) { return output.path.empty(); });
  return outputs;
}

std::string FindExpressionError(const std::vector<TraceResult>& cases) {
  std::vector<std::string> errors;
  for (const TraceResult& c : cases) {
    const report::PackedRun* const run = FirstRunOf(c);
    if (run == nullptr) continue;
    const std::vector<std::string>& own = run->expression_errors;
    if (errors.empty()) errors = own;
    for (std::size_t i = 0; i < own.size() && i < errors.size(); ++i) {
      if (own[i].empty()) errors[i].clear();
    }
  }
  std::string text;
  for (const std::string& error : errors) text += error;
  return text;
}

bool ReportFiles::Open(std::ostream& err) {
  const auto prepare = [&err](const std::string& path, std::optional<trace::io::OutputFile>& file) {
    return path.empty() || Succeeded(file.emplace(path).Prepare(), err);
  };
  return prepare(paths_.junit, junit_file_) && prepare(paths_.html, html_file_) &&
         prepare(paths_.witness, witness_file_) && prepare(paths_.order, order_file_);
}

bool ReportFiles::Write(const std::vector<TraceResult>& cases, const CheckOptions& options, std::ostream& err) {
  bool is_written = !junit_file_ || Succeeded(junit_file_->Write(report::CheckJUnit(cases)), err);
  if (order_file_) is_written &= Succeeded(WriteOrders(cases, *order_file_, err), err);
  if (html_file_) {
    const std::string error = FindExpressionError(cases);
    err << error;
    is_written &= error.empty();
    is_written &= Succeeded(html_file_->Write(report::CheckHtml(cases, paths_.html_title)), err);
  }
  if (witness_file_) {
    const char* const order = options.order == driver::LineOrder::kFile     ? "file"
                              : options.order == driver::LineOrder::kCausal ? "causal"
                                                                            : "";
    const std::string lines =
        report::WitnessLines(cases, {options.config, options.budget.hidden.actions, options.salvage, options.skip_text,
                                     options.maps, order, options.budget.assumes_end});
    if (lines.empty()) {
      err << "--witness: no trace conforms, so there is no behavior to write\n";
    } else {
      is_written &= Succeeded(witness_file_->Write(lines), err);
    }
  }
  return is_written;
}

}  // namespace kelpie::cli
