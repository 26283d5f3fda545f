"""The source trees that are measured: the working tree, and a checkout of another revision."""
import os
import re
import shlex
import subprocess
from dataclasses import dataclass
from pathlib import Path

import processes
from config import Config
from errors import InputError, last_lines

CHECKOUT = "kelpie-bench"  # in the repository's .git folder, where no build or search of the project looks
OWN_BUILD = ".kelpie-build"  # in that checkout, for a build folder that the two trees would share


@dataclass(frozen=True)
class Tree:
    name: str
    folder: Path  # the counterpart of the folder that holds bench.toml
    build_dir: Path
    root: Path  # of the checkout, without symbolic links
    changed_files: frozenset[Path] = frozenset()  # of the working tree, that differ from this revision
    is_working_tree: bool = False  # this revision is checked out there, and no tracked file has changed


@dataclass(frozen=True)
class Repository:
    root: Path  # without symbolic links; outside git, the folder that holds bench.toml
    tracked: frozenset[Path]  # of the working tree; empty outside git


def _git(folder: Path, problem: str, *arguments: str) -> str:
    result = processes.run(["git", *arguments], folder)
    if result.failure:
        raise InputError(problem + last_lines(result.output or f"git {result.failure}"))
    return result.output.strip()


def _ask_git(folder: Path, *arguments: str) -> str:
    """Returns git's standard output, or an empty string if it fails."""
    try:
        result = subprocess.run(["git", *arguments], cwd=folder, stdin=subprocess.DEVNULL, capture_output=True,
                                check=True, timeout=processes.TIMEOUT_SECONDS)
    except (OSError, subprocess.SubprocessError):
        return ""
    return os.fsdecode(result.stdout).removesuffix("\n")


def find_repository(config: Config) -> Repository:
    root = Path(_ask_git(config.folder, "rev-parse", "--show-toplevel") or config.folder).resolve()
    names = _ask_git(root, "ls-files", "--recurse-submodules", "-z").split("\0")
    return Repository(root, frozenset(root / name for name in names if name))


def _commit_of(folder: Path, revision: str) -> str:
    return _ask_git(folder, "rev-parse", "--verify", "--end-of-options", f"{revision}^{{commit}}")


def _fetch_advice(folder: Path, revision: str, remotes: list[str]) -> str:
    start = re.split("[~^]", revision)[0]
    is_shallow = _ask_git(folder, "rev-parse", "--is-shallow-repository") == "true"
    if any(_commit_of(folder, prefix + start) for prefix in ["", *(f"{remote}/" for remote in remotes)]):
        return "; this clone is shallow, so fetch its history with `git fetch --unshallow`" if is_shallow else ""
    if not remotes:
        return ""
    remote = next((remote for remote in remotes if start.startswith(f"{remote}/")), remotes[0])
    branch = start.removeprefix(f"{remote}/")
    source = branch if re.fullmatch("[0-9a-f]{40,}", branch) else f"{branch}:refs/remotes/{remote}/{branch}"
    depth = ["--depth=1"] if is_shallow and start == revision else []
    return f"; if {remote} has it, fetch it with `{shlex.join(['git', 'fetch', *depth, remote, source])}`"


def _resolve(folder: Path, revision: str) -> tuple[str, str]:
    """Returns the revision's name and commit. A clone for CI has other branches only as those of its remote."""
    remotes = sorted(_ask_git(folder, "remote").split(), key=lambda remote: remote != "origin")
    # origin/HEAD is another branch, and no stand-in for HEAD.
    others = [] if revision.startswith("HEAD") else [f"{remote}/{revision}" for remote in remotes]
    for name in (revision, *others):
        if commit := _commit_of(folder, name):
            return name, commit
    raise InputError(f"'{revision}' is not a revision of this repository" + _fetch_advice(folder, revision, remotes))


def working_tree(config: Config, build_dir: Path | None) -> Tree:
    return Tree("the working tree", config.folder, (build_dir or config.folder / config.build_dir).absolute(),
                config.folder.resolve())


def check_out(config: Config, revision: str) -> Tree:
    """Reuses one clone for all revisions, so that a second comparison builds only what differs."""
    outside = f"{config.folder} is not in a git repository, which --against needs"
    git_dir = config.folder / _git(config.folder, outside, "rev-parse", "--git-dir")
    common_dir = config.folder / _git(config.folder, outside, "rev-parse", "--git-common-dir")
    subfolder = _git(config.folder, outside, "rev-parse", "--show-prefix")
    revision, commit = _resolve(config.folder, revision)

    clone = git_dir / CHECKOUT
    problem = f"{revision} cannot be checked out in {clone}"
    if _ask_git(config.folder, "config", "--get-regexp", r"^remote\..*\.promisor$"):
        # A partial clone downloads the files that a diff reads, and serves only those that it has.
        empty_tree = _git(config.folder, problem, "hash-object", "-t", "tree", "--stdin")
        _git(config.folder, problem, "diff", "--shortstat", "--no-relative", empty_tree, commit, "--")
    _git(config.folder, problem, "init", "--quiet", str(clone))
    _git(clone, problem, "fetch", "--quiet", "--depth=1", "--no-tags", str(common_dir), commit)
    _git(clone, problem, "checkout", "--quiet", "--force", "--detach", commit)
    _git(clone, problem, "submodule", "--quiet", "update", "--init", "--recursive")
    top = Path(_git(config.folder, problem, "rev-parse", "--show-toplevel")).resolve()
    names = _git(top, problem, "-c", "core.safecrlf=false", "diff", "--name-only", "--no-renames", "-z", commit, "--")
    changed = frozenset(top / name for name in names.split("\0") if name)
    build_dir = clone / subfolder / config.build_dir
    if not build_dir.resolve().is_relative_to(clone.resolve()):
        build_dir = clone / OWN_BUILD
    return Tree(revision, clone / subfolder, build_dir, clone.resolve(), changed,
                not changed and commit == _commit_of(top, "HEAD"))


def build(config: Config, tree: Tree) -> None:
    command = config.build.replace("{build}", shlex.quote(str(tree.build_dir)))
    # A line or a part of a pipeline that fails would leave the last build's programs in place.
    result = processes.run(["bash", "--posix", "-e", "-o", "pipefail", "-c", command], tree.folder)
    if result.failure:
        raise InputError(f"{tree.name} does not build: the build command {result.failure}" + last_lines(result.output))
