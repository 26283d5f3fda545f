"""`clock_error` orders a file, a pipe, a followed log and a checkpoint alike, and stored files keep their lanes."""

import itertools
import shutil
import subprocess
import unittest
from pathlib import Path

from evidence_fixture import LOCK, LOCK_RULES, EvidenceTest, json_lines, mapping
from logs.following_test import FollowingTest
from time_limits import limit_cpu, on_cpu_clock

STAMPS = '[clock_error |-> "0.002"]'
TIMES = '[time |-> event.ts, clock_error |-> "0.002"]'
NODES = '[node |-> event.who, time |-> event.ts, clock_error |-> "0.002"]'
RULES = LOCK_RULES + 'IgnoredLines == event.op = "ping"'
ONE_KEY = '\nEntities == IF "op" \\in DOMAIN event THEN {"lock"} ELSE {}'
OPERATIONS = {"+": "acquire", "-": "release", "?": "ping"}


def log(steps: str, is_coarse: bool = False) -> str:
    """`20+ann` is an acquire at 20 ms, `20-ann` a release, and `20?ann` a line that is ignored."""
    lines = []
    for word in steps.split():
        ms, sign, who = word.partition(next(sign for sign in OPERATIONS if sign in word))
        seconds, fraction = divmod(int(ms), 1000)
        stamp = f"10:{seconds // 60:02}:{seconds % 60:02}" + ("" if is_coarse else f".{fraction:03}")
        lines.append(f"ts=2026-03-02T{stamp}Z op={OPERATIONS[sign]} who={who}\n")
    return "".join(lines)


def turns(first_ms: int, count: int, pause_ms: int = 10) -> str:
    return " ".join(f"{first_ms + pause_ms * i}{'+-'[i % 2]}cy" for i in range(2 * count))


