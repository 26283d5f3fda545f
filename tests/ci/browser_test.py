"""The HTML report in headless Chromium: what a reader sees, and that hostile text stays text."""
import html
import json
import re

from chromium import chromium_command
from fixture import HOSTILE_TEXTS, SOURCE, RepositoryTest, main

# Loads each report in a frame, and writes what it finds there into its own body.
PROBE = """<!DOCTYPE html><body><pre id="found"></pre>FRAMES<script>
function describe(frame) {
  const page = frame.contentDocument, own = "body > script, .explorer > script[type='text/plain']";
  const all = [...page.querySelectorAll("*")].filter(element => !element.matches(own));
  const found = {
    title: page.title,
    visible: page.body.innerText,
    ran: Boolean(frame.contentWindow.ran),
    tags: [...new Set(all.map(element => element.localName))],
    attributes: [...new Set(all.flatMap(element => element.getAttributeNames()))],
    headings: page.querySelectorAll("h1").length,
    links: [...page.querySelectorAll("[href]")].map(element => element.getAttribute("href")),
    checks: [...page.querySelectorAll("main > details.check, main > .passes > details.check")]
      .map(check => [check.className, check.open]),
    overflow: page.documentElement.scrollWidth - page.documentElement.clientWidth,
  };
  for (const summary of page.querySelectorAll("details:not([open]) > summary")) summary.click();
  found.unfolded_overflow = page.documentElement.scrollWidth - page.documentElement.clientWidth;
  return {...found, unfolded: page.body.innerText, folded: page.querySelectorAll("details:not([open])").length};
}
onload = () => {
  found.textContent = JSON.stringify([...document.querySelectorAll("iframe")].map(describe));
};
</script>"""


class BrowserTest(RepositoryTest):
    def load(self, *pages):
        """Takes pairs of a file and a width in pixels."""
        frames = "".join(f'<iframe src="{name}" width="{width}" height="800"></iframe>' for name, width in pages)
        probe = self.write("probe.html", PROBE.replace("FRAMES", frames))
        command = chromium_command(self.scratch / "profile")
        dom = self.run_program(0, *command, "--allow-file-access-from-files", "--dump-dom", probe.as_uri()).stdout
        return json.loads(html.unescape(re.search('<pre id="found">(.*?)</pre>', dom, re.DOTALL)[1]))

    def test_reports(self):
        tutorial = SOURCE / "docs/ten-minutes"
        self.kelpie(1, "check", "--project", f"{tutorial}/kelpie.toml", "--html", "tutorial.html")
        self.write_every_kind_of_result()
        self.kelpie(1, "check", "--html", "hostile.html", "--html-title", "</title>" + HOSTILE_TEXTS[0])
        self.write("unescaped.html", "<!DOCTYPE html><body>" + "".join(HOSTILE_TEXTS))
        wide, narrow, hostile, unescaped = self.load(("tutorial.html", 1280), ("tutorial.html", 400),
                                                     ("hostile.html", 1280), ("unescaped.html", 400))

        with self.subTest("the violation is open and first, and the passing checks are folded"):
            self.assertEqual(wide["checks"],
                             [["check violates", True], ["check conforms", False], ["check conforms", False]])
            for part in ["1 violates, 2 conform", "box-office", "n <= held[b]", "Tickets.tla:23", "GiveBack",
                         "kelpie check"]:
                self.assertIn(part, wide["visible"])
            self.assertNotIn("Never taken", wide["visible"])
            self.assertIn("Never taken: GiveBack", wide["unfolded"])
            self.assertEqual(wide["folded"], 0)

        with self.subTest("no page scrolls sideways"):
            self.assertEqual([page["overflow"] for page in (wide, narrow, hostile)], [0, 0, 0])

        with self.subTest("hostile text stays text"):
            self.assertTrue(unescaped["ran"] and "img" in unescaped["tags"], "the probe would not notice")
            self.assertFalse(hostile["ran"])
            self.assertEqual(hostile["title"], "</title>" + HOSTILE_TEXTS[0])
            self.assertEqual((hostile["headings"], len(hostile["checks"])), (1, 19))
            self.assertFalse({"script", "img", "iframe", "link", "object"} & set(hostile["tags"]))
            self.assertFalse([name for name in hostile["attributes"] if name.startswith("on") or name == "src"])
            self.assertFalse([link for link in hostile["links"] if not link.startswith("#")])
            for text in HOSTILE_TEXTS[:3] + ["all | `a` <b>", "::error::<b>`a`|[x](y)"]:
                self.assertIn(text, hostile["unfolded"])

    def test_the_failing_keys_of_a_log(self):
        self.write("Door.tla", "---- MODULE Door ----\nVARIABLE up\nInit == up = FALSE\nShut == up /\\ up' = FALSE\n"
                               "Next == Shut\n====\n")
        self.write("Door.cfg", "INIT Init\nNEXT Next\n")
        self.write("Doors.tla", "---- MODULE Doors ----\nEXTENDS Door\nVARIABLE event\nEntities == {event.door}\n"
                                'Mapping == event.op = "shut" /\\ Shut\n====\n')
        keys = [*HOSTILE_TEXTS[:3], "k" * 1000, *(f"door-{number}" for number in range(40))]
        self.write_trace("<b>.log", *({"op": "shut", "door": key, "ts": f"2026-03-01T10:{minute:02}:00Z"}
                                      for minute, key in enumerate(keys)))
        self.kelpie(1, "check", "<b>.log", "--map", "Doors.tla", "--html", "check.html", "--save-json", "saved.json")
        self.kelpie(1, "report", "saved.json", "--html", "report.html")
        for page in self.load(("check.html", 1280), ("check.html", 400), ("report.html", 400)):
            self.assertIn("Failures over time", page["visible"])
            self.assertIn("10:30", page["visible"])
            self.assertNotIn("door-20", page["visible"])
            for number, key in enumerate(keys, 1):
                self.assertIn(f"{key} <b>.log:{number}", page["unfolded"])
            self.assertEqual((page["ran"], page["overflow"], page["unfolded_overflow"]), (False, 0, 0))
            self.assertFalse({"script", "img", "iframe", "link", "object"} & set(page["tags"]))


if __name__ == "__main__":
    main()
