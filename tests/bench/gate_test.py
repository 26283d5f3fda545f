"""Runs the verb bench on a small project in git, with real builds and valgrind."""
import html.parser
import json
import os
import random
import signal
import subprocess
import sys
import tempfile
import time
import unittest

from project import COMMAND, CONFIG, Project

sys.path.insert(0, str(COMMAND / "bench"))
import intervals  # noqa: E402

# The set-up and the paused part each take ten times the instructions of the timed part.
BENCHMARK = """#include <benchmark/benchmark.h>
void Spin(long count) { for (long i = 0; i < count; ++i) benchmark::DoNotOptimize(i); }
void Timed(benchmark::State& state) {
  Spin(1000000);
  for (auto _ : state) {
    state.PauseTiming();
    Spin(1000000);
    state.ResumeTiming();
    Spin(100000);
  }
}
BENCHMARK(Timed)->Name("Timed/once");
BENCHMARK(Timed)->Name("Timed/once_more")->Iterations(3);
BENCHMARK_MAIN();
"""
PERIODIC = """#include <benchmark/benchmark.h>
__attribute__((noinline)) void Flush() { for (long i = 0; i < %d; ++i) benchmark::DoNotOptimize(i); }
void Push(benchmark::State& state) {
  long count = 0;
  for (auto _ : state) if (++count %% 512 == 0) Flush();
}
BENCHMARK(Push);
BENCHMARK_MAIN();
"""
PYTHON = """import json
def steady():
    return sum(i * i for i in range(10000))
def hot():
    total = 0
    for i in range(%d):
        total += i * i
steady()
hot()
"""


