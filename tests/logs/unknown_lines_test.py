"""The refusal of unknown lines: its list of kinds, its IgnoredLines, and what the check does after such a line."""

import json
import random
import re
import unittest

from evidence_fixture import LOCK, EvidenceTest, json_lines, mapping, run_verb
from seeds import for_each_seed

CHECK = ("--map", "M.tla")
RULES = 'Mapping ==\n  \\/ {} /\\ Acquire({who})\n  \\/ {} /\\ Release({who})\n'
BY_OP = RULES.format('event.op = "acquire"', 'event.op = "release"', who="event.who")
BY_WORDS = RULES.format('Matches(event.text, "lock acquired")', 'Matches(event.text, "lock released")',
                        who='Captures(event.text, "by (\\\\w+)")[1]')
BY_MESSAGE = RULES.format('Matches(event.msg, "lock acquired")', 'Matches(event.msg, "lock released")', who="event.who")
ONE_KEY = 'Entities == {"key"}\n'
GOOD = "op=acquire who=ann\nop=release who=ann\n"


def printed_declaration(out):
    found = re.search(r"^(.*INSTANCE Kelpie\n)?IgnoredLines ==.*\n(.+\n)*", out, re.MULTILINE)
    return found.group() if found else ""


class PastingTest(EvidenceTest):
    def use(self, rules, extends="Lock", declaration=""):
        self.module = (rules, extends)
        self.write(LOCK, mapping(rules + declaration, extends=extends))

    def paste(self, out):
        self.use(*self.module, printed_declaration(out))


