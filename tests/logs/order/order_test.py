"""The verdict of a run does not depend on where its events stand in a file, or on how long the file is."""

import json
import random
import unittest

from evidence_fixture import LOCK, LOCK_RULES, EvidenceTest, json_lines, mapping
from log_fixture import LogTest

CELL = {
    "Cell.tla": """---- MODULE Cell ----
EXTENDS Integers
VARIABLE x
Init == x = [k \\in {"a", "b", "c"} |-> 0]
Write(k, v) == x' = [x EXCEPT ![k] = v]
Read(k, v) == x[k] = v /\\ UNCHANGED x
Next == \\E k \\in {"a", "b", "c"}, v \\in 0..3 : Write(k, v) \\/ Read(k, v)
====
""",
    "Cell.cfg": "INIT Init\nNEXT Next\n",
}
CELL_RULES = """Mapping ==
  \\/ event.op = "put" /\\ Write("a", event.v)
  \\/ event.op = "get" /\\ Read("a", event.v)
"""
ROUNDS = 9000  # of two lines each, so that the second node begins beyond the merge's window


def header(**fields):
    return {"header": {"format": "kelpie.trace/1", **fields}}


def step(node, action, k, v, **fields):
    return {"node": node, "action": action, "args": {"k": k, "v": v}, **fields}


def joined_logs(overlap_round=None):
    """As `cat ann.jsonl bob.jsonl` writes them."""
    lines = [header(clock_error_ns=10)]
    for node in ("ann", "bob"):
        for i in range(ROUNDS):
            begin = 1000 * i + (0 if node == "ann" else 100 if i == overlap_round else 500)
            lines += [{"node": node, "hybrid_ns": begin + at, "action": action, "args": {"w": node}}
                      for action, at in (("Acquire", 0), ("Release", 300))]
    return json_lines(lines)


class JoinedLogs(EvidenceTest):
    def test_two_holders_violate_where_they_overlap(self):
        self.write(LOCK, {"log.jsonl": joined_logs(overlap_round=5)})
        result = self.check_json(1, "log.jsonl", "--spec", "Lock.tla")
        self.assertEqual((result["failed_at"], result["event"]["line"]), (22, 2 * ROUNDS + 12))

    def test_correct_logs_conform_and_their_witness_holds(self):
        self.write(LOCK, {"log.jsonl": joined_logs()})
        result = self.check_json(0, "log.jsonl", "--spec", "Lock.tla", "--strict", "--witness", "w.jsonl")
        self.assertEqual(result["events"], 4 * ROUNDS)
        self.run_verb(0, "recheck", "w.jsonl")

    def test_trace_cat_puts_them_in_the_order_of_time(self):
        self.write({"log.jsonl": joined_logs()})
        events = map(json.loads, self.run_verb(0, "trace", "cat", "log.jsonl", "--json").splitlines())
        times = [event["hybrid_ns"] for event in events if "header" not in event]
        self.assertEqual(len(times), 4 * ROUNDS)
        self.assertEqual(times, sorted(times))

    def test_a_pipe_cannot_be_read_again_and_gets_no_verdict(self):
        self.write(LOCK)
        text = self.check(3, "-", "--spec", "Lock.tla", input=joined_logs(overlap_round=5))
        self.assertIn(f":{2 * ROUNDS + 2}: error[time-order]", text)
        self.assert_wording(text, "hint:", "--follow")

    def test_a_followed_file_is_read_again(self):
        ends = json_lines({"node": node, "kind": "end"} for node in ("ann", "bob"))
        listed = json.dumps(header(clock_error_ns=10, nodes=["ann", "bob"])) + "\n"
        self.write(LOCK, {"log.jsonl": listed + joined_logs(overlap_round=5).split("\n", 1)[1] + ends})
        self.assertIn("violated at event 22", self.check(1, "log.jsonl", "--spec", "Lock.tla", "--follow"))

    def test_one_late_line_after_many_with_versions(self):
        writes = [step("a", "Write", "a", 1 if i < 1100 else 2, hybrid_ns=1000 * i, versions={"x": i})
                  for i in range(1, 1101)]
        for time, exit_code in ((1_099_500, 1), (1_100_500, 0)):
            lines = [header(clock_error_ns=10), *writes, step("b", "Read", "a", 2, hybrid_ns=time)]
            self.write(CELL, {"log.jsonl": json_lines(lines)})
            self.check(exit_code, "log.jsonl", "--spec", "Cell.tla", "--strict")

    def test_a_node_that_the_header_does_not_list_may_explain_the_first_event(self):
        lines = [header(nodes=["a"]), *[step("a", "Read", "a", 1)] * 9000, step("b", "Write", "a", 1)]
        self.write(CELL, {"log.jsonl": json_lines(lines)})
        self.check(0, "log.jsonl", "--spec", "Cell.tla")


