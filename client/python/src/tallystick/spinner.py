"""Waits for the engine without sleeping, as long as that pays."""

from __future__ import annotations

import os
import select
import time
from typing import IO

_SPIN_SECONDS = 0.005
_SLOW_SECONDS = 0.0008
_WINDOW_SECONDS = 0.05
_LONGEST_PAUSE_SECONDS = 2.0


class Spinner:
    """A processor that sleeps between requests loses its caches, which can triple the time of a step.

    On a busy machine, though, spinning costs each request a time slice. So it pauses when responses are slow on
    average, and for longer each time.
    """

    def __init__(self, answers: IO[bytes]) -> None:
        self._answered = select.poll()
        self._answered.register(answers, select.POLLIN)
        self._has_cores = not hasattr(os, "sched_getaffinity") or len(os.sched_getaffinity(0)) > 1
        self._window_from = self._waited = 0.0
        self._trips = 0
        self._pause = _WINDOW_SECONDS

    def is_on(self, now: float) -> bool:
        return self._has_cores and now >= self._window_from

    def spin(self, began: float) -> None:
        while not self._answered.poll(0) and time.monotonic() - began < _SPIN_SECONDS:
            os.sched_yield()

    def count(self, began: float, ended: float) -> None:
        """Takes the times of a round trip with spinning."""
        self._waited += ended - began
        self._trips += 1
        if ended - self._window_from >= _WINDOW_SECONDS:
            if self._waited > self._trips * _SLOW_SECONDS:
                self._window_from, self._pause = ended + self._pause, min(2 * self._pause, _LONGEST_PAUSE_SECONDS)
            else:
                self._window_from, self._pause = ended, max(self._pause / 2, _WINDOW_SECONDS)
            self._waited = self._trips = 0
