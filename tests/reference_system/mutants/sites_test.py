"""The sites that sites.py finds, that the pinned mutants still have theirs, and how mutants are scored."""
import unittest
from collections import Counter

import mutants
from sites import find_sites, with_schemata

SOURCE = """void Gate::Open(int count) {
  const int next = count + 1;  // count < 3
  if (is_shut_ || count >= limit_) return;
  if (Has(Bug::stuck)) Jam();
  if (is_oiled_) log_.push_back("a < b");
}
"""


class SitesTest(unittest.TestCase):
    def test_each_kind_of_change_is_found(self):
        sites = find_sites("gate.cpp", SOURCE)
        self.assertCountEqual([site.name.removeprefix("gate.cpp Gate::Open: ") for site in sites],
                              ["0 for 1 in count + 1", "2 for 1 in count + 1", "false for is_shut_",
                               "false for count >= limit_", "flip count >= limit_", "> in count >= limit_",
                               "true for is_oiled_", 'drop log_.push_back("a < b");'])

    def test_schemata_keep_the_original(self):
        sites = {site.name.partition(": ")[2]: site for site in find_sites("gate.cpp", SOURCE)}
        text = with_schemata(SOURCE, {1: sites["false for is_shut_"], 2: sites["> in count >= limit_"]})
        self.assertIn("if ((!Mutant(1) && (is_shut_)) || (Mutant(2) ? count > limit_ : count >= limit_)) return;", text)

    def test_a_header_has_sites_only_in_its_functions(self):
        header = "class Gate {\n  Gate(int);\n  bool is_open() const { return a_ && b_; }\n  int c_ = kSize + 1;\n};\n"
        self.assertEqual([site.name for site in find_sites("gate.h", header)],
                         ["gate.h is_open: true for a_", "gate.h is_open: true for b_"])

    def test_the_pinned_mutants_have_sites(self):
        pinned = [row[0] for row in mutants.read_table("pinned.tsv")]
        self.assertEqual([site.name for _, site in mutants.draw(1, 0, pinned)], pinned)

    def test_only_a_violation_kills(self):
        violation = "run: KelpieWAL violated at event 7"
        self.assertEqual(mutants.result_of(1, violation), ("killed", "KelpieWAL"))
        self.assertEqual(mutants.result_of(4, "the history is wrong")[0], "failed")
        self.assertEqual(mutants.result_of(137, "")[0], "failed")
        self.assertEqual(mutants.result_of(0, "")[0], "survived")

    def test_every_unsafe_or_unlabelled_mutant_counts(self):
        rows = [("unsafe", "killed"), ("unsafe", "failed"), ("unsafe", "unreached"), ("unlabelled", "survived"),
                ("harmless", "killed"), ("liveness", "survived")]
        self.assertEqual(mutants.score_of(Counter(rows)), (1, 4))


if __name__ == "__main__":
    unittest.main()
