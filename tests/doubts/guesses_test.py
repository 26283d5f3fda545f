"""Where Kelpie guesses how a log is meant, a verdict that depends on the guess is no plain pass and no violation."""

import json
import os
import unittest

from evidence_fixture import LOCK, LOCK_RULES, EvidenceTest, json_lines, mapping, run_verb

CHECK = ("--map", "M.tla")
NOISE = 'IgnoredLines == "op" \\notin DOMAIN event\n'


def stamp(ms):
    return f"2026-03-02 10:{ms // 60000:02}:{ms // 1000 % 60:02},{ms % 1000:03}"


def holds(who, *spans, form=stamp):
    """The lines of a process that holds the lock during each (begin, end) in milliseconds."""
    return "".join(f"{form(ms)} INFO op={op} who={who}\n"
                   for span in spans for ms, op in zip(span, ("acquire", "release")))


class GuessTest(EvidenceTest):
    def doubts(self, exit_code, trace, *options):
        result = self.check_json(exit_code, trace, *CHECK, *options)
        return [doubt["code"] for doubt in result["doubts"] if doubt["fails_strict"]]

    def use(self, files, log_fields=None, noise=""):
        self.write(LOCK, mapping(LOCK_RULES + noise, log_fields), files)


class Nodes(GuessTest):
    IN_TURNS = {"logs/ann.log": holds("ann", (0, 10), (40, 50)), "logs/bob.log": holds("bob", (20, 30), (60, 70))}
    AT_ONCE = {"logs/ann.log": holds("ann", (0, 10), (40, 55)), "logs/bob.log": holds("bob", (20, 30), (50, 70))}

    def test_stamps_order_the_files_of_a_folder(self):
        for log_fields in (None, "<<>>"):
            self.use(self.IN_TURNS, log_fields)
            text = self.check(0, "logs", *CHECK, "--strict")
            self.assertRegex(text, "order: .*time stamps .*2 files\n")
            self.assertNotIn("warning", text)
        basis = self.check_json(0, "logs", *CHECK)["basis"]
        self.assertEqual(basis["order"], {"by": "time_stamps", "files": 2, "stamped_files": 2, "clock_error_ns": 0})
        self.assertEqual(basis["lines"], {"checked": 8, "declared_noise": 0, "others": 0})

    def test_the_witness_of_such_a_pass_holds(self):
        self.use(self.IN_TURNS)
        self.check(0, "logs", *CHECK, "--witness", "w.jsonl")
        self.run_verb(0, "recheck", "w.jsonl")

    def test_a_pass_against_the_stamps_is_a_doubt_with_the_clock_error_that_it_needs(self):
        for log_fields in (None, "<<>>"):
            self.use(self.AT_ONCE, log_fields)
            text = self.check(2, "logs", *CHECK, "--strict")
            self.assertRegex(text, r'clock_error \|-> "0.01".*violates at logs/bob.log:3 \[stamp-order\]')
        self.check(0, "logs", *CHECK, "--strict", "--order", "causal")

    def test_stamps_that_begin_after_many_steps_are_compared(self):
        unstamped = {who: f"INFO op=acquire who={who}\nINFO op=release who={who}\n" * 550 for who in ("ann", "bob")}
        self.use({f"logs/{who}.log": lines + self.AT_ONCE[f"logs/{who}.log"] for who, lines in unstamped.items()})
        self.assertNotEqual(self.doubts(2, "logs", "--strict"), [])

    def test_a_violation_in_every_order_is_reported_in_that_of_the_stamps(self):
        self.use({"logs/ann.log": holds("ann", (0, 10), (40, 50), (60, 70)),
                  "logs/bob.log": f"{stamp(20)} INFO op=release who=bob\n"})
        self.assertRegex(self.check(1, "logs", *CHECK), r"violated at event 3 .*bob.log:1")
        self.assertIn("before event 3, which is refused", self.check(0, "logs", *CHECK, "--at", "3"))

    def test_clock_error_alone_lets_the_stamps_decide(self):
        self.use(self.AT_ONCE, '[clock_error |-> "0.004"]')
        self.check(1, "logs", *CHECK)
        self.use({}, '[clock_error |-> "0.005"]')
        self.assertIn("clock error 5 ms", self.check(0, "logs", *CHECK, "--strict", "--witness", "w.jsonl"))
        self.run_verb(0, "recheck", "w.jsonl")

    def test_clock_error_needs_stamps_on_the_checked_lines(self):
        self.use({**self.IN_TURNS, "logs/cy.log": "starting\n"}, "[clock_error |-> 0]", NOISE)
        self.check(0, "logs", *CHECK)
        self.write({"logs/cy.log": "op=acquire who=cy\n"})
        self.assertIn("no time stamps", self.check(3, "logs", *CHECK))
        self.assertRegex(self.check(3, "logs/cy.log", *CHECK), r"\[log-fields].*`clock_error`.*no time stamp")

    def test_equal_stamps_of_two_files_may_have_any_order(self):
        self.use({"logs/ann.log": holds("ann", (10, 20)), "logs/bob.log": holds("bob", (0, 10), (20, 30))})
        self.assertEqual(self.doubts(0, "logs", "--strict"), [])

    def test_a_coarse_clock_orders_nothing_within_its_tick(self):
        self.use({"logs/ann.log": holds("ann", (100, 200), (3100, 3200)),
                  "logs/bob.log": holds("bob", (900, 2900), form=lambda ms: stamp(ms)[:-4])})
        self.assertEqual(self.doubts(0, "logs", "--strict"), [])

    def test_a_time_of_day_is_compared_with_a_date(self):
        self.use({"logs/ann.log": holds("ann", (0, 5000)),
                  "logs/bob.log": holds("bob", (2000, 7000), form=lambda ms: stamp(ms)[11:])})
        self.assertIn("stamp-order", self.doubts(2, "logs", "--strict"))

    def test_the_field_node_is_compared_with_the_stamps_or_else_the_file(self):
        steps = [("ann", "acquire"), ("bob", "acquire"), ("ann", "release"), ("bob", "release")]
        lines = [{"node": who, "op": op, "who": who} for who, op in steps]
        self.use({"t.jsonl": json_lines(lines)})
        self.assertEqual(self.doubts(2, "t.jsonl", "--strict"), ["file-order"])
        timed = [{"time": f"2026-03-02T10:00:0{i}Z", **line} for i, line in enumerate(lines)]
        self.write({"t.jsonl": json_lines(sorted(timed, key=lambda line: line["node"]))})
        self.assertEqual(self.doubts(2, "t.jsonl", "--strict"), ["stamp-order"])
        self.check(0, "t.jsonl", *CHECK, "--strict", "--order", "causal")


