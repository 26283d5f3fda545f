#include "checker/ci/model.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "checker/report/json.h"
#include "checker/report/phrases.h"
#include "trace/value/text.h"

namespace kelpie::ci {

namespace {

// In the order in which reports list their findings. Code scanning keeps alerts by id, so an id never changes.
constexpr Rule kRules[] = {
    {"violation/event", "An event does not fit the specification",
     "The event names a variable, action or argument that the specification does not have."},
    {"violation/action", "An event claims a step that Next does not have",
     "The operator that the event names is no disjunct of the next-state relation."},
    {"violation/guard", "A step was taken although its guard is false",
     "The program took an action that the specification does not enable in that state."},
    {"violation/effect", "A step has another effect than specified",
     "The values that the event logs differ from those that the action produces."},
    {"violation/completion", "No step of the specification explains an event",
     "No choice of the values that the event leaves out gives a step of the specification."},
    {"violation/invariant", "An invariant does not hold", "The trace reaches a state in which the invariant is false."},
    {"violation/property", "A property does not hold", "The trace breaks a PROPERTY of the model file."},
    {"evaluation-error", "The specification cannot be evaluated",
     "An expression has no value on this trace, so there is no verdict."},
    {"bad-input", "The trace cannot be checked",
     "The trace, the specification, the mapping or the model file cannot be used, so there is no verdict."},
    {"inconclusive", "The check is inconclusive",
     "The result is in doubt, the search reached a limit, or --strict or --require-coverage found a gap. The trace may "
     "or may not conform."},
    {"warning", "A check has a warning",
     "A doubt removes the verdict unless it is accepted. Advice says that the run or the model is weak."},
    {"violation/input", "The system did not accept an input",
     "The system refused an input that the specification enables, died, or was idle before a fair step."},
    {"violation/expected", "An expected violation is missing",
     "The check tests the specification or the mapping with a wrong trace, and they do not reject it as expected."},
    {"regression", "The head differs from the base", "The runs behave differently, or a hot path is slower."},
    {"note", "A check has a note", "It says how the result came about, and changes no verdict."},
};

template <typename Item>
std::string NonzeroOfAll(const std::vector<Item>& items, std::uint64_t Item::*count) {
  const auto nonzero = std::ranges::count_if(items, [&](const Item& item) { return item.*count > 0; });
  return std::to_string(nonzero) + " of " + std::to_string(items.size());
}

}  // namespace

std::span<const Rule> AllRules() { return kRules; }

const Rule& RuleNamed(std::string_view id) { return *std::ranges::find(kRules, id, &Rule::id); }

refine::Verdict VerdictOfExit(std::uint64_t exit) {
  using enum refine::Verdict;
  return exit == 0 ? kConforms : exit == 1 ? kViolates : exit == 2 ? kInconclusive : kBadInput;
}

int Model::exit() const {
  std::vector<int> exits;
  exits.reserve(checks.size());
  for (const Check& check : checks) exits.push_back(report::ExitOf(check.verdict));
  return report::WorstExit(exits);
}

std::vector<const report::CheckReport*> Model::reports() const {
  std::vector<const report::CheckReport*> all;
  all.reserve(checks.size());
  for (const Check& check : checks) all.push_back(&check);
  return all;
}

std::vector<FindingGroup> GroupFindings(const Model& model) {
  std::vector<FindingGroup> groups;
  std::map<std::tuple<const Rule*, std::string, std::string, std::uint64_t, std::string>, std::size_t> index_by_cause;
  for (const Check& check : model.checks) {
    for (const Finding& finding : check.findings) {
      // A place in the specification identifies the cause of an error. Without one, the message does.
      const auto part = std::ranges::find(finding.locations, Location::Kind::kSpecification, &Location::kind);
      const bool has_part = part != finding.locations.end();
      const bool is_placed = has_part && !finding.rule->is_warning();
      const auto [known, is_new] = index_by_cause.try_emplace(
          {finding.rule, SpecLabel(check.name, check.spec), has_part ? LocationText(*part) : "",
           has_part ? part->column : 0, is_placed || !finding.cause.empty() ? finding.cause : finding.message},
          groups.size());
      if (is_new) groups.push_back({&finding});
      std::vector<const Check*>& checks = groups[known->second].checks;
      if (checks.empty() || checks.back() != &check) checks.push_back(&check);
    }
  }
  std::ranges::stable_sort(groups, {}, [](const FindingGroup& group) {
    return std::pair(group.finding->rule->is_warning(), group.finding->rule);
  });
  return groups;
}

std::vector<std::vector<const Check*>> GroupPasses(const Model& model) {
  std::map<std::pair<std::string, std::vector<std::string>>, std::vector<const Check*>> by_basis;
  for (const Check& check : model.checks) {
    if (check.verdict == refine::Verdict::kConforms && !check.basis.empty())
      by_basis[{SpecLabel(check.name, check.spec), check.basis}].push_back(&check);
  }
  std::vector<std::vector<const Check*>> groups;
  groups.reserve(by_basis.size());
  for (auto& [basis, checks] : by_basis) groups.push_back(std::move(checks));
  return groups;
}

std::string TallyHeading(const Model& model) {
  return report::Counted(model.checks.size(), "check") + (model.shard.empty() ? "" : " in " + model.shard) + ": ";
}

std::string TallyText(const Model& model) {
  const auto text_of = [](const report::TallyPart& part) { return part.text; };
  return TallyHeading(model) + trace::Joined(report::TallyOf(model.reports()), ", ", text_of);
}

std::string LocationText(const Location& location) {
  const std::string file = trace::PrintableLine(location.file);
  if (location.line > 0) return FileAndLine(file, location.line);
  return location.offset ? file + " offset " + std::to_string(*location.offset) : file;
}

std::string SpecLabel(const std::string& name, const std::string& spec) {
  if (name.empty()) return spec.empty() ? "(no spec)" : spec;
  return spec.empty() ? name : name + ": " + spec;
}

std::string FirstLines(const std::string& text, std::size_t size_bytes_max) {
  if (text.size() <= size_bytes_max) return text;
  const std::string_view head = trace::Utf8Prefix(text, size_bytes_max);
  return std::string(head.substr(0, head.rfind('\n'))) + "\n  ... the rest is in the output of the check\n";
}

std::string CoveredText(const std::vector<Coverage::Action>& actions) {
  return NonzeroOfAll(actions, &Coverage::Action::step_count);
}

std::string CoveredText(const std::vector<Coverage::Outcome>& outcomes) {
  return NonzeroOfAll(outcomes, &Coverage::Outcome::count);
}

}  // namespace kelpie::ci
