"""The verb `bench`: parses the options, and prints the result. ../bench.sh has the help text."""
import argparse
import contextlib
import dataclasses
import os
import re
import signal
import sys
import traceback
from pathlib import Path
from typing import NoReturn

import baseline
import callgrind
import gate
import page
import processes
import report
import trees
from comparison import Comparison, Row
from config import Config, HotPath, find_config, read_config
from doubts import Doubt, check_codes, refuse_unless_accepted
from errors import InputError
from files import OutputFile
from origin import OriginCheck
from sources import Sources

ROUNDS_MAX = 200


class _Parser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        raise InputError(f"{message}; see --help")


def _parse_options(arguments: list[str]) -> argparse.Namespace:
    parser = _Parser(add_help=False, allow_abbrev=False)
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--against")
    mode.add_argument("--baseline", type=Path)
    mode.add_argument("--save-baseline", type=Path)
    parser.add_argument("filter", nargs="?", default="")
    parser.add_argument("--config", "--project", type=Path)
    parser.add_argument("--build-dir", type=Path)
    parser.add_argument("--quick", action="store_true")
    parser.add_argument("--tolerance", type=float, default=3.0)
    parser.add_argument("--rounds", type=int, default=20)
    parser.add_argument("--html", type=Path)
    parser.add_argument("--json", action="store_true")
    parser.add_argument("--save-json", type=Path)
    parser.add_argument("--strict", action="store_true")
    parser.add_argument("--accept-doubt", action="extend", type=lambda text: text.split(","), default=[])
    options = parser.parse_args(arguments)
    if problem := check_codes(options.accept_doubt):
        parser.error(f"--accept-doubt: {problem}")
    if not 0 <= options.tolerance < 100:
        parser.error("--tolerance must be at least 0 and less than 100")
    if not 0 <= options.rounds <= ROUNDS_MAX:
        parser.error(f"--rounds must be between 0 and {ROUNDS_MAX}")
    if options.save_baseline and (options.html or options.json or options.save_json or options.filter):
        parser.error("--save-baseline writes a whole baseline, and takes no FILTER, --html, --json or --save-json")
    return options


def _has_mode(options: argparse.Namespace) -> bool:
    return any(mode is not None for mode in (options.against, options.baseline, options.save_baseline))


def _with_file_options(given: argparse.Namespace, config: Config) -> argparse.Namespace:
    """The command line replaces the options of the file."""
    kept = [word for word in config.options if not (_has_mode(given) and word.startswith(("--against", "--baseline")))]
    options = _parse_options(kept + sys.argv[1:])
    options.accept_doubt = given.accept_doubt or list(config.accepted_doubts)
    if not _has_mode(options):
        raise InputError("one of the arguments --against --baseline --save-baseline is required; see --help")
    return options


def _select_paths(config: Config, options: argparse.Namespace) -> list[HotPath]:
    try:
        pattern = re.compile(options.filter)
    except re.error as error:
        raise InputError(f"'{options.filter}' is not a regular expression: {error}") from error
    paths = [path for path in config.paths if pattern.search(path.name) and (path.is_quick or not options.quick)]
    if not paths:
        raise InputError(f"no path of {config.file} is selected; it has {', '.join(p.name for p in config.paths)}")
    return paths


def _show_progress(text: str) -> None:
    if sys.stderr.isatty():
        print(f"kelpie bench: {report.printable(text)}", file=sys.stderr)


def _build(config: Config, tree: trees.Tree) -> None:
    _show_progress(f"building {tree.name}")
    trees.build(config, tree)


def _built_head(config: Config, options: argparse.Namespace) -> trees.Tree:
    head = trees.working_tree(config, options.build_dir)
    if not options.build_dir:
        _build(config, head)
    _show_progress("measuring")
    return head


def _path_names(file: Path) -> list[str]:
    """Another revision need not have the file."""
    try:
        return [path.name for path in read_config(file).paths]
    except InputError:
        return []


def _removed(names: list[str], config: Config, options: argparse.Namespace) -> list[str]:
    return [name for name in names if re.search(options.filter, name) and all(p.name != name for p in config.paths)]


