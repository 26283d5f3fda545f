#include "checker/report/junit.h"

#include <algorithm>

#include "checker/report/text/entity_text.h"
#include "checker/report/phrases.h"
#include "checker/report/text.h"
#include "checker/report/xml.h"
#include "trace/value/printable.h"

namespace kelpie::report {

namespace {

enum class CaseResult : std::uint8_t { kPassed, kFailed, kError, kSkipped };

struct TestCase {
  std::string class_name;
  std::string name;
  CaseResult result = CaseResult::kPassed;
  std::string type;     // of a failure or error
  std::string message;  // one line
  std::string text;     // all of it
  double seconds = 0;
};

std::string FirstLine(const std::string& text) { return text.substr(0, text.find('\n')); }

void WriteCase(const TestCase& one, XmlWriter& xml) {
  xml.Open("testcase").Attribute("classname", one.class_name).Attribute("name", one.name);
  xml.Attribute("time", FixedText(one.seconds, 3));
  switch (one.result) {
    case CaseResult::kPassed:
      if (!one.text.empty()) xml.Open("system-out").Text(one.text).Close();
      break;
    case CaseResult::kSkipped: xml.Open("skipped").Attribute("message", one.message).Close(); break;
    case CaseResult::kFailed:
    case CaseResult::kError:
      xml.Open(one.result == CaseResult::kFailed ? "failure" : "error").Attribute("type", one.type);
      xml.Attribute("message", one.message).Text(one.text).Close();
      break;
  }
  xml.Close();
}

std::string Write(const std::string& suite, const std::vector<TestCase>& cases, double seconds) {
  const auto count = [&cases](CaseResult result) {
    return std::to_string(std::ranges::count(cases, result, &TestCase::result));
  };
  XmlWriter xml;
  for (const std::string_view element : {"testsuites", "testsuite"}) {
    xml.Open(element).Attribute("name", suite).Attribute("tests", std::to_string(cases.size()));
    xml.Attribute("failures", count(CaseResult::kFailed)).Attribute("errors", count(CaseResult::kError));
    // The schema of Jenkins' xUnit plugin allows `skipped` on a suite only.
    if (element == "testsuite") xml.Attribute("skipped", count(CaseResult::kSkipped));
    xml.Attribute("time", FixedText(seconds, 3));
  }
  for (const TestCase& one : cases) WriteCase(one, xml);
  xml.Close().Close();
  return xml.text();
}

CaseResult ResultOf(refine::Verdict verdict) {
  if (verdict == refine::Verdict::kConforms) return CaseResult::kPassed;
  return verdict == refine::Verdict::kViolates ? CaseResult::kFailed : CaseResult::kError;
}

TestCase TestOfCause(const EntityCause& cause, const TestCase& of_log, const CheckReport& log) {
  const refine::Verdict verdict = VerdictOfCause(cause, log.verdict);
  TestCase one{.class_name = of_log.class_name,
               .name = of_log.name + ": " + trace::PrintableLine(cause.title),
               .result = cause.is_accepted ? CaseResult::kSkipped : ResultOf(verdict),
               .type = refine::NameOf(verdict),
               .message = (cause.is_accepted ? "accepted: " : "") + CauseSummary(cause),
               .text = CauseText(cause)};
  // The log may have no test case of its own.
  if (const std::string caveats = CaveatLines(log); log.do_causes_decide && !caveats.empty())
    one.text += "the whole log:\n" + caveats;
  if (const auto& check = cause.example.check.result.check; check && one.result == CaseResult::kFailed)
    one.type += " check " + std::to_string(static_cast<int>(*check));
  return one;
}

// What of an exploration is decided, one case each.
class ExplorationCases {
 public:
  ExplorationCases(const explore::ExploreResult& result, const program::Program& program, std::string text)
      : result_(result), class_name_(program.spec->name), text_(std::move(text)) {}

  // `is_decider`: its violation is this outcome. `name` is what a violation calls it.
  void Add(const std::string& title, explore::Outcome violation, const std::string& name) {
    using explore::Outcome;
    TestCase one{.class_name = class_name_, .name = title};
    const Outcome outcome = result_.outcome;
    // A postcondition is asked when everything else has held, up to the first that is false.
    const bool is_finished = outcome == Outcome::kOk || (outcome == Outcome::kPostcondition && !is_failure_placed_);
    if (outcome == violation && (name.empty() || name == result_.violated)) {
      Fail(one);
    } else if (!is_finished) {
      one.result = CaseResult::kSkipped;
      one.message = "not decided: the exploration ended before (" + std::string(explore::NameOf(outcome)) + ")";
    }
    cases_.push_back(std::move(one));
  }

