"""The client of the HTTP API."""

from __future__ import annotations

import os
import ssl
import uuid
from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING, Any

from .gateways import Gateways
from .models import Asset, Order, Tier, field_types
from .orders import Quote, Side, Terms, order_fields, quote_entries
from .reader import Reader, order_name, segment
from .takeovers import Takeovers
from .values import Number, or_null, to_decimal, to_json

if TYPE_CHECKING:
    from typing_extensions import Unpack


class Client(Reader):
    """Trades and reads at the gateways of one exchange. Any thread may use it.

    Every command gets an id, and is retried with it until a gateway responds. So it takes effect at most once. Pass
    your own `client_order_id` or `request_id` to keep that guarantee across restarts of your program.
    """

    def __init__(
        self,
        url: str | Sequence[str] | None = None,
        token: str | None = None,
        *,
        timeout: float = 15,
        patience: float = 30,
        tls: ssl.SSLContext | None = None,
        allow_plain: bool = False,
        new_id: Callable[[], str] = lambda: uuid.uuid4().hex,
        takeovers: str = "",
    ) -> None:
        """
        `url` is a gateway or several. The default is the variable TALLY_URL, with commas between several.
        `token` is the API token, needed for everything but market data. The default is TALLY_TOKEN.
        `timeout` is the seconds for one attempt. No attempt begins after `patience` seconds.
        `tls` has the certificates to trust, if not the usual ones. `new_id` generates command ids.
        `allow_plain` lets the token go to an http:// address beyond loopback, for use inside a tunnel.
        `takeovers` is that property of an earlier client. A site that they have replaced is refused.
        """
        url = url or os.environ.get("TALLY_URL")
        if not url:
            raise ValueError("no gateway: pass its address, like http://127.0.0.1:8080, or set TALLY_URL")
        urls = [each.strip() for each in (url.split(",") if isinstance(url, str) else url)]
        token = (os.environ.get("TALLY_TOKEN", "") if token is None else token).strip()
        super().__init__(Gateways(urls, token, timeout, patience, tls, allow_plain=allow_plain))
        self._gateways.takeovers = Takeovers(takeovers)
        self._new_id = new_id

    @property
    def takeovers(self) -> str:
        """The takeovers that it has seen, as text to store for the next client. Empty if there was none."""
        return self._gateways.takeovers.text

    def post(self, path: str, *, request_id: str | None = None, **fields: Any) -> Any:
        """Sends any command under /api/v1, and returns the JSON of its response."""
        body = to_json(fields)
        request_id = body.get("clientOrderID") or request_id or self._new_id()
        return self._gateways.send("POST", path, body=body, request_id=request_id).json()

    def buy(self, ticker: str, qty: Number, **terms: Unpack[Terms]) -> Order:
        """By default it is a market order, and with `limit` a limit order. See `place`."""
        return self.place(ticker, "buy", qty, **terms)

    def sell(self, ticker: str, qty: Number, **terms: Unpack[Terms]) -> Order:
        """By default it is a market order, and with `limit` a limit order. See `place`."""
        return self.place(ticker, "sell", qty, **terms)

    def place(self, ticker: str, side: Side, qty: Number, **terms: Unpack[Terms]) -> Order:
        """Returns the order as it is after entry, with its `fills` and `linked` orders. A rejection raises Refused."""
        fields = self._named(order_fields(side, qty, terms))
        return Order.from_json(self.post(f"/assets/{segment(ticker)}/orders/makeOrder", **fields))

    def _named(self, fields: dict[str, Any]) -> dict[str, Any]:
        return fields if fields.get("client_order_id") is not None else {**fields, "client_order_id": self._new_id()}

    def preview(self, ticker: str, side: Side, qty: Number, **terms: Unpack[Terms]) -> dict[str, Any]:
        """Returns the JSON of what an order would cost, and whether the account has the funds."""
        body = to_json(order_fields(side, qty, terms))
        return dict(self._gateways.send("POST", f"/assets/{segment(ticker)}/orders/preview", body=body).json())

    def cancel(
        self, order: Order | str | None = None, *, client_order_id: str | None = None, request_id: str | None = None
    ) -> Order:
        """Takes an order, its id, or its client order id. If it has ended, Refused has that `order`, with its fills."""
        return self._change("cancelOrder", order, client_order_id, request_id)

    def replace(
        self,
        order: Order | str | None = None,
        *,
        client_order_id: str | None = None,
        limit: Number | None = None,
        qty: Number | None = None,
        stop_price: Number | None = None,
        request_id: str | None = None,
    ) -> Order:
        """Finds the order as `cancel` does. `qty` is the new total, including the filled quantity."""
        fields = {"limit": limit, "qty": qty, "stop_price": stop_price}
        return self._change("replaceOrder", order, client_order_id, request_id, **fields)

    def reduce(
        self,
        order: Order | str | None = None,
        *,
        by: Number,
        client_order_id: str | None = None,
        request_id: str | None = None,
    ) -> Order:
        """Finds the order as `cancel` does, and reduces its quantity. It keeps its priority."""
        return self._change("reduceOrder", order, client_order_id, request_id, qty=by)

    def _change(
        self, action: str, order: Order | str | None, client_order_id: str | None, request_id: str | None, **fields: Any
    ) -> Order:
        name = order_name(order.order_id if isinstance(order, Order) else order, client_order_id)
        # In the body, the id also repeats an entry of a batch.
        fields["requestID"] = request_id = request_id or self._new_id()
        return Order.from_json(self.post(f"/orders/{action}/{name}", request_id=request_id, **fields))

    def cancel_all(
        self,
        ticker: str | None = None,
        *,
        side: Side | None = None,
        account: str | int | None = None,
        request_id: str | None = None,
    ) -> int:
        """Returns the count, without orders that ended with a linked one. It is 0 if the command had to be retried."""
        path = "/orders/cancelAll" if ticker is None else f"/assets/{segment(ticker)}/orders/cancelAll"
        return int(self.post(path, request_id=request_id, side=side, account=account)["cancelled"])

    def cancel_after(self, seconds: int) -> None:
        """Cancels all your orders after the given number of seconds, unless you call it again. 0 turns that off."""
        self.post("/orders/cancelAfter", timeout=seconds)

    def quote(
        self,
        quotes: Mapping[str, Quote],
        *,
        post_only: bool | None = None,
        keep_on_disconnect: bool | None = None,
        account: str | int | None = None,
        request_id: str | None = None,
    ) -> list[dict[str, Any]]:
        """Replaces your quotes in up to 25 instruments at once.

        Returns the JSON of each side, with its `orderID` or its `error`. It is empty if the command had to be retried.
        A rejected side loses its old quote. If the gateway can read no entry, that raises Refused.
        """
        fields = {"post_only": post_only, "keep_on_disconnect": keep_on_disconnect, "account": account}
        answer = self.post("/orders/massQuote", request_id=request_id, quotes=quote_entries(quotes), **fields)
        return list(answer.get("sides", ()))

    def set_mmp(
        self,
        ticker: str | None = None,
        *,
        group: str | None = None,
        quantity_limit: Number | None = None,
        net_limit: Number | None = None,
        window_ms: int,
        freeze_ms: int | None = None,
        account: str | int | None = None,
        request_id: str | None = None,
    ) -> None:
        """Sets the market maker protection of an instrument, a group, or else the whole account.

        When fills reach a limit within the window, quotes and orders with `mmp=True` are cancelled. New ones are
        rejected for `freeze_ms`, or without it until `reset_mmp`.
        """
        if quantity_limit is None and net_limit is None:
            raise ValueError("pass quantity_limit or net_limit; remove_mmp removes a protection")
        fields = {"asset_id": ticker, "group": group, "quantity_limit": quantity_limit, "net_limit": net_limit}
        times = {"window_ms": window_ms, "freeze_ms": freeze_ms}
        self.post("/mmp/set", request_id=request_id, account=account, **fields, **times)

    def set_mmp_group(
        self, ticker: str, group: str | None, *, account: str | int | None = None, request_id: str | None = None
    ) -> None:
        """Puts an instrument into a group that has a protection. None takes it out."""
        self.post("/mmp/group", request_id=request_id, asset_id=ticker, group=group, account=account)

    def remove_mmp(
        self,
        ticker: str | None = None,
        *,
        group: str | None = None,
        account: str | int | None = None,
        request_id: str | None = None,
    ) -> None:
        """Removes the protection of an instrument, a group, or else that of the whole account."""
        self.post("/mmp/set", request_id=request_id, asset_id=ticker, group=group, account=account)

    def reset_mmp(
        self,
        ticker: str | None = None,
        *,
        group: str | None = None,
        account: str | int | None = None,
        request_id: str | None = None,
    ) -> None:
        """Ends freeze and window: of all protections that cover an instrument, of a group, or else of all."""
        self.post("/mmp/reset", request_id=request_id, asset_id=ticker, group=group, account=account)

    def close_position(
        self,
        ticker: str,
        qty: Number | None = None,
        *,
        worst_price: Number | None = None,
        account: str | int | None = None,
        client_order_id: str | None = None,
    ) -> Order:
        """Closes a position in a derivative, or `qty` of it, with a market order. In an auction, that order waits."""
        fields = {"qty": qty, "worst_price": worst_price, "account": account, "client_order_id": client_order_id}
        return Order.from_json(self.post(f"/assets/{segment(ticker)}/positions/close", **self._named(fields)))

    def set_mark(self, ticker: str, price: Number, *, request_id: str | None = None) -> None:
        """Sets a derivative's mark price; role money. After Refused with PRICE_JUMP, see `confirm_price`."""
        self._operate(ticker, "mark", request_id, price=to_decimal(price))

    def set_index(self, ticker: str, price: Number, *, request_id: str | None = None) -> None:
        """Sets a derivative's index price; role money. After Refused with PRICE_JUMP, see `confirm_price`."""
        self._operate(ticker, "index", request_id, price=price)

    def set_price_guard(self, ticker: str, max_jump: Number | None, *, request_id: str | None = None) -> None:
        """Holds an external price that jumps by more than this percent; role market or money. None removes it."""
        self._operate(ticker, "priceGuard", request_id, max_jump=or_null(max_jump))

    def confirm_price(self, ticker: str, price: Number, *, request_id: str | None = None) -> None:
        """Applies the price that the guard holds, or one near it; role money."""
        self._operate(ticker, "confirmPrice", request_id, price=price)

    def set_budget(self, ticker: str, amount: Number, *, request_id: str | None = None) -> None:
        """Sets what the insurance fund may spend on liquidation orders in a UTC day; role money."""
        self._operate(ticker, "budget", request_id, amount=amount)

    def set_liquidation_fee(self, ticker: str, ppm: int | None, *, request_id: str | None = None) -> None:
        """Sets the fee on the liquidated value; role money. None is the default of 5,000."""
        self._operate(ticker, "liquidationFee", request_id, liquidation_fee_ppm=or_null(ppm))

    def set_funding_terms(
        self,
        ticker: str,
        *,
        period_ms: int | None = None,
        interval_ms: int | None = None,
        request_id: str | None = None,
    ) -> None:
        """Sets the funding period and schedule; role money. None keeps a value. Interval 0 is no schedule."""
        self._operate(ticker, "fundingTerms", request_id, funding_period_ms=period_ms, funding_interval_ms=interval_ms)

    def set_basis(self, ticker: str, ppm: int, *, max_ppm: int | None = None, request_id: str | None = None) -> None:
        """Sets how far a future stands above its index; role money. More than 100,000 either way needs `max_ppm`."""
        self._operate(ticker, "basis", request_id, basis_ppm=ppm, max_basis_ppm=max_ppm)

    def set_margin_terms(
        self,
        ticker: str,
        tiers: Sequence[Tier],
        *,
        house_range_ppm: int | None,
        max_price_age_ms: int | None,
        request_id: str | None = None,
    ) -> Asset:
        """Replaces all three parameters, and None removes one; role money. Higher margins can liquidate immediately."""
        listed = [{name: getattr(tier, name) for name in field_types(Tier)} for tier in tiers]
        fields = {"house_range_ppm": or_null(house_range_ppm), "max_price_age_ms": or_null(max_price_age_ms)}
        return Asset.from_json(self._operate(ticker, "terms", request_id, tiers=listed, **fields))

    def set_position_limit(
        self,
        ticker: str,
        participant: str,
        qty: Number | None,
        *,
        account: str | None = None,
        request_id: str | None = None,
    ) -> None:
        """Limits the position of a participant or one account, with its orders; role risk. None removes the limit."""
        fields = {"asset_id": ticker, "participant": participant, "account": account, "value": or_null(qty)}
        self.post("/admin/limit", request_id=request_id, limit="position", **fields)

    def _operate(self, ticker: str, command: str, request_id: str | None, **fields: Any) -> Any:
        return self.post(f"/assets/{segment(ticker)}/admin/{command}", request_id=request_id, **fields)

    def close(self) -> None:
        """Closes the connections. Orders stay in the market, and books and streams have their own `close`."""
        self._gateways.close()

    def __enter__(self) -> Client:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()
