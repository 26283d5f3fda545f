"""The earlier events that a report names. The law compares them with a model of the store that is written in Python."""

import json
import random
import re
import unittest

from evidence_fixture import LOCK, EvidenceTest, json_lines, mapping
from seeds import are_fixed, for_each_seed

KEYS = ("a", "b", "c")
# Each action has the parameters k and n, and keeps the variables that it does not assign.
UPDATES = {
    "Add": ("s", r"s \cup {k}"),
    "Del": ("s", r"s \ {k}"),
    "Send": ("m", r"m \cup {[id |-> k, n |-> n]}"),
    "Take": ("m", r"{x \in m : x.id # k}"),
    "Open": ("t", "(k :> [a |-> [x |-> n, y |-> 0]]) @@ t"),
    "Close": ("t", r"[j \in DOMAIN t \ {k} |-> t[j]]"),
    "SetX": ("t", "[t EXCEPT ![k].a.x = n]"),
    "SetY": ("t", "[t EXCEPT ![k].a.y = n]"),
    "Push": ("q", "Append(q, k)"),
    "Pop": ("q", "Tail(q)"),
    "Count": ("c", "c + 1"),
}
GUARDS = {
    "NeedIn": r"k \in s",
    "NeedOut": r"~(k \in s)",
    "NeedSubset": r"{k} \subseteq s",
    "NeedKey": r"k \in DOMAIN t",
    "NeedNoKey": r"k \notin DOMAIN t",
    "NeedX": "t[k].a.x = 9",
    "NeedHead": 'Head(q) = "z"',
    "NeedSecond": 'q[2] = "z"',
    "NeedMessage": r"\E x \in m : x.id = k",
    "NeedNoMessage": r"\A x \in m : x.id # k",
    "NeedCount": "c = 99",
}
VARIABLES = ("s", "m", "t", "q", "c", "banned")
REJECTED = (*GUARDS, "Ban")
ACTIONS = (*UPDATES, *REJECTED)
TIMED = '[node |-> event.host, time |-> event.at, clock_error |-> 0, order |-> "causal"]'
FORMS = ("claims", "steps", "mapped", "nodes")


def assignment(variable, value):
    return f"{variable}' = {value} /\\ UNCHANGED <<{', '.join(one for one in VARIABLES if one != variable)}>>"


def module(name, *lines):
    return {f"{name}.tla": "\n".join((f"---- MODULE {name} ----", *lines, "===="))}


STORE = module(
    "Store", "EXTENDS Naturals, Sequences, TLC", f"VARIABLES {', '.join(VARIABLES)}",
    r"Init == s = {} /\ m = {} /\ t = <<>> /\ q = <<>> /\ c = 0 /\ banned = {}",
    *(f"{name}(k, n) == {assignment(*update)}" for name, update in UPDATES.items()),
    *(f"{name}(k, n) == ({guard}) /\\ {assignment('c', 'c')}" for name, guard in GUARDS.items()),
    f"Ban(k, n) == {assignment('banned', '{k}')}",
    r'Next == \E k \in {"a", "b", "c"}, n \in 0..2 : ' + r" \/ ".join(f"{name}(k, n)" for name in ACTIONS),
    r"NoneBanned == s \cap banned = {}") | {"Store.cfg": "INIT Init NEXT Next INVARIANT NoneBanned"}


def rule(names, i):
    return " \\/ ".join(f'(event.a{i} = "{name}" /\\ {name}(event.k{i}, event.n{i}))' for name in names)


def rules_for(events):
    """All pairs of actions would be slow to load, so only those of the run have a rule."""
    pairs = sorted({(steps[0][0], steps[1][0]) for steps in events if len(steps) == 2})
    rules = [rf'event.op = "one" /\ ({rule(ACTIONS, 1)})',
             r'event.op = "counts" /\ Repeat(Count(event.k1, event.n1), 1, 3) /\ ' "c' = event.c",
             *(rf'event.op = "two" /\ ({rule([first], 1)} \cdot {rule([second], 2)})' for first, second in pairs)]
    return "Mapping ==" + "".join(f"\n  \\/ {one}" for one in rules)


