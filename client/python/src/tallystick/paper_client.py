"""The client of a backtest. Plain commands and books have short requests, and all else is asked as over HTTP."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from decimal import Decimal
from functools import lru_cache
from typing import TYPE_CHECKING, Any, NamedTuple, cast

import httpx
import websocket

from .client import Client
from .errors import Refused
from .gateways import Gateways
from .models import Book, Level, Order
from .nowait import Nowait
from .orders import Side, Terms
from .paper import PaperProcess, decode
from .rows import Rows
from .takeovers import Takeovers
from .values import Number, to_decimal

if TYPE_CHECKING:
    from typing_extensions import Unpack

_PATIENCE_SECONDS = 600
"""The first query of the history waits until the database has all earlier events."""

_NEEDS_SERVER = 421
_PLAIN_DEPTHS = range(1, 1001)
_PLAIN_TERMS = frozenset(("limit", "time_in_force", "post_only", "client_order_id"))

_encode = json.JSONEncoder(separators=(",", ":")).encode


class PaperClient(Client):
    def __init__(self, paper: PaperProcess, new_id: Callable[[], str]) -> None:
        self._gateways = _PaperGateway(paper, _PATIENCE_SECONDS)
        self._new_id = new_id
        self._paper = paper

    def place(self, ticker: str, side: Side, qty: Number, **terms: Unpack[Terms]) -> Order:
        # An id of the caller may be repeated, and then needs the gateway's memory of requests.
        if "client_order_id" not in terms:
            terms["client_order_id"] = self._new_id()
            if request := _new_order(ticker, side, qty, terms):
                return _unread_order(self._send(side, request))
        return super().place(ticker, side, qty, **terms)

    def _change(
        self, action: str, order: Order | str | None, client_order_id: str | None, request_id: str | None, **fields: Any
    ) -> Order:
        own_id = request_id or self._new_id()
        if not request_id and (request := _change(action, order, client_order_id, fields)):
            return _unread_order(self._send(action, request))
        return super()._change(action, order, client_order_id, own_id, **fields)

    def cancel_all(
        self,
        ticker: str | None = None,
        *,
        side: Side | None = None,
        account: str | int | None = None,
        request_id: str | None = None,
    ) -> int:
        own_id = request_id or self._new_id()
        if not request_id and account is None and (request := _plain("cancelAll", ticker, None, side)):
            return int(decode(self._send("cancelAll", request))[0][2]["cancelled"])
        return super().cancel_all(ticker, side=side, account=account, request_id=own_id)

    def _send(self, kind: str, request: str) -> str:
        answer = self._paper.command(kind, "PLAIN\t" + request)
        if not answer.startswith("[200"):
            status, _, error = decode(answer)[0]
            raise Refused(error, status)
        return answer

    def book(self, ticker: str, depth: int = 10) -> Book:
        is_plain = type(depth) is int and depth in _PLAIN_DEPTHS and str(ticker).isprintable()
        if is_plain and (answer := self._paper.read(f"BOOK\t{ticker}\t{depth}")):
            seq, bids, asks = answer.split("\t")
            return Book(str(ticker), int(seq), tuple(map(_level, bids.split())), tuple(map(_level, asks.split())))
        return super().book(ticker, depth)

    def open_orders(
        self, ticker: str | None = None, *, account: str | int | None = None, partial: bool = False
    ) -> Rows[Order]:
        if account is None and str(ticker).isprintable() and (answer := self._paper.read(f"OPEN\t{ticker or ''}")):
            return Rows(Order, map(Order.from_json, decode(answer)[0]))
        return super().open_orders(ticker, account=account, partial=partial)


class PaperNowait(Nowait):
    def __init__(self, paper: PaperProcess, new_id: Callable[[], str]) -> None:
        super().__init__(lambda sent: paper.queue(_request("POST_NOWAIT", sent.path, None, sent.body)), new_id)
        self._paper = paper

    def place(self, ticker: str, side: Side, qty: Number, **terms: Unpack[Terms]) -> str:
        if terms.get("client_order_id") is None:
            terms["client_order_id"] = self._new_id()
        if self._queue(_new_order(ticker, side, qty, terms)):
            return terms["client_order_id"]
        return super().place(ticker, side, qty, **terms)

    def _change(self, action: str, order: Order | str | None, client_order_id: str | None, **fields: Any) -> None:
        if not self._queue(_change(action, order, client_order_id, fields)):
            super()._change(action, order, client_order_id, **fields)

    def cancel_all(
        self, ticker: str | None = None, *, side: Side | None = None, account: str | int | None = None
    ) -> None:
        if account is not None or not self._queue(_plain("cancelAll", ticker, None, side)):
            super().cancel_all(ticker, side=side, account=account)

    def _queue(self, request: str) -> bool:
        if request:
            self._paper.queue("PLAIN_NOWAIT\t" + request)
        return bool(request)


def _new_order(ticker: str, side: str, qty: Number, terms: Mapping[str, Any]) -> str:
    is_post_only = terms.get("post_only", False)
    if not (ticker and terms.keys() <= _PLAIN_TERMS and type(is_post_only) is bool) or terms.get("limit", 0) is None:
        return ""
    numbers, name = (_number(qty), _number(terms.get("limit"))), terms["client_order_id"]
    return _plain("makeOrder", ticker, name, side, *numbers, terms.get("time_in_force"), is_post_only or None)


def _change(action: str, order: Order | str | None, client_order_id: str | None, fields: Mapping[str, Any]) -> str:
    order_id = order.order_id if isinstance(order, Order) else order
    if (
        action == "reduceOrder"
        or fields.get("stop_price") is not None
        or (order_id is None) == (client_order_id is None)
    ):
        return ""
    return _plain(action, order_id, client_order_id, None, _number(fields.get("qty")), _number(fields.get("limit")))


def _number(value: Number | None) -> str | None:
    if value is None:
        return None
    text = str(value)
    return text if text.replace(".", "").isdigit() or isinstance(value, str) else format(to_decimal(value), "f")


def _plain(*fields: object) -> str:
    """Returns the fields of a plain command, or nothing if one of them is unusual."""
    texts = ["" if field is None else str(field) for field in fields]
    letters = "".join(texts)
    return (
        "\t".join(texts) + "\t" * (8 - len(texts))
        if letters.isascii() and letters.isprintable() and "" not in fields
        else ""
    )


@lru_cache(maxsize=4096)
def _level(text: str) -> Level:
    price, qty, orders = text.split(",")
    return Level(Decimal(price), Decimal(qty), int(orders))


class _UnreadOrder(Order):
    """Becomes an Order when it is first used. Many strategies never look at what a command returns."""

    def __getattribute__(self, name: str) -> Any:
        fields = object.__getattribute__(self, "__dict__")
        if answer := fields.get("_answer"):
            fields.update(vars(Order.from_json(decode(answer)[0][2])))
            fields.pop("_answer", None)
        object.__setattr__(self, "__class__", Order)
        return getattr(self, name)


def _unread_order(answer: str) -> Order:
    order = object.__new__(_UnreadOrder)
    object.__setattr__(order, "_answer", answer)
    return order


def _request(verb: str, path: str, request_id: str | None, fields: Any) -> str:
    request_id = request_id or ""
    if not f"{path}{request_id}".isprintable():
        raise ValueError(f"the path {path!r} or the id {request_id!r} has a control character")
    return f"{verb}\t{path}\t{request_id}\t{_encode(fields) if fields else '{}'}"


class _Answer(NamedTuple):
    """What the package reads of an httpx.Response."""

    status_code: int
    headers: dict[str, str]
    body: Any

    def json(self) -> Any:
        return self.body


class _PaperGateway(Gateways):
    """Takes requests to the engine's process. Streams, and routes that need a web server, go to a real gateway."""

    def __init__(self, paper: PaperProcess, patience: float) -> None:
        # The base class would load certificates, which would delay the start.
        self.urls, self.patience, self.history, self._current = [""], patience, None, 0
        self.takeovers = Takeovers()
        self._paper = paper
        self._real: Gateways | None = None

    def _attempt(
        self, method: str, url: str, query: Mapping[str, Any] | None, body: Any, request_id: str | None
    ) -> httpx.Response:
        request = _request(method, url, request_id, body or query)
        # Only the exchange can list protections, so that takes simulated time.
        is_read = request_id is None and url != "/mmp"
        text = self._paper.read(request) if is_read else self._paper.command(url, request)
        answer = _Answer(*decode(text)[0])
        if answer.status_code == _NEEDS_SERVER:
            return self._server().send(method, url, query, body, request_id)
        return cast(httpx.Response, answer)

    def _server(self) -> Gateways:
        if self._real is None:
            server = self._paper.server()
            self._real = Gateways([server["url"]], server["token"], self.patience, self.patience, None)
        return self._real

    def open_socket(self, index: int) -> websocket.WebSocket:
        return self._server().open_socket(index)

    def close(self) -> None:
        if self._real is not None:
            self._real.close()