class Refusal(PastingTest):
    def test_one_list_for_all_runs(self):
        self.use(BY_OP)
        self.write({"a": "op=ping\n" + GOOD + "op=ping\n", "b": GOOD + "op=ping\nop=flush n=3\n", "c": GOOD})
        out = self.check(3, "a", "b", "c", *CHECK)
        self.assertRegex(out, r"4 lines of 2 kinds\..*\n +3  a:1  op=ping\n +1  b:4  op=flush n=3\n")
        self.assertEqual(printed_declaration(out),
                         'IgnoredLines ==\n  \\/ event.op = "ping"\n  \\/ event.op = "flush"\n')

    def test_the_present_declaration_is_kept_in_any_form(self):
        self.write({"log": GOOD + "op=ping n=1\nop=tick n=1\nop=flush\n10:00:00 saved 3 keys\n"})
        for present in ('event.op = "ping" \\/ event.op = "tick"', 'event.op # "flush" /\\ event.n = 1',
                        '\\/ event.op = "ping"\n                \\/ event.op = "tick" /\\ event.n = 1 \\* why',
                        '/\\ event.n = 1\n                /\\ event.op # "flush"',
                        '\n  IF "n" \\in DOMAIN event THEN TRUE ELSE FALSE', '(event.op \\in {"ping", "tick"})',
                        '\\E op \\in {"ping", "tick"} : event.op = op'):
            with self.subTest(present=present):
                self.use(BY_OP, declaration=f"IgnoredLines == {present}\n")
                out = self.check(3, "log", *CHECK)
                self.assertIn("2 lines of 2 kinds", out)
                self.paste(out)
                self.check(0, "log", *CHECK)

    def test_a_mapping_may_have_a_name_of_the_module_kelpie(self):
        self.use("Matches(a, b) == a = b\n" + BY_OP)
        self.write({"log": GOOD + "10:00:00 saved 3 keys\n"})
        self.paste(self.check(3, "log", *CHECK))
        self.check(0, "log", *CHECK)

    def test_any_text_gets_a_pattern_that_fits_it(self):
        texts = ['a "quoted\\" (text) [1]* ^$ |?', "\x1b[31mred\x1b[0m alert", "tab\tand  blanks 7 ",
                 "größe 3 überschritten", "缓存已满 42", "12345", "=====", "gc \u202e done", "##[warning]disk",
                 "long " + "word, " * 900, 'state {"a": [1, 2]} k="x y" z=', "(* not a comment *) \\* nor this"]
        log = "".join(text + "\n" + GOOD for text in texts).encode() + json_lines(
            [{"msg": "two\nlines 1"}, {"a-b": "x"}, {"IF": "y"}, {"op": -1}, {"op": True},
             {"data": {"type": "z"}}, {"ids": [1]}]).encode()
        self.use(BY_OP)
        self.write({"log": log})
        out = self.check(3, "log", *CHECK)
        self.assertNotRegex(out, "[\x1b\u202e]")
        self.paste(out)
        self.check(0, "log", *CHECK)
        self.write({"log": log + b"stolen\n"})
        self.check(3, "log", *CHECK)

    def test_a_level_or_a_logger_without_steps_gets_one_pattern(self):
        for form, rules in (("10:00:00 {} {}: {} by ann\n", BY_WORDS),
                            ('{{"level": "{}", "logger": "{}", "msg": "{} by ann", "who": "ann"}}\n', BY_MESSAGE)):
            def log(*others):
                steps = "".join(form.format("INFO", "app.lock", f"lock {op}") for op in ("acquired", "released"))
                return steps + "".join(form.replace(" by ann", "").replace(', "who": "ann"', "").format(*one)
                                       for one in others)
            self.use(rules, "Lock, Kelpie")
            self.write({"a": log(("NOTICE", "app.lock", "slow"), ("NOTICE", "app.lock", "busy"),
                                 ("INFO", "app.db", "up"), ("INFO", "app.db", "down"), ("INFO", "app.lock", "ready"),
                                 ("INFO", "app.lock", "idle"), ("WARN", "app.db", "late"), ("WARN", "app.web", "hot")),
                        "rare": log(("NOTICE", "app.web", "odd"), ("INFO", "app.db", "full")),
                        "new": log(("INFO", "app.lock", "stolen")), "trouble": log(("WARN", "app.lock", "stolen"))})
            self.paste(self.check(3, "a", *CHECK))
            self.check(0, "a", "rare", *CHECK)
            self.check(3, "new", *CHECK)
            self.paste(self.check(3, "trouble", *CHECK))
            self.check(3, "trouble", *CHECK)

    def test_the_pattern_for_one_value_in_the_record_of_a_step_keeps_that_value(self):
        def log(*answers):
            return "".join(f"10:00:00 INFO sent the answer {{try:{i} who:ann {answer}}}\n"
                           for i, answer in enumerate(("held:true", "held:freed", *answers)))
        self.use(BY_WORDS.replace("lock acquired", "held:true").replace("lock released", "held:freed")
                 .replace("by (", "who:("), "Lock, Kelpie")
        self.write({"first": log("held:false"), "later": log("held:false", "held:false"), "faulty": log("held:yes")})
        self.paste(self.check(3, "first", *CHECK).replace("\\* \\/", "\\/"))
        self.check(0, "first", "later", *CHECK)
        self.check(3, "faulty", *CHECK)

    def test_a_path_that_differs_between_runs_is_a_value(self):
        self.use(BY_OP)
        self.write({run: f"10:00:00 data folder: /var/runs/{run}/data\n" + GOOD for run in "abc"})
        self.paste(self.check(3, "a", "b", *CHECK))
        self.check(0, "c", *CHECK)

    def test_a_level_that_writes_what_rules_read_gets_no_pattern(self):
        def log(*debugging):
            return "".join(f"10:00:00 {text}\n" for text in (
                "INFO lock acquired by ann", *(f"DEBUG {one}" for one in debugging), "INFO lock released by ann"))
        for seen, code in (("cache has 3 entries", 0), ("sent a greeting to ann", 3)):
            self.use(BY_WORDS, "Lock, Kelpie")
            self.write({"first": log("pool resized", seen), "later": log("owner changed")})
            self.paste(self.check(3, "first", *CHECK))
            self.check(0, "first", *CHECK)
            self.check(code, "later", *CHECK)

    def test_a_new_kind_with_a_value_that_rules_read_is_not_covered(self):
        def log(*others):
            return "".join(f"10:00:00 [{process}] INFO {text}\n" for process, text in (
                (7001, "listening"), (7002, "lock acquired"), *others, (7002, "lock released")))
        self.use(RULES.format('Matches(event.text, "lock acquired")', 'Matches(event.text, "lock released")',
                              who='IF Captures(event.text, "([0-9]+)]")[1] = "7002" THEN "ann" ELSE "bob"'),
                 "Lock, Kelpie")
        self.write({"first": log()})
        first_refusal = self.check(3, "first", *CHECK)
        for line, code in (((7001, "evicted 7002"), 3), ((7002, "gave way"), 3), ((7001, "peer 10.0.0.1:7002 gone"), 3),
                           ((7001, "flushed 17002 bytes"), 0)):
            with self.subTest(line=line):
                self.write({"later": log(line)})
                self.paste(first_refusal)
                self.paste(self.check(3, "later", *CHECK))
                self.check(code, "later", *CHECK)

    def test_names_without_digits_are_one_kind(self):
        self.use(BY_OP)
        self.write({"log": GOOD + "".join(f"user {name} has signed in\n" for name in "al bo cy di ed flo".split())})
        self.assertIn("6 lines of 1 kind", self.check(3, "log", *CHECK))
        self.write({"log": GOOD + "".join(f"the job {verb} today\n" for verb in "ran slept woke ate hid left".split())})
        self.assertIn("6 lines of 6 kinds", self.check(3, "log", *CHECK))

    def test_a_code_that_never_varied_stays_and_a_name_of_a_step_does_not(self):
        def log(who="ann", status=0, state="alive"):
            return "".join(f"10:00:00 INFO {text}\n" for i in range(6) for text in (
                f"lock acquired by {who}", f"greeted {who} with ({i}, {status})", f"probe says state={state} try={i}",
                f"lock released by {who}"))
        self.use(BY_WORDS, "Lock, Kelpie")
        self.write({"a": log(), "b": log(who="bob"), "status": log(status=5), "state": log(state="dead")})
        self.paste(self.check(3, "a", *CHECK))
        self.check(0, "a", "b", *CHECK)
        self.assertIn("(0, 5)", self.check(3, "status", *CHECK))
        self.assertIn("state=dead", self.check(3, "state", *CHECK))

    def test_a_line_with_the_form_and_the_name_of_a_step_is_not_covered(self):
        for form, other in (("Client WHO OP.", "Client ann kicked by the owner."), ("OP: WHO (1)", "stopped: ann now"),
                            ("event op=OP proc=WHO", "event op=killed proc=ann"),
                            ("process WHO got 'OP'", "process ann got 'ping'"),
                            ("Sending OP to WHO (d0, q1)", "Handing over to ann (d0, q0)")):
            rules = "Mapping ==\n"
            for op in ("Acquire", "Release"):
                pattern = re.split(r" \(|\.", form)[0].replace("OP", op).replace("WHO", "([a-z]+)")
                rules += f'  \\/ LET m == Captures(event.text, "{pattern}") IN m # <<>> /\\ {op}(m[1])\n'
            steps = [form.replace("OP", op).replace("WHO", "ann") for op in ("Acquire", "Release")]
            self.use(rules, "Lock, Kelpie")
            self.write({"log": "".join(f"10:00:00 INFO {text}\n" for text in (*steps, other, "said hello to ann"))})
            with self.subTest(form=form):
                self.paste(self.check(3, "log", *CHECK))
                self.assertRegex(self.check(3, "log", *CHECK), r"(?s)1 such line.*Probable.*false there: .*\[a-z\]")

    def test_a_line_may_begin_like_a_rule_that_has_taken_none(self):
        self.use(BY_OP + '  \\/ LET m == Captures(event.text, "Client (\\\\w+) left") IN m # <<>> /\\ Release(m[1])\n',
                 "Lock, Kelpie")
        self.write({"log": GOOD + "Client bob was kicked\n"})
        self.assert_wording(self.check(3, "log", *CHECK), "pattern", "first value")

    def test_many_kinds(self):
        words = ["".join("bcdfghjklm"[int(digit)] for digit in str(i)) for i in range(100, 700)]
        self.use(BY_OP)
        self.write({"log": GOOD + "".join(f"10:00:00 {word} {word}x {i}\n" for i in range(5) for word in words)})
        out = self.check(3, "log", *CHECK)
        self.assertIn("3000 lines of 600 kinds", out)
        self.paste(out)
        self.assertEqual(self.check_json(0, "log", *CHECK)["ignored"], 3000)

    def test_probable_steps_come_first_with_the_false_condition(self):
        self.use(BY_OP.replace("Release(event.who)", "Release(event.who) /\\ event.from = event.to"))
        self.write({"log": "op=ping\nop=Acquire who=ann\nop=acquire who=ann\nop=release who=ann from=1 to=2\n"})
        out = self.check(3, "log", *CHECK)
        self.assertRegex(out, r'(?s)Probable steps.*op=Acquire.*M.tla:6.*false there: event.op = "acquire"\n'
                              r".*op=release.*M.tla:7.*false there: event.from = event.to\n.*Other lines.*op=ping")

    def test_the_false_condition_is_shown_as_the_rule_has_it(self):
        self.use("Says(words) == Matches(event.text, words)\n" + BY_WORDS.replace("Matches(event.text, ", "Says("),
                 "Lock, Kelpie")
        self.write({"log": "lock acquired by ann\nLock Released by ann\n"})
        self.assertIn('false there: Says("lock released")', self.check(3, "log", *CHECK))

    def test_a_line_with_the_values_of_a_step_is_not_covered(self):
        by_pair = BY_WORDS.replace('Captures(event.text, "by (\\\\w+)")[1]', "event.who")
        for rules, by in ((by_pair, "who="), (BY_WORDS, "by ")):
            self.use(rules, "Lock, Kelpie")
            self.write({"log": f"10:00:01 INFO lock acquired {by}ann\n10:00:02 INFO handed over at night {by}bob\n"
                               "10:00:03 INFO disk is 7% full\n"})
            self.paste(self.check(3, "log", *CHECK))
            self.assertRegex(self.check(3, "log", *CHECK), r"1 such line\n(.*\n)+.*handed over.*\n.*values that a rule")

    def test_only_the_terminal_gets_samples(self):
        self.write({"log": GOOD + "op=hunter2\nop=acquire who=ann\nop=acquire who=bob\n"})
        for rules in (BY_OP, BY_OP + ONE_KEY):
            self.use(rules)
            done = run_verb(self.folder, "check", "log", *CHECK, "--json", "--junit", "r.xml", "--html", "r.html",
                            "--sarif", "r.sarif", "--markdown", "r.md")
            self.assertEqual(json.loads(done.stdout)["exit"], 3)
            self.assertIn('event.op = "hunter2"', done.stderr)
            for text in [done.stdout] + [path.read_text() for path in self.folder.glob("r.*")]:
                self.assertNotIn("hunter2", text)


