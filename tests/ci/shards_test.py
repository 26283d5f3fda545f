"""`kelpie report`: merged shards equal the whole check, and anything else is refused."""
import json
import random
import re
import xml.etree.ElementTree as ElementTree

from fixture import SHELF, RepositoryTest, label, main, put, take

REPORTS = ["--sarif", "--markdown", "--lcov"]


def without_times(text):
    return re.sub(r'("seconds": |"ms": |time=")[0-9.e-]+', r"\1", text)


class ShardsTest(RepositoryTest):
    def run_shards(self, count, *words, folder="shards"):
        """Returns the files of the results."""
        names = [f"{folder}/{index}.json" for index in range(1, count + 1)]
        for index, name in enumerate(names, 1):
            script = '"$@"; [ $? -le 3 ]'
            run = self.run_program(0, "sh", "-c", script, "sh", "kelpie", "check", *words, "--json", "--shard",
                                   f"{index}/{count}")
            self.write(name, run.stdout)
        return names

    def assert_merged_equals_whole(self, code, counts, *words):
        def outputs(prefix):
            return [word for option in REPORTS + ["--save-json"] for word in (option, prefix + option)]

        whole = self.kelpie(code, "check", *words, "--github", *outputs("whole"))
        self.kelpie(code, "report", "whole--save-json", "--junit", "whole--junit")
        for count in counts:
            names = self.run_shards(count, *words, "--coverage")
            random.Random(count).shuffle(names)
            merged = self.kelpie(code, "report", *names, "--github", "--junit", "merged--junit", *outputs("merged"))
            self.assertEqual(merged.stdout, whole.stdout)
            for option in REPORTS + ["--save-json", "--junit"]:
                self.assertEqual(without_times(self.read("merged" + option)),
                                 without_times(self.read("whole" + option)))

    def test_merged_shards_equal_the_whole_check_for_every_kind_of_result(self):
        self.write_every_kind_of_result()
        self.assert_merged_equals_whole(1, [1, 3])
        suite = ElementTree.fromstring(self.read("merged--junit"))
        self.assertEqual([suite.get(count) for count in ("tests", "failures", "errors")], ["19", "13", "4"])

    def test_merged_coverage_lists_a_gap_that_no_shard_lists(self):
        self.write("specs/Three.tla", "---- MODULE Three ----\nVARIABLE x\nInit == x = 0\nA == x = 0 /\\ x' = 0\n"
                   "B == x # 5 /\\ x' = 0\nC == x = 7 /\\ x' = 0\nNext == A \\/ B \\/ C\n====\n")
        self.write("specs/Three.cfg", "INIT Init\nNEXT Next\n")
        for action in "AB":
            self.write_trace(f"three/{action}.jsonl", {"action": action, "updates": {"x": 0}})
        self.write("kelpie.toml", '[[check]]\nname = "three"\nspec = "specs/Three.tla"\ntraces = "three/*"\n')
        self.assert_merged_equals_whole(0, [2])

        def gaps(name):
            return [gap["text"] for gap in json.loads(self.read(name))["exercised"][0]["never_true"]]

        self.assertEqual(gaps("merged--save-json"), ["C"])
        self.assertNotIn("C", gaps("shards/1.json") + gaps("shards/2.json"))

    def test_merged_coverage_of_random_traces_with_several_specifications_and_explored_pairs(self):
        self.write("specs/Shelf.tla", SHELF.replace("STRING", '{"a", "b"}'))
        self.write("specs/Upper.tla", "---- MODULE Upper ----\nEXTENDS Shelf\nLow == stock > 2 => note # \"b\"\n====\n")
        self.write("specs/Upper.cfg", "INIT Init\nNEXT Next\nINVARIANT Low\n")
        self.write("model.cfg", "INIT Init\nNEXT Next\n")
        self.write("explored.json",
                   self.kelpie(0, "explore", "specs/Shelf.tla", "--config", "model.cfg", "--coverage", "--json").stdout)
        chance = random.Random(1)
        for i in range(8):
            steps = [put(1), put(2), take(1), label("a"), label("b")]
            self.write_trace(f"runs/{i}.jsonl", *chance.choices(steps, k=chance.randint(1, 4)))
        self.write("kelpie.toml", '[[check]]\nname = "both"\nspec = ["specs/Shelf.tla", "specs/Upper.tla"]\n'
                   'traces = "runs/*"\ncoverage = true\nexplored = "explored.json"\n')
        self.assert_merged_equals_whole(1, [2, 5])
        self.assertTrue(json.loads(self.read("merged--save-json"))["exercised"][0]["unseen_pairs"])

    def test_the_exit_code_is_that_of_the_whole_check(self):
        self.write("runs/damaged.jsonl", "{]\n{]\n")
        self.write_trace("runs/all.jsonl", put(4), take(1), put(1), label("a"), {"action": "Clear"})
        for code, other in [(0, "all"), (1, "bad"), (2, "good"), (3, "damaged")]:
            self.run_shards(2, "runs/all.jsonl", f"runs/{other}.jsonl", "--strict", "--spec", "specs/Shelf.tla")
            self.assertEqual(json.loads(self.kelpie(code, "report", "shards", "--json").stdout)["exit"], code)

    def two_shards(self, *words, folder="shards", traces=("runs/good.jsonl", "runs/bad.jsonl")):
        return self.run_shards(2, *traces, "--spec", "specs/Shelf.tla", *words, folder=folder)

    def test_missing_and_overlapping_shards_are_refused_and_nothing_is_written(self):
        first, second = self.two_shards()
        self.write("copy.json", self.read(first))
        self.check(0, "runs/good.jsonl", "--save-json", "whole.json")
        self.assert_refused(["report", first, "--sarif", "out"], "shard 2/2 is missing")
        self.assert_refused(["report", first, second, "copy.json", "--sarif", "out"], "copy.json", "overlap", first)
        self.assert_refused(["report", "shards", first], "overlap")
        self.assert_refused(["report", first, second, "whole.json"], "whole.json", "a whole check")
        self.assert_refused(["report", "shards", "--lcov", "out"], "--coverage")
        self.assert_refused(["report", "shards", "--save-json", first], "would replace")
        self.assert_refused(["report", "specs"], "no file *.json")
        self.assert_refused(["report", "absent.json"], "absent.json", "No such file")
        self.assertFalse((self.root / "out").exists())

    def test_shards_of_different_checks_are_refused(self):
        first, _ = self.two_shards()

        def assert_different(names, cause):
            self.assert_refused(["report", first, names[1]], names[1], "different checks", cause, first)

        assert_different(self.two_shards("--strict", folder="other"), "--strict")
        assert_different(self.two_shards("--hidden", "Put", folder="other"), "--hidden Put")
        assert_different(self.two_shards("--coverage", folder="other"), "--coverage")
        assert_different(self.two_shards(folder="other", traces=["runs/bad.jsonl", "runs/good.jsonl"]), "another order")
        three = ["runs/good.jsonl"] * 3
        assert_different(self.two_shards(folder="other", traces=three), "3 traces")
        assert_different(self.run_shards(3, *three, "--spec", "specs/Shelf.tla", folder="other"), "3 shards")
        self.kelpie(1, "report", first, self.two_shards("--jobs", "2", folder="other")[1])
        self.write("specs/Shelf.cfg", "INIT Init\nNEXT Next\n")
        assert_different(self.two_shards(folder="other"), "specs/Shelf.cfg has another text")
        self.write("specs/Shelf.cfg", "INIT Init\nNEXT Next\nINVARIANT NotFull\n")
        self.write("specs/Shelf.tla", SHELF.replace("n <= stock", "n <= 5"))
        assert_different(self.two_shards(folder="other"), "specs/Shelf.tla has another text")

    def test_earlier_coverage_is_not_counted_once_for_each_shard(self):
        self.check(0, "runs/good.jsonl", "--coverage", "--save-json", "earlier.json")
        self.assert_refused(["report", *self.two_shards("--coverage", "--covered", "earlier.json")], "--covered")

    def test_other_files_and_damaged_results_are_refused(self):
        first, second = self.two_shards("--coverage", traces=["runs/good.jsonl", "runs/bad.jsonl"] * 2)
        text = self.read(second)

        def changed(change):
            result = json.loads(text)
            change(result)
            return json.dumps(result)

        for content, cause in [
            ("", "empty"), (text[:len(text) // 2], "line"), (text + text, "not one JSON object"), ("[]", "format"),
            (self.read("runs/good.jsonl"), "not one JSON object"), ("[" * 100000, "nested too deeply"),
            (text.replace("kelpie.check/1", "kelpie.check/2"), "kelpie.check/2"),
            (changed(lambda result: result.pop("shard")), "older Kelpie"),
            (changed(lambda result: result["checks"].clear()), "no check"),
            (changed(lambda result: result["checks"].pop()), "does not fit"),
            (changed(lambda result: (result["checks"].pop(), result["shard"]["positions"].pop())), "trace 4 has no"),
            (changed(lambda result: result["shard"].update(positions=[1, 3])), "out of place"),
            (changed(lambda result: result["shard"].update(index=3)), "out of range"),
            (changed(lambda result: result["shard"]["coverage"].clear()), "damaged"),
            (changed(lambda result: result["checks"][0].update(verdict="fine")), "not a verdict"),
            (changed(lambda result: result["checks"][0].update(events=-1)), "not a count"),
            (changed(lambda result: result["checks"][0].pop("text")), "'text' not found"),
        ]:
            self.write(second, content)
            self.assert_refused(["report", first, second], second, cause)

    def test_a_result_may_be_saved_as_windows_saves_it(self):
        first, second = self.two_shards()
        expected = self.kelpie(1, "report", first, second).stdout
        text = self.read(second).replace("\n", "\r\n")
        for encoding in ["utf-8-sig", "utf-16"]:
            self.write(second, text.encode(encoding))
            self.assertEqual(self.kelpie(1, "report", first, second).stdout, expected)


if __name__ == "__main__":
    main()
