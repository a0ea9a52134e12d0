"""The profit of a live strategy, counted as a backtest counts it."""

from __future__ import annotations

import dataclasses
import time
import warnings
from collections import defaultdict, deque
from collections.abc import Iterable
from decimal import Decimal

from .errors import EventsMissing, Gap, Unavailable
from .models import Asset, Balance, Fill, MarginEvent, Position, StatementEntry
from .reader import _PAGE_ROWS, Reader

_RETRY_SECONDS = 60
_MOST_LAG_EVENTS = 40_000
"""A history that keeps up is at most this far behind its gateway."""
_FUNDING_APART_SINCE = 5
"""Under older rules, a funding payment includes trading profit that the fills already count."""


class LiveProfit:
    """Adds up fills and margin events.

    Funding, repaid debts and the last price of a delisted instrument have no stream. They come from the gateway's
    history, which is slow, and so is asked only after they have happened.
    """

    def __init__(self, client: Reader, currency: str | None, shard: int | None, seq: int, newest_seq: int) -> None:
        """Counts from the event after `seq`. After a restart, that is older than the exchange's `newest_seq`."""
        self.assets: dict[int, Asset] = {}
        """By id, also those that have been delisted."""
        self.fees = Decimal(0)
        self.allows_missing = False
        """Whether to continue without funding that the gateway no longer keeps."""
        self._client = client
        self._currency = currency
        self._shard = shard
        self._bought: dict[int, Decimal] = defaultdict(Decimal)
        self._cash = Decimal(0)
        self._payments: dict[str | None, Decimal] = defaultdict(Decimal)
        self._start_seq = self._statement_seq = seq
        self._funding_seqs: dict[int, int] = {}
        self._delisted: set[int] = set()
        self._unbooked: deque[Fill | MarginEvent] = deque()
        self._shortfalls: list[MarginEvent] = []
        self._debts = self._read_debts()
        self._start_debts = defaultdict(Decimal, self._debts)
        """As of `newest_seq` at first. Each missed change of a debt is taken back out when it is booked."""
        self._newest_seq = newest_seq
        self._retry_time = 0.0

    @property
    def profit(self) -> Decimal:
        held = sum(_value(self.assets[key], qty) for key, qty in self._bought.items())
        owed = self._debts.get(self._currency, 0) - self._start_debts.get(self._currency, 0)
        return self._cash + self._payments[self._currency] + held - owed

    def add(self, change: Fill | MarginEvent) -> None:
        self._unbooked.append(change)

    def update(self, positions: Iterable[Position], seq: int) -> None:
        """Books the changes that were added, which are complete up to the event `seq`."""
        listed = {asset.asset_id: asset for asset in self._client.assets()}
        self.assets |= listed
        while self._unbooked:
            self._book(self._unbooked[0])
            self._unbooked.popleft()
        if time.monotonic() < self._retry_time:
            return
        held = {each.raw["assetID"] for each in positions if each.qty and each.shard in (None, self._shard)}
        try:
            self._read_history(self._bought.keys() | (held & listed.keys()), listed)
            self._statement_seq = max(self._statement_seq, seq)
        except Unavailable as error:
            self._retry_time = time.monotonic() + _RETRY_SECONDS
            warnings.warn(f"the profit is incomplete until the gateway's history is back: {error}", stacklevel=3)

    def _book(self, change: Fill | MarginEvent) -> None:
        key = change.raw["assetID"]
        if key not in self.assets:
            self.assets[key] = Asset.from_json(self._client.get(f"/assets/instrument:{key}", shard=self._shard))
        asset = self.assets[key]
        if asset.clearing:
            self._currency = self._currency or asset.clearing.currency
            if asset.clearing.currency != self._currency:
                return
        self._bought[key] += change.signed_qty
        self._cash -= _value(asset, change.signed_qty, change.price)
        if isinstance(change, Fill):
            fee = -change.fee if change.busted else change.fee
            self._cash -= fee
            self.fees += fee
        elif change.due is None:
            self._cash -= (change.charge or 0) - (change.refund or 0)
        else:
            self._shortfalls.append(change)

    def _read_history(self, followed: set[int], listed: dict[int, Asset]) -> None:
        fundings = {key: self.assets[key].raw.get("funding", {}).get("seq", 0) for key in followed}
        is_funded = any(seq > self._funding_seqs.get(key, self._start_seq) for key, seq in fundings.items())
        gone = followed - listed.keys() - self._delisted
        debts = self._read_debts() if self._debts or self._shortfalls else {}
        if not (is_funded or gone or self._shortfalls or debts != self._debts):
            return
        self._require_history()
        if self._client.get("/session")["rulesVersion"] >= _FUNDING_APART_SINCE:
            self._read_statement()
        self._funding_seqs |= fundings
        self._debts = debts
        while self._shortfalls:
            self._book_shortfall(self._shortfalls[-1])
            self._shortfalls.pop()
        for key in gone:
            self._read_last_price(self.assets[key])
            self._delisted.add(key)

    def _require_history(self) -> None:
        """A query would wait for a history that is behind, and hold up the strategy."""
        health = self._client.get("/health", shard=self._shard)
        if health["seq"] - health["history"]["seq"] > _MOST_LAG_EVENTS:
            raise Unavailable(f"the history has {health['history']['seq']} of {health['seq']} events")

    def _read_debts(self) -> dict[str | None, Decimal]:
        debts: dict[str | None, Decimal] = defaultdict(Decimal)
        for balance in map(Balance.from_json, self._client._forward("/balances", "balances", shard=self._shard)[0]):
            if balance.debt:
                debts[balance.currency] += balance.debt
        return debts

    def _read_statement(self) -> None:
        query = {"after": self._statement_seq, "holds": False, "limit": _PAGE_ROWS, "shard": self._shard}
        rows, lost_seq = self._client._forward("/statement", "entries", **query)
        if lost_seq and not self.allows_missing:
            raise EventsMissing((Gap("funding", self._statement_seq + 1, lost_seq),))
        for entry in map(StatementEntry.from_json, rows):
            self._statement_seq = entry.seq
            if entry.kind in ("FUNDING", "DEBT"):
                self._payments[entry.currency] += entry.amount
            if entry.kind == "DEBT" and entry.seq <= self._newest_seq:
                self._start_debts[entry.currency] -= entry.amount

    def _book_shortfall(self, event: MarginEvent) -> None:
        """Funding counts as it was paid, so only a shortfall of another settlement cycle corrects the fills."""
        missing = (event.due or 0) - (event.paid or 0)
        if self._last_row(event.raw["assetID"], "marks", event.seq).get("kind") != "FUNDING":
            self._cash += missing if event.event == "LOSS_UNPAID" else -missing
        if event.event == "LOSS_UNPAID" and event.seq <= self._newest_seq:
            self._start_debts[event.currency] -= missing

    def _read_last_price(self, asset: Asset) -> None:
        is_derivative = asset.clearing and asset.clearing.kind != "SPOT"
        if row := self._last_row(asset.asset_id, "marks" if is_derivative else "trades"):
            self.assets[asset.asset_id] = dataclasses.replace(asset, mark=Decimal(row["price"]))

    def _last_row(self, key: int, field: str, before: int | None = None) -> dict[str, str]:
        page = self._client.get(f"/assets/instrument:{key}/data/{field}", limit=1, before=before, shard=self._shard)
        return page[field][0] if page[field] else {}


def _value(asset: Asset, qty: Decimal, price: Decimal | None = None) -> Decimal:
    known = next((each for each in (price, asset.mark, asset.last) if each is not None), 0)
    return qty * known * (asset.clearing.multiplier if asset.clearing else 1)
