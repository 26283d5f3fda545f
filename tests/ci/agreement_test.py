"""Every output tells the same result: what the JSON holds is in the text, the pages, JUnit, Markdown and SARIF."""
import json
import os
import random
import re
import shutil
import subprocess
import sys
import xml.etree.ElementTree as ElementTree

from fixture import SOURCE, RepositoryTest, main

sys.path.append(str(SOURCE / "tests/support"))
import seeds  # noqa: E402

LAMP = r"""---- MODULE Lamp ----
CONSTANT Watts
VARIABLES lit, warm
Init == lit = FALSE /\ warm = FALSE
On == ~lit /\ lit' = TRUE /\ UNCHANGED warm
Off == lit /\ lit' = FALSE /\ warm' = FALSE
Heat == lit /\ ~warm /\ warm' = TRUE /\ UNCHANGED lit
Glow == warm /\ UNCHANGED <<lit, warm>>
Next == On \/ Off \/ Heat \/ Glow
GoesOut == lit ~> ~lit
====
"""
MAPPING = r"""---- MODULE Lamps ----
EXTENDS Lamp
VARIABLE event
ENTITIES
Mapping == \/ event.op = "On" /\ On
           \/ event.op = "Off" /\ Off
           \/ event.op = "Heat" /\ Heat
           \/ event.op = "Glow" /\ Glow
====
"""
SPEC = ["--spec", "Lamp.tla"]
FILES = {"--html": "out.html", "--junit": "out.xml", "--markdown": "out.md", "--sarif": "out.sarif"}
OUTPUTS = [word for pair in FILES.items() for word in pair]
EXITS = {"conforms": 0, "violates": 1, "inconclusive": 2, "evaluation": 3, "bad_input": 3}
TALLIES = {"conforms": "conforms", "violates": "violates", "inconclusive": "is inconclusive",
           "bad_input": "has bad input", "accepted": "has only accepted violations",
           "expected": "violates as expected", "unexpected": "lacks the expected violation"}


def causes_of(check):
    return [cause for part in ("entities", "divergences") if check[part] for cause in check[part]["causes"]]


def pending_of(check):
    if check["entities"]:
        return [one["property"] for one in check["entities"]["pending"]]
    return [one["name"] for one in check["liveness"] if one["result"] == "pending"]


def facts_of(check):
    """Pairs of a kind of fact and a text that every output must have."""
    for doubt in check["doubts"]:
        yield doubt["class"], f"{doubt['message']} [{doubt['code']}]"
        if doubt["accepted"]:
            yield "accepted doubt", f"[{doubt['code']}] (accepted)"
        elif doubt["class"] != "note":
            yield from (("remedy", line) for line in doubt["hint"].split("\n"))
    yield from (("pending", name) for name in pending_of(check))
    yield from (("hidden", f"): {step['action']}(") for step in check["hidden"])
    if check["entities"] and check["hidden_steps"]:
        yield "hidden by entity", f"{check['hidden_steps']} hidden step"
    yield from (("accepted cause" if one["accepted"] else "cause", one["title"]) for one in causes_of(check))


def kind_of(check):
    if check["expects_violation"]:
        return "expected" if check["verdict"] == "conforms" else "unexpected"
    is_accepted = check["verdict"] == "conforms" and any(cause["accepted"] for cause in causes_of(check))
    return "accepted" if is_accepted else check["verdict"]


def strings_in(value):
    if isinstance(value, str):
        yield value.replace("{{", "{").replace("}}", "}")
    for one in value.values() if isinstance(value, dict) else value if isinstance(value, list) else ():
        yield from strings_in(one)


class LampTest(RepositoryTest):
    def setUp(self):
        super().setUp()
        self.write("Lamp.tla", LAMP)
        self.write_model()

    def write_model(self, more=""):
        self.write("Lamp.cfg", "CONSTANT Watts = 40\nINIT Init\nNEXT Next\n" + more)

    def write_steps(self, name, actions, end=""):
        self.write(name, "".join(json.dumps({"action": action}) + "\n" for action in actions.split()) + end)

    def run_any(self, *words):
        return subprocess.run([os.environ["KELPIE_BIN"] + "/kelpie-checker", *words], cwd=self.root,
                              capture_output=True, text=True, timeout=600)


