// A call that ends without a result removes the reports of an earlier call, so that none of them stands for it.
//
//   if (exit >= 3 && !has_written) RemoveOlderReports({argv + 1, argv + argc}, project_file, err);
#pragma once

#include <iosfwd>
#include <string>
#include <vector>

namespace kelpie::cli {

// Takes the files that `words` or the table [report] name as reports, also if the rest of them is wrong. It removes
// only those that Kelpie wrote, and that are not among the other words or in a folder of them.
// `project_file` is empty if the call writes no reports of a project.
void RemoveOlderReports(const std::vector<std::string>& words, const std::string& project_file, std::ostream& err);

}  // namespace kelpie::cli
