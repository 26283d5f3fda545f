"""Time stamps witness the order of lines, batches and files, also where the mapping does not use them."""

import json
import time
import unittest

from evidence_fixture import LOCK_RULES, mapping
from log_fixture import EPOCH, GOOD, LogTest, otlp_batch, otlp_record

BACK = "[time-goes-back]"


def stamped(seconds, events=GOOD, form="%Y-%m-%d %H:%M:%S INFO op=OP who=WHO"):
    """MS in the form stands for the milliseconds, and EPOCH for the whole seconds since 1970."""
    def line(second, op, who):
        text = form.replace("MS", f"{round(second % 1 * 1000):03}").replace("EPOCH", str(EPOCH + int(second // 1)))
        return time.strftime(text, time.gmtime(EPOCH + second // 1)).replace("OP", op).replace("WHO", who) + "\n"
    return "".join(line(second, *events[i % len(events)]) for i, second in enumerate(seconds))


FORMS = [
    "%Y-%m-%d %H:%M:%S,MS INFO op=OP who=WHO",
    "[%H:%M:%S] op=OP who=WHO",
    "INFO [main] %Y/%m/%d %H:%M:%S op=OP who=WHO",
    "%b %e %H:%M:%S host app[1]: op=OP who=WHO",
    "I%m%d %H:%M:%S.MS 1 lock.go:3] op=OP who=WHO",
    "1:M %d %b %Y %H:%M:%S.MS * op=OP who=WHO",
    "EPOCH.MS op=OP who=WHO",
    "level=info ts=%Y-%m-%dT%H:%M:%S.MS+01:00 op=OP who=WHO",
    '{"op":"OP","who":"WHO","Timestamp":"%Y-%m-%dT%H:%M:%S.MSZ"}',
    '{"op":"OP","who":"WHO","time":EPOCHMS}',
    '{"happened":"%Y-%m-%d %H:%M:%S","op":"OP","who":"WHO"}',
    '{"log":"op=OP who=WHO\\n","stream":"stdout","time":"%Y-%m-%dT%H:%M:%SZ"}',
    '{"__CURSOR":"c","__REALTIME_TIMESTAMP":"EPOCHMS000","MESSAGE":"op=OP who=WHO"}',
]
MILLIS = FORMS[0]


class OneFile(LogTest):
    def test_joined_files_are_a_doubt_if_their_stamps_show_a_violation(self):
        for form in FORMS:
            self.expect(2, stamped([0, 2, 1, 3], form=form), BACK, "a.log:3")
            self.expect(0, stamped([2, 3, 0, 1], form=form))

    def test_a_table_with_date_and_time(self):
        self.expect(2, "op,who,date,time\n" + stamped([0, 86401, 2, 86403], form="OP,WHO,%Y-%m-%d,%H:%M:%S"), BACK)

    def test_small_numbers_are_times_unless_the_mapping_reads_them(self):
        log = "".join(json.dumps({"ts": ts, "op": op, "who": who}) + "\n" for ts, (op, who) in zip([1, 3, 2, 4], GOOD))
        self.expect(2, log, BACK)
        self.write(mapping('Mapping == event.ts # 0 /\\ '
                           'IF event.op = "acquire" THEN Acquire(event.who) ELSE Release(event.who)'))
        self.expect(0, log)

    def test_a_declared_order_gets_no_other_reading_so_lines_that_are_late_in_a_row_are_a_doubt(self):
        self.write(mapping(log_fields='[order |-> "file"]'))
        self.expect(0, stamped([i / 1000 + (0.004 if i % 3 == 0 else 0) for i in range(100)], form=MILLIS))
        ms = [i / 1000 for i in range(200)]
        self.expect(2, stamped(ms[:40] + ms[80:120] + ms[40:80] + ms[120:], form=MILLIS), BACK, "a.log:81")
        self.expect(2, stamped(ms[4:8] + ms[:4] + ms[8:], form=MILLIS), BACK, "a.log:5")

    def test_late_in_a_long_log(self):
        self.expect(2, stamped([*range(100, 1300), 0, 101, 1300, 1301]), BACK, "a.log:1201", "1299 s")

    def test_backwards_with_a_late_line(self):
        self.expect(2, stamped([20, 21, *range(19, 1, -1)]), "[runs-backwards]")

    def test_ordinary_things_are_no_doubt(self):
        midnight = 14 * 3600
        self.expect(0, stamped([midnight, midnight + 3, midnight - 2, midnight - 1], form="%H:%M:%S op=OP who=WHO"))
        rest = [f" op={op} who={who}\n" for op, who in GOOD]
        for stamps in (["Dec 31 23:59:58", "Dec 31 23:59:59", "Jan  1 00:00:00", "Jan  1 00:00:01"],
                       ["2026-10-25 02:59:58", "2026-10-25 02:59:59", "2026-10-25 02:00:00", "2026-10-25 02:00:01"],
                       ["2026-03-01T10:00:00+02:00", "2026-03-01T09:00:01+01:00", "2026-03-01T08:00:02Z",
                        "2026-03-01T03:00:03-05:00"],
                       ["11:59:59 AM", "12:00:00 PM", "12:59:59 PM", "1:00:00 PM"]):
            self.expect(0, "".join(stamp + text for stamp, text in zip(stamps, rest)))

    def test_nodes_one_after_the_other(self):
        log = stamped([0, 61, 1, 60], form='{"time":EPOCH,"node":"WHO","op":"OP","who":"WHO"}')
        for fields, exit_code in ((None, 2), ('[node |-> event.node, order |-> "causal"]', 0),
                                  ("[node |-> event.node]", 2), ("[seq |-> LineNumber]", 0)):
            self.write(mapping(log_fields=fields, extends="Lock, Kelpie"))
            self.expect(exit_code, log)

    def test_one_node_goes_back_among_concurrent_ones(self):
        self.write(mapping(log_fields=None))
        self.expect(2, stamped([0, 61, 1, 60], form='{"time":EPOCH,"node":"n","op":"OP","who":"WHO"}'), BACK)


class Folders(LogTest):
    HELD = stamped([0], [("acquire", "ann")])
    OTHER = stamped([10, 11], GOOD[2:])
    FREED = stamped([20], [("release", "ann")])

    def test_parts_are_read_in_the_order_of_their_times(self):
        for names in (["app.1.log", "app.2.log", "app.log"], ["app.log.2", "app.log.1", "app.log"],
                      ["app.log.7", "app.log.8", "app.log"], ["app-1.log", "app-2.log", "app.log"],
                      ["app-2.log", "app-1.log", "app.log"], ["0.log", "1.log", "2.log"], ["9.log", "10.log", "11.log"],
                      ["app-2026-03-01-9.log", "app-2026-03-01-10.log", "app.log"],
                      ["app-2026-03-01-9.log", "app-2026-03-01-10.log", "app-2026-03-01-11.log"],
                      ["a_r00001.log", "a_r00002.log", "a_rCURRENT.log"], ["app (1).log", "app.old.log", "app.log"],
                      ["db-2026-03-01_100000.log", "db-2026-03-01_100010.log", "db-2026-03-01_100020.log"]):
            self.expect(1, dict(zip(names, [self.HELD, self.OTHER, self.FREED])), names[1] + ":1")
            self.expect(0, dict(zip(names, [self.HELD, stamped([10, 11], GOOD[1:]), stamped([20], GOOD[3:])])))

    def test_parts_that_begin_in_the_same_second(self):
        parts = {"app.1.log": stamped([0], GOOD[1:]), "app.2.log": stamped([0, 1], [GOOD[0], ("tick", "")]),
                 "app.log": stamped([1], GOOD[1:])}
        self.write(mapping(LOCK_RULES + 'IgnoredLines == event.op = "tick"'))
        self.expect(2, parts, "app.1.log:1", "[late-start]")
        self.expect(1, parts, "app.1.log:1", options=("--accept-doubt", "late-start"))

    def test_names_and_times_that_disagree_otherwise(self):
        self.expect(2, {"app.log.1": stamped([1, 3]), "app.log": stamped([0, 2], GOOD[2:])}, BACK)

    def test_daily_parts_with_a_time_of_day(self):
        day = stamped([0, 7200], form="%H:%M:%S op=OP who=WHO")
        self.expect(0, {"app-2026-03-01.log": day, "app-2026-03-02.log": day})

    def test_a_missing_part(self):
        self.expect(2, {"0.log": self.HELD, "2.log": self.FREED}, "[missing-part]")
        self.expect(2, {"a_r00001.log": self.HELD, "a_r00003.log": self.FREED}, "[missing-part]")

    def test_parts_without_times(self):
        held, other, freed = "op=acquire who=ann\n", "op=acquire who=bob\nop=release who=bob\n", "op=release who=ann\n"
        self.expect(1, {"a_r00001.log": held, "a_r00002.log": other, "a_rCURRENT.log": freed}, "a_r00002.log:1")
        for older, newer in (("db-2026-03-01_000000.log", "db-2026-03-02_000000.log"), ("part1.log", "part2.log"),
                             ("2026-03-01.app.log", "2026-03-02.app.log"), ("app-old.log", "app.log")):
            self.expect(2, {older: freed, newer: held}, "[parts-as-nodes]")
        self.expect(2, {"node1.log": freed, "node2.log": held}, "concurrent nodes")
        self.expect(0, {"node1.log": freed, "node2.log": held}, options=("--order", "file"))

    def test_files_that_do_not_overlap_are_no_nodes(self):
        self.expect(2, {"before.log": stamped([0], GOOD[1:]), "after.log": stamped([9], GOOD)}, "[parts-as-nodes]")

    def test_files_that_overlap_are_nodes(self):
        for names in (["n1.log", "n2.log"], ["w-2026-03-01_100000.log", "w-2026-03-01_100001.log"]):
            self.expect(0, dict(zip(names, [stamped([0, 1, 4, 5]), stamped([2, 3], GOOD[2:])])), "stamps of 2 files")
            self.expect(2, dict(zip(names, [stamped([0, 2]), stamped([1, 3], GOOD[2:])])), "[stamp-order]")

    def test_confirmed_nodes_stay_nodes(self):
        self.write(mapping(log_fields='[node |-> LineFile, order |-> "causal"]', extends="Lock, Kelpie"))
        self.expect(0, {"0.log": self.HELD, "1.log": self.OTHER, "2.log": self.FREED})


class Batches(LogTest):
    @staticmethod
    def records(who, *seconds):
        return [otlp_record(op, who, (EPOCH + second) * 10**9) for op, second in zip(("acquire", "release"), seconds)]

    def test_the_lists_of_a_batch_are_merged_by_time(self):
        for other in (("one", "b"), ("two", "a")):
            first = ("one", "a", self.records("ann", 1, 3))
            self.expect(1, otlp_batch(first, (*other, self.records("bob", 2, 4))), '"bob"')
            split = otlp_batch(("one", "a", self.records("ann", 1, 2)[1:]), (*other, self.records("ann", 1)))
            self.expect(0, split, "[ordered-by-time]")

    def test_batches_that_overlap(self):
        for other in (("one", "b"), ("two", "a")):
            first = otlp_batch(("one", "a", self.records("ann", 1, 3)))
            self.expect(2, first + otlp_batch((*other, self.records("bob", 2, 4))), BACK)
            self.expect(0, first + otlp_batch((*other, self.records("bob", 3, 4))))

    def test_equal_times_matter_only_between_checked_records(self):
        first = ("one", "a", self.records("ann", 1, 1))
        self.expect(2, otlp_batch(first, ("one", "b", self.records("bob", 1, 1))), "[equal-times]")
        self.write(mapping(LOCK_RULES + 'IgnoredLines == "op" \\notin DOMAIN event'))
        self.expect(0, otlp_batch(first, ("one", "b", [{"timeUnixNano": f"{EPOCH + 1}000000000"}])))


if __name__ == "__main__":
    unittest.main()
