#include "checker/drive/run/runner.h"

#include <algorithm>
#include <utility>

#include "checker/base/assert.h"
#include "checker/driver/driven/driven_run.h"
#include "checker/program/formula_parts.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::drive {

namespace {

constexpr double kLongWaitSeconds = 1;  // for calls that should return
// For calls that may block, as a multiple of the usual time of an answer.
constexpr double kShortWaitFactor = 4;
constexpr double kShortWaitSecondsMin = 0.002;
constexpr double kShortWaitSecondsMax = 0.2;

}  // namespace

Runner::Runner(Adapter& adapter, driver::SpecSide side, trace::Header header, InputLister& lister, InputGraph& graph,
               Tally& tally)
    : adapter_(adapter),
      checker_(std::move(side), std::move(header)),
      lister_(lister),
      graph_(graph),
      tally_(tally),
      history_(lister.client_count(), adapter.operation_count(), checker_.side().mapping != nullptr),
      round_(std::make_shared<const Input>(Input::kNoAction, eval::Value(), RequestOfKind("round"), "")) {
  const program::Program& program = *checker_.side().loaded.program;
  std::vector<std::string> inputs;
  for (const InputAction& action : lister.hello()) inputs.push_back(action.name);
  if (std::ranges::any_of(program.fairness, [&](resolve::ExprId one) { return program::IsFairness(program, one); }))
    idle_ = driver::IdleEvent(inputs);
}

void Runner::Begin(InputSource& source) {
  run_ = {.fault = adapter_.Start()};
  sent_ = {};
  if (run_.fault) return;
  source_ = &source;
  situation_ = {};
  first_new_event_ = 0;
  history_.BeginRun();
  if (InputRef first = source.First()) {
    Send({std::move(first)});
  } else if (const eval::Result<InputRef> drawn = lister_.DrawInit(); drawn.ok()) {
    Send({drawn.value()});
  } else {
    run_.listing_error = drawn.error();
  }
  checker_.BeginRun();
}

const Run& Runner::RunToEnd(InputSource& source) {
  for (Begin(source); is_open();) Step();
  return run_;
}

refine::CheckResult Runner::Result() {
  if (run_.conforms) return {};
  const bool is_checked =
      !run_.listing_error && !side().mapping_error && (!run_.fault || run_.has(AdapterFault::Kind::kDied));
  return is_checked ? checker_.Result() : refine::CheckResult{.verdict = refine::Verdict::kInconclusive};
}

void Runner::Send(Call call) {
  adapter_.Send(call.input->text, 0);
  sent_ = std::move(call);
}

void Runner::SendRound(const std::vector<Call>& calls) {
  const auto may_block = [this](const Call& call) { return !lister_.hello()[call.input->action].blocks.empty(); };
  const bool is_short =
      std::ranges::any_of(calls, may_block) ||
      std::ranges::any_of(history_.open(), [&](const auto& one) { return may_block(one.second.call); });
  const double seconds =
      is_short ? std::clamp(kShortWaitFactor * adapter_.usual_seconds(), kShortWaitSecondsMin, kShortWaitSecondsMax)
               : std::min(kLongWaitSeconds, adapter_.patience_seconds());
  last_asked_ = std::chrono::steady_clock::now();
  if (!calls.empty()) last_progress_ = last_asked_;
  tally_.NoteRound(calls);
  adapter_.Send(history_.Request(calls, static_cast<std::uint64_t>(1000 * seconds)), seconds);
  sent_ = {round_};
}

void Runner::NoteAnswer(const Call& call, const trace::Event& answer) {
  tally_.NoteAnswer(call, answer);
  if (call.tag > 0 || run_.events.empty()) situation_.replies.emplace_back(call.tag, answer.claims);
}

std::optional<AdapterFault> Runner::TakeAnswer(const Call& sent) {
  auto answer = adapter_.Receive(sent.input->request);
  if (!answer) return std::move(answer.error());
  std::vector<trace::Event>& events = run_.events;
  History::Returned returned;
  for (const HistoryEntry& entry : answer->history) {
    if (auto bad = history_.Add(entry, events, returned)) return adapter_.Reject(std::move(*bad));
    last_progress_ = std::chrono::steady_clock::now();
  }
  for (const auto& [call, event] : returned) {
    NoteAnswer(call, event);
    if (event.outcome == trace::Outcome::kUnknown) situation_.uncertain.push_back(call.input);
  }
  if (sent.input != round_) {
    NoteAnswer(sent, answer->events.front());
    last_progress_ = std::chrono::steady_clock::now();
  }
  const bool has_ended = !answer->events.empty() && answer->events.back().kind == trace::EventKind::kEnd;
  std::ranges::move(answer->events, std::back_inserter(events));
  if (idle_ && (answer->is_idle || has_ended)) {
    tally_.NoteIdle();
    if (events.size() < 2 || !driver::IsIdleEvent(events[events.size() - (has_ended ? 2 : 1)]))
      events.insert(events.end() - (has_ended ? 1 : 0), *idle_);
  } else if (answer->is_idle) {
    tally_.NoteDoubt(trace::DoubtKind::kUncheckedAnswer,
                     "answers have `idle`, but the model has no SPECIFICATION with WF or SF");
  }
  return std::nullopt;
}