def _compare(config: Config, paths: list[HotPath], repository: trees.Repository,
             options: argparse.Namespace) -> Comparison:
    tolerance = options.tolerance / 100
    if options.against is not None:
        gate.check_rounds(options.rounds, len(paths))
        base = trees.check_out(config, options.against)
        message = f"no tracked file differs from {base.name}, so the comparison cannot fail"
        same = [Doubt("same-revision", message)] if base.is_working_tree else []
        refuse_unless_accepted(same, options.accept_doubt)
        origins = OriginCheck(base, repository)
        _build(config, base)
        head = _built_head(config, options)
        origins.end_builds()
        comparison = gate.compare_trees(paths, base, head, origins, tolerance, options.rounds)
        comparison.doubts += [Doubt("removed-path", f"{base.name} has the path '{name}', and the working tree has not")
                              for name in _removed(_path_names(base.folder / config.file.name), config, options)]
        comparison.doubts += same
        return comparison
    kept = baseline.read_baseline(options.baseline)
    toolchain = baseline.current_toolchain(config)
    if kept.toolchain != toolchain:
        raise InputError(f"{options.baseline}: was counted with the toolchain '{kept.toolchain}', and this machine has "
                         f"'{toolchain}'; use --against, or write a baseline here with --save-baseline")
    comparison = gate.compare_with_baseline(paths, kept, _built_head(config, options), repository, tolerance)
    comparison.rows += [Row(name, tolerance, base=kept.counts[name],
                            problem=f"the baseline has this path, and {config.file} has not")
                        for name in _removed(list(kept.counts), config, options)]
    return comparison


def _print(text: str) -> None:
    try:
        with open(sys.stdout.fileno(), "w", encoding="utf-8", errors="replace", closefd=False) as output:
            output.write(text)
    except OSError as error:
        raise InputError(f"cannot write to standard output: {error.strerror}") from error


def _run_verb() -> int:
    options = _parse_options(sys.argv[1:])
    reports = [(OutputFile(name, form), render) for name, form, render in
               ((options.html, page.FORMAT, page.to_html), (options.save_json, report.FORMAT, report.to_json)) if name]
    for file, _ in reports:
        file.remove_older()
    config = read_config(options.config or find_config())
    options = _with_file_options(options, config)
    paths = _select_paths(config, options)
    callgrind.require_valgrind()
    if options.save_baseline:
        file = OutputFile(options.save_baseline, baseline.FORMAT)
        counts = gate.count_baseline(paths, _built_head(config, options))
        file.write(baseline.Baseline(baseline.current_toolchain(config), counts).to_text())
        _print(report.printable(f"wrote {options.save_baseline}\n"))
        return 0
    repository = trees.find_repository(config)
    sources = Sources(config, repository)
    comparison = _compare(config, paths, repository, options)
    refuse_unless_accepted(comparison.doubts, options.accept_doubt)
    if options.json or options.save_json:
        used = frozenset(file for row in comparison.rows if row.head for file in row.head.files)
        comparison.inputs = sources.to_fields(used, filter(None, [options.baseline]))
    comparison.is_strict = options.strict
    comparison.doubts = [dataclasses.replace(doubt, is_accepted=doubt.code in options.accept_doubt)
                         for doubt in comparison.doubts]
    if not options.json:
        _print(report.to_text(comparison))
    for file, render in reports:
        file.write(render(comparison))
    if options.json:  # only now, since a failure prints an object of its own
        _print(report.to_json(comparison))
    return comparison.exit_code


def _interrupt(number: int, _frame: object) -> NoReturn:
    processes.stop_all()
    sys.exit(128 + number)


def main() -> int:
    # A git hook sets these for its own repository, and they would redirect the checkout of the base.
    for name in ("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"):
        os.environ.pop(name, None)
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, _interrupt)
    try:
        return _run_verb()
    except InputError as error:
        exit_code, message = 3, f"kelpie bench: {report.printable(str(error))}"
    except Exception:
        exit_code, message = 70, traceback.format_exc().rstrip()
    print(message, file=sys.stderr)
    if "--json" in sys.argv[1:]:
        with contextlib.suppress(InputError):
            _print(report.failure_json(exit_code, message))
    return exit_code


sys.exit(main())
