"""Counts the bytecode instructions of each function of a Python program. interpreters.py puts it on PYTHONPATH."""
import sys

_modules_before = set(sys.modules)

import atexit  # noqa: E402
import marshal  # noqa: E402
import os  # noqa: E402
import threading  # noqa: E402
from types import CodeType, FrameType  # noqa: E402

_own_modules = set(sys.modules) - _modules_before | {__name__}
_counts: "dict[CodeType, int]" = {}


def _trace(frame: FrameType, event: str, _argument: object) -> object:
    if event == "call":
        frame.f_trace_opcodes = True
        frame.f_trace_lines = False
    _counts[frame.f_code] = _counts.get(frame.f_code, 0) + 1
    return _trace


def _write() -> None:
    sys.settrace(None)
    functions = [(code.co_filename, getattr(code, "co_qualname", code.co_name), count)
                 for code, count in list(_counts.items())]
    standard = getattr(sys, "stdlib_module_names", ())
    modules = [name for name in list(sys.modules) if name.partition(".")[0] in standard and name not in _own_modules]
    with open(os.path.join(os.environ["KELPIE_PROBE_FOLDER"], f"python.{os.getpid()}"), "wb") as file:
        marshal.dump((sys.executable, modules, functions), file, 2)


atexit.register(_write)
threading.settrace(_trace)  # type: ignore[arg-type]
sys.settrace(_trace)  # type: ignore[arg-type]
