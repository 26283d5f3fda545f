"""SARIF, annotations, Markdown and LCOV, each read as its consumer reads it."""
import json
import re
import shutil
from html.parser import HTMLParser
from urllib.parse import unquote

from fixture import HOSTILE_NAME, HOSTILE_TEXTS, RepositoryTest, label, main, put, take, workflow_commands


def place_of(location):
    physical = location["physicalLocation"]
    return unquote(physical["artifactLocation"]["uri"]), physical["region"].get("startLine")


class Page(HTMLParser):
    """The tags of a page, its text inside <code>, and its other text."""

    def __init__(self, html):
        super().__init__()
        self.tags, self.code, self.prose, self.is_code = [], "", "", False
        self.feed(html)

    def handle_starttag(self, tag, attributes):
        self.tags.append(tag)
        self.is_code = self.is_code or tag == "code"

    def handle_endtag(self, tag):
        self.is_code = self.is_code and tag != "code"

    def handle_data(self, data):
        if self.is_code:
            self.code += data + "\n"
        else:
            self.prose += data


class FormatTest(RepositoryTest):
    def render(self, markdown):
        return Page(self.run_program(0, "cmark-gfm", "--unsafe", "-e", "table", "-e", "autolink", "-e", "strikethrough",
                                     input=markdown.encode()).stdout)


