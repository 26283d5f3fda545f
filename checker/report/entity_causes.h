// The titles of causes, and which of them a file of --accept names.
//
//   "Change: the invariant InRange does not hold"                     a broad title, as CauseTitle makes it
//   "Change: the invariant InRange does not hold, at level <= 100"    one of the titles that it covers
//
// A cause may have former titles (checker/stored/former_titles.h). A parameter `titles` therefore has one on each line:
// first the printed title, and then the former ones.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checker/report/entity_report.h"

namespace kelpie::report {

// The part of a title that separates the states from which one guard rejects an action.
// `, with stage = "closed"`: what the false conjunct reads of the state, as far as the values are strings that the
// specification spells out. Those are few, so ids and amounts never split a cause. Empty: it reads no such value.
[[nodiscard]] std::string NamedStatesText(const refine::Explanation& explanation, const CheckCase& c);

struct TitleStyle {
  std::string (*quote)(const tla::Span& formula, const CheckCase& c) = nullptr;
  bool names_all_conjuncts = false;  // and not only the first false one
  bool names_effect_route = false;   // what tells a wrong effect from those of other branches
};
// The title of the first explanation. Requires: there is one.
[[nodiscard]] std::string ViolationTitle(const CheckCase& c, const TitleStyle& style);

// CauseTitle, with the false conjuncts or the differing fields if it does not name them.
[[nodiscard]] std::string NarrowCauseTitle(const CheckCase& c);
[[nodiscard]] std::string PrintedTitle(std::string_view titles);
// Requires: `titles` comes from stored::TitlesOfCause, and begins with that of the cause.
void AddFormerTitle(std::string_view titles, EntityCause& cause);
[[nodiscard]] std::string TitlesOf(const EntityCause& cause);

// Whether `title` is `listed` itself, or a narrower form of it.
[[nodiscard]] bool CoversTitle(std::string_view listed, std::string_view title);

// The titles that a line of --accept stands for.
struct CoveredTitles {
  bool has_own = false;  // the line's own title
  std::vector<std::string> narrower;
  std::set<std::string> own = {};  // the printed titles of the causes that have or had it

  // Of several narrower causes, nothing shows which one was known.
  [[nodiscard]] bool Accepts(std::string_view listed, std::string_view title) const {
    return title == listed || own.contains(std::string(title)) || (narrower.size() == 1 && narrower.front() == title);
  }
};

// `violated`: the titles of all violations so far.
[[nodiscard]] CoveredTitles FindCoveredTitles(std::string_view listed, std::span<const std::string> violated);

// Sets EntityCause::is_accepted for a line of --accept, and returns the note about that line. Its key is `listed`,
// unless the line covers no cause.
[[nodiscard]] trace::Doubt AcceptCauses(const std::string& listed, const trace::Place& place,
                                        std::vector<EntityCause>& causes);

// About the lines of entities that no check has seen, because they follow an accepted cause. It fails --strict.
[[nodiscard]] trace::Doubt UncheckedLinesDoubt(trace::Place first, std::uint64_t count);

}  // namespace kelpie::report