class AgreementTest(LampTest):
    def make_run(self, chance):
        """Writes a run with random faults and weaknesses, and returns the arguments of `check`."""
        def sometimes(share=0.3):
            return chance.random() < share

        shutil.rmtree(self.root / "run", ignore_errors=True)
        self.write_model("PROPERTY GoesOut\n" if sometimes(0.5) else "")
        form = chance.choice(["trace", "trace", "log", "entities", "entities"])
        is_hidden, is_faulty = sometimes(0.4), sometimes(0.5)
        steps = []
        for lamp in "abc" if form == "entities" else "a":
            own = ["On", *([] if is_hidden else ["Heat"]), "Glow", "Off"] * chance.randint(1, 2) + ["On"] * sometimes()
            if is_faulty and (lamp == "a" or sometimes()):
                own.insert(*chance.choice([(0, "Off"), (1, "On")]))
            steps += [(lamp, action) for action in own]
        if form == "trace":
            events = [{"header": {"format": "kelpie.trace/1", "constants": {"Watts": 60}}}] * sometimes()
            events += [{"action": action} for _, action in steps] + [{"action": "Burst"}] * sometimes(0.15)
            words = list(SPEC)
        else:
            events = [{"op": action, "lamp": lamp} for lamp, action in steps]
            self.write("Lamps.tla", MAPPING.replace("ENTITIES", "Entities == {event.lamp}" * (form == "entities")))
            words = ["--map", "Lamps.tla"]
        self.write("run/a.jsonl", "".join(json.dumps(event) + "\n" for event in events) + '{"o' * sometimes())
        if sometimes():
            self.write("run/notes.pdf", "%PDF")
        self.write("known.txt", "".join(chance.choice([["On: ~lit is false\n", "Off: lit is false\n"]] * 2 +
                                                      [["On: ~lit is false\n"]])))
        words += ["--hidden", "Heat"] * is_hidden + ["--strict"] * sometimes(0.15)
        words += ["--accept-doubt", "unread-file,open-obligation"] * sometimes(0.4)
        return ["run", *words, *chance.choice([[], [], ["--keep-going"], ["--accept", "known.txt"],
                                               ["--accept", "known.txt"],
                                               ["--expect-violation", "is false"] * (form != "entities")])]

    def assert_outputs_tell(self, check, run):
        verdict, kind = check["verdict"], kind_of(check)
        page, suite = (ElementTree.fromstring(self.read(name)) for name in ("out.html", "out.xml"))
        markdown, [sarif] = self.read("out.md"), json.loads(self.read("out.sarif"))["runs"]
        for script in page.iter("script"):
            script.text = ""
        texts = {"text": run.stdout, "page": "".join(page.itertext()), "Markdown": markdown,
                 "JUnit": "".join(suite.itertext()) + "\n".join(case.get("name") for case in suite.iter("testcase")),
                 "SARIF": "\n".join(strings_in([sarif["results"], sarif["properties"]]))}
        for fact, part in facts_of(check):
            for name, text in texts.items():
                self.assertIn(part, text, f"{name} lacks a fact of the kind `{fact}`")

        self.assertEqual([run.returncode, sarif["invocations"][0]["exitCode"]], [EXITS[verdict]] * 2)
        self.assertEqual("conforms to Lamp" in run.stdout.split("\n")[0], kind in ("conforms", "unexpected"))
        box = page.find(".//details")
        self.assertEqual(box.get("class").split()[1], verdict)
        is_plain = not (pending_of(check) or check["hidden_steps"] or causes_of(check) or
                        any(doubt["class"] != "note" for doubt in check["doubts"]))
        self.assertEqual(box.find(".//h2").get("class") == "good", verdict == "conforms" and is_plain)
        self.assertEqual([int(suite.get("failures")) > 0, suite.get("failures") == suite.get("errors") == "0"],
                         [verdict == "violates", verdict == "conforms"])
        mark = "✅" if verdict == "conforms" else "❌"
        self.assertEqual(markdown.split("\n")[1], f"## {mark} Kelpie, 1 check: 1 {TALLIES[kind]}")
        errors = [result["ruleId"] for result in sarif["results"] if result["level"] == "error"]
        self.assertEqual([any(rule.startswith("violation/") for rule in errors), not errors],
                         [verdict == "violates", verdict == "conforms"])

    def test_what_the_json_holds_is_in_every_output(self):
        seen = set()

        def law(seed):
            run = self.run_any("check", *self.make_run(random.Random(seed)), *OUTPUTS, "--save-json", "out.json")
            [check] = json.loads(self.read("out.json"))["checks"]
            self.assert_outputs_tell(check, run)
            for name in FILES.values():
                (self.root / name).unlink()
            self.assert_outputs_tell(check, self.run_any("report", "out.json", *OUTPUTS))
            seen.update([kind_of(check), *(fact for fact, _ in facts_of(check))])

        seeds.for_each_seed(self, 80, law)
        if seeds.are_fixed():
            self.assertEqual(seen, {*TALLIES, "doubt", "advice", "note", "accepted doubt", "remedy", "pending",
                                    "hidden", "hidden by entity", "cause", "accepted cause"})