class GoingOn(PastingTest):
    WAYS = (("log",), ("-",), ("-", "--follow"))

    def test_a_violation_stands_only_before_the_first_unknown_line(self):
        bad = "op=release who=bob\n"
        for rules in (BY_OP, BY_OP + ONE_KEY):
            self.use(rules)
            for way in self.WAYS:
                with self.subTest(rules=rules, way=way):
                    self.write({"log": bad + "op=ping\n"})
                    self.check(1, *way, *CHECK, input=bad + "op=ping\n")
                    log = GOOD + "op=ping\n" + bad + "op=tick\n"
                    self.write({"log": log})
                    out = self.check(3, *way, *CHECK, input=log)
                    self.assertRegex(out, r"(?s):3: error\[other-line\].*IgnoredLines ==.*this remains.*holder = w")
                    if "--follow" not in way:
                        self.assertIn('event.op = "tick"', out)

    def test_an_accepted_violation_hides_no_unknown_line(self):
        self.use(BY_OP)
        self.write({"log": "op=release who=bob\n" + GOOD})
        title = self.check_json(1, "log", *CHECK, "--keep-going")["divergences"]["causes"][0]["title"]
        self.write({"accepted": title + "\n", "log": "op=release who=bob\n" + GOOD + "op=ping\n"})
        self.assertIn('event.op = "ping"', self.check(3, "log", *CHECK, "--accept", "accepted"))
        self.assertIn('event.op = "ping"', self.check(1, "log", *CHECK, "--keep-going"))

    def test_the_refusal_has_the_doubts_of_the_run(self):
        self.use(BY_OP + '  \\/ event.op = 7 /\\ Release("ann")\n')
        self.write({"log": json_lines([{"op": "acquire", "who": "ann"}, {"op": "007"}])})
        self.assertRegex(self.check(3, "log", *CHECK), r"(?s)\[never-equal\].*to resolve never-equal")

    def test_no_checkpoint_covers_an_unknown_line(self):
        self.write({"log": GOOD * 100 + "op=ping\n" + GOOD * 1000})
        for number, rules in enumerate((BY_OP, BY_OP + ONE_KEY)):
            self.use(rules)
            saved = f"saved{number}"
            self.write({"log": GOOD * 1000})
            self.check(0, "log", *CHECK, "--checkpoint", saved, "--checkpoint-every", "0")
            self.write({"log": GOOD * 1000 + "op=ping\n" + GOOD * 1000})
            for _ in range(2):
                out = self.check(3, "log", *CHECK, "--checkpoint", saved, "--checkpoint-every", "0", "--resume", saved)
                self.assertIn("log:2001", out)
            self.paste(out)
            self.check(0, "log", *CHECK, "--resume", saved)


