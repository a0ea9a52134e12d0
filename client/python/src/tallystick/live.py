"""Runs the strategy of a backtest at a real exchange."""

from __future__ import annotations

import itertools
import math
import time
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from datetime import datetime, timezone
from decimal import Decimal
from typing import Any

from .client import Client
from .errors import Refused
from .models import Asset, Fill, MarginEvent
from .nowait import Command, Nowait, raise_mistake, rejection
from .steps import Step

_MOST_IN_BATCH = 50


class _QueuingClient(Client):
    """Sends the commands of `nowait` ahead of any other."""

    def __init__(self, url: str | Sequence[str] | None, token: str | None, **options: Any) -> None:
        super().__init__(url, token, **options)
        self.queued: list[Command] = []
        self.rejections: list[Refused] = []

    def post(self, path: str, *, request_id: str | None = None, **fields: Any) -> Any:
        self.flush()
        return super().post(path, request_id=request_id, **fields)

    def flush(self) -> None:
        commands, self.queued[:] = self.queued[:], []
        for is_alone, run in itertools.groupby(commands, lambda command: command.in_batch is None):
            while some := list(itertools.islice(run, 1 if is_alone else _MOST_IN_BATCH)):
                self.rejections += [
                    rejection(result["status"], result["error"], command.path, command.body)
                    for command, result in zip(some, self._results(some))
                    if "error" in result
                ]

    def _results(self, commands: list[Command]) -> list[dict[str, Any]]:
        entries = [command.in_batch | command.body for command in commands if command.in_batch]
        try:
            if entries:
                return list(super().post("/orders/batch", requests=entries)["results"])
            return [super().post(commands[0].path, **commands[0].body)]
        except Refused as refusal:
            return [{"status": refusal.status, "error": refusal.details}] * len(commands)


class Live:
    """Has the `client`, `nowait` and `steps` of a `Backtest`, at a real exchange and by your machine's clock.

    The profit and fees of a step count the fills and liquidations since the start, without funding.
    """

    def __init__(
        self,
        url: str | Sequence[str] | None = None,
        token: str | None = None,
        *,
        duration: float = math.inf,
        currency: str | None = None,
        shard: int | None = None,
        **options: Any,
    ) -> None:
        """
        `url`, `token` and `options` are those of `Client`. The steps end after `duration` seconds.
        `currency` is that of profit and fees, by default that of the first fill. Fills come from one `shard`.
        """
        with ExitStack() as parts:
            self._client = _QueuingClient(url, token, **options)
            self.client = parts.enter_context(self._client)
            self.nowait = Nowait(self._client.queued.append, self._client._new_id)
            self._fills = parts.enter_context(self.client.watch_fills(shard=shard))
            self._margin_events = parts.enter_context(self.client.watch_margin_events(shard=shard))
            self._parts = parts.pop_all()
        self._end = time.monotonic() + duration
        self._currency = currency
        self._assets: dict[int, Asset] = {}
        self._bought: dict[int, Decimal] = defaultdict(Decimal)
        self._cash = self._fees = Decimal(0)

    @property
    def is_ended(self) -> bool:
        return time.monotonic() >= self._end

    def steps(self, *, seconds: float) -> Iterator[Step]:
        """Steps at whole multiples of `seconds`. It skips those that pass while the strategy is busy."""
        if not seconds > 0:
            raise ValueError("pass seconds above 0")
        while not self.is_ended:
            self._client.flush()
            time.sleep(max(0, min(seconds - time.time() % seconds, self._end - time.monotonic())))
            yield self.step()

    def step(self) -> Step:
        """Sends the commands of `nowait`, and returns the state now."""
        self._client.flush()
        positions = self.client.positions()
        fills = [fill for some in iter(self._fills.poll, []) for fill in some]
        events = [event for some in iter(self._margin_events.poll, []) for event in some]
        self._assets |= {asset.asset_id: asset for asset in self.client.assets()}
        for fill in fills:
            self._book(fill, -fill.fee if fill.busted else fill.fee, Decimal(0))
        for event in events:
            self._book(event, Decimal(0), event.charge or Decimal(0))
        held = {asset.ticker: Decimal(0) for asset in self._assets.values()}
        for position in positions:
            held[position.ticker] = held.get(position.ticker, 0) + position.qty
        rejections, self._client.rejections = tuple(self._client.rejections), []
        raise_mistake(rejections)
        return Step(
            time=datetime.now(timezone.utc),
            rows=0,
            profit=self._cash + sum(_value(self._assets[key], qty) for key, qty in self._bought.items()),
            fees=self._fees,
            fills=tuple(fill for fill in fills if not fill.busted),
            positions=held,
            rejections=rejections,
        )

    def _book(self, change: Fill | MarginEvent, fee: Decimal, charge: Decimal) -> None:
        asset = self._assets[change.raw["assetID"]]
        if asset.clearing:
            self._currency = self._currency or asset.clearing.currency
        if not asset.clearing or asset.clearing.currency == self._currency:
            self._bought[asset.asset_id] += change.signed_qty
            self._cash -= _value(asset, change.signed_qty, change.price) + fee + charge
            self._fees += fee

    def close(self) -> None:
        """Sends the commands of `nowait`, and closes the connections. Orders stay in the market."""
        with self._parts:
            self._client.flush()
            raise_mistake(tuple(self._client.rejections))

    def __enter__(self) -> Live:
        return self

    def __exit__(self, failure: object, *_: object) -> None:
        if failure:
            # Of a step that failed halfway, only the cancels are safe.
            self._client.queued[:] = [each for each in self._client.queued if each.path.startswith("/orders/cancel")]
        self.close()


def _value(asset: Asset, qty: Decimal, price: Decimal | None = None) -> Decimal:
    known = next((each for each in (price, asset.mark, asset.last) if each is not None), 0)
    return qty * known * (asset.clearing.multiplier if asset.clearing else 1)
