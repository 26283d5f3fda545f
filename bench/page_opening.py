#!/usr/bin/env python3
"""Measures how long pages of `--html` take to open in headless Chromium.

The pages open in turns, so that their ratio holds on a busy machine too. A page may end in a link, as in
`run.html#event=100000`. Each figure is a median, after one round that warms the browser.
"""
import argparse
import importlib
import statistics
import sys
import tempfile
from pathlib import Path
from typing import Any

# The first change of aria-busy precedes the data, and the second follows the lines of the log.
PROBE = """window.opened = new Promise(resolve => {
  const afterFrame = () => new Promise(done => requestAnimationFrame(() => setTimeout(() => done(performance.now()))));
  let rows;
  new MutationObserver(() => {
    if (!rows && document.querySelector(".timeline .row")) rows = afterFrame();
    if (document.querySelector(".explorer[aria-busy=false]")) resolve(Promise.all([rows, afterFrame()]));
  }).observe(document, {subtree: true, childList: true, attributeFilter: ["aria-busy"]});
})"""


def visit(browser: Any, page: str) -> None:
    path, mark, link = page.partition("#")
    browser.events.clear()
    browser.call("Page.navigate", url=Path(path).resolve(strict=True).as_uri() + mark + link)
    while not browser.events_of("Page.loadEventFired"):
        browser.receive()


def cpu_ms(browser: Any) -> float:
    metrics = browser.call("Performance.getMetrics")["metrics"]
    return 1000 * float(next(one["value"] for one in metrics if one["name"] == "ThreadTime"))


def measure(browser: Any, page: str, blank: str) -> list[float]:
    visit(browser, blank)
    browser.call("HeapProfiler.collectGarbage")
    before_ms = cpu_ms(browser)
    visit(browser, page)
    return [*browser.evaluate("opened"), cpu_ms(browser) - before_ms]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("pages", nargs="+", help="each has an explorer that opens by itself or by the link")
    parser.add_argument("--rounds", type=int, default=5)
    options = parser.parse_args()
    sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "tests/ci"))
    browser = importlib.import_module("chromium").Chromium()
    try:
        browser.call("Emulation.setDeviceMetricsOverride", width=1280, height=800, deviceScaleFactor=1, mobile=False)
        browser.call("Performance.enable", timeDomain="threadTicks")
        browser.call("Page.addScriptToEvaluateOnNewDocument", source=PROBE)
        with tempfile.NamedTemporaryFile(suffix=".html") as blank:
            rounds = [[measure(browser, page, blank.name) for page in options.pages] for _ in range(options.rounds + 1)]
    finally:
        browser.close()
    for page, tries in zip(options.pages, zip(*rounds[1:], strict=True), strict=True):
        rows, lines, cpu = (statistics.median(figures) for figures in zip(*tries, strict=True))
        print(f"{page}: rows after {rows:.0f} ms, lines after {lines:.0f} ms; the main thread ran {cpu:.0f} ms "
              f"({min(one[2] for one in tries):.0f} to {max(one[2] for one in tries):.0f})")


if __name__ == "__main__":
    main()