class Finished(EvidenceTest):
    def expect(self, exit_code: int, steps: str, line: int = 0) -> None:
        """In a file, from a pipe and with a checkpoint."""
        self.write({"a.log": log(steps)})
        for arguments, text in ((["a.log"], ""), (["-"], log(steps)), (["a.log", "--checkpoint", "state"], "")):
            with self.subTest(steps=steps[:60], arguments=arguments):
                result = self.check_json(exit_code, *arguments, "--map", "M.tla", "--strict", input=text)
                if line:
                    self.assertEqual((result["event"]["file"], result["event"]["line"]),
                                     ("<stdin>" if text else "a.log", line))

    def test_a_step_is_sorted_however_late_it_is(self) -> None:
        for fields in STAMPS, TIMES, NODES:
            self.write(LOCK, mapping(RULES, fields))
            for count in 1, 100, 1000:  # within the window, and beyond it
                self.expect(0, f"0+ann {turns(20, count)} 10-ann")
                self.expect(1, f"0+ann {turns(20, count)} 25-ann", 2)

    def test_steps_within_the_error_may_need_another_order(self) -> None:
        for fields in STAMPS, TIMES, NODES:
            self.write(LOCK, mapping(RULES, fields))
            self.expect(0, "0+ann 12-ann 10+bob 30-bob")
            self.expect(1, "0+ann 13-ann 10+bob 30-bob", 3)

    def test_an_ignored_line_makes_no_step_late(self) -> None:
        for fields in STAMPS, TIMES:
            self.write(LOCK, mapping(RULES, fields))
            for noise_ms in 0, 11, 3_000_000:
                self.expect(1, f"10-ann {noise_ms}?cy 10+ann 20+bob 30-bob", 1)

    def test_an_ignored_line_that_is_ahead_is_no_error_in_file_order(self) -> None:
        self.write(LOCK, mapping(RULES, TIMES.replace("]", ', order |-> "file"]')))
        for steps, exit_code in ("9000?cy 0+ann 10-ann", 0), ("9000?cy 0+ann 10+bob", 1), ("9000+ann 0-ann", 2):
            self.write({"a.log": log(steps)})
            self.check(exit_code, "a.log", "--map", "M.tla", "--strict")

    def test_file_order_holds_between_the_nodes_of_an_entity(self) -> None:
        self.write(LOCK, {"run/a.log": log("0+ann 0+bob 1-ann 1-bob"), "run/b.log": log("100+cy 110-cy")})
        for order, exit_code in ("file", 1), ("causal", 0):
            self.write(mapping(RULES + ONE_KEY, NODES.replace("]", f', order |-> "{order}"]')))
            self.check(exit_code, "run", "--map", "M.tla")

    def test_a_pipe_without_stamps_is_refused(self) -> None:
        self.write(LOCK, mapping(RULES, STAMPS))
        self.assertIn("no time stamp", self.check(3, "-", "--map", "M.tla", input="op=acquire who=ann\n"))

    def test_each_log_has_its_own_tick(self) -> None:
        for rules in RULES, RULES + ONE_KEY:
            for fields in STAMPS, NODES:
                self.write(LOCK, mapping(rules, fields))
                for fine, coarse, other, exit_code in (
                        ("1100+ann 2001-ann", "1000+bob 5000-bob", "", 0),
                        ("1100+ann 2002-ann", "1000+bob 5000-bob", "", 1),
                        ("1100+ann 1900-ann", "1000+bob 1000-bob", "1200+cy 1300-cy", 1),
                        ("1100+ann", "1000-ann", "", 0)):
                    with self.subTest(rules=rules, fields=fields, fine=fine, other=other):
                        self.write({"run/a.log": log(fine), "run/b.log": log(coarse, is_coarse=True),
                                    "run/c.log": log(other or "9000?cy")})
                        self.check(exit_code, "run", "--map", "M.tla", "--strict")

    def test_a_checkpoint_by_entity_keeps_the_tick_of_a_line(self) -> None:
        self.write(LOCK, mapping(RULES + ONE_KEY, STAMPS))
        for release_ms, exit_code in (2001, 0), (2002, 1):
            self.write({"run/a.log": log("100+ann"), "run/b.log": log("1000+bob", is_coarse=True)})
            self.check(1, "run", "--map", "M.tla", "--checkpoint", "state")
            self.assertIn(b"entity_checkpoint/1.5", (self.folder / "state").read_bytes()[:50])
            self.write({"run/a.log": log(f"100+ann {release_ms}-ann")})
            self.check(exit_code, "run", "--map", "M.tla", "--resume", "state")

    def test_a_step_before_a_checkpoint_by_entity_takes_its_place(self) -> None:
        self.write(LOCK, mapping(RULES + ONE_KEY, STAMPS), {"run/a.log": log("0+ann 50-ann"), "run/b.log": log("0?cy")})
        self.check(0, "run", "--map", "M.tla", "--checkpoint", "state")
        for steps, exit_code in ("60+bob 70-bob", 0), ("20+bob 30-bob", 1):
            self.write({"run/b.log": log(f"0?cy {steps}")})
            self.check(exit_code, "run", "--map", "M.tla", "--resume", "state", "--strict")

    def test_a_checkpoint_by_entity_sorts_a_step_that_is_later_than_the_error(self) -> None:
        for fields in STAMPS, TIMES, NODES:
            (self.folder / "state").unlink(missing_ok=True)
            self.write(LOCK, mapping(RULES + ONE_KEY, fields))
            for steps, exit_code in ("", 0), ("50+ann 60-ann", 0), ("50+ann 60-ann 70-ann", 1):
                with self.subTest(fields=fields, steps=steps):
                    self.write({"a.log": log(f"0+ann 20+bob 30-bob 10-ann {steps}")})
                    self.check(exit_code, "a.log", "--map", "M.tla", "--resume", "state", "--checkpoint", "state",
                               "--strict")

    def test_a_whole_log_may_grow_by_a_step_that_precedes_its_checkpoint(self) -> None:
        self.write(LOCK, mapping(RULES, STAMPS), {"a.log": log(turns(100, 20))})
        self.check(0, "a.log", "--map", "M.tla", "--checkpoint", "state", "--checkpoint-every", "0")
        for steps, exit_code in ("0+ann 10-ann", 0), ("0+ann 105-ann", 1):
            self.write({"a.log": log(f"{turns(100, 20)} {steps}")})
            self.assertIn("checked again", self.check(exit_code, "a.log", "--map", "M.tla", "--resume", "state"))
        self.write({"a.log": log(turns(101, 20))})
        self.check(3, "a.log", "--map", "M.tla", "--resume", "state")

    def test_a_late_step_at_the_end_of_a_concurrent_log_withdraws_a_violation(self) -> None:
        others = "30+bob 31-bob", "1+bob 1-bob 20?bob 20?bob", "20+bob 20-bob"
        for fields, other, count in itertools.product(("<<>>", "[node |-> LineFile]"), others, (10, 3000)):
            for last, exit_code in ("10+ann", 2), ("90000+ann", 1):
                self.write(LOCK, mapping(RULES, fields, extends="Lock, Kelpie"),
                           {"run/a.log": log(f"20-ann {turns(100, count)} {last}"), "run/b.log": log(other)})
                for more in (), ("--checkpoint", "state"):
                    with self.subTest(fields=fields, other=other, count=count, last=last, more=more):
                        self.check(exit_code, "run", "--map", "M.tla", "--repairs", "0", *more)

    def test_a_late_step_before_a_fault_gets_no_innocent_line_blamed(self) -> None:
        runs = (1, "30+bob 31-bob"), (600, "20+bob 31-bob 95000+bob 95001-bob")  # the tie needs a search of orders
        for fields, (count, other) in itertools.product((None, "<<>>", "[time |-> event.ts]"), runs):
            steps = f"20-ann {turns(100, count)} 10+ann 90000-bob"
            self.write(LOCK, mapping(RULES, fields), {"run/a.log": log(steps), "run/b.log": log(other)})
            for trace, more in itertools.product(("run", "run/a.log"), ("", "--keep-going", "--checkpoint state")):
                with self.subTest(fields=fields, count=count, trace=trace, more=more):
                    text = self.check(1, trace, "--map", "M.tla", "--repairs", "0", *more.split())
                    self.assertIn(f"a.log:{2 * count + 3})", text.splitlines()[0])
                    self.assertRegex(text, r"first, .* run/a.log:1\b")

    def test_a_report_keeps_a_rejected_line_that_the_order_of_stamps_does_not_reach(self) -> None:
        self.write(LOCK, mapping(RULES))
        self.expect(1, "19-ann 11+bob 15+cy", 1)
        self.expect(1, "12-ann 11+ann 15-cy", 3)
        self.expect(1, f"20-ann {turns(100, 3000)} 10+ann 90000-bob", 6003)

    def test_a_late_line_beside_a_wrong_stamp_needs_a_clock_error(self) -> None:
        steps = "11+ann 10-ann 21-bob 20+bob"
        self.write(LOCK, mapping(RULES))
        self.expect(1, steps, 3)
        self.write(mapping(RULES, STAMPS))
        self.expect(0, steps)
        self.expect(1, f"{steps} {turns(100, 3000)} 90000-bob", 6005)

    @on_cpu_clock(2)
    def test_the_time_limit_ends_the_search_for_ignored_lines(self, seconds: str) -> None:
        """Mapping all lines would take many minutes."""
        costly = r'  \/ event.op = "ping" /\ (\A i \in 1..300000 : <<i, event.who>> # <<0, "">>) /\ Acquire("cy")'
        pings = " ".join(f"{100 + 100 * i}?p{i}" for i in range(30_000))
        self.write(LOCK, mapping(LOCK_RULES + costly, extends="Lock, Integers"))
        self.write({"a.log": log(f"11-ann 10+ann {pings}")})
        report = self.check(2, "a.log", "--map", "M.tla", "--seconds", seconds, preexec_fn=limit_cpu(120))
        self.assertRegex(report, r"limit seconds \(.*--seconds")

    def test_a_limit_that_ends_the_second_reading_names_its_option(self) -> None:
        """Only the sorted log gets to an acquire, which leaves three states."""
        anyone = 'Mapping == (event.op = "acquire" /\\ \\E w \\in {"ann", "bob", "cy"} : Acquire(w))'
        rules = f'{anyone} \\/ (event.op = "release" /\\ Release(event.who))'
        self.write(LOCK, mapping(rules), {"a.log": log("11-ann 10+ann")})
        report = self.check(2, "a.log", "--map", "M.tla", "--max-frontier", "2")
        self.assertRegex(report, r"limit max-frontier \(2\).*--max-frontier")
        self.assertRegex(self.check(2, "a.log", "--map", "M.tla"), "time stamps .* conforms")

    def test_a_damaged_line_that_hides_another_log_is_bad_input(self) -> None:
        def step(op: str, second: int) -> dict[str, object]:
            return {"op": op, "who": "ann", "ts": f"2026-03-02T10:00:0{second}Z", "clock": {op: 1}}

        for fields in None, "<<>>", '[clock_error |-> "5"]', "[node |-> event.op, vclock |-> event.clock]":
            guesses = ("--accept-doubt", "stamp-order,guessed-nodes,parts-as-nodes") if fields in (None, "<<>>") else ()
            for damage, exit_code in ("", 0), ('{"op": }\n', 3):
                self.write(LOCK, mapping(RULES, fields), {"run/a.log": json_lines([step("release", 1)]) + damage,
                                                          "run/b.log": json_lines([step("acquire", 2)])})
                with self.subTest(fields=fields, damage=damage):
                    text = self.check(exit_code, "run", "--map", "M.tla", *guesses)
                    self.assertIn("a.log:2" if damage else "conforms", text)

    def test_a_folder_blames_no_line_that_another_order_explains(self) -> None:
        self.write(LOCK, mapping(RULES), {"run/a.log": log("0+ann 11-ann"),
                                          "run/b.log": log(f"10+bob 20-bob {turns(30, 5)} 200-bob")})
        result = self.check_json(1, "run", "--map", "M.tla")
        self.assertEqual((result["event"]["file"], result["event"]["line"]), ("run/b.log", 13))
        self.assertIn("violates at run/b.log:1", str(result["doubts"]))


