"""Counts the bytecode instructions of each function of a Python program. interpreters.py puts it on PYTHONPATH.

The counters are a mapped file, because a worker process often ends by a signal or by os._exit.
"""
import sys

_modules_before = set(sys.modules)

import atexit  # noqa: E402
import itertools  # noqa: E402
import marshal  # noqa: E402
import mmap  # noqa: E402
import os  # noqa: E402
from types import CodeType, FrameType  # noqa: E402

_FUNCTIONS_MAX = 1 << 17  # the others share the last counter, which has no name
_MONITORING_TOOL = 4  # 0, 1, 2 and 5 are reserved

_monitoring = getattr(sys, "monitoring", None)
if not _monitoring:
    import threading

_own_modules = set(sys.modules) - _modules_before | {__name__}
_folder = os.environ["KELPIE_PROBE_FOLDER"]
_open = open  # a test may replace the built-in


class _Counters:
    """Those of one process."""

    def __init__(self) -> None:
        self.process = os.getpid()
        self.file = os.path.join(_folder, f"python.{os.urandom(8).hex()}")
        self.slots: "dict[int, int]" = {}  # by the id of the code
        self._codes: "list[CodeType]" = []  # keeps the ids unique
        self._free_slots = itertools.count()
        with _open(self.file + ".steps", "w+b") as file:
            file.truncate(8 * (_FUNCTIONS_MAX + 1))
            self.steps = memoryview(mmap.mmap(file.fileno(), 0)).cast("Q")

    def add(self, code: CodeType) -> int:
        slot = self.slots[id(code)] = min(next(self._free_slots), _FUNCTIONS_MAX)
        self._codes.append(code)
        if slot < _FUNCTIONS_MAX and code.co_filename != __file__:
            with _open(self.file + ".names", "ab") as file:
                file.write(marshal.dumps((slot, code.co_filename, getattr(code, "co_qualname", code.co_name)), 2))
        return slot


def _notice_fork() -> None:
    global _counters
    if _counters.process != os.getpid():
        _counters = _Counters()


def _step(code: CodeType, _offset: int = 0) -> None:
    slot = _counters.slots.get(id(code))
    if slot is None:
        _notice_fork()
        slot = _counters.add(code)
    _counters.steps[slot] += 1


def _trace(frame: FrameType, event: str, _argument: object) -> object:
    if event == "call":
        frame.f_trace_opcodes = True
        frame.f_trace_lines = False
    _step(frame.f_code)
    return _trace


def _write_start() -> None:
    standard = getattr(sys, "stdlib_module_names", ())
    modules = [name for name in list(sys.modules) if name.partition(".")[0] in standard and name not in _own_modules]
    with _open(_counters.file + ".start", "wb") as file:
        file.write(marshal.dumps((sys.executable, modules, _first_path_folder, bool(_monitoring)), 2))


def _end() -> None:
    if _monitoring:
        _monitoring.set_events(_MONITORING_TOOL, 0)
    else:
        sys.settrace(None)
    if os.getpid() == _first_process:  # a fork does not start the interpreter again
        _write_start()


_counters = _Counters()
_first_process = os.getpid()
_first_path_folder = os.environ.get("PATH", "").partition(":")[0]
_write_start()
atexit.register(_end)
os.register_at_fork(after_in_child=_notice_fork)
if _monitoring:  # Python 3.12 and 3.13 give a trace function no events for the opcodes of a new frame.
    _monitoring.use_tool_id(_MONITORING_TOOL, "kelpie bench")
    _monitoring.register_callback(_MONITORING_TOOL, _monitoring.events.INSTRUCTION, _step)
    _monitoring.set_events(_MONITORING_TOOL, _monitoring.events.INSTRUCTION)
else:
    threading.settrace(_trace)  # type: ignore[arg-type]
    sys.settrace(_trace)  # type: ignore[arg-type]
