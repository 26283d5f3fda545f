"""Records traces and checks them with the command `kelpie`. The adapter loop is in `kelpie.drive`."""
from .checker import CheckFailed, check
from .recorder import EventId, Recorder

__all__ = ["CheckFailed", "EventId", "Recorder", "check"]