class WordingTest(LampTest):
    def test_a_remedy_is_printed_whatever_the_verdict(self):
        for code, actions in (0, "On Off"), (1, "On On"):
            self.write_steps("run/a.jsonl", actions, '{"act')
            output = self.kelpie(code, "check", "run", *SPEC).stdout
            self.assertRegex(output, r"\n  warning: run/a.jsonl:3: .* \[cut-off\]\n  to resolve cut-off: check the")
        self.write("run/notes.pdf", "%PDF")
        for code, actions in (2, "On Off"), (3, "On Burst"):
            self.write_steps("run/a.jsonl", actions)
            output = self.kelpie(code, "check", "run", *SPEC).stdout
            self.assertRegex(output, r"\n  warning: run/notes.pdf: .* \[unread-file\]\n  to resolve unread-file: \w")

    def test_a_pass_under_accept_is_headed_by_what_was_accepted(self):
        self.write("known.txt", "Off: lit is false\n")
        self.write_steps("run.jsonl", "On Off Off On")
        output = self.kelpie(0, "check", "run.jsonl", *SPEC, "--accept", "known.txt").stdout
        self.assertEqual(output.split("\n")[0], "run.jsonl: only accepted violations of Lamp: Off: lit is false")
        self.assertNotIn("conform", output)

    def test_a_green_project_has_a_line_for_each_check(self):
        for name, actions in ("plain", "On Off"), ("gap", "On Glow"), ("wrong", "Off"), ("worse", "On On"):
            self.write_steps(f"{name}.jsonl", actions)
        self.write_steps("cut.jsonl", "On", '{"act')
        self.write("kelpie.toml", """
            [defaults]
            spec = "Lamp.tla"
            [[check]]
            name = "good"
            traces = ["plain.jsonl", "gap.jsonl", "cut.jsonl"]
            hidden = "Heat"
            [[check]]
            name = "bad"
            traces = "w*.jsonl"
            expect-violation = "lit is false"
        """)
        output = self.kelpie(0, "check", "--save-json", "all.json").stdout
        self.assertEqual(re.sub("(?m)(: as expected|^warning|^to resolve).*", r"\1", output).splitlines(), [
            "plain.jsonl: conforms to Lamp", "gap.jsonl: conforms to Lamp; 1 hidden step (Heat)",
            "cut.jsonl: conforms to Lamp; warning: cut-off", "worse.jsonl: as expected", "wrong.jsonl: as expected",
            "warning", "to resolve", "", "5 checks: 3 conform, 2 violate as expected"])
        self.assertEqual(self.kelpie(0, "report", "all.json").stdout, output)

    def test_a_pass_beside_a_violation_keeps_its_caveats(self):
        self.write("Cold.tla", "---- MODULE Cold ----\nEXTENDS Lamp\nCool == ~warm\n====\n")
        self.write("Cold.cfg", self.read("Lamp.cfg") + "INVARIANT Cool\n")
        self.write_steps("run.jsonl", "On Glow")
        output = self.kelpie(1, "check", "run.jsonl", *SPEC, "--spec", "Cold.tla", "--hidden", "Heat").stdout
        self.assertEqual(output.split("\n")[0], "run.jsonl: conforms to Lamp; 1 hidden step (Heat)")


