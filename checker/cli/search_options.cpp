#include "checker/cli/search_options.h"

#include <CLI/CLI.hpp>
#include <charconv>
#include <optional>

#include "checker/cli/at_least_one.h"
#include "checker/cli/guard_options.h"
#include "checker/os/shell_quote.h"

namespace kelpie::cli {

namespace {

std::optional<refine::HiddenAction> ReadHidden(const std::string& text) {
  constexpr std::uint32_t kTimesMax = 1000;
  const std::size_t colon = text.find(':');
  refine::HiddenAction action{text.substr(0, colon), 1};
  if (action.name.empty()) return std::nullopt;
  if (colon == std::string::npos) return action;
  const char* const end = text.data() + text.size();
  const auto [last, error] = std::from_chars(text.data() + colon + 1, end, action.times_max);
  const bool is_number = error == std::errc() && last == end && action.times_max > 0 && action.times_max <= kTimesMax;
  return is_number ? std::optional(action) : std::nullopt;
}

}  // namespace

SearchOptions::SearchOptions(CLI::App& app, driver::CheckOptions& options) : options_(options) {
  app.add_option("--max-frontier", options.budget.frontier_max,
                 "candidate states at a time; reaching it is inconclusive")
      ->check(AtLeastOne())
      ->capture_default_str();
  app.add_option("--hidden", hidden_,
                 "ACTION or ACTION:N: may be taken up to N times (default 1) between two events, unreported")
      ->type_name("ACTION[:N]");
  max_hidden_ =
      app.add_option(
             "--max-hidden", options.budget.hidden.steps_max,
             "hidden steps between two events, of all actions; reaching it is inconclusive. Default: as many as one "
             "action may take, and at least 10")
          ->check(AtLeastOne());
  app.add_flag(
      "--depth-first", options.is_depth_first,
      "follow one way through the trace, and others where it ends, in place of all ways at once: for traces that "
      "leave much open; holds all events (--max-open, --max-cuts)");
  app.add_flag("--assume-order", options.assume_order, "take the canonical order of concurrent events as given");
  app.add_option("--max-cuts", options.budget.orders.cuts_max,
                 "cuts to look at, each with a state, where events may have happened in several orders; reaching it is "
                 "inconclusive")
      ->check(AtLeastOne())
      ->capture_default_str();
  app.add_option("--max-open", options.budget.orders.events_max, "events to hold for that; reaching it is inconclusive")
      ->check(AtLeastOne())
      ->capture_default_str();
  app.add_option("--max-lost", options.budget.orders.lost_max,
                 "steps to look for in the place of one event that says that others were lost")
      ->capture_default_str();
  app.add_option("--repairs", options.budget.repairs_max,
                 "states to look at, of a trace that violates, for what would make it acceptable; 0: none")
      ->capture_default_str();
  app.add_option("--max-explain", options.budget.explain_work_max,
                 "bindings and calls to evaluate for the explanation of a violation, and again for its repairs")
      ->capture_default_str();
  app.add_option("--list-hidden", options.budget.hidden.listed_max,
                 "hidden steps that the result lists, from the first on; the others are counted")
      ->capture_default_str();
  start_ = app.add_option("--start", start_predicate_,
                          "the trace begins in any state that satisfies P; without P: all invariants of the model")
               ->type_name("P")
               ->expected(0, 1);
  app.add_flag("--salvage", options.reading.lanes.reader.salvage,
               "read around damage, and do without the files of nodes that the header lists: events were lost there");
  app.add_flag("--sensitivity", options.budget.is_sensitivity_wanted,
               "alter what events show, place by place, and count what the spec rejects");
  app.add_flag("--coverage", options.eval.counts_truths,
               "tell what no trace of this call exercised: actions, guards, branches and premises");
  AddGuardOptions(app, options.guards);
  for (const char* const name : {"--max-frontier", "--max-hidden", "--max-cuts", "--max-open", "--max-lost",
                                 "--max-witnesses", "--max-forks", "--max-unknown-sequence", "--max-terms",
                                 "--max-queries", "--max-back", "--solver-resources", "--solver-timeout"})
    limits_.push_back(app.get_option(name));
}

bool SearchOptions::Finish(std::ostream& err) {
  for (const std::string& text : hidden_) {
    const auto action = ReadHidden(text);
    if (!action) {
      err << "--hidden " << text << ": expected ACTION or ACTION:N, where N is a number from 1 to 1000\n";
      return false;
    }
    options_.budget.hidden.Allow(*action);
  }
  options_.reading.allow_lost_causes = true;
  options_.reading.lanes.reader.is_foreign = !options_.maps.empty();
  options_.is_hidden_limited = max_hidden_->count() > 0;
  options_.reading.adds_lost_nodes = options_.reading.lanes.reader.salvage;
  if (start_->count() > 0) {
    options_.budget.start = start_predicate_;
    // What was cut out of a longer trace begins at any seq, and names causes that were cut off.
    options_.reading.lanes.reader.any_first_seq = true;
    options_.reading.allow_missing_causes = true;
  }
  return true;
}

std::string SearchOptions::Command() const {
  std::string command;
  for (const std::string& text : hidden_) command += " --hidden " + os::QuoteForShell(text);
  if (options_.budget.start)
    command += " --start" + (start_predicate_.empty() ? "" : "=" + os::QuoteForShell(start_predicate_));
  if (options_.reading.lanes.reader.salvage) command += " --salvage";
  if (options_.assume_order) command += " --assume-order";
  if (options_.is_depth_first) command += " --depth-first";
  for (const CLI::Option* const limit : limits_) {
    if (limit->count() > 0) command += " " + limit->get_name() + " " + os::QuoteForShell(limit->results().back());
  }
  return command + GuardCommand(options_.guards);
}

}  // namespace kelpie::cli
