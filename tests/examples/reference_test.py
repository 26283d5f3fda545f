"""`kelpie drive` on the reference system's lease, membership and log code, clean and with each planted bug.

shrunk/SYSTEM.jsonl has the inputs of a shrunk failure for each bug. SearchTest looks for them all again, prints the
figures of docs/reference-system/README.md, and rewrites these files if KELPIE_UPDATE_GOLDEN is set.
"""
import json
import os
import subprocess
import tempfile
from pathlib import Path

from example_fixture import BIN, SOURCE, ExampleTest, main

SIMULATE = BIN / "kelpie-simulate"
SPECS = {"lease": "KelpieLease", "membership": "KelpieClusterMembership", "log": "KelpieWAL"}
# The sites of these two are in code that only the systems ownership and node run.
NEED_ACTORS = {"target_that_left", "leaves_with_actors"}
SEARCH = "--strategy random --depth 60"
SKIPS = "--accept-doubt skipped-input"  # the clean code does not allow all inputs of a run with a bug


def planted_bugs(system):
    listed = json.loads(subprocess.check_output([SIMULATE, "--list-bugs", "--json"]))["bugs"]
    return {bug["name"]: bug for bug in listed if bug["spec"] == SPECS[system] and bug["name"] not in NEED_ACTORS}


def shrunk_file(system):
    return Path(__file__).with_name("shrunk") / f"{system}.jsonl"


class SystemTest(ExampleTest):
    folder = "reference"

    def drive_system(self, system, options, *bug):
        spec = SPECS[system]
        return self.drive(SOURCE / f"tla/specs/{spec}.tla", f"--config {spec}.cfg {options}",
                          (SIMULATE, "--adapter", "--system", system, *bug))

    def assert_caught(self, report, bug):
        self.assertEqual(report["verdict"], "violates")
        self.assertIsNone(report["drives"][0]["failure"]["adapter_exit"], report["drives"][0]["log"])
        self.assertIn(bug["action"], [explanation["action"] for explanation in report["checks"][0]["explanations"]])


class ReferenceTest(SystemTest):
    def write_replays(self, system):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        replays = {}
        for run in map(json.loads, shrunk_file(system).read_text().splitlines()):
            replays[run["bug"]] = Path(folder, run["bug"] + ".jsonl")
            replays[run["bug"]].write_text("".join(json.dumps({"input": one}) + "\n" for one in run["inputs"]))
        return replays

    def test_the_shrunk_run_of_each_bug_fails_with_it(self):
        for system in SPECS:
            replays = self.write_replays(system)
            for name, bug in planted_bugs(system).items():
                with self.subTest(name):
                    self.assert_caught(self.drive_system(system, f"--replay {replays[name]}", "--bug", name), bug)

    def test_the_clean_code_conforms_and_takes_every_action(self):
        for system, action_count in (("lease", 18), ("membership", 25), ("log", 18)):
            with self.subTest(system):
                replays = " ".join(map(str, self.write_replays(system).values()))
                report = self.drive_system(system, f"--replay {replays} {SEARCH} --runs 60 {SKIPS}")
                self.assertEqual(report["verdict"], "conforms", report["drives"][0]["failure"])
                self.assertEqual(sum(count > 0 for count in report["drives"][0]["steps"].values()), action_count,
                                 report["drives"][0]["steps"])

    def test_the_search_finds_a_bug_of_each_system(self):
        for system, name in (("lease", "token_reset"), ("membership", "term_reset"), ("log", "sync_in_place")):
            with self.subTest(name):
                report = self.drive_system(system, SEARCH, "--bug", name)
                self.assert_caught(report, planted_bugs(system)[name])
                self.assertLessEqual(report["drives"][0]["failure"]["shrunk_inputs"], 10)

    def test_the_adapter_rejects_bad_input(self):
        start = '{"kind": "init", "constants": {"WindowSize": 1}}\n'
        for options, lines, message in (
                ("--system agent", "", "the system agent has no adapter"),
                ("--seed 2", "", "leave --seed out"),
                ("--system log", '{"action": "Crash"}', "line 1 of standard input: the first request must be `init`"),
                ("--system lease", start, "`Nodes` must be a set of 1 to 64 names"),
                ("--system log", start + '{"action": "Cleanup"}', "Cleanup is no input of KelpieWAL"),
                ("--system log", start + '{"action": "AppendToWal"}', "`c` must be a name"),
                ("--system log", start + "{", "line 2 of standard input")):
            with self.subTest(message):
                done = subprocess.run([SIMULATE, "--adapter", *options.split()], input=lines, text=True,
                                      capture_output=True)
                self.assertEqual(done.returncode, 3)
                self.assertIn(message, done.stderr)


class SearchTest(SystemTest):
    def search(self, system):
        lines = []
        for name, bug in planted_bugs(system).items():
            with self.subTest(name):
                report = self.drive_system(system, f"{SEARCH} --runs 2000", "--bug", name)
                self.assert_caught(report, bug)
                failure = report["drives"][0]["failure"]
                print(f"| `{name}` | {failure['run']} | {failure['shrunk_inputs']} |", flush=True)
                lines.append(json.dumps({"bug": name, "inputs": [event["input"] for event in failure["events"]]}))
        if os.environ.get("KELPIE_UPDATE_GOLDEN"):
            shrunk_file(system).write_text("".join(line + "\n" for line in lines))

    def test_lease(self):
        self.search("lease")

    def test_membership(self):
        self.search("membership")

    def test_log(self):
        self.search("log")


if __name__ == "__main__":
    main()
