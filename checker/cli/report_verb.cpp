#include <ostream>

#include "checker/ci/formats.h"
#include "checker/ci/shard_merge.h"
#include "checker/cli/ci_outputs.h"
#include "checker/cli/verb_support.h"
#include "checker/cli/verbs.h"

namespace kelpie::cli {

int RunReport(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  std::vector<std::string> paths;
  bool is_json = false;
  CiOutputs outputs;
  trace::options::Command command(
      "kelpie report",
      "Merges the JSON results of all shards of a check, or takes the result of a whole one, and writes reports. Exit "
      "code: that of the whole check; 3 also if shards overlap, are missing or come from different checks.");
  command.Add("RESULT", paths, "what `check --json` printed, or a folder with such files *.json in or below it")
      .ValueName("PATH")
      .Required();
  AddJsonOption(command, is_json);
  outputs.AddOptions(command, true);
  command.SetExamples({
      {"kelpie report shard-1.json shard-2.json", "Print the results of both shards, with one exit code."},
      {"kelpie report results --github --sarif kelpie.sarif", "Annotate a pull request from the shards in a folder."},
  });
  if (const auto exit = command.Parse(argc, argv, out, err)) return *exit;

  const auto fail = [&err](const std::string& message) {
    err << message << "\n";
    return 3;
  };
  const auto files = ci::FindResultFiles(paths);
  if (!files) return fail(files.error());
  trace::io::OutputPlan plan;
  for (const std::string& file : *files) plan.AddInput(file);
  for (const trace::io::PlannedOutput& output : outputs.outputs()) plan.AddOutput(output);
  if (!Succeeded(plan.Check(), err) || !outputs.Open(err)) return 3;

  const auto json = ci::MergeResults(*files);
  if (!json) return fail(json.error());
  const auto model = ci::ReadModel(*json, outputs.root());
  if (!model) return fail("kelpie report: error: the results are damaged: " + model.error());
  if (outputs.needs_coverage() && !model->coverage)
    return fail("--lcov: the results have no coverage; run the check with --coverage");
  out << (is_json ? *json : outputs.ForLog(ci::TextSummary(*model), *model));
  out.flush();  // a report may go to the same file or terminal
  return outputs.Write(*model, *json, err) || model->exit() == 1 ? model->exit() : 3;
}

}  // namespace kelpie::cli