class InPlace(EvidenceTest):
    """File order, `seq` and a checkpoint leave the lines where they are."""

    FILE_ORDERS = tuple(fields.replace("]", ', order |-> "file"]') for fields in (STAMPS, TIMES, NODES))

    def expect(self, exit_code: int, fields: str, one: str, other: str, *options: str, rules: str = RULES) -> str:
        self.write(LOCK, mapping(rules, fields, "Lock, Kelpie"), {"run/a.log": one, "run/b.log": other})
        return self.check(exit_code, "run", "--map", "M.tla", "--strict", *options)

    def test_a_time_has_the_tick_of_its_log(self) -> None:
        coarse = log("1000+bob 5000-bob", is_coarse=True)
        for rules in RULES, RULES + ONE_KEY:
            for fields, *options in (*zip(self.FILE_ORDERS), [TIMES.replace("]", ", seq |-> LineNumber]")],
                                     [TIMES, "--order", "file"], [TIMES, "--checkpoint", "state"]):
                for other, exit_code in ((log("1100+ann 2001-ann"), 0), (log("1100+ann 2002-ann"), 1),
                                         (log("0+ann 2000-ann", True), 0), (log("0+ann 3000-ann", True), 1)):
                    with self.subTest(rules=rules, fields=fields, options=options, other=other):
                        self.expect(exit_code, fields, other, coarse, *options, rules=rules)

    def test_an_ignored_line_that_is_ahead_moves_no_step(self) -> None:
        for fields in *self.FILE_ORDERS, TIMES.replace("]", ", seq |-> LineNumber]"):
            for noise_ms in 40, 3_000_000:
                self.expect(0, fields, log(f"0+ann {noise_ms}?ann 10-ann"), log("20+bob 30-bob"))
                self.expect(1, fields, log(f"{noise_ms}?ann 10+ann 25-ann"), log("20+bob 30-bob"))

    def test_a_late_step_ends_with_its_own_tick(self) -> None:
        for fields in self.FILE_ORDERS:
            self.expect(0, fields, log("10+ann 8-ann"), log("0+bob 10-bob"))
            self.expect(1, fields, log("10+ann 8-ann"), log("0+bob 11-bob"))
            self.assertIn("a.log:2", self.expect(2, fields, log("10+ann 7-ann"), log("0+bob 1-bob")))

    def test_a_violation_with_a_checkpoint_has_the_doubts_of_the_finished_log(self) -> None:
        out = self.expect(1, "[time |-> event.ts]", log("0+ann 10-cy"), log("20+bob"), "--checkpoint", "state")
        self.assertNotIn("unused-clock", out)

    def test_the_stamps_of_a_single_file_order_nothing(self) -> None:
        for fields in self.FILE_ORDERS:
            for steps, exit_code in ("0+ann 20-ann 10+ann 30-ann", 0), ("0+ann 20+ann 10-ann 30-ann", 1):
                self.write(LOCK, mapping(RULES, fields), {"a.log": log(steps)})
                self.check(exit_code, "a.log", "--map", "M.tla", "--strict")


