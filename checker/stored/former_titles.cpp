#include "checker/stored/former_titles.h"

#include <optional>
#include <string_view>

#include "checker/report/entity_causes.h"
#include "checker/report/phrases.h"

namespace kelpie::stored {

namespace {

// It keeps the comments of the formula.
std::string FormerFormulaText(const tla::Span& span, const report::CheckCase& c) {
  constexpr std::size_t kBytesMax = 120;
  return report::Shorten(report::OneLine(c.sources->TextOf(span)), kBytesMax);
}

}  // namespace

std::string TitlesOfCause(const report::CheckCase& c) {
  std::string title = report::NarrowCauseTitle(c);
  if (c.result.verdict != refine::Verdict::kViolates || c.result.explanations.empty()) return title;
  const refine::Explanation& first = c.result.explanations.front();
  // The former title of a guess has no mark, so it might be that of another branch, which --accept may name.
  if (first.is_effect_guessed) return title;
  std::optional<report::CheckCase> explained_before;
  if (first.former) explained_before.emplace(c).result.explanations = {*first.former};
  const std::string former = report::ViolationTitle(explained_before ? *explained_before : c,
                                                    {.quote = FormerFormulaText, .names_all_conjuncts = true});
  return former == title ? title : title + "\n" + former;
}

std::string UpgradeFindingLine(std::string line, bool is_in_thousandths) {
  constexpr std::string_view kFaster = "faster ";
  constexpr std::string_view kScale = ", times 1000";
  if (line.starts_with(kFaster)) line.replace(0, kFaster.size(), "shorter ");
  if (const std::size_t at = line.rfind(kScale); at != std::string::npos && is_in_thousandths)
    line.erase(at, kScale.size());
  return line;
}

}  // namespace kelpie::stored
