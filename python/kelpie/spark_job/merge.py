"""Merges the results of the parts with `kelpie report`, and delivers the reports."""
from __future__ import annotations

import json
import os
import re
import subprocess
import tempfile
import zlib
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any

from .commands import move_places
from .job import FAILURES, URL_FOLDER, Job, JobError, Outcome, is_url, pack
from .options import REPORT_FILES, split_options
from .stores import StoreOf, local_store

# How the outputs of the job begin. trace/io/file_content.cpp knows them for the verbs.
OWN_OUTPUT = re.compile(
    rb'\{\s*"format":\s*"kelpie\.check/|<\?xml[^>]*>\s*<testsuites name="kelpie |<!-- kelpie |TN:\nSF:[^\n]*\.tla\n|'
    rb'<!DOCTYPE html>\n<html lang="en"><head>.*--soft:|\{\s*"\$schema".*"driver".*"Kelpie"|\{"entity":.*,"cause":',
    re.DOTALL)
OWN_OUTPUT_HEAD_BYTES = 2048


def restore_urls(job: Job, result: Any) -> Any:
    """The result with the URLs of the specification and the like."""
    for scheme in {match[1] for word in job.options if (match := re.search(URL_FOLDER + "([^/]+)/", word))}:
        result = move_places(result, f"{URL_FOLDER}{scheme}/", "file:///" if scheme == "file" else f"{scheme}://", 0)
    return result


def check_outputs(job: Job, options: Sequence[str], store_of: StoreOf = local_store) -> None:
    """Then removes the earlier reports. `kelpie report` runs too late for that, and knows neither inputs nor URLs."""
    def place(name: str) -> str:
        name = re.sub("^file:/+", "/", name)
        return name if is_url(name) else os.path.realpath(name)

    files = restore_urls(job, [os.path.relpath(name, job.folder) for name in job.files])
    inputs = {place(name) for name in [*(log.name for log in job.logs), *files]}
    outputs = [word for option, _, word in split_options(options) if option in REPORT_FILES and word]
    inputs |= {place(word) for option, _, word in split_options(options) if option == "--base-coverage" and word}
    earlier = []
    for name in [*outputs, *filter(None, [job.failures_file])]:
        if place(name) in inputs:
            raise JobError(f"{name} is an input of the job or another report; choose another name for the report")
        inputs.add(place(name))
        size = store_of(name).size(name)
        if size and not OWN_OUTPUT.match(store_of(name).read(name, 0, min(size, OWN_OUTPUT_HEAD_BYTES))):
            raise JobError(f"{name} is a file that Kelpie did not write; name another report, or remove it first")
        earlier += [name] if size and name in outputs else []
    for name in earlier:
        store_of(name).remove(name)


def report(job: Job, kelpie: Sequence[str], outcomes: Iterable[Outcome], options: Sequence[str],
           store_of: StoreOf = local_store) -> tuple[int, bytes]:
    """The exit code and the output. Like one check, it shows only the first error of the log."""
    results = sorted(outcomes, key=lambda outcome: (outcome[1] is None, outcome[1], outcome[0]))
    with tempfile.TemporaryDirectory(prefix="kelpie-") as folder, tempfile.TemporaryDirectory() as staging:
        if results and results[0][1] is not None:
            error = json.loads(zlib.decompress(results[0][2]))
            if isinstance(error, str):
                raise JobError(error)
            results = [(0, None, pack({**error, "shard": None}))]
        elif [outcome[0] for outcome in results] != list(range(job.part_count)):
            raise JobError(f"the {len(results)} results are not one for each of the {job.part_count} parts")
        failures = []
        for part, _, packed in results:
            result = json.loads(zlib.decompress(packed))
            failures += result.pop(FAILURES, [])
            Path(folder, f"part-{part + 1:06}.json").write_text(json.dumps(restore_urls(job, result)))
        words, uploads = [], {}
        for number, (option, prefix, word) in enumerate(split_options(options)):
            if is_url(word) and option in (*REPORT_FILES, "--base-coverage"):
                file = Path(staging, f"{number}-{os.path.basename(word)}")
                if option in REPORT_FILES:
                    uploads[word] = file
                else:
                    file.write_bytes(store_of(word).content(word))
                word = str(file)
            words.append(prefix + word)
        done = subprocess.run([*kelpie, "report", folder, *words], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE)
        if job.failures_file:
            uploads[job.failures_file] = Path(staging, FAILURES)
            write_failures(job, failures, uploads[job.failures_file])
        for name, file in uploads.items():
            if file.exists():
                store_of(name).put(file, name)
    return done.returncode if done.returncode >= 0 else 3, done.stdout


def write_failures(job: Job, failures: list[Any], file: Path) -> None:
    ages = {log.name: number for number, log in enumerate(job.logs)}
    with open(file, "w", encoding="utf-8") as out:
        for one in sorted(failures, key=lambda one: (ages.get(one["file"], len(ages)), one["line"], one["entity"])):
            print(json.dumps(one, separators=(",", ":"), ensure_ascii=False), file=out)
