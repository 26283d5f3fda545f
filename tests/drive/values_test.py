"""Arguments and initial states from large sets, and the forms of Next from which inputs are listed."""
import unittest

from drive_fixture import DriveTest, shrunk

REGISTER = r"""
    EXTENDS Integers, Sequences
    VARIABLE stored
    Init == stored = <<>>
    Value == %s
    Put(v) == stored' = <<v>>
    Get(v) == stored # <<>> /\ v = stored[1] /\ UNCHANGED stored
    Next == \E v \in Value : Put(v) \/ Get(v)
"""


class ValuesTest(DriveTest):
    def register(self, values, is_lost):
        self.spec(REGISTER % values)
        self.adapter({"Put": ["v"], "Get": []}, f"""
            if action == "Get":
                return REFUSED if "Put" not in s.history else {{"args": {{"v": v}}}}
            if action == "Put" and {is_lost}:
                return REFUSED
        """, probes=["Get"])

    def test_values_are_drawn_and_shrink(self):
        for values, is_lost, least in (
                ("0..2^32", "v >= 2**31", 2**31), ("0..2^32", "v == 2**31", 2**31), ("Nat", "v > 1000", 1001),
                ("Int", "v < -70", -71), ("0..2^64", "v == 2**64", 2**64), ("Nat \\ {77776}", "v == 77777", 77777),
                ("STRING", "'/' in v", "/"), ("Seq(Nat)", "len(v) > 1", [0, 0]),
                ("SUBSET (1..1000)", "max(v['#set'], default=0) > 500", {"#set": [501]}),
                ("[id : Nat, name : STRING]", "v['id'] > 9", {"id": 10, "name": ""}),
                ("[{1, 2} -> Nat] \\X {TRUE}", "v[0][1] > 4", [[0, 5], True])):
            with self.subTest(values):
                self.register(values, "False")
                self.assertEqual(self.drive(0, "--strict", "--runs", 5)["drawn"], ["Put"])
                self.register(values, is_lost.replace("2**64", "{'#bigint': str(2**64)}"))
                result = self.violation("--runs", 1000)
                self.assertEqual(shrunk(result), [f"Put {least if least != 2**64 else {'#bigint': str(least)}}"])

    def test_a_refusal_is_checked_although_its_output_cannot_be_listed(self):
        self.spec(REGISTER.replace("stored = <<>>", "stored = <<2^31>>") % "0..2^32")
        self.adapter({"Get": []}, "if action == 'Get': return REFUSED")
        self.assertEqual(self.drive(1, "--max-shrink", 0)["check"], 8)

    def test_values_and_bounds_come_from_the_state(self):
        self.spec(r"""
            EXTENDS Naturals
            VARIABLE n
            Init == n = 123456789 * 7
            Guess(k) == k = n /\ UNCHANGED n
            Draw(k) == n' = n - k
            Next == (\E k \in Nat : Guess(k)) \/ \E k \in 1..n : Draw(k)
        """)
        self.adapter({"Guess": ["k"], "Draw": ["k"]}, """
            if action == "Draw" and k == 864197523 and "Guess" in s.history:
                return REFUSED
        """)
        self.assertEqual(shrunk(self.violation()), ["Guess 864197523", "Draw 864197523"])

    def test_an_output_from_an_infinite_set_needs_no_equation(self):
        has_same_items = r"{v[i] : i \in DOMAIN v} = {stored[1][i] : i \in DOMAIN stored[1]}"
        self.spec(REGISTER.replace("v = stored[1]", has_same_items) % 'Seq({"a", "b"})')
        self.adapter({"Put": ["v"], "Get": []}, "if action == 'Get': return {'args': {'v': v[::-1]}}")
        self.assertGreater(self.drive(0, "--runs", 5)["steps"]["Get"], 0)

    def test_kelpie_chooses_the_initial_state(self):
        for values, least in ("0..5", 3), ("Nat", 300):
            self.spec(f"EXTENDS Naturals\nVARIABLE n\nInit == n \\in {values}\nGet(v) == v = n /\\ UNCHANGED n\n"
                      "Next == \\E v \\in Nat : Get(v)")
            self.adapter({"Get": []}, f"""
                if action == "init":
                    s.n = request["state"]["n"] % {least}
                if action == "Get":
                    return {{"args": {{"v": s.n}}}}
            """, format="kelpie.drive/1.1", init=["n"])
            self.assertEqual(self.violation()["failure"]["events"][0]["input"]["state"], {"n": least})

    def test_each_spelling_of_next_gives_the_same_inputs_and_probes(self):
        for text in (r"\E k \in 1..2 : Add(k)", r"[\E k \in 1..2 : Add(k)]_n", r"Add(1) \/ Add(2)",
                     r"LET Go(j) == Add(j + 1) IN \E j \in 0..1 : Go(j)", r"Each(Add)", r"Same(Add(1) \/ Add(2))",
                     r"\E <<k, j>> \in {<<1, 0>>, <<2, 0>>} : IF j = 0 THEN Add(k) ELSE FALSE",
                     r"\E k \in 1..3 : CASE k = 3 -> FALSE [] OTHER -> Add(k)"):
            with self.subTest(text):
                self.spec(r"""
                    EXTENDS Naturals
                    VARIABLE n
                    Init == n = 0
                    Add(k) == n + k <= 3 /\ n' = n + k
                    Each(Op(_)) == \E k \in 1..2 : Op(k)
                    Same(A) == A
                    Next == """ + text)
                self.adapter({"Add": ["k"]}, "if action == 'Add' and s.n + k > 3: return REFUSED",
                             "if action == 'Add': s.n += k", probes=["Add"])
                result = self.drive(0)
                self.assertEqual((result["pairs"]["pairs"], result["pairs"]["tried"]), (8, 8))
                self.assertEqual(result["inputs"]["Add"]["refused"], result["inputs"]["Add"]["probes"])


if __name__ == "__main__":
    unittest.main()
