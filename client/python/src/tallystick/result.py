"""The result of a backtest."""

from __future__ import annotations

import itertools
import json
import os
from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from typing import TYPE_CHECKING, Any

from .models import Fill
from .paper import decode
from .rows import Rows
from .sharpe import Sharpe, period_of, sharpe_so_far
from .steps import Step, StepLog, step_of

if TYPE_CHECKING:
    import pandas
    from matplotlib.figure import Figure

NO_STEP = "\t"
"""Ends a line that only brings statistics up to date, and is not in the curve."""

_HORIZONS = (1, 10, 60)


@dataclass(frozen=True)
class Drift:
    """How far the strategy moved a book: the best prices of the recorded orders, against those of the recording."""

    steps: int
    differing: int
    """The steps at which the best bid or ask differed."""
    max_distance: Decimal
    """As a price. A side that only one of the books has differs without a distance."""
    mean_distance: Decimal
    """Over all steps."""


@dataclass(frozen=True)
class Result:
    """The result of a backtest. `curve` has every step, and `fills` has no busted ones. Both are read on first use."""

    profit: Decimal
    fees: Decimal
    currency: str | None
    fills: Rows[Fill] = field(repr=False)
    curve: Rows[Step] = field(repr=False)
    orders: int = 0
    """How many the exchange accepted."""
    filled_orders: int = 0
    """How many of them had a fill."""
    drift: Mapping[str, Drift] = field(default_factory=dict)
    """By ticker, for each instrument in which the strategy had an order."""
    turnover: Decimal = Decimal(0)
    """The value of all purchases and sales."""
    funding: Decimal = Decimal(0)
    """What was received, less what was paid. It is part of the profit."""
    queue_model: str | None = None
    """What estimated the places in the queues of price levels. None for single orders, where they are exact."""
    warnings: tuple[str, ...] = field(default=(), compare=False)
    """The backtest's warnings. They name files, so equal results may differ in them."""

    if not TYPE_CHECKING:

        def __getattr__(self, name):
            if name not in ("fills", "curve"):
                raise AttributeError(f"a result has no attribute {name!r}")
            return self.__dict__.setdefault(name, self._fills() if name == "fills" else Rows(Step, self._steps()))

    def _lines(self) -> Iterator[str]:
        return itertools.islice(self.__dict__["_log"], self.__dict__["_count"])

    def _steps(self) -> Iterator[Step]:
        if "curve" in self.__dict__:
            return iter(self.curve)
        flat = self.__dict__["_log"].flat
        return (step_of(decode(line)[0], line, flat) for line in self._lines() if not line.endswith(NO_STEP))

    def _fills(self) -> Rows[Fill]:
        news = (each for line in self._lines() if "tradeID" in line for each in decode(line)[0][5])
        # A bust replaces its fill.
        fills = {(each["tradeID"], each["side"]): each for each in news if "tradeID" in each}
        return Rows(Fill, (Fill.from_json(each) for each in fills.values() if "busted" not in each))

    @property
    def max_drawdown(self) -> Decimal:
        """The largest drop in profit from an earlier peak, measured at the steps."""
        peak = largest = Decimal(0)
        for step in self._steps():
            peak = max(peak, step.profit)
            largest = max(largest, peak - step.profit)
        return largest

    @property
    def fill_rate(self) -> float:
        """The share of accepted orders that had a fill; 0 without orders."""
        return self.filled_orders / max(1, self.orders)

    def sharpe(self, seconds: float | None = None) -> Sharpe:
        """Returns the Sharpe ratio of periods of this length.

        The default is the longest of a day, an hour, a minute and a second of which the backtest has 30.
        """
        return deque(self._sharpes(seconds), 1)[0]

    def _sharpes(self, seconds: float | None) -> Iterator[Sharpe]:
        duration = deque(self._steps(), 1)[0].time - next(self._steps()).time
        yield from sharpe_so_far(self._steps(), period_of(seconds, duration))

    def summary(self) -> dict[str, Any]:
        """Returns the main figures by name."""
        names = "queue_model", "profit", "fees", "funding", "turnover", "max_drawdown", "orders", "fill_rate"
        sharpe = self.sharpe()
        return {name: getattr(self, name) for name in names} | {
            "fills": len(self.fills),
            "sharpe": sharpe.ratio,
            "sharpe_period_s": round(sharpe.period.total_seconds()),
        }

    def markouts(self, seconds: Sequence[float] = _HORIZONS) -> pandas.DataFrame:
        """Returns the fills, each with how far the recorded mid price was in its favour so many seconds later.

        A mark-out is a price, before fees. It is NaN after the last step, in an auction, and while a side is empty.
        """
        from .report import Report

        return Report(self._lines(), self.fills, seconds).markouts

    def report(self, seconds: Sequence[float] = _HORIZONS, sharpe_seconds: float | None = None) -> pandas.DataFrame:
        """Returns a row for each step: profit, fees, drawdown, fill rate, position, drift and mean mark-outs so far.

        With several instruments, the last three have a column for each, such as position_ABC. Turnover, funding and the
        Sharpe ratio so far follow.
        """
        from .report import Report

        return Report(self._lines(), self.fills, seconds).table(self._sharpes(sharpe_seconds))

    def plot(self, file: str | os.PathLike[str] | None = None, seconds: Sequence[float] = _HORIZONS) -> Figure:
        """Draws the report. Without a file to save it in, pyplot or the notebook shows it."""
        from .report import Captions, Report

        captions = Captions(self.currency, self.queue_model, self.sharpe(), self.turnover)
        return Report(self._lines(), self.fills, seconds).plot(file, captions)


def result_of(
    last: Step, line: str, currency: str | None, queue_model: str | None, log: StepLog, warnings: tuple[str, ...]
) -> Result:
    orders, filled_orders, *_, drifts = json.loads(line.split("\t")[2])
    fields: dict[str, Any] = {
        "profit": last.profit,
        "fees": last.fees,
        "currency": currency,
        "turnover": Decimal(last.raw["turnover"]),
        "funding": Decimal(last.raw["funding"]),
        "queue_model": queue_model,
        "warnings": warnings,
        "orders": orders,
        "filled_orders": filled_orders,
        "drift": {ticker: Drift(*each[:2], *map(Decimal, each[2:4])) for ticker, each in drifts.items()},
    }
    result = object.__new__(Result)
    result.__dict__.update(fields, _log=log, _count=log.count)
    return result
