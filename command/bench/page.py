"""A comparison as one HTML page, with inline SVG plots and no script."""
import math
from html import escape

import report
from comparison import FALSE_ALARM_RATE, Comparison, Row

FORMAT = "kelpie.bench_page/1"
WIDTH = 240  # of a plot, in pixels
MARGIN = 6
STYLE = """
:root { color-scheme: light dark; --slower: #d1242f; --faster: #1a8f45; --base: #8c959f; --head: #2f81f7 }
body { font: 15px/1.5 system-ui, sans-serif; max-width: 68rem; margin: 2rem auto; padding: 0 1rem }
table { border-collapse: collapse; font-variant-numeric: tabular-nums }
th, td { padding: .3rem .7rem; text-align: left; border-bottom: 1px solid #8884 }
td.number { text-align: right }
svg { display: block; fill: currentColor }
pre { white-space: pre-wrap } li { overflow-wrap: anywhere }
.slower { color: var(--slower); font-weight: 600 } .faster { color: var(--faster); font-weight: 600 }
.base { color: var(--base) } .head { color: var(--head) }
"""


def _svg(label: str, shapes: str) -> str:
    return f'<svg width="{WIDTH}" height="28" role="img" aria-label="{escape(label)}">{shapes}</svg>'


def _ratio_plot(row: Row, reach: float, low: float, estimate: float, high: float) -> str:
    """Draws a ratio on a logarithmic axis that ends at exp(-reach) and exp(reach)."""
    def x(ratio: float) -> float:
        return round(WIDTH / 2 + math.log(ratio) / reach * (WIDTH / 2 - MARGIN), 1)

    left, right = x(1 - row.tolerance), x(1 + row.tolerance)
    return _svg(report.percent(estimate),
                f'<rect x="{left}" width="{right - left:.1f}" height="28" fill="#8883"/>'
                f'<rect x="{WIDTH / 2 - 0.5}" width="1" height="28" fill="#888"/>'
                f'<rect x="{x(low)}" y="13" width="{x(high) - x(low):.1f}" height="2"/>'
                f'<circle cx="{x(estimate)}" cy="14" r="4"/>')


def _duration(seconds: float) -> str:
    unit, scale = next(((u, s) for u, s in (("s", 1.0), ("ms", 1e-3), ("µs", 1e-6)) if seconds >= s), ("ns", 1e-9))
    return f"{seconds / scale:.3g} {unit}"


def _runs_cells(row: Row) -> str:
    least, most = min(row.base_seconds + row.head_seconds), max(row.base_seconds + row.head_seconds)
    scale = (WIDTH - 2 * MARGIN) / ((most - least) or 1)
    dots = "".join(f'<circle class="{side}" cx="{MARGIN + (time - least) * scale:.1f}" cy="{y}" r="3" opacity=".6"/>'
                   for side, y, times in (("base", 8, row.base_seconds), ("head", 20, row.head_seconds))
                   for time in times)
    return f'<td class="number">{_duration(least)}</td><td>{_svg("all runs", dots)}</td><td>{_duration(most)}</td>'


def _reach(comparison: Comparison, ratios: list[float]) -> float:
    return max(abs(math.log(ratio)) for ratio in [*ratios, *(1 - row.tolerance for row in comparison.rows), 1.1])


def _instruction_section(comparison: Comparison) -> str:
    reach = _reach(comparison, [row.instruction_ratio or 1 for row in comparison.rows])
    html = ("<h2>Instructions</h2><p>The grey band is the tolerance. Right of it is slower.</p>"
            "<table><tr><th>path<th>base<th>working tree<th>change<th><th>verdict</tr>\n")
    for row in comparison.rows:
        ratio, verdict = row.instruction_ratio, row.instruction_verdict
        plot = _ratio_plot(row, reach, ratio, ratio, ratio) if ratio else f"<pre>{escape(row.problem)}</pre>"
        html += (f'<tr><td>{escape(row.name)}</td><td class="number">{report.instructions(row.base)}</td>'
                 f'<td class="number">{report.instructions(row.head)}</td>'
                 f'<td class="number">{report.instruction_change(row)}</td>'
                 f'<td class="{verdict}">{plot}</td><td class="{verdict}">{verdict}</td></tr>\n')
    remarks = "".join(f"<li>{escape(line)}</li>" for line in report.remarks(comparison))
    return html + f"</table>\n<ul>{remarks}</ul>\n"


def _time_sections(comparison: Comparison) -> str:
    timed = [(row, row.time_ratio) for row in comparison.rows if row.time_ratio]
    if not timed:
        return ""
    reach = _reach(comparison, [end for _, ratio in timed for end in (ratio.low, ratio.high)])
    html = (f"<h2>Wall time</h2><p>The intervals hold together with {1 - FALSE_ALARM_RATE:.0%} confidence. A path is "
            "slower or faster if its whole interval lies outside the band.</p>"
            "<table><tr><th>path<th>change<th><th>verdict</tr>\n")
    for row, ratio in timed:
        verdict = row.time_verdict
        html += (f'<tr><td>{escape(row.name)}</td><td>{report.time_change(row)}</td><td class="{verdict}">'
                 f'{_ratio_plot(row, reach, ratio.low, ratio.estimate, ratio.high)}</td>'
                 f'<td class="{verdict}">{verdict}</td></tr>\n')
    html += ('</table>\n<h2>All runs</h2><p>The upper dots are <span class="base">the base</span>, and the lower ones '
             '<span class="head">the working tree</span>.</p><table><tr><th>path<th>fastest<th><th>slowest</tr>\n')
    html += "".join(f"<tr><td>{escape(row.name)}</td>{_runs_cells(row)}</tr>\n" for row, _ in timed)
    return html + "</table>\n"


def to_html(comparison: Comparison) -> str:
    title = escape(f"Hot paths against {comparison.base_name}")
    verdict = "".join(f"<p><b>{escape(line)}</b></p>" for line in report.summary(comparison))
    return (f'<!doctype html>\n<html lang="en"><meta charset="utf-8"><meta name="format" content="{FORMAT}">\n'
            f'<meta name="viewport" content="width=device-width"><title>{title}</title><style>{STYLE}</style>\n'
            f"<h1>{title}</h1>{verdict}\n{_instruction_section(comparison)}{_time_sections(comparison)}</html>\n")
