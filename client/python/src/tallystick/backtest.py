"""Runs a strategy against a flow in the exchange's engine, one step at a time."""

from __future__ import annotations

import itertools
import json
import os
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from datetime import timedelta
from decimal import Decimal

from .client import Client
from .nowait import Nowait, raise_mistake
from .paper import PaperProcess, decode
from .paper_client import PaperClient, PaperNowait
from .progress import Progress
from .result import NO_STEP, Result, result_of
from .steps import Step, StepLog, step_of
from .values import Number, Time, time_ns, time_text, to_decimal, to_time

__all__ = ["Backtest", "Latency", "Result", "Step"]

QUEUE_MODELS = ("cautious", "proportional", "optimistic")

_MICROSECOND = timedelta(microseconds=1)
_LONGEST_LATENCY_NS = 3600 * 10**9
_MOST_STEP = 10**18


@dataclass(frozen=True, kw_only=True)
class Latency:
    """Constant delays, in seconds."""

    feed: Number | timedelta = 0
    """From the exchange to the strategy, for books, trades and prices."""
    entry: Number | timedelta = 0
    """From the strategy to the exchange."""
    response: Number | timedelta = 0
    """From the exchange to the strategy, for answers, own orders, fills and positions."""

    def __post_init__(self) -> None:
        self._option()

    def _option(self) -> str:
        delays = []
        for name in ("feed", "entry", "response"):
            value = getattr(self, name)
            delay = (
                to_decimal(value / _MICROSECOND) * 1000 if isinstance(value, timedelta) else to_decimal(value) * 10**9
            )
            if not 0 <= delay <= _LONGEST_LATENCY_NS:
                rule = "must not be negative" if delay < 0 else "is in seconds, and must be at most one hour"
                raise ValueError(f"the {name} latency {rule}: {value}")
            delays.append(str(round(delay)))
        return f"--latency-ns={','.join(delays)}"