class Model:
    """The state, and the step that last changed each part. A step is (event, action, its number in the event)."""

    def __init__(self):
        self.members, self.messages, self.x, self.queue, self.count = set(), {}, {}, [], 0
        self.changed = {}

    def allows(self, action, key):
        return {"Send": key not in self.messages, "SetX": key in self.x, "SetY": key in self.x,
                "Pop": bool(self.queue)}.get(action, True)

    def take(self, action, key, number, step):
        if action in ("Add", "Del") and (key in self.members) != (action == "Add"):
            self.members ^= {key}
            self.changed["s", key] = step
        elif action == "Send" or (action == "Take" and key in self.messages):
            sent = self.messages.setdefault(key, number) if action == "Send" else self.messages.pop(key)
            self.changed["m", key], self.changed["sent", key] = step, sent
        elif action in ("Open", "SetX"):
            if key not in self.x:
                self.changed["t", key] = step
            if self.x.get(key) != number:
                self.x[key], self.changed["x", key] = number, step
        elif action == "Close" and self.x.pop(key, None) is not None:
            self.changed["t", key] = step
        elif action == "Push":
            self.queue.append((key, step))
        elif action == "Pop":
            del self.queue[0]
        elif action == "Count":
            self.count, self.changed["c"] = self.count + 1, step

    def rejections(self, key):
        """By rejected action: the element in question as (path, value, is it there, step), or a writer (path, step)."""
        member = ("s", key, key in self.members, self.changed.get(("s", key)))
        entry = ("t", key, key in self.x, self.changed.get(("t", key)))
        found = dict.fromkeys(("NeedOut", "Ban") if key in self.members else ("NeedIn", "NeedSubset"), member)
        found["NeedNoKey" if key in self.x else "NeedKey"] = entry
        found["NeedCount"] = ("c", self.changed.get("c"))
        if key in self.x:
            found["NeedX"] = (f"t.{key}.a.x", self.changed["x", key])
        if ("m", key) in self.changed:
            message = {"id": key, "n": self.changed["sent", key]}
            is_there = key in self.messages
            found["NeedNoMessage" if is_there else "NeedMessage"] = ("m", message, is_there, self.changed["m", key])
        if self.queue:
            found["NeedHead"] = ("q", self.queue[0][0], True, self.queue[0][1])
        if len(self.queue) > 1:
            found["NeedSecond"] = ("q[2]", self.queue[1][1])
        return found


def make_run(rng, form, wanted):
    """The events as lists of (action, k, n), of which the last step is rejected, and what the report has to say."""
    model, events = Model(), []

    def add_steps(count, is_numbered):
        for position in range(1, count + 1):
            action, key, number = rng.choice([*UPDATES, "Push"]), rng.choice(KEYS), rng.randrange(3)
            action = action if model.allows(action, key) else "Add"
            model.take(action, key, number, (len(events), action, position if is_numbered else None))
            events[-1].append((action, key, number))

    for _ in range(rng.choice((3, 10, 20, 20, 40, 40, 300))):
        events.append([])
        kind = rng.choice(("one", "one", "two", "counts", "ignored")) if form != "claims" else "one"
        if kind == "counts":
            count = rng.randint(1, 3)
            for position in range(1, count + 1):
                model.take("Count", "a", 0, (len(events), "Count", position if count > 1 else None))
            events[-1] = [("Count", "a", 0)] * count
        elif kind != "ignored" or form == "steps":
            add_steps(1 + (kind == "two"), kind == "two")
    events.append([])
    add_steps(form != "claims" and rng.random() < 0.3, True)
    key = rng.choice([one for one in KEYS if wanted in model.rejections(one)] or KEYS)
    rejections = model.rejections(key)
    action = wanted if wanted in rejections else rng.choice(sorted(rejections))
    events[-1].append((action, key, 0))
    return events, rejections[action]


def log_line(steps, count):
    op = "counts" if set(steps) == {("Count", "a", 0)} else ("tick", "one", "two")[len(steps)]
    return {"op": op, "c": count} | {f"{field}{i}": value for i, step in enumerate(steps, 1)
                                     for field, value in zip("akn", step)}


def step_of(event):
    return event and (event["index"], event["action"], event.get("step"))