class Windows(EvidenceTest):
    def test_a_cause_is_kept_across_a_long_gap(self):
        def marks(count):
            return [{"node": "h", "kind": "mark"}] * count
        for cause, exit_code in (({"causes": [["a", 0, 2]]}, 1), ({}, 0)):
            lines = [step("a", "Read", "c", 1), step("b", "Write", "c", 1), *marks(7300),
                     step("a", "Read", "a", 1), step("a", "Write", "b", 1), *marks(8300),
                     step("a", "Write", "b", 2), step("a", "Write", "b", 2), step("b", "Write", "a", 1, **cause)]
            self.write(CELL, {"log.jsonl": json_lines({**line, "hybrid_ns": i} for i, line in enumerate(lines))})
            self.check(exit_code, "log.jsonl", "--spec", "Cell.tla", "--order", "causal",
                       "--accept-doubt", "unused-clock")


class Conflicts(EvidenceTest):
    def test_an_action_that_is_only_a_condition_reads_with_its_own_arguments(self):
        conditions = ("~Pass(e)", "(IF Pass(e) THEN FALSE ELSE TRUE)", "(Pass(e) => FALSE)", "(Pass(e) <=> FALSE)",
                      "Not(Pass(e))", "(CASE Pass(e) -> FALSE [] OTHER -> TRUE)")
        lines = [{"node": "n1", "action": "Pass", "args": {"d": "a"}},
                 {"node": "n2", "action": "Shut", "args": {"d": "b"}}]
        for condition in conditions:
            with self.subTest(condition):
                self.write({"log.jsonl": json_lines(lines), "Doors.cfg": "INIT Init\nNEXT Next\n", "Doors.tla": f"""
---- MODULE Doors ----
VARIABLE shut
Door == {{"a", "b"}}
Not(p) == ~p
Init == shut = [d \\in Door |-> FALSE]
Shut(d) == shut' = [shut EXCEPT ![d] = TRUE]
Pass(d) == ~shut[d] /\\ UNCHANGED shut
Next == \\E d \\in Door : Shut(d) \\/ \\E e \\in Door \\ {{d}} : Pass(d) /\\ {condition}
====
"""})
                self.check(0, "log.jsonl", "--spec", "Doors.tla", "--order", "causal")


class Counters(EvidenceTest):
    def test_a_seq_that_decreases_is_bad_input_also_long_after_a_rejected_line(self):
        for padding in (0, 3000):
            lines = [{"n": 5, "op": "release", "who": "bob"}, *({"n": 6 + i, "op": "beat"} for i in range(padding)),
                     {"n": 4, "op": "acquire", "who": "bob"}]
            self.write(LOCK, mapping(LOCK_RULES + 'IgnoredLines == event.op = "beat"', "[seq |-> event.n]"),
                       {"a.log": json_lines(lines)})
            text = self.check(3, "a.log", "--map", "M.tla")
            self.assertIn(f"a.log:{padding + 2}:", text)
            self.assertIn("found:    4\n", text)

    def test_each_node_has_its_own_seq(self):
        lines = [{"n": 5, "op": "acquire", "who": "bob"}, {"n": 7, "op": "release", "who": "bob"},
                 {"n": 1, "op": "acquire", "who": "ann"}]
        self.write(LOCK, mapping(log_fields="[node |-> event.who, seq |-> event.n]"), {"a.log": json_lines(lines)})
        self.check(0, "a.log", "--map", "M.tla", "--strict")


