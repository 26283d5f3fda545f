"""A log of accounts with planted faults, for the tests of the Spark job."""

import json
import random

ACCOUNTS = {
    "spec/Account.tla": r"""---- MODULE Account ----
EXTENDS Integers
VARIABLES stage, balance
Init == stage = "none" /\ balance = 0
Open == stage = "none" /\ stage' = "open" /\ UNCHANGED balance
Add(n) == stage = "open" /\ balance + n >= 0 /\ balance' = balance + n /\ UNCHANGED stage
Fee == balance' = (IF balance > 0 THEN balance - 1 ELSE 0) /\ UNCHANGED stage
Close == stage = "open" /\ stage' = "closed" /\ UNCHANGED balance
Next == Open \/ Fee \/ Close \/ \E n \in Int : Add(n)
====
""",
    "spec/Account.cfg": "INIT Init\nNEXT Next\n",
    "spec/M.tla": r"""---- MODULE M ----
EXTENDS Account, KelpieEntities
VARIABLE event
LogFields == <<>>
Entities == CASE event.op = "fee" -> AllEntities [] event.op = "move" -> {event.id, event.to} [] OTHER -> {event.id}
EntityDone == stage = "closed"
IgnoredLines == event.op = "heartbeat"
Mapping ==
  \/ event.op = "open" /\ Open
  \/ event.op = "add" /\ Add(event.n) /\ balance' = event.left
  \/ event.op = "move" /\ Add(IF event.id \in ThisEntity THEN -event.n ELSE event.n)
  \/ event.op = "fee" /\ Fee
  \/ event.op = "close" /\ Close
====
""",
}

STACK_TRACES = (
    "java.lang.IllegalStateException: no\n\tat a.B.c(B.java:3)\nCaused by: java.io.IOException: gone\n"
    "\tat a.B.d(B.java:9)\n\t... 3 more\n",
    'Traceback (most recent call last):\n  File "a.py", line 3, in f\n    pay()\nKeyError: 7\n',
    "Error: no\n    at pay (/app/a.js:3:9)\n    at /app/b.js:7:1\n",
    "panic: no\n\ngoroutine 1 [running]:\nmain.pay()\n\t/app/a.go:3 +0x1d\n",
)


def account_lines(count, fault_share=0.02, fee_share=0.01):
    """The lines as dictionaries, and the numbers of those at which an account fails."""
    draw = random.Random(1)
    balances, lines, faults = {}, [], []
    while len(lines) < count:
        one, other = draw.sample(list(balances), 2) if len(balances) >= 20 else (None, None)
        choice = draw.random()
        if one is None:
            balances[f"a{len(lines)}"] = 0
            line = {"op": "open", "id": f"a{len(lines)}"}
        elif draw.random() < fault_share:
            wrong_sum = {"op": "add", "id": one, "n": 1, "left": balances.pop(one) + 2}
            line = wrong_sum if choice < 0.5 else {"op": "open", "id": one}
            faults.append(len(lines) + 1)
        elif draw.random() < fee_share:
            balances = {key: max(balance - 1, 0) for key, balance in balances.items()}
            line = {"op": "fee"}
        elif choice < 0.1:
            line = {"op": "heartbeat"}
        elif choice < 0.25:
            del balances[one]
            line = {"op": "close", "id": one}
        elif choice < 0.5:
            line = {"op": "move", "id": one, "to": other, "n": balances[one]}
            balances[one], balances[other] = 0, balances[one] + balances[other]
        else:
            balances[one] += 5
            line = {"op": "add", "id": one, "n": 5, "left": balances[one]}
        lines.append(line)
    return lines, faults


def compact_json(lines):
    """As a report quotes a line that came through a pipe."""
    return "".join(json.dumps(line, separators=(",", ":"), sort_keys=True) + "\n" for line in lines)


def text_line(second: int, line: dict[str, object], level: str = "INFO") -> str:
    pairs = " ".join(f"{name}={value}" for name, value in line.items())
    return f"2024-01-01T{second // 3600:02}:{second // 60 % 60:02}:{second % 60:02}Z {level} {pairs}\n"


def findings_of(result):
    """All of a JSON result that neither a time nor the name of a folder of rotated parts changes."""
    def without_noise(value):
        if isinstance(value, dict):
            return {key: without_noise(one) for key, one in value.items() if key not in ("seconds", "ms", *names)}
        return [without_noise(one) for one in value] if isinstance(value, list) else value

    names = ("trace", "replay", "text")
    return without_noise(result["checks"][0])
