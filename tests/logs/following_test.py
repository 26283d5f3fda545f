"""`check --follow` across rotations, at signals, and where the end of a run is not known."""

import contextlib
import gzip
import json
import os
import shutil
import signal
import subprocess
import time
import unittest
from pathlib import Path

from evidence_fixture import BIN, EvidenceTest, json_lines, mapping

COUNT = {
    "Count.tla": """---- MODULE Count ----
EXTENDS Integers
VARIABLE x
Init == x = 0
Up(n) == n = x + 1 /\\ x' = n
Next == \\E n \\in 1..99 : Up(n)
====
""",
    "Count.cfg": "INIT Init\nNEXT Next\n",
}
END = '{"kind": "end"}\n'


def ups(*numbers, **fields):
    return json_lines({"action": "Up", "args": [number], **fields} for number in numbers)


def header(**fields):
    return json_lines([{"header": fields}])


def end_of(node):
    return json_lines([{"kind": "end", "node": node}])


class FollowingTest(EvidenceTest):
    def start(self, files, trace="log.jsonl", options=("--spec", "Count.tla"), **pipes):
        self.write(COUNT, files)
        self.checker = subprocess.Popen([BIN / "kelpie-checker", "check", trace, "--follow", "--json", *options],
                                        cwd=self.folder, stdout=subprocess.PIPE, text=True, **pipes)
        self.addCleanup(self.checker.communicate)
        self.addCleanup(self.checker.kill)
        self.await_idle()

    def await_idle(self):
        """Returns when the checker has paused several times at the end of its input, or has ended."""
        process, pauses = Path(f"/proc/{self.checker.pid}"), 0
        deadline = time.monotonic() + 120
        while pauses < 4 and self.checker.poll() is None:
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.03)
            with contextlib.suppress(OSError):
                states = [(task / "stat").read_text().rsplit(") ", 1)[1][0] for task in (process / "task").iterdir()]
                pauses = pauses + 1 if set(states) == {"S"} else 0

    @contextlib.contextmanager
    def unseen(self):
        """The checker sees only the result of the block."""
        self.checker.send_signal(signal.SIGSTOP)
        os.waitpid(self.checker.pid, os.WUNTRACED)
        yield
        self.checker.send_signal(signal.SIGCONT)
        self.await_idle()

    def append(self, name, text):
        with (self.folder / name).open("a") as file:
            file.write(text)

    def result(self, exit_code):
        output = self.checker.stdout.read() if self.checker.wait(120) is not None else ""
        self.assertEqual(self.checker.returncode, exit_code, output)
        return json.loads(output)["checks"][0]

    def stop(self, exit_code):
        self.await_idle()
        self.assertIsNone(self.checker.poll(), "it has not waited")
        self.checker.terminate()
        return self.result(exit_code)


