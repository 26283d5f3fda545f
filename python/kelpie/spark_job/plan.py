"""Makes the description of a job from its command line."""
from __future__ import annotations

import os
import re
from collections.abc import Callable, Sequence
from pathlib import Path

from .folders import Sample, list_files, order_files, sample_plain
from .job import NO_REPLAY_NAME, PARTS_MAX, URL_FOLDER, Job, JobError, LogFile, is_url
from .options import FILE_OPTIONS, REFUSED_OPTIONS, split_options
from .pieces import open_log
from .stores import Store, StoreOf, local_store

PART_BYTES = 256 << 20  # of the log for each part, by default
COMPRESSION_RATIO = 10  # assumed for the number of parts


def collect_files(name: str, store: Store, files: dict[str, bytes]) -> str:
    """Adds the file, and the modules and model files beside it. Returns what a task calls it."""
    is_folder = store.is_folder(name)
    if not is_folder and store.size(name) is None:
        if is_url(name):
            raise JobError(f"{name} is no file or folder")
        return name

    def local(one: str) -> str:
        return URL_FOLDER + re.sub(r":/+", "/", one, count=1) if is_url(one) else one

    beside = [one for one in store.entries(name if is_folder else os.path.dirname(name))
              if one.endswith((".tla", ".cfg"))]
    for one in [name, *beside]:
        if store.size(one) is not None:
            files[os.path.abspath(local(one))] = store.content(one)
    return os.path.relpath(name) if os.path.isabs(name) else local(name)


def make_job(logs: Sequence[LogFile], part_count: int, options: Sequence[str], store_of: StoreOf = local_store) -> Job:
    files: dict[str, bytes] = {}
    words: list[str] = []
    failures_file = None
    for option, prefix, word in split_options(options):
        if option in REFUSED_OPTIONS:
            raise JobError(f"{option} cannot be used in the Spark job")
        if option == "--write-failures":
            if failures_file and word:
                raise JobError(f"--write-failures takes one file, and has got {failures_file} and {word}")
            failures_file = word
            continue
        if option in FILE_OPTIONS and word:
            word = collect_files(word, store_of(word), files)
        words.append(prefix + word)
    if failures_file == "":
        raise JobError("--write-failures needs the name of a file")
    if not any(word.partition("=")[0] == "--jobs" for word in words):
        words += ["--jobs", "1"]  # Spark gives a task one core
    job = Job(tuple(logs), part_count, tuple(words), files, os.getcwd(), (), (), failures_file)
    if not logs:
        return job
    return job._replace(unread=find_unread(logs, store_of), replay_name=find_replay_name(logs, store_of))


def local_path(name: str) -> str:
    path = re.sub("^file:/+", "/", name)
    return NO_REPLAY_NAME if is_url(path) else path


def find_replay_name(logs: Sequence[LogFile], store_of: StoreOf) -> str:
    """The only file, or a folder in which nothing else could be taken for a part of the log."""
    if len(logs) == 1:
        return local_path(logs[0].name)
    folder = os.path.dirname(logs[-1].name)
    entries = {one for one in store_of(logs[-1].name).entries(folder) if os.path.basename(one)[0] not in "._"}
    return local_path(folder or ".") if entries == {log.name for log in logs} else NO_REPLAY_NAME


def find_unread(logs: Sequence[LogFile], store_of: StoreOf) -> tuple[str, ...]:
    folder, newest = os.path.split(logs[-1].name)
    store = store_of(logs[-1].name)
    read = {os.path.basename(log.name) for log in logs}
    beside = {os.path.basename(one): one for one in store.entries(folder)}
    return tuple(name for name, one in beside.items()
                 if name.startswith(Path(newest).stem) and name not in read and not store.is_folder(one))


def count_parts(logs: Sequence[LogFile], store_of: StoreOf, core_count: int) -> int:
    """The memory of a task grows with its part, and more cores may register later."""
    size = sum(COMPRESSION_RATIO * (store_of(log.name).size(log.name) or 0) if log.size is None else log.size
               for log in logs)
    return max(core_count, min(-(-size // PART_BYTES), PARTS_MAX))


def plan_job(kelpie: Sequence[str], names: Sequence[str], options: Sequence[str], store_of: StoreOf,
             sample_packed: Callable[[list[LogFile]], list[Sample]]) -> Job:
    """`names`: files, oldest first, or one folder or wildcard. The job has one part."""
    name, store = names[-1], store_of(names[-1])
    if len(names) > 1 or store.size(name) is not None:
        return make_job([open_log(one, store_of(one)) for one in names], 1, options, store_of)
    job = make_job([], 1, options, store_of)
    files, folders = list_files(name, store)
    logs = {one: open_log(one, store) for one in files}
    samples = {one: sample_plain(log, store) for one, log in logs.items() if log.size is not None}
    packed = [log for log in logs.values() if log.size is None]
    samples.update(zip((log.name for log in packed), sample_packed(packed) if packed else []))
    order, doubts = order_files(job, kelpie, name, samples, folders)
    chosen = tuple(logs[one] for one in order)
    replay_name = local_path(name) if store.is_folder(name) else find_replay_name(chosen, store_of)
    return job._replace(logs=chosen, unread=find_unread(chosen, store_of), doubts=tuple(doubts), name=name,
                        replay_name=replay_name)
