"""What bench compares: the revisions of a clone for CI, a tree with itself, and a result with later sources."""
import json
import os
import re
import shlex
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from project import COMMAND, CONFIG, Project

STRICT = ("--rounds", "0", "--strict")
LOOP = "i=0; while [ $i -lt %d ]; do i=$((i+1)); done\n"


class OriginsTest(Project):
    def setUp(self):
        super().setUp()
        self.outside = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def report(self, exit_code, *arguments):
        done = subprocess.run([Path(os.environ["KELPIE_BIN"], "kelpie-checker"), "report", *arguments],
                              cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def test_only_the_revision_itself_is_refused(self):
        self.write("README.md", "")
        self.commit("README.md")
        self.assertRegex(self.bench(3, "--against", "main"), r"\[same-revision\]\n.* --against HEAD~1")
        self.assertFalse((self.folder / "build").exists())
        self.assertNotIn("warning", self.bench(0, "--against", "HEAD~1", *STRICT))
        self.write("README.md", "more")
        self.assertNotIn("warning", self.bench(0, "--against", "main", *STRICT))

    def test_after_a_push_the_remedy_finds_the_slower_commit(self):
        self.write("bench.toml", 'against = "main"\nrounds = 0\n' + CONFIG)
        self.commit()
        self.set_program(900000)
        self.commit()
        [remedy] = re.findall(r"--against \S+", self.bench(3))
        self.assertIn("Slower than HEAD~1", self.bench(1, *remedy.split()))
        self.assertIn("[same-revision] (accepted)", self.bench(0, "--accept-doubt", "same-revision"))

    def test_a_clone_needs_no_local_branch_and_the_advice_works(self):
        self.git("checkout", "-qb", "change")
        self.set_program(550000)
        self.commit()
        origin = self.folder.as_uri()
        self.git("config", "uploadpack.allowFilter", "true")
        for index, (option, revision) in enumerate((("--filter=blob:none", "main"), ("--depth=1", "main"),
                                                    ("--depth=1", "HEAD~1"))):
            self.git("clone", "-q", option, origin, self.outside / str(index))
            self.folder = self.outside / str(index)
            if option == "--depth=1":
                [advice] = re.findall("`git (fetch .*)`", self.bench(3, "--against", revision))
                self.git(*shlex.split(advice), "--quiet")
            self.assertIn(f"Slower than {revision.replace('main', 'origin/main')} by",
                          self.bench(1, "--against", revision, *STRICT))

    def test_a_copy_that_both_sides_use_is_refused(self):
        self.write("src/shop/cart.py", LOOP % 10)
        self.write("lib.sh", LOOP % 10)
        self.write("run.sh", '"$@"; true')
        self.commit(".")
        self.write("lib.sh", LOOP % 20)
        module = self.outside / "site-packages/shop/cart.py"
        module.parent.mkdir(parents=True)
        module.write_text(LOOP % 5)
        shutil.copy(self.folder / "lib.sh", self.outside)
        (self.outside / "cart.py").write_text(LOOP % 5)
        subprocess.run(["gcc", "-static", "-o", self.outside / "sum", "sum.c"], cwd=self.folder, check=True)
        subprocess.run(["gcc", "-static", "-g", "-o", self.outside / "other", "sum.c"], cwd=self.folder, check=True)
        for command, text in ((["sh", f"{self.outside}/lib.sh"], "a copy of lib.sh"),
                              ([f"{self.outside}/sum"], "and not the sum that they built"),
                              ([f"{self.outside}/other"], "built from the working tree's sum.c"),
                              (["sh", f"{self.outside}/cart.py"], ""),
                              (["sh", str(module)], "a copy of src/shop/cart.py")):
            with self.subTest(command=command):
                self.set_command("sh", "run.sh", *command, build="mkdir -p {build} && touch {build}/sum")
                self.assertIn(text and f"{text} [same-code]", self.bench(3 * bool(text), "--against", "main", *STRICT))
        self.bench(0, "--save-baseline", "kept.json")
        self.assertIn("which differs from src/shop/cart.py", self.bench(3, "--baseline", "kept.json"))
        module.write_text(LOOP % 10)
        self.bench(0, "--baseline", "kept.json", "--strict", "--tolerance", "50")

    def test_defaults_apply_unless_the_table_has_the_key(self):
        self.write("kelpie.toml", '[[bench.path]]\nname = "older"\ncommand = ["true"]\n')
        self.commit("kelpie.toml")
        for key, exit_code in (("", 2), ("strict = false", 0), ('accept-doubt = "removed-path"', 0)):
            self.write("kelpie.toml", f'[defaults]\nstrict = true\nspec = "A.tla"\n[bench]\n{key}\n'
                       + CONFIG.replace("[[path]]", "[[bench.path]]"))
            self.bench(exit_code, "--config", "kelpie.toml", "--against", "main", "--rounds", "0")
        self.write("kelpie.toml", "[defaults]\nstrict = 1\n[bench]\nrounds = 0")
        self.assertIn("kelpie.toml:2: 'strict' must be", self.bench(3, "--config", "kelpie.toml"))

    def test_a_result_is_stale_once_a_source_changes(self):
        self.write("README.md", "")
        self.commit("README.md")
        self.bench(0, "--against", "HEAD~1", *STRICT, "--save-json", "r.json")
        self.write("README.md", "more")
        self.assertNotIn("note", self.report(0, "r.json", "--save-json", "all.json"))
        self.set_program(900000)
        for result in ("r.json", "all.json"):
            self.assertIn("sum.c has changed [other-sources]", self.report(2, result))
        self.write("kelpie.toml", '[defaults]\naccept-doubt = "other-sources"\n')
        self.assertIn("[other-sources] (accepted)", self.report(0, "r.json"))
        self.folder, result = self.outside, self.folder / "r.json"
        self.write("sum.c", "of another project")
        self.assertRegex(self.report(0, result), "2 inputs .*lacks")

    def test_a_checkout_measures_the_project_of_the_current_folder_and_fails_in_json(self):
        self.write("bench.toml", "typo = 1")
        done = subprocess.run(["bash", COMMAND.parent / "kelpie", "bench", "--json"], cwd=self.folder,
                              capture_output=True, text=True)
        self.assertIn("bench.toml:1: unknown key", json.loads(done.stdout)["error"]["message"])
        self.write("r.json", done.stdout)
        self.assertRegex(self.report(3, "r.json"), "no result: .*failed")


if __name__ == "__main__":
    unittest.main()
