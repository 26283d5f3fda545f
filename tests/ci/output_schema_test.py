"""Each format and each kind of verdict matches docs/json-output.schema.json, and altered outputs do not."""
import copy
import json
import os
import shutil
import sys

from fixture import SHELF, SOURCE, RepositoryTest, main, put, take

sys.path.append(str(SOURCE / "tests/support"))
import output_schema  # noqa: E402

RELEASED = SOURCE / "tests/entities/testdata"
SPEC = "--spec specs/Shelf.tla"
FINITE_SHELF = SHELF.replace("STRING", '{"a"}').replace("====", r"""
Fits == stock \in 0..5 /\ note \in {"", "a"}
Low == Fits /\ stock < 3
Undefined == 1 \div stock = 1
Fills == <>(stock = 5)
====""")
# The system takes every input, also one that the specification forbids.
ADAPTER = """echo '{"format": "kelpie.drive/1", "inputs": {"Put": ["n"], "Take": ["n"]}, "probes": ['"$1"']}'
while read -r; do echo '{}'; done"""


def objects_in(value):
    if isinstance(value, dict):
        yield value
        value = list(value.values())
    for one in value if isinstance(value, list) else ():
        yield from objects_in(one)


class OutputSchemaTest(RepositoryTest):
    def output(self, code, kind, command):
        """Validates all that the command prints with --json, and returns the first object."""
        words = command.split()
        words.insert(words.index("--") if "--" in words else len(words), "--json")
        program = os.environ["KELPIE_BIN"] + "/kelpie-trace" if words[0] == "trace" else "kelpie"
        output = output_schema.validate_run(words, self.run_program(code, program, *words).stdout)[0]
        self.assertEqual(output["format"], f"kelpie.{kind}/1")
        output_schema.PUBLISHED.validate(output)
        return output

    def write_model(self, entries=""):
        self.write("specs/Shelf.tla", FINITE_SHELF)
        self.write("specs/Shelf.cfg", f"INIT Init NEXT Next {entries}\n")

    def test_the_schema_is_valid_and_describes_each_field(self):
        output_schema.PUBLISHED.check_schema(output_schema.SCHEMA)
        for name, definition in output_schema.SCHEMA["$defs"].items():
            self.assertIn("description", definition, name)
            for schema in (one for one in objects_in(definition) if "properties" in one):
                if "$ref" in schema or "type" in schema:  # otherwise `properties` is the name of a field
                    for field, one in schema["properties"].items():
                        self.assertTrue(one.keys() & {"description", "$ref", "anyOf"}, (name, field))

    def test_the_page_lists_each_format(self):
        page = (SOURCE / "docs/json-output.md").read_text()
        self.assertEqual([name for name in output_schema.DEFINITIONS if f"`{name}`" not in page], [])

    def test_each_verdict_of_check(self):
        self.write_every_kind_of_result()
        checks = self.output(1, "check", "check --coverage")["checks"]
        self.assertEqual({one["verdict"] for one in checks}, set(output_schema.SCHEMA["$defs"]["verdict"]["enum"]))

    def test_the_optional_parts_of_a_check(self):
        self.write_model("PROPERTY Fills")
        self.write_trace("runs/open.jsonl", {"action": "Put"}, take(6))
        self.write_trace("runs/gap.jsonl", take(1))
        for code, field, words in ((2, "sensitivity", "good.jsonl --sensitivity"), (2, "liveness", "good.jsonl"),
                                   (0, "hidden", "gap.jsonl --hidden Put"), (1, "open_arguments", "open.jsonl"),
                                   (1, "explanations", "bad.jsonl --guards z3"),
                                   (1, "divergences", "bad.jsonl --keep-going"),
                                   (2, "shard", "good.jsonl --shard 1/1 --coverage")):
            with self.subTest(field):
                self.assertTrue(self.output(code, "check", f"check runs/{words} {SPEC}")[field])

    def test_states_and_witnesses(self):
        for words in "", "--eval stock", "--eval ENABLED(Clear)":
            self.output(0, "at", f"check runs/good.jsonl {SPEC} --at 1 {words}")
        self.check(0, "runs/good.jsonl", "--witness", "witness.jsonl")
        self.output(0, "recheck", "recheck witness.jsonl")
        self.write("witness.jsonl", self.read("witness.jsonl").replace('"stock":2', '"stock":3'))
        self.output(1, "recheck", "recheck witness.jsonl")

    def test_logs_and_entities(self):
        shutil.copytree(RELEASED / "released_orders", self.root, dirs_exist_ok=True)
        self.write("OrderLog.tla", self.read("OrderLog.tla").replace("NoLoss", "NoLoss /\\ LineNumber <= 1000"))
        self.assertTrue(self.output(1, "check", "check orders.jsonl --map OrderLog.tla")["entities"]["causes"])
        self.write_trace("shelf.log", {"op": "put", "n": 2}, {"op": "take", "n": 1})
        mapping = self.output(0, "init", f"init shelf.log {SPEC}")["mapping"]
        self.output(0, "lines", "lines shelf.log")
        self.output(0, "lines", f"lines shelf.log --map {mapping} {SPEC}")

    def test_the_stored_results_of_releases(self):
        stored = sorted(RELEASED.glob("released_*/*.json"))
        self.assertTrue(stored)
        for path in stored:
            result = json.loads(path.read_text())
            output_schema.PUBLISHED.validate(result)
            output_schema.assert_described(result, may_lack_fields=True)
        shutil.copytree(RELEASED / "released_orders", self.root, dirs_exist_ok=True)
        self.output(1, "check", "report 1.json 2.json")

    def test_explore(self):
        for code, result, entries, words in (
                (0, "ok", "", "--coverage"), (2, "limit", "", "--depth 1"), (1, "property", "PROPERTY Fills", ""),
                (1, "invariant", "INVARIANT Low", "--continue --eval stock"),
                (1, "invariant", "INVARIANT Low", "--simulate 9 --seed 1"),
                (3, "evaluation", "INVARIANT Undefined", ""), (3, "bad_input", "INVARIANT Absent", "")):
            self.write_model(entries)
            self.assertEqual(self.output(code, "explore", f"explore specs/Shelf.tla {words}")["result"], result)
        for result, text, entries in (("deadlock", "Next == x > 0 /\\ x' = x", ""),
                                      ("assert", "Next == Assert(FALSE, 1) /\\ x' = x", ""),
                                      ("assumption", "Next == x' = x ASSUME FALSE", ""),
                                      ("postcondition", "Next == x' = x Post == FALSE", "POSTCONDITION Post")):
            self.write("S.tla", f"---- MODULE S ----\nEXTENDS Naturals, TLC\nVARIABLE x\nInit == x = 0\n{text}\n====\n")
            self.write("S.cfg", f"INIT Init NEXT Next {entries}\n")
            self.assertEqual(self.output(1, "explore", "explore S.tla")["result"], result)

    def test_induction_and_graphs(self):
        self.write_model()
        self.output(0, "inductive", "explore specs/Shelf.tla --inductive Fits")
        self.output(1, "inductive", "explore specs/Shelf.tla --inductive Low")
        self.kelpie(0, "explore", "specs/Shelf.tla", "--dump-graph", "json", "--out", "graph.json")
        output_schema.assert_described(json.loads(self.read("graph.json")))

    def test_drive(self):
        self.write_model()
        self.write_program("adapter", ADAPTER)
        drive = f"drive {SPEC} --seed 1 --runs 5 --timeout 300"
        self.output(0, "check", f"{drive} -- ./adapter")
        self.assertTrue(self.output(1, "check", f'{drive} --out out -- ./adapter "Take"')["drives"][0]["failure"])
        self.output(1, "check", f'{drive} --replay out/shrunk.jsonl -- ./adapter "Take"')
        self.output(0, "export", f"{drive} --export exported")

    def test_diff(self):
        self.write("runs/again.jsonl", self.read("runs/good.jsonl"))
        for code, other in (0, "again"), (2, "good"), (1, "bad"), (3, "absent"):
            self.output(code, "diff", f"diff runs/good.jsonl runs/{other}.jsonl")
        self.output(1, "diff.runs", f"diff runs/good.jsonl runs/bad.jsonl {SPEC}")
        self.write("new/Shelf.tla", SHELF.replace("n <= stock", "n + 1 < stock"))
        self.write("new/Shelf.cfg", self.read("specs/Shelf.cfg"))
        self.output(1, "diff.revisions", "diff runs/good.jsonl --base-spec specs/Shelf.tla --head-spec new/Shelf.tla")
        for run in range(10):
            self.write_trace(f"base/{run}/a.jsonl", put(2), take(1))
            self.write_trace(f"head/{run}/a.jsonl", put(2), put(1))
        self.output(1, "diff.sets", f"diff --base base --head head {SPEC}")
        self.write("kelpie.toml", '[[diff]]\nname = "a"\nbase = "base"\nhead = "head"\n')
        self.output(1, "diffs", "diff --save-json diff.json")
        self.assertTrue(self.output(1, "check", "report diff.json")["comparisons"])

    def test_the_trace_verbs(self):
        line = json.dumps(put(1)) + "\n"
        self.write("runs/torn.jsonl", line + line[:9])
        self.write("runs/damaged.jsonl", line + "{]\n" + line)
        for code, name in (0, "good"), (0, "torn"), (3, "absent"):
            for verb, words in ("stats", ""), ("verify", ""), ("convert", f"{name}.ktrace"), ("merge", f"-o {name}"):
                self.output(code, f"trace.{verb}", f"trace {verb} runs/{name}.jsonl {words}")
        self.assertTrue(self.output(1, "trace.verify", "trace verify runs/damaged.jsonl")["files"][0]["damage"])
        self.output(0, "trace.recover", "trace recover runs")

    def test_parse_and_errors(self):
        self.output(0, "parse", "parse specs/Shelf.tla")
        self.write("specs/Shelf.tla", SHELF.replace("n <= stock", "n <= ("))
        self.output(3, "parse", "parse specs/Shelf.tla")
        self.output(3, "error", "check --no-such-option")

    def test_altered_outputs_fail(self):
        original = self.output(1, "check", f"check runs/bad.jsonl {SPEC}")
        for *path, field in (("exit",), ("checks", 0, "events"), ("event", "seq"),
                             ("checks", 0, "explanations", 0, "conjuncts", 0, "place", "line")):
            for message, is_allowed, alter in (("not of type", False, lambda part: part.update({field: "1"})),
                                               ("'later' was unexpected", True, lambda part: part.update(later=1)),
                                               ("is a required property", True, lambda part: part.pop(field))):
                part = output = copy.deepcopy(original)
                for key in path:
                    part = part[key]
                alter(part)
                self.assertRaisesRegex(AssertionError, message, output_schema.assert_described, output)
                self.assertEqual(output_schema.PUBLISHED.is_valid(output), is_allowed, (path, message))
        with self.assertRaisesRegex(AssertionError, "lacks the format"):
            output_schema.assert_described({"format": "kelpie.later/1"})


if __name__ == "__main__":
    main()
