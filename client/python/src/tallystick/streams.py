"""Fills, trades and margin events as they happen: each once, and in order."""

from __future__ import annotations

import math
import time
from collections import deque
from collections.abc import Callable, Iterator
from typing import Any, Generic

from .errors import EventsMissing, Gap, HistoryLost
from .models import M
from .subscription import Subscription

_ITEMS_IN_SNAPSHOT = 50
_CONNECT_SECONDS = 5
_POLL_SECONDS = 0.01

Items = list[dict[str, Any]]


class Stream(Generic[M]):
    """Fills, trades or margin events, without loss or duplicates. What a gateway has forgotten comes from its history.

    A busted trade is delivered again, with `busted` set. For one thread at a time.
    """

    def __init__(
        self, kind: type[M], field: str, subscription: Subscription, history: Callable[[int, int], Items] | None
    ) -> None:
        """`history` returns the items after one event, up to and including another. Triggers have no history."""
        self._kind = kind
        self._field = field
        self._subscription = subscription
        self._history = history
        self._pending: deque[dict[str, Any]] = deque()
        self._seq = subscription.seq or 0
        self._loss = ""
        self._has_asked_again = False
        self._gaps: list[Gap] | None = None
        """If set, gets the ranges that the gateway no longer has, and the stream continues after each."""

    @property
    def seq(self) -> int:
        """The event up to which you have received everything. Store it, and pass it as `after` in your next run."""
        return self._pending[0]["seq"] - 1 if self._pending else self._seq

    def poll(self, timeout: float | None = 0) -> list[M]:
        """Returns what has arrived. It waits up to `timeout` seconds for the first item, or forever with None."""
        self._await_items(timeout)
        items = [self._kind.from_json(item) for item in self._pending]
        self._pending.clear()
        return items

    def _drain(self) -> Iterator[M]:
        """Yields all that has arrived. It waits for a connection, whose handshake would else take several calls."""
        deadline = time.monotonic() + _CONNECT_SECONDS
        while True:
            some = self.poll(0 if self._subscription.is_live else _POLL_SECONDS)
            yield from some
            if not some and (self._subscription.is_live or time.monotonic() >= deadline):
                return

    def __iter__(self) -> Iterator[M]:
        while self._await_items(None):
            yield self._kind.from_json(self._pending.popleft())

    def _await_items(self, timeout: float | None) -> bool:
        deadline = math.inf if timeout is None else time.monotonic() + timeout
        while not self._pending:
            if self._loss:
                raise HistoryLost(self._loss)
            message = self._subscription.receive(deadline - time.monotonic())
            if message is None:
                self._seq = max(self._seq, self._subscription.seq or 0)
                return False
            try:
                self._take(message)
            except BaseException:
                # The subscription has moved on, and must come back for what was not taken.
                self._subscription.restart(self._seq)
                raise
        return True

    def _take(self, message: dict[str, Any]) -> None:
        busts = [{**bust, "busted": True} for bust in message.get("busts", ()) if bust["seq"] > self._seq]
        if message["type"] == "update":
            items = [item for item in message[self._field] if item["seq"] > self._seq]
        elif message.get("gap") == "OTHER_HISTORY":
            self._loss = "the exchange was restored from a backup: discard your state and restart"
            return
        elif message.get("gap") == "REDEFINED" and self._seq > 0 and self._subscription._is_by_ticker:
            self._loss = f"at event {self._seq}, {message['asset']} was not this instrument: name it as instrument:ID"
            return
        elif self._history is None:
            items = [item for item in message[self._field] if item["seq"] > self._seq]
            self._note_gap("mmp_triggers", items, message)
        else:
            items = [{**item, "busted": False} for item in self._missed(self._history, message["seq"])]
            if self._field != "events":
                lacks_busts = message.get("keptFrom", {}).get("seq", 0) > self._seq + 1
                if lacks_busts and self._gaps is None and not self._has_asked_again:
                    # The history has answered, so a gateway that was backfilling now has the older busts.
                    self._has_asked_again = True
                    self._subscription.restart(self._seq)
                    return
                self._note_gap("busts", busts, message)
        self._has_asked_again = False
        origin = {"shard": message["shard"]} if "shard" in message else {}
        self._pending.extend(item | origin for item in sorted(items + busts, key=lambda item: item["seq"]))
        self._seq = max(self._seq, message["seq"])

    def _missed(self, history: Callable[[int, int], Items], last: int) -> Items:
        after = self._seq
        while after < last:
            try:
                return history(after, last)
            except EventsMissing as error:
                if self._gaps is None:
                    raise
                self._gaps += error.gaps
                after = error.gaps[-1].last_seq
        return []

    def _note_gap(self, kind: str, items: Items, snapshot: dict[str, Any]) -> None:
        """Busts and triggers have no history, so any that are older than a snapshot's items are missing."""
        first_known = (
            items[0]["seq"] if len(items) >= _ITEMS_IN_SNAPSHOT else snapshot.get("keptFrom", {}).get("seq", 0)
        )
        if first_known > self._seq + 1:
            gap = Gap(kind, self._seq + 1, first_known - 1)
            if self._gaps is None:
                raise EventsMissing((gap,))
            self._gaps.append(gap)

    def close(self) -> None:
        self._subscription.close()

    def __enter__(self) -> Stream[M]:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()
