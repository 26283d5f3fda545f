// The file of `check --write-order`.
//
//   trace::Status status = WriteOrders(cases, file, err);
//
// A check that searched other orders has its order in its result. Any other check took the events in canonical order
// and did not keep them, so its trace is read again.
#pragma once

#include <iosfwd>
#include <string>
#include <vector>

#include "checker/report/results.h"
#include "trace/io/output_file.h"

namespace kelpie::cli {

// Writes the explained events of each check, and a line on `err` for each check that has no order to write.
[[nodiscard]] trace::Status WriteOrders(const std::vector<report::CheckCase>& cases, trace::io::OutputFile& file,
                                        std::ostream& err);

// False for standard input and pipes.
[[nodiscard]] bool CanBeReadAgain(const std::string& trace_path);

}  // namespace kelpie::cli
