"""A comparison as text and as JSON."""
import dataclasses
import json
import re

from comparison import Comparison, Row
from counts import Count

FORMAT = "kelpie.bench_comparison/1"


def printable(text: str) -> str:
    """Escapes what a terminal or the runner of a CI service would obey, except line ends."""
    text = re.sub(r"[\x00-\x09\x0b-\x1f\x7f-\x9f]", lambda found: f"\\x{ord(found[0]):02x}", text)
    return re.sub(r"(?m)([\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]|##[A-Za-z]*\[|^[^\S\n]*::(?!\d))",
                  lambda found: f"{found[0][:-1]}\\u{ord(found[0][-1]):04x}", text)


def percent(ratio: float) -> str:
    return f"{round((ratio - 1) * 100, 1) + 0.0:+.1f}%"  # adding 0.0 turns -0.0 into 0.0


def instructions(count: Count | None) -> str:
    return f"{count.instructions:,}" if count else ""


def instruction_change(row: Row) -> str:
    return "" if row.instruction_ratio is None else percent(row.instruction_ratio)


def time_change(row: Row) -> str:
    ratio = row.time_ratio
    return f"{percent(ratio.estimate)} ({percent(ratio.low)} to {percent(ratio.high)})" if ratio else ""


def remarks(comparison: Comparison) -> list[str]:
    """Returns the sentences that say what was counted, and where the work grew."""
    lines = []
    for row in comparison.rows:
        if row.problem:
            lines.append(f"{row.name}: {row.problem}")
        if row.head and row.head.iterations > 1:
            lines.append(f"{row.name}: the count is the mean of {row.head.iterations:,} iterations")
        if row.start_instructions:
            lines.append(f"{row.name}: the change leaves out {row.start_instructions:,} instructions that start the "
                         "interpreter and import its standard library")
        lines += [f"{row.name}: {one.name} grew from {one.base:,} to {one.head:,} {one.unit}"
                  for one in row.grown_functions]
    cures = {f"to resolve {doubt.code}: {doubt.cure}": None for doubt in comparison.doubts if doubt.prevents_pass(True)}
    return [*lines, *(doubt.to_text() for doubt in comparison.doubts), *cures]


def summary(comparison: Comparison) -> list[str]:
    """Returns the sentences that state the verdict."""
    def names(rows: list[Row]) -> str:
        return ", ".join(row.name for row in rows)

    def limit(rows: list[Row]) -> str:
        limits = {f"{row.tolerance * 100:g}%" for row in rows}
        return f"{comparison.base_name} by more than {limits.pop() if len(limits) == 1 else 'the tolerance'}"

    slower, faster, missing = map(comparison.rows_with, ("slower", "faster", "not compared"))
    lines = [f"{word} than {limit(rows)}: {names(rows)}." for word, rows in (("Slower", slower), ("Faster", faster))
             if rows]
    if missing:
        lines.append(f"Not compared: {names(missing)}.")
    if not slower:
        sentence = f"No {'other ' if missing else ''}path is slower than {limit(comparison.rows)}."
        lines.append(f"Inconclusive: apart from the doubts above, n{sentence[1:]}" if comparison.is_in_doubt
                     else sentence)
    if comparison.is_in_doubt and comparison.exit_code == 2:
        codes = {doubt.code for doubt in comparison.doubts
                 if doubt.prevents_pass(comparison.is_strict) or doubt.is_accepted}
        lines.append(f"To get a verdict despite such doubts: --accept-doubt {','.join(sorted(codes))}")
    if comparison.is_baseline and (slower or faster or missing):
        lines.append("If the change is intended, write the baseline again with --save-baseline and commit it.")
    return lines


def to_text(comparison: Comparison) -> str:
    has_times = any(row.time_ratio for row in comparison.rows)
    table = [["path", "instructions", "change", "", "time" if has_times else "", ""]]
    table += [[printable(row.name), instructions(row.head), instruction_change(row), row.instruction_verdict,
               time_change(row), row.time_verdict] for row in comparison.rows]
    widths = [max(map(len, column)) for column in zip(*table)]
    lines = ["  ".join(f"{cell:{side}{width}}" for cell, side, width in zip(cells, "<>><<<", widths)).rstrip()
             for cells in table]
    return printable("\n".join([*lines, "", *remarks(comparison), *summary(comparison)])) + "\n"


def _path_fields(row: Row) -> dict[str, object]:
    return {"name": row.name, "head_instructions": row.head and row.head.instructions,
            "base_instructions": row.base and row.base.instructions, "problem": row.problem,
            "base_seconds": row.base_seconds, "head_seconds": row.head_seconds,
            "time_ratio": row.time_ratio and dataclasses.asdict(row.time_ratio),
            "instruction_verdict": row.instruction_verdict, "time_verdict": row.time_verdict or None,
            "instruction_ratio": row.instruction_ratio, "tolerance": row.tolerance,
            "iterations": row.head and row.head.iterations, "start_instructions": row.start_instructions,
            "functions": list(map(dataclasses.asdict, row.grown_functions))}


def to_json(comparison: Comparison) -> str:
    return json.dumps({"format": FORMAT, "exit": comparison.exit_code, "base": comparison.base_name,
                       "tolerance": comparison.tolerance, "paths": list(map(_path_fields, comparison.rows)),
                       "doubts": [doubt.to_fields() for doubt in comparison.doubts],
                       "summary": " ".join(summary(comparison)), "text": to_text(comparison),
                       "error": None, "inputs": comparison.inputs}, indent=2) + "\n"


def failure_json(exit_code: int, message: str) -> str:
    """The object that trace/io/program.cpp prints for the other verbs."""
    code, outcome = ("bad-input", "bad_input") if exit_code == 3 else ("internal", "internal")
    return json.dumps({"format": "kelpie.error/1", "verdict": outcome, "result": outcome, "exit": exit_code,
                       "error": {"code": code, "message": message}}) + "\n"
