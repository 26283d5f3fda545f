"""A twentieth more work shows as 4 to 6 %, with its function, in programs that fork, call exec, or have a runtime."""
import json
import sys
import unittest

from project import Project

# Half of the work is before the forks.
FORKS = """#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>
volatile long sum;
__attribute__((noinline)) void load(void) { for (long i = 0; i < 4000000; ++i) sum += i; }
__attribute__((noinline)) void serve(void) { for (long i = 0; i < %d; ++i) sum += i; }
int main(void) {
  load();
  for (int i = 0; i < 4; ++i) {
    if (fork() == 0) { if (fork() == 0) serve(); else wait(0), serve(); _exit(0); }
    wait(0);
  }
  %s
}
"""
BUILD = "mkdir -p {build} && gcc -O1 -o {build}/p sum.c"
# Goroutines, a channel, garbage, a child process and a signal.
GO = """package main
import ("encoding/json"; "os"; "os/exec"; "os/signal"; "sync"; "syscall")
var kept = map[int][]byte{}
//go:noinline
func price(rounds int) (sum int) { for i := 0; i < rounds; i++ { sum += i * i %% 7 }; return }
func main() {
  var group sync.WaitGroup
  var lock sync.Mutex
  jobs := make(chan int)
  for worker := 0; worker < 8; worker++ {
    group.Add(1)
    go func() {
      defer group.Done()
      for job := range jobs {
        text, _ := json.Marshal([]int{job, price(%d)})
        lock.Lock()
        kept[job%%500] = append(make([]byte, 0, 8000), text...)
        lock.Unlock()
      }
    }()
  }
  for job := 0; job < 2000; job++ { jobs <- job }
  close(jobs)
  group.Wait()
  signals := make(chan os.Signal, 1)
  signal.Notify(signals, syscall.SIGTERM)
  exec.Command("true").Run()
  syscall.Kill(os.Getpid(), syscall.SIGTERM)
  <-signals
}
"""
# The workers end as those of a pool do, without their exit handlers.
PYTHON = """import os, signal
def steady():
    return sum(i * i for i in range(60000))
def hot():
    total = 0
    for i in range(%d):
        total += i * i
steady()
for end in (lambda: os._exit(0), lambda: os.kill(os.getpid(), signal.SIGTERM)):
    if os.fork() == 0:
        hot()
        end()
    os.wait()
"""


class Runtime(Project):
    def assert_a_twentieth_more(self, function, *mode):
        result = json.loads(self.bench(1, "--json", *(mode or ("--against", "main", "--rounds", "0"))))
        [path] = result["paths"]
        self.assertTrue(1.04 < path["instruction_ratio"] < 1.06, path)
        self.assertEqual(([one["name"] for one in path["functions"]], result["doubts"]), ([function], []))

    def check_python(self, program):
        self.set_command(program, "work.py")
        self.write("work.py", PYTHON % 30000)
        self.commit("work.py")
        self.write("work.py", PYTHON % 33000)
        self.assert_a_twentieth_more("hot (work.py)")


class RuntimesTest(Runtime):
    def test_forks(self):
        self.set_command("{build}/p", build=BUILD)
        self.write("sum.c", FORKS % (500000, ""))
        self.commit()
        self.write("sum.c", FORKS % (550000, ""))
        self.assert_a_twentieth_more("serve")

    def test_each_instruction_counts_once_across_fork_and_exec(self):
        self.write("sum.c", FORKS % (0, 'system("true"); if (!getenv("AGAIN")) '
                                        'setenv("AGAIN", "", 1), execl("build/p", "p", NULL);'))
        self.set_command("sh", "-c", "(true); exec build/p", build=BUILD)
        self.bench(0, "--save-baseline", "kept.json")
        [profile] = json.loads((self.folder / "kept.json").read_text())["profiles"]
        self.write("sum.c", FORKS.replace("i < 4;", "i < 0;") % (0, ""))
        self.set_command("build/p", build=BUILD)
        self.bench(0, "--save-baseline", "once.json")
        [once] = json.loads((self.folder / "once.json").read_text())["profiles"]
        self.assertEqual(profile["functions"]["load"], 2 * once["functions"]["load"])

    def test_a_fork_that_valgrind_cannot_see_is_a_doubt(self):
        self.set_command("{build}/p", build=BUILD + " -static -s")
        self.write("sum.c", FORKS % (1, ""))
        self.commit()
        self.write("sum.c", FORKS % (2, ""))
        self.assertIn("[uncounted-process]", self.bench(2, "--against", "main", "--rounds", "0"))

    def test_an_earlier_baseline_is_compared_as_it_was_counted(self):
        self.set_command("{build}/p", build=BUILD)
        for children, copies, exit_code in ((0, 1, 0), (1, 3, 2)):
            self.write("sum.c", FORKS.replace("i < 4;", f"i < {children};") % (0, ""))
            self.bench(0, "--save-baseline", "kept.json")
            kept = json.loads((self.folder / "kept.json").read_text())
            del kept["profiles"][0]["method"]
            kept["instructions"]["sum"] *= copies  # the child and its child each repeated the parent
            self.write("kept.json", json.dumps(kept))
            output = self.bench(exit_code, "--baseline", "kept.json", "--strict")
            self.assertIn("unchanged", output)
        self.assertIn("to resolve uncounted-process: write the baseline again", output)

    def test_go(self):
        self.environment["GOCACHE"] = str(self.folder / "cache")
        self.set_command("sh", "-c", "build/p; true", build="go build -o {build}/p p.go")
        self.write("p.go", GO % 3000)
        self.bench(0, "--save-baseline", "kept.json")
        self.bench(0, "--baseline", "kept.json", "--tolerance", "1", "--strict")
        self.write("p.go", GO % 3165)
        self.assert_a_twentieth_more("main.price", "--baseline", "kept.json")

    def test_python_with_workers(self):
        self.check_python(sys.executable)


if __name__ == "__main__":
    unittest.main()
