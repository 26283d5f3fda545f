#include "trace/cli/literal_diff.h"

#include <filesystem>
#include <ostream>

#include "trace/cli/commands.h"
#include "trace/cli/strict.h"
#include "trace/value/accepted_doubts.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::trace::cli {

void LiteralDiff::DeclareShared(options::Command& command) {
  const std::string choices = diff::IgnoredFields::Choices();
  command.Add("--ignore", ignored_, "do not compare this field; may be repeated. One of " + choices)
      .ValueName("FIELD")
      .SingleValue()
      .Check([this, choices](const std::string& name) {
        return options_.ignored.Add(name) ? "" : "no such field: " + name + "; one of " + choices;
      });
  command.AddFlag("--strict", options_.lanes.is_strict,
                  "exit with 2 also for advice, such as rounded times; a doubt does so without this option");
  AddAcceptDoubtOption(command, accepted_doubts_);
  command.AddFlag("--json", is_json_, "print the result as one JSON object");
}

void LiteralDiff::DeclareOwn(options::Command& command) {
  command.Add("--context", options_.context_count, "events to print before and after a difference").ShowDefault();
  command
      .Add("--lookahead", options_.lookahead_count,
           "events to read after a difference, to classify it as a change, an insertion or a reordering")
      .Range(0, 1'000)
      .ShowDefault();
  command.AddFlag("--any-first-seq", options_.lanes.reader.any_first_seq,
                  "let seq begin at any number, for parts of longer traces");
  command.Add("--buffered-events-max", options_.lanes.buffered_events_max, "events that may be read ahead")
      .ShowDefault();
}

int LiteralDiff::Run(const std::string& left, const std::string& right, std::ostream& out, std::ostream& err) const {
  Result<diff::RunDifference> difference = diff::CompareRuns({left}, {right}, options_);
  if (!difference.ok()) return FailVerb("kelpie.diff/1", difference.error(), is_json_, out, err);
  if (std::error_code ignored; std::filesystem::equivalent(left, right, ignored))
    difference->warnings.emplace_back(DoubtKind::kSameRuns, Place{.file = right}, "this is the left run again");
  const bool is_strict = options_.lanes.is_strict;
  AcceptDoubts(accepted_doubts_, difference->warnings);
  difference->exit = diff::ExitOfComparison(difference->equal, difference->warnings, is_strict);
  out << (is_json_ ? RenderJson(*difference) + "\n" : RenderText(*difference)) << std::flush;
  if (difference->exit == 2) err << AcceptanceAdvice(difference->warnings, is_strict) << "\n";
  return difference->exit;
}

}  // namespace kelpie::trace::cli