class Clocks(GuessTest):
    """The lines that rules take choose the clock of a log."""

    def use_with_noise(self, files, log_fields=None):
        self.write(LOCK, mapping(LOCK_RULES + NOISE, log_fields, "Lock, Kelpie"), files)

    def test_noise_at_the_beginning_hides_no_overlap(self):
        for noise in ("".join(f"09:00:{i % 60:02} tick\n" for i in range(70)), "starting\n" * 1100):
            for log_fields, exit_code in ((None, 2), ("[clock_error |-> 0]", 1)):
                self.use_with_noise({"logs/ann.log": holds("ann", (0, 5000)),
                                     "logs/bob.log": noise + holds("bob", (2000, 7000))}, log_fields)
                self.assertRegex(self.check(exit_code, "logs", *CHECK, "--strict"), "violate[sd] at")
                self.write({"logs/bob.log": noise + holds("bob", (6000, 7000))})
                self.assertIn("the time stamps of 2 files", self.check(0, "logs", *CHECK, "--strict"))

    def test_the_coarse_clock_of_a_log_without_steps_hides_no_overlap(self):
        self.use_with_noise({**Nodes.AT_ONCE, "logs/access.log": f"{stamp(0)[:-4]} GET /\n"}, "[clock_error |-> 0]")
        self.check(1, "logs", *CHECK)

    def test_a_step_with_another_clock_is_not_given_the_time_of_its_neighbour(self):
        first = holds("bob", *((2 * i, 2 * i + 1) for i in range(40)))
        files = {"logs/ann.log": holds("ann", (1000, 5000)),
                 "logs/bob.log": first + holds("bob", (2000, 3000), form=lambda ms: stamp(ms)[11:])}
        self.use(files)
        self.assertEqual(self.doubts(2, "logs", "--strict")[-1:], ["stamp-order"])
        self.use({}, "[clock_error |-> 0]")
        self.assertRegex(self.check(3, "logs", *CHECK), r"(?s)bob.log:81.*another form")

    def test_the_time_of_a_node_may_decrease_by_the_clock_error_before_its_lines_are_sorted(self):
        fields = r'[node |-> LineFile, clock_error |-> "0.002", time |-> Captures(event.text, "^(\\S+ \\S+)")[1]]'
        for release_ms, exit_code in ((8, 0), (7, 1)):
            files = {"logs/ann.log": holds("ann", (10, release_ms)), "logs/bob.log": holds("bob", (20, 30))}
            self.use_with_noise(files, fields)
            self.check(exit_code, "logs", *CHECK, "--strict")
        self.write({"logs/ann.log": holds("ann", (25, 24))})
        self.check(1, "logs", *CHECK)

    def test_noise_needs_no_time_that_log_fields_can_read(self):
        fields = r'[node |-> LineFile, clock_error |-> 0, time |-> Captures(event.text, "^(\\S+ \\S+)")[1]]'
        self.use_with_noise({**Nodes.IN_TURNS, "logs/cy.log": "09:00:00 tick\n"}, fields)
        self.check(0, "logs", *CHECK, "--strict")
        self.write({"logs/cy.log": "09:00:00 INFO op=acquire who=cy\n"})
        self.assertRegex(self.check(3, "logs", *CHECK), r"(?s)cy.log:1.*ISO 8601")


