"""Runs the strategy of a backtest at a real exchange."""

from __future__ import annotations

import functools
import itertools
import math
import re
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from datetime import datetime, timezone
from decimal import Decimal
from typing import Any

from .client import Client
from .errors import EventsMissing, OutcomeUnknown, Refused, Unavailable
from .exit_timer import ExitTimer
from .live_profit import LiveProfit
from .models import Fill, MarginEvent, MmpTrigger
from .nowait import Command, Nowait, raise_mistake, rejection, rejections_of
from .own_events import OwnEvents
from .restart import RestartPoint, find_start
from .steps import Step

_MOST_IN_BATCH = 50
_UNKNOWN_STATUSES = (500, 504)
_NOT_SENT = {"code": "UNAVAILABLE", "message": "the command was not sent, and never will be"}
_TRADING_PATH = re.compile(r"/orders/(makeOrder|replaceOrder|massQuote|batch)|/positions/close")


class _QueuingClient(Client):
    """Sends the commands of `nowait` ahead of any other. Guards orders after a restart, and after a hang."""

    def __init__(self, url: str | Sequence[str] | None, token: str | None, **options: Any) -> None:
        super().__init__(url, token, **options)
        self.queued: list[Command] = []
        self.rejections: list[Refused] = []
        self.may_trade = True
        self.timer: ExitTimer | None = None

    def queue(self, command: Command) -> None:
        self._check_may_trade(command.path)
        self.queued.append(command)

    def _check_may_trade(self, path: str) -> None:
        if not self.may_trade and _TRADING_PATH.search(path):
            raise RuntimeError("after a restart, take the first step before trading: it has the fills that you missed")

    def _cover(self, *paths: str) -> None:
        if self.timer and any(map(_TRADING_PATH.search, paths)):
            self.timer.cover_order()

    def post(self, path: str, *, request_id: str | None = None, **fields: Any) -> Any:
        self._check_may_trade(path)
        self.flush()
        self._cover(path)
        return super().post(path, request_id=request_id, **fields)

    def flush(self) -> None:
        """Sends the queued commands. If that raises, those that were not sent become rejections, and are never sent."""
        unsent, self.queued[:] = self.queued[:], []
        doubts: list[OutcomeUnknown] = []
        try:
            self._cover(*(command.path for command in unsent))
            while unsent:
                some = list(itertools.takewhile(lambda each: each.in_batch, unsent[:_MOST_IN_BATCH])) or unsent[:1]
                del unsent[: len(some)]
                doubts += self._send_together(some)
        finally:
            self.rejections += (rejection(503, _NOT_SENT, each.path, each.body) for each in unsent)
        if doubts:
            raise doubts[0]

    def _send_together(self, commands: list[Command]) -> list[OutcomeUnknown]:
        """Notes the rejections, and returns an error for each entry of a batch whose outcome is unknown."""
        entries = [command.in_batch | command.body for command in commands if command.in_batch]
        try:
            results = self._batch(entries) if entries else [super().post(commands[0].path, **commands[0].body)]
        except Refused as refusal:
            results = [{"status": refusal.status, "error": refusal.details}] * len(commands)
        except Unavailable:
            self.rejections += (rejection(503, _NOT_SENT, each.path, each.body) for each in commands)
            raise
        doubts = []
        for command, result in zip(commands, results):
            if result.get("status") in _UNKNOWN_STATUSES:
                reason = f"{command.path}: {result['error']['message']}"
                doubts.append(OutcomeUnknown(reason, command.body.get("clientOrderID") or result["requestID"]))
            else:
                self.rejections += rejections_of(result, command.path, command.body)
        return doubts

    def _batch(self, entries: list[dict[str, Any]]) -> list[dict[str, Any]]:
        """Each entry has an id of its own, by which the caller can repeat it alone."""
        named = [each if "clientOrderID" in each else each | {"requestID": self._new_id()} for each in entries]
        results = super().post("/orders/batch", requests=named)["results"]
        return [result | {"requestID": entry.get("requestID")} for entry, result in zip(named, results)]


