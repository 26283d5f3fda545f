"""A model that checks less than it seems to raises a doubt, and its corrected twin raises none."""

import json
import os
import subprocess
import unittest
from xml.etree import ElementTree

from evidence_fixture import BIN, EvidenceTest, json_lines, run_verb

KILN = r"""---- MODULE Kiln ----
EXTENDS Integers, Sequences, FiniteSets, TLC, Json
VARIABLES heat, tray
vars == <<heat, tray>>
Init == heat = 0 /\ tray = [pots |-> <<0, 0>>, door |-> [shut |-> TRUE]]
Warm == heat < 3 /\ heat' = heat + 1
Fire == Warm /\ UNCHANGED tray
Cool == heat = 3 /\ heat' = 0 /\ UNCHANGED tray
Next == %s
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
Safe == heat < 9
Hot == <>(heat = 3)
%s
====
"""
SAFE = "SPECIFICATION Spec\nINVARIANT Safe\n"
FAULTY_UPDATES = ("!.pot = 1", "!.door.shot = FALSE", "!.pots[heat + 1] = 1", "!.pots[1] = 1, !.pots[0] = 1")


def kiln(model=SAFE, more="", step=r"Fire \/ Cool"):
    return {"Kiln.tla": KILN % (step, more), "Kiln.cfg": model}


def updating(update):
    return rf"Cool \/ (Warm /\ tray' = [tray EXCEPT {update}])"


def following(log, entry="Log[l]"):
    return {"Kiln.cfg": "INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE\n", "Kiln.tla": f"""---- MODULE Kiln ----
EXTENDS Integers, Sequences, TLC, Json, CSV
VARIABLES door, l
Lines(file) == SelectSeq(ndJsonDeserialize(file), LAMBDA e : "to" \\in DOMAIN e)
Log == {log}
Init == door = "shut" /\\ l = 1
Next == l <= Len(Log) /\\ {entry}.to # door /\\ door' = {entry}.to /\\ l' = l + 1
====
"""}


class ModelTest(EvidenceTest):
    def explore(self, exit_code, *options):
        return self.run_verb(exit_code, "explore", "Kiln.tla", *options)

    def result(self, *options):
        return json.loads(run_verb(self.folder, "explore", "Kiln.tla", "--json", *options).stdout)

    def tlc(self, exit_code, *options, **more):
        return self.run_verb(exit_code, "tlc", *options, "Kiln", **more)