class Exports(EvidenceTest):
    def expect(self, exit_code: int, text: str, doubt: str = "") -> None:
        for rules, fields, *arguments in ((RULES, STAMPS, "a.log"), (RULES, TIMES, "-"),
                                          (RULES + ONE_KEY, TIMES, "a.log"), (RULES + ONE_KEY, STAMPS, "-"),
                                          (RULES, STAMPS, "a.log", "--checkpoint", "state")):
            with self.subTest(text=text[:300], rules=rules, fields=fields, arguments=arguments):
                self.write(LOCK, mapping(rules, fields), {"a.log": text})
                self.assertIn(doubt, self.check(exit_code, *arguments, "--map", "M.tla", input=text))

    def test_equal_stamps_in_a_log_with_the_newest_line_first(self) -> None:
        for steps, exit_code in (("0+ann 10-ann 10+bob 20-bob", 2), (f"{turns(0, 100)} 5000+ann 5000-ann", 2),
                                 ("0+ann 10-ann 20+bob 30-bob", 0), ("0+ann 10-ann 10+bob 20-ann", 1)):
            self.expect(exit_code, log(" ".join(reversed(steps.split()))), "[runs-backwards]" * (exit_code == 2))

    def test_a_table_by_case_on_the_day_when_summer_time_ends(self) -> None:
        def table(day: str, steps: str) -> str:
            return "ts,op,who\n" + "".join(f"2026-{day} {word[:5]}:00,{OPERATIONS[word[5]]},{word[6:]}\n"
                                           for word in steps.split())

        repeated = "08:00+bob 09:00-bob 02:40+ann 02:20-ann"
        self.expect(2, table("10-25", repeated), "[guessed-date]")
        self.expect(1, table("10-26", repeated))
        self.expect(1, table("10-25", repeated + " 08:30+cy 08:40-cy"))
        self.expect(2, table("11-01", "00:30+ann 01:50-ann 09:00+cy 09:10-cy 01:10+bob 04:00-bob"), "[guessed-date]")
        self.expect(2, table("10-25", "05:45+cy 06:10-cy 02:45+ann 02:50-ann 02:05+bob 02:10-bob 05:00+bob 05:20-bob"),
                    "[guessed-date]")


