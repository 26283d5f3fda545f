"""A wrong effect is blamed on the branch that the step took, and each wrong place has its own title."""

import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping

CHECK = ("log", "--map", "M.tla")
MILL = r"""VARIABLES flour, bran
both == <<flour, bran>>
Init == flour = [k \in 1..2 |-> 0] /\ bran = flour
Add(k, n) == flour' = [flour EXCEPT ![k] = n] /\ UNCHANGED bran
Fine(k) == Add(k, 3)
Coarse(k) == Add(k, 3)
Rest == UNCHANGED both
Grind(k) == %s
Next == \E k \in 1..2 : Grind(k)"""
FORMS = (
    r"LET j == k IN (j = 1 /\ Fine(j)) \/ (j = 2 /\ Coarse(j))",
    r"k > 0 /\ ((k = 7 /\ Rest) \/ (k < 3 /\ ((k = 1 /\ Fine(k)) \/ (k = 2 /\ Rest))))",
    r"IF k = 1 THEN Add(k, 3) ELSE Add(k, 3)",
    r"CASE k = 1 -> Rest [] OTHER -> Coarse(k)",
    r"LET Put(n) == Add(k, n) IN IF k = 1 THEN Put(3) ELSE Put(1 + 2)",
    r"(UNCHANGED both /\ k = 1) \/ (UNCHANGED both /\ k = 2)",
    r"(Fine(k) /\ k = 1) \/ (Coarse(k) /\ k = 2)",
)
BY_KEY = r"Mapping == Grind(event.k) /\ flour'[event.k] = event.flour[event.k] /\ bran'[event.k] = event.bran[event.k]"
WHOLE = r"Mapping == Grind(event.k) /\ flour' = event.flour /\ bran' = event.bran"
SHOP = r"""VARIABLES offers, price
Init == offers = {} /\ price = 1
Post(o) == offers' = offers \cup {o}
Raise == price' = price + 1 /\ UNCHANGED offers
Offer(id) == LET asked == 2 * price IN Post([id |-> id, cost |-> asked]) /\ UNCHANGED price
Take(o) == offers' = offers \ {o} /\ UNCHANGED price
Next == Raise \/ (\E id \in 1..9 : Offer(id)) \/ \E o \in offers : Take(o)"""
SHOP_RULES = r"""Mapping ==
  \/ event.op = "raise" /\ Raise
  \/ event.op = "take" /\ \E o \in offers : o.id = event.o.id /\ o.cost = event.o.cost /\ Take(o)
  \/ event.op = "offer" /\ Offer(event.o.id) /\ """
SOME_OFFER = r"\E o \in offers' : o \notin offers /\ \A f \in DOMAIN event.o : o[f] = event.o[f]"


def grind(k, flour, bran):
    return {"k": k, "flour": [flour * (i == k) for i in (1, 2)], "bran": [bran * (i == k) for i in (1, 2)]}


def offer(op, number, cost):
    return {"op": op, "o": {"id": number, "cost": cost}}