class Writer:
    """Writes steps, noise and disguised steps in one notation."""

    NOISE = ("cache warmed", "pool resized", "disk scanned", "peer joined", "config loaded", "timer fired", "gc done")
    FIELDS = ("time", "level", "op", "who", "n")

    def __init__(self, draw):
        self.draw = draw
        self.notation = draw.choice(("text", "message", "logfmt", "json", "csv"))
        self.rules = {"text": BY_WORDS, "message": BY_MESSAGE}.get(self.notation, BY_OP)
        self.has_words = self.rules != BY_OP
        if self.notation != "text":
            self.rules = self.rules.replace(" /\\ Acquire", " /\\ event.n < 100 /\\ Acquire")

    def label(self, op):
        return f"lock {op}d" if self.has_words else op

    def noise(self):
        words = self.draw.choice(self.NOISE)
        return {"level": self.draw.choice(("INFO", "INFO", "DEBUG", "WARN")), "n": self.draw.randrange(999),
                "op": words if self.has_words else words.replace(" ", "_")}

    def step(self, op, who):
        return {"level": "INFO", "op": self.label(op), "who": who, "n": self.draw.randrange(100)}

    def disguised(self, who):
        step = self.step("acquire", who)
        label = step["op"]
        changes = [{"op": label.upper()}, {"op": label.replace("qu", "q")}, {"op": "lock stolen".replace(" ", "_")},
                   {"op": "acquired the lock" if self.has_words else "force_acquire"},
                   {"op": label.title(), "level": "DEBUG"}]
        return {**step, **self.draw.choice(changes + ([] if self.notation == "text" else [{"n": 500}]))}

    def line(self, second, entry):
        entry = {"time": f"2026-03-01T10:{second // 60:02}:{second % 60:02}Z", **entry}
        if self.notation == "text":
            by = f" by {entry['who']}" if "who" in entry else ""
            return f"{entry['time']} {entry['level']} {entry['op']}{by} in {entry['n']}ms"
        if self.notation == "csv":
            return ",".join(str(entry.get(name, "")) for name in self.FIELDS)
        if self.notation == "logfmt":
            return " ".join(f"{name}={value}" for name, value in entry.items())
        return json.dumps({"msg" if name == "op" and self.has_words else name: value for name, value in entry.items()})

    def log(self, entries):
        header = [",".join(self.FIELDS)] if self.notation == "csv" else []
        return "".join(line + "\n" for line in header + [self.line(i, entry) for i, entry in enumerate(entries)])