class Followed(FollowingTest):
    def follow(self, steps: str, fields: str = STAMPS) -> None:
        self.start({**LOCK, **mapping(RULES, fields), "a.log": log(steps)}, "a.log", ("--map", "M.tla", "--strict"))

    def test_a_late_step_is_waited_for(self) -> None:
        for fields in STAMPS, TIMES, NODES:
            self.follow(f"0+ann {turns(20, 5)}", fields)
            self.append("a.log", log("10-ann"))
            self.assertEqual(self.stop(0)["events"], 12)

    def test_a_violation_is_final_when_the_window_has_passed_it(self) -> None:
        for steps, line in ("0+ann 10+bob", 2), ("0+ann 11-ann 10+bob 20+ann", 4):
            self.follow(f"{steps} {turns(100, 50, 100)}")
            self.assertEqual(self.result(1)["event"]["line"], line)

    def test_a_violation_is_final_when_the_log_is_idle(self) -> None:
        self.follow("0+ann 10+bob 20?cy")
        self.assertEqual(self.result(1)["event"]["line"], 2)

    def test_a_step_beyond_the_window_is_a_doubt(self) -> None:
        self.follow(f"{turns(100, 50, 100)} 0+ann 1-ann")
        self.assertIn("time-goes-back", [doubt["code"] for doubt in self.stop(2)["doubts"]])

    def test_a_signal_does_not_end_the_wait_for_a_buffered_writer(self) -> None:
        late, in_order = "0+ann 20+bob 10-ann 40+cy", "0+ann 10-ann 20+bob 40+cy"
        for fields, steps, exit_code in (STAMPS, late, 2), (NODES, late, 2), (STAMPS, in_order, 1):
            with self.subTest(fields=fields, steps=steps):
                self.follow(steps, fields)
                self.stop(exit_code)

    def test_an_ignored_line_that_is_ahead_hides_no_step_of_a_folder(self) -> None:
        self.start({**LOCK, **mapping(RULES, STAMPS), "run/a.log": log(f"600000?cy 0+ann {turns(100, 50, 100)}"),
                    "run/b.log": log("10-ann 20000?cy")}, "run", ("--map", "M.tla", "--strict"))
        self.stop(0)

    def test_heartbeats_let_the_other_logs_go_on(self) -> None:
        self.start({**LOCK, **mapping(RULES, STAMPS), "run/a.log": log(f"100-ann {turns(200, 50, 100)}"),
                    "run/b.log": log("0+bob 10-bob 20000?cy")}, "run", ("--map", "M.tla"))
        self.assertEqual(self.result(1)["event"]["line"], 1)

    def test_an_undeclared_late_step_is_no_violation(self) -> None:
        for steps, exit_code in ("10-ann 0+ann", 2), ("0-ann 10+ann", 1):
            self.follow(steps, "<<>>")
            self.result(exit_code)

    def test_a_pipe(self) -> None:
        self.start({**LOCK, **mapping(RULES, STAMPS)}, "-", ("--map", "M.tla"), stdin=subprocess.PIPE)
        self.checker.stdin.write(log(f"0+ann 20+bob 10-ann 30-bob 40-bob {turns(100, 50, 100)}"))
        self.checker.stdin.flush()
        self.assertEqual(self.result(1)["event"]["line"], 5)


