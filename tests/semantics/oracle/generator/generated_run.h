// Compares `explore` and `check` with the oracle on several forms of one generated system.
//
//   GeneratedRun run(checker, {}, folder);
//   for (std::uint64_t seed = 1; seed <= 20; ++seed) run.Add(seed);
//   run.report().Passes();
#pragma once

#include <cstdint>
#include <string>

#include "tests/semantics/oracle/comparison.h"
#include "tests/semantics/oracle/generator/form.h"

namespace kelpie::oracle {

struct GeneratedOptions {
  std::size_t form_count = 3;    // of each system
  std::size_t trace_count = 12;  // for each form; half of them are the same for all forms of a system
  std::size_t steps_max = 6;
  std::vector<Mode> modes = AllModes();
  bool keeps_files = false;  // also of the forms that pass
};

class GeneratedRun {
 public:
  // The files of a form with a failure stay in a subfolder of `folder`.
  GeneratedRun(const Checker& checker, GeneratedOptions options, std::string folder)
      : checker_(checker), options_(std::move(options)), folder_(std::move(folder)) {}

  void Add(std::uint64_t seed);

  // The first failure of a form starts with its text and with the command that repeats it.
  [[nodiscard]] const Report& report() const { return report_; }
  [[nodiscard]] const Rewrites& rewrites() const { return rewrites_; }

 private:
  void CompareForm(const Form& form, const Graph& graph, const std::vector<Trace>& traces, const std::string& folder);
  [[nodiscard]] std::string Describe(const Form& form, std::uint64_t seed, const std::string& folder) const;

  const Checker& checker_;
  GeneratedOptions options_;
  std::string folder_;
  Report report_;
  Rewrites rewrites_;
};

}  // namespace kelpie::oracle
