"""Leaves out the lines of stack traces that no rule takes."""
from __future__ import annotations

import collections
import itertools
import re
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from typing import Any, Optional

from .commands import read_json_lines, run_lines
from .job import Job, make_doubt

# These only propose lines. The checker confirms that no rule takes them, and refuses a stack trace that they miss.
FRAME = re.compile(rb'[ \t]at \S.*(\)|:\d+)\s*$|[ \t]File ".*", line \d|^\s*/\S+:\d+|^\s*#\d+ ( |0x)')
TRACE_END = re.compile(rb"\s*\.\.\. \d+ [a-z ]+|\s*[~^]+|[^\s={][^={]*")  # what may follow the last frame
INDENTED = re.compile(rb"\t|  ")
PREFIXED = re.compile(rb'\{"|\[?\d|\[?(TRACE|DEBUG|INFO|WARN|ERROR|FATAL)|\w+=|[A-Z][a-z]{2} [ \d]\d ')
KEY = re.compile(rb'(\w+)(?:=|": ?)')
READ_FIELD = re.compile(rb"\bevent\.(\w+)")


def find_stack_traces(lines: Iterable[bytes], ignored: set[int], head_count: int) -> Iterator[tuple[int, int, int]]:
    """The number, the offset and the length of each line that seems to be part of a stack trace."""
    block: list[tuple[int, int, bytes]] = []  # consecutive lines that no rule takes
    offset = 0
    for number, line in enumerate(itertools.chain(lines, [b"end"]), 1):
        if number in ignored and not line.startswith(b'{"'):
            block.append((number, offset, line))
        offset += len(line)
        if (number in ignored or not line.strip()) and number != head_count:
            continue
        frames = {one for one, _, text in block if FRAME.search(text)}
        # The head may end before the first frame.
        last = number + 1 if number == head_count else max(frames, default=0)
        is_quoted = False
        for one, begin, text in block if last else []:
            may_be_step = PREFIXED.match(text) or (one > last and not TRACE_END.fullmatch(text.rstrip()))
            if one in frames or is_quoted or not may_be_step:
                yield one, begin, len(text.removesuffix(b"\n"))
            is_quoted = one in frames and b'File "' in text
        block.clear()


def blank_stack_traces(job: Job, kelpie: Sequence[str], folder: Path, name: str, head_count: int) -> Optional[int]:
    """Overwrites them with spaces, because the checker partitions only records. Returns their number of lines after
    the head. None: the file has none, a rule might take one by its fields, or another line then reads differently."""
    before, _ = run_lines(job, kelpie, folder, name)
    ignored = {line["line"] for line in read_json_lines(before) if line.get("rules") == "ignored"}
    fields = {one for file, body in job.files.items() if file.endswith(".tla") for one in READ_FIELD.findall(body)}
    with open(folder / name, "r+b") as text:
        found = list(find_stack_traces(text, ignored, head_count))
        for _, offset, length in found:
            text.seek(offset)
            if fields.intersection(KEY.findall(text.read(length))):
                return None
        for _, offset, length in found:
            text.seek(offset)
            text.write(b" " * length)
    if not found:
        return None
    numbers = {number for number, _, _ in found}
    kept = (line for line in read_json_lines(before) if line.get("line") not in numbers)
    after = read_json_lines(run_lines(job, kelpie, folder, name)[0])
    if any(one != other for one, other in itertools.zip_longest(kept, after)):
        return None
    return sum(number > head_count for number in numbers)


def why_stack_traces_count(job: Job) -> Optional[str]:
    """Why the result may depend on lines that no rule takes."""
    if "--strict" in job.options:
        return "--strict asks whether the mapping declares them"
    modules = b"\n".join(text for name, text in job.files.items() if name.endswith(".tla"))
    if re.search(rb'\.seq\b|"seq"', modules) or (b"EntityStart" in modules and b"LineNumber" in modules):
        return "the mapping may count them, by `seq` or by LineNumber in EntityStart"
    return None


def stack_trace_doubts(job: Job, blanked: collections.Counter[str]) -> list[Any]:
    """One check doubts a continued line that a rule would take by its text, and the job cannot ask that."""
    reads_text = any(re.search(rb'\.text\b|"text"', text) for name, text in job.files.items() if name.endswith(".tla"))
    count = sum(blanked.values())
    message = (f"the job has left out {count} lines of stack traces, the first in this file; no rule takes them, and "
               "they are not counted as ignored")
    code, key = ("continued-line", "") if reads_text else ("settled-guess", "continued-line")
    return [make_doubt(code, file, message, count, key) for file in list(+blanked)[:1]]
