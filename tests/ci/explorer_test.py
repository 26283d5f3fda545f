"""The trace explorer in Chromium, used with keys and the mouse."""
import gzip
import json
import random
import sys
from xml.etree import ElementTree

from chromium import Chromium
from fixture import HOSTILE_TEXTS, SOURCE, RepositoryTest, label, main, put, take

SHELF = ("--spec", "specs/Shelf.tla")
REGISTER = ("--spec", f"{SOURCE}/docs/histories/Register.tla")
LOCK = r"""CONSTANT Client
VARIABLE holder
Init == holder = "none"
Acquire(c) == holder = "none" /\ holder' = c
Release(c) == holder = c /\ holder' = "none"
Next == \E c \in Client : Acquire(c) \/ Release(c)"""
# `f` is a sequence whenever its keys are 1..n.
SHAPES = r"""VARIABLES f, q, r
Init == f = <<>> /\ q = <<>> /\ r = [a |-> {}, b |-> <<>>]
Set(k) == f' = (k :> Len(q)) @@ f /\ UNCHANGED <<q, r>>
Drop(k) == f' = [x \in DOMAIN f \ {k} |-> f[x]] /\ UNCHANGED <<q, r>>
Push(k) == q' = (IF Len(q) > 4 THEN Tail(q) ELSE q) \o <<k>> /\ UNCHANGED <<f, r>>
Cut(k) == q' = SelectSeq(q, LAMBDA x : x # k) /\ UNCHANGED <<f, r>>
Flip(k) == r' = [r EXCEPT !.a = IF k \in @ THEN @ \ {k} ELSE @ \cup {k}] /\ UNCHANGED <<f, q>>
Copy(k) == r' = [r EXCEPT !.b = IF k > 2 THEN f ELSE q] /\ UNCHANGED <<f, q>>
Next == \E k \in 1..4 : Set(k) \/ Drop(k) \/ Push(k) \/ Cut(k) \/ Flip(k) \/ Copy(k)"""
COUNTER = "VARIABLE n\nInit == n = 0\nUp == n' = n + 1\nNext == Up"


