// The events of a refused trace, fewer and fewer, while it is refused for the same reason.
//
//   SmallerTrace trace(refused_case, check, options);
//   if (std::string error = trace.Load(); !error.empty()) ...
//   if (trace.Fails()) trace.Run();
//   trace.Write(false);
//
// Events are left out, in large pieces first: by node, by name, by action, by place in the trace; until no single one
// can go. Those that are left are told anew (retelling.h); where they cannot be, what the refused event needs is grown
// from it first (needed_events.h). Where other orders than that of the trace were looked at, as for operations that
// take time, all orders are looked at each time, and an operation goes as a whole.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "checker/base/delta_debugging.h"
#include "checker/minimize/minimize.h"
#include "checker/driver/refusal.h"
#include "checker/minimize/retelling.h"

namespace kelpie::minimize {

class SmallerTrace {
 public:
  // All outlive the object.
  SmallerTrace(const report::CheckCase& refused, const CheckOptions& check, const MinimizeOptions& options);

  // The error, or empty.
  [[nodiscard]] std::string Load();
  // Is what is left refused as the whole was?
  [[nodiscard]] bool Fails();
  // The same for the first time. The budgets that keep a try short are raised towards those of the whole check where
  // they do not do, as for hidden steps, whose states no result counts.
  [[nodiscard]] bool FailsWithEnoughRoom(const driver::SearchSettings& whole);
  void Run();

  [[nodiscard]] bool is_over() const { return tries_ >= options_.tries_max; }
  [[nodiscard]] std::size_t kept_count() const;
  [[nodiscard]] std::size_t event_count() const { return events_.size(); }
  // Of the events that are left: places that they showed, and arguments.
  [[nodiscard]] std::size_t facts_left_out() const;
  [[nodiscard]] std::size_t arguments_left_out() const;
  [[nodiscard]] std::uint64_t tries() const { return tries_; }
  [[nodiscard]] const driver::Refusal& reason() const { return reason_; }
  [[nodiscard]] std::string Write(bool is_chain) const;

 private:
  using Arguments = std::vector<std::pair<std::string, trace::Value>>;

  template <typename Count>
  [[nodiscard]] std::size_t CountKept(Count count) const;
  template <typename Change>
  bool TryToSay(Change change);
  template <typename Fact>
  void LeaveOut(std::vector<Fact>& facts);
  // False: these events cannot be told again.
  bool TellAgain();
  void Grow();
  void LeaveOutPlaces();
  void LeaveOutArguments();
  void SayAgain();
  void SayAgain(const Arguments& said, std::size_t which, Arguments& args);
  bool Try(const std::function<bool(std::size_t)>& is_in);
  void LeaveOutGroups();
  [[nodiscard]] bool IsOf(std::size_t i, const std::string& action) const;
  [[nodiscard]] std::vector<std::string> ActionsByCount() const;
  [[nodiscard]] base::DeltaDebugging SearchAmong(const std::string* action);
  void LeaveOutPieces(std::size_t largest, std::size_t smallest, const std::string* action);
  void LeaveOutFacts();
  // The refused event is never left out; where all orders are looked at, which one is refused may change.
  [[nodiscard]] std::size_t end() const { return is_any_order_ ? events_.size() : events_.size() - 1; }

  const report::CheckCase& case_;
  driver::SearchSettings check_;
  const MinimizeOptions& options_;
  trace::Header header_;
  driver::EventJudge judge_;
  driver::Refusal reason_;
  bool is_any_order_ = false;
  std::vector<trace::Event> events_;  // up to the refused one
  std::vector<trace::Event> original_;
  std::vector<bool> is_kept_;
  std::map<std::string, std::vector<std::size_t>> operations_;  // calls and returns, by name
  Retelling* retelling_ = nullptr;                              // while events are told again, those that are kept
  std::uint64_t tries_ = 0;
};

}  // namespace kelpie::minimize