class Rotation(FollowingTest):
    def rotate(self, way, name="log.jsonl", old_name=None):
        log, old = self.folder / name, self.folder / (old_name or f"{name}.1")
        for suffix in ("", ".gz"):
            with contextlib.suppress(FileNotFoundError):
                (self.folder / f"{name}.1{suffix}").rename(self.folder / f"{name}.2{suffix}")
        if "copy" in way:
            shutil.copy(log, old)
            log.write_bytes(bytes(log.stat().st_size if "hole" in way else 0))
        else:
            log.rename(old)
        if "gzip" in way:
            Path(f"{old}.gz").write_bytes(gzip.compress(old.read_bytes()))
            old.unlink()

    def test_no_line_is_lost_or_repeated(self):
        for way in ("rename", "copy", "rename gzip", "copy gzip", "copy hole"):
            for rotation_count in (1, 2):
                with self.subTest(way=way, rotation_count=rotation_count):
                    self.setUp()
                    self.start({"log.jsonl": ups(1, 2)})
                    with self.unseen():
                        self.append("log.jsonl", ups(3))
                        for lines in (ups(4, 5), ups(6, 7, 8, 9))[:rotation_count] if "hole" not in way else [ups(4)]:
                            self.rotate(way)
                            self.append("log.jsonl", lines)
                    self.append("log.jsonl", END)
                    count = 4 if "hole" in way else (5, 9)[rotation_count - 1]
                    self.assertEqual(self.result(0)["events"], count)

    def test_a_violation_has_the_line_and_the_text_of_its_part(self):
        self.write(mapping('Mapping == event.op = "up" /\\ Up(event.n)', None, "Count"))
        self.start({"log.jsonl": json_lines({"op": "up", "n": n} for n in (1, 2, 3))}, options=("--map", "M.tla"))
        self.rotate("copy", old_name="log.old")
        self.append("log.jsonl", json_lines({"op": "up", "n": n} for n in (4, 7)))
        result = self.result(1)
        self.assertEqual((result["failed_at"], result["event"]["line"]), (5, 2))
        self.assertEqual(result["line_text"], '{"op": "up", "n": 7}')

    def test_the_writer_keeps_the_renamed_file_for_a_while(self):
        self.start({"log.jsonl": ups(1)})
        self.rotate("rename")
        self.append("log.jsonl", "")
        self.await_idle()
        self.append("log.jsonl.1", ups(2))
        self.append("log.jsonl", ups(3))
        self.await_idle()
        self.assertIsNone(self.checker.poll())
        self.append("log.jsonl.1", ups(4))
        self.assert_wording(self.result(3)["text"], "error[cannot-read]")

    def test_a_longer_copy_in_its_place_is_the_same_log(self):
        self.start({"log.jsonl": ups(1), "next": ups(1, 2) + END})
        (self.folder / "next").replace(self.folder / "log.jsonl")
        self.assertEqual(self.result(0)["events"], 2)

    def test_a_truncation_without_a_copy_is_an_error(self):
        for lines in (ups(3), ups(3, 4, 5)):
            self.start({"log.jsonl": ups(1, 2)})
            with self.unseen():
                self.write({"log.jsonl": lines})
            self.assert_wording(self.result(3)["text"], "error[cannot-read]")

    def test_the_search_over_orders_reads_the_rotated_parts_of_a_folder(self):
        for old_name in ("run/a.jsonl.1", "run/a.1.jsonl"):
            self.setUp()
            self.start({f"run/{node}.jsonl": header(node=node, nodes=["a", "b"]) + lines
                        for node, lines in (("a", ups(1)), ("b", ups(2)))}, "run", ("--spec", "Count.tla", "--strict"))
            self.rotate("rename", "run/a.jsonl", old_name)
            self.append("run/a.jsonl", ups(3) + END)
            self.append("run/b.jsonl", END)
            result = self.result(0)
            self.assertEqual((result["events"], result["doubts"]), (3, []))


class Stopping(FollowingTest):
    def test_a_repeated_signal_is_one_request(self):
        self.start({"log.jsonl": ups(1, 2)})
        deadline = time.monotonic() + 0.3
        while self.checker.poll() is None and time.monotonic() < deadline:
            self.checker.terminate()
        self.assertEqual(self.result(0)["events"], 2)

    def test_a_signal_ends_the_waiting_for_a_pipe(self):
        reader, writer = os.pipe()
        self.addCleanup(os.close, writer)
        os.write(writer, ups(1, 2).encode())
        self.start({}, "-", stdin=reader)
        os.close(reader)
        self.assertEqual(self.stop(0)["events"], 2)

    def test_no_event_is_blamed_that_a_lagging_node_may_explain(self):
        after = {"causes": [["a", 0, 1]]}
        for lines_of_a, lines_of_b, exit_code in ((ups(2), "", 2), (ups(3), ups(1), 2), (ups(3) + END, ups(1), 2),
                                                  (ups(3), ups(1) + END, 1),
                                                  (ups(3), ups(1) + json_lines([{"kind": "mark", **after}]), 1)):
            with self.subTest(a=lines_of_a, b=lines_of_b):
                self.start({f"run/{node}.jsonl": header(node=node, nodes=["a", "b"]) + lines
                            for node, lines in (("a", lines_of_a), ("b", lines_of_b))}, "run")
                self.checker.terminate()
                summary = self.result(exit_code)["summary"]
                self.assertIn("not proved at event" if exit_code == 2 else "violated", summary)

    def test_a_file_without_a_list_of_nodes_goes_on_after_an_end(self):
        for number, ending, exit_code in ((2, end_of("b"), 0), (5, end_of("b"), 1)):
            self.start({"log.jsonl": ups(1, node="a") + end_of("a")})
            self.append("log.jsonl", ups(number, node="b") + ending)
            self.assertEqual(self.stop(exit_code)["failed_at"], 3 if exit_code else None)

    def test_the_end_of_a_folder_without_a_list_of_nodes_is_a_doubt(self):
        for nodes, exit_code, codes in (([], 2, ["unknown-end"]), (["a"], 0, [])):
            self.start({"run/a.jsonl": header(node="a", nodes=nodes) + ups(1) + END}, "run",
                       ("--spec", "Count.tla", "--strict"))
            self.assertEqual([doubt["code"] for doubt in self.result(exit_code)["doubts"]], codes)

    def test_an_end_that_only_the_search_over_orders_reads(self):
        self.start({f"run/{node}.jsonl": header(node=node, nodes=["a", "b"]) + lines + END
                    for node, lines in (("a", ups(2, 4)), ("b", ups(1, 3)))}, "run",
                   ("--spec", "Count.tla", "--require-end"))
        self.result(0)