class Live:
    """Has the `client`, `nowait` and `steps` of a `Backtest`, at a real exchange and by your machine's clock.

    The profit of a step counts fills, fees, margin events, funding and debts since the start, or the restart point.
    """

    def __init__(
        self,
        url: str | Sequence[str] | None = None,
        token: str | None = None,
        *,
        duration: float = math.inf,
        currency: str | None = None,
        shard: int | None = None,
        restart_from: str | None = None,
        allow_missing: bool = False,
        cancel_on_exit: int | None = None,
        **options: Any,
    ) -> None:
        """
        `url`, `token` and `options` are those of `Client`. The steps end after `duration` seconds.
        `currency` is that of profit and fees, by default that of the first fill. Fills come from one `shard`.

        `restart_from` is the `restart_point` of an earlier run. The first step then has all that happened since, and
        an order before that step raises RuntimeError. Raises ValueError if the text is no point, RestartError if the
        point does not fit, and EventsMissing if the gateway lacks some events, unless you pass `allow_missing`.

        With `cancel_on_exit`, all orders of the participant on this shard end at the start, at `close`, and at most
        that many seconds after the steps stop. Orders with `keep_on_disconnect` stay.
        """
        stored = None if restart_from is None else RestartPoint.parse(restart_from)
        with ExitStack() as parts:
            self._client = _QueuingClient(url, token, **options)
            self.client = parts.enter_context(self._client)
            self.nowait = Nowait(self._client.queue, self._client._new_id)
            # The switch must not send the commands of `nowait`.
            set_switch = functools.partial(Client.post, self._client, "/orders/cancelAfter", shard=shard)
            self._timer = None if cancel_on_exit is None else ExitTimer(cancel_on_exit, set_switch)
            start, newest = find_start(self.client, shard, stored)
            if self._timer:
                self._timer.start()
                parts.callback(self._timer.close)
            if stored:
                # The predecessor's orders may have traded until just now.
                newest = self.client._newest_event(shard=shard)
            self._earned = LiveProfit(self.client, currency, shard, min(start.fills_seq, start.margin_seq), newest)
            self._earned.allows_missing = allow_missing
            self._events = OwnEvents(self.client, shard, start, self._earned.add)
            parts.callback(self._events.close)
            self.missing = self._events.catch_up(newest)
            """What the first step may lack. Empty without `allow_missing`."""
            if self.missing and not allow_missing:
                raise EventsMissing(self.missing)
            self._client.may_trade = stored is None
            self._client.timer = self._timer
            self._parts = parts.pop_all()
        self._end = time.monotonic() + duration

    @property
    def restart_point(self) -> str:
        """One line that matches exactly the steps returned so far. Store it with your state, for `restart_from`."""
        return str(self._events.point)

    @property
    def is_ended(self) -> bool:
        return time.monotonic() >= self._end

    def steps(self, *, seconds: float) -> Iterator[Step]:
        """Steps at whole multiples of `seconds`. It skips those that pass while the strategy is busy."""
        if not seconds > 0:
            raise ValueError("pass seconds above 0")
        sleep = self._timer.sleep if self._timer else time.sleep
        while not self.is_ended:
            self._client.flush()
            sleep(max(0, min(seconds - time.time() % seconds, self._end - time.monotonic())))
            yield self.step()

    def step(self) -> Step:
        """Sends the commands of `nowait`, and returns the state now. If this raises, the next step has the fills."""
        self._client.flush()
        positions = self.client.positions()
        self._events.collect()
        self._earned.update(positions, self._events.seq)
        held = {asset.ticker: Decimal(0) for asset in self._earned.assets.values()}
        for position in positions:
            held[position.ticker] = held.get(position.ticker, 0) + position.qty
        if self._timer:
            self._timer.renew()
        rejections, self._client.rejections = tuple(self._client.rejections), []
        raise_mistake(rejections)
        events = self._events.take()
        self._client.may_trade = True
        return Step(
            time=datetime.now(timezone.utc),
            rows=0,
            profit=self._earned.profit,
            fees=self._earned.fees,
            fills=tuple(each for each in events if isinstance(each, Fill) and not each.busted),
            positions=held,
            rejections=rejections,
            mmp_triggers=tuple(each for each in events if isinstance(each, MmpTrigger)),
            busts=tuple(each for each in events if isinstance(each, Fill) and each.busted),
            margin_events=tuple(each for each in events if isinstance(each, MarginEvent)),
        )

    def close(self) -> None:
        """Sends the commands of `nowait`, and closes the connections. Without `cancel_on_exit`, orders stay."""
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
