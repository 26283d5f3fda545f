"""Prints the report of a run's earliest violation, and names the later ones, which often follow from it.

usage: kelpie check RUN --json | first_violation.py
"""
import json
import sys
from typing import Any

# By a name in the false conjunct of KelpieClients: the promise that the node broke. The first match counts.
PROMISES = {
    "IsNoEffectOfRefusal": "A request was told that it has no effect, and it had one.",
    "IsOnlyCause": "Two calls got the same count, entry or task, so an update was lost.",
    "IsNotStale": "A read shows fewer effects than a reply that arrived before the read was sent.",
    "Follows": "A call's reply does not include an effect that was seen before the call was sent.",
    "IsInTime": "An accepted call was lost; only its repeat at the end of the run executed it.",
    "IsRightReply": "The reply is not one that the actor's type gives to this message.",
    "results[<<a, c, key>>]": "A repeat got another reply, or a reply for another message.",
    "Show(": "Two replies disagree about the balance of an account.",
    "MayBeForgotten": "A call expired or was dropped, although the actor had to remember it.",
    "refusedCalls": "The actor has more effects than calls: a refused call was executed, or a call was executed twice.",
    "EachEffectHasACall": "The actor has an effect that no call explains.",
    "EachAcceptedCallHasAnEffect": "An accepted call was never executed.",
    "unclaimedMoney": "The balance of an account is not the total of its calls.",
    "# same": "A call was told that another message has its id, and no other message was sent.",
    "waitsForLog": "A request that did not wait for the log was answered with accepted.",
    "isMoving": "A migration did not finish after the faults had ended.",
    "awaitsTool": "An agent did not finish after the faults had ended.",
    "hasAnswered": "An actor did not answer after the faults had ended.",
    "runs <=": "A tool ran more often than its class allows.",
}


def broken_promise(check: dict[str, Any]) -> str | None:
    if check["spec"] != "KelpieClients":
        return None
    for explanation in check["explanations"][:1]:
        for conjunct in explanation["conjuncts"]:
            if conjunct["value"] is False:
                return next((text for name, text in PROMISES.items() if name in conjunct["text"]), None)
    return None


def main() -> int:
    """Returns 1 if the result has no violation."""
    checks = [check for check in json.load(sys.stdin)["checks"] if check["verdict"] == "violates"]
    if not checks:
        return 1
    first, *later = sorted(checks, key=lambda check: check["failed_at"] or 0)
    for promise in filter(None, map(broken_promise, checks)):
        print(f"What the clients saw: {promise}")
    print(first["text"].rstrip("\n"))
    for check in later:
        print(f"{check['spec']} is violated too, at event {check['failed_at'] or 0}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
