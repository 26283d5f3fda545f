// The other readings of what a mapping leaves open about a line (observe/mapping/line_choices.h).
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/driver/reading/alternatives.h"
#include "checker/driver/reading/second_check.h"
#include "checker/report/phrases.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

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

// The other readings only take behaviors away, so they can change nothing but a pass.
void DoubtOverlappingRules(const SecondCheck* second, Attempt& attempt) {
  constexpr std::size_t kNamedMax = 10;
  if (attempt.open_choices.rivals.empty() || !HasResult(attempt, Conforms)) return;
  std::size_t rival_count = 0;
  std::vector<std::string> groups;
  for (const auto& [nodes, spans] : attempt.open_choices.rivals) {
    rival_count = std::max(rival_count, spans.size());
    const auto place_of = [&](const tla::Span& span) { return report::PlaceText(*attempt.cases[0].sources, span); };
    groups.push_back(trace::Joined(spans, " and ", place_of));
  }
  const std::string cause = "rules with different conditions take one line, and any of them may explain it: " +
                            trace::JoinedAtMost(groups, kNamedMax);
  std::vector<refine::CheckResult*> open;
  for (report::CheckCase& c : attempt.cases) open.push_back(Conforms(c.result) ? &c.result : nullptr);
  for (std::size_t position = 0; second != nullptr && position < rival_count; ++position) {
    Reading reading = attempt.input->corrected_reading();
    reading.line_choices.preferred_rival = position;
    const std::vector<report::CheckCase> others = second->Under(std::move(reading));
    const std::string meant = position == 0 ? "the first" : position + 1 == rival_count ? "the last" : "another";
    for (std::size_t i = 0; i < open.size(); ++i) {
      const refine::CheckResult& other = Counterpart(others, i);
      // Under a rule that takes any line, no line may show a step.
      if (open[i] == nullptr || Conforms(other) || other.bad_input) continue;
      trace::Doubt doubt(trace::DoubtKind::kOverlappingRules, cause);
      doubt.message.append("; with only ").append(meant).append(" of such rules");
      CompareVerdicts(*std::exchange(open[i], nullptr), other, std::move(doubt));
    }
    if (std::ranges::count(open, nullptr) == std::ssize(open)) return;
  }
  for (refine::CheckResult* const result : open) {
    if (second == nullptr && result != nullptr) result->AddDoubt({trace::DoubtKind::kOverlappingRules, cause});
  }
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