class Doubts(ModelTest):
    def assert_doubt(self, code, files, *options):
        """The first of the codes removes the pass."""
        first = code.partition(",")[0]
        with self.subTest(files=files):
            self.write(files)
            self.assertRegex(self.explore(2, *options),
                             rf"(?s)in doubt\n.*\[{first}].*to resolve {first}: .*--accept-doubt {first}\n")
            self.explore(0, "--accept-doubt", first, *options)
            if not options:
                self.assertRegex(self.tlc(0), rf"Warning: .*\[{first}]")
        self.assert_advice(code, files, *options, exit_code=2)

    def assert_advice(self, code, files, *options, exit_code=0):
        with self.subTest(files=files):
            self.write(files)
            self.assertIn(f"[{code.partition(',')[0]}]", self.explore(exit_code, *options))
            self.assertIn(f"--accept-doubt {code}\n", self.explore(2, "--strict", *options))
            self.assertIn("(accepted)", self.explore(0, "--strict", "--accept-doubt", code, *options))

    def assert_clean(self, files, *options):
        self.write(files)
        self.assertNotIn("warning", self.explore(0, "--strict", *options))

    def test_what_a_search_leaves_undecided(self):
        self.assert_doubt("stopped-search", kiln(SAFE + "INVARIANT Stop\n", 'Stop == heat = 1 => TLCSet("exit", TRUE)'))
        self.explore(0, "--simulate", "2")
        self.assert_doubt("undecided-property", kiln(SAFE + "PROPERTY Hot\n"), "--simulate", "2")
        for options in (), ("--simulate", "2"):
            result = self.result("--skip-liveness", *options)
            self.assertEqual((result["result"], result["checked"]["properties"], result["properties_undecided"]),
                             ("ok", [], ["Hot"]))
        self.tlc(0, "-simulate", "num=2")

    def test_induction_needs_the_definitions_that_were_meant(self):
        self.write({"Kiln.cfg": "INIT Init NEXT Next INVARIANT Low", "Kiln.tla": r"""---- MODULE Kiln ----
EXTENDS Naturals
(* --algorithm Kiln
variable n = 0;
begin more: while TRUE do n := 2; end while;
end algorithm *)
\* BEGIN TRANSLATION
VARIABLE n
vars == << n >>
Init == n = 0
Next == n' = 1
\* END TRANSLATION
Low == n \in 0..1
====
"""})
        self.explore(2, "--inductive")
        result = self.result("--inductive")
        self.assertEqual((result["result"], [one["code"] for one in result["doubts"]]),
                         ("inconclusive", ["stale-translation"]))
        self.explore(0, "--inductive", "--accept-doubt", "stale-translation")

    def test_a_pass_names_what_it_checked(self):
        self.assert_clean(kiln(SAFE + "PROPERTY Hot\n"))
        self.assert_wording(self.explore(0), "checked:", "Safe", "Hot", "deadlock")
        self.assertIn("checked: invariant Safe\n", self.explore(0, "--skip-liveness", "--deadlock", "off"))

    def test_the_search_for_vacuous_parts_has_a_limit(self):
        doubled = "P0 == heat # 7\n" + "".join(f"P{i + 1} == P{i} /\\ P{i}\n" for i in range(13))
        self.assert_clean(kiln(SAFE + "INVARIANT P3\n", doubled))
        self.write(kiln(SAFE + "INVARIANT P13\n", doubled))
        self.assertIn("20000 parts of formulas", self.explore(2, "--strict"))

    def test_a_long_audit_shows_its_progress(self):
        slow = r"Slow == \A a, b \in 1..1000 : a * b + heat # 0"
        self.write(kiln(more=slow, step=r"heat' = (heat + 1) % 20000 /\ UNCHANGED tray",
                        model="SPECIFICATION Spec\nCHECK_DEADLOCK TRUE\n"))
        command = [BIN / "kelpie-checker", "explore", "Kiln.tla", "--strict", "--progress", "1", "--workers", "1"]
        with subprocess.Popen(command, cwd=self.folder, text=True, stdout=subprocess.DEVNULL,
                              stderr=subprocess.PIPE) as process:
            is_shown = any("looking for vacuous or forgotten formulas" in line for line in process.stderr)
            process.kill()
        self.assertTrue(is_shown)

    def test_nothing_is_checked(self):
        model = "SPECIFICATION Spec\nCHECK_DEADLOCK FALSE\n"
        self.assert_doubt("nothing-checked", kiln(model))
        self.assert_doubt("nothing-checked", kiln(model), "--simulate", "2")
        self.assert_doubt("nothing-checked", kiln(model + "PROPERTY Hot\n"), "--skip-liveness")
        self.assert_advice("only-deadlock", kiln("SPECIFICATION Spec\n"))
        self.explore(0, "--strict", "--accept-doubt", "nothing-checked")
        self.assert_clean({"Kiln.tla": "---- MODULE Kiln ----\nASSUME {1} # {}\n====\n", "Kiln.cfg": ""})
        self.assert_clean(kiln("SPECIFICATION Spec\nCHECK_DEADLOCK TRUE\n"))
        self.assert_clean(kiln("SPECIFICATION Spec\n", step=r'Assert(heat < 9, "hot") /\ (Fire \/ Cool)'))

    def test_no_behavior_is_left(self):
        for bound in ("heat > 0", "heat < 1"):
            self.assert_doubt("no-behavior", kiln(SAFE + "CONSTRAINT C\n", "C == " + bound))
        self.assert_doubt("no-behavior", kiln(SAFE + "CONSTRAINT C\n", "C == heat > 0"), "--simulate", "2")
        self.assert_doubt("no-behavior", kiln(step="Cool"), "--deadlock", "off")
        self.assert_doubt("no-behavior", kiln(step="Cool \\/ UNCHANGED vars"))
        self.assert_advice("only-stuttering", kiln("INIT Init NEXT Stay INVARIANT Safe", "Stay == UNCHANGED vars"))
        live = SAFE + "PROPERTY Hot\n"
        self.assert_doubt("no-fair-behavior,untaken-action", kiln(live + "CONSTRAINT C\n", "C == heat < 3"))
        self.assert_doubt("no-fair-behavior,untaken-action",
                          kiln(live + "ACTION_CONSTRAINT C\n", "C == heat' > heat"))
        self.assert_doubt("no-fair-behavior,unused-action",
                          kiln("SPECIFICATION S\nPROPERTY Hot\nCHECK_DEADLOCK FALSE\n",
                               r"S == Spec /\ WF_vars(Cool)", "Fire"))
        self.assert_clean(kiln(live + "CONSTRAINT C\n", "C == heat < 6",
                               r"Fire \/ Cool \/ (heat' = heat + 1 /\ UNCHANGED tray)"))

    def test_a_formula_cannot_fail(self):
        self.assert_doubt("initial-property", kiln(SAFE + "PROPERTY P\n", "P == heat < 2"))
        for code, formula in (("constant-formula", "[](1 < 2)"), ("tautology", "WF_vars(Next)"),
                              ("tautology,vacuous-property", r"\A n \in 3..1 : <>(heat = n)")):
            self.assert_advice(code, kiln(SAFE + "PROPERTY P\n", "P == " + formula))
        self.assert_advice("constant-formula", kiln(SAFE + "INVARIANT P\n", "P == 1 < 2"))
        for formula in (r"Init /\ [][Next]_vars", "[]Safe", "WF_vars(Cool)", r"WF_vars(Next) /\ Hot"):
            self.assert_clean(kiln(SAFE + "PROPERTY P\n", "P == " + formula))
        self.assert_clean(kiln(SAFE + "INVARIANT P\n", 'P == TLCGet("level") < 9'))

    def test_no_state_satisfies_the_left_side_of_a_property(self):
        for formula in ("heat = 1 => <>(heat = 9)", "heat = 7 ~> heat = 9", "[](heat = 7 => <>(heat = 9))",
                        r"\A n \in 5..6 : heat = n ~> heat = 9", r"Hot /\ (heat = 7 ~> heat = 9)"):
            self.assert_advice("vacuous-property", kiln(SAFE + "PROPERTY P\n", "P == " + formula), "--workers", "2")
        for formula in ("heat = 0 => Hot", "heat = 3 ~> heat = 0", r"\A n \in 3..6 : heat = n ~> heat = 0",
                        "[](heat = 2 => Hot)", "IF heat = 1 THEN []Safe ELSE Hot"):
            self.assert_clean(kiln(SAFE + "PROPERTY P\n", "P == " + formula))

    def assert_properties(self, vacuous, tested, files):
        for formula in vacuous + tested:
            with self.subTest(formula=formula):
                self.write(files(formula))
                out = self.explore(2 if formula in vacuous else 0, "--strict", "--workers", "2")
                self.assertEqual("[vacuous-property]" in out, formula in vacuous)

    def test_no_step_tests_a_property(self):
        more = r"""Rises(n) == LET m == n + 1 IN heat = n => heat' = m
                   Always(n) == [][Rises(n)]_vars
                   Both(F, G) == F /\ G
                   Melt == heat = 7 /\ Cool
                   P == """
        shapes = ("[][heat = # => heat' = 3]_heat", "Always(#)", r"\A n \in {#, 8} : Always(n) /\ Hot",
                  r"[][\A n \in {#} : Safe /\ Rises(n) /\ Rises(0)]_vars", r"Always(1) /\ Always(#)",
                  r"\A n \in {#} : LET m == n IN [](heat = m => Safe) /\ Always(m - m)", "[](heat = # => []Safe)",
                  r"\A n \in {#} : (heat = 1 ~> heat = 0) /\ (heat = n ~> heat = 0)", r"Hot /\ [][Rises(#)]_vars",
                  "[][IF heat' = # THEN Safe ELSE TRUE]_vars", "[][Safe]_(heat = #)")
        vacuous = ["[][Melt => Safe]_vars", "[][Warm]_tray", r"\A n \in 1..2 : [][Warm]_(tray.pots[n])",
                   "[][heat' = heat]_tray", "[][UNCHANGED heat]_tray"]
        tested = ["[][Cool => Safe]_vars", r"Init /\ [][Next \/ Melt]_vars", r"Init /\ [][Next /\ Rises(7)]_vars",
                  "[][UNCHANGED tray]_tray", "[][tray' = tray]_tray", "[][FALSE]_tray", "Both(Hot, Always(1))",
                  "[][heat = 1 => heat' # 0]_(heat = 0)"]
        self.assert_properties(vacuous + [one.replace("#", "7") for one in shapes],
                               tested + [one.replace("#", "2") for one in shapes],
                               lambda formula: kiln(SAFE + "PROPERTY P\n", more + formula))

    def test_a_condition_is_found_in_each_form(self):
        shapes = ("<>(heat = @) => Hot", "[]<>(heat = @) => []Hot", "<>[](heat = @ => Safe)",
                  r"[][heat > 0 => (Safe /\ (heat = @ => Warm))]_vars", r"[][heat # @ \/ Warm]_vars",
                  r"[][~(heat = @ /\ heat' = 0)]_vars", "heat = 3 ~> [](heat = @ => Safe)")
        self.assert_properties([one.replace("@", "7") for one in shapes], [one.replace("@", "2") for one in shapes],
                               lambda formula: kiln(SAFE + "PROPERTY P\n", "P == " + formula))
        for shape in (r"~\E n \in 1..2 : n > 1 /\ heat = @ /\ tray.pots[n] > 0", r"~(heat = @) \/ Safe",
                      "heat < 3 => (heat = @ % 4 => Safe)", r"{n \in 2..3 : heat = @ /\ heat > n} = {}",
                      r"\A n \in 1..2 : Safe /\ (heat = @ => Safe)", r"heat = 0 => ~\E n \in @..heat : n > 0"):
            self.assert_clean(kiln(SAFE + "INVARIANT P\n", "P == " + shape.replace("@", "2")))
            self.assert_strict_doubt("vacuous-invariant",
                                     kiln(SAFE + "INVARIANT P\n", "P == " + shape.replace("@", "7")))

    def assert_strict_doubt(self, code, files):
        self.write(files)
        self.assertIn(f"--accept-doubt {code}\n", self.explore(2, "--strict"))
        self.explore(0)

    def test_a_formula_forbids_a_misspelled_string(self):
        for shape in ('heat > 0 => ToString(heat) # "%s"', r'~(heat > 0 /\ ToString(heat) = "%s")',
                      r'heat > 0 => ToString(heat) \notin {"%s"}',
                      r'Safe /\ ToString(heat) \in {"1", "%s"} => heat < 2',
                      r'{n \in 0..3 : ToString(n + heat) = "%s"} \subseteq {0}',
                      r'Cardinality({n \in 0..3 : ToString(n + heat) = "%s"}) < 1 + 1',
                      r'Cardinality({n \in 0..3 : ToString(n + heat) = "%s"}) <= 1'):
            self.assert_clean(kiln(SAFE + "INVARIANT P\n", "P == " + shape % "0"))
            self.assert_strict_doubt("vacuous-invariant", kiln(SAFE + "INVARIANT P\n", "P == " + shape % "O"))

    def test_a_premise_has_a_name_or_a_goal_holds_at_once(self):
        self.assert_properties(["Often(7) => Hot", r"(\E n \in 7..8 : Often(n)) => Hot", "<>(heat = 1 => heat = 9)"],
                               ["Often(2) => Hot", r"Often(7) \/ Often(2) => Hot", "Often(0)"],
                               lambda one: kiln(SAFE + "PROPERTY P\n", "Often(k) == []<>(heat = k) P == " + one))

    def test_a_constant_switches_an_action_off(self):
        for guard, exit_code in (("Faulty", 0), ("~Sound", 0), (r"Sound /\ heat = 7", 2)):
            self.write(kiln("INIT Init NEXT Steps INVARIANT Safe CONSTANTS Faulty = FALSE Sound = TRUE",
                            rf"CONSTANTS Faulty, Sound Crack == {guard} /\ Cool Steps == Next \/ Crack"))
            out = self.explore(exit_code, "--strict")
        self.assertRegex(out, r"Kiln.tla:13: .* Crack \[untaken-action]")

    def test_strict_names_the_formulas_that_the_model_file_omits(self):
        self.write(kiln(SAFE + "CONSTRAINT C\n", "C == heat < 8 Mild == heat < 4"))
        self.assertIn("not check C (a CONSTRAINT only leaves states out), Hot, Mild [", self.explore(0, "--strict"))
        self.write(kiln(SAFE + "PROPERTY Hot\n"))
        self.assertNotIn("unlisted-formula", self.explore(0, "--strict"))

    def test_a_forgotten_invariant_is_violated(self):
        for formula in ("heat < 2", r"\A n \in 2..3 : heat # n", r"Safe /\ (heat = 3 => ~tray.door.shut)"):
            self.assert_strict_doubt("unlisted-invariant", kiln(more="Mild == " + formula))
            self.write(kiln(SAFE + "INVARIANT Mild", "Mild == " + formula))
            self.explore(1)
        for formula in ("heat = 2", "heat + 1", "tray.pots[heat] = 0", 'heat < 2 /\\ JsonSerialize("out", <<1>>)'):
            self.assert_clean(kiln(more="Other == " + formula))
        self.assertFalse((self.folder / "out").exists())

    def test_a_theorem_or_a_forgotten_safety_property_is_violated(self):
        for claim in ("THEOREM Spec => []Mild", r"THEOREM T == Spec => [](Safe /\ Mild) /\ Hot", "P == []Mild",
                      "P == [][Mild']_vars"):
            for model in (SAFE, "INIT Init NEXT Next INVARIANT Safe"):
                self.assert_strict_doubt("unlisted-invariant", kiln(model, "Mild == heat < 2 " + claim))
                self.assert_clean(kiln(model, "Mild == heat < 4 " + claim))
        for other in ("P == []<>Mild", r"P == Init /\ [][Fire]_vars THEOREM P => []Mild"):
            self.assert_clean(kiln(more="Mild == heat < 2 " + other))

    def test_forgotten_liveness_and_predicates_of_steps_are_violated(self):
        for claim in ("P == <>(heat = 6 - %d)", r"P == \A n \in 1..2 : heat = n ~> heat = 6 - %d",
                      "THEOREM Spec => <>[](heat <= %d)", r"P == \A n \in 0..1 : [](heat - n <= %d)",
                      "P == heat' >= heat - %d", r"P == \A n \in 1..2 : heat = n => heat' <= %d",
                      r"Q == heat <= %d P == Q /\ Next => Q'", r"Q == heat <= %d LEMMA Q /\ [Next]_vars => Q'"):
            with self.subTest(claim=claim):
                self.assert_strict_doubt("unlisted-invariant", kiln(more=claim % 2))
                self.assert_clean(kiln(more=claim % 3))
        self.assert_clean(kiln("INIT Init NEXT Next INVARIANT Safe", "THEOREM Spec => Hot P == []Hot"))
        self.assert_clean(kiln(more="P == <>(heat = 9)"), "--skip-liveness")
        self.assert_clean(kiln(more="Stay == heat' = heat Rise == heat' > heat Fair == WF_heat(heat' = 9)"))

    def test_each_forgotten_formula_has_its_own_result(self):
        self.write(kiln(more="A == heat < 3 B == heat < 9 C == heat < 1 D == tray.pots[heat + 1] = 0"))
        for workers in "12":
            self.assertRegex(self.explore(2, "--strict", "--workers", workers),
                             r"(?s)violates A,.*violates C,.*may violate D,.* an error.*not check B, Hot \[")
        self.explore(0, "--strict", "--accept-doubt", "unlisted-invariant")
        self.write(kiln(more="P == [](heat = 1 => <>(heat = 2 /\\ <>(heat = 3)))"))
        self.assertIn("ended at the limit --max-tableau", self.explore(2, "--strict", "--max-tableau", "1"))

    def test_a_costly_forgotten_invariant_fails_late(self):
        self.assert_strict_doubt("unlisted-invariant", {"Kiln.cfg": "INIT Init NEXT Next INVARIANT T", "Kiln.tla": r"""
            ---- MODULE Kiln ----
            EXTENDS Naturals
            VARIABLE x
            Init == x = 0
            Next == x' = (x + 1) % 16000
            T == x >= 0
            Late == \A i \in 1..3000 : x * i # 8000 * i
            ===="""})

    def test_a_conclusion_follows_from_its_condition(self):
        for shape in (r"~(heat = 1 /\ %s = 2)", r"heat = 1 => %s \in {0, 1}",
                      r"\A n \in 1..2 : Safe /\ heat = n => %s # 3"):
            self.assert_strict_doubt("vacuous-invariant", kiln(SAFE + "INVARIANT P", "P == " + shape % "heat"))
            self.assert_clean(kiln(SAFE + "INVARIANT P", "P == " + shape % "tray.pots[1]"))

    def test_a_branch_can_never_be_taken(self):
        def files(action):
            return kiln("INIT Init NEXT Steps INVARIANT Safe",
                        rf"""Set(n) == heat' = n Mode == IF heat = 1 THEN "warm" ELSE "cold"
                             Steps == Next \/ ({action})""")

        for code, shape, wrong, right in (
                ("untaken-action", r"heat' = 0 /\ tray' = tray /\ IF heat = 1 THEN TRUE ELSE %s", "heat' = 9", "Safe"),
                ("untaken-action", r"tray' = tray /\ IF heat = 1 THEN Set(0) ELSE Set(1) /\ %s", "Set(9)", "Set(1)"),
                ("untaken-action", r"Set(0) /\ tray' = tray /\ CASE heat' = 1 -> %s [] OTHER -> TRUE",
                 "Set(9)", "Safe"),
                ("untaken-action", r'UNCHANGED tray /\ Set(IF Mode = "%s" THEN 2 ELSE 0)', "worm", "warm"),
                ("untaken-action", r'UNCHANGED tray /\ Set(0) /\ Mode \in {"cold", "%s"}', "Warm", "warm"),
                ("changed-and-unchanged,untaken-action",
                 r"UNCHANGED vars /\ IF heat = 1 THEN TRUE ELSE %s", "Set(9)", "Safe")):
            with self.subTest(shape=shape):
                self.assert_strict_doubt(code, files(shape % wrong))
                self.assert_clean(files(shape % right))

    def test_a_flag_records_errors(self):
        def files(look):
            return kiln("INIT Init NEXT Steps INVARIANT P",
                        rf"Look == UNCHANGED heat /\ {look} Steps == Next \/ Look P == Safe /\ tray.door.shut")

        for look in ("tray' = [tray EXCEPT !.door.shut = Safe]", "IF Safe THEN tray' = tray ELSE tray' = 0"):
            self.assert_clean(files(look))
        self.assert_strict_doubt("vacuous-invariant", files("UNCHANGED tray"))
        self.assert_strict_doubt("untaken-action,vacuous-invariant", files("tray' = tray"))
        self.assert_strict_doubt("untaken-action", files(r"heat = 7 /\ tray' = 0"))
        self.assert_clean(kiln(SAFE + "INVARIANT P", r"P == tray.door.shut \in BOOLEAN"))

    def test_a_set_or_a_goal_has_a_misspelled_string(self):
        more = 'Mode(n) == IF heat = n THEN "warm" ELSE IF heat = 0 THEN "cold" ELSE "mild" '
        for kind, shape in (("INVARIANT", r'P == Cardinality({n \in 1..2 : Mode(n) \in {"cold", "%s"}}) # 3'),
                            ("INVARIANT", r'Some == {"cold", "%s"} P == Mode(1) \in Some => heat < 2'),
                            ("INVARIANT", r'P == LET on == Mode(1) = "%s" IN ~on \/ Safe'),
                            ("PROPERTY", r'P == heat = 2 ~> Mode(1) \in {"cold", "%s"}')):
            self.assert_clean(kiln(SAFE + kind + " P", more + shape % "warm"))
            self.assert_strict_doubt("vacuous-" + kind.lower(), kiln(SAFE + kind + " P", more + shape % "worm"))
            self.assertIn("`worm`; did you mean `warm`?", self.explore(2, "--strict"))

    def test_a_key_is_missing_only_before_resume(self):
        self.write(kiln(step=updating("!.pots[heat] = 0")))
        self.explore(2, "--max-states", "2", "--checkpoint", "saved")
        self.assertIn("[except-outside-domain]", self.explore(2, "--strict", "--resume", "saved"))

    def test_an_invariant_is_listed_as_a_constraint(self):
        def files(formula):
            return kiln(SAFE + "CONSTRAINT C", "C == " + formula, r"Fire \/ Cool \/ (heat' = heat + 1 /\ tray' = tray)")

        for formula in ("heat # 4", "heat = 4 => ~tray.door.shut", r"\A n \in 4..5 : heat # n"):
            self.assert_strict_doubt("unlisted-invariant", files(formula))
        for bound in ("heat < 4", "3 >= heat", r"heat \in 0..3"):
            self.assert_clean(files(bound))
        self.assert_clean(kiln(SAFE + "CONSTRAINT C", "C == heat # 4"))

    def test_the_constants_alone_make_an_invariant_true(self):
        for formula in (r"\A a, b \in W : heat = a /\ heat % 4 = b => a = b",
                        r"Cardinality({a \in W : heat = a}) <= 1",
                        r"\A a, b \in W : a = b \/ ~(heat = a /\ heat % 4 = b)", "Cardinality(Busy) < 2",
                        "Cardinality(At(0)) <= 1", r"\A n \in 0..1 : Cardinality(At(n)) <= 1",
                        r"\A a \in W : Safe /\ ~\E b \in W : heat = a /\ heat % 4 = b /\ a # b",
                        r"\E a \in 1..2 : a \in W => Safe"):
            more = r"W == 1..%d Busy == {a \in W : heat = a} At(k) == {a \in W : heat = a + k} P == "
            self.assert_clean(kiln(SAFE + "INVARIANT P", more % 2 + formula))
            self.assert_strict_doubt("vacuous-invariant", kiln(SAFE + "INVARIANT P", more % 1 + formula))
        self.assert_strict_doubt("vacuous-invariant", kiln(SAFE + "INVARIANT P", "P == heat = 1 => TRUE"))
        for formula in (r"\A n \in {heat} : Safe => n < 4", "Low(heat)", "heat > 3 => FALSE",
                        r"Cardinality({n \in 4..5 : heat = n}) < 1"):
            self.assert_clean(kiln(SAFE + "INVARIANT P", "Low(n) == Safe => n < 4 P == " + formula))

    def test_a_goal_holds_wherever_its_condition_does(self):
        shapes = (r"heat = 1 ~> heat \in {%d, 3}", r"\A n \in 1..2 : heat = n ~> heat >= %d",
                  "[](heat = 1 => <>(heat = %d))")
        self.assert_properties([one % 1 for one in shapes], [one % 2 for one in shapes],
                               lambda formula: kiln(SAFE + "PROPERTY P", "P == " + formula))

    def test_an_action_has_no_name_or_no_effect_or_only_leaves_the_constraint(self):
        for step in (r"heat = %d /\ heat' = 3 /\ tray' = tray", r"\E n \in {%d} : Cool \/ (Fire /\ heat' = n)"):
            self.assert_clean(kiln(step=r"Fire \/ Cool \/ (" + step % 2 + ")"))
            self.assert_strict_doubt("untaken-action", kiln(step=r"Fire \/ Cool \/ (" + step % 7 + ")"))
        more = r"C == heat < 4 Flare == heat' = %s /\ tray' = tray Steps == Next \/ Flare"
        model = "INIT Init NEXT Steps INVARIANT Safe CONSTRAINT C"
        self.assert_clean(kiln(model, more % 0))
        self.assert_strict_doubt("untaken-action", kiln(model, more % 4))
        self.assert_strict_doubt("untaken-action", kiln(model, more % "heat"))

    def test_a_cycle_names_its_last_step(self):
        self.write(kiln(SAFE + "PROPERTY P\n", "P == <>(heat = 9)"))
        self.assertIn("back to state 1: Cool()", self.explore(1))

    def test_an_action_is_left_out_of_next(self):
        drop = r"Drop(n) == heat' = n /\ UNCHANGED tray "
        for more in ("", "Fair == WF_vars(Drop(0))", r"Faults == Drop(0) \/ Drop(1)"):
            self.assert_strict_doubt("unused-action", kiln(more=drop + more))
        for more in (r"Faulty == Next \/ Drop(0)", r"Other == Init /\ [][Drop(0)]_vars"):
            self.assert_clean(kiln(more=drop + more))
        self.assert_clean(kiln(more=r"Set(n) == heat' = n Done == heat = 9 /\ UNCHANGED vars"))

    def test_an_action_property_lacks_a_prime_or_a_variable(self):
        def files(formula):
            return kiln(SAFE + "PROPERTY P\n", "P == " + formula)

        for formula in ("[][heat = 1 => Safe]_vars", "[][heat' > 0 => heat >= heat]_heat",
                        r"\A n \in 1..2 : [][tray.pots[n] = tray.pots[n]]_vars"):
            self.assert_advice("missing-prime", files(formula))
        self.assert_clean(files("[][tray.door.shut]_heat"))
        self.assert_clean(files("[][heat < 4]_heat"))
        self.assert_clean(files("[][heat' # heat => tray' = tray]_heat"))
        for action in ("tray' = tray", r"heat' < 9 /\ UNCHANGED tray", r"\A n \in 1..2 : tray.pots[n]' = 0",
                       r"(heat' # heat => Safe) /\ tray' = tray"):
            self.assert_strict_doubt("narrow-subscript", files(f"[][{action}]_heat"))
            self.assert_clean(files(f"[][{action}]_vars"))
        self.assert_clean(files(r"[][Fire \/ Cool]_heat"))

    def test_a_counterexample_ends_with_the_false_conjunct(self):
        for kind, formula, conjunct in (("INVARIANT", r"Safe /\ Mild", "heat < 2"),
                                        ("INVARIANT", r"Safe /\ heat > 0", "heat > 0"),
                                        ("INVARIANT", r"\A n \in 1..2 : heat # n + 1", r"heat # n \+ 1"),
                                        ("PROPERTY", r"[](Safe /\ Mild)", "heat < 2"),
                                        ("PROPERTY", r"[][Safe /\ heat' > heat]_vars", "heat' > heat")):
            with self.subTest(formula=formula):
                self.write(kiln(SAFE + kind + " P\n", "Mild == heat < 2 P == " + formula))
                self.assertRegex(self.explore(1, "--html", "page.html"), conjunct + " +FALSE")
                self.assertIn("breaks the", (self.folder / "page.html").read_text())
                self.assertIsNone(self.result()["stuck"])

    def test_a_log_that_cannot_be_read_has_only_its_error(self):
        self.write(following('Lines("e")'), {"e": '{"to": "open"}\n{"to'})
        self.assertEqual([one["code"] for one in self.result()["diagnostics"]], ["evaluation-bad-file"])

    def test_a_refinement_need_not_take_each_action(self):
        self.write({"Oven.tla": r"""---- MODULE Oven ----
            VARIABLE t
            Next == (t' # 9 \/ t = 8) /\ (t = 7 => t' = 8)
            Spec == t = 0 /\ [][Next]_t /\ WF_t(t = 7 /\ t' = 8)
            ===="""})
        more = "O == INSTANCE Oven WITH t <- heat Of(n) == INSTANCE Oven WITH t <- heat * n P == "
        self.assert_properties(["Of(tray.pots[1])!Spec"], ["O!Spec", "[][O!Next]_heat", r"\A n \in 1..2 : Of(n)!Spec"],
                               lambda formula: kiln(SAFE + "PROPERTY P\n", more + formula))

    def test_a_condition_counts_before_resume_and_under_a_view(self):
        for heat, exit_code in ((0, 0), (7, 2)):
            self.write(kiln(SAFE + "PROPERTY P VIEW V", f"V == heat P == [][heat = {heat} => Warm]_vars"))
            self.explore(2, "--max-states", "3", "--checkpoint", str(heat))
            self.explore(exit_code, "--strict", "--resume", str(heat))

    def test_vacuous_properties_under_symmetry(self):
        def files(formula):
            return {"Kiln.cfg": "SPECIFICATION Spec CONSTANTS a = a b = b SYMMETRY S PROPERTY P", "Kiln.tla": rf"""
                ---- MODULE Kiln ----
                EXTENDS TLC
                CONSTANTS a, b
                VARIABLE hot
                Pots == {{a, b}}
                S == Permutations(Pots)
                Next == \E p \in Pots : hot' = IF hot = {{}} THEN {{p}} ELSE {{}}
                Spec == hot = {{}} /\ [][Next]_hot /\ WF_hot(Next)
                P == {formula}
                ===="""}

        for shape in ("%s ~> hot = {}", "[][(%s) => hot' = {}]_hot"):
            tested = [shape % r"a \in hot", shape % r"b \in hot", r"\A p \in Pots : " + shape % r"p \in hot"]
            self.assert_properties([shape % "hot = Pots"], tested, files)

    def test_a_state_predicate_stands_beside_liveness(self):
        for formula in (r"Safe /\ Hot", r"\A n \in 1..2 : heat < n /\ Hot", r"heat < 1 /\ []Safe"):
            self.assert_advice("vacuous-property", kiln(SAFE + "PROPERTY P\n", "P == " + formula))

    def test_two_invariants_share_a_let(self):
        for heat, exit_code in ((1, 0), (7, 2)):
            self.write(kiln(SAFE + "INVARIANT P\n", rf"Q(n) == LET m == n IN heat = m => Safe P == Q({heat}) /\ Q(2)"))
            self.explore(exit_code, "--strict")

    def test_effects_do_not_prevent_the_audit_and_are_not_repeated(self):
        step = r'Fire \/ (Cool /\ PrintT("cooled"))'
        model = SAFE + "CONSTRAINT C "
        more = 'C == TLCGet("level") < 9 P == '
        for code, listed, formula in (("vacuous-invariant", "INVARIANT P", "heat = 7 => Safe"),
                                      ("vacuous-property", "PROPERTY P", "[][heat' = 7 => Safe]_vars"),
                                      ("vacuous-property", "PROPERTY P", "heat = 7 ~> heat = 0"),
                                      ("unlisted-invariant", "", "[][heat' > heat]_vars")):
            self.assert_strict_doubt(code, kiln(model + listed, more + formula, step))
            self.assertEqual(self.explore(2, "--strict").count("cooled"), self.explore(0).count("cooled"))
        self.write(kiln(SAFE + "PROPERTY P", "P == [][heat' = 7 => Safe]_vars ASSUME TLCSet(1, TRUE)",
                        r"TLCGet(1) /\ (Fire \/ Cool)"))
        self.assertIn("[skipped-audit]", self.explore(0, "--strict"))

    def test_strict_demands_that_each_action_and_invariant_is_exercised(self):
        def invariant(formula):
            return kiln(SAFE + "INVARIANT P\n", "P == " + formula)

        def wrapping(heat):
            return kiln("INIT Init NEXT Steps INVARIANT Safe",
                        rf"Vent(n) == heat = n /\ Cool Steps == Fire \/ Cool \/ Vent({heat})")

        self.assert_clean(wrapping(3))
        for code, files in (("vacuous-invariant", invariant("heat = 7 => heat = 9")),
                            ("vacuous-invariant", invariant(r"\A n \in 1..2 : tray.pots[n] > 0 => heat = 9")),
                            ("vacuous-invariant", invariant(r"Safe /\ (heat = 7 => heat = 9)")),
                            ("vacuous-invariant", kiln(SAFE + "INVARIANT P\n",
                                                       r"Q == heat > 3 => Safe P == Safe /\ Q")),
                            ("untaken-action", wrapping(7)),
                            ("untaken-action", kiln(SAFE + "CONSTRAINT C\n", "C == heat < 3"))):
            self.write(files)
            for workers in "12":
                self.assertIn(f"--accept-doubt {code}\n", self.explore(2, "--strict", "--workers", workers))
            self.explore(0, "--strict", "--accept-doubt", code)
            self.explore(0)
        self.assert_clean(invariant("heat = 3 => tray.door.shut"))

    def test_an_action_contradicts_its_unchanged(self):
        self.assert_advice("changed-and-unchanged,untaken-action",
                           kiln(step=r"Fire \/ Cool \/ (Warm /\ UNCHANGED vars)"))
        for action in (r"heat' = 7 /\ UNCHANGED <<tray, heat>>", r"UNCHANGED vars /\ IF TRUE THEN heat' = 7 ELSE TRUE",
                       r"\E n \in 1..2 : heat' = n /\ UNCHANGED vars", r"heat' = tray.pots[1] /\ UNCHANGED vars"):
            codes = "changed-and-unchanged" + (",untaken-action" if "7" in action else "")
            self.assert_advice(codes, kiln(step=rf"Fire \/ Cool \/ ({action})"))
        self.assert_clean(kiln(step=r"Fire \/ Cool \/ (UNCHANGED tray /\ IF heat < 3 THEN Warm ELSE UNCHANGED heat)"))

    def test_except_outside_the_domain_is_found_by_every_search(self):
        for update in FAULTY_UPDATES:
            for options in ((), ("--workers", "3"), ("--no-caches",), ("--simulate", "2"), ("--checkpoint", "saved")):
                self.assert_advice("except-outside-domain", kiln(step=updating(update)), *options)
        self.assertIn("STARTMSG 2144:3", self.tlc(0, "-tool"))
        self.assert_clean(kiln(step=updating("!.pots[1 + (heat % 2)] = 1, !.door.shut = FALSE")))

    def test_only_the_steps_of_a_counterexample_count(self):
        for bound, is_met in ((2, False), (3, True)):
            self.write(kiln(SAFE + "INVARIANT P\n", f"P == heat < {bound}", updating("!.pots[heat + 1] = 1")))
            for workers in "13":
                self.assertEqual("EXCEPT" in self.explore(1, "--strict", "--workers", workers), is_met)

    def test_a_loaded_behavior_is_a_behavior(self):
        for bound in (0, 2):
            self.write(kiln(SAFE + "INVARIANT P\n", f"P == heat < {bound}"))
            self.explore(1, "--dump-trace", f"{bound}.json")
            self.assert_clean(kiln(), "--load-trace", f"{bound}.json")

    def test_a_log_is_empty_or_unread(self):
        self.write(following('Lines("a")'))
        self.assert_doubt("empty-log", {"a": ""})
        self.assert_doubt("empty-log", {"a": '{"noise": 1}\n'})
        self.assert_doubt("unread-log", {"a": '{"to": "shut"}\n'})
        self.assert_clean({"a": '{"to": "open"}\n'})
        self.assert_doubt("unknown-cursor", {}, "--simulate", "1")

    def test_a_property_about_the_end_of_a_log_may_have_a_view(self):
        text = following('Lines("a")')["Kiln.tla"].replace("====", r"""V == l
All == [](l <= Len(Log) => [](TLCGet("queue") = 1 \/ l > Len(Log)))
====""")
        self.write({"Kiln.tla": text, "Kiln.cfg": "INIT Init NEXT Next VIEW V PROPERTY All CHECK_DEADLOCK FALSE"})
        for last, exit_code in (("shut", 0), ("open", 1)):
            self.write({"a": json_lines([{"to": "open"}, {"to": last}])})
            self.explore(exit_code)

    def test_check_has_those_that_apply_to_it(self):
        self.write({"t.jsonl": json_lines({"updates": {"heat": heat}} for heat in (1, 2, 3, 0))})
        for files, codes in ((kiln(), []), (kiln(step=updating("!.pot = 1")), ["except-outside-domain"]),
                             (kiln(SAFE + "PROPERTY P\n", "P == heat < 2"), ["initial-property"]),
                             (kiln(SAFE + "INVARIANT P\n", "P == TRUE"), ["constant-formula"])):
            self.write(files)
            result = self.check_json(2 if codes else 0, "t.jsonl", "--spec", "Kiln.tla", "--strict")
            self.assertEqual([one["code"] for one in result["doubts"]], codes)

    def test_a_violation_of_another_model_is_in_doubt(self):
        misspelt = kiln(SAFE + "INVARIANT P CONSTANT top = 9", "Top == 2 P == heat < Top")
        for code, files in (("unknown-constant", misspelt),
                            ("model-view", kiln(SAFE + "PROPERTY P VIEW V", "V == heat P == <>(heat = 9)"))):
            with self.subTest(code=code):
                self.write(files)
                self.assertRegex(self.explore(2),
                                 rf"(?s)inconclusive: [^\n]*violation.*state 3.*P is violated.*\[{code}]")
                self.explore(1, "--accept-doubt", code)
                self.assertRegex(self.tlc(13 if code == "model-view" else 12), r"`top`.* not used|the VIEW omits")

    def test_each_report_fails_with_a_doubt(self):
        self.write(kiln("SPECIFICATION Spec\nPROPERTY Safe\n"))
        result = self.result("--strict", "--junit", "r.xml", "--html", "r.html")
        self.assertEqual((result["result"], result["limit"]["option"]), ("limit", "--accept-doubt"))
        self.assertIn("initial-property", ElementTree.parse(self.folder / "r.xml").find(".//error").text)
        self.assertIn("initial-property", (self.folder / "r.html").read_text())
        self.assertEqual([(one["code"], one["line"]) for one in result["doubts"]],
                         [("initial-property", 11), ("unlisted-formula", None)])
        self.assertEqual(result["checked"]["properties"], ["Safe"])


