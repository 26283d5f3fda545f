#include "checker/drive/runner.h"

#include <algorithm>
#include <utility>

#include "checker/base/assert.h"

namespace kelpie::drive {

Runner::Runner(Adapter& adapter, driver::SpecSide side, const InputLister& lister, InputGraph& graph)
    : adapter_(adapter), side_(std::move(side)), lister_(lister), graph_(graph) {
  KELPIE_ASSERT(side_.checker != nullptr, "the specification was loaded");
  for (const InputAction& action : lister.hello()) counts_.push_back({action.name});
}

void Runner::Begin(InputSource& source) {
  run_.events.clear();
  run_.conforms = false;
  run_.listing_error.reset();
  open_.reset();
  run_.fault = adapter_.Start();
  if (run_.fault) return;
  source_ = &source;
  Send(lister_.init(), false);
  if (std::exchange(is_used_, true)) side_.checker->BeginRun();
  if (side_.mapping) side_.mapping->BeginRun();
  side_.mapping_error.reset();
}

const Run& Runner::RunToEnd(InputSource& source) {
  for (Begin(source); is_open();) Step();
  return run_;
}

void Runner::Send(InputRef input, bool is_probe) {
  adapter_.Send(input->text);
  if (is_probe) ++counts_[input->action].probes;
  open_ = std::move(input);
}

void Runner::Feed(trace::Event event) {
  where_.index = event.id.seq = run_.events.size() + 1;
  where_.line = where_.index + 1;  // in a saved run
  where_.id = event.id;
  if (!side_.is_judged()) side_.Feed(event, where_);
  run_.events.push_back(std::move(event));
}

void Runner::Count(const Input& input, const trace::Event& answer) {
  if (input.action == Input::kNoAction) return;
  InputCounts& counts = counts_[input.action];
  ++counts.sent;
  const auto is_input = [&](const trace::Claim& step) { return step.action == counts.action; };
  const auto has_input = [&](const trace::Claim& claim) {
    return is_input(claim) || std::ranges::any_of(claim.steps, is_input);
  };
  switch (run_.fault ? trace::Outcome::kUnknown : answer.outcome.value_or(trace::Outcome::kOk)) {
    case trace::Outcome::kOk: ++(std::ranges::any_of(answer.claims, has_input) ? counts.taken : counts.replaced); break;
    case trace::Outcome::kRefused: ++counts.refused; break;
    case trace::Outcome::kFailed: ++counts.failed; break;
    case trace::Outcome::kUnknown: ++counts.unknown; break;
  }
}

void Runner::Step() {
  KELPIE_ASSERT(is_open(), "a request waits for its answer");
  const InputRef input = std::move(open_);
  const std::size_t first_event = run_.events.size();
  auto answer = adapter_.Receive(input->request);
  if (answer) {
    for (trace::Event& event : *answer) Feed(std::move(event));
  } else {
    run_.fault = std::move(answer.error());
    Feed(run_.fault->kind == AdapterFault::Kind::kDied ? DeathEvent(input->request) : UnansweredEvent(input->request));
  }
  Count(*input, run_.events[first_event]);
  if (run_.fault || side_.is_judged()) return;
  const trace::Event& last = run_.events.back();
  if (last.kind != trace::EventKind::kEnd && last.outcome != trace::Outcome::kUnknown) SendNext(*input, first_event);
  if (!is_open() && !run_.listing_error) run_.conforms = side_.checker->EndRun();
}

void Runner::SendNext(const Input& answered, std::size_t first_event) {
  if (source_ != nullptr) {
    const eval::Result<PositionRef> position = graph_.Locate(side_.checker->States());
    if (!position.ok()) {
      run_.listing_error = position.error();
      return;
    }
    const Choice* const choice = source_->Next(std::span(run_.events).subspan(first_event), position.value());
    if (choice != nullptr) return Send(choice->input, choice->kind == InputKind::kProbe);
    source_ = nullptr;
  }
  if (&answered != lister_.observe().get()) Send(lister_.observe(), false);
}

}  // namespace kelpie::drive
