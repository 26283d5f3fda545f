"""No part of a time stamp is dropped in silence: its date, its year or its zone."""

import itertools
import re
import time
import unittest
from typing import Iterator, Sequence

from evidence_fixture import mapping
from log_fixture import EPOCH, GOOD, LogTest
from logs.time_stamps_test import stamped

DAY = 86400
GUESSED = "[guessed-date]"
SPEC = """---- MODULE Job ----
EXTENDS Naturals
VARIABLES is_open, began, clock
Init == is_open = FALSE /\\ began = 0 /\\ clock = 0
Pass(t) == t >= clock /\\ clock' = t /\\ UNCHANGED <<is_open, began>>
Begin == ~is_open /\\ is_open' = TRUE /\\ began' = clock /\\ UNCHANGED clock
Finish == is_open /\\ is_open' = FALSE /\\ UNCHANGED <<began, clock>>
Next == Begin \\/ Finish \\/ \\E t \\in Nat : Pass(t)
InTime == is_open => clock <= began + %d
====
"""
BY_ENTITY = """Entities == {event.job}
EntityTick == Pass(LineTime)
Mapping == (event.op = "begin" /\\ Begin) \\/ (event.op = "finish" /\\ Finish)"""
WHOLE_LOG = """Mapping == \\/ event.op = "begin" /\\ (Pass(LineTime) \\cdot Begin) /\\ event.job = "a"
           \\/ event.op = "finish" /\\ (Pass(LineTime) \\cdot Finish) /\\ event.job = "a\""""
NOISE = '\nIgnoredLines == "op" \\in DOMAIN event /\\ event.op \\in {"banner", "ping"}'


def text(*stamps: str) -> str:
    return "".join(f"{stamp} op={('begin', 'finish')[i % 2]} job=a\n" for i, stamp in enumerate(stamps))


def table(*stamps: str, column: str = "timestamp") -> str:
    return f"job,op,{column}\n" + "".join(f'a,{("begin", "finish")[i % 2]},"{one}"\n' for i, one in enumerate(stamps))


def written(form: str, seconds: Sequence[int]) -> list[str]:
    return [time.strftime(form.replace("%f", "250"), time.gmtime(EPOCH + second)) for second in seconds]


class DeadlineTest(LogTest):
    def allow(self, seconds: int, fields: str = "<<>>", rules: str = BY_ENTITY) -> None:
        self.write({"Job.tla": SPEC % seconds, "Job.cfg": "INIT Init\nNEXT Next\nINVARIANT InTime\n"},
                   mapping(rules + NOISE, fields, "Job, Kelpie, Sequences"))


