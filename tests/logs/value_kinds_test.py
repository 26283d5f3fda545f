"""A value takes the kind of its place, and other logs that must not raise a false alarm."""

import json
import unittest

from evidence_fixture import EvidenceTest, json_lines, mapping


def spec(values, first='""', put="x' = v", more=""):
    return {
        "S.tla": f"""---- MODULE S ----
EXTENDS Naturals, Sequences, TLC
CONSTANTS User, Nil
VARIABLES x, who
Init == x = {first} /\\ who \\in User
Put(v) == {put} /\\ UNCHANGED who
Login(u) == who' = u /\\ UNCHANGED x
{more}
Next == (\\E v \\in {values} : Put(v)) \\/ \\E u \\in User : Login(u)
====
""",
        "S.cfg": "INIT Init\nNEXT Next\nCONSTANTS User = {ann, bob} Nil = Nil\n",
    }


class ValueKindsTest(EvidenceTest):
    def mapped(self, exit_code, rule, log, extends="S", **options):
        self.write(mapping("Mapping == " + rule, extends=extends, **options), {"log": log})
        return self.check(exit_code, "log", "--map", "M.tla")

    def by_name(self, exit_code, *events):
        self.write({"t.jsonl": json_lines(events)})
        self.check(exit_code, "t.jsonl", "--spec", "S.tla")

    def test_every_scalar_is_text_where_the_place_holds_strings(self):
        self.write(spec("STRING", first="Nil"))
        rule = r"""\/ event.op = "put" /\ Put(event.v) /\ x' = event.v /\ x' \in {event.v}
           \/ event.op = "get" /\ x = event.v /\ {x} = {event.v} /\ UNCHANGED <<x, who>>"""
        for value in ("1", "true", "bob", "2.0", "-17.5"):
            bare = json.dumps(value) if value == "bob" else value
            for log in (f"op,v\nput,{value}\nget,@\n", f"op=put v={value}\nop=get v=@\n"):
                with self.subTest(log):
                    self.mapped(0, rule, log.replace("@", value))
                    self.mapped(1, rule, log.replace("@", "false"))
            self.mapped(0, rule, f'{{"op": "put", "v": {bare}}}\n{{"op": "get", "v": "{value}"}}\n')
        self.mapped(0, rule, "op=get v=Nil\n")
        self.mapped(1, rule, "op=put v=a\nop=get v=Nil\n")

    def test_two_spellings_are_two_strings(self):
        self.write(spec("STRING"))
        rule = r"""\/ event.op = "put" /\ Put(event.v)
           \/ event.op = "get" /\ x = event.got"""
        self.mapped(0, rule, "op=put v=-0\nop=get got=-0\n")
        self.mapped(1, rule, "op=put v=-0\nop=get got=0\n")
        self.mapped(1, rule, "op=put v=True\nop=get got=true\n")
        self.assertNotIn("[boolean-spelling]", self.mapped(0, rule, "op,v,got,other\nput,True,,true\nget,,True,\n"))
        self.assertIn("[boolean-spelling]", self.mapped(0, rule, "op,v,got\nput,True,\nget,,true\n"))
        self.assertIn("to resolve boolean-spelling", self.check(2, "log", "--map", "M.tla", "--strict"))
        self.write(spec("0..1", first="1"))
        self.mapped(0, rule, "op=put v=-0\nop=get got=0\n")

    def test_strings_that_are_joined(self):
        self.write(spec("STRING", put=r"x' = x \o v"))
        for formula in ("x' = event.now", r"x \o event.s = event.now", "SubSeq(x', 1, Len(x')) = event.now"):
            self.mapped(0, rf"Put(event.s) /\ {formula}", "s=1 now=1\ns=2 now=12\n")
            self.mapped(1, rf"Put(event.s) /\ {formula}", "s=1 now=1\ns=2 now=21\n")
        self.write(spec('{"a"}', put=r"""x' = x \o v \o "!" """))
        self.mapped(1, r"""Put("a") /\ x' = event.s \o "!" """, "s=1\n")

    def test_nested_values(self):
        self.write(spec("[name : STRING, tags : Seq(STRING), by : User]", first="Nil"))
        line = {"v": {"name": "bob", "tags": [True, 7, "ann"], "by": "ann"}}
        self.mapped(0, r"""Put(event.v) /\ x'.tags[1] = "true" /\ x'.by \in User""", json_lines([line]))
        self.write(spec("STRING", first="<<>>", put="x' = (v :> 1) @@ x"))
        self.by_name(0, {"action": "Put", "args": ["bob"], "updates": {"x": {"bob": 1}}})
        self.mapped(0, r"Put(event.k) /\ x'[event.k] = 1 /\ x' = event.all",
                    json_lines([{"k": "bob", "all": {"bob": 1}}]))

    def test_booleans_and_their_spellings(self):
        for values in ('{"true"}', '{"True"}', '{"TRUE"}'):
            self.write(spec(values))
            self.mapped(0, "Put(event.v)", "v=true\n")
            self.mapped(1, "Put(event.v)", "v=false\n")
        self.write(spec("{TRUE}", first="FALSE"))
        self.mapped(0, "Put(event.v)", 'v=True\nv="true"\n')
        self.mapped(1, "Put(event.v)", "v=False\n")
        self.mapped(0, r"Put(TRUE) /\ ToString(x') = event.v", "v=true\n")

    def test_a_place_with_both_kinds_keeps_what_is_written(self):
        self.write(spec("STRING", put="""x' = (IF v = "test" THEN x = "" ELSE v)"""))
        self.mapped(0, r"Put(event.v) /\ x' = event.now", "v=test now=true\n")

    def test_a_word_of_a_trace_without_a_mapping(self):
        self.write(spec("STRING", first="Nil"))
        self.by_name(0, {"action": "Login", "args": ["bob"], "reads": {"x": "Nil"}},
                     {"action": "Put", "args": {"v": "bob"}, "updates": {"x": "bob", "who": "bob"}})
        self.by_name(1, {"action": "Put", "args": ["bob"], "updates": {"x": "ann"}})
        self.by_name(1, {"action": "Put", "args": [{"#model": "bob"}]})

    def test_a_word_that_a_mapping_computes(self):
        self.write(spec("STRING"))
        self.mapped(0, r"""Put(Captures(event.text, "says (\\w+)")[1]) /\ x' = event.v""", "ann says bob v=bob\n",
                    extends="S, Kelpie")

    def test_a_whole_float_in_an_operation(self):
        self.write(spec("0..9", first="0"))
        rule = r"Put(event.v) /\ x' = 2"
        self.mapped(0, rule, "op,v,a,b\nput,2.0,1,2\n", log_fields="[start |-> event.a, end |-> event.b]")
        fields = "[node |-> event.p, kind |-> event.phase]"
        for call, result, exit_code in (("2.0", "2.0", 0), ("2", "2.0", 0), ("2e0", "2", 0), ("2.0", "3.0", 3)):
            self.mapped(exit_code, rule, f"p=1 phase=call v={call}\np=1 phase=return v={result}\n", log_fields=fields)
        self.write(spec("STRING"))
        self.mapped(0, r"""Put(event.v) /\ x' = "2.0" """, "p=1 phase=call v=2.0\np=1 phase=return\n",
                    log_fields=fields)

    def test_the_text_of_an_operation_is_that_of_its_call(self):
        self.write(spec("0..9", first="0"))
        self.mapped(0, r'Matches(event.text, "^10:00") /\ Matches(event.return.text, "^10:01") /\ Put(event.v)',
                    "10:00 stores p=1 phase=call v=1\n10:01 stored p=1 phase=return v=1\n", extends="S, Kelpie",
                    log_fields="[node |-> event.p, kind |-> event.phase]")

    def test_an_operator_that_changes_nothing_is_an_observation(self):
        rule = r'(event.op = "put" /\ Put(event.v)) \/ (event.op = "use" /\ Use(event.v))'
        for use in (r"v > 0 /\ v = x /\ UNCHANGED <<x, who>>", r"v = x /\ x' = x",
                    r"\E w \in 1..9 : IF w = x THEN v = w /\ UNCHANGED x /\ who' = who ELSE FALSE"):
            with self.subTest(use):
                self.write(spec("0..9", first="0", more="Use(v) == " + use))
                self.assertIn("variables (x)", self.mapped(0, rule, "op=put v=1\nop=use v=1\n"))
                for wrong in (0, 2):
                    self.assertIn("event 2", self.mapped(1, rule, f"op=put v=1\nop=use v={wrong}\n"))
        self.write(spec("0..9", first="0", more=r"Use(v) == x' = v /\ UNCHANGED who"))
        self.assertIn("no disjunct", self.mapped(1, rule, "op=use v=0\n"))


if __name__ == "__main__":
    unittest.main()