  void AddUndecided(const std::string& title) {
    cases_.push_back({.class_name = class_name_,
                      .name = title,
                      .result = CaseResult::kSkipped,
                      .message = "the exploration has not decided this liveness property"});
  }

  // The exploration as a whole stands for every outcome that no other case took.
  std::vector<TestCase> Finish(double seconds) {
    TestCase whole{.class_name = class_name_, .name = "exploration", .text = text_, .seconds = seconds};
    if (result_.outcome != explore::Outcome::kOk && !is_failure_placed_) Fail(whole);
    cases_.insert(cases_.begin(), std::move(whole));
    return std::move(cases_);
  }

 private:
  void Fail(TestCase& one) {
    const bool is_violation = ExitOf(result_.outcome) == 1;
    one.result = is_violation ? CaseResult::kFailed : CaseResult::kError;
    one.type = explore::NameOf(result_.outcome);
    one.message = FirstLine(text_);
    one.text = text_;
    is_failure_placed_ = true;
  }

  const explore::ExploreResult& result_;
  std::string class_name_;
  std::string text_;
  std::vector<TestCase> cases_;
  bool is_failure_placed_ = false;
};

}  // namespace

std::string CheckJUnit(const std::vector<CheckReport>& checks) {
  std::vector<TestCase> tests;
  double seconds = 0;
  for (const CheckReport& c : checks) {
    TestCase one{.class_name = (c.name.empty() ? "" : c.name + ".") + (c.spec.empty() ? "(no spec)" : c.spec) + c.instance,
                 .name = c.trace};
    one.result = ResultOf(c.verdict);
    one.type = refine::NameOf(c.verdict);
    if (one.result == CaseResult::kFailed && c.failed_check > 0) one.type += " check " + std::to_string(c.failed_check);
    one.text = c.text;
    one.message = FirstLine(one.text);
    one.seconds = c.seconds;
    seconds += c.seconds;
    if (!c.do_causes_decide) tests.push_back(one);
    if (!c.entities) continue;
    for (const EntityCause& cause : c.entities->causes) tests.push_back(TestOfCause(cause, one, c));
  }
  return Write("kelpie check", tests, seconds);
}

std::string CheckJUnit(const std::vector<CheckCase>& cases) {
  std::vector<CheckReport> checks;
  for (const CheckCase& c : cases) checks.emplace_back(ReportOf(c)).text = CheckText(c);
  return CheckJUnit(checks);
}

std::string ExploreJUnit(const explore::ExploreResult& result, const program::Program& program,
                         const tla::SourceMap& sources, double seconds, bool is_deadlock_checked) {
  return ExploreJUnit(Exploration{result, seconds, {}}, program, sources, is_deadlock_checked);
}

std::string ExploreJUnit(const Exploration& explored, const program::Program& program, const tla::SourceMap& sources,
                         bool is_deadlock_checked) {
  using explore::Outcome;
  const explore::ExploreResult& result = explored.result;
  const double seconds = explored.seconds;
  ExplorationCases all(result, program, ExploreText(explored, program, sources));
  if (!program.spec->assumptions.empty()) all.Add("ASSUME", Outcome::kAssumption, "");
  for (const auto& invariant : program.invariants)
    all.Add("INVARIANT " + invariant.name, Outcome::kInvariant, invariant.name);
  for (const auto& property : program.action_properties)
    all.Add("PROPERTY " + property.name, Outcome::kProperty, property.name);
  for (const std::string& name : program.initial_properties) all.Add("PROPERTY " + name, Outcome::kProperty, name);
  for (const auto& property : program.liveness) {
    if (std::ranges::count(result.undecided, property.name) > 0) {
      all.AddUndecided("PROPERTY " + property.name);
    } else {
      all.Add("PROPERTY " + property.name, Outcome::kProperty, property.name);
    }
  }
  if (is_deadlock_checked) all.Add("no deadlock", Outcome::kDeadlock, "");
  const auto add_at_end = [&](const char* statement, const std::vector<resolve::DefinitionId>& ids) {
    for (const resolve::DefinitionId id : ids) {
      const std::string& name = program.spec->definition(id).name;
      all.Add(statement + name, Outcome::kPostcondition, name);
    }
  };
  add_at_end("POSTCONDITION ", program.model->postconditions);
  add_at_end("_POSSIBLE ", program.model->possible);
  return Write("kelpie explore", all.Finish(seconds), seconds);
}

std::string BadSpecJUnit(const std::string& spec_file, const std::string& rendered) {
  const TestCase one{.class_name = spec_file,
                     .name = "exploration",
                     .result = CaseResult::kError,
                     .type = "bad_input",
                     .message = FirstLine(rendered),
                     .text = rendered};
  return Write("kelpie explore", {one}, 0);
}

}  // namespace kelpie::report
