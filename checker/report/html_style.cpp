#include "checker/report/html_parts.h"

namespace kelpie::report {

// Colors have a contrast of at least 4.5 on their ground in both schemes.
std::string_view PageStyle() {
  return R"css(
:root { color-scheme: light dark; --ground: #fff; --raised: #f6f7f9; --text: #1c2127; --soft: #5b6570; --line: #dde1e6;
  --bad: #b3261e; --bad-ground: #fdeeec; --good: #1b7339; --open: #8a5a00; --link: #2559a8;
  --mono: ui-monospace, "SF Mono", Menlo, Consolas, "DejaVu Sans Mono", monospace; }
@media (prefers-color-scheme: dark) { :root { --ground: #14171a; --raised: #1d2125; --text: #e4e7ea; --soft: #9aa4ae;
  --line: #343b42; --bad: #ff8d85; --bad-ground: #38201f; --good: #74cf8e; --open: #e5b454; --link: #8db8f5; } }
* { box-sizing: border-box; }
body { margin: 0; background: var(--ground); color: var(--text); font: 15px/1.5 system-ui, "Segoe UI", Roboto, "DejaVu Sans", sans-serif; }
main { max-width: 66rem; margin: 0 auto; padding: 1.5rem 1.25rem 4rem; }
code, .values td, .state td, pre { font-family: var(--mono); font-size: .87em; }
code { overflow-wrap: anywhere; }
pre { overflow-x: auto; margin: .5rem 0; padding: .75rem; background: var(--raised); border-radius: 6px; line-height: 1.45; }
h1 { margin: 0; font-size: 1.05rem; font-weight: 600; }
h2 { margin: 0; font-size: 1.3rem; line-height: 1.3; }
h3 { margin: 2rem 0 .6rem; font-size: 1rem; }
p { margin: .35rem 0; }
.tally { margin: 0 0 1.25rem; color: var(--soft); }
.soft { color: var(--soft); }
.bad { color: var(--bad); } .good { color: var(--good); } .open { color: var(--open); }
.check { border: 1px solid var(--line); border-left: 5px solid var(--good); border-radius: 6px; margin: 0 0 .6rem; }
.check.violates { border-left-color: var(--bad); }
.check.inconclusive, .check.evaluation, .check.bad_input { border-left-color: var(--open); }
.check > summary { padding: .7rem 1rem; cursor: pointer; list-style: none; }
.check > summary::before { content: "show details"; float: right; margin-left: 1rem; font-size: .8rem; color: var(--link); }
.check[open] > summary::before { content: "hide details"; }
.check > summary::-webkit-details-marker { display: none; }
.check > summary:focus-visible, .conjunct summary:focus-visible { outline: 2px solid var(--link); outline-offset: 2px; }
.check.conforms h2 { font-size: 1rem; font-weight: 500; }
.check > .body { padding: 0 1rem 1.25rem; }
.reason { font-size: 1.05rem; max-width: 52rem; }
.reason code { font-weight: 600; }
.conjuncts { list-style: none; margin: .5rem 0; padding: 0; border: 1px solid var(--line); border-radius: 6px; overflow: hidden; }
.conjunct + .conjunct { border-top: 1px solid var(--line); }
.conjunct summary { display: grid; grid-template-columns: 5.6rem 1fr auto; gap: .6rem; padding: .35rem .75rem; cursor: pointer; align-items: baseline; }
.conjunct summary::-webkit-details-marker { display: none; }
.truth { white-space: nowrap; font-size: .75rem; font-weight: 700; letter-spacing: .03em; color: var(--soft); }
.true .truth { color: var(--good); } .false .truth { color: var(--bad); }
.conjunct.false { background: var(--bad-ground); } .conjunct.false summary code { font-weight: 700; }
.place { color: var(--soft); font-size: .8rem; white-space: nowrap; }
.inside { padding: 0 .75rem .6rem 6.95rem; }
.cause { margin: .3rem 0; }
table { border-collapse: collapse; width: 100%; }
th { text-align: left; font-weight: 500; font-size: .8rem; color: var(--soft); }
th, td { padding: .25rem .9rem .25rem 0; vertical-align: top; }
.values { width: auto; } .values td, .state td { overflow-wrap: anywhere; }
.values .name { min-width: 10.5em; } .values .from { font-family: inherit; color: var(--soft); }
.state td, .state th { border-top: 1px solid var(--line); } .state td { white-space: pre-wrap; }
.state { table-layout: fixed; } .state td:first-child { color: var(--soft); } .state th:first-child { width: 24%; }
.state .changes { font-weight: 700; }
.state .differs td { background: var(--bad-ground); }
ul.plain { margin: .3rem 0; padding-left: 1.2rem; }
.story { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 0 .75rem; margin-top: .5rem; }
.story svg { display: block; font: 11px system-ui, sans-serif; }
.lane { stroke: var(--line); stroke-width: 2; } .node { fill: var(--soft); text-anchor: middle; }
.dot { fill: var(--ground); stroke: var(--soft); stroke-width: 2; } .dot.part { fill: var(--link); stroke: var(--link); }
.dot.refused { fill: var(--bad); stroke: var(--bad); } .ring { fill: none; stroke: var(--bad); stroke-width: 2; }
.link { fill: none; stroke: var(--link); stroke-width: 1.75; } .link.writing { stroke: var(--bad); stroke-dasharray: 5 3; }
.tip { fill: var(--link); } .tip.writing { fill: var(--bad); }
.events { list-style: none; margin: 0; padding: 26px 0 0; }
.events li { height: 44px; line-height: 1.35; overflow: hidden; }
.events li > * { display: block; white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }
.events .gap { height: 26px; color: var(--soft); font-size: .8rem; }
.events small { color: var(--soft); font-size: .8rem; } .events .refused small, .events .refused b { color: var(--bad); }
.events .near { color: var(--soft); } .events .number { display: inline-block; min-width: 3.2rem; font-variant-numeric: tabular-nums; color: var(--soft); }
.actions { display: grid; grid-template-columns: minmax(0, max-content) 4.5rem 1fr; gap: .15rem .9rem; font-size: .9rem; align-items: center; }
.actions .count { text-align: right; font-variant-numeric: tabular-nums; } .actions .bar { height: 7px; border-radius: 3px; background: var(--link); opacity: .65; }
@media (max-width: 40rem) { main { padding: 1rem .6rem 3rem; } .check > summary, .check > .body { padding-left: .75rem; padding-right: .75rem; }
  .conjunct summary { grid-template-columns: 5.2rem 1fr; row-gap: 0; } .conjunct .place { grid-column: 2; } .inside { padding-left: .75rem; }
  .state, .state tbody, .state tr, .state td { display: block; width: auto !important; } .state tr:first-child { display: none; }
  .state tr { border-top: 1px solid var(--line); padding: .3rem 0; } .state td { border: 0; padding: .05rem 0; }
  .state td[title]::before { content: attr(title) ": "; color: var(--soft); font-family: system-ui, sans-serif; } }
)css";
}

std::string HtmlDocument(std::string_view title, std::string_view more_style, const HtmlWriter& body) {
  return "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"/>"
         "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\"/>" +
         HtmlWriter().Put("title", "", title).text() + "<style>" + std::string(PageStyle()).append(more_style) +
         "</style></head>\n<body>" + body.text() + "</body></html>\n";
}

}  // namespace kelpie::report