void Runner::EndWithFault(AdapterFault fault, const Call& sent) {
  run_.fault = std::move(fault);
  history_.AddUnreportedCalls(run_.events);
  tally_.NoteAnswer(sent, {.outcome = trace::Outcome::kUnknown});
  const trace::Value& request = sent.input->request;
  run_.events.push_back(run_.has(AdapterFault::Kind::kDied) ? DeathEvent(request) : UnansweredEvent(request));
  checker_.Feed(run_.events);
  EndRun();
}

bool Runner::AwaitReturns() {
  if (history_.open().empty()) return false;
  const bool must_return = std::ranges::any_of(history_.open(), [this](const auto& one) {
    return !one.second.is_called || lister_.hello()[one.second.call.input->action].blocks.empty();
  });
  if (!must_return && (has_overdue_call_ || !checker_.IsReturnDue(run_.events))) return false;
  // Up to the request, because its answer may have waited while Kelpie served another adapter.
  if (std::chrono::duration<double>(last_asked_ - last_progress_).count() <= adapter_.patience_seconds()) {
    SendRound({});
    return true;
  }
  if (checker_.IsReturnDue(run_.events)) {
    run_.events.push_back(driver::OverdueEvent());
    checker_.Feed(run_.events);
    if (checker_.IsRefuted(run_.events)) {
      (void)adapter_.GiveUp();  // its clients may be stuck
      EndRun();
      return true;
    }
  }
  if (must_return) {
    EndWithFault(adapter_.GiveUp(), {round_});
    return true;
  }
  has_overdue_call_ = true;
  tally_.NoteDoubt(trace::DoubtKind::kOpenCall,
                   "a call of " + lister_.hello()[history_.open().begin()->second.call.input->action].name +
                       " stayed open, which only a step that nobody reported can explain");
  return false;
}

void Runner::Step() {
  KELPIE_ASSERT(is_open(), "a request waits for its answer");
  const Call sent = std::exchange(sent_, {});
  const std::size_t known_count = run_.events.size();
  if (std::optional<AdapterFault> fault = TakeAnswer(sent)) return EndWithFault(std::move(*fault), sent);
  checker_.Feed(run_.events);
  const auto ends_run = [](const trace::Event& event) {
    return event.kind == trace::EventKind::kEnd || (event.outcome == trace::Outcome::kUnknown && event.has_input());
  };
  if (!side().is_judged() && std::ranges::none_of(std::span(run_.events).subspan(known_count), ends_run)) {
    if (AwaitReturns()) return;
    SendNext(*sent.input);
  }
  if (!is_open()) EndRun();
}

void Runner::SendNext(const Input& answered) {
  if (source_ != nullptr) {
    std::vector<eval::State> states = checker_.States(run_.events);
    if (states.empty()) return;
    situation_.has_had_round = checker_.has_calls();
    const eval::Result<PositionRef> position =
        checker_.has_calls() ? graph_.Sample(std::move(states)) : graph_.Locate(std::move(states));
    if (!position.ok()) {
      run_.listing_error = position.error();
      return;
    }
    situation_.position = position.value();
    situation_.answer = std::span(run_.events).subspan(std::exchange(first_new_event_, run_.events.size()));
    situation_.open.clear();
    for (const auto& [number, operation] : history_.open()) situation_.open.push_back(operation.call);
    Turn turn = source_->Next(situation_);
    situation_.replies.clear();
    if (turn.is_round) return SendRound(turn.calls);
    if (!turn.calls.empty()) return Send(std::move(turn.calls.front()));
    source_ = nullptr;
    // A call that should stay open gets one more chance to return.
    if (!history_.open().empty()) return SendRound({});
  }
  if (&answered != lister_.observe().get()) Send({lister_.observe()});
}

void Runner::EndRun() {
  for (const auto& [number, operation] : history_.open())
    tally_.NoteAnswer(operation.call, {.outcome = trace::Outcome::kUnknown});
  if (checker_.has_calls()) tally_.NoteOverlaps(run_.events);
  if (!run_.listing_error && (!run_.fault || run_.has(AdapterFault::Kind::kDied)))
    run_.conforms = checker_.EndRun(run_.events);
}

}  // namespace kelpie::drive
