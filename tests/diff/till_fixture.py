"""Batches of runs of a till with two logs, for the tests of `diff`."""

import json
import random
from datetime import datetime, timedelta

from evidence_fixture import EvidenceTest, mapping, run_verb

TILL = {
    "Till.tla": """---- MODULE Till ----
VARIABLE open
Init == open = {}
Order(o) == o \\notin open /\\ open' = open \\cup {o}
Pay(bill, n) == bill \\in open /\\ open' = open \\ {bill}
Next == \\E o \\in STRING, n \\in {1, 2, 3, 50} : Order(o) \\/ Pay(o, n)
====
""",
    "Till.cfg": "INIT Init\nNEXT Next\n",
}
RULES = """Mapping == \\/ Matches(event.{0}, "ordered") /\\ Order(event.id)
           \\/ Matches(event.{0}, "paid") /\\ Pay(event.id, event.count)
"""
MAP = ("--map", "M.tla")


def records(numbers, change, batch):
    """The (milliseconds, process, level, message, fields) of a run. The machine and the build differ by batch."""
    slowness = 3 if change == "machine" else 1
    ms = 0.0
    pid = 1000 * batch + numbers.randrange(99)
    yield ms, "web", "INFO", "starting", {"pid": pid, "build": f"a{batch}f", "zone": f"z{batch}"}
    for i in range(30):
        order = f"k{numbers.getrandbits(32):08x}"
        ms += slowness * numbers.uniform(20, 30)
        yield ms, "web", "INFO", "ordered", {"id": order, "caller": f"till.py:{40 + batch}"}
        ms += slowness * numbers.uniform(4, 6) if change != "ties" or i % 4 == 0 else 0
        count = 50 if change == "count" and i % 2 else numbers.randint(1, 3)
        customer = {"lost id": None if i % 5 == 0 else f"c{numbers.getrandbits(32)}", "one id": "c0"}
        factor = {"slow": 5, "fast": 0.2, "tail": 20 if i % 6 == 0 else 1}.get(change, slowness)
        took = factor * numbers.uniform(4, 8)
        fields = {"id": order, "count": count, "packed": 1 if change == "packed" else count,
                  "customer": customer.get(change, f"c{numbers.getrandbits(32)}"),
                  "fee": round(numbers.uniform(3, 6) * (100 if change == "amount" else 1), 2),
                  "card": numbers.choice(("visa", "visa" if change == "word" else "amex")), "took_ms": round(took, 1)}
        if change == "lost field":
            del fields["fee"]
        yield ms, "bank", "WARN" if change == "late" and i % 3 == 0 else "INFO", "paid", fields
        if i % (2 if change == "errors" else 15) == 0:
            yield ms, "bank", "ERROR", "ledger is down" if change == "message" and i else "gateway is down", {}
        if change != "lost message":
            size = numbers.randint(100, 200) * (9 if change == "size" else 1)
            yield ms, "bank", "INFO", f"mailed {i % 3 + 1} receipts of {size} bytes", {}
    for beat in range(0, int(ms), 50):
        yield beat, "web", "DEBUG", "heartbeat", {}


def line_of(form, at, level, message, fields):
    stamp = at.isoformat(timespec="milliseconds")
    if form == "json":
        return json.dumps({"ts": stamp, "level": level, "msg": message, **fields}) + "\n"
    pairs = "".join(f" {key}={value}" for key, value in fields.items())
    head = f'ts={stamp} level={level} msg="{message}"' if form == "logfmt" else f"{stamp} {level} {message}"
    return head + pairs + "\n"


class TillTest(EvidenceTest):
    batch_count = 0

    def batch(self, name, change="", form="text", log_fields="<<>>"):
        """A folder for each run, with a log for each process."""
        self.write(TILL, mapping(RULES.format("text" if form == "text" else "msg"), log_fields, "Till, Kelpie"))
        self.batch_count += 1
        for run in range(8):
            begin = datetime(2030, 1, self.batch_count % 28 + 1, 10, run)
            logs = {f"{name}/{run}/{process}.log": "" for process in ("web", "bank")}
            for ms, process, *line in sorted(records(random.Random(f"{name} {run}"), change, self.batch_count),
                                             key=lambda record: record[0]):
                logs[f"{name}/{run}/{process}.log"] += line_of(form, begin + timedelta(milliseconds=ms), *line)
            self.write(logs)

    def result(self, *options, base=("--base", "base")):
        done = run_verb(self.folder, "diff", *base, "--head", "head", "--json", *options)
        self.assertLess(done.returncode, 3, done.stderr)
        return json.loads(done.stdout)

    def findings(self, *options, **base):
        found = self.result(*options, **base)["findings"]
        return [f"{one['change']} {one['measure']}: {one['outcome']}" for one in found]

    def diff(self, exit_code, *options):
        return self.run_verb(exit_code, "diff", "--base", "base", "--head", "head", *options)