class BufferedWriters(FollowingTest):
    LATER = turns(100, 50, 100)  # these pass the window

    def follow(self, exit_code: int, fields: str, text: str) -> dict:
        self.write(LOCK, mapping(RULES, fields), {"a.log": text})
        return self.check_json(exit_code, "a.log", "--map", "M.tla", "--follow")

    def test_a_step_beyond_the_window_withdraws_a_violation(self) -> None:
        for fields in STAMPS, TIMES:
            self.assertIn("time-goes-back", str(self.follow(2, fields, log(f"10-ann {self.LATER} 0+ann"))["doubts"]))

    def test_processes_may_share_a_followed_log(self) -> None:
        lines = log(f"0+ann 1000+bob 1000-ann 2000-bob {turns(3000, 20, 1000)}", is_coarse=True).splitlines()
        text = "".join(f"{line} pid={4001 + ('bob' in line)}\n" for line in lines)
        self.assertIn("shared-log", str(self.follow(2, STAMPS, text)["doubts"]))

    def test_the_rejected_line_is_that_of_the_whole_file(self) -> None:
        for fields in STAMPS, TIMES:
            self.assertEqual(self.follow(1, fields, log(f"10-ann {self.LATER} 0+ann 20000-bob"))["event"]["line"], 103)

    def test_the_newest_part_alone_changes_no_violation(self) -> None:
        self.start({**LOCK, **mapping(RULES, STAMPS), "a.log": log("0+ann")}, "a.log", ("--map", "M.tla"))
        (self.folder / "a.log").rename(self.folder / "a.log.1")
        self.append("a.log", log(f"10-ann 20-bob {self.LATER}"))
        self.assertEqual(self.result(1)["event"]["line"], 2)

    def test_a_refusal_by_entity_asks_for_the_node(self) -> None:
        for fields, exit_code in (STAMPS, 3), (TIMES, 3), (NODES, 0):
            self.write(LOCK, mapping(RULES + ONE_KEY, fields))
            out = self.check(exit_code, "-", "--map", "M.tla", "--follow", input=log("20+bob 30-bob 0+ann 10-ann"))
            self.assertEqual("node |-> event.pid" in out, exit_code == 3)

    def test_a_log_that_time_sorts_has_a_checkpoint(self) -> None:
        options = "a.log", "--map", "M.tla", "--checkpoint", "state", "--checkpoint-every", "0"
        for count in 20, 1500:
            steps = f"{turns(100, count)} 0+ann 10-ann"
            (self.folder / "state").unlink(missing_ok=True)
            self.write(LOCK, mapping(RULES, TIMES), {"a.log": log(steps)})
            self.assertIn("checkpoint-unreadable", self.check(3, *options, "--resume", "absent"))
            self.check(0, *options)
            for more, exit_code, is_anew in ("", 0, False), ("20+bob 30-bob", 0, True), ("20+bob", 1, True):
                self.write({"a.log": log(f"{steps} {more}")})
                self.assertEqual("checked again" in self.check(exit_code, *options, "--resume", "state"), is_anew)


