"""Asks the checker which files of a folder are one log, and in which order."""
from __future__ import annotations

import collections
import io
import itertools
import json
import os
import re
from collections.abc import Iterable, Sequence
from typing import Any, NamedTuple

from .clocks import has_times, in_file_order
from .commands import error_line, read_json_lines, run_check, run_lines, task_folder, write_routes
from .job import INPUT_FOLDER, ORDER_HINT, PARTS_MAX, UNSPLIT_HINT, Job, JobError, LogFile, make_doubt
from .pieces import SAMPLE_BYTES
from .stores import Store

SAMPLE_LINES = 128  # of each end of a file, from which the checker orders a folder

# Doubts about a folder: with the first the job goes on, as one check does. After the others one check tries other
# readings or withholds a violation.
FOLDER_WARNINGS = ("ordered-by-time", "unread-file", "unread-folder")
FOLDER_DOUBTS = ("missing-part", "time-goes-back", "guessed-nodes", "parts-as-nodes")


class Sample(NamedTuple):
    text: bytes  # the first and the last lines of a file
    is_whole: bool


def sample_lines(lines: Iterable[bytes]) -> Sample:
    rest = iter(lines)
    first = list(itertools.islice(rest, SAMPLE_LINES))
    last = collections.deque(rest, SAMPLE_LINES + 1)
    return Sample(b"".join([*first, *last]), len(last) <= SAMPLE_LINES)


def sample_plain(log: LogFile, store: Store) -> Sample:
    assert log.size is not None
    if log.size <= 2 * SAMPLE_BYTES:
        return sample_lines(io.BytesIO(store.read(log.name, 0, log.size)))
    first = store.read(log.name, 0, SAMPLE_BYTES)
    last = store.read(log.name, log.size - SAMPLE_BYTES, SAMPLE_BYTES)
    return Sample(sample_lines(io.BytesIO(first[:first.rfind(b"\n") + 1] + last.partition(b"\n")[2])).text, False)


def list_files(name: str, store: Store) -> tuple[list[str], list[str]]:
    """The files and the subfolders of a folder, or the files that a wildcard matches and those in its folders."""
    matches = [name] if store.is_folder(name) else store.matches(name)
    entries = [entry for one in matches for entry in (store.entries(one) if store.is_folder(one) else [one])]
    folders = {one for one in entries if store.is_folder(one)}
    if len(folders) == len(entries):
        raise JobError(f"{name} names no file; the job needs files that the executors can read at the same path, or "
                       "a URL, and reads subfolders only if a wildcard names them")
    return [one for one in entries if one not in folders], sorted(folders)


def name_in_one_folder(files: Sequence[str]) -> dict[str, str]:
    """The files by their names. Those of several folders get names that leave their order to the time stamps."""
    if len({os.path.dirname(one) for one in files}) == 1:
        return {os.path.basename(one): one for one in files}
    names = {}
    for number, one in enumerate(files):
        name = os.path.basename(one)
        extensions = [word for word in re.findall(r"\.[a-z]+\b", name) if word not in (".gz", ".zst", ".zstd")]
        names[f"{re.split(r'[.0-9]', name)[0]}-part-{number:07}{''.join(extensions[-1:])}"] = one
    return names


def order_files(job: Job, kelpie: Sequence[str], name: str, samples: dict[str, Sample],
                folders: Sequence[str]) -> tuple[list[str], list[Any]]:
    """The files that one check reads, oldest first, and its doubts. It is shown a folder with both ends of each."""
    names = {INPUT_FOLDER + short: one for short, one in name_in_one_folder([*samples, *folders]).items()}
    shown = INPUT_FOLDER.rstrip("/")

    def restore(text: str) -> str:
        def real(word: re.Match[str]) -> str:
            return name if word[0] == shown else names.get(word[0]) or names.get(INPUT_FOLDER + word[0]) or word[0]

        return names.get(text) or re.sub(r"[^\s:,;]+", real, text)

    with task_folder(job, None) as folder:
        for short, one in names.items():
            if one in samples:
                (folder / short).write_bytes(samples[one].text)
            else:
                (folder / short).mkdir()
                (folder / short / "part.log").write_bytes(b"unread\n")
        error = write_routes(job, kelpie, folder, shown, 0)
        if error and error_line(error[1], shown) > 0:
            raise JobError(f"{name}: one check takes these files for the logs of several processes, or orders their "
                           f"lines by time, and the job cannot; if they follow each other, {ORDER_HINT}; else "
                           f"{UNSPLIT_HINT}")
        is_sorted = has_times(folder / "kelpie-routes")
        lines, message = run_lines(in_file_order(job) if is_sorted else job, kelpie, folder, shown)
        if message is not None:
            raise JobError(f"{name}: in the first and last {SAMPLE_LINES} lines of each file, which are numbered as if "
                           f"nothing lay between them: {restore(message)}")
        files = (line["file"] for line in read_json_lines(lines) if "file" in line)
        order = [names[file] for file, _ in itertools.groupby(files)]
        with run_check([*kelpie, "check", shown, *job.options, "--shard", f"1/{PARTS_MAX}"], folder):
            pass
        doubts = [one for one in json.loads((folder / "kelpie-result").read_bytes())["doubts"] if not one["line"]]
    for doubt in doubts:
        if doubt["code"] in FOLDER_DOUBTS:
            raise JobError(restore(f"{doubt['file'] or shown}: {doubt['message']} [{doubt['code']}]; ")
                           + f"{ORDER_HINT}, or {UNSPLIT_HINT}")
    known = {*order, *(names.get(doubt["file"]) for doubt in doubts if doubt["code"] == "unread-file")}
    unknown = [one for one, sample in samples.items() if not sample.is_whole and one not in known]
    if unknown or not order or len(set(order)) < len(order):
        raise JobError(f"the first and last lines of {unknown[0] if unknown else name} do not show its place in the "
                       f"log; {ORDER_HINT}")
    return order, [make_doubt(one["code"], restore(one["file"] or ""), restore(one["message"]), one["count"])
                   for one in doubts if one["code"] in FOLDER_WARNINGS]
