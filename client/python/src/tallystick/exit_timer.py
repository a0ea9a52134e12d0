"""Ends a live strategy's orders with its program, by the exchange's dead man's switch."""

from __future__ import annotations

import math
import time
import warnings
from collections.abc import Callable

from .errors import TallystickError

_MOST_SECONDS = 3600
_RENEWALS_IN_TIMEOUT = 4


class ExitTimer:
    """Renews the switch only when called, and never from a thread, so that a program that hangs loses its orders."""

    def __init__(self, seconds: int, send: Callable[..., object]) -> None:
        """`send` takes the fields of /orders/cancelAfter."""
        if type(seconds) is not int or not 1 <= seconds <= _MOST_SECONDS:
            raise ValueError(f"cancel_on_exit takes whole seconds from 1 to {_MOST_SECONDS}, not {seconds!r}")
        self._seconds = seconds
        self._interval = seconds / _RENEWALS_IN_TIMEOUT
        self._send = send
        self._renewed_at = -math.inf

    def start(self) -> None:
        """Ends the orders that exist now, which a renewal would keep alive, and sets the timer."""
        started_at = time.monotonic()
        self._send(timeout=self._seconds, now=True)
        self._renewed_at = started_at

    def renew(self) -> None:
        now = time.monotonic()
        if now >= self._renewed_at + self._interval:
            self._send(timeout=self._seconds)
            self._renewed_at = now

    def cover_order(self) -> None:
        """Starts again if the timer has run out, since nothing would end the order that is about to be sent."""
        if time.monotonic() >= self._renewed_at + self._seconds:
            self.start()

    def sleep(self, seconds: float) -> None:
        """Waits for the next step, which is no hang."""
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            self.renew()
            time.sleep(max(0, min(end, self._renewed_at + self._interval) - time.monotonic()))

    def close(self) -> None:
        try:
            self._send(timeout=0, now=True)
        except TallystickError as error:
            warnings.warn(f"the orders may stay until the timer of cancel_on_exit runs out: {error}", stacklevel=2)
