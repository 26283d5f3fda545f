// Ends that come before the trace's: bad input, a limit, an error; and errors that end nothing.
#include "checker/refine/checker.h"

namespace kelpie::refine {

void Checker::Fail(observe::BadInput error, const EventReference& where) {
  result_.verdict = Verdict::kBadInput;
  result_.check = Check::kWellFormed;
  result_.bad_input = std::move(error);
  result_.failed_at = where;
  is_final_ = true;
}

void Checker::FailAtLimit(std::string name, std::uint64_t value, std::string option, const EventReference& where) {
  result_.verdict = Verdict::kInconclusive;
  result_.is_complete = false;
  result_.limit = LimitReached{std::move(name), value, std::move(option)};
  result_.failed_at = where;
  is_final_ = true;
}

void Checker::FailWithError(const EventReference& where) {
  result_.verdict = Verdict::kEvaluation;
  result_.is_complete = false;
  result_.error = step_error_;
  result_.failed_at = where;
  is_final_ = true;
}

// Of a way that was not needed so far; null: at the start.
void Checker::WarnOfError(const EventReference* where) {
  if (!step_error_) return;
  const std::string when = where != nullptr ? "event " + std::to_string(where->index) : "the start";
  if (warned_errors_.insert(step_error_->message).second)
    result_.warnings.push_back(when + ": a way that was not needed ends in an error: " + step_error_->message);
  if (!met_error_) {
    met_error_ = step_error_;
    const std::string& hint = step_error_->hint;
    met_error_->hint = "met at " + when + ", on a way that may explain the trace" + (hint.empty() ? "" : "; " + hint);
  }
  step_error_.reset();
}

// A candidate died by an invariant or property, and others live.
void Checker::WarnOfBreak(const EventReference& where) {
  constexpr std::size_t kWarningsMax = 100;  // a long trace may have one at every event
  std::vector<std::string>& warnings = result_.warnings;
  if (warnings.size() > kWarningsMax) return;
  warnings.push_back("event " + std::to_string(where.index) +
                     ": the spec itself reaches a state or step here that breaks an invariant or property" +
                     (warnings.size() == kWarningsMax ? "; later events of this kind are not listed" : ""));
}

void Checker::WarnOfWorkLimit(const std::string& consequence) {
  result_.warnings.push_back(consequence + ": the limit max-explain (" + std::to_string(budget_.explain_work_max) +
                             ") was reached; raise it with --max-explain");
}

// Nobody knows which states are behind an error: so the death of all others refutes nothing.
bool Checker::FailWithEarlierError(const EventReference& where) {
  if (!met_error_) return false;
  step_error_ = met_error_;
  FailWithError(where);
  return true;
}

}  // namespace kelpie::refine
