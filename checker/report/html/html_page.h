// The page of `check`, `drive`, `diff` and `report`: a title, and a box for each result, which may hold explorers.
//
//   HtmlPage page("Kelpie check");
//   page.BeginBox(verdict, "Lock violated at event 6", true).Put("p", "reason", reason);
//   page.BeginBody().AddExplorer(*c.run);
//   std::string text = page.EndBox().Finish();
//
// Only a page with an explorer has a script.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "checker/refine/verdict.h"
#include "checker/report/check_report.h"
#include "checker/report/html/html_writer.h"
#include "checker/report/packed_run.h"

namespace kelpie::report {

// The class of the style sheet.
[[nodiscard]] const char* ColorOf(refine::Verdict verdict);
[[nodiscard]] const char* ColorOf(const CheckReport& shown);

class HtmlPage : public HtmlWriter {
 public:
  static constexpr std::size_t kOpenBoxesMax = 3;  // more failures are a list to choose from

  explicit HtmlPage(std::string title);

  // What follows stays visible when the box is folded, up to BeginBody.
  HtmlPage& BeginBox(refine::Verdict verdict, std::string_view headline, bool is_open);
  // Only a pass without caveats or accepted causes is green.
  HtmlPage& BeginBox(const CheckReport& shown, std::string_view headline, bool is_open);
  // Both write nothing if there are no caveats.
  HtmlPage& PutCaveatSummary(const CheckReport& shown);
  HtmlPage& PutCaveats(const CheckReport& shown);
  // "1 violates, 2 conform", each part in its color.
  HtmlPage& PutTally(std::span<const CheckReport* const> reports);
  HtmlPage& BeginBody();
  HtmlPage& EndBox();
  // Writes a sentence instead if the page is full. `divergence`: the event at which another run differs, or 0.
  void AddExplorer(const PackedRun& run, std::uint64_t divergence = 0);
  // One table for two runs. `pairing`: PairingData of page/data.js. False: a run is left out or does not fit, and
  // nothing was written.
  [[nodiscard]] bool AddAlignedRuns(const PackedRun& left, const PackedRun& right, std::string_view pairing);
  [[nodiscard]] std::string Finish();

 private:
  void PutRun(const PackedRun& run);

  std::string title_;
  std::size_t run_bytes_ = 0;
};

}  // namespace kelpie::report
