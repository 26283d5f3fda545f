// A call removes the reports of an earlier one when it starts, so that none of them stands for it, however it ends.
//
//   if (early_exit != 0) RemoveOlderReports(words, project_file, err);   // --help removes nothing
#pragma once

#include <iosfwd>
#include <string>
#include <vector>

namespace kelpie::cli {

// Takes the files that `words` or the table [report] name as reports, also if the rest of them is wrong. It removes
// only those that Kelpie wrote, and that are not among the other words or, with `reads_folders`, in a folder of them.
// `project_file` is empty if the call writes no reports of a project.
void RemoveOlderReports(const std::vector<std::string>& words, const std::string& project_file, std::ostream& err,
                        bool reads_folders = false);

}  // namespace kelpie::cli
