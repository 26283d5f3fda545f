#include "checker/driver/reading/engine.h"

#include <utility>

#include "checker/base/assert.h"
#include "checker/driver/input/read_warnings.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

// Where time stamps order all steps, it does not matter which files are nodes.
void DropDoubtsThatStampsSettle(const trace::file::StampOrder& order, refine::CheckResult& result) {
  if (order.orders_all_steps && !HasDoubt(result, trace::DoubtKind::kEqualTimes)) {
    TakeDoubt(result, trace::DoubtKind::kGuessedNodes);
    TakeDoubt(result, trace::DoubtKind::kPartsAsNodes);
  }
  // Undeclared stamps only choose among the orders of concurrent logs, so they need not order anything.
  if (!order.is_declared) TakeDoubt(result, trace::DoubtKind::kEqualTimes);
}

}  // namespace

std::unique_ptr<TraceInput> InputFor(const Engine& engine, Reading reading, CheckOptions options, InputSource source) {
  source.takes_shortcuts = engine.kind == Engine::Kind::kWholeLog;
  source.is_corrected = options.at == 0;
  return std::make_unique<TraceInput>(std::move(reading), std::move(options), std::move(source));
}

Attempt RunEngine(const Engine& engine, std::unique_ptr<TraceInput> input) {
  Attempt attempt = engine.check(*input);
  while (input->Correct(attempt.cases) || attempt.has_new_files) attempt = engine.check(*input);
  KELPIE_ASSERT(!attempt.cases.empty(), "a check that need not be repeated has a result");
  for (const SpecSide& side : attempt.sides) {
    if (!side.mapping) continue;
    observe::OpenChoices& choices = side.mapping->audit().open_choices();
    attempt.open_choices.rivals.insert(choices.rivals.begin(), choices.rivals.end());
    attempt.open_choices.spellings.merge(choices.spellings);
  }
  if (const auto& order = input->reading().lanes.reader.stamp_order) {
    for (report::CheckCase& c : attempt.cases) DropDoubtsThatStampsSettle(*order, c.result);
  }
  attempt.input = std::move(input);
  return attempt;
}

Attempt RunEngine(const Engine& engine, Reading reading, CheckOptions options) {
  return RunEngine(engine, InputFor(engine, std::move(reading), std::move(options)));
}

}  // namespace kelpie::driver
