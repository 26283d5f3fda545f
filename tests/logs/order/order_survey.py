"""Lists all classes of differences from the oracle of the order, where the law stops at the first difference.

    KELPIE_BIN=DIR PYTHONPATH=../..:../../support python3 order_survey.py FIRST_SEED COUNT
        [--modes file,key] [--examples FOLDER]

Exit codes are written as `with the doubts about a pass accepted/with no flags`.
The survey exits with 1 if it finds a difference.
"""

import argparse
import sys
from collections import Counter, defaultdict
from pathlib import Path
from typing import NamedTuple

from logs.order.drawn_orders import draw_run, shrink, size_of
from logs.order.order_differences import KINDS, Comparison, compare, describe, describe_expected, describe_result
from logs.order.order_modes import MODES, check_in_mode
from logs.order.order_oracle import Declaration, Run


class DifferenceClass(NamedTuple):
    rank: int  # the index in KINDS
    mode: str
    declaration: str
    expected: str
    got: str


class Example(NamedTuple):
    seed: int
    run: Run


def describe_declaration(declaration: Declaration, is_detailed: bool) -> str:
    keys = ("node" * (declaration.has_node and is_detailed), "time" * (declaration.has_time and is_detailed),
            "clock_error" * (declaration.clock_error is not None), f"order={declaration.order}" * (
                declaration.order == "file" or (declaration.order is not None and is_detailed)))
    return ",".join(filter(None, keys)) or "nothing"


def class_of(run: Run, mode: str, comparison: Comparison, is_detailed: bool) -> DifferenceClass | None:
    if comparison.kind not in KINDS:
        return None
    expected = comparison.expected
    return DifferenceClass(KINDS.index(comparison.kind), mode, describe_declaration(run.declaration, is_detailed),
                           describe_expected(expected).split()[0] + " doubt" * bool(expected.doubts),
                           describe_result(comparison.result))


def write_example(folder: Path, found: DifferenceClass, example: Example, is_detailed: bool) -> None:
    mode = MODES[found.mode]
    run = shrink(example.run, lambda one: class_of(one, found.mode, compare(one, mode), is_detailed) == found)
    comparison = compare(run, mode, lambda *_: check_in_mode(folder, run, mode))
    (folder / "case.txt").write_text(f"seed {example.seed}, {found.mode}: {describe(comparison)}")


def parse(arguments: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("first_seed", type=int)
    parser.add_argument("count", type=int)
    parser.add_argument("--modes", type=lambda text: text.split(","), default=list(MODES), help=",".join(MODES))
    parser.add_argument("--examples", type=Path, help="a new folder, for a shrunk example of each class")
    parser.add_argument("--detailed", action="store_true", help="also tell classes apart by `node` and `time`")
    options = parser.parse_args(arguments)
    if options.count < 1 or not set(options.modes) <= set(MODES):
        parser.error(f"the count must be positive, and the modes are {','.join(MODES)}")
    if options.examples and options.examples.exists():
        parser.error(f"{options.examples} exists")
    return options


def main(arguments: list[str]) -> int:
    options = parse(arguments)
    classes: defaultdict[DifferenceClass, list[Example]] = defaultdict(list)
    totals: dict[str, Counter[str]] = {mode: Counter() for mode in options.modes}
    for seed in range(options.first_seed, options.first_seed + options.count):
        run = draw_run(seed)
        for mode in (mode for mode in options.modes if MODES[mode].takes(run)):
            comparison = compare(run, MODES[mode])
            found = class_of(run, mode, comparison, options.detailed)
            totals[mode]["differs" if found else comparison.kind] += 1
            if found:
                classes[found].append(Example(seed, run))
    for number, (found, examples) in enumerate(sorted(classes.items()), 1):
        smallest = min(examples, key=lambda example: size_of(example.run))
        print(f"{number:3} {KINDS[found.rank]:21} {len(examples):4}x {found.mode:14} {found.declaration:22} "
              f"seed {smallest.seed:<5} expected {found.expected:9} got {found.got}", flush=True)
        if options.examples:
            write_example(options.examples.resolve() / str(number), found, smallest, options.detailed)
    for mode, counts in totals.items():
        print(f"{mode}:", ", ".join(f"{count} {kind}" for kind, count in sorted(counts.items())))
    return 1 if classes else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