class SarifTest(FormatTest):
    def results(self, name="out.sarif"):
        return json.loads(self.read(name))["runs"][0]["results"]

    def test_a_violation_points_at_the_conjunct_the_event_and_the_writer(self):
        self.check(1, "runs/good.jsonl", "runs/bad.jsonl", "--sarif", "out.sarif")
        [result] = self.results()
        self.assertEqual(result["ruleId"], "violation/guard")
        self.assertEqual(place_of(result["locations"][0]), ("specs/Shelf.tla", 10))
        region = result["locations"][0]["physicalLocation"]["region"]
        line = self.read("specs/Shelf.tla").split("\n")[9]
        self.assertEqual(line[region["startColumn"] - 1:region["endColumn"] - 1], "n <= stock")
        self.assertEqual([place_of(one) for one in result["relatedLocations"]],
                         [("specs/Shelf.tla", 9), ("runs/bad.jsonl", 3), ("runs/bad.jsonl", 1)])
        self.assertIn("Take(n = 3): n <= stock is false", result["message"]["text"].split("\n")[0])

    def test_a_passing_check_has_an_empty_list_of_results(self):
        self.check(0, "runs/good.jsonl", "--sarif", "out.sarif")
        self.assertEqual(self.results(), [])

    def test_a_run_is_unsuccessful_only_if_a_verdict_is_missing_and_nothing_violates(self):
        self.write("runs/damaged.jsonl", "{damaged\n{}\n")
        for exit_code, names, is_successful in ((0, "good", True), (1, "good bad", True), (1, "bad damaged", True),
                                                (3, "good damaged", False), (3, "damaged", False)):
            self.check(exit_code, *(f"runs/{name}.jsonl" for name in names.split()), "--sarif", "out.sarif")
            [invocation] = json.loads(self.read("out.sarif"))["runs"][0]["invocations"]
            self.assertEqual(invocation["executionSuccessful"], is_successful, names)

    def test_every_verdict_has_the_fields_that_github_requires(self):
        self.write_every_kind_of_result()
        self.kelpie(1, "check", "--sarif", "out.sarif")
        log = json.loads(self.read("out.sarif"))
        self.assertEqual(log["version"], "2.1.0")
        self.assertIn("sarif-2.1.0", log["$schema"])
        [run] = log["runs"]
        self.assertEqual(run["tool"]["driver"]["name"], "Kelpie")
        rules = run["tool"]["driver"]["rules"]
        for rule in rules:
            self.assertTrue(all(rule[part]["text"] for part in ("shortDescription", "fullDescription", "help")))
        found = set()
        for result in run["results"]:
            self.assertEqual(rules[result["ruleIndex"]]["id"], result["ruleId"])
            self.assertTrue(result["message"]["text"])
            [primary] = result["locations"]
            self.assertGreaterEqual(place_of(primary)[1], 1)
            for location in [primary] + result["relatedLocations"]:
                self.assertRegex(location["physicalLocation"]["artifactLocation"]["uri"], r"^[\w/.%~-]+$")
                self.assertTrue((self.root / place_of(location)[0]).is_file(), location)
            found.add((result["ruleId"], result["level"], *place_of(primary)))
        self.assertEqual(found, {
            ("violation/guard", "error", "specs/Shelf.tla", 10), ("violation/guard", "error", "specs/Shelf.tla", 14),
            ("violation/effect", "error", "specs/Shelf.tla", 7),
            ("violation/invariant", "error", "specs/Shelf.tla", 25),
            ("evaluation-error", "error", "specs/Zero.tla", 25), ("bad-input", "error", "specs/Broken.tla", 10),
            ("bad-input", "error", "runs/damaged.jsonl", 2), ("inconclusive", "error", "specs/Shelf.tla", 1),
            ("warning", "warning", "runs/torn.jsonl", 2)})
        [binary] = [one for one in run["results"] if one["properties"]["trace"] == "runs/bad.ktrace"]
        self.assertGreater(binary["relatedLocations"][1]["physicalLocation"]["region"]["byteOffset"], 0)

    def test_a_violated_liveness_property_points_at_what_is_not_met(self):
        self.write("specs/Live.tla",
                   "---- MODULE Live ----\nEXTENDS Shelf\nStays == [](stock = 2 => [](stock = 2))\n====")
        self.write("specs/Live.cfg", "INIT Init\nNEXT Next\nPROPERTY Stays\n")
        self.kelpie(1, "check", "runs/good.jsonl", "--spec", "specs/Live.tla", "--sarif", "out.sarif")
        [result] = self.results()
        self.assertEqual(result["ruleId"], "violation/property")
        self.assertRegex(result["message"]["text"], "violated .* property Stays")
        self.assertIn(place_of(result["locations"][0]), [("specs/Live.tla", 3), ("runs/good.jsonl", 2)])

    def test_when_every_node_is_stuck_each_one_s_next_line_is_shown(self):
        def write_nodes(**more):
            for node, events in {"a": [put(1), take(3)], "b": [put(1), dict(take(4), **more), put(1)],
                                 "c": [label("x")], "d": [take(5)]}.items():
                self.write_trace(f"nodes/{node}.jsonl", *[dict(event, node=node, incarnation=1, seq=seq)
                                                          for seq, event in enumerate(events, 1)])

        def stuck_lines():
            return {place for place in map(place_of, self.results()[0]["relatedLocations"])
                    if place in [("nodes/a.jsonl", 2), ("nodes/b.jsonl", 2), ("nodes/d.jsonl", 1)]}

        write_nodes()
        run = self.check(1, "nodes", "--sarif", "out.sarif", "--html", "out.html", "--save-json", "out.json")
        self.assertEqual((len(stuck_lines()), len(json.loads(self.read("out.json"))["stuck"])), (3, 2))
        for text in [run.stdout, self.read("out.html")]:
            self.assertRegex(text, r"b.jsonl:2\) +Take\(n = 4\)")
        write_nodes(causes=[["a", 1, 2]])
        self.check(1, "nodes", "--sarif", "out.sarif")
        self.assertEqual(len(stuck_lines()), 1)

    def test_paths_are_relative_to_the_repository_wherever_the_check_runs(self):
        words = ["check", "bad.jsonl", "--spec", "../specs/Shelf.tla", "--sarif", "../out.sarif"]
        self.kelpie(1, *words, folder="runs")
        self.assertEqual(place_of(self.results()[0]["locations"][0]), ("specs/Shelf.tla", 10))
        self.kelpie(1, *words, "--source-root", str(self.scratch), folder="runs")
        self.assertEqual(place_of(self.results()[0]["locations"][0]), ("repository/specs/Shelf.tla", 10))

    def test_the_log_stands_in_for_a_specification_outside_the_repository(self):
        outside = shutil.copytree(self.root / "specs", self.scratch / "shipped")
        self.kelpie(1, "check", "runs/bad.jsonl", "--spec", f"{outside}/Shelf.tla", "--sarif", "out.sarif")
        [result] = self.results()
        self.assertEqual(place_of(result["locations"][0]), ("runs/bad.jsonl", 3))
        self.assertEqual(place_of(result["relatedLocations"][0]), (f"file://{outside}/Shelf.tla", 10))

    def test_hostile_text_is_neither_a_link_nor_a_placeholder(self):
        self.check(1, *self.write_hostile_traces(), "--sarif", "out.sarif")
        for result in self.results():
            text = result["message"]["text"]
            self.assertNotRegex(re.sub(r"\\.", "", text), r"\]\(")
            self.assertNotRegex(text.replace("{{", "").replace("}}", ""), "[{}]")
            self.assertEqual(self.render(result["message"]["markdown"]).tags, ["p", "code", "pre", "code"])
        self.assertIn(HOSTILE_NAME, [place_of(one)[0] for one in self.results()[-1]["relatedLocations"]])


