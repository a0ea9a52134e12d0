"""The fills, busts, margin events and protection triggers of a live strategy, until a step returns them."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Any

from .errors import Gap
from .models import Fill, MarginEvent, MmpTrigger
from .reader import Reader
from .restart import RestartPoint
from .streams import Stream

_POLL_SECONDS = 0.01


class OwnEvents:
    """Collects a participant's three streams. Events stay here until `take`, so a step that raises loses none."""

    def __init__(
        self, client: Reader, shard: int | None, start: RestartPoint, on_change: Callable[[Fill | MarginEvent], None]
    ) -> None:
        """`on_change` gets each fill, bust and margin event once, on arrival."""
        self.point = start
        """Matches what `take` has returned."""
        self._on_change = on_change
        self._arrived: list[Fill | MarginEvent | MmpTrigger] = []
        self._fills = client.watch_fills(after=start.fills_seq, shard=shard)
        self._margin_events = client.watch_margin_events(after=start.margin_seq, shard=shard)
        mmp = client.subscribe("mmp", shard=shard)
        mmp.restart(start.triggers_seq)
        self._triggers = Stream(MmpTrigger, "triggers", mmp, history=None)
        self._streams: tuple[Stream[Any], ...] = (self._fills, self._margin_events, self._triggers)
        for stream in self._streams:
            stream._subscription._history = start.history

    @property
    def seq(self) -> int:
        """The event up to which all fills, busts and margin events have arrived."""
        return min(self._fills.seq, self._margin_events.seq)

    def catch_up(self, seq: int) -> tuple[Gap, ...]:
        """Collects everything up to an event. Returns the ranges that the gateway no longer has."""
        gaps: list[Gap] = []
        for stream in self._streams:
            stream._gaps = gaps
        while any(stream.seq < seq and not stream._subscription.is_closed for stream in self._streams):
            self.collect()
            time.sleep(_POLL_SECONDS)
        for stream in self._streams:
            stream._gaps = None
        return tuple(gaps)

    def collect(self) -> None:
        for stream in (self._fills, self._margin_events):
            for change in stream._drain():
                self._arrived.append(change)
                self._on_change(change)
        self._arrived.extend(self._triggers._drain())

    def take(self) -> list[Fill | MarginEvent | MmpTrigger]:
        """Returns what has been collected, each kind in order, and moves `point` past those events."""
        taken, self._arrived = self._arrived, []
        seen_seq = max([self.point.seen_seq, *(event.raw["seq"] for event in taken)])
        self.point = self.point.at(seen_seq, *(stream.seq for stream in self._streams))
        return taken

    def close(self) -> None:
        for stream in self._streams:
            stream.close()