class IgnoredOperations(EvidenceTest):
    def test_both_counts_of_declared_noise_have_the_call_and_the_return(self):
        rules = CELL_RULES + 'IgnoredLines == event.op = "ping"'
        self.write(CELL, mapping(rules, "[start |-> event.start, end |-> event.end]", "Cell"),
                   {"a.csv": "op,v,start,end\nput,1,1,2\nping,0,3,4\nget,1,5,6\n"})
        check = self.check_json(0, "a.csv", "--map", "M.tla")
        self.assertEqual(check["basis"]["lines"], {"checked": 4, "declared_noise": 2, "others": 0})
        self.assertEqual((check["input"]["ignored_by_declaration"], check["input"]["ignored_otherwise"]), (2, 0))


class EqualTimes(EvidenceTest):
    def codes(self, exit_code, rows, log_fields="[start |-> event.start, end |-> event.end]"):
        table = "op,v,start,end\n" + "".join(",".join(map(str, row)) + "\n" for row in rows)
        self.write(CELL, mapping(CELL_RULES, log_fields, "Cell"), {"a.csv": table})
        return [doubt["code"] for doubt in self.check_json(exit_code, "a.csv", "--map", "M.tla", "--strict")["doubts"]]

    def test_times_that_a_spreadsheet_has_rounded(self):
        rows = [(op, v, time, time) for time in ("1.77236E+12", "1.77237E+12")
                for op, v in (("put", 1), ("put", 2), ("get", 1))]
        self.assertEqual(self.codes(2, rows[:3]), ["equal-times"])
        self.assertEqual(self.codes(2, rows), ["equal-times"])

    def test_equal_times_of_steps_on_several_nodes(self):
        log_fields = '[node |-> event.op, time |-> event.start, clock_error |-> 0, order |-> "causal"]'
        self.assertEqual(self.codes(2, [("put", 1, 7, 7), ("put", 2, 7, 7), ("get", 1, 7, 7)], log_fields),
                         ["equal-times"])

    def test_times_are_not_all_equal_if_a_late_step_stays_in_its_place(self):
        def log(*steps):
            return "".join(f"ts=2026-03-02T10:10:0{second}Z op={op} who={who}\n" for second, op, who in steps)

        one_key = '\nEntities == IF "op" \\in DOMAIN event THEN {"key"} ELSE {}'
        for number, (fields, keys, options) in enumerate((
                ("time |-> event.ts", one_key, ("--checkpoint", "state")),
                ("time |-> event.ts", "", ("--order", "file")),
                ('time |-> event.ts, order |-> "file"', one_key, ()),
                ('order |-> "file"', "", ()))):
            for last, has_doubt in (0, False), (1, True):
                with self.subTest(fields=fields, options=options, last=last):
                    folder = f"logs{number}{last}"
                    self.write(LOCK, mapping(LOCK_RULES + keys, f'[{fields}, clock_error |-> "7"]'),
                               {f"{folder}/api.log": log((1, "acquire", "ann"), (1, "acquire", "bob")),
                                f"{folder}/db.log": log((1, "release", "ann"), (last, "release", "bob"))})
                    text = self.check(2 if has_doubt else 0, folder, "--map", "M.tla", *options)
                    self.assertEqual("[equal-times]" in text, has_doubt)

    def test_operations_that_overlap_and_a_few_ties_are_no_doubt(self):
        self.assertEqual(self.codes(0, [("put", 1, 10, 20), ("put", 2, 10, 20), ("get", 1, 10, 20)]), [])
        rows = [("put", 1, 1, 1), ("put", 2, 1, 1), ("get", 1, 2, 3), ("get", 1, 4, 4), ("get", 1, 5, 6)]
        self.assertEqual(self.codes(0, rows), [])


