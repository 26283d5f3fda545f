"""Each guard of KelpieNodeRules and KelpieNodeOutside rejects its breach, and simulated runs reach the rules."""

import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

BIN = Path(os.environ["KELPIE_BIN"])
SPECS = Path(__file__).resolve().parents[3] / "tla/specs"
RESULT = {"state": 2, "reply": 3}
REQUEST = {"actor": "a", "call": 1, "token": 4, "isQuery": False, "intent": 7}
# A conforming run. After the arguments of a step come its breaches: changed arguments, and the guard that they break.
RULES = [
    ("ConfirmSession", dict(n="n", process=1, at=0, t=10)),
    ("AskForOffice", dict(n="n", at=8), (dict(at=10), "IsLive")),
    ("ConfirmSession", dict(n="n", process=1, at=9, t=20),
     (dict(at=10), "AskedInThisTenure"), (dict(process=2), "AskedInThisTenure")),
    ("TakeOffice", dict(n="n", at=11, term=1), (dict(at=20), "IsLive")),
    ("ConfirmSession", dict(n="n", process=1, at=19, t=30), (dict(at=20), "IsInOffice")),
    ("SendAsPrimary", dict(n="n", at=21, term=1), (dict(term=2), "IsInOffice"), (dict(at=30), "IsLive")),
    ("SendAsHost", dict(n="n", at=21), (dict(at=30), "IsLive")),
    ("Compute", dict(before=1, returned={"#set": [RESULT]}, result=RESULT, isError=False),
     (dict(result={**RESULT, "reply": 4}), "~IsTypesResult"), (dict(result={**RESULT, "state": 1}), "~IsTypesResult")),
    ("Compute", dict(before=2, returned={"#set": []}, result=RESULT, isError=True),
     (dict(before=1), "~IsTypesResult"), (dict(isError=False), "~IsTypesResult")),
    ("Activate", dict(n="n", a="a", token=4)),
    ("StoreIntent", dict(a="a", call=1, intent=7)),
    ("RequestTool", dict(n="n", at=22, a="a", call=1, token=4, intent=7), (dict(at=30), "IsLive"),
     (dict(token=3), "IsTokenOfActivation"), (dict(intent=8), "IsStoredIntent"), (dict(call=2), "IsStoredIntent")),
    ("AbandonTool", dict(a="a", ageMs=5, timeoutMs=5), (dict(ageMs=4), "HasTimedOut")),
]
OUTSIDE = [
    ("StartNode", dict(defect="none", serves=True), (dict(defect="old store"), "serves"),
     (dict(serves=False), "serves")),
    ("RequestTool", dict(request=REQUEST), (dict(request={**REQUEST, "token": 5}), "WasRequested")),
    ("RequestTool", dict(request={**REQUEST, "isQuery": True})),
    ("StartProgram", dict(request=REQUEST)),
    ("StartProgram", dict(request={**REQUEST, "isQuery": True}), (dict(request=REQUEST), "WasRequested")),
    ("KillProgram", dict(a="a", lifetimeMs=10, timeoutMs=10), (dict(lifetimeMs=9), "lifetimeMs")),
    ("ActLate", dict(a="a", call=1, isProgramKilled=False, hasNodeGoneOn=False),
     (dict(isProgramKilled=True), "~isProgramKilled"), (dict(hasNodeGoneOn=True), "~hasNodeGoneOn")),
    ("Succeed", dict(a="a", call=1, value=5)),
    ("ReceiveValue", dict(a="a", call=1, value=5), (dict(value=6), "IsOutputOfSuccess")),
    ("AnswerAbsent", dict(a="a", call=1)),
    ("AnswerAbsent", dict(a="a", call=2)),
    ("ReceiveAbsent", dict(a="a", call=1), (dict(a="b"), "WasAnsweredAbsent")),
    ("ReceiveAbsent", dict(a="a", call=2), (dict(call=1), "WasAnsweredAbsent")),
    ("WriteFile", dict(path=["d", "new"])),
    ("SyncPath", dict(path=["d", "new"]), (dict(path=["d"]), "ContentIsSynced")),
    ("RenameFile", dict(path=["d", "new"])),
    ("RemoveFile", dict(path=["e", "old"]), (dict(path=["d", "old"]), "RenamesAreSynced")),
    ("RenameFile", dict(path=["e", "new"]), (dict(path=["d", "other"]), "RenamesAreSynced")),
    ("SyncPath", dict(path=["d"]), (dict(path=["d", "wal"]), "RenamesAreSynced")),
    ("WriteFile", dict(path=["d", "wal", "segment"])),
    ("WriteCommits", dict(path=["d", "log"])),
    ("SyncPath", dict(path=["d", "log"]), (dict(path=["d"]), "ContentIsSynced")),
    ("AcknowledgeCommits", dict(path=["d", "log"])),
    ("FailOverToOtherCluster", dict(isCallTaken=False), (dict(isCallTaken=True), "~isCallTaken")),
]


class RulesTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def check(self, spec, exit_code, *arguments):
        done = subprocess.run([BIN / "kelpie-checker", "check", *arguments, "--spec", SPECS / f"{spec}.tla",
                               "--repairs", "0"], text=True, capture_output=True)
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        return done.stdout

    def write(self, steps):
        path = self.folder / "run.jsonl"
        path.write_text("".join(json.dumps({"action": action, "args": args}) + "\n" for action, args, *_ in steps))
        return path

    def test_each_guard_rejects_its_breach(self):
        for spec, steps, *options in (("KelpieNodeRules", RULES, "--constant", 'Nodes={"n"}'),
                                      ("KelpieNodeOutside", OUTSIDE)):
            self.check(spec, 0, self.write(steps), *options)
            for index, (action, args, *breaches) in enumerate(steps):
                for change, guard in breaches:
                    with self.subTest(action=action, change=change):
                        changed = [*steps[:index], (action, args | change), *steps[index + 1:]]
                        self.assertIn(f"  > {guard}", self.check(spec, 1, self.write(changed), *options))

    def simulate(self, *options):
        subprocess.run([BIN / "kelpie-simulate", "--system", "node", "--store-errors", "--runs", "8",
                        "--format", "ktrace", "--out", self.folder / "runs", *options],
                       check=True, stdout=subprocess.PIPE)
        return sorted(self.folder.glob("runs/seed-*"))

    def test_clean_runs_take_every_action(self):
        self.check("KelpieNodeRules", 0, *self.simulate(), "--require-coverage")

    def test_a_node_that_acts_after_its_deadline_is_rejected(self):
        runs = self.simulate("--bug", "heartbeat_ownership")
        self.assertIn("  > IsLive(n, at)", self.check("KelpieNodeRules", 1, *runs))


if __name__ == "__main__":
    unittest.main()
