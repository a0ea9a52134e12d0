"""Order attributes. docs/clients/http-orders.md explains them, and the exchange checks that they are compatible."""

from __future__ import annotations

import difflib
from collections.abc import Mapping
from typing import Any, Literal, TypedDict

from .values import Number, Time, expiry_text, to_json

Side = Literal["buy", "sell", "sell_short"]
OrderType = Literal["limit", "market", "market_to_limit", "stop", "stop_limit", "trailing_stop", "pegged", "dark"]
TimeInForce = Literal["day", "gtc", "ioc", "fok", "gtd", "at_the_opening", "at_the_close"]


class _CommonTerms(TypedDict, total=False):
    type: OrderType
    limit: Number
    worst_price: Number
    time_in_force: TimeInForce
    expire_time: Time
    min_qty: Number
    client_order_id: str
    stop_price: Number
    display_qty: Number
    post_only: bool
    reduce_only: bool
    on_mark: bool
    mmp: bool
    keep_on_disconnect: bool
    trail_offset: int
    trail_unit: Literal["ticks", "basis_points"]
    peg_type: Literal["bid", "ask", "mid"]
    peg_offset: int
    trigger_price: Number
    direction: Literal["at_or_above", "at_or_below"]
    price_offset: int
    self_trade_prevention: Literal["none", "cancel_aggressor", "cancel_resting", "cancel_both", "decrement"]
    self_trade_group: int
    algo_id: int


class Leg(_CommonTerms, total=False):
    """Another order of a pair or bracket. Side and quantity follow from the first order unless they are given."""

    side: Side
    qty: Number


class Terms(_CommonTerms, total=False):
    """The keyword arguments of an order. Without `type`, it follows from the others."""

    account: str | int
    oco: Leg
    take_profit: Leg
    stop_loss: Leg
    contingency_type: Literal["one_cancels_other", "one_reduces_other"]


class Quote(TypedDict, total=False):
    """The sides of one instrument in a mass quote. An omitted side is cancelled."""

    bid: Number
    bid_qty: Number
    ask: Number
    ask_qty: Number


_TYPE_BY_TERM = {
    "trigger_price": "dark",
    "peg_type": "pegged",
    "trail_offset": "trailing_stop",
    "stop_price": "stop",
    "limit": "limit",
}


def order_fields(side: str, qty: Number, terms: Mapping[str, Any]) -> dict[str, Any]:
    """Returns the fields of a new order, with its type."""
    fields = {"side": side, "qty": qty, **_checked(terms, Terms)}
    implied = next((kind for term, kind in _TYPE_BY_TERM.items() if term in terms), "market")
    if fields.get("type") is None:
        fields["type"] = "stop_limit" if implied == "stop" and "limit" in terms else implied
    if fields["type"].lower() == "market" and "limit" in terms:
        raise ValueError("a market order ignores limit: protect it with worst_price")
    return fields


def quote_entries(quotes: Mapping[str, Quote]) -> list[dict[str, Any]]:
    """Returns the entries of a mass quote. A bad value goes as text, so that the gateway rejects only its side."""
    return [_quote_entry(ticker, sides) for ticker, sides in quotes.items()]


def _quote_entry(ticker: str, sides: object) -> dict[str, Any]:
    fields = {"asset_id": ticker, **(sides if isinstance(sides, Mapping) else {"sides": repr(sides)})}
    entry: dict[str, Any] = {}
    for name, value in fields.items():
        try:
            entry |= to_json({str(name): value})
        except ValueError:
            entry |= to_json({str(name): repr(value)})
    return entry


def _checked(terms: Mapping[str, Any], kind: type) -> dict[str, Any]:
    fields = dict(terms)
    for name, value in terms.items():
        if name not in kind.__annotations__:
            similar = difflib.get_close_matches(name, kind.__annotations__, 1) or list(kind.__annotations__)
            raise TypeError(f"an order has no attribute {name!r}; did you mean {', '.join(similar)}?")
        if value is None:
            # The best price of an empty book is None, and must not make a market order.
            if name in _TYPE_BY_TERM or name == "worst_price":
                raise ValueError(f"{name} is None: pass a value, or omit it")
        elif name in ("oco", "take_profit", "stop_loss"):
            if not isinstance(value, Mapping):
                raise TypeError(f"{name} takes a dict, like {{'limit': '10.50'}} or {{'stop_price': '9.50'}}")
            fields[name] = _checked(value, Leg)
        elif name == "expire_time":
            fields[name] = expiry_text(value)
    return fields