class LogsOfFolder(FollowingTest):
    TIME = 'time |-> Captures(event.text, "^(\\\\S+)")[1], clock_error |-> "0.01"'
    FIELDS = (f"[{TIME}]", f"[node |-> LineFile, {TIME}]")

    def follow(self, files, log_fields):
        shutil.rmtree(self.folder / "run", ignore_errors=True)
        self.write(mapping('Mapping == event.op = "up" /\\ Up(event.n)', log_fields, "Count, Kelpie"))
        self.start({f"run/{name}": text for name, text in files.items()}, "run", ("--map", "M.tla"))

    @staticmethod
    def log(*steps):
        """Each step is its millisecond and its number."""
        return "".join(f"2030-01-01T10:00:00.{ms:03}Z INFO op=up n={number}\n" for ms, number in steps)

    def test_a_silent_log_may_still_explain_a_line(self):
        for fields in self.FIELDS:
            for late_lines, exit_code in (("", 2), (self.log((205, 2)), 0)):
                with self.subTest(fields=fields, exit_code=exit_code):
                    self.follow({"a.log": "", "b.log": ""}, fields)
                    self.append("run/a.log", self.log((100, 1), (200, 3), (300, 4), (400, 5)))
                    self.await_idle()
                    self.append("run/b.log", late_lines)
                    result = self.stop(exit_code)
                    if exit_code == 0:
                        self.assertEqual([doubt["code"] for doubt in result["doubts"]], ["unfinished-trace"])
                        self.assertIn("its first 5 events", result["doubts"][0]["message"])

    def test_a_violation_is_final_when_all_logs_have_passed_it(self):
        for fields in self.FIELDS:
            with self.subTest(fields=fields):
                self.follow({"a.log": self.log((100, 1), (200, 4)), "b.log": self.log((105, 2))}, fields)
                self.assertIsNone(self.checker.poll())
                for name, start in (("a", 300), ("b", 305)):
                    self.append(f"run/{name}.log", self.log(*((start + 20 * i, 3) for i in range(20))))
                # With `node`, a file may yet name another node, so only the signal ends the check.
                self.stop(1) if "node" in fields else self.result(1)

    def test_late_steps_and_coarse_clocks_count_as_in_a_finished_log(self):
        later = self.log(*((300 + 20 * i, 4 + i) for i in range(20))) + "2030-01-01T10:00:02.000Z INFO op=up n=24\n"
        coarse = "2030-01-01T10:00:00Z INFO op=up n=%d\n2030-01-01T10:00:03Z INFO op=up n=25\n"
        for logs, exit_code in (({"a.log": self.log((100, 1), (201, 3), (200, 2)) + later}, 0),
                                ({"a.log": self.log((100, 1), (200, 3), (201, 2)) + later}, 1),
                                ({"a.log": self.log((100, 1), (200, 2)) + later, "b.log": coarse % 3}, 0),
                                ({"a.log": self.log((100, 1), (200, 2)) + later, "b.log": coarse % 2}, 1)):
            with self.subTest(logs=logs):
                self.follow(logs, self.FIELDS[0])
                self.checker.terminate()
                self.assertNotIn("stamp-order", [doubt["code"] for doubt in self.result(exit_code)["doubts"]])

    def test_a_pass_without_a_declared_order_is_compared_with_the_stamps(self):
        for logs, doubts in (({"a.log": self.log((100, 1), (300, 2)), "b.log": self.log((200, 3))}, ["stamp-order"]),
                             ({"a.log": self.log((100, 1), (300, 3)), "b.log": self.log((200, 2))}, []),
                             ({"a.log": self.log((100, 1), (201, 2), (200, 3))}, ["time-goes-back"]),
                             ({"a.log": self.log((100, 1), (200, 2), (201, 3))}, [])):
            for fields in "<<>>", None, '[time |-> Captures(event.text, "^(\\\\S+)")[1]]':
                with self.subTest(logs=logs, fields=fields):
                    self.follow(logs, fields)
                    found = [doubt["code"] for doubt in self.stop(2 if doubts else 0)["doubts"]
                             if doubt["fails_strict"]]
                    self.assertEqual(found, doubts)

    def test_a_pass_has_the_doubts_about_order_that_the_finished_log_has(self):
        def about_order(result):
            return sorted((doubt["code"], doubt["message"], doubt["fails_strict"]) for doubt in result["doubts"]
                          if doubt["code"] in ("time-goes-back", "stamp-order", "unused-clock"))

        timed = '[time |-> Captures(event.text, "^(\\\\S+)")[1]]'
        for logs, fields, codes in (
                ({"a.log": self.log((100, 1), (300, 2)), "b.log": self.log((200, 3))}, "<<>>", ["stamp-order"]),
                ({"a.log": self.log((100, 1), (201, 2), (200, 3))}, "<<>>", ["time-goes-back"]),
                ({"a.log": self.log((100, 1), (300, 3)), "b.log": self.log((200, 2))}, timed, [])):
            with self.subTest(codes):
                self.follow(logs, fields)
                exit_code = 2 if codes else 0
                followed = self.stop(exit_code)
                self.assertEqual([code for code, _, _ in about_order(followed)], codes)
                finished = self.check_json(exit_code, "run", "--map", "M.tla")
                self.assertEqual(about_order(followed), about_order(finished))
                self.assertIn("unfinished-trace", [doubt["code"] for doubt in followed["doubts"]])

    def test_a_pass_is_doubted_if_its_lines_are_gone(self):
        self.follow({"a.log": self.log((100, 1), (300, 2)), "b.log": self.log((200, 3))}, "<<>>")
        with self.unseen():
            (self.folder / "run/a.log").unlink()
            self.append("run/a.log", self.log((400, 4)))
        self.assertIn("stamp-order", [doubt["code"] for doubt in self.stop(2)["doubts"]])

    def test_a_log_may_begin_late_and_be_rotated(self):
        self.follow({"a.log": self.log((100, 1))}, self.FIELDS[1])
        self.write({"run/b.log": self.log((200, 2)), "run/c.log": self.log((250, 3))})
        (self.folder / "run/a.log").rename(self.folder / "run/a.log.1")
        self.append("run/a.log", self.log((300, 4)))
        self.assertEqual(self.stop(0)["events"], 4)

    def test_json_lines_without_nodes(self):
        for fields in ("<<>>", None):
            self.follow({f"{name}.jsonl": json_lines({"op": "up", "n": n} for n in numbers)
                         for name, numbers in (("a", (2, 3)), ("b", (1, 4)))}, fields)
            self.assertEqual(self.stop(0)["events"], 4)


