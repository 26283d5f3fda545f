"""A line that is a little late happens at its own time, unless it follows a later step of its entity."""

import itertools
import json
import random
import signal
import subprocess
import unittest

from entities.entity_deadlines_test import (ALL, BY_STAMP, CHECK, EITHER_ORDER, EXPIRING, NEIGHBORS, RULES, TICK_RULES,
                                            failures_of, files, stamp, stamped)
from evidence_fixture import BIN, LOCK, LOCK_RULES, EvidenceTest, json_lines, mapping, run_verb
from seeds import assert_decided, for_each_seed

Step = tuple[int, str]

EARLY = "EntityStart == LineNumber < 9999 /\\ "
START = EARLY + 'event.op # "begin" /\\ phase = "held" /\\ now = LineTime /\\ began = now\n'
OPEN_START = EARLY + 'event.op # "begin" /\\ phase = "held" /\\ now = LineTime /\\ began \\in 0..LineTime\n'
WITHOUT_TICK = "Entities == {event.id}\n"
IN_TIME = 'phase = "held" => Age <= 12'
# No entity can sleep with this one.
IN_TIME_AWAKE = 'phase = "held" => Age \\div 1 <= 12'


def is_behavior(steps: tuple[Step, ...], end: int, least_age: int) -> bool:
    """Each step happens at its own time, or at that of the step before it if that is later."""
    now, began = 0, None
    for time, op in (*steps, (end, "end")):
        now = max(now, time)
        if began is not None and now - began > 12:
            return False
        if op == "end":
            break
        if (began is None) != (op == "begin") or (op == "settle" and began is not None and now - began < least_age):
            return False
        began = None if op == "settle" else now
    return True


def has_behavior(steps: list[Step], end: int, least_age: int) -> bool:
    """Two steps may change places only if their stamps contradict the order of the file."""
    for order in itertools.permutations(range(len(steps))):
        if all(a < b or steps[a][0] < steps[b][0] for a, b in itertools.combinations(order, 2)) and \
                is_behavior(tuple(steps[i] for i in order), end, least_age):
            return True
    return False


