"""Measures what `kelpie node --record` adds to the node's processor time for a committed call.

usage: /usr/bin/python3 bench/node_recording.py PROGRAMS

Two nodes, of which one records, take rounds of 64 concurrent calls to 64 counters in turn.
"""
import statistics
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "tests/reference_system/parts"))
from node_process import HANG_SECONDS, Node, NodeTestCase, api  # type: ignore  # noqa: E402

ACTORS = 64
ROUNDS = 20  # of one sample
SAMPLES = 9


def processor_ns(node: Node) -> int:
    return sum(int(file.read_text().split()[0]) for file in Path(f"/proc/{node.process.pid}/task").glob("*/schedstat"))


def call_all(node: Node, sequence: int) -> None:
    requests = [api.CallRequest(actor=f"a{actor}", client="c", sequence=sequence) for actor in range(ACTORS)]
    calls = [node.stub.Call.future(request, timeout=HANG_SECONDS) for request in requests]
    if any(call.result().outcome != api.OUTCOME_COMMITTED for call in calls):
        sys.exit("a call did not commit")


def main() -> None:
    case = NodeTestCase()
    case.setUp()
    try:
        nodes = [case.start("n1", "--ttl-ms", "20000"), case.start("n2", "--ttl-ms", "20000", "--record", "records")]
        samples = []
        for sample in range(SAMPLES + 1):
            before = [processor_ns(node) for node in nodes]
            for number in range(ROUNDS):
                for node in nodes:
                    call_all(node, sample * ROUNDS + number + 1)
            samples.append([(processor_ns(node) - ns) / (ROUNDS * ACTORS * 1000) for node, ns in zip(nodes, before)])
    finally:
        case.doCleanups()
    del samples[0]  # it places the actors
    costs = sorted(100 * (recording / plain - 1) for plain, recording in samples)
    print(f"{statistics.median(plain for plain, _ in samples):.0f} us a call; recording adds "
          f"{statistics.median(costs):.0f} % ({costs[0]:.0f} to {costs[-1]:.0f} in {SAMPLES} samples)")


if __name__ == "__main__":
    main()