class SavedDoubtsTest(LampTest):
    def assert_report(self, code, *words):
        """Returns the text, after a test that a report on the merged result changes nothing."""
        output = self.kelpie(code, "report", *words, *OUTPUTS, "--save-json", "merged.json").stdout
        merged = self.kelpie(code, "report", "merged.json", *words[1:], "--json").stdout
        self.assertEqual(merged, self.read("merged.json"))
        self.assertEqual([("✅" in self.read("out.md")), 'errors="0"' in self.read("out.xml")], [code == 0] * 2)
        return output

    def test_a_result_of_other_inputs_has_no_verdict(self):
        self.write("kelpie.toml", '[[check]]\nname = "lamp"\nspec = "Lamp.tla"\ntraces = "run.jsonl"\n')
        for code, actions in (0, "On Off"), (1, "On On"):
            self.write_steps("run.jsonl", actions)
            self.kelpie(code, "check", "--save-json", "saved.json")
            self.write_steps("run.jsonl", "On")
            output = self.assert_report(2, "saved.json")
            self.assertRegex(output, r"(?s)^run.jsonl: inconclusive about Lamp: .*run.jsonl has changed "
                                     r"\[other-sources\]\n  to resolve other-sources: run `kelpie check` again\n")
            self.assertNotIn("conform", output)
            self.assertNotIn('"violation/', json.dumps(json.loads(self.read("out.sarif"))["runs"][0]["results"]))
            accepted = self.kelpie(code, "report", "saved.json", "--accept-doubt", "other-sources")
            self.assertIn("other-sources", accepted.stdout)

    def test_a_pass_that_an_earlier_release_gave_despite_a_doubt_has_no_verdict(self):
        self.write_steps("run/a.jsonl", "On Off")
        self.write("run/notes.pdf", "%PDF")
        saved = self.kelpie(0, "check", "run", *SPEC, "--accept-doubt", "unread-file", "--json").stdout
        saved = json.loads(saved.replace(" (accepted)", ""))
        [doubt] = saved["checks"][0]["doubts"]
        doubt.update(accepted=False, fails_strict=True)
        del doubt["class"], saved["checks"][0]["report"]
        self.write("saved.json", json.dumps(saved))
        output = self.assert_report(2, "saved.json")
        self.assertRegex(output, r"(?s)^run: inconclusive about Lamp: .*to resolve unread-file.*doubt unread-file\n")
        self.assertIn("[unread-file] (accepted)", self.assert_report(0, "saved.json", "--accept-doubt", "unread-file"))

    def test_a_remedy_of_several_lines_survives_the_merge_of_shards(self):
        self.write("Lamps.tla", MAPPING.replace("ENTITIES", "Entities == {event.lamp}"))
        self.write("a.jsonl", "".join(json.dumps({"op": "On", "lamp": lamp}) + "\n" for lamp in "abcdef") + '{"o')
        for index in 1, 2:
            shard = json.loads(self.kelpie(0, "check", "a.jsonl", "--map", "Lamps.tla", f"--shard={index}/2",
                                           "--json").stdout)
            [doubt] = [one for one in shard["checks"][0]["entities"]["shard"]["doubts"] if one["code"] == "cut-off"]
            doubt["hint"] = "paste this:\nFirst == 1\nSecond == 2"
            self.write(f"shards/{index}.json", json.dumps(shard))
        output = self.assert_report(0, "shards")
        self.assertIn("  to resolve cut-off: paste this:\n    First == 1\n    Second == 2\n", output)
        for name in FILES.values():
            self.assertIn("Second == 2", self.read(name), name)


if __name__ == "__main__":
    main()