class LateLines(EvidenceTest):
    def assert_deadline(self, last: int, *lines: tuple[float, str, str]) -> None:
        """The entity `a` must settle by the second `last`. A checkpoint rules out a second check."""
        for second, exit_code in (last, 0), (last + 1, 1):
            self.write({"t.log": stamped(*lines, (second, "settle", "a"))})
            self.assertNotIn("behind-clock", self.check(exit_code, *CHECK, *EITHER_ORDER, "--checkpoint", "c"))

    def test_a_late_line_that_precedes_a_step_does_not_get_the_time_of_that_step(self) -> None:
        rules = RULES + '  \\/ event.op = "use" /\\ phase = "held"\n'
        any_start = EARLY + 'phase \\in {"none", "held"} /\\ now = LineTime /\\ began = 0\n'
        for start, before in itertools.product(("", any_start), ((), ((1, "ping", ""),))):
            with self.subTest(start=start, before=before):
                self.write(files(BY_STAMP + start + rules, invariant=IN_TIME))
                self.assert_deadline(17, *before, (8, "use", "a"), (5, "begin", "a"))

    def test_a_tick_that_the_entity_has_taken_does_not_delay_its_late_line(self) -> None:
        lines = (0, "renew", "a"), (8, "ping", ""), (5, "renew", "a")
        for start, invariant in (START, IN_TIME), (OPEN_START, IN_TIME), (START, IN_TIME_AWAKE):
            with self.subTest(start=start, invariant=invariant):
                self.write(files(BY_STAMP + start + RULES, invariant=invariant))
                self.assert_deadline(17, *lines)

    def test_a_line_that_follows_a_later_step_has_the_time_of_that_step_and_not_of_the_log(self) -> None:
        self.write(files(invariant=IN_TIME))
        self.assert_deadline(18, (0, "begin", "a"), (6, "renew", "a"), (9, "ping", ""), (5, "renew", "a"))

    def test_no_number_of_ticks_delays_a_late_line(self) -> None:
        rules = (BY_STAMP + OPEN_START + RULES).replace("LineTime", "LineTimeMs")
        for age, per_second in itertools.product(("Age", "Age \\div 1"), (3, 4, 5, 200)):
            with self.subTest(age=age, per_second=per_second):
                self.write(files(rules, invariant=f'phase = "held" => {age} <= 12000'))
                pings = [(i / per_second, "ping", "") for i in range(1, 7 * per_second)]
                self.assert_deadline(15, (0, "renew", "a"), *pings, (3, "renew", "a"))

    def test_an_ignored_line_of_the_key_does_not_delay_a_late_line(self) -> None:
        self.write(files(invariant=IN_TIME))
        self.assert_deadline(17, (0, "begin", "a"), (8, "ping", "a"), (5, "renew", "a"))

    def test_a_late_line_has_its_own_time_if_its_retired_entity_takes_each_tick(self) -> None:
        self.write(files(invariant=f"Age \\div 1 >= 0 /\\ ({IN_TIME})"))
        pings = [(t, "ping", "") for t in range(2, 44)]
        self.assert_deadline(52, (0, "begin", "a"), (1, "settle", "a"), *pings, (40, "begin", "a"))

    def test_a_late_line_about_all_entities_has_its_own_time(self) -> None:
        spec = files(ALL + "EntityTick == Tick(LineTime)\n" + TICK_RULES, invariant=IN_TIME)
        renews_all = "began' = now /\\ UNCHANGED <<phase, now>>"
        spec["Hold.tla"] = spec["Hold.tla"].replace("now' = now + t /\\ Keep", renews_all)
        self.write(spec)
        for pings in (8,), (5, 8), (4, 6, 7, 8):
            with self.subTest(pings=pings):
                lines = [(t, "ping", "") for t in pings] + [(5, "skip", "")]
                self.assert_deadline(17, (0, "begin", "a"), *lines)
                self.assert_deadline(19, *lines, (7, "begin", "a"))

    def test_a_short_pause_of_a_followed_log_does_not_delay_a_late_line(self) -> None:
        self.write(files(invariant=IN_TIME_AWAKE),
                   {"t.log": stamped((0, "begin", "a"), *((t, "ping", "") for t in range(1, 9)), (8, "sweep", "b"))})
        with subprocess.Popen([BIN / "kelpie-checker", "check", *CHECK, "--follow"], cwd=self.folder, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE) as process:
            self.addCleanup(process.kill)
            assert process.stderr is not None
            next(line for line in process.stderr if "entity b: " in line)  # it is printed after the pause
            with open(self.folder / "t.log", "a") as log:
                log.write(stamped((5, "renew", "a"), (18, "settle", "a"), (18, "sweep", "c")))
            next(line for line in process.stderr if "entity c: " in line)
            process.send_signal(signal.SIGTERM)
            self.assertIn("3 entities, 3 violating", process.communicate()[0])

    def test_a_start_with_a_set_that_cannot_be_listed_gets_a_verdict(self) -> None:
        self.write(files(BY_STAMP + OPEN_START + RULES, invariant=IN_TIME))
        for exit_code, lines in ((1, [(0, "renew", "a"), (18, "settle", "a")]),
                                 (1, [(0, "renew", "a"), (1, "sweep", "a")]),
                                 (0, [(0, "renew", "a"), (5, "settle", "a"), (3, "renew", "a")])):
            self.write({"t.log": stamped(*lines)})
            self.check(exit_code, *CHECK, *EITHER_ORDER)
            self.check(exit_code, *CHECK, *EITHER_ORDER, "--entity", "a")

    def test_a_start_with_unknown_values_is_tried_at_a_late_line(self) -> None:
        life = [(t, op, "a") for t in range(20, 120, 5) for t, op in ((t, "begin"), (t + 2, "settle"))]
        for values, rest in itertools.product(("0..LineTime", "Nat", "(LineTime - 99)..LineTime"), ([], life)):
            with self.subTest(values=values, rest=len(rest)):
                self.write(files(BY_STAMP + OPEN_START.replace("0..LineTime", values) + RULES, settle="Age >= 2"),
                           {"t.log": stamped((13, "settle", "a"), (10, "renew", "a"), *rest)})
                self.check(0, *CHECK, *EITHER_ORDER)
                self.write({"t.log": stamped((13, "settle", "a"), (12, "renew", "a"), *rest)})
                self.assertIn(run_verb(self.folder, "check", *CHECK).returncode, (1, 2))

    def test_unknown_values_are_followed_in_the_order_of_the_stamps_too(self) -> None:
        rules = RULES + '  \\/ event.op = "use" /\\ phase = "held"\n'
        start = EARLY + 'event.op = "use" /\\ phase = "held" /\\ now = LineTime /\\ began \\in Nat\n'
        self.write(files(BY_STAMP + start + rules, settle="Age >= 100", invariant="TRUE"))
        for count in 1, 20:
            uses = [(t, "use", "a") for t in range(count)]
            self.write({"t.log": stamped(*uses, (32, "settle", "a"), (30, "use", "a"))})
            self.assertIn("time-goes-back", self.check(0, *CHECK, *EITHER_ORDER))
            self.write({"t.log": stamped(*uses, (32, "use", "a"), (30, "sweep", "a"))})
            self.assertIn("entity-orders", self.check(2, *CHECK))

    def test_a_busy_key_gets_a_verdict_wherever_its_further_late_lines_are(self) -> None:
        for declarations, period in itertools.product((BY_STAMP, WITHOUT_TICK), (97, 131, 173)):
            with self.subTest(declarations=declarations, period=period):
                arrivals = [(i + (5.5 if i % period == 3 else 0), (i / 20, ("begin", "renew", "settle")[i % 3], "a"))
                            for i in range(6000)]
                lines = [line for _, line in sorted(arrivals)]
                self.write(files(declarations + RULES), {"t.log": stamped(*lines)})
                self.check(0, *CHECK, *EITHER_ORDER)
                lines[5900] = lines[5900][0], "sweep", "a"
                self.write({"t.log": stamped(*lines)})
                self.check(1, *CHECK)

    def test_equal_stamps_have_either_order_if_a_stamp_decreases_between_them(self) -> None:
        late = (5, "renew", "a"), (6, "begin", "b"), (5, "begin", "a")
        on_time = (5, "renew", "a"), (4, "begin", "b"), (5, "begin", "a")
        both_late = (9, "begin", "b"), (5, "renew", "a"), (8, "begin", "c"), (5, "begin", "a")
        for declarations, lines in itertools.product((BY_STAMP, WITHOUT_TICK), (late, on_time, both_late)):
            with self.subTest(declarations=declarations, lines=lines):
                self.write(files(declarations + RULES), {"t.log": stamped(*lines)})
                self.assertRegex(self.check(2, *CHECK), f"t.log:{len(lines)}: this line .* equal .*time-goes-back")
                (self.folder / "c").unlink(missing_ok=True)
                for count, exit_code in (len(lines) - 1, 1), (len(lines), 0):
                    self.write({"t.log": stamped(*lines[:count])})
                    self.check(exit_code, *CHECK, *EITHER_ORDER, "--checkpoint", "c", "--resume", "c")
                self.write(mapping(declarations + RULES, "[time |-> event.ts, clock_error |-> 5]", "Hold, Kelpie"))
                self.check(0, "-", *CHECK[1:], input=stamped(*lines))

    def test_equal_stamps_are_no_doubt_if_only_their_order_in_the_file_conforms(self) -> None:
        self.write(files(), {"t.log": stamped((5, "begin", "a"), (6, "ping", ""), (5, "settle", "a"))})
        self.assertNotIn("time-goes-back", self.check(0, *CHECK))

    def test_an_ignored_line_does_not_let_equal_stamps_change_places_without_a_tick(self) -> None:
        self.write(files(WITHOUT_TICK + RULES),
                   {"t.log": stamped((5, "renew", "a"), (6, "ping", ""), (5, "begin", "a"))})
        self.check(1, *CHECK)

    def test_a_retired_entity_whose_clock_is_ahead_wakes_at_the_next_tick(self) -> None:
        self.write(files(ALL + BY_STAMP.split("\n", 1)[1] + TICK_RULES, tick="t > now /\\ now' = t /\\ Keep"))
        for last in [], [(22, "begin", "a")]:
            for second, exit_code in (21, 1), (22, 0):
                self.write({"t.log": stamped((0, "begin", "a"), (1, "settle", "a"), (20, "skip", ""),
                                             (second, "ping", ""), *last)})
                self.check(exit_code, *CHECK)

    def test_equal_stamps_of_one_writer_keep_their_order(self) -> None:
        self.write(files(), {"t.log": stamped((6, "ping", ""), (5, "renew", "a"), (5, "begin", "a"))})
        self.check(1, *CHECK)

    def test_processes_may_share_a_log_of_a_folder_whose_first_lines_come_from_one_buffer(self) -> None:
        steps = [(1, op, f"k{i}", 11) for i in range(50) for op in ("begin", "settle")]
        logs = {"a": [*steps, (5, "settle", "a", 11), (5, "begin", "a", 12)], "b": [(2, "begin", "b", 13)]}
        self.write(files(WITHOUT_TICK + RULES), {
            f"logs/{name}.log": json_lines({"ts": stamp(t), "op": op, "id": key, "pid": pid} for t, op, key, pid in log)
            for name, log in logs.items()})
        self.assertIn("shared-log", self.check(2, "logs", *CHECK[1:]))

    def test_a_log_with_whole_seconds_does_not_widen_the_clock_error_of_two_others(self) -> None:
        self.write(files(), mapping(WITHOUT_TICK + RULES, "[clock_error |-> 1]", "Hold, Kelpie"))
        for second, exit_code in (8, 0), (8.999, 1):
            self.write({"logs/a.log": stamped((1, "begin", "b")).replace(".000Z", "Z"),
                        "logs/b.log": stamped((7.001, "settle", "a")), "logs/c.log": stamped((second, "begin", "a"))})
            self.check(exit_code, "logs", *CHECK[1:])

    def test_a_log_with_whole_seconds_does_not_cancel_the_clock_error(self) -> None:
        """Each case has the times of a release and of its acquisition. A whole number is in a log of whole seconds."""
        cases = (("0.05", 7.99, 8.01, 0), ("0.05", 7.99, 8, 0), ("0.05", 7, 8.04, 0), ("1.5", 7.9, 9.3, 0),
                 ("0.05", 7.9, 8.1, 1), ("0.05", 7.9, 8, 1), ("0.05", 7, 8.1, 1), ("0", 7.99, 8.01, 1))
        for entities, (error, *seconds, exit_code) in itertools.product(("", 'Entities == {event.who}\n'), cases):
            with self.subTest(entities=entities, error=error, seconds=seconds):
                steps = (1, "acquire", "cy"), (2, "release", "cy")
                logs = {"a": steps, "b": [(seconds[0], "release", "ann")], "c": [(seconds[1], "acquire", "ann")]}
                self.write(LOCK, mapping(entities + LOCK_RULES, f'[clock_error |-> "{error}"]'), {
                    f"logs/{name}.log": json_lines({"ts": stamp(t).replace(".000Z", "Z"), "op": op, "who": who}
                                                   for t, op, who in log) for name, log in logs.items()})
                self.assertNotIn("[equal-times]", self.check(exit_code, "logs", *CHECK[1:]))

    def test_nodes_with_declared_times_may_write_the_lines_of_one_instant_in_any_order(self) -> None:
        fields = "[time |-> event.ts, clock_error |-> 1, node |-> event.pid{}]"
        for entities, second in itertools.product(("", 'Entities == {event.who}\n'), (5, 5.5, 7)):
            steps = (5, "release", 11), (second, "acquire", 12), (19, "acquire", 11)
            text = json_lines({"ts": stamp(t), "op": op, "who": "ann", "pid": pid} for t, op, pid in steps)
            with self.subTest(entities=entities, second=second):
                self.write(LOCK, mapping(entities + LOCK_RULES, fields.format("")), {"t.log": text})
                for trace in "t.log", "-":
                    self.assertNotIn("[shared-log]", self.check(0 if second < 7 else 1, trace, *CHECK[1:], input=text))
                self.check(1, *CHECK, "--order", "file")
                for order, exit_code in ("file", 1), ("causal", 0 if second < 7 else 1):
                    self.write(mapping(entities + LOCK_RULES, fields.format(f', order |-> "{order}"')))
                    self.check(exit_code, *CHECK)

    def test_a_fault_is_found_in_a_long_log_whose_stamps_are_equal_and_decrease(self) -> None:
        """Two buffered writers take turns with ten lines each. With 7 keys, the lines of a key have too many orders."""
        for declarations, (key_count, exit_code) in itertools.product((BY_STAMP, WITHOUT_TICK), ((25, 1), (7, 2))):
            with self.subTest(declarations=declarations, key_count=key_count):
                lines = [(i // 200 - writer, ("begin", "settle")[i % 2], f"w{writer}k{i // 2 % key_count}")
                         for at in range(0, 3000, 10) for writer in (0, 1) for i in range(at, at + 10)]
                self.write(files(declarations + RULES), {"t.log": stamped(*lines)})
                self.check(0, *CHECK)
                self.write({"t.log": stamped(*lines[:5000], (lines[5000][0], "sweep", "w0k3"), *lines[5000:])})
                self.assertEqual(failures_of(self.check_json(exit_code, *CHECK)), {"w0k3": 5001})

    def test_equal_stamps_that_must_change_places_are_no_plain_pass_if_values_are_unknown(self) -> None:
        rules = RULES + '  \\/ event.op = "use" /\\ phase = "held"\n'
        start = EARLY + 'event.op = "use" /\\ phase = "held" /\\ now = LineTime /\\ began \\in {}\n'
        later_lines = [], [(t, "begin", f"k{t}") for t in range(7, 30)]
        for later, (first, second) in itertools.product(later_lines, (("begin", "settle"), ("settle", "use"))):
            lines = (1, "use", "a"), (5, first, "a"), (6, "begin", "b"), (5, second, "a"), *later
            self.write({"t.log": stamped(*lines)})
            for values, exit_code, reason in ("0..1", 0, "time-goes-back"), ("Nat", 2, "entity-orders"):
                with self.subTest(first=first, later=len(later), values=values):
                    self.write(files(BY_STAMP + start.format(values) + rules, invariant="TRUE"))
                    self.assertIn(reason, self.check(exit_code, *CHECK, *EITHER_ORDER))

    def test_a_log_of_a_folder_may_grow_by_a_late_line(self) -> None:
        lines = (1, "begin", "a"), (6, "settle", "a"), (5, "begin", "b")
        for fields, state in ("[clock_error |-> 0]", "c"), ("[time |-> event.ts, clock_error |-> 1]", "d"):
            resume = ("logs", *CHECK[1:], "--checkpoint", state, "--resume", state)
            self.write(files(), mapping(WITHOUT_TICK + RULES, fields, "Hold, Kelpie"),
                       {"logs/a.log": stamped(*lines[:2]), "logs/b.log": stamped((2, "begin", "z"))})
            self.check(0, *resume)
            self.write({"logs/a.log": stamped(*lines)})
            self.assertIn("3 entities", self.check(0, *resume))

    def test_a_log_with_whole_seconds_does_not_hide_the_late_lines_of_another(self) -> None:
        self.write({"logs/a.log": stamped((1.614, "settle", "a"), (1.6, "begin", "a"), (2.9, "begin", "c"),
                                          (2.1, "begin", "d"), (3.5, "settle", "c"), (3.6, "settle", "d")),
                    "logs/b.log": stamped((30, "begin", "b")).replace(".000Z", "Z")})
        declarations = BY_STAMP.replace("LineTime", "LineTimeMs") + RULES
        for fields, (age, exit_code) in itertools.product(("<<>>", "[clock_error |-> 0]"), ((1500, 0), (1499, 1))):
            with self.subTest(fields=fields, age=age):
                self.write(files(invariant=f'phase = "held" => Age <= {age}'),
                           mapping(declarations, fields, "Hold, Kelpie"))
                self.assertNotIn("behind-clock", self.check(exit_code, "logs", *CHECK[1:], *EITHER_ORDER))
        self.write(LOCK, mapping(LOCK_RULES, "[clock_error |-> 0]"))
        for second, exit_code in (1.6, 0), (1.7, 1):
            self.write({"logs/a.log": json_lines({"ts": stamp(t), "op": op, "who": "ann"}
                                                 for t, op in ((1.614, "release"), (second, "acquire"))),
                        "logs/b.log": json_lines([{"ts": "2025-03-01T00:00:30Z", "op": "acquire", "who": "bob"}])})
            self.check(exit_code, "logs", "--map", "M.tla")

    def law(self, seed: int) -> None:
        draw = random.Random(seed)
        arrivals = [(t, (t, "ping", "")) for t in range(0, 40, 3) if draw.random() < 0.4]
        for key in "abcdef":
            time = draw.randrange(6)
            for op in ["begin", "renew", "renew", "settle", "begin", "settle"][:draw.choice([4, 4, 6])]:
                arrivals.append((time + draw.choice([0, 0, 2, 4]), (time, op, key)))
                time += draw.choice([1, 1, 2, 3, 11, 12, 13] if draw.random() < 0.5 else [1, 2])
        lines = [line for _, line in sorted(arrivals)]
        least_age = draw.choice([0, 2])
        self.write(files(invariant=draw.choice([IN_TIME, IN_TIME, IN_TIME_AWAKE]), settle=f"Age >= {least_age}"),
                   {"t.log": stamped(*lines)})
        done = run_verb(self.folder, "check", *CHECK, *EITHER_ORDER, "--json", "--entity",
                        key := draw.choice("abcdef"))
        end = max(time for time, _, _ in lines)
        expected = {one for one in "abcdef"
                    if not has_behavior([(time, op) for time, op, name in lines if name == one], end, least_age)}
        self.assertEqual(done.returncode, int(key in expected), done.stdout)
        done = run_verb(self.folder, "check", *CHECK, "--json", "--checkpoint", "c", "--jobs", draw.choice("12"))
        self.assertEqual(set(failures_of(json.loads(done.stdout)["checks"][0])), expected, lines)
        self.write(mapping(BY_STAMP + RULES, "[time |-> event.ts, clock_error |-> 4]", "Hold, Kelpie"))
        of_file = set(failures_of(json.loads(run_verb(self.folder, "check", *CHECK, "--json").stdout)["checks"][0]))
        self.assertLessEqual(of_file, expected, lines)  # the clock error allows further orders
        result = self.check_json(int(bool(of_file)), "-", *CHECK[1:], "--checkpoint", "d", input=stamped(*lines))
        self.assertEqual(set(failures_of(result)), of_file, lines)
        self.assertNotIn("behind-clock", done.stdout + str(result["doubts"]))

    def test_law_a_key_conforms_if_its_lines_do_in_an_order_that_the_file_or_the_stamps_give(self) -> None:
        for_each_seed(self, 40, self.law)

    def late_writers_law(self, seed: int) -> None:
        draw = random.Random(seed)
        pings_per_second = draw.choice([1, 2, 10])
        arrivals = [(t, (t, "ping", "")) for i in range(80 * pings_per_second)
                    if (t := i / pings_per_second) and draw.random() < 0.5]
        start = draw.choice(["", "", START, OPEN_START])
        for key in *NEIGHBORS, "h":
            time, delay = draw.randrange(80) / 2, draw.choice([0, 0.5, 2, 4.5])
            life = ["begin", *["renew"] * draw.randrange(3), "settle"]
            for op in (life * draw.choice([1, 1, 2, 6]))[draw.randrange(2) if start else 0:]:
                arrivals.append((time + delay, (time, op, key)))
                time += draw.choice([1, 3, 4, 9.5, 10, 11] if draw.random() < 0.5 else [3, 3.5])
        lines = [line for _, line in sorted(arrivals)]
        unit, s = draw.choice([("LineTime", 1), ("LineTimeMs", 1000)])
        forms = draw.choice([{"invariant": f'phase = "held" => Age <= {10 * s}'},
                             {"invariant": f'phase = "held" => Age < {4 * s}'},
                             {"invariant": f'phase = "held" => Age \\div {s} <= 10'},
                             {"invariant": f'Age \\div {s} <= 10 \\/ phase # "held"'},
                             {"invariant": "TRUE", "settle": f"Age >= {3 * s}"},
                             {"invariant": "TRUE", "tick": EXPIRING.format(n=10 * s)},
                             {"invariant": "TRUE", "tick": "t > now /\\ now' = t /\\ Keep",
                              "settle": f"Age \\in {3 * s}..{10 * s}"}])
        self.write(files((BY_STAMP + start + RULES).replace("LineTime", unit), **forms),
                   {"t.log": stamped(*sorted(lines))})
        options = *CHECK, "--json", *draw.choice([(), ("--max-entities", "4096")])
        expected = run_verb(self.folder, "check", *options)
        (self.folder / "c").unlink(missing_ok=True)
        for end in draw.randrange(1, len(lines)), len(lines):
            self.write({"t.log": stamped(*lines[:end])})
            resumed = run_verb(self.folder, "check", *options, "--checkpoint", "c", "--resume", "c",
                               "--jobs", draw.choice("12"))
        found, of_sorted = ({one["entity"]: one["verdict"] for one in
                             json.loads(done.stdout)["checks"][0]["entities"]["failures"]}
                            for done in (resumed, expected))
        self.assertEqual(found, of_sorted, (start, unit, forms))
        self.assertNotRegex(resumed.stdout, "behind-clock|time-goes-back")
        self.assertEqual(resumed.returncode, expected.returncode)
        self.exit_codes.append(resumed.returncode)

    def test_law_a_log_with_late_writers_fails_like_the_sorted_log(self) -> None:
        self.exit_codes: list[int] = []
        for_each_seed(self, 30, self.late_writers_law)
        assert_decided(self, self.exit_codes)


class DeclaredTimes(EvidenceTest):
    """A step that is at most `clock_error` late causes no violation, whether or not the log can be sorted."""

    FIELDS = "[time |-> event.ts, clock_error |-> 5]", "[time |-> event.ts, clock_error |-> 5, node |-> event.w]"
    MODES = ("t.log",), ("-",), ("t.log", "--checkpoint", "c")

    def write_lock(self, rules: str, fields: str, *steps: tuple[object, str]) -> str:
        text = json_lines({"ts": time, "op": op, "who": "ann", "w": i % 2} for i, (time, op) in enumerate(steps))
        self.write(LOCK, mapping(rules, fields), {"t.log": text, "logs/a.log": text, "logs/b.log": ""})
        return text

    def test_two_swapped_steps_of_a_key_conform_without_a_doubt_about_their_order(self) -> None:
        rules = "Entities == {event.who}\n" + LOCK_RULES
        for fields, mode, time in itertools.product(self.FIELDS, self.MODES, (stamp, int, lambda t: 1740787200 + t)):
            with self.subTest(fields=fields, mode=mode, time=time(0)):
                text = self.write_lock(rules, fields, (time(8), "release"), (time(6), "acquire"))
                self.assertNotIn("time-goes-back", self.check(0, *mode, "--map", "M.tla", input=text))
                text = self.write_lock(rules, fields, (time(8), "acquire"), (time(6), "acquire"))
                self.check(1, *mode, "--map", "M.tla", input=text)

    def test_a_step_may_be_as_late_as_clock_error_allows_also_just_after_a_checkpoint(self) -> None:
        rules = "Entities == {event.who}\n" + LOCK_RULES
        steps = (20, "release"), (13, "acquire"), (14, "release"), (15, "acquire")
        for time, error in (stamp, 8), (lambda t: 1740787200.5 + t, 8), (lambda t: 1740787200000 + 1000 * t, 8000):
            with self.subTest(time=time(0)):
                fields = f"[time |-> event.ts, clock_error |-> {error}]"
                text = self.write_lock(rules, fields, *((time(t), op) for t, op in steps))
                self.check(0, "-", "--map", "M.tla", input=text)
                self.write({"t.log": text.splitlines(keepends=True)[0]})
                run_verb(self.folder, "check", "t.log", "--map", "M.tla", "--checkpoint", "c")
                self.write({"t.log": text})
                self.check(0, "t.log", "--map", "M.tla", "--resume", "c")

    def test_a_busy_key_conforms_wherever_its_kept_lines_end(self) -> None:
        rules = "Entities == {event.who}\n" + LOCK_RULES
        for plain_count, swapped in itertools.product((0, 1), (2, 4)):
            with self.subTest(plain_count=plain_count, swapped=swapped):
                times = list(range(plain_count))
                while len(times) < 1500:
                    times += reversed(range(len(times), len(times) + swapped))
                steps = [(stamp(t), ("acquire", "release")[t % 2]) for t in times]
                self.check(0, "-", "--map", "M.tla", input=self.write_lock(rules, self.FIELDS[0], *steps))
                steps[1200] = steps[1200][0], {"acquire": "release", "release": "acquire"}[steps[1200][1]]
                done = run_verb(self.folder, "check", "-", "--map", "M.tla",
                                input=self.write_lock(rules, self.FIELDS[0], *steps))
                self.assertIn(done.returncode, (1, 2))

    def test_a_log_of_a_folder_may_have_swapped_steps_under_a_checkpoint(self) -> None:
        self.write_lock("Entities == {event.who}\n" + LOCK_RULES, self.FIELDS[0],
                        (stamp(8), "release"), (stamp(6), "acquire"))
        self.write({"logs/b.log": json_lines([{"ts": stamp(7), "op": "acquire", "who": "bob"}])})
        self.check(0, "logs", "--map", "M.tla", "--checkpoint", "c")

    def test_a_shared_log_may_grow_by_a_line_that_is_read_before_those_of_the_checkpoint(self) -> None:
        """The ignored line of the second node waits for no step. The stamps of the first node go back."""
        rules = 'Entities == {event.who}\nIgnoredLines == event.op = "tick"\n' + LOCK_RULES
        fields = '[time |-> event.ts, clock_error |-> 0, node |-> event.w, order |-> "causal"]'
        first = (9, "tick", 1), (8, "tick", 1), (8, "acquire", 1)
        other = json_lines([{"ts": stamp(1), "op": "acquire", "who": "bob", "w": 3}])

        def check(exit_code: int, lines: tuple[tuple[int, str, int], ...], *arguments: str) -> str:
            text = json_lines({"ts": stamp(t), "op": op, "who": "ann", "w": w} for t, op, w in lines)
            self.write(LOCK, mapping(rules, fields), {"logs/a.log": text, "logs/b.log": other})
            return self.check(exit_code, *arguments, "--map", "M.tla")

        for log, (op, exit_code) in itertools.product(("logs", "logs/a.log"), (("release", 0), ("acquire", 1))):
            with self.subTest(log=log, op=op):
                added = (11, op, 1), (12, "tick", 2)
                check(0, first, log, "--checkpoint", "c")
                check(exit_code, (*first, *added), log, "--resume", "c")
                edited = *first[:2], (8, "release", 1), *added
                self.assertIn("other-trace", check(3, edited, log, "--resume", "c"))

    def test_a_stamp_that_goes_back_does_not_overrule_a_declared_number(self) -> None:
        lines = [{"ts": stamp(8), "n": 1, "op": "release", "who": "ann"},
                 {"ts": stamp(6), "n": 2, "op": "acquire", "who": "ann"}]
        self.write(LOCK, mapping("Entities == {event.who}\n" + LOCK_RULES, "[time |-> event.n, clock_error |-> 5]"))
        self.check(1, "-", "--map", "M.tla", input=json_lines(lines))

    def test_a_whole_log_is_sorted_in_each_mode(self) -> None:
        for fields, mode in itertools.product(self.FIELDS, self.MODES):
            with self.subTest(fields=fields, mode=mode):
                text = self.write_lock(LOCK_RULES, fields, (stamp(8), "release"), (stamp(6), "acquire"))
                self.assertNotIn("[stamp-order]", self.check(0, *mode, "--map", "M.tla", input=text))
                text = self.write_lock(LOCK_RULES, fields, (stamp(8), "acquire"), (stamp(6), "acquire"))
                self.check(1, *mode, "--map", "M.tla", input=text)

    def test_clock_error_does_not_move_a_deadline(self) -> None:
        for fields, mode, age in itertools.product(self.FIELDS, self.MODES, ("Age", "Age \\div 1")):
            with self.subTest(fields=fields, mode=mode, age=age):
                self.write(files(invariant=f'phase = "held" => {age} <= 3'),
                           mapping(BY_STAMP + RULES, fields, "Hold, Kelpie"))
                for end, exit_code in (3.5, 0), (4.5, 1):
                    lines = (0, "begin", "a", 1), (2, "begin", "b", 2), (1, "begin", "c", 3), (end - 0.5, "ping", "", 2)
                    text = json_lines({"ts": stamp(t), "op": op, "id": key, "w": w}
                                      for t, op, key, w in (*lines, (end, "settle", "a", 1)))
                    self.write({"t.log": text})
                    self.check(exit_code, *mode, *CHECK[1:], input=text)

    def law(self, seed: int) -> None:
        draw = random.Random(seed)
        lines = [(t, "ping", "", draw.randrange(3)) for t in range(45) if draw.random() < 0.4]
        for key in "abcdef":
            time = draw.randrange(6)
            ops = ["begin", "renew", "renew", "settle", "begin", "settle"][:draw.choice([4, 4, 6])]
            if draw.random() < 0.4:
                i = draw.randrange(len(ops) - 1)
                ops[i:i + 2] = ops[i + 1], ops[i]
            for op in ops:
                lines.append((time, op, key, draw.randrange(3)))
                time += draw.choice([1, 2, 3, 4, 11, 12, 13, 14] if draw.random() < 0.5 else [1, 2])
        lines.sort()
        least_age = draw.choice([0, 2])

        def conforms(key: str) -> bool:
            """Two steps of different nodes may change places if their stamps differ by at most 3 s."""
            own = [line for line in lines if line[2] == key]
            return any(all(a[0] < b[0] or (a[3] != b[3] and a[0] - b[0] <= 3)
                           for a, b in itertools.combinations(order, 2)) and
                       is_behavior(tuple(line[:2] for line in order), lines[-1][0], least_age)
                       for order in itertools.permutations(own))

        self.write(files(invariant=draw.choice([IN_TIME, IN_TIME_AWAKE]), settle=f"Age >= {least_age}"),
                   mapping(BY_STAMP + RULES, "[clock_error |-> 3, node |-> event.w]", "Hold, Kelpie"),
                   {"t.log": json_lines({"ts": stamp(t), "op": op, "id": key, "w": w} for t, op, key, w in lines)})
        expected = {key for key in "abcdef" if not conforms(key)}
        result = self.check_json(int(bool(expected)), *CHECK, "--jobs", draw.choice("12"))
        self.assertEqual({one["entity"]: one["verdict"] for one in result["entities"]["failures"]},
                         dict.fromkeys(expected, "violates"), lines)

    def test_law_a_step_of_a_node_happens_at_its_own_time_or_at_that_of_a_step_which_it_follows(self) -> None:
        for_each_seed(self, 30, self.law)

    def test_a_late_line_meets_its_deadline(self) -> None:
        text = json_lines({"ts": stamp(t), "op": op, "id": "a", "w": w}
                          for t, op, w in ((0, "begin", 1), (302, "ping", 1), (299, "settle", 2)))
        for fields, mode in itertools.product(self.FIELDS, self.MODES):
            with self.subTest(fields=fields, mode=mode):
                self.write(files(), mapping(BY_STAMP + RULES, fields, "Hold, Kelpie"), {"t.log": text})
                self.check(0, *mode, *CHECK[1:], input=text)


if __name__ == "__main__":
    unittest.main()
