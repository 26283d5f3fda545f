// The last cut of a refutation, enumerated once more by the naive evaluator: no step from any of its states explains
// the event that was refused.
#include <gtest/gtest.h>

#include <algorithm>

#include "checker/refine/checker.h"
#include "checker/report/json/json_value.h"
#include "tests/semantics/laws/laws.h"
#include "tests/model_checking/naive/evaluator.h"
#include "tests/support/seeds.h"
#include "trace/file/json_read.h"

namespace kelpie::laws::last_cut_test {
namespace {

trace::Event Parse(const Json& event, std::size_t index) {
  trace::file::ParsedLine line;
  trace::file::JsonFailure failure;
  EXPECT_TRUE(trace::file::ReadJsonLine(event.dump(), 100, line, failure)) << failure.message;
  line.event.id.seq = index + 1;
  return line.event;
}

class NaiveJudge {
 public:
  explicit NaiveJudge(const LawSpec& spec) : program_(*spec.program), naive_(spec.program, {}, {}) {}

  // Does a step from one of the states explain the event?
  bool IsExplained(const Json& event, const observe::ObservedStep& step, const std::vector<eval::State>& states) {
    bool is_explained = false;
    for (const eval::State& state : states) {
      if (observe::FirstReadMismatch(step.reads, state)) continue;
      const auto status = naive_.Successors(state, {}, [&](const naive::Successor& next) {
        is_explained = IsClaimed(event["claims"][0], next.action) &&
                       !observe::FirstUpdateMismatch(step, state, next.state) && Keeps(state, next.state);
        return !is_explained;
      });
      EXPECT_FALSE(status) << status->message;
      if (is_explained) return true;
    }
    return false;
  }

 private:
  [[nodiscard]] bool IsClaimed(const Json& claim, const eval::ActionInstance& action) const {
    if (!claim.contains("action")) return true;
    if (!action.definition.is_valid() || claim["action"] != program_.spec->definition(action.definition).name)
      return false;
    return !claim.contains("args") ||
           std::all_of(action.arguments.begin(), action.arguments.end(), [&](const auto& argument) {
             return !claim["args"].contains(argument.first) ||
                    Json(report::ToItf(argument.second)) == claim["args"][argument.first];
           });
  }

  bool Keeps(const eval::State& state, const eval::State& next) {
    for (const program::Invariant& invariant : program_.invariants) {
      if (!naive_.Holds(invariant.expr, &next).value()) return false;
    }
    return std::all_of(program_.action_properties.begin(), program_.action_properties.end(), [&](const auto& property) {
      return naive_.SquareHolds(property.action, property.subscript, state, next).value();
    });
  }

  const program::Program& program_;
  naive::Evaluator naive_;
};

TEST(LastCut, NoStateOfItExplainsTheRefusedEvent) {
  test::Seeds seeds(1, 300);
  std::size_t refused = 0;
  std::size_t explained = 0;  // the event as it was before it was altered
  for (const std::uint64_t seed : seeds) {
    const LawSpec spec = LoadLawSpec(RandomSpec(seed));
    ASSERT_TRUE(spec.program) << spec.diagnostics;
    Rng rng(seed);
    std::string error;
    const auto behavior = RandomBehavior(spec, rng, 6, error);
    if (!behavior || behavior->steps.empty()) continue;
    const Events whole = Observe(spec, *behavior);
    const Events events = Alter(whole, rng);
    refine::Checker checker(spec.program, {}, {}, {}, {});
    std::size_t at = 0;
    while (at < events.size() && !checker.is_final()) {
      refine::EventReference where;
      where.index = at + 1;
      (void)checker.Feed(Parse(events[at], at), where);
      ++at;
    }
    if (!checker.is_final() || events[--at]["kind"] != "step") continue;
    const std::vector<eval::State> states = checker.States();
    if (checker.Finish().verdict != refine::Verdict::kViolates) continue;
    ++refused;
    ASSERT_FALSE(states.empty());
    observe::Observer observer(spec.program, {});
    NaiveJudge judge(spec);
    const auto step_of = [&](const Json& event) { return observer.Observe(Parse(event, at)).value().steps.front(); };
    EXPECT_FALSE(judge.IsExplained(events[at], step_of(events[at]), states))
        << spec.text.module << events[at] << "\nseed " << seed;
    const bool is_altered_here =
        events.size() == whole.size() &&
        std::equal(events.begin(), events.begin() + static_cast<std::ptrdiff_t>(at), whole.begin());
    if (is_altered_here) explained += judge.IsExplained(whole[at], step_of(whole[at]), states) ? 1 : 0;
  }
  if (!seeds.are_fixed()) return;
  EXPECT_GT(refused, 60U);
  EXPECT_GT(explained, refused / 4) << "a judge that explains nothing would find no fault";
}

}  // namespace
}  // namespace kelpie::laws::last_cut_test
