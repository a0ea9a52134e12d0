"""A book that a thread keeps up to date."""

from __future__ import annotations

import bisect
import threading
import zlib
from collections.abc import Iterator
from decimal import Decimal
from typing import Any

from .errors import HistoryLost, TallystickError, Unavailable
from .gateways import log
from .models import Book, Level
from .subscription import Subscription

_CHECKED_LEVELS = 10
_MOST_MISMATCHES_IN_A_ROW = 5
_TURN_SECONDS = 0.1


class _Side:
    def __init__(self, *, is_bid: bool) -> None:
        self._is_bid = is_bid
        self._levels: list[Level] = []

    def _rank(self, level: Level) -> Decimal:
        return level.price.copy_negate() if self._is_bid else level.price

    def apply(self, changes: list[list[Any]], *, replaces: bool) -> None:
        if replaces:
            self._levels.clear()
        for price, qty, orders in changes:
            level = Level(Decimal(price), Decimal(qty), orders)
            at = bisect.bisect_left(self._levels, self._rank(level), key=self._rank)
            is_known = at < len(self._levels) and self._levels[at].price == level.price
            self._levels[at : at + is_known] = [level] if level.qty else []

    def best(self, depth: int | None) -> tuple[Level, ...]:
        return tuple(self._levels[:depth])

    def checked_text(self) -> str:
        return ",".join(f"{level.price:f}:{level.qty:f}" for level in self._levels[:_CHECKED_LEVELS])


class LiveBook:
    """The book of one instrument. It checks every change against the gateway's checksum, and recovers from a mismatch.

    Any thread may read it. Iterating gives the newest book after each change, so a slow reader never falls behind.
    """

    def __init__(self, subscription: Subscription, patience: float) -> None:
        self.mismatches = 0
        """How often a checksum was wrong, and the book was fetched again."""
        self._subscription = subscription
        self._patience = patience
        self._bids, self._asks = _Side(is_bid=True), _Side(is_bid=False)
        self._ticker = ""
        self._seq = 0
        self._changes = 0
        self._mismatches_in_a_row = 0
        self._is_live = False
        self._is_closed = False
        self._failure: Exception | None = None
        self._changed = threading.Condition()
        self._thread = threading.Thread(target=self._run, name="tallystick-book", daemon=True)
        self._thread.start()

    @property
    def is_live(self) -> bool:
        """Whether `current` would return immediately."""
        return self._is_live

    def current(self, depth: int | None = None) -> Book:
        """Returns the book, or its best `depth` levels. While disconnected, it waits, and then raises Unavailable."""
        with self._changed:
            self._changed.wait_for(lambda: self._is_live or self._is_closed, self._patience)
            if self._failure:
                raise self._failure
            if not self._is_live:
                raise Unavailable("the book is closed" if self._is_closed else "no gateway serves the book")
            return Book(self._ticker, self._seq, self._bids.best(depth), self._asks.best(depth))

    def __iter__(self) -> Iterator[Book]:
        seen = 0
        while True:
            with self._changed:
                while self._changes == seen and self._is_live:
                    self._changed.wait()
                if self._is_closed and not self._failure:
                    return
                book = self.current()
                seen = self._changes
            yield book

    def _run(self) -> None:
        try:
            with self._subscription:
                while not self._is_closed:
                    self._turn()
        except Exception as error:
            self._failure = error
        with self._changed:
            self._is_live, self._is_closed = False, True
            self._changed.notify_all()

    def _turn(self) -> None:
        message = None
        try:
            message = self._subscription.receive(_TURN_SECONDS)
        except Unavailable as error:
            if not self._changes:
                raise  # watch_book is still waiting, and its caller needs the cause.
            log.warning("%s", error)
        except HistoryLost:
            self._subscription.restart()
        with self._changed:
            if message is not None:
                self._apply(message)
            self._is_live = self._subscription.is_live
            self._changed.notify_all()

    def _apply(self, message: dict[str, Any]) -> None:
        is_snapshot = message["type"] == "snapshot"
        self._bids.apply(message["bids"], replaces=is_snapshot)
        self._asks.apply(message["asks"], replaces=is_snapshot)
        self._ticker, self._seq = message["asset"], message["seq"]
        self._changes += 1
        if zlib.crc32(f"{self._bids.checked_text()}|{self._asks.checked_text()}".encode()) == message["checksum"]:
            self._mismatches_in_a_row = 0
            return
        log.warning("the book of %s has a wrong checksum at event %d, and is fetched again", self._ticker, self._seq)
        self.mismatches += 1
        self._mismatches_in_a_row += 1
        self._is_live = False
        if self._mismatches_in_a_row == _MOST_MISMATCHES_IN_A_ROW:
            raise TallystickError(f"the snapshots of {self._ticker} do not match their own checksums")
        self._subscription.restart()

    def close(self) -> None:
        self._is_closed = True
        self._thread.join()

    def __enter__(self) -> LiveBook:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()