class PastingLaw(PastingTest):
    """The oracle is the way in which a run was made: a faulty one has a second holder, whose line no rule takes."""

    def law(self, seed):
        draw = random.Random(seed)
        writer = Writer(draw)

        def run(is_faulty):
            entries = []
            for who in draw.choices(("ann", "bob"), k=draw.randint(1, 4)):
                entries += [writer.step("acquire", who), writer.step("release", who)]
            if is_faulty:
                entries.insert(draw.randrange(1, len(entries), 2), writer.disguised("cy"))
            for _ in range(draw.randint(1, 12)):
                entries.insert(draw.randint(0, len(entries)), writer.noise())
            return writer.log(entries)

        suffix = ".csv" if writer.notation == "csv" else ".log"
        logs = {name + suffix: run(name == "faulty") for name in ("first", "second", "faulty")}
        *correct, faulty = logs
        self.write(logs)
        rules = writer.rules + draw.choice(("", ONE_KEY))
        extends = "Lock, Naturals" + (", Kelpie" if writer.has_words else "")
        for given in (correct, [*correct, faulty], [faulty], ["-"] * (suffix == ".log")):
            if not given:
                continue
            self.use(rules, extends)
            self.paste(self.check(3, *given, *CHECK, input=logs[faulty]))
            if correct[0] in given:
                self.check(0, *correct, *CHECK)
            # A list can spare only the levels of the steps that it has seen.
            if given is not correct or not re.search("DEBUG.*cy", logs[faulty]):
                self.assert_only_suspects_are_probable(self.check(3, faulty, *CHECK), logs[faulty].splitlines())

    def assert_only_suspects_are_probable(self, out, log):
        """Besides the disguised step, these are the kinds of noise that have a warning, or the number of a step."""
        def kind_of(line):
            return next((words for words in Writer.NOISE if words in line.replace("_", " ")), line)

        def number_of(line):
            return re.findall(r"\d+", line)[-1:]
        of_steps = [number_of(line) for line in log if re.search(r"\b(ann|bob)\b", line)]
        doubtful = {kind_of(line) for line in log
                    if kind_of(line) in Writer.NOISE and ("WARN" in line or number_of(line) in of_steps)}
        listed = re.findall(r"(?m)^ +\d+  faulty\S*:(\d+) ", out.partition("Probable steps")[2].split("\n\n")[0])
        self.assertEqual({kind_of(log[int(number) - 1]) for number in listed} - doubtful,
                         {line for line in log if re.search(r"\bcy\b", line)}, out)

    def test_pasting_passes_correct_runs_and_no_faulty_one(self):
        for_each_seed(self, 20, self.law)


if __name__ == "__main__":
    unittest.main()
