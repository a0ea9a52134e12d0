"""Runs a strategy against a flow in the real exchange, one step at a time."""

from __future__ import annotations

import itertools
import os
import time
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from decimal import Decimal, localcontext
from typing import Any

from .client import Client
from .errors import BacktestFailed
from .models import Fill, Model
from .paper import PaperProcess
from .rows import Rows
from .values import Number, Time, time_text, to_decimal, to_time

_EPOCH = datetime(1970, 1, 1, tzinfo=timezone.utc)
_PATIENCE_SECONDS = 60
_EXACT_DIGITS = 100


@dataclass(frozen=True, kw_only=True)
class Step(Model):
    """The state after a step. `raw` has what `tally paper` reports, with margins and liquidations."""

    time: datetime
    """The end of a step by time, else the time of the last row."""
    rows: int
    """The rows played so far."""
    profit: Decimal
    """So far, after fees and liquidations. An open position is valued at its mark price, or else the last price."""
    fees: Decimal
    """So far, less rebates."""
    fills: tuple[Fill, ...]
    """Since the previous step, including the immediate fills of your orders."""
    positions: Mapping[str, Decimal]
    """By ticker, negative if short. Every instrument has one."""


@dataclass(frozen=True)
class Result:
    """The result of a backtest. `curve` has every step, and `fills` has no busted ones."""

    profit: Decimal
    fees: Decimal
    currency: str | None
    fills: Rows[Fill]
    curve: Rows[Step]

    @property
    def max_drawdown(self) -> Decimal:
        """The largest drop in profit from an earlier peak, measured at the steps."""
        profits = [Decimal(0), *(step.profit for step in self.curve)]
        return max(high - profit for high, profit in zip(itertools.accumulate(profits, max), profits))


