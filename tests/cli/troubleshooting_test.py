"""Each message that docs/troubleshooting.md explains is one that Kelpie prints."""

import re
import shlex
import unittest
from pathlib import Path

from entities.entity_deadlines_test import BY_STAMP, RULES, files as deadline_files
from evidence_fixture import EvidenceTest, json_lines, run_verb
from logs.real_logs_test import TURNS, spec

SOURCE = Path(__file__).resolve().parents[2]
TUTORIAL = dict(re.findall(r" as `([\w.]+)`:\n\n```\w*\n(.*?)```", (SOURCE / "docs/tutorial.md").read_text(), re.S))
SEARCH = shlex.quote(str(SOURCE / "docs/search"))
CHECK = "check office.log --map OfficeLog.tla"
INIT = "init office.log --spec Tickets.tla"
RACE = [{"node": node, "action": action, "args": ["ann", 1]} for node, action in (("z", "Reserve"), ("a", "Pay"))]
UNDRAFTABLE = {**spec("CONSTANT Limit\n" + TURNS + "Low == 0 < Limit\n"),
               "turns.log": "".join(f"worker-{i} took a ticket at desk {i + 4}\nshift over holder=none\n"
                                    f"bell rang holder=none\nworker-{i} went home\n" for i in range(1, 5))}
LATE = {**deadline_files(BY_STAMP.replace("LineTime", "event.t") + RULES),
        "late/a.log": "t=900 op=begin id=a\n", "late/b.log": "t=1 op=begin id=b\n"}

# A command, and the changes of the tutorial's files that provoke its message: file, old text, new text.
CASES = [
    ("check office.log --spec Tickets.tla",),
    (CHECK, ("OfficeLog.tla", 'Says("', 'Says("x'), ("OfficeLog.tla", '"error"', '"ignored"')),
    (CHECK, ("office.log", "office open", "cache warm")),
    (CHECK, ("office.log", " seats=30", "")),
    (CHECK, ("OfficeLog.tla", "Tickets, Kelpie", "Tickets")),
    (CHECK, ("OfficeLog.cfg", "Seats = 100", ""), ("Tickets.cfg", "Seats = 5", "")),
    (CHECK, ("OfficeLog.tla", "LogFields == <<>>", "")),
    (CHECK, ("office.log", "hold expired", "office open")),
    (CHECK, ("OfficeLog.tla", "/\\ free' = event.left", "")),
    (CHECK + " --strict", ("office.log", "payment taken", "office open")),
    (CHECK + " --require-end",),
    (CHECK, ("Tickets.tla", "NeverOversold ==", "SoldOut == <>(free = 0)\nNeverOversold =="),
     ("OfficeLog.cfg", "CONSTANTS", "PROPERTY SoldOut\nCONSTANTS")),
    ("check tickets.jsonl --spec Tickets.tla --constant Seats=1",),
    ("check run --map OfficeLog.tla", ("OfficeLog.cfg", "100", "99")),
    ("check run/a.log run/b.log --map OfficeLog.tla",),
    ("check - --spec Tickets.tla",),
    (f"check {SEARCH}/leavers.jsonl --spec {SEARCH}/Crew.tla --max-frontier 100",),
    ("check --project missing.toml",),
    ("check --project away.toml",),
    ("check --junit run/a.log run/b.log --map OfficeLog.tla",),
    (INIT,),
    (INIT + " --out Draft.tla", ("office.log", "buyer=fay", "buyer=fay till=3")),
    (INIT + " --out Other.tla", ("office.log", "left=66", "left=67")),
    (INIT + " --out OfficeLog.tla",),
    ("init turns.log --spec S.tla",),
    ("check tied --map OfficeLog.tla", ("OfficeLog.tla", "LogFields == <<>>", "LogFields == [clock_error |-> 0]")),
    ("diff --base office.log --head run",),
    ("check empty.log --map OfficeLog.tla", ("OfficeLog.tla", "LogFields == <<>>", "LogFields == [clock_error |-> 0]")),
    ("check late --map M.tla",),
]
# Other tests provoke these, at a greater cost. Here they must only be in the sources.
COSTLY = ("command/bench/*.py", "trace/value/doubt_kinds.def", "checker/refine/order/round/live_orders.cpp",
          "checker/cli/progress_display.cpp")


class Troubleshooting(EvidenceTest):
    def provoke(self, command, *changes):
        files = dict(TUTORIAL)
        for name, old, new in changes:
            self.assertIn(old, files[name])
            files[name] = files[name].replace(old, new)
        self.write(files, UNDRAFTABLE, LATE, {
            "empty.log": "",
            "run/a.log": "seats reserved buyer=ann seats=1 left=98\n",
            "run/b.log": "payment taken buyer=ann seats=1\n",
            "tied/a.log": "2025-03-01 09:00:00 seats reserved buyer=ann seats=1 left=99\n",
            "tied/b.log": "2025-03-01 09:00:00 payment taken buyer=ann seats=1\n",
            ".git": "", "away.toml": '[report]\njunit = "../report.xml"\n',
            "missing.toml": '[[check]]\nname = "runs"\ntraces = "head/*/"\n'})
        done = run_verb(self.folder, *shlex.split(command), input=json_lines(RACE))
        return done.stdout + done.stderr

    def test_each_message_is_printed(self):
        printed = "".join(self.provoke(*case) for case in CASES) + (self.folder / "Draft.tla").read_text()
        printed += "".join(path.read_text() for pattern in COSTLY for path in SOURCE.glob(pattern))
        messages = re.findall(r"^\| `(.*?)` \|", (SOURCE / "docs/troubleshooting.md").read_text(), re.MULTILINE)
        self.assertGreater(len(messages), 30)
        patterns = {message: ".*".join(map(re.escape, message.strip("[]").split("..."))) for message in messages}
        self.assertEqual([message for message, pattern in patterns.items() if not re.search(pattern, printed)], [])


if __name__ == "__main__":
    unittest.main()