class Gaps(GuessTest):
    NOTICE = f"{stamp(15)} systemd-journald[1]: Suppressed 2 messages from lock.service\n"
    HELD, TWICE, LATER = holds("ann", (0,)), holds("ann", (0,)) + holds("cy", (5,)), holds("bob", (20, 30))

    def test_a_missing_part_may_explain_only_a_later_line(self):
        for older, newer in (("a.log.2", "a.log"), ("a.log.3", "a.log.1"), ("0.log", "2.log"),
                             ("a_r00001.log", "a_r00003.log")):
            with self.subTest(older):
                self.setUp()
                self.use({"logs/" + older: self.HELD, "logs/" + newer: self.LATER})
                self.assertRegex(self.check(2, "logs", *CHECK), rf"logs/{older}: .*\[missing-part\]")
                self.check(1, "logs", *CHECK, "--accept-doubt", "missing-part")
                self.write({"logs/" + older: self.TWICE})
                self.assertIn(f"({older}:2)", self.check(1, "logs", *CHECK))

    def test_a_violation_some_parts_before_the_gap_stands(self):
        for first, second in (self.TWICE, holds("ann", (6, 7))), self.TWICE.splitlines(True):
            self.use({"logs/a.log.4": first, "logs/a.log.3": second, "logs/a.log.2": holds("ann", (8, 9)),
                      "logs/a.log": self.LATER})
            self.assertIn("[missing-part]", self.check(1, "logs", *CHECK))

    def test_a_gap_in_the_log_of_another_node_counts(self):
        self.use({"logs/ann.log.2": self.HELD, "logs/ann.log": holds("ann", (40, 50)), "logs/bob.log": self.LATER},
                 "[clock_error |-> 0]")
        self.assertRegex(self.check(2, "logs", *CHECK), r"logs/ann.log.2: .*\[missing-part\]")

    def test_suppressed_lines_may_explain_only_a_later_line(self):
        for exit_code, begin in (2, self.HELD), (1, self.TWICE):
            log = begin + self.NOTICE + self.LATER
            self.use({"a.log": log}, "<<>>", 'OtherLines == "ignored"')
            self.assertEqual("resolve lost-lines, or" in self.check(exit_code, "a.log", *CHECK), exit_code == 2)
            self.check(exit_code, "-", *CHECK, input=log)
            self.check(exit_code, "a.log", *CHECK, "--follow")
            self.check(1, "a.log", *CHECK, "--accept-doubt", "lost-lines")