class Backtest:
    """Starts `tally paper` on a flow. The market moves only in `step`, and `client` trades in between.

    The same flow and strategy give the same fills and profit on any machine. Only event numbers differ.
    """

    def __init__(
        self,
        flow: str | os.PathLike[str],
        *,
        cash: Number | Mapping[str, Number] | None = None,
        maker_fee_ppm: int | None = None,
        taker_fee_ppm: int | None = None,
        initial_ppm: int | None = None,
        start: Time | None = None,
        currency: str | None = None,
        options: Sequence[str] = (),
        tally: str | os.PathLike[str] | None = None,
    ) -> None:
        """
        `cash`, the fees and the margin are those of `tally paper`, and `options` are any further ones.
        The rows before `start` are played immediately. `currency` is that of profit and fees, if the flow has several.
        `tally` is the launcher; the default is the variable TALLY, or else `tally` on the PATH.
        """
        amounts = cash.items() if isinstance(cash, Mapping) else [] if cash is None else [("", cash)]
        arguments = [f"--cash={name and name + '='}{to_decimal(amount):f}" for name, amount in amounts]
        stated = {
            "maker-fee-ppm": maker_fee_ppm,
            "taker-fee-ppm": taker_fee_ppm,
            "initial-ppm": initial_ppm,
            "from": None if start is None else time_text(start),
        }
        arguments += [f"--{name}={value}" for name, value in stated.items() if value is not None]
        with ExitStack() as parts:
            self._paper = PaperProcess(tally, [os.path.abspath(flow), *arguments, *options])
            parts.callback(self._paper.close)
            ready = self._paper.await_event("ready")
            self.url: str = ready["url"]
            """The gateway, with the trading page."""
            self.cluster: str = ready["cluster"]
            """The cluster's directory."""
            self._account = next(iter(ready["tokens"]))
            ids = (f"backtest-{number}" for number in itertools.count(1))
            self.client = parts.enter_context(
                Client(self.url, ready["token"], patience=_PATIENCE_SECONDS, new_id=ids.__next__)
            )
            """Trades as the paper account."""
            self._clearing = {asset.ticker: asset.clearing for asset in self.client.assets()}
            self._currency = self._choose(currency)
            self._fills = self.client.watch_fills(after=0)
            self._fills_taken = 0
            self._curve = Rows(Step)
            self._next_time: datetime | None = None
            self._play("0", None if start is None else to_time(start))
            self._parts = parts.pop_all()

    def _choose(self, currency: str | None) -> str | None:
        known = list(dict.fromkeys(terms.currency for terms in self._clearing.values() if terms))
        if currency is not None and currency not in known:
            raise ValueError(f"nothing is traded in {currency}; the flow has {', '.join(known) or 'no currency'}")
        if currency is None and len(known) > 1:
            raise ValueError(f"the flow trades in {', '.join(known)}: choose the currency of the profit")
        return currency or next(iter(known), None)

    @property
    def is_ended(self) -> bool:
        """Whether all rows have been played."""
        return self._next_time is None

    def step(self, rows: int | None = None, *, until: Time | None = None) -> Step:
        """Plays the given number of rows, by default one, or else all rows before a time."""
        if until is None:
            if rows is not None and not 0 <= rows < 10**18:
                raise ValueError(f"expected 0 or more rows, not {rows}")
            return self._play(f"{1 if rows is None else rows:d}", None)
        if rows is not None:
            raise ValueError("pass rows or until, not both")
        if not 1678 <= to_time(until).year <= 2261:
            raise ValueError(f"expected a time from 1678 to 2261, not {until}")
        return self._play(f"until {time_text(until)}", to_time(until))

    def steps(self, *, seconds: float | None = None, rows: int | None = None) -> Iterator[Step]:
        """Steps to the flow's end, by the given seconds of flow time or number of rows.

        Steps by time end at whole multiples of `seconds`, like candles. An interval without rows is skipped.
        """
        interval = timedelta(seconds=seconds or 0)
        if (seconds is None) == (rows is None) or (interval <= timedelta(0) if rows is None else rows <= 0):
            raise ValueError("pass either seconds or rows, above 0")
        while self._next_time is not None:
            if rows is None:
                yield self.step(until=self._next_time - (self._next_time - _EPOCH) % interval + interval)
            else:
                yield self.step(rows)

    def result(self) -> Result:
        """Returns the result so far, with the orders since the last step."""
        earlier = self._curve[-1]
        last = self._play("0", None)
        if not last.fills and (last.profit, last.fees) == (earlier.profit, earlier.fees):
            self._curve.pop()
        return Result(last.profit, last.fees, self._currency, self.client.fills(), Rows(Step, self._curve))

    def _play(self, line: str, end: datetime | None) -> Step:
        state = self._paper.step(line)
        self._next_time = state["next_time"] and to_time(state["next_time"])
        times = [to_time(state["row_time"]), end, self._curve[-1].time if self._curve else None]
        own = {
            key: [row for row in state.get(key, ()) if row["account"] == self._account]
            for key in ("positions", "balances", "margins", "close_outs", "deleveragings")
        }
        if any(row["symbol"] not in self._clearing for row in own["positions"] + own["margins"]):
            # The flow has renamed an instrument.
            self._clearing |= {asset.ticker: asset.clearing for asset in self.client.delisted() + self.client.assets()}
        positions = dict.fromkeys(self._clearing, Decimal(0))
        with localcontext() as context:
            context.prec = _EXACT_DIGITS
            positions.update((row["symbol"], Decimal(row["qty"])) for row in own["positions"])
            step = Step(
                time=max(each for each in times if each is not None),
                rows=state["rows"],
                profit=self._profits(own)[self._currency],
                fees=sum(
                    (Decimal(row["fees"]) for row in own["balances"] if row["asset"] == self._currency), Decimal()
                ),
                fills=self._new_fills(),
                positions=positions,
                raw=own,
            )
        self._curve.append(step)
        return step

    def _profits(self, own: Mapping[str, list[dict[str, Any]]]) -> Mapping[str | None, Decimal]:
        profits: dict[str | None, Decimal] = defaultdict(Decimal)
        for balance in own["balances"]:
            profits[balance["asset"]] += Decimal(balance["change"])
        for margin in own["margins"]:
            if terms := self._clearing[margin["symbol"]]:
                profits[terms.currency] += Decimal(margin["unsettled"])
        for position in own["positions"]:
            terms = self._clearing[position["symbol"]]
            if terms is None:
                profits[self._currency] += Decimal(position["profit"])
            elif terms.base_currency is not None:
                # What was bought counts in the currency that paid for it, and not a second time in its own.
                bought = Decimal(position["qty"])
                profits[terms.currency] += bought * Decimal(position["last_price"]) * terms.multiplier
                profits[terms.base_currency] -= bought
        return profits

    def _new_fills(self) -> tuple[Fill, ...]:
        """`tally paper` has said how many there are, so the wait for them does not depend on the machine."""
        fills: list[Fill] = []
        deadline = time.monotonic() + _PATIENCE_SECONDS
        while self._fills_taken < self._paper.fills[self._account]:
            if time.monotonic() > deadline:
                raise BacktestFailed(f"the gateway has not sent a fill within {_PATIENCE_SECONDS} s")
            taken = [fill for fill in self._fills.poll(1) if not fill.busted]
            self._fills_taken += len(taken)
            fills += taken
        return tuple(fills)

    def close(self) -> None:
        """Stops the exchange."""
        self._parts.close()

    def __enter__(self) -> Backtest:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()
