#include "checker/eval/cache/loop_selection.h"

#include <algorithm>
#include <utility>

#include "checker/eval/analysis/code_footprint.h"
#include "checker/eval/cache/element_index.h"
#include "checker/eval/expr/differing_keys.h"
#include "checker/eval/expr/set_operations.h"
#include "checker/eval/scoped_value.h"

namespace kelpie::eval {

namespace {

std::vector<SlotId> ElementOfLoop(const Code& code, const Loop& loop) {
  return SlotsOfElement(code.bound(code.node(loop.id))[loop.binder], loop.slot);
}

// What an index reads for a test. The more it reads, the sooner it is out of date.
enum class TestInputs : std::uint8_t { kElement, kState, kParameters };

TestInputs InputsOfTest(const Code& code, const Loop& loop, const ElementTest& test) {
  CodeFootprint footprint(code);
  if (test.has_key() || test.kind == ElementTest::Kind::kOfElement)
    footprint.Add(test.has_key() ? test.key : test.node);
  const std::vector<SlotId> element = ElementOfLoop(code, loop);
  if (footprint.ReadsOtherLocals({element.begin(), element.end()})) return TestInputs::kParameters;
  return footprint.variables().empty() ? TestInputs::kElement : TestInputs::kState;
}

// An index is built again whenever an input of its tests changes as a whole, as `now` does in IsDue(m, now). So it
// has only the tests that it needs to reach a first equality, and behind that none that reads more than the element.
void CutTests(const Code& code, const Loop& loop, std::vector<ElementTest>& tests) {
  const Node& node = code.node(loop.id);
  const auto reads_more = [&](const ElementTest& test) {
    return test.kind == ElementTest::Kind::kOfElement && InputsOfTest(code, loop, test) > TestInputs::kElement;
  };
  auto first = std::ranges::find(tests, ElementTest::Kind::kEquality, &ElementTest::kind);
  // Without an equality, a \A or a filter follows the change of its elements by itself.
  const bool needs_index = node.op != Opcode::kForAll && node.op != Opcode::kSetFilter;
  const ElementTest::Kind last_kind =
      first != tests.end() ? ElementTest::Kind::kEquality : ElementTest::Kind::kOfElement;
  const auto is_useful = [&](const ElementTest& test) {
    return test.kind == last_kind || (needs_index && test.is_sorting());
  };
  if (first == tests.end() && needs_index) first = std::ranges::find_if(tests, is_useful);
  tests.erase(first == tests.end() ? tests.begin() : std::find_if(first + 1, tests.end(), reads_more), tests.end());
  while (!tests.empty() && !is_useful(tests.back())) tests.pop_back();
}

// An earlier test of the element might fail with an error, also where the two functions agree.
std::vector<ElementTest> TestsToDifference(std::span<const ElementTest> tests) {
  const auto first = std::ranges::find_if(tests, [](const ElementTest& test) {
    return test.kind != ElementTest::Kind::kOfContext && test.kind != ElementTest::Kind::kSet;
  });
  if (first == tests.end() || !first->differing) return {};
  return {tests.begin(), first + 1};
}

// Adds a stage for each prefix of the tests that selects by one from `first_new` on, and behind which the index would
// get another input.
void AddStages(const Code& code, const Loop& loop, const ElementTests& tests, std::size_t first_new,
               std::vector<IndexPlan>& stages) {
  using Kind = ElementTest::Kind;
  ElementTests prefix{.memo_slots = tests.memo_slots};
  bool selects = false;
  bool has_context = false;
  for (const ElementTest& test : tests.all) {
    if (selects &&
        (test.set_side != ElementTest::SetSide::kNone || InputsOfTest(code, loop, test) > TestInputs::kElement)) {
      stages.push_back(PlanOf(code, loop, prefix));
      selects = has_context = false;
    }
    prefix.all.push_back(test);
    if (prefix.all.size() <= first_new) continue;
    selects = selects || test.kind == Kind::kOfElement || test.kind == Kind::kEquality || test.is_sorting();
    has_context = has_context || test.kind == Kind::kOfContext;
  }
  if (selects || has_context) stages.push_back(PlanOf(code, loop, std::move(prefix)));
}

LoopPlan::Alternative PlanOfAlternative(const Code& code, const Loop& loop, const ElementTests& tests) {
  const auto has_parameters = [&](const ElementTest& test) {
    return InputsOfTest(code, loop, test) == TestInputs::kParameters;
  };
  ElementTests shared = tests;  // by all values of the parameters
  for (ElementTest& test : shared.all) {
    if (has_parameters(test)) test = MembershipAsComparison(code, ElementOfLoop(code, loop), test);
  }
  shared.all.erase(std::ranges::find_if(shared.all, has_parameters), shared.all.end());
  LoopPlan::Alternative alternative{.branches = tests.branches};
  AddStages(code, loop, shared, 0, alternative.stages);
  const auto first_own = static_cast<std::size_t>(std::ranges::find_if(tests.all, has_parameters) - tests.all.begin());
  AddStages(code, loop, tests, first_own, alternative.stages);
  return alternative;
}

bool MayLeadToClaim(const Code& code, const LoopPlan::Alternative& alternative, const ClaimedAction& claim) {
  for (const auto& [id, is_disjunct] : alternative.branches) {
    if (is_disjunct && !claim.MayBeIn(code.node(id))) return false;
    if (!is_disjunct && code.calls[code.node(id).b].effective == claim.paths->definition) break;
  }
  return true;
}

// Nothing: no stage has an index now. `path` keeps the runs of the alternatives apart.
std::optional<Value> SelectByStages(Interpreter& in, const Loop& loop, std::span<const IndexPlan> stages,
                                    const LoopElements& elements, Value* f, std::uint64_t path) {
  std::optional<Value> selected;
  for (const IndexPlan& stage : stages) {
    path = MixHash(path, selected ? 1 : 2);
    const ScopedValue of_this_group(in.loops().path(), path);
    std::optional<Value> fewer =
        SelectByIndex(in, loop, stage, selected ? LoopElements(*selected) : elements, f, &path);
    if (fewer) selected = std::move(fewer);
    if (selected && !LoopRun::IsWorthIt(in, selected->size())) break;
  }
  return selected;
}

// Nothing: an alternative has no index now, or the union would take as long as the loop.
std::optional<Value> SelectByAlternatives(Interpreter& in, const Loop& loop, const LoopPlan& plan,
                                          const LoopElements& elements, Value* f, const ClaimedAction* claim) {
  Value all = Value::SetFromSorted({});
  std::uint64_t number = 0;
  for (const LoopPlan::Alternative& alternative : plan.alternatives) {
    const std::uint64_t path = MixHash(in.loops().path(), ++number);
    if (claim != nullptr && !MayLeadToClaim(in.code(), alternative, *claim)) continue;
    const std::optional<Value> more = SelectByStages(in, loop, alternative.stages, elements, f, path);
    if (!more || std::min(all.size(), more->size()) > Value::kBlockMax) return std::nullopt;
    all = all.size() == 0 ? *more : CombineComparable(Opcode::kUnion, all, *more);
  }
  return all;
}

// A \A or a filter whose runs are short although many elements are selected follows the change by itself.
void NoteLargeSelection(const Node& node, LoopPlan& plan) {
  if (node.op == Opcode::kExists || ++plan.large_selection_count <= 2 * plan.long_run_count) return;
  plan.large_selection_count = plan.long_run_count = 0;
  plan.slow_from *= 2;
}

void NarrowLoop(Interpreter& in, const Loop& loop, LoopElements& elements, Value* f, NodeId body,
                const ClaimedAction* claim) {
  const Node& node = in.node(loop.id);
  LoopPlan& plan = PlanOfLoop(in, loop, body);
  const IndexPlan& first = plan.first_tests;
  if (!first.tests_to_difference.empty() && FindWanted(in, first, first.tests_to_difference, f) &&
      SelectDifferingKeys(in, loop.id, first.tests_to_difference.back(), elements, f))
    return;
  std::optional<Value> selected;
  // A listing of arguments does not evaluate the guards.
  if (plan.is_slow() && (claim == nullptr || in.now().request->listing == nullptr)) {
    if (plan.alternatives.empty()) {
      for (const ElementTests& tests : FindAlternatives(in.code(), node, loop.binder, loop.slot, body))
        plan.alternatives.push_back(PlanOfAlternative(in.code(), loop, tests));
    }
    selected = SelectByAlternatives(in, loop, plan, elements, f, claim);
    if (!selected || LoopRun::IsWorthIt(in, selected->size())) NoteLargeSelection(node, plan);
  }
  if (!selected && !first.tests.empty()) selected = SelectByIndex(in, loop, first, elements, f);
  // A loop that visits all of a large group follows a range better than a set of positions.
  constexpr std::size_t kFewPositions = 32;
  if (selected &&
      (!elements.is_range() || selected->size() < kFewPositions || node.op == Opcode::kExists || plan.is_slow()))
    elements = LoopElements(std::move(*selected));
}

}  // namespace

LoopPlan& PlanOfLoop(Interpreter& in, const Loop& loop, NodeId body) {
  const auto [place, is_new] =
      in.loops().loop_plans().try_emplace({in.now().compiled, loop.id, loop.binder, loop.slot, body});
  LoopPlan& plan = place->second;
  if (!is_new) return plan;
  ElementTests tests = FindElementTests(in.code(), in.node(loop.id), loop.binder, loop.slot, body);
  std::vector<ElementTest> tests_to_difference = TestsToDifference(tests.all);
  CutTests(in.code(), loop, tests.all);
  plan.first_tests = PlanOf(in.code(), loop, std::move(tests));
  if (!plan.first_tests.body.is_tuple) plan.first_tests.tests_to_difference = std::move(tests_to_difference);
  plan.slow_from = 2 + in.options().cached_loop_min / 4;
  return plan;
}

void NoteVisits(Interpreter& in, const Loop& loop, std::size_t count, NodeId body) {
  if (LoopRun::IsWorthIt(in, count) && LoopRun::IsFollowed(in)) ++PlanOfLoop(in, loop, body).long_run_count;
}

void SelectElements(Interpreter& in, const Loop& loop, LoopElements& elements, Value* f, NodeId body) {
  if (!LoopRun::IsFollowed(in)) return;
  NarrowLoop(in, loop, elements, f, body, nullptr);
  // These keep no runs.
  if (body != kNoNode || in.node(loop.id).op == Opcode::kChoose) NoteVisits(in, loop, elements.size(), body);
}

void SelectForAction(Interpreter& in, const Loop& loop, LoopElements& elements, Value* f, const ClaimedAction* claim) {
  if (!LoopRun::IsFollowed(in)) return;
  NarrowLoop(in, loop, elements, f, kNoNode, claim);
  NoteVisits(in, loop, elements.size());
}

}  // namespace kelpie::eval