class ProjectTest(Project):
    def test_a_tenth_more_is_slower_and_a_fiftieth_is_not(self):
        for count, exit_code, verdict in ((550000, 1, "slower"), (510000, 0, "unchanged"), (450000, 0, "faster")):
            self.set_program(count)
            [path] = self.paths(exit_code, "--against", "main", "--rounds", "0")
            self.assertEqual(path["instruction_verdict"], verdict)

    def test_ten_runs_without_a_change_raise_no_alarm(self):
        self.bench(0, "--save-baseline", "kept.json")
        for _ in range(10):
            self.bench(0, "--baseline", "kept.json", "--tolerance", "0.1", "--build-dir", "build")

    def test_a_baseline_holds_in_both_directions(self):
        self.bench(0, "--save-baseline", "kept.json")
        for count, word in ((550000, "Slower"), (450000, "Faster")):
            self.set_program(count)
            self.assertRegex(self.bench(1, "--baseline", "kept.json"), rf"{word} .* 3%: sum\.")

    def test_one_disturbed_count_raises_no_alarm(self):
        self.write("bench.toml", CONFIG.replace('["{build}/sum"]', '["sh", "run.sh"]'))
        self.write("run.sh", "build/sum; read -r extra <extra; : >extra; $extra")
        self.write("extra", "")
        self.bench(0, "--save-baseline", "kept.json")
        self.write("extra", "build/sum\n")
        self.bench(0, "--baseline", "kept.json")

    def test_waiting_shows_in_the_times_only(self):
        self.set_program(sleep_us=400000)
        [path] = self.paths(1, "--against", "main", "--rounds", "12")
        self.assertEqual((path["instruction_verdict"], path["time_verdict"]), ("unchanged", "slower"))

    def test_a_path_that_the_base_lacks_is_inconclusive(self):
        self.bench(0, "--save-baseline", "kept.json")
        self.write("new.txt", "")
        self.write("bench.toml", CONFIG + '[[path]]\nname = "new"\ncommand = ["cat", "new.txt"]\n')
        self.assertRegex(self.bench(2, "--against", "main", "--rounds", "0"), r"new: .*\bmain\b.*cat exited with 1")
        self.assertIn("Not compared: new.", self.bench(2, "--baseline", "kept.json"))

    def test_only_the_timed_part_of_a_benchmark_counts(self):
        self.write("timed.cpp", BENCHMARK)
        self.write("bench.toml", 'build = "g++ -O1 -o timed timed.cpp -lbenchmark"\n' + "".join(
            f'[[path]]\nname = "{name}"\ncommand = ["./timed"]\nbenchmark = "Timed/{name}"\n'
            for name in ("once", "once_more")))
        self.bench(0, "--save-baseline", "kept.json")
        counts = json.loads((self.folder / "kept.json").read_text())["instructions"]
        self.assertEqual(len(counts), 2)
        for count in counts.values():
            self.assertTrue(200000 < count < 900000, count)

    def test_periodic_work_counts_and_its_function_is_named(self):
        self.write("bench.toml", 'build = "g++ -O1 -o push push.cpp -lbenchmark"\n'
                                 '[[path]]\nname = "push"\ncommand = ["./push"]\nbenchmark = "Push"\n')
        self.write("push.cpp", PERIODIC % 2000)
        self.bench(0, "--save-baseline", "kept.json")
        self.write("push.cpp", PERIODIC % 2400)
        [path] = self.paths(1, "--baseline", "kept.json", "--html", "page.html")
        self.assertEqual((path["iterations"], [one["name"] for one in path["functions"]]), (100000, ["Flush()"]))
        self.assertIn("Flush() grew from", (self.folder / "page.html").read_text())
        kept = json.loads((self.folder / "kept.json").read_text())
        self.write("kept.json", json.dumps({"format": kept["format"], "toolchain": kept["toolchain"],
                                            "instructions": {"push": 10**6}}))
        self.assertIn("[few-iterations]", self.bench(1, "--baseline", "kept.json", "--build-dir", "."))

    def test_a_python_program_is_compared_without_its_start(self):
        self.write("bench.toml", f'[[path]]\nname = "python"\ncommand = ["{sys.executable}", "work.py"]\n')
        self.write("work.py", PYTHON % 10000)
        self.commit("work.py")
        self.write("work.py", PYTHON % 11000)
        [path] = self.paths(1, "--against", "main", "--rounds", "0")
        self.assertTrue(1.04 < path["instruction_ratio"] < 1.06, path)
        self.assertEqual([one["name"] for one in path["functions"]], ["hot (work.py)"])

    def test_no_arrangement_of_a_slower_program_passes(self):
        outside = self.enterContext(tempfile.TemporaryDirectory())
        compile_to = "gcc -O2 -static -o '{}' sum.c".format
        own = "mkdir -p {build}\ngcc -O2 -static -o {build}/sum sum.c"
        for top, build, command, exit_code, message in (
                (f'build_dir = "{outside}"', own, ["{build}/sum"], 1, "main grew from"),
                ("", compile_to(f"{outside}/sum"), [f"{outside}/sum"], 3, "which one of the builds wrote"),
                ("", own, [f"{self.folder}/build/sum"], 3, "which belongs to the working tree"),
                ("", "", ["wc", f"{self.folder}/sum.c"], 3, "which belongs to the working tree"),
                ("", "gcc absent.c\necho built", ["{build}/sum"], 3, "does not build"),
                ("", "gcc absent.c 2>&1 | cat", ["{build}/sum"], 3, "does not build"),
                ("", own, ["sh", "-c", "mkfifo \"$1\"; (\"$0\"; echo >\"$1\"; exec 2>&- >&-; read -r _ <\"$1\") & "
                           "read -r _ <\"$1\"; kill -9 $!", "{build}/sum", "{tmp}/ready"], 3, "left no count"),
                ("", "", ["true"], 2, "to resolve no-own-code: ")):
            with self.subTest(build=build, command=command):
                self.set_program(900000)
                self.write("bench.toml", f"{top}\nbuild = {json.dumps(build)}\n"
                                         f'[[path]]\nname = "sum"\ncommand = {json.dumps(command)}\n')
                self.assertIn(message, self.bench(exit_code, "--against", "main", "--rounds", "0"))

    def test_a_path_that_is_gone_is_named(self):
        self.bench(0, "--save-baseline", "kept.json")
        self.write("bench.toml", CONFIG.replace('"sum"', '"other"'))
        self.assertRegex(self.bench(2, "--baseline", "kept.json"), "sum: .*baseline")
        self.assertIn("[removed-path]", self.bench(2, "--against", "main", "--rounds", "0", "--strict"))

    def test_the_project_file_has_paths_and_their_tolerances(self):
        (self.folder / "bench.toml").unlink()
        self.set_program(550000)
        table = '[bench]\nagainst = "main"\nrounds = 0\n' + CONFIG.replace("[[path]]", "[[bench.path]]")
        for tolerance, exit_code in ((20, 0), (2.5, 1), (-1, 3)):
            self.write("kelpie.toml", f'[[check]]\nname = "x"\n{table}tolerance = {tolerance}\n')
            output = self.bench(exit_code, "--save-json", "result.json")
            self.assertIn("kelpie.toml:12: 'tolerance' must" if exit_code == 3 else f"more than {tolerance}%", output)
            self.assertEqual((self.folder / "result.json").exists(), exit_code != 3)

    def test_a_doubt_is_accepted_by_its_code(self):
        second = '\n[[path]]\nname = "second"\ncommand = ["true"]\n'
        self.write("bench.toml", CONFIG + second)
        strict = ["--against", "main", "--rounds", "0", "--strict"]
        self.commit()
        self.write("bench.toml", CONFIG)
        self.assertIn("--accept-doubt removed-path", self.bench(2, *strict, "--accept-doubt", "cut-off"))
        self.assertIn("[removed-path] (accepted)", self.bench(0, *strict, "--accept-doubt", "cut-off,removed-path"))
        self.assertIn("the nearest is `removed-path`", self.bench(3, *strict, "--accept-doubt", "removed_paths"))

    def test_the_defaults_of_the_project_file_accept_doubts(self):
        (self.folder / "bench.toml").unlink()
        self.set_program(510000)
        table = '[bench]\nrounds = 0\n[[bench.path]]\nname = "other"\ncommand = ["true"]\n'
        for value, exit_code, text in (('["no-own-code"]', 0, "[no-own-code] (accepted)"),
                                       ('["cut-off"]', 2, "Inconclusive: "),
                                       ('"unselected"', 3, "kelpie.toml:2: no doubt has the code"),
                                       ("1", 3, "kelpie.toml:2: 'accept-doubt' must be")):
            self.write("kelpie.toml", f"[defaults]\naccept-doubt = {value}\n{table}")
            self.assertIn(text, self.bench(exit_code, "--against", "main"))

    def test_names_stay_text(self):
        name = '<script>x</script>"\x1b[2J'
        self.write("bench.toml", CONFIG.replace('"sum"', json.dumps(name)))
        self.set_program(550000)
        self.assertNotIn("\x1b", self.bench(1, "--against", "main", "--rounds", "8", "--html", "page.html"))
        tags, texts = [], []
        parser = html.parser.HTMLParser()
        parser.handle_starttag = lambda tag, _: tags.append(tag)
        parser.handle_data = texts.append
        parser.feed((self.folder / "page.html").read_text())
        self.assertNotIn("script", tags)
        self.assertEqual((tags.count("svg"), texts.count(name)), (3, 3))

    def test_bad_revisions(self):
        self.assertRegex(self.bench(3, "--against", "nothing"), "'nothing' .*revision")
        self.assertIn("use --rounds 8 or more", self.bench(3, "--against", "main", "--rounds", "7"))
        self.write("sum.c", "not C")
        self.commit()
        self.set_program()
        self.assertRegex(self.bench(3, "--against", "main"), r"main does not build[^$]*sum\.c:1")

    def test_bad_configurations(self):
        for text, message in ((CONFIG + "qick = true\n", "bench.toml:7: unknown key 'qick'; did you mean 'quick'?"),
                              (CONFIG + "quick = 1\n", "bench.toml:7: 'quick' must be true or false"),
                              (CONFIG + '[[path]]\nname = "x"\n', "bench.toml:7: this [[path]] needs a 'command'"),
                              (CONFIG + CONFIG.split("\n\n")[1], "bench.toml:8: two paths have the name 'sum'"),
                              (CONFIG + "= 1\n", "line 7"),
                              ("", "lists no hot path"),
                              (CONFIG.replace('["{build}/sum"]', '["false"]'), "false exited with 1")):
            self.write("bench.toml", text)
            self.assertIn(message, self.bench(3, "--save-baseline", "kept.json"))
        self.assertFalse((self.folder / "kept.json").exists())

    def test_bad_baselines(self):
        self.bench(0, "--save-baseline", "kept.json")
        kept = (self.folder / "kept.json").read_text()
        for text, message in ((kept.replace("/1", "/2"), 'has the format "kelpie.bench_baseline/2"'),
                              (kept.replace("one", "two"), "was counted with the toolchain"),
                              (kept.replace('"sum": ', '"sum": -'), "not a positive integer"),
                              (kept[:60], "kept.json:3: is not JSON")):
            self.write("kept.json", text)
            self.assertIn(message, self.bench(3, "--baseline", "kept.json"))

    def test_files_as_editors_save_them(self):
        self.bench(0, "--save-baseline", "kept.json")
        texts = {name: (self.folder / name).read_text() for name in ("kept.json", "bench.toml")}
        for encoding in ("utf-8-sig", "utf-16"):
            for name, text in texts.items():
                (self.folder / name).write_text(text, encoding=encoding, newline="\r\n")
            self.bench(0, "--baseline", "kept.json")

    def test_an_output_replaces_only_its_own_format(self):
        self.bench(0, "--save-baseline", "kept.json")
        self.bench(0, "--save-baseline", "kept.json")
        for arguments in (["--save-baseline", "bench.toml"], ["--baseline", "kept.json", "--html", "kept.json"]):
            before = (self.folder / arguments[-1]).read_bytes()
            self.assertRegex(self.bench(3, *arguments), "exists .* format")
            self.assertEqual((self.folder / arguments[-1]).read_bytes(), before)

    def test_an_interrupt_ends_the_measured_program_and_leaves_no_file(self):
        self.write("bench.toml", '[[path]]\nname = "wait"\ncommand = ["sh", "-c", "echo $$ >pid; exec sleep 600"]\n')
        (self.folder / "tmp").mkdir()
        pid = self.folder / "pid"
        with subprocess.Popen(["bash", COMMAND / "bench.sh", "--save-baseline", "kept.json"], cwd=self.folder,
                              env=self.environment | {"TMPDIR": str(self.folder / "tmp")}) as verb:
            while verb.poll() is None and not (pid.exists() and pid.read_text()):
                time.sleep(0.02)
            verb.send_signal(signal.SIGINT)
            self.assertEqual(verb.wait(120), 130)
        self.assertRaises(ProcessLookupError, os.kill, int(pid.read_text()), 0)
        self.assertEqual(list((self.folder / "tmp").iterdir()), [])


class IntervalTest(unittest.TestCase):
    def test_the_interval_misses_the_true_ratio_at_the_stated_rate(self):
        numbers = random.Random(1)
        misses = 0
        for _ in range(2000):
            # The machine drifts from pair to pair, and single runs have a long tail.
            speeds = [numbers.uniform(1, 2) for _ in range(15)]
            base, head = ([ratio * speed * numbers.paretovariate(8) for speed in speeds] for ratio in (1, 1.1))
            interval = intervals.ratio_interval(base, head, 0.05)
            misses += not interval.low <= 1.1 <= interval.high
        self.assertTrue(65 < misses < 130, misses)


if __name__ == "__main__":
    unittest.main()