class TakenEffectTest(EvidenceTest):
    def use(self, spec, rules, *log):
        self.write(mapping(rules, extends="S"), {"S.tla": f"---- MODULE S ----\nEXTENDS Naturals\n{spec}\n====\n",
                                                 "S.cfg": "INIT Init\nNEXT Next\n", "log": json_lines(log)})

    def titles(self):
        return [cause["title"] for cause in self.check_json(1, *CHECK, "--keep-going")["divergences"]["causes"]]

    def test_accepting_some_wrong_places_accepts_no_other(self):
        for form, rules in ((form, rules) for form in FORMS for rules in (BY_KEY, WHOLE)):
            with self.subTest(form=form, rules=rules):
                logs = [grind(k, flour, bran) for k in (1, 2) for flour, bran in ((9, 0), (3, 9))]
                titles = []
                for line in logs:
                    self.use(MILL % form, rules, line)
                    titles.append(self.titles()[0])
                self.assertEqual(len(set(titles)), 4, titles)
                for i, line in enumerate(logs):
                    self.write({"log": json_lines([line]), "known": "\n".join(titles[:i] + titles[i + 1:])})
                    self.check(1, *CHECK, "--accept", "known")

    def test_the_report_names_the_branch_of_the_step(self):
        for form in (FORMS[0], FORMS[3], FORMS[6]):
            self.use(MILL % form, BY_KEY, grind(2, 9, 0))
            report = self.check(1, *CHECK)
            self.assertRegex(report, r"(?s)> Coarse\(.*because flour' = ")
            self.assertNotIn("is a guess", report)

    def test_the_report_tells_that_a_formula_is_a_guess(self):
        self.use(MILL % FORMS[0], BY_KEY, grind(2, 9, 0))
        reports = [self.check(1, *CHECK, "--max-explain", str(limit)) for limit in range(1, 9)]
        shown = [one for one in reports if "FALSE" in one]
        self.assertEqual({("> Coarse" in one, "the formula that it shows is a guess" in one) for one in shown},
                         {(True, False), (False, True)})
        self.assertNotIn("> Fine", "".join(shown))

    def test_a_guess_does_not_have_the_title_of_another_branch(self):
        for form in (FORMS[0], FORMS[2], FORMS[5], FORMS[6]):
            for known, other in ((1, 2), (2, 1)):
                self.use(MILL % form, BY_KEY, grind(known, 9, 0))
                self.write({"known": self.titles()[0], "log": json_lines([grind(other, 9, 0)])})
                for limit in range(1, 9):
                    with self.subTest(form=form, known=known, limit=limit):
                        self.check(1, *CHECK, "--accept", "known", "--max-explain", str(limit))

    def test_no_title_of_another_branch_accepts_the_guess_of_an_entity(self):
        first_branch = "UNCHANGED both is false, at UNCHANGED both (occurrence 1) and flour"
        for form, rules, title, limit in ((0, BY_KEY, "Fine(j) is false", 3), (3, BY_KEY, "Rest is false", 3),
                                          (4, BY_KEY, "Put(3) is false", 3), (5, WHOLE, first_branch, 1)):
            with self.subTest(form=form):
                self.use(MILL % FORMS[form], rules + "\nEntities == {event.k}", grind(2, 9, 0))
                self.write({"known": "Grind: " + title})
                self.assertIn("guessed: ", self.check(1, *CHECK, "--accept", "known", "--max-explain", str(limit)))

    def test_only_entities_take_the_released_title(self):
        self.write({"known": "Grind: Fine(j) is false\n"})
        for exit_code, entities in ((1, ""), (0, "\nEntities == {event.k}")):
            self.use(MILL % FORMS[0], BY_KEY + entities, grind(2, 9, 0))
            self.check(exit_code, *CHECK, "--accept", "known")

    def test_a_wrong_new_element_has_its_field_and_its_origin(self):
        self.use(SHOP, SHOP_RULES + SOME_OFFER, {"op": "raise"}, offer("offer", 1, 4), offer("take", 1, 4),
                 offer("offer", 2, 5))
        report = self.check(1, *CHECK)
        self.assertRegex(report, r'with f = "cost"\s+with o\[f\] = 4\s+with event.o\[f\] = 5\n(?! +with)')
        self.assertRegex(report, r"price += 2 +set by event 1 ")
        self.assertNotIn("by event 3", report)
        nearest = self.check_json(1, *CHECK)["explanations"][0]["candidates"]["nearest"][0]
        self.assertIn({"text": "f", "has": "cost", "wanted": None}, nearest["differences"])

    def test_an_equation_adopts_the_logged_element(self):
        for count, rule in ((2, SOME_OFFER), (1, r"offers' = offers \cup {event.o}")):
            self.use(SHOP, SHOP_RULES + rule, offer("offer", 1, 5), offer("take", 1, 5))
            self.assertEqual(len(self.titles()), count)

    def test_a_consequence_is_no_narrower_title(self):
        self.use(SHOP, SHOP_RULES + SOME_OFFER, offer("offer", 1, 2), offer("take", 2, 5))
        first, second = self.titles()
        self.assertEqual(second, "possibly a consequence: Take: o.cost = event.o.cost is false")
        self.write({"known": first + "\nTake: o.cost = event.o.cost is false\n"})
        self.assertNotIn("replace it", self.check(1, *CHECK, "--accept", "known"))

    def test_a_check_that_lost_track_counts_no_actions(self):
        self.use(SHOP, SHOP_RULES + SOME_OFFER, offer("take", 1, 2), *[offer("offer", 1, 5 + i) for i in range(12)])
        self.write({"known": self.titles()[0]})
        report = self.check(1, *CHECK, "--accept", "known")
        self.assertIn("lost track", report)
        self.assertNotIn("actions seen", report)


if __name__ == "__main__":
    unittest.main()