class AnnotationTest(FormatTest):
    def test_the_conjunct_and_the_event_are_annotated_once_for_all_traces_with_that_cause(self):
        self.write_trace("runs/worse.jsonl", take(1))
        run = self.check(1, "runs/good.jsonl", "runs/bad.jsonl", "runs/worse.jsonl", "--github")
        self.assertIn("runs/good.jsonl: conforms to Shelf", run.stdout)
        error, notice, _ = workflow_commands(run.stdout)
        self.assertEqual(error[:2], ("error", {
            "file": "specs/Shelf.tla", "line": "10", "col": "6", "endColumn": "15",
            "title": "Shelf violated at event 3 (bad.jsonl:3), Take(n = 3): n <= stock is false"}))
        self.assertRegex(error[2], "(?s)set by event 1.*\n  replay: kelpie check runs/bad.jsonl.*in 1 other trace")
        self.assertEqual((notice[0], notice[1]["file"], notice[1]["line"]), ("notice", "runs/bad.jsonl", "3"))

    def test_passes_have_one_notice_that_says_what_they_rest_on(self):
        copy = self.write_trace("runs/100%.jsonl", put(1))
        run = self.check(0, "runs/good.jsonl", copy, "--github")
        (notice,) = workflow_commands(run.stdout)
        self.assertEqual(notice[:2], ("notice", {"title": "Kelpie: what the passes rest on"}))
        self.assertRegex(notice[2], r"Shelf, runs/100%.jsonl.*\n  compared with the log: .*Put\(n\)")

    def test_hostile_text_is_no_command(self):
        traces = self.write_hostile_traces() + [self.write_trace("::kelpie-00000000::", put(1))]
        self.assertIn("error", [name for name, _, _ in workflow_commands("\n".join(HOSTILE_TEXTS))])
        self.assertEqual(workflow_commands(self.check(1, *traces).stdout), [])
        for trace, text in zip(traces, HOSTILE_TEXTS + [HOSTILE_NAME]):
            commands = workflow_commands(self.check(1, traces[-1], trace, "--github").stdout)
            self.assertEqual([name for name, _, _ in commands], ["error", "notice", "notice"])
            self.assertEqual(commands[1][1]["file"], trace.replace("\n", "\\n").replace("##[", "##\\u005b"))
            if text.isprintable() and "\\" not in text:
                self.assertIn(text.replace("##[", "##\\u005b"), commands[0][2])

    def test_annotations_cannot_go_into_json(self):
        self.assert_refused(["check", "runs/good.jsonl", "--json", "--github"], "excludes")


