"""The source trees that are measured: the working tree, and a checkout of another revision."""
import shlex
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


def _git(folder: Path, problem: str, *arguments: str) -> str:
    result = processes.run(["git", *arguments], folder)
    if result.failure:
        raise InputError(problem + last_lines(result.output or f"git {result.failure}"))
    return result.output.strip()


def working_tree(config: Config, build_dir: Path | None) -> Tree:
    return Tree("the working tree", config.folder, (build_dir or config.folder / config.build_dir).absolute(),
                config.folder.resolve())


def check_out(config: Config, revision: str) -> Tree:
    """Reuses one clone for all revisions, so that a second comparison builds only what differs."""
    outside = f"{config.folder} is not in a git repository, which --against needs"
    git_dir = config.folder / _git(config.folder, outside, "rev-parse", "--git-dir")
    common_dir = config.folder / _git(config.folder, outside, "rev-parse", "--git-common-dir")
    subfolder = _git(config.folder, outside, "rev-parse", "--show-prefix")
    commit = _git(config.folder, f"'{revision}' is not a revision of this repository; a shallow clone must fetch it",
                  "rev-parse", "--verify", "--end-of-options", f"{revision}^{{commit}}").split()[-1]

    clone = git_dir / CHECKOUT
    problem = f"{revision} cannot be checked out in {clone}"
    _git(config.folder, problem, "init", "--quiet", str(clone))
    _git(clone, problem, "fetch", "--quiet", "--depth=1", "--no-tags", str(common_dir), commit)
    _git(clone, problem, "checkout", "--quiet", "--force", "--detach", commit)
    _git(clone, problem, "submodule", "--quiet", "update", "--init", "--recursive")
    top = Path(_git(config.folder, problem, "rev-parse", "--show-toplevel")).resolve()
    changed = _git(top, problem, "diff", "--name-only", "--no-renames", "-z", commit, "--").split("\0")
    build_dir = clone / subfolder / config.build_dir
    if not build_dir.resolve().is_relative_to(clone.resolve()):
        build_dir = clone / OWN_BUILD
    return Tree(revision, clone / subfolder, build_dir, clone.resolve(), frozenset(top / name for name in changed))


def build(config: Config, tree: Tree) -> None:
    command = config.build.replace("{build}", shlex.quote(str(tree.build_dir)))
    # A line or a part of a pipeline that fails would leave the last build's programs in place.
    result = processes.run(["bash", "--posix", "-e", "-o", "pipefail", "-c", command], tree.folder)
    if result.failure:
        raise InputError(f"{tree.name} does not build: the build command {result.failure}" + last_lines(result.output))