class ManyOrders(FollowingTest):
    """Nearly each order of these logs leads to another state."""

    def follow(self, error, *options):
        total = 0
        for number in list(range(4)) * 40:
            total = (31 * total + number) % 1000003
        logs = {f"run/{w}.log": "".join(f"2030-01-01T05:00:00.{i:02}{w}Z n={w}\n" for i in range(40)) for w in range(4)}
        logs["run/0.log"] += f"2030-01-01T05:00:01.000Z n={total + error}\n"
        self.write(logs, mapping("Mapping == IF event.n < 4 THEN Mix(event.n) ELSE h = event.n", extends="H"),
                   {"H.cfg": "INIT Init NEXT Next", "H.tla": r"""---- MODULE H ----
                    EXTENDS Naturals
                    VARIABLE h
                    Init == h = 0
                    Mix(n) == h' = (31 * h + n) % 1000003
                    Next == \E n \in 0..3 : Mix(n)
                    ===="""})
        self.start({}, "run", ("--map", "M.tla", *options))

    def test_the_check_begins_with_the_order_of_the_stamps(self):
        self.follow(0, "--max-cuts", "1000")
        self.assertEqual([doubt["code"] for doubt in self.stop(0)["doubts"] if doubt["fails_strict"]], [])

    def test_an_inconclusive_second_check_is_not_blamed_on_changed_files(self):
        self.follow(0, "--max-cuts", "1000")
        # Only the second check reads this mapping, which no order satisfies.
        self.write(mapping("Mapping == IF event.n < 4 THEN Mix(event.n) ELSE h = event.n + 2000000", extends="H"))
        self.assert_wording(self.stop(2)["text"], "[stamp-order]", "inconclusive")

    def test_a_signal_ends_a_search_that_is_stuck(self):
        self.follow(2000000, "--max-cuts", "1000000000")
        self.assertEqual(self.stop(2)["limit"]["name"], "signal")


if __name__ == "__main__":
    unittest.main()
