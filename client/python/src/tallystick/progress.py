"""Shows on standard error how far a long backtest is."""

from __future__ import annotations

import sys
import time
from datetime import timedelta

from .steps import EPOCH

_QUIET_SECONDS = 2
_LOG_SECONDS = 10


class Progress:
    """A terminal or a notebook gets one line that changes. A log gets a new line every ten seconds."""

    def __init__(self, is_wanted: bool) -> None:
        self._is_wanted = is_wanted and sys.stderr is not None
        self._is_watched = self._is_wanted and (sys.stderr.isatty() or "ipykernel" in sys.modules)
        self._due = time.monotonic() + (_QUIET_SECONDS if self._is_watched else _LOG_SECONDS)
        self._width = 0

    def show(self, notice: str) -> None:
        if not self._is_wanted or time.monotonic() < self._due:
            return
        rows, time_ns, share = notice.split()
        now = EPOCH + timedelta(microseconds=int(time_ns) // 1000)
        text = f"backtest: {float(share):4.0%}, {int(rows):,} rows, at {now:%Y-%m-%d %H:%M:%S}"
        print(text.ljust(self._width), end="\r" if self._is_watched else "\n", file=sys.stderr, flush=True)
        if self._is_watched:
            self._width = len(text)
        else:
            self._due = time.monotonic() + _LOG_SECONDS

    def clear(self) -> None:
        if self._width:
            print(" " * self._width, end="\r", file=sys.stderr, flush=True)
            self._width = 0
