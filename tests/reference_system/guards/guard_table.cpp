#include "tests/reference_system/guards/guard_table.h"

#include <algorithm>
#include <fstream>
#include <sstream>
#include <utility>

namespace kelpie::guards {

Rows ReadRows(const std::string& path) {
  Rows rows;
  std::ifstream in(path);
  for (std::string line; std::getline(in, line);) {
    std::istringstream fields(line);
    Row row;
    std::string run;
    std::getline(fields, row.condition, '\t');
    std::getline(fields, row.takes, '\t');
    std::getline(fields, row.verdict, '\t');
    std::getline(fields, run, '\t');
    std::getline(fields, row.reason);
    std::istringstream numbers(run);
    char slash = 0;
    numbers >> row.seed >> slash >> row.from;
    std::string word;
    row.is_alone = static_cast<bool>(numbers >> word);
    rows.push_back(std::move(row));
  }
  return rows;
}

void WriteRows(const std::string& path, const Rows& rows) {
  std::ofstream out(path);
  for (const Row& row : rows) {
    out << row.condition << '\t' << row.takes << '\t' << row.verdict << '\t';
    if (row.verdict != "-" && row.verdict != "model")
      out << row.seed << '/' << row.from << (row.is_alone ? " alone" : "");
    out << '\t' << row.reason << '\n';
  }
}

const Row* Find(const Rows& rows, const std::string& condition) {
  const auto found = std::find_if(rows.begin(), rows.end(), [&](const Row& row) { return row.condition == condition; });
  return found == rows.end() ? nullptr : &*found;
}

}  // namespace kelpie::guards