class Deadlines(DeadlineTest):
    def test_a_date_counts_in_each_usual_form(self) -> None:
        self.allow(2 * DAY)
        for form in ("%m/%d/%Y %H:%M:%S", "%d/%m/%Y %H:%M:%S", "%-m/%-d/%Y %-H:%M", "%m/%d/%Y, %I:%M:%S %p",
                     "%d-%m-%Y %H:%M:%S", "%m/%d/%y %H:%M:%S", "%m-%d %H:%M:%S.%f", "%b %-d, %Y @ %H:%M:%S.%f",
                     "%a, %d %b %Y %H:%M:%S GMT", "%Y-%-m-%-d %H:%M:%S"):
            for days, exit_code in (2, 0), (3, 1):
                stamps = written(form, [15 * DAY, (15 + days) * DAY])
                self.expect(exit_code, table(*stamps), name="a.csv")
                if "%S" in form:
                    self.expect(exit_code, text(*stamps))

    def test_a_stamp_behind_an_id_keeps_its_date(self) -> None:
        for fields in "<<>>", "[time |-> event.done]":
            self.allow(2 * DAY, fields)
            for mark in ",;":
                for day, exit_code in (22, 0), (28, 1):
                    rows = f"job,done,op\n940,2011/05/21 18:48:00,begin\n940,2011/05/{day} 11:33:00,finish\n"
                    self.expect(exit_code, rows.replace(",", mark), name="a.csv")

    def test_only_the_declared_column_orders_the_rows(self) -> None:
        self.allow(DAY, "[time |-> event.done]")
        self.expect(0, "due,done,job,op\n2011-06-09 10:00:00,2011-05-21 18:00:00,1,begin\n"
                       "2011-06-01 10:00:00,2011-05-22 11:00:00,1,finish\n", name="a.csv")

    def test_an_unread_beginning_is_reported_and_its_format_works(self) -> None:
        for form in "%d.%m.%y %T", "%d. %-m. %Y %T", "%Y年%m月%d日 %T", "%Y %b %d %I:%M:%S %p":
            stamps = written(form, [15 * DAY, 380 * DAY + 60])
            self.allow(2 * DAY)
            self.expect(2, text(*stamps), "[missing-date]")
            self.follow_proposal(2, "[time |-> event.timestamp]", stamps)

    def test_a_proposed_format_describes_one_cell(self) -> None:
        for form in "%Y%m%d%H%M%S", "%Y%m%d%H%M", "%a %b %d %Y %T GMT+0100 (Central European Standard Time)":
            self.follow_proposal(3, "[clock_error |-> 0]", written(form, [15 * DAY, 22 * DAY]))

    def follow_proposal(self, exit_code: int, fields: str, stamps: Sequence[str]) -> None:
        rows = "job,timestamp,op\n3,{},begin\n3,{},finish\n".format(*stamps)
        self.allow(2 * DAY, fields)
        self.write({"t.csv": rows})
        out = self.check(exit_code, "t.csv", "--map", "M.tla", "--strict")
        self.allow(2 * DAY, "[%s]" % re.findall(r'give LogFields (time .*")', out)[0])
        self.expect(1, rows, name="a.csv")

    def test_the_half_of_the_day_counts(self) -> None:
        self.allow(300)
        for am, pm in (" AM", " PM"), (" am", " pm"), ("AM", "PM"), ("\u202fAM", "\u202fPM"):
            self.expect(0, text("3/16/2026 11:59:00" + am, "3/16/2026 12:01:00" + pm))
            self.expect(1, text("3/16/2026 11:58:00" + am, "3/16/2026 11:59:00" + pm))
        self.expect(0, text("3/16/2026 12:00:00 INFO", "3/16/2026 12:01:00 AMQP"))

    def test_each_spelling_of_the_half_of_the_day(self) -> None:
        for fields in "<<>>", "[time |-> event.timestamp]":
            self.allow(300, fields)
            for half in " %s.m.", " %s. m.", "\u00a0%s.\u00a0m.", "  %sM", "\u00a0%sm":
                for log, name in (table, "a.csv"), (text, "a.log"):
                    begin = "3/16/2026 11:58:00" + half % "a"
                    if log is table or fields == "<<>>":
                        self.expect(0, log(begin, "3/16/2026 12:01:00" + half % "p"), name=name)
                        self.expect(1, log(begin, "3/16/2026 11:59:00" + half % "p"), "InTime", name=name)
        self.allow(300)
        self.expect(0, text("3/16/2026 11:58:00 a.m.Jobs", "3/16/2026 11:59:00 p.m.Jobs"))

    def test_an_offset_of_whole_hours_counts_in_a_field(self) -> None:
        self.allow(300)
        for end, exit_code in ("01:01:00 +01", 0), ("02:01:00 +01", 1):
            begin, finish = "2026-10-25 02:00:00 +02", f"2026-10-25 {end}"
            self.expect(exit_code, table(begin, finish), name="a.csv")
            self.expect(exit_code, f"Zeit,job,op\n{begin},a,begin\n{finish},a,finish\n", name="a.csv")
            self.expect(exit_code, "job,op,date,time\n" + f"a,begin,{begin}\na,finish,{finish}\n".replace("25 ", "25,"),
                        name="a.csv")

    def test_an_unread_end_of_a_stamp_matters_if_it_changes(self) -> None:
        begin, in_time, late = (f"25.10.2026 02:0{minute}:00" for minute in (0, 1, 6))
        for fields, rules in ("<<>>", BY_ENTITY), ("<<>>", WHOLE_LOG), ("[time |-> event.timestamp]", BY_ENTITY):
            self.allow(300, fields, rules)
            for one, other in ((" MESZ", " MEZ"), (" (UTC+02:00)", " (UTC+01:00)"), (" Europe/Berlin", " Asia/Tokyo"),
                               (" GMT Daylight Time", " GMT Standard Time"), ("", " BRT"), (" vorm.", "")):
                for end, exit_code in (in_time, 0), (late, 1):
                    self.expect(exit_code, table(begin + one, end + one), name="a.csv")
                    self.expect(2, table(begin + one, end + other), "[missing-date]", "a.csv:3", "time_format",
                                name="a.csv")

    def test_an_unread_end_is_found_wherever_the_stamp_is(self) -> None:
        begin, finish = "2026-10-25 02:00:00 MESZ", "2026-10-25 02:01:00 MEZ"
        self.allow(300)
        self.expect(2, f"Zeit,job,op\n{begin},a,begin\n{finish},a,finish\n", "`MEZ`", "`MESZ`", name="a.csv")
        self.expect(2, text(f'ts="{begin}"', f'ts="{finish}"'), "[missing-date]")
        self.expect(2, {"a.log.1": text(f'ts="{begin}"'), "a.log": f'ts="{finish}" op=finish job=a\n'}, "`MEZ`")
        self.allow(300, '[time |-> Captures(event.text, "^(.*) op=")[1]]')
        self.expect(2, text(begin, finish), "[missing-date]")

    def test_a_message_and_what_follows_an_offset_are_no_end_of_a_stamp(self) -> None:
        self.allow(300)
        stamps = "2026-03-16 10:00:00 INFO alpha", "2026-03-16 10:01:00 WARN beta"
        self.expect(0, text(*stamps))
        self.expect(0, f"message,job,op\n{stamps[0]},a,begin\n{stamps[1]},a,finish\n", name="a.csv")
        for one, other in (" +0100 CET m=+0.1", " +0100 CET m=+60.1"), ("+01:00[Europe/Paris]", "+01:00[Europe/Rome]"):
            self.expect(0, table("2026-03-16 10:00:00" + one, "2026-03-16 10:01:00" + other), name="a.csv")

    def test_a_later_stamp_settles_day_and_month(self) -> None:
        for rules in BY_ENTITY, WHOLE_LOG:
            self.allow(2 * DAY, rules=rules)
            first = "01/02/2026 09:00:00", "02/02/2026 09:00:00"
            self.expect(0, text(*first, "13/02/2026 09:00:00", "13/02/2026 10:00:00"))
            self.expect(1, text(*first, "02/13/2026 09:00:00", "02/13/2026 10:00:00"), "InTime")
            self.expect(0, {"a.log.1": text(*first), "a.log": text("13/02/2026 09:00:00", "13/02/2026 10:00:00")})

    def test_an_open_date_is_reported_only_if_it_decides_the_verdict(self) -> None:
        log = text("03/04/2026 09:00:00", "03/05/2026 09:00:00")
        for rules in BY_ENTITY, WHOLE_LOG:
            self.allow(2 * DAY, rules=rules)
            self.expect(2, log, GUESSED, "a.log:1", "day 4 of month 3", "the log violates", "time_format")
            self.expect(0, log, GUESSED, options=("--accept-doubt", "guessed-date"))
            self.allow(3600, rules=rules)
            self.expect(1, log)
            self.allow(40 * DAY, rules=rules)
            self.expect(0, log)

    def test_a_short_year_may_come_first(self) -> None:
        self.allow(2 * DAY)
        self.expect(2, text("17/06/09 20:10:40", "17/06/10 20:10:40"), GUESSED)
        self.expect(1, text("17/06/09 20:10:40", "17/06/19 20:10:40"))

    def test_dates_that_contradict_each_other(self) -> None:
        self.allow(2 * DAY)
        self.expect(2, text("03/16/2026 09:00:00", "17/03/2026 09:00:00"), GUESSED, "a.log:2")
        self.expect(2, text("03/16/2026 09:00:00", "27/03/2026 09:00:00"), GUESSED, strict=False)

    def test_a_pipe_is_settled_by_its_copy(self) -> None:
        self.allow(2 * DAY)
        first = "01/02/2026 09:00:00", "02/02/2026 09:00:00"
        self.assertIn(GUESSED, self.check(2, "-", "--map", "M.tla", input=text(*first, "13/02/2026 09:00:00")))
        self.check(1, "-", "--map", "M.tla", input=text(*first, "02/13/2026 09:00:00"))

    def test_a_checkpoint_cannot_compare_meanings(self) -> None:
        self.allow(3600)
        for name, day, exit_code in ("open", "05", 2), ("settled", "15", 1):
            self.write({"t.log": text("03/04/2026 09:00:00", f"03/{day}/2026 09:00:00")})
            self.assertEqual(GUESSED in self.check(exit_code, "t.log", "--map", "M.tla", "--checkpoint", name),
                             exit_code == 2)

    def test_one_name_of_a_zone_is_a_note_beside_a_checkpoint(self) -> None:
        self.allow(300)
        for end, exit_code in ("10:01:00 PST", 0), ("10:06:00 PST", 1), ("18:01:00 UTC", 2):
            self.write({"t.log": text("2026-03-01 10:00:00 PST", f"2026-03-01 {end}")})
            self.assertIn(GUESSED if exit_code == 2 else "[guessed-zone]",
                          self.check(exit_code, "t.log", "--map", "M.tla", "--checkpoint", "c", "--strict"))
        self.allow(300, rules=BY_ENTITY.replace('"finish"', f'"finish" /\\ clock > {EPOCH}'))
        self.expect(2, text("2026-03-01 10:00:00 PST", "2026-03-01 10:01:00 PST"), GUESSED)

    def test_a_time_of_day_in_the_next_file(self) -> None:
        self.allow(300)
        self.write({"1.log": text("23:58:00", "23:59:00", "00:01:00"), "2.log": "00:09:00 op=finish job=a\n"})
        self.check(0, "1.log", "--map", "M.tla", "--checkpoint", "c", "--strict")
        self.assertIn("[missing-date]", self.check(2, "2.log", "--map", "M.tla", "--resume", "c", "--strict"))

    def test_a_leap_day(self) -> None:
        self.allow(600)
        self.expect(2, text("Feb 28 23:58:00", "Mar  1 00:02:30"), GUESSED, "28 days", "a.log:2")
        self.expect(1, text("Feb 28 23:40:00", "Mar  1 00:02:30"))
        self.expect(1, text("Feb 28 23:58:00", "Feb 29 23:59:00"))
        self.expect(0, text("Feb 28 23:58:00", "Feb 29 00:01:00", "Feb 29 23:58:00", "Mar  1 00:02:30"))
        self.expect(0, text("Feb 27 10:00:00", "Feb 27 10:01:00", "Mar  2 10:00:00", "Mar  2 10:01:00"))

    def test_the_name_of_a_zone_counts(self) -> None:
        self.allow(300)
        for winter, summer in ("CET", "CEST"), ("PST", "PDT"), ("CST", "CDT"), ("GMT", "BST"), ("UTC+1", "UTC+2"):
            self.expect(0, text(f"2026-03-29 01:59:30 {winter}", f"2026-03-29 03:00:20 {summer}"))
            self.expect(1, text(f"2026-10-25 01:59:30 {summer}", f"2026-10-25 01:59:50 {winter}"), "InTime")

    def test_the_zone_of_a_stamp_without_a_year_counts(self) -> None:
        self.allow(300)
        for winter, summer in ("CET", "CEST"), ("+0100", "+0200"), ("PST", "PDT"), ("GMT", "BST"):
            for march, october in ("Mar 29", "Oct 25"), ("03-29", "10-25"):
                self.expect(0, text(f"{march} 01:59:30 {winter}", f"{march} 03:00:20 {summer}"))
                self.expect(1, text(f"{october} 01:59:30 {summer}", f"{october} 01:59:50 {winter}"), "InTime")
        self.expect(0, text("Dec 31 23:59:00 CET", "Jan  1 00:01:00 CET", "Jan  1 00:59:00 CET", "Jan  1 01:01:00 CET"))
        self.expect(2, text("Feb 28 23:58:00 CET", "Mar  1 00:02:00 CET"), GUESSED, "28 days")
        self.expect(2, text("Mar 16 10:00:00 CET", "Mar 16 10:01:00"), GUESSED, strict=False)
        self.expect(0, text("Mar 16 10:00:00 WEST jobs[7]:", "Mar 16 10:01:00 EAST jobs:"))

    def test_a_name_with_several_meanings(self) -> None:
        self.allow(300)
        self.expect(0, text("2026-03-01 10:00:00 CST", "2026-03-01 10:01:00 CST"))
        self.expect(2, text("2026-03-01 10:00:00 CST", "2026-03-01 16:01:00 UTC"), GUESSED, "UTC-6")
        self.allow(300, '[time |-> IF Matches(event.at, "CST") THEN event.at \\o " +08:00" ELSE event.at]')
        self.expect(1, table("2026-03-01 10:00:00 CST", "2026-03-01 16:01:00 UTC", column="at"), name="a.csv")

    def test_a_time_of_day_is_no_date(self) -> None:
        self.allow(300)
        self.expect(0, text("09:00:00", "09:01:00", "15:00:00", "15:01:00", "23:59:00", "00:01:00"))
        self.expect(2, text("21:00:00", "21:01:00", "07:00:00", "07:01:00"), "[missing-date]", "a.log:3")
        self.expect(2, text("17:00:00", "09:00:00"), "[missing-date]")
        for form in "09:0%d:00 2026-03-%d", "09:0%d:00 on=03/%d/2026":
            self.expect(0, text(form % (0, 16), form % (1, 16)))
            self.expect(2, text(form % (0, 16), form % (1, 17)), "[missing-date]", "a.log:2")
        self.expect(2, "job,op,on,time\na,begin,16.03.2026,09:00:00\na,finish,17.03.2026,09:01:00\n", "[missing-date]",
                    name="a.csv")
        self.expect(0, "".join(text("09:00:00", "09:00:00").replace("=a", f"=2026-03-{day}") for day in (16, 17)))
        self.expect(1, text("09:00:00", "09:06:00"))
        for date in "16MAR2026", "16.03.26", "[03.16":
            self.expect(2, text(f"{date} 09:00:00", f"{date} 09:06:00"), "[missing-date]", strict=False)

    def test_a_format_reads_a_stamp_and_the_message_proposes_it(self) -> None:
        for form in ("%d%b%Y %H:%M:%S", "%Y%m%d%H%M%SZ", "%Y%m%d-%H.%M.%S.%f", "%y%m%d %H%M%S", "%d.%m.%y %H:%M",
                     "%A, %B %d, %Y %I:%M:%S.%f %p", "%Y-%m-%d", "%Y-%m-%d %H.%M.%S +0100", "%d %B %Y at %H:%M CET",
                     "%I:%M %p %m/%d/%Y", "%H:%M %d.%m.%Y", "%H:%M %Y-%m-%d", "%H:%M, %d-%b-%Y +0100",
                     "%d%b%Y %H:%M +01"):
            with self.subTest(form=form):
                late, in_time = (table(*written(form, [15 * DAY, days * DAY])) for days in (18, 17))
                for fields in "<<>>", "[clock_error |-> 0]":
                    self.allow(2 * DAY, fields)
                    self.write({"t.csv": late})
                    out = self.check(3, "t.csv", "--map", "M.tla")
                    [proposal] = set(re.findall(r'time \|-> event\["timestamp"\], time_format \|-> "[^"]*"', out))
                self.allow(2 * DAY, f"[{proposal}]")
                self.expect(1, late, "InTime", name="a.csv")
                self.expect(0, in_time, name="a.csv")

    def test_no_format_is_proposed_that_misreads_the_stamp(self) -> None:
        self.allow(2 * DAY)
        for stamp in "08.10 17.03.2026", "20h15 17/03/2026", "08:00 p.m. 03/17/2026", "17032026 2000":
            self.write({"t.csv": table(stamp)})
            self.assertNotIn('time_format |-> "', self.check(3, "t.csv", "--map", "M.tla"), stamp)

    def test_a_proposal_names_the_other_fields_with_a_stamp(self) -> None:
        for fields in "<<>>", "[clock_error |-> 0]":
            self.allow(2 * DAY, fields)
            for count, words in (2, "be `on1`"), (4, "be `on1`, `on2`, `on3`"), (8, "`on5` or 2 more"):
                header = "job,op" + "".join(f",on{i}" for i in range(count))
                self.expect(3, f"{header}\na,begin{',16MAR2026 09:00' * count}\n", 'event["on0"]', words, name="a.csv")

    def test_a_format_is_proposed_for_a_line_of_text(self) -> None:
        self.allow(2 * DAY)
        self.write({"t.log": text("260316 090000", "260323 090000")})
        out = self.check(3, "t.log", "--map", "M.tla")
        [proposal] = set(re.findall(r'time \|-> Captures.*time_format \|-> "[^"]*"', out))
        self.allow(2 * DAY, f"[{proposal}]")
        self.check(1, "t.log", "--map", "M.tla")

    def test_a_format_reads_each_part(self) -> None:
        for form, begin, in_time, late in (
                ("%F %I:%M %p", "2026-03-16 11:58 AM", "2026-03-16 12:03 PM", "2026-03-16 11:59 PM"),
                ("%F %T %z", "2026-03-16 10:00:00 +0100", "2026-03-16 09:05:00 Z", "2026-03-16 10:00:00 -01:00"),
                ("%F %T %Z", "2026-03-16 10:00:00 CET", "2026-03-16 11:05:00 EET", "2026-03-16 10:00:00 UTC"),
                ("%m.%d %T %z", "10.30 10:00:00 +0100", "10.30 11:05:00 +0200", "10.30 10:00:00 -0100"),
                ("%m.%d %T %Z", "10.30 10:00:00 CET", "10.30 11:05:00 EET", "10.30 10:00:00 UTC"),
                ("%m.%d %T", "10.30 23:58:00", "10.31 00:03:00", "11.01 00:03:00")):
            self.allow(300, f'[time |-> event.done, time_format |-> "{form}"]')
            self.expect(0, table(begin, in_time, column="done"), name="a.csv")
            self.expect(1, table(begin, late, column="done"), "InTime", name="a.csv")

    def test_a_format_settles_a_date_and_must_fit(self) -> None:
        stamps = "03/04/2026 09:00", "03/05/2026 09:00"
        for form, exit_code in ("%m/%d/%Y %H:%M", 0), ("%d/%m/%Y %H:%M", 1), ("%m/%d/%Y", 3), ("%Q", 3), ("%", 3):
            self.allow(2 * DAY, f'[time |-> event.done, time_format |-> "{form}"]')
            self.expect(exit_code, table(*stamps, column="done"), name="a.csv")
        self.allow(2 * DAY, '[time |-> event.done, time_format |-> "%m/%d/%Y %H:%M"]')
        for bad in "02/30/2026 09:00", "03/05/2026 25:00", "03/05/2026 09:00 PM":
            self.expect(3, table(stamps[0], bad, column="done"), "a.csv:3", bad, name="a.csv")
        self.allow(2 * DAY, '[time_format |-> "%m/%d/%Y %H:%M"]')
        self.expect(3, table(*stamps), "`time` beside it", name="a.csv")