class FileLines(ModelTest):
    def test_a_stuck_line_has_its_place_in_the_file(self):
        self.write({"a": '{"n": 1}\r\n\r\n{"to": "open"}\r\n \n{"to": "open"}\n{"to": "open"}',
                    "b": json_lines([{"to": "open", "t": 3}, {"to": "shut", "t": 4}]),
                    "c": json_lines([{}, {}, {"to": "open", "t": 1}]),
                    "d": json_lines([{}] + [{"to": {"to": "open"}}] * 2), "e": "to\nopen\nopen\n"})
        for log, place in (('Lines("a")', "a:5"), ('Tail(Lines("a"))', "a:6"),
                           (r'SortSeq(Lines("b") \o Lines("c"), LAMBDA x, y : x.t < y.t)', "b:1"),
                           (r'[i \in 1..2 |-> Lines("d")[i].to]', "d:3"), ('Tail(CSVRead(<<"to">>, ",", "e"))', "e:3")):
            self.write(following(log))
            for options in ((), ("--workers", "2"), ("--no-caches",)):
                self.assertIn(f"no step takes line 2 ({place})\n", self.explore(2, *options))
        self.assertIn("line 1 is e:2", self.tlc(0, "-explain"))
        self.assertEqual(self.result()["stuck"]["place"], {"file": "e", "line": 3})

    def test_a_computed_entry_gets_no_place(self):
        self.write(following(r'[i \in 1..2 |-> [to |-> Lines("a")[i].to]]'), {"a": '{}\n' + '{"to": "open"}\n' * 2})
        self.assertIn("no step takes line 2\n", self.explore(2))