class BlameLawTest(EvidenceTest):
    def write_run(self, rng, form, events):
        """Returns the arguments of the check. Two more events follow the rejected one."""
        events = [*events, [("Add", "a", 0)], [("Add", "b", 0)]]
        if form in ("claims", "steps"):
            claims = [[{"action": action, "args": {"k": key, "n": n}} for action, key, n in steps] for steps in events]
            self.write({"run.jsonl": json_lines(one[0] if len(one) == 1 else {"steps": one} for one in claims)})
            return "run.jsonl", "--spec", "Store.tla"
        lines, count = [], 0
        for number, steps in enumerate(events, 1):
            count += sum(step[0] == "Count" for step in steps)
            lines.append(log_line(steps, count) | {"host": rng.choice(("n1", "n2")), "at": 1_700_000_000 + number})
        fields = TIMED if form == "nodes" else "<<>>"
        rules = rules_for(events) + '\nIgnoredLines == event.op = "tick"'
        self.write(mapping(rules, fields, "Store, Kelpie"), {"run.jsonl": json_lines(lines)})
        return "run.jsonl", "--map", "M.tla"

    def law(self, seed):
        rng, form = random.Random(seed), FORMS[seed % len(FORMS)]
        events, expected = make_run(rng, form, REJECTED[(seed + seed // len(REJECTED)) % len(REJECTED)])
        result = self.check_json(1, *self.write_run(rng, form, events), "--repairs", "0")
        text, why = result["text"], result["explanations"][0]
        action, key, _ = events[-1][-1]
        self.seen.add(action)
        self.assertEqual((result["failed_at"], why["action"]), (len(events), action), text)
        self.assertEqual(result["failed_step"], len(events[-1]) if len(events[-1]) > 1 else None, text)
        self.assertRegex(text, rf"the event claims +{action}\(")

        checked = sum(1 for steps in events if steps)
        self.assertEqual(result["events_reached"], checked, text)
        self.assertIn(f"  checked {checked} event", text)

        path, step = expected[0], expected[-1]
        if len(expected) == 4:
            elements = [(one["path"], one["value"], one["present"], step_of(one["event"]))
                        for one in why["elements"] if one["path"] == path]
            self.assertEqual(elements, [expected], text)
            self.assertNotIn("unknown", [one["origin"] for one in why["elements"]], text)
        self.assertEqual(step_of(why["written_by"].get(path)), step, text)
        named = set(re.findall(r"(?:set|added|removed|written|changed) by event (\d+)(?: \([^)]*\))?, (\w+)\(", text))
        is_earlier = step is not None and step[0] < len(events)
        self.assertEqual(named, {(str(step[0]), step[1])} if is_earlier else set(), text)
        if step:
            self.assertEqual(why["written_by"][path]["line"], step[0], text)
        if step and not is_earlier:
            self.assertIn(f"by step 1 of this event, {step[1]}(", text)

        history = [(number, one[0]) for number, steps in enumerate(events, 1) for one in steps if one[1] == key][:-1]
        entity = why["entity"] or {"events": [], "all": True}
        self.assertEqual([step_of(one)[:2] for one in entity["events"]], history[-5:], text)
        self.assertEqual(entity["all"], len(history) <= 5, text)

    def test_law_the_named_events_and_the_count_are_those_of_the_model(self):
        self.write(STORE)
        self.seen = set()
        for_each_seed(self, 72, self.law)
        if are_fixed():
            self.assertEqual(self.seen, set(REJECTED))


class BlameWindowLawTest(EvidenceTest):
    """A check that writes a checkpoint keeps no window, so its writers come from a second check of the whole trace."""

    def explanations(self, *options):
        return self.check_json(1, "run.jsonl", "--spec", "Store.tla", "--repairs", "0", *options)["explanations"]

    def law(self, seed):
        rng = random.Random(seed)
        events, _ = make_run(rng, "claims", REJECTED[seed % len(REJECTED)])
        # The steps of another key push some of the run out of the window, or move the window's beginning into it.
        for position in (0, rng.randrange(len(events))):
            count = rng.choice((0, 256, 512, 768, 1024)) - rng.randrange(len(events) // 2 + 1)
            events[position:position] = [[("Add", "other", 0)], [("Del", "other", 0)]] * (count // 2)
        self.write({"run.jsonl": json_lines({"action": action, "args": {"k": key, "n": n}}
                                            for (action, key, n), in events)})
        whole = self.explanations("--checkpoint", f"{seed}.checkpoint")
        windowed = self.explanations()
        # A search for the last state in which a guard held stops at the window, and the report says how to go on.
        if windowed != whole and any((one["last_held"] or {}).get("kind") == "unknown" for one in windowed):
            windowed = self.explanations("--max-explain", "100000000")
        self.assertEqual(windowed, whole)

    def setUp(self):
        super().setUp()
        self.write(STORE, {"Store.tla": STORE["Store.tla"].replace('"c"}', '"c", "other"}')})

    def test_law_the_window_names_the_same_events_as_a_second_check(self):
        for_each_seed(self, 48, self.law)

    def test_a_state_before_the_window_is_found_as_the_report_advises(self):
        self.law(202701050000936)
        self.assertIn("a higher --max-explain tries more", self.check(1, "run.jsonl", "--spec", "Store.tla"))


def claims(*steps):
    return json_lines({"action": step.split()[0], "args": step.split()[1:]} for step in steps)


def operations(*steps):
    """One call and its return for each step."""
    calls = ({"kind": "call", "operation": "o", "claims": [{"action": step.split()[0], "args": step.split()[1:]}]}
             for step in steps)
    return json_lines(line for call in calls for line in (call, {"kind": "return", "operation": "o"}))


class BlameTest(EvidenceTest):
    def report(self, lines, *arguments):
        self.write({"run.jsonl": lines})
        return re.sub(" +", " ", self.check(1, "run.jsonl", *(arguments or ("--spec", "S.tla"))))

    def write_spec(self, *lines, model="INIT Init NEXT Next"):
        self.write(module("S", "EXTENDS Naturals, Sequences, TLC", *lines), {"S.cfg": model})

    def write_inbox(self):
        self.write_spec("VARIABLE seen", "Init == seen = {}",
                        r"Handle(id) == [id |-> id] \notin seen /\ seen' = seen \cup {[id |-> id]}",
                        r"Next == \E id \in STRING : Handle(id)")

    def test_a_step_that_replaces_a_large_row_has_set_all_of_it(self):
        self.write_spec("VARIABLE rows", r"Init == rows = [r \in 1..2 |-> [k \in 1..500 |-> 0]]",
                        r"Fill(r) == rows' = [rows EXCEPT ![r] = [k \in 1..500 |-> k]]",
                        "Raise(r, k) == rows' = [rows EXCEPT ![r][k] = @ + 1]",
                        "Use(r, k) == rows[r][k] = 0 /\\ UNCHANGED rows",
                        r"Next == \E r \in 1..2 : Fill(r) \/ \E k \in 1..500 : Raise(r, k) \/ Use(r, k)")
        start = [{"action": "Raise", "args": [1, 7]}, {"action": "Fill", "args": [1]},
                 {"action": "Raise", "args": [1, 8]}, {"action": "Raise", "args": [2, 7]}]
        for key, writer in ((7, "event 2 (run.jsonl:2), Fill"), (8, "event 3 (run.jsonl:3), Raise")):
            text = self.report(json_lines([*start, {"action": "Use", "args": [1, key]}]), "--spec", "S.tla",
                               "--repairs", "0")
            self.assertIn("set by " + writer, text)

    def test_a_step_that_prepends_to_a_long_sequence_moves_the_writers_of_its_items(self):
        start = [{"action": "Raise", "args": [7]}, {"action": "Push", "args": []}, {"action": "Raise", "args": [9]}]
        for size, items in (20, "0"), (600, "0"), (600, "0, 0, 0"):
            self.write_spec("VARIABLE q", rf"Init == q = [k \in 1..{size} |-> 10 * k]",
                            rf"Push == q' = <<{items}>> \o q", "Raise(k) == q' = [q EXCEPT ![k] = @ + 1]",
                            r"Use(k) == q[k] = 5 /\ UNCHANGED q",
                            r"Next == Push \/ \E k \in 1..700 : Raise(k) \/ Use(k)")
            count = items.count("0")
            # A pipe is read once, so the step that moved an item counts as its writer.
            for key, value, of_file, of_pipe in ((1, 0, "2", "2"), (7, 70 - 10 * count, "", "2"),
                                                 (7 + count, 71, "1", "2"), (9, 91 - 10 * count, "3", "3"),
                                                 (size + count, 10 * size, "", "2")):
                lines = json_lines([*start, {"action": "Use", "args": [key]}])
                self.write({"run.jsonl": lines})
                for trace, writer in ("run.jsonl", of_file), ("-", of_pipe):
                    text = self.check(1, trace, "--spec", "S.tla", "--repairs", "0", input=lines)
                    self.assertRegex(text, rf"q\[k] += {value}" + (f" +set by event {writer} " if writer else "\n"))

    def test_an_operator_that_is_applied_twice_is_not_asked_for_the_element_of_the_other_application(self) -> None:
        steps = claims("Add a x", "Add b y", "Add b x", "Add a z", "Stop")
        for guard in ('Has("a") # Has("b")', '<<want.a, Has("a"), Has("b")>> = <<>>'):
            self.write_spec("VARIABLES want, got",
                            r'Init == want = [a |-> "x", b |-> "y"] /\ got = [a |-> {}, b |-> {}]',
                            r"Add(k, v) == got' = [got EXCEPT ![k] = @ \cup {v}] /\ UNCHANGED want",
                            r"Has(k) == want[k] \in got[k]", rf"Stop == {guard} /\ UNCHANGED <<want, got>>",
                            r'Next == Stop \/ \E k \in {"a", "b"}, v \in {"x", "y", "z"} : Add(k, v)')
            text = self.report(steps, "--spec", "S.tla", "--repairs", "0")
            self.assertNotRegex(text, r'"x" is (not )?in got\.b|"y" is (not )?in got\.a')
            self.assertRegex(text, r"got\.b.* by event [23]")

    def test_a_long_set_begins_with_the_element(self):
        self.write_inbox()
        text = self.report(claims("Handle z", *(f"Handle order{i}" for i in range(600)), "Handle z"),
                           "--spec", "S.tla", "--repairs", "0")
        self.assert_wording(text, '[id |-> "z"]', "seen")

    def test_without_the_steps_the_report_blames_no_event_for_the_element(self):
        self.write_inbox()
        lines = claims("Handle a", "Handle b", "Handle a")
        self.write({"run.jsonl": lines})
        for text in (self.check(1, "-", "--spec", "S.tla", input=lines),
                     self.check(1, "run.jsonl", "--spec", "S.tla", "--max-explain", "59")):
            self.assertIn('[id |-> "a"] is in seen\n', text)
            self.assertRegex(text, r"seen .*changed .*event 2\b")

    def test_without_the_steps_a_deep_value_has_the_last_change_around_it(self):
        self.write_spec("VARIABLE f", "Init == f = <<<<<<0, 0>>>>>>", "Set == f' = [f EXCEPT ![1][1][1] = 1]",
                        r"Stop == f[1][1][2] = 1 /\ f' = f", r"Next == Set \/ Stop")
        self.assertRegex(self.check(1, "-", "--spec", "S.tla", input=claims("Set", "Stop")),
                         r"f\[1]\[1] .*changed .*event 1\b")

    def test_an_element_that_is_older_than_the_kept_steps_has_no_origin(self):
        self.write_inbox()
        lines = claims("Handle z", *(f"Handle order{i}" for i in range(100)), "Handle z")
        text = self.report(lines, "--spec", "S.tla", "--max-explain", "3000", "--repairs", "0")
        self.assertIn('[id |-> "z"] is in seen\n', text)

    def test_a_long_trace_names_a_recent_writer_without_a_second_check(self):
        self.write_inbox()
        others = [f"Handle order{i}" for i in range(20000)]
        no_second_check = ("--spec", "S.tla", "--repairs", "0", "--max-explain", "300000")
        text = self.report(claims(*others[:-500], "Handle z", *others[-500:], "Handle z"), *no_second_check)
        self.assert_wording(text, '[id |-> "z"]', "run.jsonl:19501")
        self.assertIn('earlier steps with id = "z":', text)
        text = self.report(claims("Handle z", *others, "Handle z"), *no_second_check)
        self.assertIn('[id |-> "z"] is in seen\n', text)

    def test_an_entity_with_a_step_before_the_window_has_all_its_steps(self):
        self.write_spec("VARIABLE last", 'Init == last = ""', r"Handle(id) == id # last /\ last' = id",
                        r"Next == \E id \in STRING : Handle(id)")
        for count in (1100, 3000):
            lines = claims("Handle z", *(f"Handle order{i}" for i in range(count)), "Handle z", "Handle z")
            self.assertRegex(self.report(lines), r'\n earlier steps with id = "z":\n( event .*\n){2}(?! event)')

    def test_a_false_quantifier_lists_the_steps_of_the_name_that_it_seeks(self):
        for guard in (r"(\E f \in files : f.path = p) /\ UNCHANGED files",
                      r"\E f \in files : f.path = p /\ files' = files \ {f}",
                      r"{f \in files : f.path = p} # {} /\ UNCHANGED files"):
            self.write_spec("VARIABLE files", "Init == files = {}", f"Get(w, p) == {guard}",
                            r"Put(w, p) == files' = {[path |-> p]}",
                            r'Next == \E w \in {"ann"}, p \in {"x", "y"} : Put(w, p) \/ Get(w, p)')
            self.assertIn('earlier steps with p = "x":', self.report(claims("Put ann x", "Put ann y", "Get ann x")))

    def test_a_compound_key_lists_the_steps_of_its_rarest_name(self):
        for start, place in ((r"[k \in W \X P |-> 0]", "[w, p]"), (r"[k \in P \X W |-> 0]", "[p, w]"),
                             (r"[w \in W |-> [p \in P |-> 0]]", "[w][p]")):
            self.write_spec("VARIABLE n", 'W == {"ann", "bob"} P == {"x", "y"}', "Init == n = " + start,
                            f"Put(w, p) == n' = [n EXCEPT !{place} = @ + 1]",
                            rf"Get(w, p) == n{place} > 1 /\ UNCHANGED n",
                            r"Next == \E w \in W, p \in P : Put(w, p) \/ Get(w, p)")
            for other, rarest in ("Put ann y", 'p = "x"'), ("Put bob x", 'w = "ann"'):
                self.assertIn("steps with " + rarest, self.report(claims("Put ann x", *[other] * 8, "Get ann x")))

    def test_a_history_names_the_writer_without_a_second_check(self):
        self.write_inbox()
        lines = operations("Handle z", "Handle y", "Handle z", *(f"Handle order{i}" for i in range(500)))
        text = self.report(lines, "--spec", "S.tla", "--max-explain", "10000", "--repairs", "0")
        self.assert_wording(text, '[id |-> "z"]', "run.jsonl:2")
        self.assertRegex(text, r"several orders .* \d+ states\n")

    def test_a_history_names_a_writer_before_its_last_window(self):
        self.write_inbox()
        lines = operations("Handle z", *(f"Handle order{i}" for i in range(3000)), "Handle z")
        text = self.report(lines, "--spec", "S.tla", "--repairs", "0")
        self.assert_wording(text, '[id |-> "z"]', "run.jsonl:2")

    def test_a_long_history_knows_without_a_second_check_that_an_id_has_no_older_steps(self):
        self.write_spec("VARIABLE last", 'Init == last = ""', r"Handle(id) == id # last /\ last' = id",
                        r"Next == \E id \in STRING : Handle(id)")
        others = [f"Handle order{i}" for i in range(20000)]
        no_second_check = ("--max-explain", "2000000")
        for first, limit, title, count in (("y", no_second_check, "earlier", 1), ("z", no_second_check, "the last", 1),
                                           ("z", (), "earlier", 2)):
            lines = operations(f"Handle {first}", *others, "Handle z", "Handle z")
            text = self.report(lines, "--spec", "S.tla", "--repairs", "0", *limit)
            self.assertRegex(text, rf'\n {title} steps with id = "z":\n( event .*\n){{{count}}}(?! event)')

    def test_a_wrong_field_of_an_appended_item_is_named(self):
        self.write_spec("VARIABLE h", "Init == h = <<>>", "Next == h' = Append(h, [key |-> 1, val |-> 6])")
        text = self.report(json_lines({"updates": [{"path": ["h"], "op": "append", "value": {"key": 1, "val": val}}]}
                                      for val in (6, 6, 8)))
        self.assertIn(" h[3].val\n the event says 8\n the spec has 6\n", text)

    def test_the_writer_is_of_the_behavior_that_survived(self):
        self.write_spec("VARIABLES x, y", r"Init == x = 0 /\ y = 0", r"Flip == x' \in {0, 1} /\ y' = 1 - x'",
                        r"Look == y = 0 /\ UNCHANGED <<x, y>>", r"Stop == x = 0 /\ UNCHANGED <<x, y>>",
                        r"Next == Flip \/ Look \/ Stop")
        self.assertIn("x = 1 set by event 1 (run.jsonl:1), Flip()", self.report(claims("Flip", "Look", "Stop")))

    def test_equal_items_of_a_sequence_that_is_no_queue_have_no_writer(self):
        self.write_spec("VARIABLE q", "Init == q = <<>>", "Push == q' = Append(q, 0)",
                        "Pop == q' = SubSeq(q, 1, Len(q) - 1)", r"Stop == q[1] = 1 /\ q' = q",
                        r"Next == Push \/ Pop \/ Stop")
        self.assertNotIn("set by", self.report(claims("Push", "Push", "Pop", "Stop")))

    def test_a_step_that_exchanges_copies_of_the_variables_is_not_blamed(self):
        self.write_spec("VARIABLES x, y, focus, parked", "New == [x |-> 0, y |-> 0]",
                        r'Init == x = 0 /\ y = 0 /\ focus = "a" /\ parked = [n \in {"a", "b"} |-> New]',
                        r"Switch(n) == focus' = n /\ x' = parked[n].x /\ y' = parked[n].y /\ "
                        "parked' = [parked EXCEPT ![focus] = [x |-> x, y |-> y], ![n] = New]",
                        r"Set == x' = 1 /\ UNCHANGED <<y, focus, parked>>",
                        r"Stop == x = 2 /\ UNCHANGED <<x, y, focus, parked>>",
                        r'Next == Set \/ Stop \/ \E n \in {"a", "b"} : Switch(n)')
        self.assertIn("x = 1 set by event 1 (run.jsonl:1), Set()",
                      self.report(claims("Set", "Switch b", "Switch a", "Stop")))
        self.assertIn("x = 1 set by event 1 (run.jsonl:1), Set()",
                      self.report(claims("Set", "Switch b", "Set", "Switch a", "Stop")))
        self.assertNotIn("set by", self.report(claims("Set", "Switch b", "Stop")))

    def blamed(self, lines, *arguments):
        """The paths and events in the order of the blame, which is also that of the text."""
        self.write({"run.jsonl": lines})
        result = self.check_json(1, "run.jsonl", *(arguments or ("--spec", "S.tla")), "--repairs", "0")
        named = re.findall(r"(?:set|added|removed|written|changed) by (?:event (\d+)|this event)", result["text"])
        events = [int(number or result["failed_at"]) for number in named]
        self.assertEqual(set(events), {one["index"] for one in result["explanations"][0]["written_by"].values()})
        return events

    def write_wallets(self, invariant="TRUE", init="<<>>"):
        keys = '{"a", "b"}' if init == "<<>>" else "1..2"
        self.write_spec("VARIABLES bal, vip", rf"Init == bal = {init} /\ vip = {{}}",
                        r"Open(w) == bal' = bal @@ (w :> 0) /\ vip' = vip",
                        r"Add(w) == bal' = [bal EXCEPT ![w] = @ + 1] /\ vip' = vip",
                        r"Inc(w) == bal' = [v \in DOMAIN bal |-> bal[v] + (IF v = w THEN 1 ELSE 0)] /\ vip' = vip",
                        r"Try(w) == [bal EXCEPT ![w] = @ + 1][w] = 0 /\ UNCHANGED <<bal, vip>>",
                        r"Last(w) == bal[w] = Len(bal) + 5 /\ UNCHANGED <<bal, vip>>",
                        r"Mark(w) == vip' = vip \cup {w} /\ bal' = bal",
                        rf"Next == \E w \in {keys} : Open(w) \/ Add(w) \/ Inc(w) \/ Try(w) \/ Last(w) \/ Mark(w)",
                        f"Inv == {invariant}", model="INIT Init NEXT Next INVARIANT Inv")

    def test_the_writer_of_another_entry_is_not_blamed(self):
        for init, a, b in (("<<>>", "a", "b"), ("<<0, 0>>", 1, 2)):
            self.write_wallets(init=init)
            self.write(mapping(r"""Mapping ==
                \/ event.op = "Open" /\ Open(event.w)
                \/ event.op = "Add" /\ Add(event.w) /\ bal'[event.w] = event.bal
                \/ event.op = "Inc" /\ Inc(event.w) /\ bal'[event.w] = event.bal
                \/ event.op = "Try" /\ Try(event.w)
                \/ event.op = "Last" /\ Last(event.w)""", extends="S"))
            start = [{"op": op, "w": w, "bal": 1} for op in ("Open", "Add") for w in (a, b)]
            for op in ("Add", "Inc", "Try"):
                with self.subTest(init=init, op=op):
                    lines = json_lines([*start, {"op": op, "w": a, "bal": 9}])
                    self.assertEqual(set(self.blamed(lines, "--map", "M.tla")), {3})
        # The length is a matter of the whole sequence.
        self.assertEqual(self.blamed(json_lines([*start, {"op": "Last", "w": a}]), "--map", "M.tla"), [3, 4])

    def test_an_item_at_a_wrong_position_leads_to_the_last_change_of_the_sequence(self):
        self.write_spec("VARIABLE q", "Init == q = <<1>>", "Push == q' = Append(q, 2)", "Pop == q' = Tail(q)",
                        r"Next == Push \/ Pop")
        self.write(mapping(r"Mapping == IF event.head = 0 THEN Push ELSE Pop /\ q'[1] = event.head", extends="S"))
        self.assertIn(1, self.blamed(json_lines([{"head": 0}, {"head": 9}]), "--map", "M.tla"))

    def test_what_only_bounds_a_quantifier_is_blamed_last_or_not_at_all(self):
        lines = claims("Open a", "Open b", "Mark a", "Add a", "Add b", "Add a")
        for invariant, events in ((r"\A w \in DOMAIN bal : bal[w] < 2", [6]),
                                  (r"~\E w \in DOMAIN bal : bal[w] = 2", [6]),
                                  (r'\A w \in {"a", "b"} : w \in DOMAIN bal => bal[w] < 2', [6]),
                                  (r"\A w \in vip : bal[w] < 2", [6, 3]),
                                  (r"\A w \in DOMAIN bal : w \notin vip", [3, 1])):
            with self.subTest(invariant):
                self.write_wallets(invariant)
                self.assertEqual(self.blamed(lines), events)
        self.write_wallets(r"\A w \in vip : bal[w] < 1")
        self.assertEqual(self.blamed(claims("Open a", "Add a", "Mark a")), [3, 2])

    def test_an_earlier_event_of_a_log_has_its_file_and_line(self):
        self.write_inbox()
        self.write(mapping("Mapping == Handle(event.id)", extends="S"))
        lines = [{"time": f"2024-01-01T00:00:0{i}Z", "id": one} for i, one in enumerate("abcdc")]
        self.write({"logs/api.log": json_lines(lines[:1]), "logs/inbox.log.1": json_lines(lines[1:3]),
                    "logs/inbox.log": json_lines(lines[3:])})
        text = self.check(1, "logs", "--map", "M.tla")
        self.assertIn("added by event 3 (inbox.log.1:2), Handle(", text)
        self.assertIn("\n    event 3 (inbox.log.1:2), Handle(", text)

    def test_a_false_unchanged_says_what_changed(self):
        self.write_spec("VARIABLES f, s, n", r"Init == f = [a |-> 0, b |-> 0] /\ s = {} /\ n = 0",
                        "kept == <<f, s, n>>",
                        r"A(k) == f' = [f EXCEPT ![k] = 1] /\ s' = s \cup {k} /\ n' = n",
                        r'Next == \E k \in {"a", "b"} : A(k)',
                        "Frozen == [][s # {} => UNCHANGED kept]_kept", model="INIT Init NEXT Next PROPERTY Frozen")
        changes = 'but f.b changes from 0 to 1\n but s gains "b"\n'
        self.assertIn(changes, self.report(claims("A a", "A b")))
        self.write(mapping(r'Mapping == A(event.k) /\ (event.k = "b" => UNCHANGED <<f, s>>)', extends="S"),
                   {"S.cfg": "INIT Init NEXT Next"})
        self.assertIn(changes, self.report(json_lines([{"k": "a"}, {"k": "b"}]), "--map", "M.tla"))
        self.assertEqual(self.check_json(1, "run.jsonl", "--map", "M.tla")["explanations"][0]["changes"],
                         [{"path": "f.b", "element": False, "before": 0, "after": 1},
                          {"path": "s", "element": True, "before": None, "after": "b"}])

    def test_an_optional_step_of_repeat_is_explained_only_if_the_line_speaks_for_it(self):
        self.write_spec("VARIABLE got", "Init == got = 0", r"Deliver == got < 2 /\ got' = got + 2", "Next == Deliver")
        self.write(mapping(r"Mapping == Repeat(Deliver, 1, 2) /\ got' = event.total", extends="S, Kelpie"))
        self.assertRegex(self.report(json.dumps({"total": 1}), "--map", "M.tla"), r"claims Deliver\(\)\n the effect")
        self.assertRegex(self.report(json.dumps({"total": 4}), "--map", "M.tla"), r"\[step 2 of 2\]\n the guard")

    def test_the_alternative_that_fits_the_state_is_explained(self):
        self.write_spec("VARIABLE van", "Most == 2", 'Init == van = <<0, "out">>',
                        r"""Rebook(v) == v < Most /\ van = <<v, "out">> /\ van' = <<v, "rebooked">>""",
                        r"""Card(v) == van = <<v, "rebooked">> /\ van' = <<v + 1, "out">>""",
                        r"Next == \E v \in 0..Most : Rebook(v) \/ Card(v)")
        for rule in r"Card(v) \/ (Rebook(v) \cdot Card(v))", r"(Rebook(v) \cdot Card(v)) \/ Card(v)":
            self.write(mapping(r'Mapping == event.op = "card" /\ \E v \in 0..Most : ' + rule, extends="S"))
            report = self.report('{"op": "card"}\n' * 3, "--map", "M.tla")
            self.assertRegex(report, r"(?s)claims Rebook\(v = 2\).*> v < Most FALSE")

    def test_a_repair_says_that_it_was_tried_only_on_the_next_events(self):
        self.write(LOCK)
        for rounds, end in ((1, "\n"), (6, "; tried only on the next 8 events\n")):
            lines = claims("Acquire ann", "Release bob", *["Acquire cy", "Release cy"] * rounds)
            self.assertIn('argument w were "ann" instead of "bob"' + end, self.report(lines, "--spec", "Lock.tla"))

    def test_the_replay_of_one_trace_does_not_ask_for_coverage(self):
        self.write(LOCK)
        self.assertIn(" replay: kelpie check run.jsonl --spec Lock.tla\n",
                      self.report(claims("Release bob"), "--spec", "Lock.tla", "--require-coverage"))

    def test_of_two_lines_of_one_time_the_one_that_only_waits_is_not_blamed(self):
        self.write_spec("VARIABLES left, held", r"Init == left = 0 /\ held = FALSE",
                        r"Take == ~held /\ held' = TRUE /\ left' = left",
                        r"Back == held /\ held' = FALSE /\ left' = left + 1",
                        r"End == ~held /\ UNCHANGED <<left, held>>", r"Next == Take \/ Back \/ End")
        self.write(mapping(r'''Mapping ==
            \/ event.op = "take" /\ Take
            \/ event.op = "back" /\ Back /\ left' = event.left
            \/ event.op = "end" /\ End''',
                           TIMED, "S"))
        for rounds in (1, 100):
            for waiting, guilty in (("n1", "n2"), ("n2", "n1")):
                lines = []
                for i in range(rounds):
                    at = 1_700_000_000 + 2 * i
                    lines += [{"op": "take", "host": guilty, "at": at}, {"op": "end", "host": waiting, "at": at + 1},
                              {"op": "back", "host": guilty, "at": at + 1, "left": i + 1}]
                    if i + 1 < rounds:
                        del lines[-2]
                lines[-1]["left"] = 0
                self.assertIn("the event claims Back()", self.report(json_lines(lines), "--map", "M.tla"))


if __name__ == "__main__":
    unittest.main()