class ExplorerTest(RepositoryTest):
    @classmethod
    def setUpClass(cls):
        cls.page = Chromium()
        cls.addClassCleanup(cls.page.close)

    def write_spec(self, name, text, model=""):
        self.write(f"{name}.tla", f"---- MODULE {name} ----\nEXTENDS Integers, Sequences, TLC, CSV\n{text}\n====\n")
        self.write(f"{name}.cfg", f"INIT Init\nNEXT Next\n{model}\n")
        return "--spec", f"{name}.tla"

    def explore(self, code, *words, verb="check", **options):
        run = self.kelpie(code, verb, "--html", "page.html", *words, **options)
        self.open()
        return run

    def open(self, link="", **options):
        self.page.open((self.root / "page.html").as_uri() + link, **options)

    def text(self, selector):
        return "|".join(self.page.texts(selector))

    def assert_shows(self, **parts):
        selectors = {"at": ".where a", "action": ".step .action", "state": ".entry .value", "changes": ".change",
                     "numbers": ".screen .number", "actions": ".screen b", "cells": ".cell", "tags": ".screen .tag",
                     "line": ".step .text", "notes": ".notes", "message": ".message"}
        self.assertEqual({name: self.text(selectors[name]) for name in parts}, parts)

    def choose(self, menu, value):
        self.page.evaluate(f"""{{ const menu = document.querySelector("select.{menu}");
            menu.value = {json.dumps(value)}; menu.dispatchEvent(new Event("input")) }}""")

    def test_keys_and_links(self):
        trace = self.write_trace("t.jsonl", put(2), label("a"), take(3), put(1))
        self.explore(1, trace, *SHELF, "--eval", "stock * 2", "--eval", "4 \\div stock")
        self.assert_shows(at="Event 3", action="Take(n = 3)", state='2|"a"', line=json.dumps(take(3)), notes="",
                          tags="initial state|wrote stock|rejected|not reached", cells="0|error|4|2|4|2||||")
        self.assertEqual(self.text(".listing .is-false"), "  /\\ n <= stock")
        self.page.press("ArrowUp")
        self.assert_shows(at="Event 2", changes='note "" → "a"')
        self.assertEqual(self.page.texts(".listing .is-taken")[0], "Label(s) ==")
        self.page.wait_for("location.hash === '#event=2'")
        for keys, at, state in [(["Home"], "Start", '0|""'), ("j", "Event 1", '2|""'), (["End"], "Event 4", ""),
                                ("vc", "Event 1", '2|""'), (["g", "2", "Enter"], "Event 2", '2|"a"')]:
            self.page.press(*keys)
            self.assert_shows(at=at, state=state)
        self.open("#event=1", width=380)
        self.assert_shows(at="Event 1")
        self.assertEqual(self.page.evaluate("document.documentElement.scrollWidth <= innerWidth"), True)
        self.page.evaluate("location.hash = 'event=9'")
        self.page.wait_for("document.querySelector('.message').textContent === 'Event 9 is not on this page.'")

    def test_a_link_opens_a_folded_pass(self):
        self.explore(1, "runs/good.jsonl", "runs/bad.jsonl", *SHELF)
        self.open("#run=2&event=2")
        self.page.press("k")
        self.assert_shows(at="Event 3|Event 1")

    def test_every_state_is_that_of_the_evaluator(self):
        draw = random.Random(1)
        events = [{"action": draw.choice(["Set", "Drop", "Push", "Cut", "Flip", "Copy"]), "args": [draw.randint(1, 4)]}
                  for _ in range(200)]
        self.explore(0, self.write_trace("t.jsonl", *events), *self.write_spec("Shapes", SHAPES),
                     "--eval=f", "--eval=q", "--eval=r", "--eval=r.a")
        seen = self.page.evaluate("""[..."j".repeat(200), ..."k".repeat(200), "End"].map(key => {
            document.activeElement.dispatchEvent(new KeyboardEvent("keydown", {key, bubbles: true}));
            return [".entry .value", "[aria-selected=true] .cell"]
              .map(selector => [...document.querySelectorAll(selector)].map(one => one.textContent)) })""")
        self.assertEqual([state for state, _ in seen], [cells[:3] for _, cells in seen])
        printed = self.kelpie(0, "check", "t.jsonl", "--spec", "Shapes.tla", "--at", "200").stdout
        self.assertEqual([line.split(" = ")[1] for line in printed.splitlines()[1:]], seen[-1][0])

        flips = [i + 1 for i, event in enumerate(events) if event["action"] == "Flip"]
        self.page.click(".states > .entry:last-child .fold")
        self.page.click(".entry .name", ".a")
        self.assertIn(f"r.a: {len(flips)} changes", self.text(".following"))
        for number in [flip for flip in flips if flip < 200][:-4:-1]:
            self.page.press("ArrowLeft")
            self.assert_shows(at=f"Event {number}")
            cells = self.page.texts("[aria-selected=true] .cell")
            self.assertEqual(cells[0], cells[-1])

    def test_nodes_causes_faults_and_filters(self):
        def event(node, incarnation, seq, claim, *causes):
            return {"node": f"east.db.example-{node}", "incarnation": incarnation, "seq": seq, **claim,
                    "causes": [[f"east.db.example-{cause[0]}", *cause[1:]] for cause in causes]}
        trace = self.write_trace("t.jsonl", event("a", 1, 1, put(2)), event("b", 1, 1, label("x.y"), ("a", 1, 1)),
                                 event("a", 2, 1, label("xzy"), ("b", 1, 1)), event("b", 1, 2, take(3), ("a", 2, 1)))
        self.explore(1, trace, *SHELF)
        self.assertEqual([len(self.page.texts(f".lanes .{part}")) for part in ("lane", "cause", "blame", "fault")],
                         [2, 3, 1, 1])
        self.assertIn("east.db.example-b/1/2 · t.jsonl:4", self.text(".where"))
        for menu, value, numbers in [("node", "east.db.example-b", "2|4"), ("action", "Label", "2|3"),
                                     ("kind", "Faults", "3"), ("kind", "What led here", "1|2|3")]:
            self.choose(menu, value)
            self.assert_shows(numbers=numbers)
            self.page.press("Escape")
        self.page.press(*"/X.y")
        self.assert_shows(numbers="2", at="Event 2")
        self.page.press("j")
        self.assert_shows(numbers="")
        self.page.press("Escape")
        self.page.click(".screen .row", "Put")
        self.assert_shows(numbers="|1|2|3|4", at="Event 1")

    def test_a_mapped_log_with_model_values(self):
        self.write_spec("Lock", LOCK, "CONSTANT Client = {a, b}")
        self.write("Map.tla", '---- MODULE Map ----\nEXTENDS Lock\nVARIABLE event\nMapping ==\n'
                   ' \\/ event.op = "in" /\\ Acquire(event.who)\n \\/ event.op = "out" /\\ Release(event.who)\n====\n')
        lines = [f"INFO é op={op} who={who}" for op, who in zip(["in", "ping", "out", "in", "in"], "aaaba")]
        text = "\r\n".join(lines) + "\r\n"
        for content in text.encode("utf-8-sig"), text.encode("utf-16"), gzip.compress(text.encode()):
            (self.root / "t.log").write_bytes(content)
            self.explore(1, "t.log", "--map", "Map.tla", "--eval", "holder = a")
            self.assert_shows(actions="|Acquire||Release|Acquire|Acquire", cells="FALSE|TRUE|TRUE|FALSE|FALSE|",
                              line=lines[4])
            self.page.press("Home", "j")
            self.assert_shows(action="Acquire(c = a)", line=lines[0])
        run = self.kelpie(0, "check", "t.log", "--map", "Map.tla", "--at", "1", "--json", "--eval", "holder = a",
                          "--eval", "holder \\notin {a, b}", "--eval", "\\E a \\in Client : a = b")
        self.assertEqual([one["values"] for one in json.loads(run.stdout)["checks"]], [[True], [False], [True]])
        run = self.check(3, "runs/good.jsonl", "--html", "page.html", "--eval", "1 = nobody")
        self.assertIn("--eval:1:5", run.stderr)

    def test_hidden_steps_and_open_states(self):
        self.explore(0, self.write_trace("t.jsonl", take(4)), *SHELF, "--hidden", "Put")
        self.page.press("j")
        self.assert_shows(at="Before event 1", action="Put(n = 4)", tags="initial state|hidden")
        trace = self.write_trace("t.jsonl", {"action": "Put"}, take(4))
        self.explore(0, trace, *SHELF)
        self.page.press("j")
        self.assert_shows(action="Put(n = 4)")
        self.assertEqual(self.text(".entry .line"), 'stock?4|note""')
        self.assertIn("one of several", self.text(".uncertain"))
        self.assertIn("one behavior", self.text(".notes"))
        self.page.press("j")
        self.assertEqual(self.text(".uncertain"), "")
        self.explore(0, trace, *SHELF, "--depth-first")
        self.page.press("j")
        self.assertIn("Others may fit", self.text(".uncertain"))
        self.explore(2, trace, *SHELF, "--max-frontier", "2")
        self.assert_shows(at="Event 1", tags="initial state|undecided|not reached", state='0|""')

    def test_a_broken_invariant_in_a_pipe(self):
        trace = self.read(self.write_trace("t.jsonl", put(2), put(3)))
        self.explore(1, "-", *SHELF, "--eval", "NotFull", input=trace.encode())
        self.assert_shows(at="Event 2", changes="stock 2 → 5", cells="TRUE|TRUE|FALSE")
        self.assertIn("could not be read again", self.text(".notes"))

    def test_a_history_shows_the_blamed_write(self):
        self.explore(1, f"{SOURCE}/docs/histories/stale.jsonl", *REGISTER)
        self.assert_shows(at="Event 5", numbers="|1|6|2|3|3|4|5|6")
        self.assertEqual([len(self.page.texts(f".lanes .{part}")) for part in ("lane", "call", "blame")], [2, 3, 1])
        self.page.press("c")
        self.assert_shows(action='Write(k = "x", v = 1)', changes="value.x 0 → 1")
        self.open(self.page.evaluate("document.querySelector('.where a').hash"))
        self.assert_shows(changes="value.x 0 → 1")

    def test_diff_and_drive(self):
        left = self.write_trace("left.jsonl", put(2), take(1), put(1))
        right = self.write_trace("right.jsonl", put(2), take(2), put(1))
        self.explore(1, left, right, *SHELF, "--eval", "stock", verb="diff")
        self.assert_shows(action="Take(n = 1)|Take(n = 2)", cells="0|2|1|2|0|2|0|1")
        self.explore(1, left, "runs/good.jsonl", *SHELF, verb="diff")
        self.assert_shows(at="Event 3|Event 2", tags="initial state|differs|initial state|last equal")
        ring = SOURCE / "examples/drive/ring"
        self.explore(1, "--spec", f"{ring}/Ring.tla", "--timeout", "120", "--", sys.executable, "-B",
                     f"{ring}/adapter.py", "--bug", verb="drive")
        self.assert_shows(at="Event 6", actions="|Put|Get|Clear|Put|Get")

    def test_diff_keeps_an_early_difference_of_long_runs(self):
        rest = [put(1), take(1)] * 61_000
        self.explore(1, self.write_trace("left.jsonl", put(2), *rest), self.write_trace("right.jsonl", put(3), *rest),
                     *SHELF, verb="diff")
        self.assert_shows(at="Event 1|Event 1", state='2|""|3|""')
        self.assertIn("after event 101 are left out", self.text(".notes"))

    def test_values_that_the_solver_finds(self):
        spec = self.write_spec("Guess", COUNTER + " \\/ \\E k \\in Int : n' = 2 * k")
        trace = self.write_trace("t.jsonl", {"action": "Next"}, {"action": "Up", "updates": {"n": 43}})
        self.explore(0, trace, *spec, "--eval", "n")
        self.assert_shows(cells="0|42|43")

    def test_hostile_text_stays_text(self):
        self.write("specs/Shelf.tla", self.read("specs/Shelf.tla").replace("# s", "# s \\* " + HOSTILE_TEXTS[1]))
        events = [{"node": HOSTILE_TEXTS[1], **label(text)} for text in HOSTILE_TEXTS + HOSTILE_TEXTS[-1:]]
        self.explore(1, self.write_trace("<img src=x>.jsonl", *events), *SHELF, "--eval", f'"{HOSTILE_TEXTS[0]}"')
        self.page.click(".entry .name", "note")
        self.page.press("Home")
        for i, event in enumerate(events):
            self.page.press("j")
            self.assert_shows(line=json.dumps(event), **({"state": f'0|"{HOSTILE_TEXTS[i]}"'} if i < 3 else {}))
            self.assertEqual(self.page.texts("img, main script, .explorer h1"), [])
        self.assertIn(HOSTILE_TEXTS[1], self.text(".listing"))
        self.assertIsNone(self.page.evaluate("window.ran"))
        self.assertEqual(len(self.page.events_of("Network.requestWillBeSent")), 1)
        ElementTree.fromstring(self.read("page.html"))

    def test_a_long_run_keeps_the_part_before_the_violation(self):
        up, spec = '{"action":"Up"}\n', self.write_spec("Counter", COUNTER)
        self.write("t.jsonl", up * 499_999 + '{"action":"Up","updates":{"n":0}}\n' + up * 500)
        self.explore(1, "t.jsonl", *spec)
        self.assert_shows(at="Event 500000", state="499999", notes="The events before event 380001 are left out. "
                          "The events after event 500100 are left out.")
        self.page.press("Home")
        self.assert_shows(state="380000")
        self.assertLess(len(self.page.texts(".row")), 100)

    def test_a_large_run_is_cut_to_the_size_of_a_page(self):
        draw = random.Random(1)
        texts = [draw.randbytes(800).hex() for _ in range(5000)]
        self.explore(1, self.write_trace("t.jsonl", *map(label, texts), take(1)), *SHELF)
        self.assertLess((self.root / "page.html").stat().st_size, 10_000_000)
        first = int(self.text(".notes").split()[4])
        self.page.press("Home")
        self.assert_shows(state=f'0|"{texts[first - 2]}"')

    def test_a_resumed_check_shows_no_state_before_its_checkpoint(self):
        words = [self.write_trace("t.jsonl", *[{"action": "Up"}] * 100), *self.write_spec("Counter", COUNTER)]
        self.kelpie(0, "check", *words, "--checkpoint", "saved", "--checkpoint-every", "0")
        self.explore(0, *words, "--resume", "saved")
        first = int(self.text(".notes").split()[4])
        self.assert_shows(state=str(first - 1), tags="first state shown")
        self.page.press("j")
        self.assert_shows(at=f"Event {first}", state=str(first))

    def test_the_page_repeats_no_effect(self):
        spec = self.write_spec("Loud", COUNTER.replace("Up ==", 'Up == CSVWrite("x", <<>>, "runs/calls") /\\'))
        words = [self.write_trace("t.jsonl", {"updates": {"n": 1}}), *spec, "--allow-write", "runs"]
        self.kelpie(0, "check", *words)
        calls = self.read("runs/calls")
        self.explore(0, *words)
        self.assertEqual(self.read("runs/calls"), calls * 2)
        self.assert_shows(actions="|Up")


if __name__ == "__main__":
    main()
