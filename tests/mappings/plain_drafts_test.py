"""What `init` drafts for the ordinary logs of several processes: prefixes, noise, stack traces and shared files."""

import json
import unittest

from evidence_fixture import EvidenceTest, json_lines

MAIL = {"Mail.cfg": "INIT Init\nNEXT Next\nCONSTANTS Mails = {m1} Scanners = {s1, s2}\n", "Mail.tla": r"""
---- MODULE Mail ----
CONSTANTS Mails, Scanners
VARIABLE phase
Init == phase = [m \in Mails |-> "new"]
Go(m, from, to) == phase[m] = from /\ phase' = [phase EXCEPT ![m] = to]
Accept(m) == Go(m, "new", "queued")
Scan(s, m) == Go(m, "queued", s)
Clear(s, m) == Go(m, s, "clean")
Deliver(m) == Go(m, "clean", "gone")
Next == \E m \in Mails : Accept(m) \/ Deliver(m) \/ \E s \in Scanners : Scan(s, m) \/ Clear(s, m)
====
"""}
FRAME = 'Traceback (most recent call last):\n  File "a.py", line 9, in run\n    send()\n'


def mail_run(count=6, last="delivered", trace=FRAME + "KeyError: 4\n"):
    """The process and the message of each line."""
    run = [("scanner-a", "starting scanner pid=7"), ("courier", "ERROR cannot connect\n" + trace.rstrip())]
    for i in range(count):
        mail, scanner = f"mail {i * 7919 + 1000:x}0", "scanner-" + "ab"[i % 2]
        run += [("gateway", f"accepted {mail}"), (scanner, f"scanning {mail}"), (scanner, f"cleared {mail}"),
                ("courier", f"{last} {mail}"), ("courier", f"receipt for {mail}")]
    return run


class DraftTest(EvidenceTest):
    def write_run(self, run):
        files = {}
        for i, (name, message) in enumerate(run):
            line = f"2030-01-01 10:00:00,{i * 5:03} INFO [Thread-{i % 3 + 1} (run)] {name}: {message}\n"
            files[f"run/{name}.log"] = files.get(f"run/{name}.log", "") + line
        self.write(files)

    def init(self, exit_code=0):
        self.write(MAIL)
        for written in self.folder.glob("MailMap.*"):
            written.unlink()
        return json.loads(self.run_verb(exit_code, "init", "--spec", "Mail.tla", "run", "--json"))

    def check_draft(self, exit_code):
        return self.check(exit_code, "run", "--map", "MailMap.tla", "--strict", "--repairs", "0")


class TextLogs(DraftTest):
    def test_the_names_of_processes_are_arguments_and_those_of_threads_are_not(self):
        self.write_run(mail_run())
        actions = [kind["action"] for kind in self.init()["kinds"] if kind["action"]]
        self.assertEqual([action.split("(")[0] for action in actions], ["Accept", "Scan", "Clear", "Deliver"])
        self.assertNotIn("[1]", "".join(actions))
        self.check_draft(0)
        run = mail_run(4)
        self.assertEqual(run[4][0], "scanner-a")
        self.write_run(run[:4] + [("scanner-b", run[4][1])] + run[5:])
        self.check_draft(1)

    def test_the_trials_see_the_stamps_in_the_text(self):
        self.write_run(mail_run())
        edits = self.init()["edits"]
        self.assertGreater(edits["noticed"], 0)

    def test_another_run_may_have_other_exceptions(self):
        self.write_run(mail_run())
        self.init()
        chain = "\nDuring handling of the above exception, another exception occurred:\n\n"
        for trace in (FRAME + "OSError: disk full\n", FRAME + "Boom: no route\n", FRAME + "KeyboardInterrupt\n",
                      FRAME + "queue.Full: 9\n" + chain + FRAME + "ValueError: x\n",
                      "Error: disk busy\n    at send (/srv/a.js:9:3)\n"):
            with self.subTest(trace=trace):
                self.write_run(mail_run(trace=trace))
                self.check_draft(0)
        self.write_run(mail_run(trace=FRAME + "KeyError: 4\nlost all mail\n"))
        self.assertIn("[other-line]", self.check_draft(3))

    def test_a_kind_that_may_be_a_step_is_left_to_the_user(self):
        # Nothing but its argument speaks for Deliver, and the second kind has a name like the used Accept.
        for run, label in (([line for line in mail_run(last="posted") if "receipt" not in line[1]], "posted"),
                           (mail_run() + [("gateway", "did not accept mail 3e80")], "not accept")):
            with self.subTest(label=label):
                self.write_run(run)
                summary = self.init(2)
                self.assertRegex("\n".join(summary["notes"]), f"{label} .*may be a step")
                self.assertEqual(summary["replay"]["verdict"], "error")
                self.assertIn("[other-line]", self.check_draft(3))
                rules, noise = (self.folder / "MailMap.tla").read_text().split("IgnoredLines ==")
                self.write({"MailMap.tla": rules + "IgnoredLines ==" + noise.replace("\\* \\/", "\\/")})
                self.check(0, "run", "--map", "MailMap.tla")


class JsonLogs(DraftTest):
    def write_shared(self, run, key="pid", **fields):
        """Each line of `run` is a stamp, a process, a message and its fields."""
        self.write({"run": json_lines({"time": 1900000000000 + ms, key: pid, **fields, "msg": message, **more}
                                      for ms, pid, message, more in run)})

    @staticmethod
    def steps(count=4):
        run = []
        for i in range(count):
            mail = {"mail": f"m{i}"}
            scan = {**mail, "scanner": "s" + "12"[i % 2]}
            run += [(40 * i, 70, "accept", mail), (40 * i + 10, 71 + i % 2, "scan", scan),
                    (40 * i + 20, 71 + i % 2, "clear", scan), (40 * i + 30, 70, "deliver", mail)]
        return run

    def test_a_field_with_one_value_is_no_argument_by_its_type(self):
        for field in ("hostname", "region"):
            self.write_shared([(0, 70, "accepting", {})] + self.steps(), **{field: "vm"})
            self.assertNotIn(field, "".join(kind["action"] or "" for kind in self.init()["kinds"]))
            self.assertNotIn('"vm"', self.run_verb(0, "init", "--spec", "Mail.tla", "run", "--out", f"{field}.tla"))

    def test_processes_that_share_a_file_are_nodes(self):
        run = self.steps()
        self.write_shared(run)
        self.init()
        self.assertIn("node |-> event.pid", (self.folder / "MailMap.tla").read_text().split("\nLogFields")[1][:40])
        for stamp, exit_code in ((10, 0), (0, 0), (-1, 1)):
            self.write_shared([(stamp, *run[1][1:]), run[0], *run[2:]])
            self.check_draft(exit_code)

    def test_one_writer_keeps_the_order_of_its_file(self):
        for key, run in (("pid", [(ms, 70, *rest) for ms, _, *rest in self.steps()]), ("client", self.steps())):
            self.write_shared(run, key)
            self.init()
            self.assertIn("\nLogFields == <<>>", (self.folder / "MailMap.tla").read_text())


if __name__ == "__main__":
    unittest.main()