class Released(EvidenceTest):
    """The release 1847df02 has stored these files. It rounded stamps, and gave other lanes to the lines."""

    def setUp(self) -> None:
        super().setUp()
        shutil.copytree(Path(__file__).parents[1] / "testdata/released_lanes", self.folder, dirs_exist_ok=True)

    def test_a_witness_holds(self) -> None:
        for name in "coarse.Stamps", "node.Nodes", "noise.Stamps", "time.Times":
            with self.subTest(name=name):
                self.run_verb(0, "recheck", f"{name}.witness")

    def test_a_forged_order_fails(self) -> None:
        """The lock allows the turns of ann and bob in either order, so only the order of the lines refutes this."""
        for name in "coarse.Stamps", "node.Nodes", "noise.Stamps", "time.Times":
            with self.subTest(name=name):
                lines = (self.folder / f"{name}.witness").read_text().splitlines(keepends=True)
                self.write({"forged.witness": "".join(lines[:2] + lines[4:6] + lines[2:4] + lines[6:])})
                self.run_verb(1, "recheck", "forged.witness")
        self.assertIn("earlier release", self.run_verb(0, "recheck", "coarse.Stamps.witness", "--strict"))

    def test_a_checkpoint_resumes(self) -> None:
        for trace, rules in (("coarse", "Stamps"), ("coarse", "ByKey"), ("node.log", "Nodes"), ("noise.log", "Stamps"),
                             ("time.log", "Times")):
            with self.subTest(trace=trace, rules=rules):
                options = (trace, "--map", f"{rules}.tla", "--resume", f"{trace.removesuffix('.log')}.{rules}.state")
                self.check(0, *options)
                file = self.folder / ("coarse/a.log" if trace == "coarse" else trace)
                text = file.read_text()
                file.write_text(text + log("50000-ann").replace("\n", " host=h\n"))
                self.check(1, *options)
                file.write_text(text)


if __name__ == "__main__":
    unittest.main()