class MarkdownTest(FormatTest):
    def test_the_verdict_comes_first_and_each_cause_once(self):
        self.write_trace("runs/worse.jsonl", take(1))
        self.check(1, "runs/good.jsonl", "runs/bad.jsonl", "runs/worse.jsonl", "--markdown", "out")
        self.assertEqual(self.read("out").split("\n")[1], "## ❌ Kelpie, 3 checks: 2 violate, 1 conforms")
        page = self.render(self.read("out"))
        self.assertEqual((page.tags.count("table"), page.tags.count("h3"), page.tags.count("pre")), (1, 1, 1))
        for part in ["specs/Shelf.tla:10", "runs/bad.jsonl:3", "runs/worse.jsonl", "replay: kelpie check runs/bad"]:
            self.assertIn(part, page.code)

    def test_no_verdict_but_conforms_looks_like_a_pass(self):
        self.check(0, "runs/good.jsonl", "--markdown", "out")
        self.assertNotIn("❌", self.read("out"))
        self.check(2, "runs/good.jsonl", "--strict", "--markdown", "out")
        self.assertNotIn("✅", self.read("out"))
        self.assertIn("--spec specs/Shelf.tla --strict", self.read("out"))

    def test_hostile_text_stays_code(self):
        own_tags = {"h2", "h3", "table", "thead", "tbody", "tr", "th", "td", "p", "pre", "code", "ul", "li", "details",
                    "summary"}
        for trace, text in zip(self.write_hostile_traces(), HOSTILE_TEXTS + [HOSTILE_NAME]):
            name = json.dumps(text if text.isprintable() else "x")
            self.write("kelpie.toml", f'[[check]]\nname = {name}\nspec = "specs/Shelf.tla"\n'
                       f'traces = "{trace if trace.startswith("runs") else "::*"}"')
            self.kelpie(1, "check", "--coverage", "--markdown", "out")
            page = self.render(self.read("out"))
            self.assertLessEqual(set(page.tags), own_tags, text)
            self.assertEqual(page.tags.count("td"), 6 + 4, text)
            self.assertNotRegex(page.prose, r"[<>\[\]`*@#{}|\\]", text)
            if text.isprintable():
                self.assertIn(text + ": Shelf", page.code)

    def test_many_causes_fit_into_a_comment_and_into_the_annotations_of_a_step(self):
        actions = range(60)
        self.write("specs/Many.tla", "---- MODULE Many ----\nVARIABLE x\nInit == x = \"\"\n" +
                   "".join(f"A{i}(s) == x = s /\\ UNCHANGED x\n" for i in actions) +
                   "Next == \\E s \\in STRING : " + " \\/ ".join(f"A{i}(s)" for i in actions) + "\n====\n")
        self.write("specs/Many.cfg", "INIT Init\nNEXT Next\n")
        folder = "/".join(["d" * 200] * 2)
        traces = [self.write_trace(f"{folder}/{i}.jsonl", {"action": f"A{i}", "args": {"s": "y"}}) for i in actions]
        run = self.kelpie(1, "check", *traces, "--spec", "specs/Many.tla", "--markdown", "out", "--repairs", "0",
                          "--github")
        self.assertLess(len(self.read("out")), 65536)
        shown = self.render(self.read("out")).tags.count("h3")
        self.assertIn(f"Not shown: {60 - shown} causes", self.read("out"))
        commands = workflow_commands(run.stdout)
        self.assertEqual([name for name, _, _ in commands].count("error"), 10)
        self.assertEqual(commands[0][2], "The log has 50 more findings.")


class LcovTest(FormatTest):
    def test_lcov_reads_the_counts_of_lines_actions_and_branches(self):
        self.write_trace("runs/more.jsonl", put(1), put(1), label("a"))
        self.check(0, "runs/good.jsonl", "runs/more.jsonl", "--lcov", "out.info")
        lines = self.read("out.info").split("\n")
        for line in ["SF:specs/Shelf.tla", "FN:5,Put", "FNDA:3,Put", "FNDA:0,Clear", "DA:7,3", "DA:11,1", "DA:19,0",
                     "BRDA:7,0,0,3", "BRDA:19,0,0,-"]:
            self.assertIn(line, lines)
        totals = dict(line.split(":") for line in lines if re.match("(L|FN|BR)[FH]:", line))
        run = self.run_program(0, "lcov", "--summary", "out.info", "--rc", "lcov_branch_coverage=1")
        for prefix, noun in [("L", "lines"), ("FN", "functions"), ("BR", "branches")]:
            self.assertIn(f"({totals[prefix + 'H']} of {totals[prefix + 'F']} {noun})", run.stdout + run.stderr)
        self.assertEqual((totals["FNH"], totals["FNF"]), ("3", "4"))
        self.run_program(0, "genhtml", "out.info", "--output-directory", "html")
        [page] = (self.root / "html").rglob("Shelf.tla.gcov.html")
        self.assertRegex(page.read_text(), r"lineNoCov.*stock' = 0")


class FileTest(FormatTest):
    OPTIONS = ["--sarif", "--markdown", "--lcov", "--save-json"]

    def test_a_second_run_replaces_the_reports_with_the_same_bytes(self):
        words = [word for option in self.OPTIONS for word in (option, option[2:] + ".out")]
        traces = self.write_hostile_traces()
        self.check(1, *traces, *words)
        first = [self.read(name) for name in words[1:6:2]]
        self.check(1, *traces, *words, "--jobs", "2")
        self.assertEqual([self.read(name) for name in words[1:6:2]], first)

    def test_no_report_replaces_an_input(self):
        before = self.read("runs/bad.jsonl")
        for option in self.OPTIONS:
            for path in ["runs/bad.jsonl", "specs/Shelf.cfg", "missing/out"]:
                self.assert_refused(["check", "runs/good.jsonl", "--spec", "specs/Shelf.tla", option, path], path)
        self.assertEqual(self.read("runs/bad.jsonl"), before)


if __name__ == "__main__":
    main()
