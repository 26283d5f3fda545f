"""The two kinds of failure that are not bugs of this program."""


class InputError(Exception):
    """Bad options, a bad file or a failed build. The verb exits with 3."""


class RunError(Exception):
    """A hot path could not be measured in one tree."""


def last_lines(output: str, count: int = 15) -> str:
    """Returns the end of a program's output, indented, to follow a message."""
    return "".join(f"\n  {line}" for line in output.splitlines()[-count:])
