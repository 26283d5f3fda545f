// The command line of `kelpie diff`, whose options select one of four comparisons, or those of the project file.
//
//   DiffArguments arguments;
//   if (const auto exit = arguments.Parse(words, out, err)) return *exit;
//   switch (arguments.mode) ...
#pragma once

#include <array>
#include <cstdint>
#include <iosfwd>
#include <optional>
#include <string>
#include <vector>

#include "checker/kelpie.h"
#include "trace/cli/literal_diff.h"
#include "trace/io/output_plan.h"

namespace kelpie::cli {

class DiffArguments {
 public:
  enum class Mode : std::uint8_t { kLiteral, kRuns, kSets, kRevisions, kProject };

  DiffArguments();
  DiffArguments(const DiffArguments&) = delete;
  DiffArguments& operator=(const DiffArguments&) = delete;

  // As ParseWords. An option that the comparison does not use is an error.
  [[nodiscard]] std::optional<int> Parse(const std::vector<std::string>& words, std::ostream& out, std::ostream& err);
  [[nodiscard]] bool IsGiven(const std::string& option) const { return command_.IsGiven(option); }

  bool is_of_project = false;  // set before Parse: the project file gave the runs
  Mode mode = Mode::kLiteral;
  std::vector<std::string> traces;
  trace::cli::LiteralDiff literal;
  DiffOptions options;
  std::vector<std::string> base;
  std::vector<std::string> head;
  std::string baseline;
  std::string saved_baseline;
  std::array<std::string, 2> revisions;
  std::string html;
  std::string saved_json;
  std::string project_file;
  std::vector<std::string> only;
  std::size_t top = 10;
  double seconds_max = 0;  // 0: no limit
  const std::shared_ptr<trace::io::OutputPlan> plan = std::make_shared<trace::io::OutputPlan>();

 private:
  void AddSpecOptions();
  void AddSetOptions();
  // Each of these returns what is wrong, or an empty string.
  [[nodiscard]] std::string ChooseMode();
  [[nodiscard]] std::string FindUnusedOption() const;
  [[nodiscard]] std::string FillReadOptions();

  trace::options::Command command_;
  std::vector<std::string> hidden_;
  std::vector<std::string> id_names_;
  std::vector<std::string> latencies_;
  std::string order_;
  bool is_by_meaning_ = false;
};

}  // namespace kelpie::cli
