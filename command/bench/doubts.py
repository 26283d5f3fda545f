"""What a comparison left out. The kinds are the rows of trace/value/doubt_kinds.def, which is installed beside this."""
import difflib
import re
from dataclasses import dataclass
from pathlib import Path


def _read_kinds() -> dict[str, tuple[bool, str]]:
    installed = Path(__file__).resolve().with_name("doubt_kinds.def")
    table = installed if installed.exists() else installed.parents[2] / "trace/value" / installed.name
    rows = re.findall(r'^KELPIE_DOUBT\(\w+, "(.+?)", (\w+), \w+, \w+, "(.*)"\)$', table.read_text("utf-8"), re.MULTILINE)
    return {code: (effect != "kNote", cure) for code, effect, cure in rows}


KINDS = _read_kinds()  # by code: whether the doubt fails --strict, and its cure


def check_codes(codes: list[str]) -> str:
    """Returns what is wrong with the first unknown code, or an empty string."""
    for code in codes:
        if code not in KINDS:
            nearest = difflib.get_close_matches(code, KINDS, 1, 0)[0]
            return f"no doubt has the code `{code}`; the nearest is `{nearest}`, and docs/doubts.md lists all"
    return ""


@dataclass(frozen=True)
class Doubt:
    code: str
    message: str
    own_cure: str = ""  # in place of that of its kind
    is_accepted: bool = False

    @property
    def cure(self) -> str:
        return self.own_cure or KINDS[self.code][1]

    @property
    def is_note(self) -> bool:
        return not KINDS[self.code][0]

    @property
    def fails_strict(self) -> bool:
        return not self.is_note and not self.is_accepted

    def to_text(self) -> str:
        return f"warning: {self.message} [{self.code}]{' (accepted)' if self.is_accepted else ''}"

    def to_fields(self) -> dict[str, object]:
        return {"code": self.code, "file": None, "line": None, "message": self.message, "hint": self.cure,
                "count": 1, "key": None, "fails_strict": self.fails_strict, "accepted": self.is_accepted}
