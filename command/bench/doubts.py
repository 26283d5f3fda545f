"""What a comparison left out. The codes are among those of trace/value/doubt_kinds.def."""
from dataclasses import dataclass

# By code: whether the doubt fails --strict, and its cure.
KINDS = {
    "few-iterations": (True, "make an iteration shorter, or save the baseline again"),
    "uncounted-process": (True, "measure the whole command, without the key `benchmark`"),
    "no-own-code": (True, "name the program by {build} or by a relative path"),
    "removed-path": (True, "restore the path, or merge its removal without --strict"),
    "unselected-path": (False, "run without FILTER and --quick"),
}


@dataclass(frozen=True)
class Doubt:
    code: str
    message: str

    @property
    def fails_strict(self) -> bool:
        return KINDS[self.code][0]

    def to_text(self) -> str:
        return f"warning: {self.message} [{self.code}]"

    def to_fields(self) -> dict[str, object]:
        return {"code": self.code, "file": None, "line": None, "message": self.message, "hint": KINDS[self.code][1],
                "fails_strict": self.fails_strict}
