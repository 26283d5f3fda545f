"""Each line that a doubt about order or time prints settles it, and gives the verdict of what the line declares."""

import re
import shlex
import unittest

from doubts import guesses_test
from doubts.doubted_violations_test import BY_KEY, log
from evidence_fixture import LOCK, LOCK_RULES, EvidenceTest, json_lines, mapping

CHECK = ("--map", "M.tla")


def records(*steps: tuple[str, str], **more: list[object]) -> str:
    return json_lines({"op": op, "who": who, **{name: values[i] for name, values in more.items()}}
                      for i, (op, who) in enumerate(steps))


IN_TURNS = (("acquire", "ann"), ("release", "ann"), ("acquire", "bob"), ("release", "bob"))
AT_ONCE = (("acquire", "ann"), ("acquire", "bob"), ("release", "ann"), ("release", "bob"))


class PastedRemedies(EvidenceTest):
    def expect(self, code: str, files: dict[str, str], *exit_codes: int, log_fields: str | None = None,
               rules: str = LOCK_RULES, extends: str = "Lock") -> list[str]:
        """With no flags the run is in that doubt. With each printed line it has that exit code, and no doubt."""
        self.setUp()
        self.write(LOCK, mapping(rules, log_fields, extends), {f"run/{name}": text for name, text in files.items()})
        trace = "run" if len(files) > 1 else f"run/{min(files)}"
        text = self.check(2, trace, *CHECK)
        hint = next(one["hint"] for one in self.check_json(2, trace, *CHECK)["doubts"] if one["code"] == code)
        lines = re.findall(r"(?m)^LogFields == (.*)$", hint)
        self.assertEqual(len(lines), len(exit_codes), text)
        modules = re.search(r"let the mapping extend (.*), and ", hint)
        for line, exit_code in zip(lines, exit_codes):
            self.assertIn(f"LogFields == {line}\n", text)
            self.write(mapping(rules, line, f"{extends}, {modules[1]}" if modules else extends))
            with self.subTest(line):
                doubts = self.check_json(exit_code, trace, *CHECK)["doubts"]
                self.assertEqual([one["code"] for one in doubts if one["class"] == "doubt"], [])
        return lines

    def test_logs_that_were_joined(self) -> None:
        joined = {"a.log": log("0+ann", "2-ann", "1+bob", "3-bob")}
        for entities in "", BY_KEY:
            for extends in "Lock", "Lock, Kelpie":
                self.expect("time-goes-back", joined, 1, 0, rules=LOCK_RULES + entities, extends=extends)
        self.expect("time-goes-back", {"a.log": log("0+ann", "2+bob", "1-ann", "3-bob")}, 0, 1)

    def test_a_clock_that_was_set_back(self) -> None:
        before, after = log("2+ann", "31-ann", "40+bob"), log("10-bob", "11+cy", "12-cy")
        for files in {"a.log": before + after}, {"a.log.1": before + after, "a.log": log("50+ann", "51-ann")}:
            self.expect("time-goes-back", files, 1, 0, extends="Lock, Kelpie")
            self.expect("time-goes-back", files, 1, 0, log_fields='[order |-> "file"]')

    def test_the_newest_line_first(self) -> None:
        self.expect("runs-backwards", {"a.log": log("3-bob", "2+bob", "1-ann", "0+ann")}, 0)
        self.expect("runs-backwards", {"a.log": log("3+bob", "2-bob", "1+ann", "0-ann")}, 1)

    def test_logs_whose_stamps_show_a_violation(self) -> None:
        self.expect("stamp-order", {"a.log": log("0+ann", "20-ann"), "b.log": log("10+bob", "30-bob")}, 1, 0)
        at_once = {name[5:]: text for name, text in guesses_test.Nodes.AT_ONCE.items()}
        lines = self.expect("stamp-order", at_once, 1, 0, 0)
        self.assertIn("[clock_error |-> 0]", lines[0])
        self.assertIn('[clock_error |-> "0.01"]', lines[1])

    def test_the_line_keeps_the_keys_and_the_reserved_fields_that_were_in_use(self) -> None:
        ordered = ["ann", "ann", "bob", "bob"]
        stamps = [f"2026-03-02T10:00:{second}Z" for second in (10, 30, 20, 40)]
        self.expect("file-order", {"a.jsonl": records(*AT_ONCE, node=["ann", "bob"] * 2)}, 1, 0)
        self.expect("stamp-order", {"a.jsonl": records(*IN_TURNS, node=ordered, ts=stamps)}, 1, 0)
        files = {"a.jsonl": records(*IN_TURNS[:2], at=[10, 30]), "b.jsonl": records(*IN_TURNS[2:], at=[20, 40])}
        lines = self.expect("stamp-order", files, 1, 0, log_fields="[time |-> event.at]")
        self.assertIn("[time |-> event.at, clock_error |-> 0]", lines[0])

    def test_no_line_is_offered_that_would_hide_the_arguments_from_the_rules(self) -> None:
        lines = ({"node": who, "args": {"op": op, "who": who}} for op, who in AT_ONCE)
        self.write(LOCK, mapping(log_fields=None), {"a.jsonl": json_lines(lines)})
        [doubt] = self.check_json(2, "a.jsonl", *CHECK)["doubts"]
        self.assertEqual(doubt["code"], "file-order")
        self.assertNotIn("LogFields", doubt["hint"])
        orders = re.findall(r"--order (\w+)", doubt["hint"])
        for order, exit_code in zip(orders, (1, 0), strict=True):
            self.check(exit_code, "a.jsonl", *CHECK, "--order", order)

    def test_vector_clocks_need_no_remedy_although_they_name_no_other_node(self) -> None:
        clocks = [{"ann": 1}, {"bob": 1}, {"ann": 2}, {"bob": 2}]
        self.write(LOCK, mapping(log_fields=None),
                   {"a.jsonl": records(*AT_ONCE, node=["ann", "bob"] * 2, vclock=clocks)})
        self.assertEqual(self.check_json(0, "a.jsonl", *CHECK)["doubts"], [])

    def test_stamps_with_an_exponent_need_no_remedy(self) -> None:
        self.write(LOCK, mapping(log_fields=None))
        for stamps in (("1.7e+09", "1700000001", "1.7000000015E9", "1.700000003e+09"),
                       ("1700000000", "1700000001", "1700000001.5", "1700000003")):
            lines = [f"ts={ts} op={op} who={who}\n" for ts, (op, who) in zip(stamps, IN_TURNS)]
            self.write({"run/a.log": "".join(lines[::3]), "run/b.log": "".join(lines[1:3])})
            self.assertEqual(self.check_json(0, "run", *CHECK)["doubts"], [])

    def test_the_end_of_a_followed_pipe(self) -> None:
        self.write({"Lock.tla": LOCK["Lock.tla"].replace("====", 'Freed == []<>(holder = "nobody")\n===='),
                    "Lock.cfg": LOCK["Lock.cfg"] + "PROPERTY Freed\n"})
        for entities in "", BY_KEY:
            self.write(mapping(LOCK_RULES + entities))
            doubts = self.check_json(2, "-", *CHECK, "--follow", input=log("0+ann"))["doubts"]
            hint = next(one["hint"] for one in doubts if one["code"] == "open-obligation")
            self.assertEqual(re.findall(r"--follow|--assume-end", hint), ["--follow", "--assume-end"])
            self.check(1, "-", *CHECK, "--assume-end", input=log("0+ann"))

    def test_processes_that_share_a_log(self) -> None:
        self.expect("shared-log", guesses_test.Processes.shared(*guesses_test.Processes.TIE), 0, 1)

    def test_files_without_stamps(self) -> None:
        self.expect("guessed-nodes", {"a.jsonl": records(*IN_TURNS[:2]), "b.jsonl": records(*IN_TURNS[2:])}, 0)
        self.expect("parts-as-nodes", {"a-1.jsonl": records(*IN_TURNS[:2]), "a.jsonl": records(*IN_TURNS[2:])}, 0)

    def test_a_file_that_looks_like_a_copy(self) -> None:
        lines = log("0+ann", "1-ann", "2+ann", "3-ann")
        self.expect("copied-lines", {"all.log": lines, "error.log": lines.splitlines(True)[1]}, 1)

    def test_reserved_names(self) -> None:
        self.expect("own-field", {"a.jsonl": records(*IN_TURNS, kind=["lock"] * 4, node=["a", "a", "b", "b"])}, 0)
        self.expect("withheld-line", {"a.jsonl": records(*AT_ONCE[:3], kind=["step", "mark", "step"])}, 1,
                    rules=LOCK_RULES + 'OtherLines == "ignored"')

    def test_a_log_without_a_zone(self) -> None:
        local = "2026-03-02 11:00:02.000 INFO op=acquire who=bob\n2026-03-02 11:00:03.000 INFO op=release who=bob\n"
        for exit_code, files in ((1, {"a.log": log("0+ann", "5-ann"), "b.log": local}),
                                 (0, {"a.log": log("0+ann", "1-ann", "3-bob"), "b.log": local.splitlines(True)[0]})):
            self.expect("missing-zone", files, exit_code, log_fields="[clock_error |-> 0]")

    def test_a_date_whose_day_may_be_its_month(self) -> None:
        text = "02/03/2026 10:00:00 op=release who=ann\n03/02/2026 10:00:00 op=acquire who=ann\n"
        self.expect("guessed-date", {"a.log": text}, 1, 0, log_fields="[clock_error |-> 0]")

    def test_two_fields_that_may_be_the_time(self) -> None:
        rules = LOCK_RULES.replace("Release(event.who)", 'Release(IF LineTime % 60 < 30 THEN event.who ELSE "cy")')
        times = {name: [f"2026-03-02T10:00:{second}Z" for second in seconds]
                 for name, seconds in {"created_at": (10, 20), "updated_at": (10, 40)}.items()}
        self.expect("guessed-time", {"a.jsonl": records(*IN_TURNS[:2], **times)}, 0, 1, rules=rules,
                    extends="Lock, Kelpie, Integers")

    def test_a_set_that_the_log_makes_smaller(self) -> None:
        self.write(mapping(guesses_test.Sets.RULES, extends="Vote, Kelpie"),
                   {"Vote.tla": guesses_test.Sets.VOTE, "M.cfg": "CONSTANT Server <- Seen\n",
                    "Vote.cfg": 'INIT Init\nNEXT Next\nCONSTANT Server = {"a", "b", "c"}\n',
                    "a.log": "op=grant s=b\nop=lead\n"})
        option = re.search(r"--constant '.*'", self.check(2, "a.log", *CHECK))[0]
        self.check(1, "a.log", *CHECK, *shlex.split(option))


if __name__ == "__main__":
    unittest.main()
