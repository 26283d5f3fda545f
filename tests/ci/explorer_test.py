"""The trace explorer in Chromium, used with keys and the mouse."""
import gzip
import json
import random
import sys
import uuid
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

SHOP = ("--map", f"{SOURCE}/examples/shop/ShopLog.tla")
JEPSEN = (*REGISTER, "--map", f"{SOURCE}/docs/logs/Jepsen.tla")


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

    def write_shop(self, folder, seed=0, charged_again=None, overcharged=None):
        """The logs of twelve orders, with a line every 10 ms. Returns the ids of the orders."""
        draw = random.Random(seed)
        orders = [str(uuid.UUID(int=draw.getrandbits(128))) for _ in range(12)]
        lines = []
        for i, order in enumerate(orders):
            lines += [("stock", "item restocked item=book left=4")] if i % 4 == 0 else []
            lines += [("gateway", f"order placed order={order} item=book quantity=1"),
                      ("stock", f"stock reserved order={order} item=book left={3 - i % 4}"),
                      ("payments", f"card charged order={order} amount={1750 if i == overcharged else 1250}"),
                      ("payments", f"receipt sent order={order}")]
        if charged_again is not None:
            lines.append(("payments", f"card charged order={orders[charged_again]} amount=1250"))
        for node in "gateway", "stock", "payments":
            self.write(f"{folder}/{node}.log", "".join(
                f"2024-05-01 10:00:00,{10 * i:03} INFO {text}\n" for i, (owner, text) in enumerate(lines)
                if owner == node))
        return orders

    def visible(self, selector):
        """As `text`, but what a reader sees of ids, and no element that is clipped or below the first screen."""
        return "|".join(self.page.evaluate(f"""[...document.querySelectorAll({json.dumps(selector)})].flatMap(one => {{
            const box = one.getBoundingClientRect();
            const hit = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
            if (!one.contains(hit) || one.scrollWidth > Math.ceil(box.width)) return [];
            const copy = one.cloneNode(true), cuts = copy.querySelectorAll(".cut");
            one.querySelectorAll(".cut").forEach((cut, i) => cut.offsetWidth === 0 && cuts[i].replaceWith("~"));
            return copy.textContent }})"""))

    def test_ids_are_short_and_lead_to_their_history(self):
        orders = self.write_shop("run", charged_again=1)
        self.explore(1, "run", *SHOP, "--show-ignored")
        order = orders[1]
        self.assertEqual(self.text(".tally"), "run")
        self.assertEqual(self.visible(".step .action"), f'Charge(order = "{order[:8]}~", amount = 1250)')
        self.assertEqual(set(self.page.texts(".id.same")), {order})
        self.assertIn(order, self.page.evaluate("""
            getSelection().selectAllChildren(document.querySelector(".step .action")), String(getSelection())"""))
        self.assertEqual(self.page.evaluate(f"getSelection().empty(), window.find('{orders[-1]}')"), True)
        self.page.click(".screen .id", orders[-1])
        self.assert_shows(actions="Place|Reserve|Charge|", numbers="48|49|50|51")
        self.page.click(".reason .id")
        self.assert_shows(actions="Place|Reserve|Charge||Charge", numbers="6|7|8|9|52")
        self.assertEqual(self.visible(".history code"), order)
        self.page.press("Escape", "v", "i")
        self.assert_shows(numbers="6|7|8|9|52")
        self.page.press("Escape", "/", *orders[0][-12:])
        self.assert_shows(numbers="2|3|4|5")

    def test_no_two_ids_look_alike(self):
        texts = ["order-00000000000017", "order-00000000000018", "0123456789ab-left-0123456789ab",
                 "0123456789ab-lift-0123456789ab", "01234567ffffffffffff", "a_long_name_without_digits", "o1", "o17"]
        self.explore(0, self.write_trace("t.jsonl", *map(label, texts)), *SHELF)
        self.assertEqual(self.visible(".screen .id").split("|"),
                         ["~00000017", "~00000018", "~eft-0123456789ab", "~ift-0123456789ab", "~ffffffff", "o1", "o17"])
        self.page.click(".screen .id", "o1")
        self.assert_shows(numbers="7")

    def test_the_first_screen_blames_the_element(self):
        order = self.write_shop("run", charged_again=1)[1]
        self.explore(1, "run", *SHOP)
        short = f'"{order[:8]}~"'
        self.assertIn(f"but charged has {short} (added by event 8 ", self.visible(".reason"))
        self.assertRegex(self.visible(".why"), r"Added to charged .* 8 \(payments.log:3\) Charge, 440 ms")
        self.assertEqual(self.visible(".pins .what"), f"Charge(order = {short}, amount = 1250)added to charged")
        self.assertEqual(self.visible(".named .in-question"), f"charged has {short}")
        self.assertEqual(self.text(".conjunct.false mark"), f'"{order}"')
        self.page.click(".states > .entry:nth-last-child(4) .fold")
        self.assertEqual(self.page.texts(".entry .entry")[0], f'"{order}"')
        self.page.press("c")
        self.assert_shows(at="Event 8")

    def test_a_json_line_begins_with_its_message_and_an_item_is_not_its_sequence(self):
        spec = self.write_spec("Queue", "VARIABLE q\nInit == q = <<>>\nJoin(g) == q' = Append(q, g)\n"
                               "Admit(g) == q # <<>> /\\ Head(q) = g /\\ q' = Tail(q)\n"
                               "Next == \\E g \\in 1..2 : Join(g) \\/ Admit(g)")
        self.write("M.tla", "---- MODULE M ----\nEXTENDS Queue\nVARIABLE event\nMapping ==\n"
                   ' \\/ event.msg = "joined" /\\ Join(event.g)\n'
                   ' \\/ event.msg = "admitted" /\\ Admit(event.g)\nIgnoredLines == event.msg = "request"\n====\n')
        lines = [{"msg": "joined", "g": 1}, {"path": "/join", "msg": "request", "trace": 2**60 + 1},
                 {"msg": "joined", "g": 2}, {"msg": "admitted", "g": 2}]
        self.write("app.jsonl", "".join(json.dumps({"level": "INFO", **line}) + "\n" for line in lines))
        self.explore(1, "app.jsonl", *spec, "--map", "M.tla", "--show-ignored")
        self.assertRegex(self.text(".why"), r"item 1 of q .* 1 \(app.jsonl:1\) Join")
        self.assertIn(f'"request" path="/join" trace={2**60 + 1}', self.text(".screen .rest"))

    def test_a_large_state_begins_with_what_the_step_names(self):
        orders = self.write_shop("run")
        self.explore(2, "run", *SHOP)  # the orders are still open
        self.open("#event=50")
        order = f'"{orders[-1]}"'
        self.assertEqual(self.page.texts(".named > *"),
                         [f'status[{order}] = "open"', f'basket[{order}] = [item |-> "book", quantity |-> 1]',
                          f"reserved has {order}", f"shipped, refunded, failed lack {order}"])
        self.page.click(".entry .name", "charged")
        self.choose("kind", "Changes")
        self.assertEqual(self.page.texts(".cell.changed"), [f'+ "{order}"' for order in orders])

    def test_times_and_the_overview(self):
        self.write_shop("run", charged_again=1)
        self.explore(1, "run", *SHOP)
        self.assertEqual(self.text("[aria-selected=true] .time") + self.text(".overview"), "0.510" "0" "0.510 s")
        self.page.click(".strip")
        self.assertIn(self.text("[aria-selected=true] .time"), ["0.250", "0.260"])
        events = [{"wall_ns": time, **put(1)} for time in (5_000_000_000, 5_002_000_000, 70_000_000_000)]
        self.explore(0, self.write_trace("t.jsonl", *events), *SHELF)
        self.assertEqual(self.text(".screen .time"), "|0:00.000|0:00.002|1:05.000")
        # Nothing says in which unit this log counts.
        self.explore(1, f"{SOURCE}/docs/logs/history.edn", *JEPSEN)
        self.assertEqual(self.text(".time"), "")

    def test_a_phone(self):
        self.write_shop("left")
        self.write_shop("right", seed=1, overcharged=9)
        for verb, runs, names in ("check", ["right"], "Charge"), ("diff", ["left", "right"], "Charge|Charge"):
            self.kelpie(1, verb, "--html", "page.html", *runs, *SHOP)
            self.open(width=420)
            self.assertEqual(self.visible("[aria-selected=true] .what b"), names)
            self.assertIn("1750)", self.visible("[aria-selected=true] .rest"))
            self.assertEqual(self.page.evaluate("""[document.documentElement, document.querySelector(".timeline")]
                .map(one => one.scrollWidth - one.clientWidth)"""), [0, 0])

    def test_many_passes_are_a_table(self):
        traces = [self.write_trace(f"t{count}.jsonl", *[put(1)] * count) for count in (1, 2, 3)]
        self.explore(1, *traces, "runs/bad.jsonl", *SHELF)
        self.assertEqual(self.text(".passes summary > :is(:nth-child(1), :nth-child(3))"),
                         "t1.jsonl|1|t2.jsonl|2|t3.jsonl|3")
        self.assertEqual(self.text(".passes").count("compared with the log"), 1)
        self.page.click(".passes summary", "t3.jsonl")
        self.page.wait_for("document.querySelector('.passes [aria-busy=false]')")
        self.assertEqual(self.text(".passes .screen .number"), "|1|2|3")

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
        self.assertIn("Event 4 (t.jsonl:4) · east.db.example-b", self.text(".where"))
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
                   ' \\/ event.op = "in" /\\ Acquire(event.who)\n \\/ event.op = "out" /\\ Release(event.who)\n'
                   'IgnoredLines == event.op = "ping"\n====\n')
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
        self.assert_shows(at="Event 5", numbers="|1–6|2–3|4–5")
        self.assertEqual(self.visible(".chart .bar"), 'Write("x", 1) → ok|Read("x") → 1|Read("x") → 0')
        self.assertEqual([len(self.page.texts(f".{part} .blame")) for part in ("chart", "timeline")], [1, 1])
        write, first, second = self.page.evaluate("""[...document.querySelectorAll(".chart .bar")]
            .map(bar => [bar.offsetLeft, bar.offsetLeft + bar.offsetWidth])""")
        self.assertEqual([write[0], *first, *second, write[1]], sorted({*write, *first, *second}))
        self.page.press("c")
        self.assert_shows(action='Write(k = "x", v = 1) → ok', changes="value.x 0 → 1")
        self.open(self.page.evaluate("document.querySelector('.where a').hash"))
        self.assert_shows(changes="value.x 0 → 1")

    def test_a_mapped_history_has_results_and_no_arrows_of_file_order(self):
        self.explore(1, f"{SOURCE}/docs/logs/history.edn", *JEPSEN)
        self.assertEqual(self.text(".chart .bar"), 'Write("x", 3) → unknown|Read("x") → 3|Read("x") → 0')
        self.assertEqual(self.page.texts(".cause"), [])
        self.page.click(".chart .bar", "→ 3")
        self.assert_shows(action='Read(k = "x") → value = 3')
        self.assertEqual(self.text(".step .text").count(":process 1"), 2)

    def test_spans_show_their_results_and_durations(self):
        self.write("Spans.tla", "---- MODULE Spans ----\nEXTENDS Register\nVARIABLE event\n"
                   "LogFields == [start |-> event.start, end |-> event.end]\nMapping ==\n"
                   ' \\/ event.name = "put" /\\ Write(event.key, event.v)\n'
                   ' \\/ event.name = "get" /\\ Read(event.key) /\\ value[event.key] = event.v\n====\n')
        spans = [{"name": name, "key": "x", "v": v, "start": 1714557600000 + start, "end": 1714557600000 + end}
                 for name, v, start, end in [("put", 1, 0, 30), ("get", 1, 5, 12), ("get", 0, 14, 20)]]
        self.explore(1, self.write_trace("t.jsonl", *spans), *REGISTER, "--map", "Spans.tla")
        self.assertEqual(self.visible(".chart .bar"), 'Write("x", 1) → ok|Read("x") → 1|Read("x") → 0')
        self.assertIn("0.014 s · takes 6 ms", self.text(".where"))

    def test_a_diff_aligns_equal_steps(self):
        def event(node, claim):
            return {"node": node, "incarnation": 1, "seq": 1, **claim}
        spec = self.write_spec("Bag", "VARIABLE s\nInit == s = {}\nAdd(n) == s' = s \\cup {n}\n"
                               "Next == \\E n \\in 1..20 : Add(n)")
        for name, numbers in ("left", [1, 2, 7, 3]), ("right", [1, 2, 17, 3]):
            events = [event(node, {"action": "Add", "args": {"n": n}}) for node, n in zip("abcd", numbers)]
            events[2]["causes"], events[3]["causes"] = [["a", 1, 1], ["b", 1, 1]], [["c", 1, 1]]
            if name == "right":
                events[:2] = events[1], {**events[0], "causes": [["b", 1, 1]]}
            self.write_trace(name + ".jsonl", *events)
        self.explore(1, "left.jsonl", "right.jsonl", *spec, verb="diff")
        self.assert_shows(numbers="||1|2|2|1|3|3|4|4", at="Event 3|Event 3")
        self.assertEqual(self.text(".screen .sign") + " " + self.visible(".screen mark"), "|=|=|≠|· 7|17")
        self.assertIn("n is 7 on the left and 17 on the right", self.text(".reason"))
        self.page.press("k")
        self.assert_shows(at="Event 2|Event 1", action="Add(n = 2)|Add(n = 2)")
        self.open(self.page.evaluate("document.querySelector('.where a').hash"))
        self.assert_shows(at="Event 2|Event 1")

    def test_a_diff_blames_no_event_that_another_order_explains(self):
        order = "order=o1"
        for run, amount in ("left", 1250), ("right", 1750):
            # The reservation precedes the charge, but has the same stamp and stands in a later file.
            for node, lines in {"gateway": [(1, f"order placed {order} item=book quantity=1")],
                                "stock": [(0, "item restocked item=book left=4"),
                                          (2, f"stock reserved {order} item=book left=3")],
                                "payments": [(2, f"card charged {order} amount=1250"),
                                             (4, f"payment refunded {order} amount={amount}")],
                                "shipping": [(4, f"address rejected {order}")]}.items():
                self.write(f"{run}/{node}.log", "".join(
                    f"2024-05-01 10:00:00,{time:03} {'WARNING' if 'rejected' in text else 'INFO'} {text}\n"
                    for time, text in lines))
        self.explore(1, "left", "right", *SHOP, verb="diff")
        self.assertEqual([remark.split(":")[0] for remark in self.page.texts(".steps .open")],
                         ["its state depends on the order of concurrent events", "the specification rejects this step"])

    def test_diff_and_drive(self):
        left = self.write_trace("left.jsonl", put(2), take(1), put(1))
        right = self.write_trace("right.jsonl", put(2), take(2), put(1))
        self.explore(1, left, right, *SHELF, "--eval", "stock", verb="diff")
        self.assert_shows(action="Take(n = 1)|Take(n = 2)", cells="0|0|2|2|1|0|2|1")
        self.explore(1, left, "runs/good.jsonl", *SHELF, verb="diff")
        self.assert_shows(at="Event 3", numbers="||1|1|2|2|3|")
        self.assertIn("no such step", self.text(".is-differs"))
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