class Processes(GuessTest):
    @staticmethod
    def shared(*lines):
        return {"t.jsonl": json_lines([{"time": 1772445600000 + ms, "pid": pid, "op": op, "who": who}
                                       for ms, pid, op, who in lines])}

    TIE = ((0, 7, "acquire", "ann"), (5, 8, "acquire", "bob"), (5, 7, "release", "ann"), (9, 8, "release", "bob"))

    def test_lines_of_two_processes_in_one_millisecond_are_no_violation(self):
        for log_fields in (None, "[clock_error |-> 0]"):
            self.use(self.shared(*self.TIE), log_fields)
            self.assertRegex(self.check(2, "t.jsonl", *CHECK), r"event.pid in LogFields the log conforms \[shared-log")
        self.check(1, "t.jsonl", *CHECK, "--order", "file")
        self.use({}, "[node |-> event.pid, clock_error |-> 0]")
        self.check(0, "t.jsonl", *CHECK, "--strict")

    def test_one_process_or_different_stamps_are_a_violation(self):
        self.use(self.shared(*((ms, 7, op, who) for ms, _, op, who in self.TIE)))
        self.assertEqual(self.doubts(1, "t.jsonl"), [])
        self.use(self.shared(*((ms + i, pid, op, who) for i, (ms, pid, op, who) in enumerate(self.TIE))))
        self.assertEqual(self.doubts(1, "t.jsonl"), [])


class Pipes(GuessTest):
    def piped(self, lines, *options):
        self.use({})
        temporary = self.folder / "temporary"
        temporary.mkdir(exist_ok=True)
        done = run_verb(self.folder, "check", "-", *CHECK, *options, input=lines,
                        env={**os.environ, "TMPDIR": str(temporary)})
        self.assertEqual(list(temporary.iterdir()), [])
        return done.returncode, done.stdout + done.stderr

    def test_joined_logs_on_a_pipe_get_the_result_of_a_file(self):
        exit_code, text = self.piped(holds("ann", (0, 2)) + holds("bob", (1, 3)), "--strict")
        self.assertEqual(exit_code, 2)
        self.assertIn("violates at <stdin>:3 [time-goes-back]", text)
        self.assertEqual(self.piped(holds("ann", (0, 10), (40000, 50000)) + holds("bob", (20, 30)), "--strict")[0], 0)

    def test_joined_logs_on_a_pipe_that_cannot_be_copied_are_a_doubt(self):
        self.use({})
        text = self.check(2, "-", *CHECK, "--strict", input=holds("ann", (0, 2)) + holds("bob", (1, 3)),
                          env={**os.environ, "TMPDIR": str(self.folder / "absent")})
        self.assertIn("[time-goes-back]", text)

    def test_a_line_that_was_written_late_is_no_violation(self):
        ann, bob = holds("ann", (0, 1)).splitlines(True), holds("bob", (2, 3)).splitlines(True)
        exit_code, text = self.piped(ann[0] + bob[0] + ann[1] + bob[1])
        self.assertEqual(exit_code, 2)
        self.assertIn("the log conforms [time-goes-back]", text)


