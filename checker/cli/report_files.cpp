#include "checker/cli/report_files.h"

#include <CLI/CLI.hpp>
#include <ostream>

#include "checker/cli/order_file.h"
#include "checker/cli/planned_files.h"
#include "checker/driver/events_around.h"
#include "checker/report/html.h"
#include "checker/report/junit.h"
#include "checker/report/witness.h"

namespace kelpie::cli {

ReportFiles::ReportFiles(CLI::App& app, driver::CheckOptions& options) : options_(options) {
  app.add_option("--junit", junit_, "a file to write the results to as JUnit XML as well")->type_name("FILE");
  app.add_option("--html", html_, "a file to write the results to as one HTML page as well")->type_name("FILE");
  app.add_option("--write-order", order_,
                 "a file to write the order of events to that explains the trace, as JSON lines")
      ->type_name("FILE");
  app.add_option("--html-title", title_, "what stands above that page")->type_name("TEXT");
  app.add_option("--witness", witness_,
                 "a file for the behavior that explains a trace that conforms; see kelpie recheck")
      ->type_name("FILE");
}

std::vector<trace::io::PlannedOutput> ReportFiles::outputs() const {
  std::vector<trace::io::PlannedOutput> outputs = {
      {"--junit", junit_}, {"--html", html_}, {"--witness", witness_}, {"--write-order", order_}};
  std::erase_if(outputs, [](const trace::io::PlannedOutput& output) { return output.path.empty(); });
  return outputs;
}

bool ReportFiles::Open(std::ostream& err) {
  if (!witness_.empty() && options_.budget.start) {
    err << "--witness: a behavior begins in an initial state, and with --start nobody knows one\n";
    return false;
  }
  if (!witness_.empty() && !options_.maps.empty()) {
    err << "--witness: recheck does not know the events of a mapping yet; leave out --witness or --map\n";
    return false;
  }
  options_.budget.is_witness_wanted = !witness_.empty();
  const auto prepare = [&err](const std::string& path, std::optional<trace::io::OutputFile>& file) {
    return path.empty() || Succeeded(file.emplace(path).Prepare(), err);
  };
  return prepare(junit_, junit_file_) && prepare(html_, html_file_) && prepare(witness_, witness_file_) &&
         prepare(order_, order_file_);
}

bool ReportFiles::Write(std::vector<report::CheckCase>& cases, std::ostream& err) {
  bool is_written = !junit_file_ || Succeeded(junit_file_->Write(report::CheckJUnit(cases)), err);
  if (order_file_) is_written &= Succeeded(WriteOrders(cases, options_, *order_file_, err), err);
  if (html_file_) {
    for (report::CheckCase& c : cases) {
      const bool is_refused = c.result.verdict == refine::Verdict::kViolates && c.result.failed_at;
      if (is_refused && CanBeReadAgain(c.trace))
        c.around = driver::EventsAround(c.trace, c.result.failed_at->index, options_.reading);
    }
    is_written &= Succeeded(html_file_->Write(report::CheckHtml(cases, title_)), err);
  }
  if (witness_file_) {
    const std::string lines = report::WitnessLines(cases, options_.config, options_.budget.hidden.actions,
                                                   options_.reading.lanes.reader.salvage);
    if (lines.empty()) {
      err << "--witness: no trace conforms, so there is no behavior to write\n";
    } else {
      is_written &= Succeeded(witness_file_->Write(lines), err);
    }
  }
  return is_written;
}

}  // namespace kelpie::cli
