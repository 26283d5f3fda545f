"""The job's command line, and which of its options go to which verb of the checker."""
from __future__ import annotations

import argparse
from collections.abc import Iterator, Sequence

DESCRIPTION = """Checks a log entity by entity on Spark, with the report and the exit code of `kelpie check`.

    spark-submit spark.py app.log --map OrderMap.tla --archive kelpie-0.1.0-linux-x86_64.tar.gz

The log is a file, a folder or a quoted wildcard, by path or by URL.
Other options go to `kelpie check`, or to `kelpie report` if they name a report.
"""

REPORT_FLAGS = ("--json", "--github", "--require-coverage")
REPORT_FILES = ("--markdown", "--sarif", "--lcov", "--junit", "--html", "--save-json")
REPORT_OPTIONS = (*REPORT_FILES, "--html-title", "--source-root", "--base-coverage")
REFUSED_OPTIONS = ("--follow", "--checkpoint", "--resume", "--shard", "--entity", "--minimize", "--part", "--partition",
                   "--partition-after", "--project", "--only", "--allow-write", "--seconds", "--salvage",
                   "--expect-violation")
LINES_OPTIONS = ("--map", "--spec", "--config", "--constant", "--library", "--order", "--skip-text")
FILE_OPTIONS = ("--map", "--spec", "--config", "--library", "--accept", "--explored", "--covered")


def split_options(options: Sequence[str]) -> Iterator[tuple[str, str, str]]:
    """For each word: the option to which it belongs, the part that names the option, and the value."""
    option = ""
    for word in options:
        prefix = ""
        if word.startswith("--"):
            option, equals, word = word.partition("=")
            prefix = option + equals
        yield option, prefix, word


def parse_arguments(words: Sequence[str]) -> tuple[argparse.Namespace, list[str], list[str]]:
    """Returns the job's own arguments, the options of `check` and those of `report`."""
    parser = argparse.ArgumentParser(description=DESCRIPTION, formatter_class=argparse.RawDescriptionHelpFormatter,
                                     allow_abbrev=False)
    parser.add_argument("log", help="a file, folder or wildcard, by a path that all executors see or by a URL")
    parser.add_argument("--older", nargs="+", default=[], metavar="LOG", help="its rotated parts, oldest first")
    parser.add_argument("--parts", type=int, metavar="N", help="default: one for each 256 MiB, and for each core")
    parser.add_argument("--archive", metavar="FILE", help="Kelpie's archive; default: `kelpie` on each machine's PATH")
    for option in REPORT_FLAGS + REPORT_OPTIONS:
        action = "store_true" if option in REPORT_FLAGS else "store"
        parser.add_argument(option, dest=option, action=action, help=argparse.SUPPRESS)
    if words and words[0].startswith("-") and words[0] not in ("-h", "--help"):
        parser.error("the log comes first")
    arguments, check_options = parser.parse_known_args(words)
    if check_options and not check_options[0].startswith("-"):
        parser.error("the job checks one log, and cannot order several; quote a wildcard, or name its rotated parts "
                     "with --older")
    if arguments.parts is not None and arguments.parts < 1:
        parser.error("--parts: expected a number from 1 on")
    given = vars(arguments)
    report_options = [flag for flag in REPORT_FLAGS if given[flag]]
    report_options += [f"{option}={given[option]}" for option in REPORT_OPTIONS if given[option] is not None]
    if given["--lcov"] is not None and "--coverage" not in check_options:
        check_options.append("--coverage")
    return arguments, check_options, report_options