class LateLines(GuessTest):
    def test_joined_logs_that_conform_in_both_orders_pass(self):
        self.use({"t.log": holds("ann", (0, 10), (40000, 50000)) + holds("bob", (20, 30))})
        self.assertEqual(self.doubts(0, "t.log", "--strict"), [])

    def test_joined_logs_that_overlap_are_a_doubt_however_short_they_are(self):
        for prefix in ("", "a.log:", "logs/a.log:12:"):
            lines = (holds("ann", (0, 2)) + holds("bob", (1, 3))).splitlines(keepends=True)
            self.use({"t.log": "".join(prefix + line for line in lines)})
            self.assertIn("violates at t.log:3 [time-goes-back]", self.check(2, "t.log", *CHECK, "--strict"))
        self.use({}, "[clock_error |-> 0]")
        self.check(1, "t.log", *CHECK)

    def test_a_line_that_was_written_late_is_no_violation(self):
        ann, bob = holds("ann", (0, 1)).splitlines(True), holds("bob", (2, 3)).splitlines(True)
        self.use({"t.log": ann[0] + bob[0] + ann[1] + bob[1]})
        self.assertIn("the log conforms [time-goes-back]", self.check(2, "t.log", *CHECK))
        self.use({}, "[clock_error |-> 0]")
        self.check(0, "t.log", *CHECK, "--strict")

    def test_equal_stamps_of_joined_logs_may_have_any_order(self):
        self.use({"t.log": holds("ann", (10, 20)) + holds("bob", (0, 10), (20, 30))})
        self.assertEqual(self.doubts(0, "t.log", "--strict"), [])

    def test_late_noise_changes_no_verdict(self):
        noise = "".join(f"{stamp(ms)} progress\n" for ms in range(40))
        rules = mapping(log_fields=None)["M.tla"].replace("====", NOISE + "====")
        self.write(LOCK, {"M.tla": rules, "t.log": holds("ann", (9000, 9500)) + noise + holds("bob", (9600, 9700))})
        self.assertEqual(self.doubts(0, "t.log", "--strict"), [])
        self.write({"t.log": holds("ann", (9000,)) + noise + holds("bob", (9600, 9700))})
        self.assertEqual(self.doubts(1, "t.log"), [])


