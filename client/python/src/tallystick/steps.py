"""The steps of a strategy, and where a backtest keeps them."""

from __future__ import annotations

import json
import tempfile
import weakref
import zlib
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta, timezone
from decimal import Decimal
from typing import TYPE_CHECKING, Any

from .errors import Refused
from .models import Fill, MarginEvent, MmpTrigger, Model
from .nowait import rejections_of

EPOCH = datetime(1970, 1, 1, tzinfo=timezone.utc)

_CHUNK_LINES = 500
_MOST_BYTES_IN_MEMORY = 1 << 20


@dataclass(frozen=True, kw_only=True)
class Step(Model):
    """What a strategy knows after a step. In a backtest, `raw` has balances, margins and liquidations."""

    time: datetime
    """The end of a step by time, else the time of the last row."""
    rows: int
    """The rows played so far."""
    profit: Decimal
    """So far, after fees, funding and liquidations. A position is valued at the market."""
    fees: Decimal
    """So far, less rebates."""
    fills: tuple[Fill, ...]
    """Since the previous step, including the immediate fills of your orders."""
    positions: Mapping[str, Decimal]
    """By ticker, negative if short. Every instrument has one."""
    rejections: tuple[Refused, ...] = field(default=(), compare=False)
    """Of the commands of `nowait`, since the previous step."""
    mmp_triggers: tuple[MmpTrigger, ...] = field(default=(), repr=False)
    """Of your market maker protections, since the previous step."""
    busts: tuple[Fill, ...] = field(default=(), repr=False)
    """The fills that were busted since the previous step, with the opposite `signed_qty`. Only `Live` has any."""
    margin_events: tuple[MarginEvent, ...] = field(default=(), repr=False)
    """Since the previous step. Only `Live` has any."""

    if not TYPE_CHECKING:

        def __getattr__(self, name):
            # Few strategies read `raw`, so it is parsed on demand.
            if name != "raw":
                raise AttributeError(f"a step has no attribute {name!r}")
            return self.__dict__.setdefault("raw", json.loads(self._line.split("\t")[1]))


def step_of(head: list[Any], line: str, flat: Mapping[str, Decimal]) -> Step:
    """Makes a step of the engine's line, whose first field is `head`. `flat` has a 0 for each ticker."""
    time_ns, rows, profit, fees, held, news, _ = head
    positions = dict(flat)
    for ticker, qty in held.items():
        positions[ticker] = Decimal(qty)
    step = object.__new__(Step)
    step.__dict__.update(
        time=EPOCH + timedelta(0, 0, time_ns // 1000),
        rows=rows,
        profit=Decimal(profit),
        fees=Decimal(fees),
        fills=tuple(Fill.from_json(each) for each in news if "qty" in each and "busted" not in each) if news else (),
        positions=positions,
        rejections=tuple(_rejections(news)) if news else (),
        mmp_triggers=tuple(MmpTrigger.from_json(each) for each in news if "bought" in each) if news else (),
        _line=line,
    )
    return step


def _rejections(news: list[dict[str, Any]]) -> Iterator[Refused]:
    for each in news:
        if "error" in each:
            yield from rejections_of(each, each["path"], each["request"])


class StepLog:
    """The engine's lines, compressed. Beyond a megabyte they go to a temporary file, so memory stays flat."""

    def __init__(self, flat: Mapping[str, Decimal], stored: bytes = b"") -> None:
        self.flat = flat
        self.count = 0
        self._newest: list[str] = []
        self._file = tempfile.SpooledTemporaryFile(_MOST_BYTES_IN_MEMORY)  # noqa: SIM115
        self._end = self._file.write(stored)
        weakref.finalize(self, self._file.close)

    def add(self, line: str) -> None:
        self.count += 1
        self._newest.append(line)
        if len(self._newest) >= _CHUNK_LINES:
            self._store()

    def _store(self) -> None:
        if self._newest:
            chunk = zlib.compress("\n".join(self._newest).encode(), 1)
            self._file.seek(self._end)
            self._end, self._newest = self._end + self._file.write(len(chunk).to_bytes(4, "little") + chunk), []

    def __iter__(self) -> Iterator[str]:
        position = 0
        while position < self._end:
            self._file.seek(position)
            chunk = self._file.read(int.from_bytes(self._file.read(4), "little"))
            position = self._file.tell()
            yield from zlib.decompress(chunk).decode().split("\n")
        yield from self._newest

    def __reduce__(self) -> tuple[type, tuple[Any, ...]]:
        self._store()
        self._file.seek(0)
        return StepLog, (self.flat, self._file.read(self._end))
