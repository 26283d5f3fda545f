#include "checker/driver/reading/capped_guesses.h"

#include <algorithm>
#include <utility>

#include "checker/driver/reading/alternatives.h"
#include "checker/driver/reading/second_check.h"
#include "trace/file/log/related_logs.h"
#include "trace/value/audit_cap.h"

namespace kelpie::driver {

namespace {

constexpr trace::AuditCap kSpellingsCap{observe::OpenChoices::kSpellingsMax,
                                        "values that are spelled like `ann.` or `41.0`",
                                        "further ones were not compared with their plain spelling"};

bool IsOrderingCap(const trace::Doubt& doubt) { return doubt.is(trace::DoubtKind::kOrderingCap); }

}  // namespace

void DoubtCappedGuesses(LogSurvey& survey, Attempt& attempt) {
  const auto raise = [&](const trace::AuditCap& cap, const char* cure) {
    trace::Doubt doubt = cap.DoubtAt({.file = survey.path()});
    doubt.cure = cure;
    for (report::CheckCase& c : attempt.cases) {
      if (IsDecided(c.result)) c.result.AddDoubt(doubt);
    }
  };
  const observe::OpenChoices& choices = attempt.open_choices;
  if (kSpellingsCap.IsReached(choices.spellings.size()))
    raise(kSpellingsCap, "write each value in one way, or read the field with Captures");
  if (survey.pipe_copy() && survey.pipe_copy()->is_capped() && !choices.spellings.empty())
    raise(PipeCopy::kBytesCap, "check the log as a file");
  if (trace::file::kComparedLogsCap.IsReached(LogsThatMayBeCopies(survey, attempt).size()))
    raise(trace::file::kComparedLogsCap, "confirm the nodes with node |-> LineFile in LogFields");
}

void DoubtCappedReading(const refine::CheckResult& other, refine::CheckResult& result) {
  if (!ViolatesByOrder(result) || !ViolatesByOrder(other)) return;
  for (const trace::Doubt& doubt : other.doubts) {
    if (IsOrderingCap(doubt)) result.AddDoubt(doubt.As(trace::DoubtKind::kAuditCap));
  }
}

void DropCapsThatOnlyOrder(Attempt& attempt) {
  for (report::CheckCase& c : attempt.cases) {
    if (std::ranges::none_of(c.result.doubts, IsOrderingCap)) continue;
    trace::Doubts doubts = c.result.doubts;
    if (!ViolatesByOrder(c.result)) std::erase_if(doubts, IsOrderingCap);
    for (trace::Doubt& doubt : doubts) doubt = IsOrderingCap(doubt) ? doubt.As(trace::DoubtKind::kAuditCap) : doubt;
    c.result.SetDoubts(std::move(doubts));
  }
}

}  // namespace kelpie::driver
