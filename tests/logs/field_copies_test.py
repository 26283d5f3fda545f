"""The object of a pair gives a field twice. A mapping that reads it under either name has read it."""

import unittest

from evidence_fixture import mapping
from log_fixture import GOOD, LogTest, lines

HISTORY = "[node |-> event.pid, kind |-> event.type]"


def rules(who):
    return f'Mapping ==\n  \\/ event.op = "acquire" /\\ Acquire({who})\n  \\/ event.op = "release" /\\ Release({who})\n'


class Copies(LogTest):
    def test_either_name_reads_both(self):
        for prefix in ("", "10:00:01 INFO "):
            for pair, who in (('by={"w": "WHO", "n": 1}', "event.by.w"), ('by={"w": "WHO"}', "event.w"),
                              ('holder={"w": "WHO"}', "event.w"), ('by=[{"w": "WHO"}]', "event.by[1].w"),
                              ('by={"r": {"w": "WHO"}}', "event.by.r.w"), ('by={"r": {"w": "WHO"}}', "event.r.w")):
                self.write(mapping(rules(who)))
                self.expect(0, lines(f"{prefix}op=OP {pair}", GOOD))

    def test_a_field_that_neither_name_reads(self):
        log = lines('op=OP by={"w": "WHO", "holder": "cy"}', GOOD)
        for who in ("event.by.w", "event.w"):
            self.write(mapping(rules(who)))
            self.expect(2, log, "`by.holder`", "[unread-field]")
        self.write(mapping(rules("event.who")))
        self.expect(2, lines('op=OP who=WHO by=[{"holder": "cy"}]', GOOD), "`holder`", "[unread-field]")

    def test_a_pair_of_the_same_name_is_no_copy(self):
        self.write(mapping(rules("event.by.w")))
        log = lines('op=OP by={"w": "WHO"}', GOOD) + 'op=acquire by={"w": "ann"} w=cy\n'
        self.expect(2, log, "a.log:5", "`w`", "[unread-field]")

    def test_a_record_that_shares_only_some_fields_has_no_copies(self):
        self.write(mapping(rules("event.by.w")))
        self.expect(2, lines('{"op": "OP", "w": "WHO", "by": {"w": "WHO", "x": 1}}', GOOD), "`w`", "[unread-field]")

    def test_the_result_of_an_operation(self):
        form = '10:00:01 INFO pid=1 type=call op=OP\n10:00:01 INFO pid=1 type=return op=OP by={"w": "WHO"} MORE'
        self.write(mapping(rules("event.by.w"), HISTORY))
        self.expect(0, lines(form.replace("MORE", "n=1"), GOOD))
        self.expect(2, lines(form.replace("MORE", "holder=cy"), GOOD), "`holder`", "[unread-field]")


if __name__ == "__main__":
    unittest.main()
