#include "checker/diff/sets/acceptance.h"

#include <algorithm>
#include <array>
#include <sstream>
#include <string_view>

#include "checker/diff/sets/finding_text.h"
#include "checker/diff/sets/profile.h"
#include "checker/diff/text_file.h"
#include "checker/report/phrases.h"
#include "checker/stored/former_titles.h"
#include "trace/value/printable.h"

namespace kelpie::diff {

Result<std::vector<Acceptance>> ReadAcceptedLines(const std::string& path) {
  constexpr std::size_t kSizeBytesMax = 1U << 20U;
  const Result<std::string> text = ReadTextStart(path, kSizeBytesMax + 1);
  if (!text) return tl::unexpected<Failure>(text.error());
  if (text->size() > kSizeBytesMax) return Fail("bad-acceptance", path, "the file is larger than 1 MiB", "");
  std::vector<Acceptance> acceptances;
  std::istringstream lines(*text);
  std::uint64_t number = 0;
  for (std::string line; std::getline(lines, line);) {
    ++number;
    line = report::OneLine(line);
    if (!line.empty() && !line.starts_with('#')) acceptances.push_back({line, {.file = path, .line = number}});
  }
  return acceptances;
}

Result<std::vector<Acceptance>> ReadAcceptances(const std::string& path) {
  constexpr std::array<std::string_view, 9> kWords = {"lost",    "gained", "higher", "lower", "slower",
                                                      "shorter", "faster", "more",   "fewer"};
  Result<std::vector<Acceptance>> acceptances = ReadAcceptedLines(path);
  if (!acceptances) return acceptances;
  for (const auto& [line, place] : *acceptances) {
    if (std::ranges::count(kWords, line.substr(0, line.find(' '))) > 0) continue;
    return Fail("bad-acceptance", path + ":" + std::to_string(place.line),
                "this line names no finding: " + report::Shorten(line, 60),
                "copy the first line of a finding, such as `gained action Retry`, or begin a comment with #");
  }
  return acceptances;
}

bool Accepts(const Acceptance& acceptance, const Finding& finding, const SetComparison& comparison) {
  const std::string text =
      stored::UpgradeFindingLine(acceptance.text, finding.measure.aspect == MeasureAspect::kThousandths);
  return text == report::OneLine(ChangeWord(finding) + (" " + trace::PrintableLine(FindingTitle(finding, comparison))));
}

}  // namespace kelpie::diff