class DeadlinesAcrossLogs(DeadlineTest):
    """One log begins a job, and another one finishes it. The deadline is five minutes."""

    FORMS = {"dated": "%Y-%m-%d %H:%M:%S", "zoned": "%Y-%m-%dT%H:%M:%SZ", "yearless": "%b %e %H:%M:%S",
             "dateless": "%H:%M:%S"}
    MIDNIGHT = 14 * 3600
    NEW_YEAR = 305 * DAY + MIDNIGHT

    def each_mapping(self) -> Iterator[None]:
        for rules in BY_ENTITY, WHOLE_LOG:
            for fields in "<<>>", "[clock_error |-> 0]":
                self.allow(300, fields, rules)
                yield

    @staticmethod
    def logs(begin: str, finish: str, names: str = "ab") -> dict[str, str]:
        return {f"{names[0]}.log": f"{begin} op=begin job=a\n", f"{names[1]}.log": f"{finish} op=finish job=a\n"}

    def expect_deadline(self, begin_form: str, finish_form: str, start: int, names: str = "ab") -> None:
        for seconds, exit_code in (300, 0), (301, 1):
            stamps = written(begin_form, [start]) + written(finish_form, [start + seconds])
            self.expect(exit_code, self.logs(stamps[0], stamps[1], names))

    def test_a_log_takes_its_date_and_year_from_the_other(self) -> None:
        for _ in self.each_mapping():
            for begin, finish in itertools.permutations(self.FORMS.values(), 2):
                self.expect_deadline(begin, finish, 20 * DAY)

    def test_logs_begin_on_both_sides_of_midnight_and_of_a_new_year(self) -> None:
        for _ in self.each_mapping():
            for names in "ab", "ba":
                for begin, finish in itertools.product(("yearless", "dateless"), ("dated", "yearless", "dateless")):
                    self.expect_deadline(self.FORMS[begin], self.FORMS[finish], self.NEW_YEAR - 10, names)

    def test_a_log_takes_the_zone_that_the_other_names(self) -> None:
        for _ in self.each_mapping():
            for begin, finish in itertools.permutations((self.FORMS["dated"], self.FORMS["dated"] + " CET")):
                self.expect_deadline(begin, finish, 20 * DAY)

    def test_declared_times_and_counters_share_the_scale_too(self) -> None:
        for fields in "[time |-> event.at, clock_error |-> 0]", '[seq |-> event.n, order |-> "causal"]':
            self.allow(300, fields, WHOLE_LOG)
            for finish, exit_code in ("00:04:50", 0), ("00:04:51", 1):
                self.expect(exit_code, {"a.log": "23:59:50 op=begin job=a at=23:59:50 n=1\n",
                                        "b.log": f"{finish} op=finish job=a at={finish} n=1\n"})

    def test_a_log_takes_its_date_after_many_lines_without_stamps(self) -> None:
        for _ in self.each_mapping():
            for finish, exit_code in ("Mar 10 22:05:00", 0), ("Mar 10 22:05:01", 1):
                logs = self.logs("2026-03-10 22:00:00", finish)
                self.expect(exit_code, {**logs, "b.log": "op=banner\n" * 2000 + logs["b.log"]})

    def test_a_day_that_the_logs_do_not_settle_is_a_doubt(self) -> None:
        self.allow(300, "<<>>", WHOLE_LOG)
        for begin, finish in ("22:00:00", "02:00:00"), ("08:00:00", "21:00:00"), ("2026-03-01 08:00:00", "11:00:00"), (
                "Jan  5 10:00:00", "Nov  5 10:00:00"):
            self.expect(2, self.logs(begin, finish), "[missing-date]")
        self.expect(1, self.logs("08:00:00", "11:00:00"))

    def test_a_date_or_a_zone_that_fits_as_well_is_a_doubt(self) -> None:
        other_job = "{0} op=begin job=b\n{0} op=finish job=b\n"
        for _ in self.each_mapping():
            module = (self.folder / "M.tla").read_text()
            self.write({"M.tla": module.replace(NOISE, '\nIgnoredLines == event.job = "b"')})
            for earlier, begin, finish in (
                    ("2025-07-03T22:00:00Z", "2026-03-10T22:00:00Z", "Mar 10 22:00:09"),
                    ("2026-03-09T22:00:00Z", "2026-03-10T22:00:00Z", "22:00:09"),
                    ("08:00:00", "22:00:00", "22:00:09"),
                    ("2026-03-27 09:00:00 CET", "2026-03-30 10:00:00 CEST", "Mar 30 10:00:09"),
                    ("2026-03-10T22:59:00+01:00", "2026-03-10T23:00:00+01:00", "Mar 10 23:00:09"),
                    ("2026-03-10T22:59:00+01:00", "2026-03-10T23:00:00+01:00", "2026-03-10 23:00:09")):
                logs = self.logs(begin, finish)
                logs["a.log"] = other_job.format(earlier) + logs["a.log"]
                self.expect(2, logs, "[missing-date]")

    def test_a_log_in_utc_fits_beside_one_with_an_offset(self) -> None:
        for _ in self.each_mapping():
            for finish, exit_code in ("Mar 10 22:05:00", 0), ("Mar 10 22:05:01", 1), ("2026-03-10 22:05:00", 0):
                self.expect(exit_code, self.logs("2026-03-10T17:00:00-05:00", finish))

    def test_a_log_without_steps_gives_no_zone_or_year_to_those_that_have_one(self) -> None:
        for _ in self.each_mapping():
            for noise in "2026-03-10 16:59:57 EST", "2026-03-10 22:59:57 CET", "2025-08-22T22:00:00Z":
                for finish, exit_code in ("Mar 10 22:05:00", 0), ("2026-03-10T22:05:00Z", 0), ("Mar 10 22:05:01", 1):
                    self.expect(exit_code, {"0.log": f"{noise} op=ping\n", **self.logs("2026-03-10 22:00:00", finish)})

    def test_a_tick_comes_from_a_log_without_steps(self) -> None:
        self.allow(300, "[clock_error |-> 0]", BY_ENTITY)
        for time_of_day, exit_code in ("22:05:00", 0), ("22:05:01", 1):
            self.expect(exit_code, {"a.log": "Mar 10 22:00:00 op=begin job=a\n",
                                    "b.log": f"2026-03-10T{time_of_day}Z op=ping\n"}, strict=False)

    def test_an_unrelated_log_without_steps_changes_no_verdict_by_entity(self) -> None:
        offset, dated = "2026-03-10T{}-05:00", "2026-03-10 {}"
        for fields in "<<>>", "[clock_error |-> 0]":
            self.allow(300, fields, BY_ENTITY)
            for form, noise in ((offset, "2026-03-10 10:00:03"), (offset, "Mar 10 10:00:03"), (dated, "07:00:00"),
                                (dated, "10:30:00"), ("Mar 10 {}", "2026-02-18 10:00:00"),
                                ("{}", "2026-03-10 08:00:00")):
                for finish, exit_code in ("10:05:00", 0), ("10:05:01", 1):
                    logs = self.logs(form.format("10:00:00"), form.format(finish))
                    logs["b.log"] += form.format(finish) + " op=begin job=open\n"
                    self.expect(exit_code, {"gc.log": f"{noise} op=ping\n", **logs})

    def test_a_checkpoint_without_dates_is_refused_once_a_log_has_them(self) -> None:
        self.allow(300, "[clock_error |-> 0]", BY_ENTITY)
        check = ("logs", "--map", "M.tla", "--checkpoint", "state", "--resume", "state")
        self.write({"logs/a.log": "Mar 10 22:00:00 op=begin job=a\n", "logs/b.log": ""})
        self.check(0, *check, "--accept-doubt", "empty-log")
        self.write({"logs/b.log": "2026-03-10T22:00:09Z op=finish job=a\n"})
        self.assertIn("without --resume", self.check(3, *check))
        self.check(0, *check[:-2])
        self.check(0, *check)

    def test_a_log_without_steps_moves_no_other(self) -> None:
        self.allow(300, "<<>>", 'Mapping == event.op = "begin" /\\ (Pass(LineTime) \\cdot Begin) /\\ clock\' = 36000')
        self.expect(0, {"a.log": "10:00:00 op=begin\n", "b.log": "2026-03-01 15:00:00 op=ping\n"}, strict=False)
        self.expect(1, {"a.log": "10:00:01 op=begin\n", "b.log": "2026-03-01 15:00:00 op=ping\n"}, strict=False)

    def test_a_witness_has_the_shared_times(self) -> None:
        self.allow(300, "<<>>", WHOLE_LOG)
        self.write({f"logs/{name}": line for name, line in self.logs("Mar  1 10:00:00", "2026-03-01 10:00:09").items()})
        self.check(0, "logs", "--map", "M.tla", "--witness", "w.jsonl")
        self.assertIn(str(EPOCH), (self.folder / "w.jsonl").read_text())
        self.assertNotIn("[checkpoint]", self.run_verb(0, "recheck", "w.jsonl"))

    def test_a_witness_in_which_each_log_counts_by_itself_holds(self) -> None:
        """The release 1847df02 counts so. Here the witness gets such times while the second log has no year either."""
        self.allow(300, "<<>>", WHOLE_LOG.replace("(Pass(LineTime) \\cdot Finish)", "Finish"))
        self.write({f"logs/{name}": line for name, line in self.logs("Mar  1 10:00:00", "Mar  1 10:00:09").items()})
        self.check(0, "logs", "--map", "M.tla", "--witness", "w.jsonl")
        self.write({"logs/b.log": "2026-03-01 10:00:09 op=finish job=a\n"})
        self.assert_wording(self.run_verb(0, "recheck", "w.jsonl"), "w.jsonl:", "[checkpoint]")


