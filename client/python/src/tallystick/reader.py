"""The requests that change nothing: market data, own state, history and streams."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from typing import Any
from urllib.parse import quote

import httpx

from .errors import EventsMissing, Gap, HistoryLost, Refused, Unavailable
from .gateways import Gateways
from .live_book import LiveBook
from .models import (
    Asset,
    Balance,
    Book,
    Candle,
    Fill,
    Level,
    M,
    MarginEvent,
    Mark,
    Mmp,
    Order,
    Position,
    StatementEntry,
    Trade,
)
from .rows import Rows
from .streams import Items, Stream
from .subscription import Subscription
from .values import Time, time_text, to_json, to_time

_PAGE_ROWS = 1000
_MISSING_HEADER = "Tally-Missing-Shards"


def segment(name: str | int) -> str:
    """Makes a name one part of a path, whatever characters it has."""
    return "%2E" * len(str(name)) if name in (".", "..") else quote(str(name), safe="")


def order_name(order_id: str | int | None, client_order_id: str | None) -> str:
    """Returns the part of a path that names an order."""
    if order_id is not None and client_order_id is None:
        return segment(order_id)
    if client_order_id is not None and order_id is None:
        return f"by-client-id/{segment(client_order_id)}"
    raise ValueError("name the order either by its id or by client_order_id")


class Reader:
    """The reading half of `Client`.

    A history query returns all rows from `start` up to but excluding `end`, or only the `last` n of them.

    A list is complete, or the call raises: Unavailable while a shard is unavailable, and HistoryLost if the gateway
    does not keep the rows. With `partial=True` you get the other rows, and the list says what it lacks.
    """

    def __init__(self, gateways: Gateways) -> None:
        self._gateways = gateways

    def get(self, path: str, **query: Any) -> Any:
        """Returns the JSON of any route under /api/v1. Parameters may be in snake case, like order_id."""
        return self._read(path, query).json()

    def _read(self, path: str, query: Mapping[str, Any]) -> httpx.Response:
        answer = self._gateways.send("GET", path, to_json({**query, "partial": query.get("partial") or None}))
        if _MISSING_HEADER in answer.headers and not query.get("partial") and path != "/health":
            raise Unavailable(f"{path} lacks the shards {answer.headers[_MISSING_HEADER]}: partial=True gives the rest")
        return answer

    def _list(self, kind: type[M], path: str, field: str | None = None, **query: Any) -> Rows[M]:
        """Returns all pages of a list of the present. Without `field`, a page is an array."""
        rows = Rows(kind)
        while True:
            answer = self._read(path, query)
            page = answer.json()
            rows += map(kind.from_json, page[field] if field else page)
            rows.missing_shards.update(int(each) for each in answer.headers.get(_MISSING_HEADER, "").split(",") if each)
            query["after"] = page.get("next") if field else answer.headers.get("Tally-Next")
            if query["after"] is None:
                return rows

    def assets(self, *, partial: bool = False) -> Rows[Asset]:
        return self._list(Asset, "/assets/all", partial=partial)

    def asset(self, ticker: str) -> Asset:
        return Asset.from_json(self.get(f"/assets/{segment(ticker)}"))

    def delisted(self, ticker: str | None = None, *, partial: bool = False) -> Rows[Asset]:
        """The delisted instruments. History queries name one by its `asset_id`, as in instrument:7."""
        return self._past(Asset, "/assets/delisted", "assets", None, None, None, ticker=ticker, partial=partial)

    def book(self, ticker: str, depth: int = 10) -> Book:
        """Returns the best levels now."""
        book = self.get(f"/assets/{segment(ticker)}/data/LOBSnapshot", depth=depth)
        bids, asks = (
            tuple(Level(Decimal(level["price"]), Decimal(level["volume"]), level["orders"]) for level in book[side])
            for side in ("bids", "asks")
        )
        return Book(book["ticker"], book["seq"], bids, asks)

    def order(
        self, order_id: str | int | None = None, *, client_order_id: str | None = None, partial: bool = False
    ) -> Order:
        """Returns an open or ended order with all its fills. Raises Refused with UNKNOWN_ORDER if there is none.

        With `partial`, the order may lack fills, which `missing_fills` counts.
        """
        order = Order.from_json(self.get(f"/orders/{order_name(order_id, client_order_id)}"))
        if order.missing_fills and not partial:
            lack = f"{order.missing_fills} fills of order {order.order_id}: partial=True gives it without them"
            if order.raw.get("historyBehind"):
                raise Unavailable(f"until its history has caught up, the gateway lacks {lack}")
            raise HistoryLost(f"the gateway cannot list {lack}")
        return order

    def open_orders(
        self, ticker: str | None = None, *, account: str | int | None = None, partial: bool = False
    ) -> Rows[Order]:
        path = "/orders/open" if ticker is None else f"/assets/{segment(ticker)}/orders/open"
        return self._list(Order, path, account=account, after=0, partial=partial)

    def balances(self, *, account: str | int | None = None, partial: bool = False) -> Rows[Balance]:
        return self._list(Balance, "/balances", "balances", account=account, partial=partial)

    def positions(self, *, account: str | int | None = None, partial: bool = False) -> Rows[Position]:
        return self._list(Position, "/positions", "positions", account=account, partial=partial)

    def candles(
        self,
        ticker: str,
        interval: str = "1m",
        *,
        start: Time | None = None,
        end: Time | None = None,
        last: int | None = None,
        partial: bool = False,
    ) -> Rows[Candle]:
        """`interval` is 1m, 5m, 15m, 30m, 1h, 4h, 1d, 1w or 1M. An interval without trades has no candle."""
        path = f"/assets/{segment(ticker)}/data/priceHistory"
        return self._past(Candle, path, "candles", start, end, last, partial=partial, timescale=interval)

    def trades(
        self,
        ticker: str,
        *,
        start: Time | None = None,
        end: Time | None = None,
        last: int | None = None,
        partial: bool = False,
    ) -> Rows[Trade]:
        return self._past(Trade, f"/assets/{segment(ticker)}/data/trades", "trades", start, end, last, partial=partial)

    def marks(
        self,
        ticker: str,
        *,
        start: Time | None = None,
        end: Time | None = None,
        last: int | None = None,
        partial: bool = False,
    ) -> Rows[Mark]:
        """The mark prices of a derivative. Those with funding have a `rate`."""
        return self._past(Mark, f"/assets/{segment(ticker)}/data/marks", "marks", start, end, last, partial=partial)

    def fills(
        self,
        ticker: str | None = None,
        *,
        account: str | int | None = None,
        start: Time | None = None,
        end: Time | None = None,
        last: int | None = None,
        partial: bool = False,
    ) -> Rows[Fill]:
        return self._past(Fill, "/fills", "fills", start, end, last, partial=partial, asset=ticker, account=account)

    def ended_orders(
        self,
        ticker: str | None = None,
        *,
        account: str | int | None = None,
        start: Time | None = None,
        end: Time | None = None,
        last: int | None = None,
        partial: bool = False,
    ) -> Rows[Order]:
        return self._past(
            Order, "/orders/ended", "orders", start, end, last, partial=partial, asset=ticker, account=account
        )

    def statement(
        self,
        currency: str | None = None,
        *,
        account: str | int | None = None,
        holds: bool = True,
        start: Time | None = None,
        end: Time | None = None,
        last: int | None = None,
        partial: bool = False,
    ) -> Rows[StatementEntry]:
        """Each change of an account's cash."""
        query = {"currency": currency, "account": account, "holds": holds}
        return self._past(StatementEntry, "/statement", "entries", start, end, last, partial=partial, **query)

    def margin_events(
        self,
        ticker: str | None = None,
        *,
        account: str | int | None = None,
        start: Time | None = None,
        end: Time | None = None,
        last: int | None = None,
        partial: bool = False,
    ) -> Rows[MarginEvent]:
        """Liquidations, deleveraging, expiries, margin calls, haircuts and unpaid losses of your accounts."""
        return self._past(
            MarginEvent, "/margin/events", "events", start, end, last, partial=partial, asset=ticker, account=account
        )

    def _past(
        self,
        kind: type[M],
        path: str,
        field: str,
        start: Time | None,
        end: Time | None,
        last: int | None,
        **query: Any,
    ) -> Rows[M]:
        """Pages backwards, so that the list ends where the market was at the call."""
        if last is not None and last < 1:
            raise ValueError(f"last must be 1 or more, not {last}")
        query |= {name: time_text(time) for name, time in (("from", start), ("until", end)) if time is not None}
        newest_first: Items = []
        rows = Rows(kind)
        page: Mapping[str, Any] = {}
        while len(newest_first) != last and (not page or "next" in page):
            wanted = _PAGE_ROWS if last is None else min(_PAGE_ROWS, last - len(newest_first))
            try:
                page = self.get(path, **query, limit=wanted, before=page.get("next"))
            except Refused as refusal:
                if refusal.code != "HISTORY_NOT_KEPT" or not (page or query["partial"]):
                    raise
                page = {field: [], "keptFrom": refusal.details["keptFrom"]}
            newest_first += reversed(page[field] if last is None else page[field][len(newest_first) - last :])
            rows.missing_shards.update(page.get("missingShards", ()))
        rows += map(kind.from_json, reversed(newest_first))
        if "keptFrom" in page:
            rows.kept_from = to_time(page["keptFrom"]["time"])
            if len(rows) == last and rows[0].shard is not None and "time" in rows[0].raw:
                # One shard's older rows may have taken the place of those that another has lost.
                start = rows[0].raw["time"]
            elif len(rows) == last:
                return rows
            if not query["partial"] and (start is None or to_time(start) < rows.kept_from):
                lack = f"the gateway keeps no {field} from before {rows.kept_from}"
                raise HistoryLost(f"{lack}: pass a later start, or partial=True for the rest")
        return rows

    def _forward(self, path: str, field: str, **query: Any) -> tuple[Items, int]:
        """Returns the rows of all pages, and the last event asked for that the gateway no longer keeps, or 0."""
        rows: Items = []
        lost_seq = 0
        while True:
            try:
                page = self.get(path, **query)
            except Refused as refusal:
                if refusal.code != "HISTORY_NOT_KEPT":
                    raise
                page = {field: [], "keptFrom": refusal.details["keptFrom"]}
            rows += page[field]
            if "keptFrom" in page and page["keptFrom"]["seq"] > query.get("after", 0) + 1:
                lost_seq = page["keptFrom"]["seq"] - 1
            if "next" not in page:
                return rows, lost_seq
            query["after"] = page["next"]

    def mmp(self, ticker: str | None = None, *, account: str | int | None = None, partial: bool = False) -> Rows[Mmp]:
        """Your market maker protections, or those that cover an instrument."""
        return self._list(Mmp, "/mmp", "protections", asset=ticker, account=account, partial=partial)

    def watch_book(self, ticker: str) -> LiveBook:
        """Returns a book that stays up to date until you close it."""
        book = LiveBook(self.subscribe("book", asset=ticker), self._gateways.patience)
        try:
            book.current(depth=0)
        except BaseException:
            book.close()
            raise
        return book

    def watch_fills(self, *, after: int | None = None, shard: int | None = None) -> Stream[Fill]:
        """Returns your fills from now on, or those after an event. With 0, it starts from your first fill.

        A sharded exchange has a stream for each `shard`.
        """
        return self._watch(Fill, "/fills", "fills", after, **to_json({"shard": shard}))

    def watch_trades(self, ticker: str, *, after: int | None = None) -> Stream[Trade]:
        """Returns everybody's trades in an instrument from now on, or those after an event."""
        return self._watch(Trade, "/assets/{}/data/trades", "trades", after, asset=ticker)

    def watch_margin_events(self, *, after: int | None = None, shard: int | None = None) -> Stream[MarginEvent]:
        """Returns your margin events, as `watch_fills` returns your fills."""
        return self._watch(MarginEvent, "/margin/events", "margin", after, **to_json({"shard": shard}))

    def _watch(self, kind: type[M], path: str, channel: str, after: int | None, **request: Any) -> Stream[M]:
        field, busted = ("events", None) if channel == "margin" else (channel, True)
        kind_name = "margin_events" if channel == "margin" else channel

        def history(after: int, last: int) -> Items:
            named = request | subscription._instrument
            query = {"after": after, "before": last + 1, "limit": _PAGE_ROWS, "shard": named.get("shard")}
            rows, lost_seq = self._forward(path.format(segment(named.get("asset", ""))), field, busted=busted, **query)
            if lost_seq:
                raise EventsMissing((Gap(kind_name, after + 1, min(lost_seq, last)),))
            return rows

        start = self._newest_event(**request) if after is None else after
        # An event number of an earlier run may be from before a restore. Without a history, the gateway checks that.
        known = self._gateways.history if after is None else None
        subscription = Subscription(self._gateways, {"channel": channel, **request}, start, known)
        return Stream(kind, field, subscription, history)

    def _newest_event(self, asset: str | None = None, shard: int | None = None) -> int:
        """Each shard counts its own events."""
        health = self._gateways.send("GET", "/health", to_json({"shard": shard})).json()
        if "seq" in health:
            return int(health["seq"])
        if asset is None:
            raise ValueError("this exchange has shards, and a stream for each: pass shard")
        return self._newest_event(shard=self.get(f"/assets/{segment(asset)}")["shard"])

    def subscribe(self, channel: str, **request: Any) -> Subscription:
        """Returns the messages of any channel, as in `subscribe("candles", asset="ABC", interval="1m")`."""
        return Subscription(self._gateways, to_json({"channel": channel, **request}))