class Files(GuessTest):
    def test_a_copied_line_is_no_violation(self):
        lines = holds("ann", (0, 10), (20, 30))
        self.use({"logs/combined.log": lines, "logs/error.log": lines.splitlines(True)[1]})
        self.assertRegex(self.check(2, "logs", *CHECK), r"error.log: .* conforms \[copied-lines]")

    def test_copied_noise_is_no_doubt(self):
        noise = f"{stamp(15)} ERROR timeout\n"
        rules = mapping(log_fields=None)["M.tla"].replace("====", NOISE + "====")
        self.write(LOCK, {"M.tla": rules, "logs/error.log": noise,
                          "logs/combined.log": holds("ann", (0, 10)) + noise + holds("ann", (20, 30))})
        self.assertEqual(self.doubts(0, "logs", "--strict"), [])

    def test_older_parts_beside_a_named_file_count_only_if_they_change_the_verdict(self):
        self.use({"app.log": holds("ann", (20, 30)), "app.log.1": holds("bob", (0, 10))})
        self.assertEqual(self.doubts(0, "app.log", "--strict"), [])
        self.write({"app.log.1": holds("bob", (0,)) + holds("cy", (5, 10))})
        self.assertIn("violates at app.log.1:2 [missing-part]", self.check(2, "app.log", *CHECK, "--strict"))
        older, newer = holds("ann", (20, 30)).splitlines(True)
        self.write({"app.log.1": older, "app.log": newer})
        self.assertEqual(self.doubts(2, "app.log"), ["missing-part"])

    def test_the_check_with_older_parts_takes_its_constants_from_all_of_them(self):
        spec = LOCK["Lock.tla"].replace('{"ann", "bob", "cy"}', "Who").replace("VARIABLE", "CONSTANT Who\nVARIABLE")
        seen = "Seen == {LogLines[i].who : i \\in DOMAIN LogLines}\n"
        acquire, release = holds("ann", (20, 30)).splitlines(True)
        for parts in {"app.log.1": acquire}, {"app.log.2": holds("cy", (0, 10)), "app.log.1": acquire}:
            self.write(LOCK, {"Lock.tla": spec, "Lock.cfg": LOCK["Lock.cfg"] + "CONSTANT Who = {}\n"}, parts,
                       {"M.cfg": "CONSTANT Who <- Seen\n", "app.log": release + holds("bob", (40, 50))},
                       mapping(seen + LOCK_RULES, extends="Lock, Kelpie"))
            self.assertIn("the log conforms [missing-part]", self.check(2, "app.log", "--map", "M.tla"))

    def test_follow_does_not_blame_a_log_for_a_part_that_it_has_not_read(self):
        older, newer = holds("ann", (20, 30)).splitlines(True)
        self.use({"app.log.1": older, "app.log": newer}, "<<>>")
        self.assertRegex(self.check(2, "app.log", *CHECK, "--follow"), r"app.log.1: .*\[missing-part\]")

    def test_a_trace_with_a_header_is_not_blamed_for_a_part_that_was_not_read(self):
        lines = '{"header": {}}\n{"action": "%s", "args": ["ann"]}\n{"kind": "end"}\n'
        for exit_code, other in ((2, "a.jsonl.1"), (2, "a.jsonl.2.gz"), (2, "a.jsonl-20260131"), (1, "b.jsonl.1")):
            self.setUp()
            self.write(LOCK, {f"run/{other}": lines % "Acquire", "run/a.jsonl": lines % "Release"})
            for trace in ["run"], ["run/a.jsonl"], ["run", "--follow"], ["run/a.jsonl", "--follow"]:
                report = self.check(exit_code, *trace, "--spec", "Lock.tla", "--accept-doubt", "unread-file")
                self.assertEqual("[missing-part]" in report, exit_code == 2, report)
                self.assertNotIn("another order", report)

    def test_a_trace_without_a_mapping_is_not_blamed_for_a_part_that_was_not_read(self):
        line = '{"action": "%s", "args": ["ann"]}\n'
        self.write(LOCK, {"run/a.jsonl.1": line % "Acquire", "run/a.jsonl": line % "Release"})
        self.assertIn("[missing-part]", self.check(2, "run/a.jsonl", "--spec", "Lock.tla"))

    def test_follow_names_what_it_cannot_read(self):
        self.use({"logs/app.log": holds("ann", (0,)) + holds("bob", (1,))}, "[clock_error |-> 0]")
        self.assertIn("without --follow", self.check(3, "logs", *CHECK, "--follow", "--checkpoint", "state"))
        self.assertIn("--order file", self.check(3, "logs/app.log", *CHECK, "--follow", "--checkpoint", "state"))
        self.check(1, "logs/app.log", *CHECK, "--follow", "--order", "file")

    def test_the_files_of_one_run_as_separate_traces_get_a_hint(self):
        self.use({f"logs/{who}.log": f"op=release who={who}\n" for who in ("ann", "bob")})
        self.assertIn("name their folder", self.check(1, "logs/ann.log", "logs/bob.log", *CHECK))
        self.assertNotIn("name their folder", self.check(1, "logs/ann.log", *CHECK))

    def test_an_empty_part_changes_nothing(self):
        self.use({"logs/app.1.log": holds("ann", (0, 10)), "logs/app.2.log": holds("bob", (20, 30)),
                  "logs/app.3.log": ""})
        self.assertEqual(self.doubts(0, "logs", "--strict"), [])

    def test_a_dated_log_may_have_numbered_parts_that_are_newer(self):
        name = "logs/app-2026-03-02.log"
        first, second = holds("ann", (0, 10)).splitlines(True)
        self.use({name: first, name + ".1": second, name + ".2": holds("bob", (20, 30))})
        self.assertEqual(self.doubts(0, "logs", "--strict"), [])
        self.write({name: first + first})
        self.check(1, "logs", *CHECK)


class Sets(GuessTest):
    VOTE = """---- MODULE Vote ----
EXTENDS Integers, FiniteSets
CONSTANT Server
VARIABLES votes, is_led
Init == votes = {} /\\ is_led = FALSE
Grant(s) == votes' = votes \\cup {s} /\\ UNCHANGED is_led
Lead == 2 * Cardinality(votes) > Cardinality(Server) /\\ is_led' = TRUE /\\ UNCHANGED votes
Next == Lead \\/ \\E s \\in Server : Grant(s)
====
"""
    RULES = """Mapping == (event.op = "grant" /\\ Grant(event.s)) \\/ (event.op = "lead" /\\ Lead)
Seen == {LogLines[i].s : i \\in {j \\in DOMAIN LogLines : "s" \\in DOMAIN LogLines[j]}}"""

    def test_a_quorum_is_counted_in_a_set_of_the_model_s_size(self):
        self.write(mapping(self.RULES, extends="Vote, Kelpie"),
                   {"Vote.tla": self.VOTE, "Vote.cfg": "INIT Init\nNEXT Next\nCONSTANT Server = {s1, s2, s3}\n",
                    "M.cfg": "INIT Init\nNEXT Next\nCONSTANT Server <- Seen\n",
                    "one.log": "op=grant s=x\nop=lead\n", "two.log": "op=grant s=x\nop=grant s=y\nop=lead\n"})
        self.assertRegex(self.check(0, "two.log", *CHECK, "--strict"), "the log: Server .*2 elements")
        self.assertIn("violates at one.log:2 [smaller-set]", self.check(2, "one.log", *CHECK, "--strict"))
        self.check(0, "one.log", *CHECK, "--strict", "--constant", 'Server={"x"}')


