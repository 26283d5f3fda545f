// Options of how `check` searches, and what it asks on its way.
//
//   SearchOptions search(app, options);          // before parsing
//   if (!search.Finish(err)) return 3;           // behind it
//   options.command += search.Command();
#pragma once

#include <iosfwd>
#include <string>
#include <vector>

#include "checker/driver/trace_check.h"

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace kelpie::cli {

class SearchOptions {
 public:
  // Both outlive the parsing; the options write into `options`.
  SearchOptions(CLI::App& app, driver::CheckOptions& options);

  // Reads what has a form of its own. False: something was said on `err`.
  [[nodiscard]] bool Finish(std::ostream& err);
  // " --hidden A:2", for a command that repeats the run; empty where all is as by default.
  [[nodiscard]] std::string Command() const;

 private:
  driver::CheckOptions& options_;
  std::vector<std::string> hidden_;
  CLI::Option* start_ = nullptr;
  CLI::Option* max_hidden_ = nullptr;
  std::vector<const CLI::Option*> limits_;  // that a verdict may hang on
  std::string start_predicate_;
};

}  // namespace kelpie::cli