class Orders(LogTest):
    def setUp(self) -> None:
        super().setUp()
        self.write(mapping(log_fields="[clock_error |-> 0]", extends="Lock, Kelpie"))

    def test_dates_sort_the_lines(self) -> None:
        form = "%d/%m/%Y %H:%M:%S op=OP who=WHO"
        self.expect(0, stamped([15 * DAY + 9000, 16 * DAY, 17 * DAY + 9000, 18 * DAY], form=form))
        self.expect(1, stamped([15 * DAY, 17 * DAY + 1, 16 * DAY + 2, 18 * DAY + 3], form=form))

    def test_logs_without_a_year_keep_their_days(self) -> None:
        form = "%b %e %H:%M:%S op=OP who=WHO"
        for other in form, "%Y-%m-%d %H:%M:%S op=OP who=WHO":
            self.expect(0, {"ann.log": stamped([0, 9], form=form),
                            "bob.log": stamped([DAY + 1, DAY + 2], GOOD[2:], other)})
            self.expect(1, {"ann.log": stamped([0, DAY + 9], form=form),
                            "bob.log": stamped([DAY - 20, DAY - 10], GOOD[2:], other)})

    def test_a_named_zone_beside_utc(self) -> None:
        bob = stamped([2, 3], GOOD[2:], "%Y-%m-%dT%H:%M:%SZ op=OP who=WHO")
        for name, hours, exit_code in ("JST", 9, 1), ("EST", -5, 1), ("CST", -6, 2), ("CST", 8, 2):
            for date in "%Y-%m-%d", "%b %e":
                ann = stamped([hours * 3600, hours * 3600 + 9], form=f"{date} %H:%M:%S {name} op=OP who=WHO")
                self.expect(exit_code, {"ann.log": ann, "bob.log": bob}, *([GUESSED] if exit_code == 2 else []))

    def test_logs_without_a_year_in_two_zones(self) -> None:
        for first, exit_code in (2, 1), (10, 0):
            self.expect(exit_code, {
                "ann.log": stamped([9 * 3600, 9 * 3600 + 9], form="%b %e %H:%M:%S JST op=OP who=WHO"),
                "bob.log": stamped([first - 18000, first - 17999], GOOD[2:], "%b %e %H:%M:%S -0500 op=OP who=WHO")})

    def test_an_error_of_log_fields_is_no_missing_stamp(self) -> None:
        for key, value in ("node", "<<LineFile, <<1>>>>"), ("kind", '"begin"'), ("node", "1 + event.who"):
            self.write(mapping(log_fields=f"[clock_error |-> 0, {key} |-> {value}]", extends="Lock, Kelpie, Naturals"))
            self.expect(3, stamped([0, 1]), f"`{key}` of LogFields", "a.log:1")


if __name__ == "__main__":
    unittest.main()
