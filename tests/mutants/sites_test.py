"""The sites that sites.py finds, and that the pinned mutants still have theirs."""
import unittest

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

    def test_the_pinned_mutants_have_sites(self):
        pinned = [row[0] for row in mutants.read_table("pinned.tsv")]
        self.assertEqual([site.name for _, site in mutants.draw(1, 0, pinned)], pinned)


if __name__ == "__main__":
    unittest.main()
