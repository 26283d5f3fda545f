#include "checker/drive/run/history.h"

#include <algorithm>
#include <charconv>

#include "checker/driver/driven/driven_run.h"
#include "checker/observe/exchange.h"

namespace kelpie::drive {

namespace {

trace::Event CallEvent(std::uint64_t number, const History::Operation& operation) {
  const trace::Value& request = operation.call.input->request;
  std::vector<trace::Value::Field> fields = request.fields();
  fields.emplace_back("client", trace::Value::Int(static_cast<std::int64_t>(operation.call.client)));
  fields.emplace_back("round", trace::Value::Int(static_cast<std::int64_t>(operation.round)));
  return {.kind = trace::EventKind::kCall,
          .claims = {observe::RequestedClaim(request)},
          .operation = std::to_string(number),
          .input = trace::Value::Record(std::move(fields))};
}

bool IsAsRequested(const trace::Claim& step, const trace::Claim& requested) {
  const auto is_kept = [&](const auto& argument) { return std::ranges::count(step.args.named, argument) > 0; };
  return step.action == requested.action && std::ranges::all_of(requested.args.named, is_kept);
}

// An operation is one step. So each further step of an answer becomes an operation that spans the same time.
void AddReturnEvents(const std::string& operation, const trace::Event& answer, std::vector<trace::Event>& events) {
  using trace::EventKind;
  const auto call = std::ranges::find(events, operation, &trace::Event::operation) - events.begin();
  if (answer.outcome == trace::Outcome::kRefused) driver::MarkAsRefused(events[call]);
  if (answer.outcome || answer.kind != EventKind::kStep) {
    const trace::Outcome outcome =
        answer.outcome == trace::Outcome::kUnknown ? trace::Outcome::kUnknown : trace::Outcome::kFailed;
    events.push_back({.kind = EventKind::kReturn, .operation = operation, .outcome = outcome});
    return;
  }
  const std::vector<trace::Claim>& steps =
      answer.claims.front().steps.empty() ? answer.claims : answer.claims.front().steps;
  trace::Claim& requested = events[call].claims.front();
  if (!IsAsRequested(steps.front(), requested)) requested = {.action = steps.front().action};
  trace::Claim outputs = steps.front();
  for (const trace::Value::Field& argument : requested.args.named) std::erase(outputs.args.named, argument);
  events.push_back({.kind = EventKind::kReturn, .claims = {std::move(outputs)}, .operation = operation});
  for (std::ptrdiff_t i = 1; i < std::ssize(steps); ++i) {
    const std::string name = operation + "." + std::to_string(i + 1);
    events.insert(events.begin() + call + i,
                  {.kind = EventKind::kCall, .claims = {{.action = steps[i].action}}, .operation = name});
    events.push_back({.kind = EventKind::kReturn, .claims = {steps[i]}, .operation = name});
  }
}

}  // namespace

void History::BeginRun() {
  earlier_count_ = operation_count_;
  round_count_ = 0;
  open_.clear();
}

std::string History::Request(const std::vector<Call>& calls, std::uint64_t wait_ms) {
  round_count_ += calls.empty() ? 0 : 1;
  std::vector<std::string> lists(client_count_);
  for (const Call& call : calls) {
    open_[++operation_count_] = {call, round_count_};
    std::string& list = lists[call.client];
    list.append(list.empty() ? "" : ", ").append(R"({"operation": ")").append(std::to_string(operation_count_));
    list.append("\", ").append(call.input->text, 1);
  }
  std::string line = R"({"kind": "round", "wait_ms": )" + std::to_string(wait_ms) + R"(, "clients": [)";
  for (std::size_t client = 0; client < lists.size(); ++client)
    line.append(client == 0 ? "[" : ", [").append(lists[client]).append("]");
  return line + "]}";
}

std::optional<observe::BadInput> History::Add(const HistoryEntry& entry, std::vector<trace::Event>& events,
                                              Returned& returned) {
  const auto fail = [&](const char* message) {
    return observe::BadInput{"bad-history", message, "operation " + entry.operation,
                             "one call and then one return for each operation of a round", ""};
  };
  std::uint64_t number = 0;
  std::from_chars(entry.operation.data(), entry.operation.data() + entry.operation.size(), number);
  if (std::to_string(number) != entry.operation) number = 0;
  if (number > 0 && number <= earlier_count_) return std::nullopt;
  const auto found = open_.find(number);
  if (found == open_.end()) return fail("the history has an operation that was not requested, or has returned before");
  Operation& operation = found->second;
  if (entry.is_call) {
    const auto has_same_client = [&](const auto& other) { return other.second.call.client == operation.call.client; };
    if (std::any_of(open_.begin(), found, has_same_client))
      return fail("a client makes a call before its last one has returned");
    if (std::exchange(operation.is_called, true)) return fail("the history has a call twice");
    events.push_back(CallEvent(number - earlier_count_, operation));
    return std::nullopt;
  }
  if (!operation.is_called) return fail("the history has a return before its call");
  auto answer = answers_.Read(operation.call.input->request, entry.answer);
  if (!answer) return std::move(answer.error());
  AddReturnEvents(std::to_string(number - earlier_count_), answer->front(), events);
  returned.emplace_back(std::move(operation.call), std::move(answer->front()));
  open_.erase(found);
  return std::nullopt;
}

void History::AddUnreportedCalls(std::vector<trace::Event>& events) {
  for (auto& [number, operation] : open_) {
    if (!std::exchange(operation.is_called, true)) events.push_back(CallEvent(number - earlier_count_, operation));
  }
}

}  // namespace kelpie::drive
