"""Checks logs against one specification twice: as a whole, and with `Id <- ThisEntity`."""

import json

from evidence_fixture import EvidenceTest, json_lines, run_verb


class SlicingLawTest(EvidenceTest):
    def write_checks(self, spec, mapping, forms):
        """`mapping` has the fields {name} and {declarations}; `forms` fills the others and those of `spec`."""
        model = "INIT Init NEXT Next INVARIANT Inv PROPERTY Prop CONSTANT Id <- "
        whole = 'Seen == {LogLines[i].id : i \\in DOMAIN LogLines} \\ {""}\nThisOne == {event.id}'
        sliced = f"Entities == {forms['keys']}\nThisOne == ThisEntity"
        self.write({"S.tla": spec.format(**forms), "Whole.cfg": model + "Seen", "Sliced.cfg": model + "ThisEntity",
                    "Whole.tla": mapping.format(name="Whole", declarations=whole, **forms),
                    "Sliced.tla": mapping.format(name="Sliced", declarations=sliced, **forms)})

    def results(self, mapping, logs):
        self.write({f"{i}.log": json_lines(log) for i, log in enumerate(logs)})
        names = [f"{i}.log" for i in range(len(logs))]
        done = run_verb(self.folder, "check", *names, "--map", mapping + ".tla", "--json")
        self.assertIn(done.returncode, (0, 1, 3), done.stdout + done.stderr)
        return json.loads(done.stdout)["checks"]

    def assert_refusal_is_needed(self, log, slices, quoted):
        whole, *parts = (result["verdict"] for result in self.results("Whole", [log, *slices]))
        self.assertIn(whole, ("conforms", "violates"))
        self.assertNotEqual(whole == "conforms", parts == ["conforms"] * len(slices))
        self.assertIn(quoted, self.check(3, "0.log", "--map", "Sliced.tla"))

    # The result shows the shortest example of a cause, which need not be the first.
    def sliced_outcome(self, index):
        failures = self.folder / "failed.jsonl"
        failures.unlink(missing_ok=True)
        done = run_verb(self.folder, "check", f"{index}.log", "--map", "Sliced.tla", "--json",
                        "--write-failures", failures.name)
        verdict = json.loads(done.stdout)["checks"][0]["verdict"]
        if verdict != "violates":
            return verdict, None
        failed = map(json.loads, failures.read_text().splitlines())
        return verdict, min(one["line"] for one in failed if one["verdict"] == verdict)

    def compare(self, logs, forms, may_refuse=False):
        """Returns the verdict by entity of each log."""
        verdicts = []
        for index, whole in enumerate(self.results("Whole", logs)):
            sliced = self.sliced_outcome(index)
            verdicts.append(sliced[0])
            line = whole["event"]["line"] if whole["verdict"] == "violates" else None
            if not may_refuse or sliced[0] == "conforms":
                self.assertEqual((whole["verdict"], line), sliced, (forms, logs[index]))
        return verdicts