class Tlc(ModelTest):
    def test_a_property_of_the_command_line_is_read(self):
        self.write(kiln(SAFE + "INVARIANT P\n", 'P == TLCGet("-Dglaze") = "a=b" => heat < 2'))
        self.tlc(0)
        self.assertNotIn("without effect", self.tlc(12, "-Dglaze=c", "-Dglaze=a=b", "-workers", "2"))
        self.assertNotIn("ignored", self.explore(1, "-Dglaze=a=b"))

    def test_a_larger_stack_takes_a_deeper_recursion(self):
        for count in ("RECURSIVE F(_)\nF(n) == IF n = 0 THEN 0 ELSE 1 + F(n - 1)\nP == F(50000 + heat) > 0",
                      "F[n \\in Nat] == IF n = 0 THEN 0 ELSE 1 + F[n - 1]\nP == F[50000 + heat] > 0"):
            self.write(kiln(SAFE + "INVARIANT P\n", count))
            self.assertIn("-Xss512m", self.tlc(75))
            self.tlc(0, "-Xss512m", "-workers", "2")
        for size in ("", "m", "2g", "1x", "-1"):
            self.assertIn("-Xss needs", self.tlc(1, "-Xss" + size))

    def test_the_option_of_a_hint_is_taken(self):
        self.write(kiln(more=r"ASSUME Cardinality({2 * n : n \in 1..50}) = 50"))
        self.assertIn("--max-set", self.tlc(10, "--max-set", "20"))
        self.write(kiln(more="INSTANCE Glaze"), {"lib/Glaze.tla": "---- MODULE Glaze ----\n====\n"})
        self.assertIn("--library", self.tlc(150))
        self.tlc(0, "--library", "lib")

    def test_auto_counts_the_allowed_processors(self):
        self.write(kiln())
        one = {min(os.sched_getaffinity(0))}
        printed = self.tlc(0, "-workers", "auto", preexec_fn=lambda: os.sched_setaffinity(0, one))
        self.assertIn("with 1 worker.", printed)

    def test_the_record_of_the_specification_has_coverage(self):
        self.write(kiln(SAFE + "POSTCONDITION P\n", r"""S == TLCGet("spec")
P == /\ {<<a.coverage.generated, a.coverage.distinct>> : a \in S.actions \cup S.inits} = {<<3, 3>>, <<1, 0>>, <<1, 1>>}
     /\ {v.coverage.distinct : v \in S.variables} = {1, 4}
     /\ {i.coverage.count : i \in S.invariants} = {4}"""))
        self.tlc(0, "-coverage", "1", "-workers", "2")
        self.assertIn("no field coverage", self.tlc(10))

    def test_modules_have_names_of_their_own(self):
        inner = "---- MODULE Lid ----\nOn == 1\n====\n"
        for text in (inner + "Lid == INSTANCE Lid\nTwo == INSTANCE Lid\nASSUME Lid!On = Two!On",
                     "Lid == 1\n" + inner + "INSTANCE Lid\nASSUME On = Lid",
                     inner + r"ASSUME \E Lid \in {1} : Lid = 1"):
            self.write(kiln(more=text))
            self.tlc(0)
        self.write(kiln(more=inner + inner))
        self.tlc(150)

    def test_symmetry_is_the_group_that_the_set_generates(self):
        turn = "(a :> b @@ b :> c @@ c :> d @@ d :> a)"
        for group, count in (("Permutations({a, b, c, d})", 5), ("{%s}" % turn, 6), ("{}", 16),
                             ("{%s, a :> b @@ b :> a}" % turn, 5),
                             (r"Permutations({a, b}) \cup Permutations({c, d})", 9)):
            self.write({"Kiln.cfg": "INIT Init\nNEXT Next\nSYMMETRY G\nCONSTANTS a = a b = b c = c d = d\n",
                        "Kiln.tla": "---- MODULE Kiln ----\nEXTENDS TLC\nCONSTANTS a, b, c, d\nVARIABLE s\n"
                                    "Init == s = {}\nNext == s' \\in SUBSET {a, b, c, d}\nG == %s\n====\n" % group})
            self.assertIn(f", {count} distinct states found", self.tlc(0))


if __name__ == "__main__":
    unittest.main()
