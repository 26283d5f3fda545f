// The other readings of what a mapping leaves open about a line (observe/mapping/line_choices.h).
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "checker/driver/reading/alternatives.h"
#include "checker/driver/reading/second_check.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"

namespace kelpie::driver {

namespace {

// Equal for a value and its twin. Numbers of different fields are often equal by chance, so they include the field.
observe::Spelling IdentityOf(const std::string& field, const trace::Value& plain) {
  if (plain.kind() == trace::ValueKind::kInt) return {field, std::to_string(plain.as_int())};
  return {"", plain.text()};
}

// Those whose plain spelling is in the log too.
std::set<observe::Spelling> FindTwins(const observe::OpenChoices& choices, EventStream events) {
  std::multimap<observe::Spelling, observe::Spelling> open;
  for (const auto& [odd, line] : choices.spellings)
    open.emplace(IdentityOf(odd.first, observe::PlainSpelling(odd.second)), odd);
  std::set<observe::Spelling> found;
  for (const trace::Event* event = nullptr; !open.empty() && (event = events.Next()) != nullptr;) {
    if (event->claims.size() != 1) continue;
    for (const auto& [name, value] : event->claims[0].args.named) {
      while (auto twin = open.extract(IdentityOf(name, value))) found.insert(std::move(twin.mapped()));
    }
  }
  return found;
}

}  // namespace

// The other reading only takes behaviors away, so it can change nothing but a pass.
std::optional<Alternative> WithNarrowRules(LogSurvey& survey, const Attempt& attempt) {
  if (!attempt.open_choices.has_overlap || !HasResult(attempt, Conforms) || survey.finished_path().empty())
    return std::nullopt;
  Reading reading = attempt.input->corrected_reading();
  reading.line_choices.prefers_narrow_rules = true;
  return Alternative{
      std::move(reading),
      {trace::DoubtKind::kOverlappingRules,
       "rules with different conditions take the same lines, and any of them may explain such a line; with only the "
       "most specific rule"},
      [](std::size_t, const refine::CheckResult& own, const refine::CheckResult&) { return Conforms(own); }};
}

std::optional<Alternative> WithPlainSpellings(LogSurvey& survey, const Attempt& attempt) {
  const observe::OpenChoices& choices = attempt.open_choices;
  if (choices.spellings.empty() || !HasResult(attempt, IsDecided) || survey.finished_path().empty())
    return std::nullopt;
  Reading reading = attempt.input->corrected_reading();
  std::set<observe::Spelling>& twins = reading.line_choices.respelled;
  twins = FindTwins(choices, {survey.finished_path(), attempt.input->reading()});
  if (twins.empty()) return std::nullopt;
  const auto line_of = [&](const observe::Spelling& one) {
    return std::tie(choices.spellings.at(one).file, choices.spellings.at(one).line);
  };
  const observe::Spelling first = std::ranges::min(twins, {}, line_of);
  const auto [file, line] = line_of(first);
  const std::string plain = IdentityOf("", observe::PlainSpelling(first.second)).second;
  trace::Doubt doubt(trace::DoubtKind::kValueSpelling, {.file = file, .line = line},
                     trace::PrintableLine("the field `" + first.first + "` is `" + first.second +
                                          "` here, which was taken for another value than `" + plain + "`") +
                         "; with one spelling of each value");
  return Alternative{
      std::move(reading), std::move(doubt).WithKey(first.first),
      [](std::size_t, const refine::CheckResult&, const refine::CheckResult& other) { return IsDecided(other); }};
}

}  // namespace kelpie::driver
