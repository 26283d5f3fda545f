"""What a comparison left out. The kinds are the rows of trace/value/doubt_kinds.def, which is installed beside this."""
import difflib
import re
from dataclasses import dataclass
from pathlib import Path

from errors import InputError

REFUSED = ("same-revision", "same-code")  # the comparison cannot fail, so these are bad input


def _read_kinds() -> dict[str, tuple[str, str]]:
    installed = Path(__file__).resolve().with_name("doubt_kinds.def")
    table = installed if installed.exists() else installed.parents[2] / "trace/value" / installed.name
    row = r'^KELPIE_DOUBT\(\w+, "(.+?)", k(\w+), \w+, \w+, "(.*)"\)$'
    rows = re.findall(row, table.read_text("utf-8"), re.MULTILINE)
    return {code: (its_class.lower(), cure) for code, its_class, cure in rows}


KINDS = _read_kinds()  # by code: the class, which is "doubt", "advice" or "note", and the cure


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
    def its_class(self) -> str:
        return KINDS[self.code][0]

    def prevents_pass(self, is_strict: bool) -> bool:
        return not self.is_accepted and (self.its_class == "doubt" or (is_strict and self.its_class == "advice"))

    def to_text(self) -> str:
        return f"warning: {self.message} [{self.code}]{' (accepted)' if self.is_accepted else ''}"

    def to_fields(self) -> dict[str, object]:
        return {"code": self.code, "file": None, "line": None, "message": self.message, "hint": self.cure,
                "count": 1, "key": None, "class": self.its_class, "fails_strict": self.prevents_pass(True),
                "accepted": self.is_accepted}


def refuse_unless_accepted(doubts: list[Doubt], accepted_codes: list[str]) -> None:
    refused = [doubt for doubt in doubts if doubt.code in REFUSED and doubt.code not in accepted_codes]
    if refused:
        cures = {f"  to resolve {doubt.code}: {doubt.cure}": None for doubt in refused}
        raise InputError("\n".join([*(f"{doubt.message} [{doubt.code}]" for doubt in refused), *cures]))