class Backtest:
    """Plays a flow in the exchange's engine. The market moves in `step`, and `client` and `nowait` trade in between.

    The same flow and strategy give the same fills and profit on any machine.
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
        multiplier: Number | Mapping[str, Number] | None = None,
        fee_per_contract: Number | Mapping[str, Number] | None = None,
        latency: Latency | str | os.PathLike[str] | None = None,
        end_as_recorded: bool = False,
        queue_model: str | None = None,
        progress: bool = True,
        options: Sequence[str] = (),
        tally: str | os.PathLike[str] | None = None,
    ) -> None:
        """
        `cash`, the fees in ppm and the margin are those of `tally paper`, and `options` are any further ones.
        The rows before `start` are played immediately. `currency` is that of profit and fees.
        `multiplier` and `fee_per_contract` are one number, or numbers by ticker. `latency` may name a file.
        With `end_as_recorded`, recorded orders shrink and end when they really did, even if you took their fills.
        On price levels, `queue_model` is "cautious" (the default), "proportional" or "optimistic".
        `tally` is the launcher; the default is the variable TALLY, or else `tally` on the PATH.
        """
        if queue_model not in (None, *QUEUE_MODELS):
            raise ValueError(f"{flow}: unknown queue model {queue_model!r}; expected one of {', '.join(QUEUE_MODELS)}")
        stated = {
            "queue-model": queue_model,
            "maker-fee-ppm": maker_fee_ppm,
            "taker-fee-ppm": taker_fee_ppm,
            "initial-ppm": initial_ppm,
            "currency": currency,
            "from": None if start is None else time_text(start),
        }
        arguments = [
            os.path.abspath(flow),
            *(f"--{name}={value}" for name, value in stated.items() if value is not None),
            *_amounts("cash", cash),
            *_amounts("multiplier", multiplier),
            *_amounts("fee-per-contract", fee_per_contract),
            *_latency(latency),
            *(["--end-as-recorded"] if end_as_recorded else []),
            *options,
        ]
        with ExitStack() as parts:
            self._progress = Progress(progress)
            parts.callback(self._progress.clear)
            self._paper = paper = PaperProcess(tally, arguments, self._progress.show)
            parts.callback(paper.close)
            market = json.loads(paper.round_trip("HELLO")[0])
            if market["cluster"]:
                paper.server()
            self._currency = _choose(currency, market["currencies"])
            self._queue_model: str | None = market.get("queue_model")
            new_id = map("backtest-{}".format, itertools.count(1)).__next__
            self.client: Client = parts.enter_context(PaperClient(paper, new_id))
            """Trades as the paper account. With latency, the market moves while a command waits for its answer."""
            self.nowait: Nowait = PaperNowait(paper, new_id)
            """Trades without waiting, so that a step is one round trip to the engine."""
            self._log = StepLog(dict.fromkeys(market["tickers"], Decimal(0)))
            self._taken_news = 0
            self._is_ended = False
            self._play("rows", 0)
            self._parts = parts.pop_all()

    @property
    def url(self) -> str:
        """A gateway with the trading page. Asking for it moves the backtest to a cluster, which is far slower."""
        return self._paper.server()["url"]

    @property
    def cluster(self) -> str:
        """The directory of that cluster."""
        return self._paper.server()["cluster"]

    @property
    def is_ended(self) -> bool:
        """Whether all rows have been played."""
        return self._is_ended

    @property
    def warnings(self) -> tuple[str, ...]:
        """The warnings so far, such as of ignored columns and rejected rows."""
        return tuple(self._paper.warnings)

    def step(self, rows: int | None = None, *, until: Time | None = None) -> Step:
        """Plays the given number of rows, by default one, or else all rows before a time."""
        if until is None:
            if rows is not None and not 0 <= rows < _MOST_STEP:
                raise ValueError(f"expected 0 or more rows, not {rows}")
            return self._play("rows", 1 if rows is None else rows)
        if rows is not None:
            raise ValueError("pass rows or until, not both")
        if not 1678 <= to_time(until).year <= 2261:
            raise ValueError(f"expected a time from 1678 to 2261, not {until}")
        return self._play("until", time_ns(until))

    def steps(self, *, seconds: float | None = None, rows: int | None = None) -> Iterator[Step]:
        """Steps to the flow's end, by the given seconds of flow time or number of rows.

        Steps by time end at whole multiples of `seconds`, like candles. An interval is skipped if no row is played in
        it, and none reaches the strategy.
        """
        interval_ns = min(timedelta(seconds=seconds or 0) // _MICROSECOND * 1000, _MOST_STEP)
        if (seconds is None) == (rows is None) or (interval_ns if rows is None else rows) <= 0:
            raise ValueError("pass either seconds or rows, above 0")
        while not self._is_ended:
            yield self._play("every", interval_ns) if rows is None else self.step(rows)

    def result(self) -> Result:
        """Returns the result so far, with the orders since the last step."""
        self._play("result", 0)
        self._progress.clear()
        return result_of(self._last, self._line, self._currency, self._queue_model, self._log, self.warnings)

    def _play(self, kind: str, value: int) -> Step:
        line = self._paper.command("STEP", f"STEP\t{kind}\t{value:d}\t{self._taken_news}")
        head = decode(line)[0]
        step = step_of(head, line, self._log.flat)
        news, self._is_ended = head[-2:]
        if kind == "result" and not news and (step.profit, step.fees) == (self._last.profit, self._last.fees):
            line += NO_STEP
        self._log.add(line)
        self._taken_news += len(news)
        self._last: Step = step
        self._line = line
        if self._is_ended:
            self._progress.clear()
        raise_mistake(step.rejections)
        return step

    def close(self) -> None:
        """Stops the exchange."""
        self._parts.close()

    def __enter__(self) -> Backtest:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


def _amounts(option: str, stated: Number | Mapping[str, Number] | None) -> list[str]:
    amounts = stated.items() if isinstance(stated, Mapping) else [] if stated is None else [("", stated)]
    return [f"--{option}={name and name + '='}{to_decimal(amount):f}" for name, amount in amounts]


def _latency(stated: object) -> list[str]:
    if isinstance(stated, Latency):
        return [stated._option()]
    if isinstance(stated, (str, os.PathLike)):
        return [f"--latency-file={os.path.abspath(stated)}"]
    if stated:
        raise TypeError(f"latency takes Latency(feed=..., entry=..., response=...) or a file, not {stated!r}")
    return []


def _choose(currency: str | None, known: list[str]) -> str | None:
    if currency is not None and currency not in known:
        raise ValueError(f"nothing is traded in {currency}; the flow has {', '.join(known) or 'no currency'}")
    if currency is None and len(known) > 1:
        raise ValueError(f"the flow trades in {', '.join(known)}: choose the currency of the profit with currency=")
    return currency or next(iter(known), None)
