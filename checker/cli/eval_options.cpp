#include "checker/cli/eval_options.h"

#include <CLI/CLI.hpp>

#include "checker/cli/at_least_one.h"

namespace kelpie::cli {

std::shared_ptr<os::OutsideOptions> AddEvalOptions(CLI::App& app, eval::EvalOptions& options) {
  auto outside = std::make_shared<os::OutsideOptions>();
  app.add_option("--max-depth", options.limits.depth_max, "nested operator applications")
      ->check(CLI::Range(std::size_t{1}, std::size_t{20'000}))
      ->capture_default_str();
  app.add_option("--max-set", options.limits.set_size_max, "elements of one set or function")
      ->check(AtLeastOne())
      ->capture_default_str();
  app.add_option("--max-text", outside->limits.bytes_max,
                 "bytes of a file that the specification reads, or of a program's output")
      ->check(AtLeastOne())
      ->capture_default_str();
  app.add_option("--max-exec", outside->limits.seconds_max, "seconds that a program run by IOExec may take")
      ->check(AtLeastOne())
      ->capture_default_str();
  app.add_option("--allow-write", outside->write_folder, "the specification may write files inside this folder")
      ->type_name("DIR");
  app.add_flag("--allow-exec", outside->may_execute, "the specification may run programs (IOExec)");
  return outside;
}

void AddLibraryOption(CLI::App& app, std::vector<std::string>& library) {
  app.add_option("--library", library, "where to look for modules that are not beside the specification")
      ->type_name("DIR")
      ->check(CLI::ExistingDirectory);
}

}  // namespace kelpie::cli
