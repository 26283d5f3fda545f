// The titles of causes, and which of them a file of --accept names.
//
//   "Change: the invariant InRange does not hold"                     a broad title, as CauseTitle makes it
//   "Change: the invariant InRange does not hold, at level <= 100"    one of the titles that it covers
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checker/report/entity_report.h"

namespace kelpie::report {

// CauseTitle, with the false conjuncts or the differing fields if it does not name them.
[[nodiscard]] std::string NarrowCauseTitle(const CheckCase& c);

// Whether `title` is `listed` itself, or a narrower form of it.
[[nodiscard]] bool CoversTitle(std::string_view listed, std::string_view title);

// The titles that a line of --accept stands for.
struct CoveredTitles {
  bool has_own = false;  // the line's own title
  std::vector<std::string> narrower;

  // Of several narrower causes, nothing shows which one was known.
  [[nodiscard]] bool Accepts(std::string_view listed, std::string_view title) const {
    return title == listed || (narrower.size() == 1 && narrower.front() == title);
  }
};

// `violated`: the titles of all violations so far.
[[nodiscard]] CoveredTitles FindCoveredTitles(std::string_view listed, std::span<const std::string> violated);

// Sets EntityCause::is_accepted for a line of --accept, and returns the note about that line. Its key is `listed`,
// unless the line covers no cause.
[[nodiscard]] trace::Doubt AcceptCauses(const std::string& listed, const trace::Place& place,
                                        std::vector<EntityCause>& causes, const std::string& counted = "entity");

// About the lines of entities that no check has seen, because they follow an accepted cause. It fails --strict.
[[nodiscard]] trace::Doubt UncheckedLinesDoubt(trace::Place first, std::uint64_t count);

}  // namespace kelpie::report