class Traces(EvidenceTest):
    SPEC = ("--spec", "Lock.tla")

    @staticmethod
    def trace(events, **header):
        return json_lines([{"header": {"format": "kelpie.trace/1", **header}}, *events])

    @staticmethod
    def step(who, action, **fields):
        return {"node": who, "action": action, "args": [who], **fields}

    def test_a_history_whose_clients_nothing_orders_is_compared_with_its_file(self):
        calls = [("ann", "Acquire"), ("bob", "Acquire"), ("ann", "Release"), ("bob", "Release")]
        events = [event for i, (who, action) in enumerate(calls) for event in (
            self.step(who, action, kind="call", operation=str(i)),
            {"node": who, "kind": "return", "operation": str(i)})]
        self.write(LOCK, {"t.jsonl": self.trace(events)})
        self.assertIn("[file-order]", self.check(2, "t.jsonl", *self.SPEC, "--strict"))
        self.check(1, "t.jsonl", *self.SPEC, "--order", "file")

    def test_an_event_without_a_time_among_timed_ones_is_a_doubt(self):
        events = [self.step("ann", "Acquire", hybrid_ns=10), self.step("ann", "Release", hybrid_ns=20),
                  self.step("bob", "Acquire")]
        self.write(LOCK, {"t.jsonl": self.trace(events, clock_error_ns=1)})
        self.assertRegex(self.check(2, "t.jsonl", *self.SPEC, "--strict"), r"t.jsonl:4: .*\[untimed-node\]")

    def test_recheck_holds_a_witness_to_the_clocks(self):
        def run(release_ns):
            return self.trace([self.step("bob", "Acquire", hybrid_ns=0), self.step("ann", "Acquire", hybrid_ns=10),
                               self.step("bob", "Release", hybrid_ns=release_ns)], clock_error_ns=5)
        self.write(LOCK, {"good.jsonl": run(15), "bad.jsonl": run(16)})
        self.check(0, "good.jsonl", *self.SPEC, "--witness", "w.jsonl")
        self.run_verb(0, "recheck", "w.jsonl")
        self.assertIn("clock error", self.run_verb(1, "recheck", "w.jsonl", "--trace", "bad.jsonl"))

    def test_damage_that_may_hide_a_concurrent_event_is_bad_input_at_any_distance(self):
        filler = json_lines([self.step("ann", "Acquire"), self.step("ann", "Release")]) * 10_000
        self.write(LOCK, {"t.jsonl": json.dumps(self.step("ann", "Release")) + "\n" + filler + '{"node": "a\n' +
                          json_lines([{**self.step("bob", "Acquire"), "args": ["ann"]}])})
        self.check(3, "t.jsonl", *self.SPEC)

    def test_seq_of_log_fields_may_be_a_string_of_digits(self):
        lines = [{"n": "9", "op": "acquire", "who": "ann"}, {"n": "10", "op": "release", "who": "ann"}]
        self.write(LOCK, mapping(log_fields="[seq |-> event.n]"), {"t.jsonl": json_lines(lines)})
        self.check(0, "t.jsonl", *CHECK)
        self.write({"t.jsonl": json_lines(reversed(lines))})
        self.check(3, "t.jsonl", *CHECK)


if __name__ == "__main__":
    unittest.main()
