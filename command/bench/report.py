"""A comparison as text and as JSON."""
import dataclasses
import json
import re

from comparison import Comparison, Row

FORMAT = "kelpie.bench_comparison/1"


def printable(text: str) -> str:
    """Escapes the control characters that a terminal would obey, except line ends."""
    return re.sub(r"[\x00-\x09\x0b-\x1f\x7f-\x9f]", lambda found: f"\\x{ord(found[0]):02x}", text)


def percent(ratio: float) -> str:
    return f"{round((ratio - 1) * 100, 1) + 0.0:+.1f}%"  # adding 0.0 turns -0.0 into 0.0


def instruction_change(row: Row) -> str:
    return "" if row.instruction_ratio is None else percent(row.instruction_ratio)


def time_change(row: Row) -> str:
    ratio = row.time_ratio
    return f"{percent(ratio.estimate)} ({percent(ratio.low)} to {percent(ratio.high)})" if ratio else ""


def summary(comparison: Comparison) -> list[str]:
    """Returns the sentences that state the verdict."""
    limit = f"{comparison.base_name} by more than {comparison.tolerance * 100:g}%"
    slower, faster, missing = (comparison.names_with(verdict) for verdict in ("slower", "faster", "not compared"))
    lines = [f"{word} than {limit}: {', '.join(names)}." for word, names in (("Slower", slower), ("Faster", faster))
             if names]
    if missing:
        lines.append(f"Not compared: {', '.join(missing)}.")
    if not slower:
        lines.append(f"No {'other ' if missing else ''}path is slower than {limit}.")
    if comparison.is_baseline and comparison.exit_code != 0:
        lines.append("If the change is intended, write the baseline again with --save-baseline and commit it.")
    return lines


def to_text(comparison: Comparison) -> str:
    has_times = any(row.time_ratio for row in comparison.rows)
    table = [["path", "instructions", "change", "", "time" if has_times else "", ""]]
    table += [[printable(row.name), f"{row.head_instructions:,}", instruction_change(row),
               comparison.instruction_verdict(row), time_change(row), comparison.time_verdict(row)]
              for row in comparison.rows]
    widths = [max(map(len, column)) for column in zip(*table)]
    lines = ["  ".join(f"{cell:{side}{width}}" for cell, side, width in zip(cells, "<>><<<", widths)).rstrip()
             for cells in table]
    lines += [""] + [f"{row.name}: {row.problem}" for row in comparison.rows if row.problem] + summary(comparison)
    return printable("\n".join(lines)) + "\n"


def to_json(comparison: Comparison) -> str:
    paths = [dataclasses.asdict(row) | {"instruction_verdict": comparison.instruction_verdict(row),
                                        "time_verdict": comparison.time_verdict(row) or None}
             for row in comparison.rows]
    return json.dumps({"format": FORMAT, "exit": comparison.exit_code, "base": comparison.base_name,
                       "tolerance": comparison.tolerance, "paths": paths}, indent=2) + "\n"
