#include "checker/report/html/html_page.h"

#include <algorithm>
#include <utility>

#include "checker/report/html/html_parts.h"

namespace kelpie::report {

namespace {

constexpr std::string_view kLoadingText =
    "Loading the steps of the run. They need JavaScript; if your CI server blocks it, download this page.";

bool IsQualifiedPass(const CheckReport* shown) {
  return shown->is_pass() && (shown->has_caveats() || !shown->accepted_causes.empty());
}

}  // namespace

const char* ColorOf(refine::Verdict verdict) {
  if (verdict == refine::Verdict::kConforms) return "good";
  return verdict == refine::Verdict::kViolates ? "bad" : "open";
}

const char* ColorOf(const CheckReport& shown) { return IsQualifiedPass(&shown) ? "open" : ColorOf(shown.verdict); }

// The comments around CDATA let parsers of both HTML and XML read the script.
std::string HtmlDocument(std::string_view title, std::string_view more_style, const HtmlWriter& body,
                         std::string_view script) {
  return "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"/>"
         "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\"/><style>" +
         std::string(PageStyle()).append(more_style) + "</style>" + HtmlWriter().Put("title", "", title).text() +
         "</head>\n<body>" + body.text() +
         (script.empty() ? "" : "\n<script type=\"module\">//<![CDATA[\n" + std::string(script) + "//]]></script>") +
         "</body></html>\n";
}

HtmlPage::HtmlPage(std::string title) : title_(std::move(title)) { Open("main").Put("h1", "", title_); }

HtmlPage& HtmlPage::BeginBox(refine::Verdict verdict, std::string_view headline, bool is_open) {
  OpenDetails(std::string("check ") + refine::NameOf(verdict), is_open);
  Open("summary").Put("h2", ColorOf(verdict), headline);
  return *this;
}

HtmlPage& HtmlPage::BeginBox(const CheckReport& shown, std::string_view headline, bool is_open) {
  if (!IsQualifiedPass(&shown)) return BeginBox(shown.verdict, headline, is_open);
  OpenDetails("check conforms qualified", is_open).Open("summary").Put("h2", ColorOf(shown), headline);
  return *this;
}

HtmlPage& HtmlPage::PutCaveatSummary(const CheckReport& shown) {
  if (const std::string text = CaveatSummary(shown); !text.empty())
    Put("p", shown.has_caveats() ? "open" : "soft", text);
  return *this;
}

HtmlPage& HtmlPage::PutCaveats(const CheckReport& shown) {
  if (const std::string text = CaveatLines(shown); !text.empty()) Put("pre", "caveats", text);
  return *this;
}

HtmlPage& HtmlPage::PutTally(std::span<const CheckReport* const> reports) {
  const bool is_qualified = std::ranges::any_of(reports, IsQualifiedPass);
  const char* separator = "";
  for (const auto& [verdict, text] : TallyOf(reports)) {
    Text(std::exchange(separator, ", "));
    Put("b", verdict == refine::Verdict::kConforms && is_qualified ? "open" : ColorOf(verdict), text);
  }
  return *this;
}

HtmlPage& HtmlPage::BeginBody() {
  Close().Open("div", "body");
  return *this;
}

HtmlPage& HtmlPage::EndBox() {
  Close().Close();
  return *this;
}

void HtmlPage::AddExplorer(const PackedRun& run, std::uint64_t divergence) {
  if (!run.omission.empty() || run_bytes_ + run.size_bytes() > PackedRun::kPageBytesMax) {
    Put("p", "open omission",
        "The steps of this run are left out. " +
            (run.omission.empty() ? "The page is full; check this trace and specification alone to see them."
                                  : run.omission));
    return;
  }
  Open("section", "explorer", {{"data-divergence", std::to_string(divergence)}}).Put("p", "soft", kLoadingText);
  PutRun(run);
  Close();
}

bool HtmlPage::AddAlignedRuns(const PackedRun& left, const PackedRun& right, std::string_view pairing) {
  if (!left.omission.empty() || !right.omission.empty() ||
      run_bytes_ + left.size_bytes() + right.size_bytes() > PackedRun::kPageBytesMax)
    return false;
  Open("section", "explorer aligned").Put("p", "soft", kLoadingText);
  PutRun(left);
  PutRun(right);
  Put("script", "", PackText(pairing), {{"type", "text/plain"}}).Close();
  return true;
}

void HtmlPage::PutRun(const PackedRun& run) {
  run_bytes_ += run.size_bytes();
  for (const std::string* packed : {&run.tables, &run.lines}) Put("script", "", *packed, {{"type", "text/plain"}});
}

std::string HtmlPage::Finish() {
  Close();
  if (run_bytes_ == 0) return HtmlDocument(title_, "", *this);
  Put("script", "", PackText(ExplorerScript()), {{"type", "text/plain"}});
  return HtmlDocument(title_, ExplorerStyle(), *this, LoaderScript());
}

}  // namespace kelpie::report