class WholeSeconds(LogTest):
    def test_the_report_gets_past_keys_whose_orders_contradict_each_other(self):
        self.write({"M.cfg": "INIT Init NEXT Next", "M.tla": r"""---- MODULE M ----
EXTENDS Store, Kelpie
VARIABLE event
LogFields == [clock_error |-> 0, node |-> event.pid]
Mapping == (event.op = "put" /\ Put(event.key, event.n)) \/ (event.op = "get" /\ f[event.key] = event.n)
====
""", "Store.tla": r"""---- MODULE Store ----
EXTENDS Naturals
VARIABLE f
Init == f = [k \in 0..5 |-> 0]
Put(k, n) == f' = [f EXCEPT ![k] = n]
Next == \E k \in 0..5, n \in Nat : Put(k, n)
====
"""})
        for seed in range(6):
            draw, store, lines = random.Random(seed), [0] * 6, []
            for i in range(160):
                key, op = draw.randrange(6), draw.choice(["put", "get"])
                store[key] = i + 1 if op == "put" else store[key]
                lines.append((f"2026-03-01T10:00:0{i // 40}Z pid={draw.randrange(3)}",
                              f" op={op} key={key} n={store[key]}\n"))
            log = "".join(head + rest for head, rest in sorted(lines, key=lambda line: line[0]))
            self.expect(1, log + "2026-03-01T10:00:09Z pid=0 op=get key=0 n=999\n", "at event 161 (a.log:161)")


class Hints(EvidenceTest):
    def test_the_parts_of_a_rotated_log_that_are_named_one_by_one_get_the_hint_for_their_folder(self):
        acquire, release = "op=acquire who=ann\n", "op=release who=ann\n"
        for folder, names in enumerate((("app.log.2", "app.log.1", "app.log"), ("a.log-20260101", "a.log-20260102"),
                                        ("app-2026-01-01.log", "app-2026-01-02.log"))):
            paths = [f"{folder}/{name}" for name in names]
            self.write(LOCK, mapping(), dict(zip(paths, (acquire, release, acquire))), {"other.log": acquire})
            self.assertIn("name their folder", self.check(1, *paths, "--map", "M.tla"))
            self.assertNotIn("name their folder", self.check(1, *paths, "other.log", "--map", "M.tla"))
            self.check(0, str(folder), "--map", "M.tla")

    def test_the_hints_for_a_counter_name_remedies_that_work(self):
        ops = zip(("acquire", "release") * 2, (1, 2, 1, 2), (10, 20, 30, 40))
        restarted = {"run/a.log": "".join(f"ts={ts} n={n} op={op} who=ann\n" for op, n, ts in ops)}
        late = {"run/a.log": "ts=11 n=1 op=acquire who=ann\nts=10 n=2 op=release who=ann\n",
                "run/b.log": "ts=20 n=1 op=acquire who=bob\n"}
        causal = 'seq |-> event.n, order |-> "causal"'
        for logs, fields, hint, remedy in (
                (restarted, "seq |-> event.n", "in place of seq", 'order |-> "file"'),
                (restarted, causal, "in place of seq", 'order |-> "file"'),
                (late, causal + ", time |-> event.ts, clock_error |-> 5", "or remove time and clock_error", causal)):
            self.write(LOCK, logs, mapping(log_fields=f"[{fields}]"))
            self.assertIn(hint, self.check(3, "run", "--map", "M.tla"))
            self.write(mapping(log_fields=f"[{remedy}]"))
            self.check(0, "run", "--map", "M.tla")


if __name__ == "__main__":
    unittest.main()
