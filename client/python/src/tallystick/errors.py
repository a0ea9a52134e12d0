"""What can go wrong, by what the caller may conclude from it."""

from __future__ import annotations

from typing import Any, NamedTuple

from .models import Order


class TallystickError(Exception):
    """The base of all errors of this package. Bad arguments raise ValueError or TypeError instead."""


class Refused(TallystickError):
    """The gateway or the exchange rejected the request. `details` has the response, such as a limit's `refusal`."""

    def __init__(self, details: dict[str, Any], status: int | None = None) -> None:
        super().__init__(details, status)
        self.details = details
        self.status = status
        self.code: str = details["code"]
        self.field: str | None = details.get("field")
        self.order = Order.from_json(details["order"]) if "order" in details else None
        """The order as it ended, after a change that came too late or a market order that found nothing."""

    def __str__(self) -> str:
        return f"{self.code}: {self.details.get('message', '')}"


class Unavailable(TallystickError):
    """No gateway served the request in time. Nothing was done."""


class OutdatedSite(Unavailable):
    """The gateways that answer are of an old site, which a takeover has replaced. Nothing was done."""


class OutcomeUnknown(TallystickError):
    """A command may have taken effect. Send it again with `request_id`, which for an order is its client order id."""

    def __init__(self, reason: str, request_id: str) -> None:
        super().__init__(reason, request_id)
        self.request_id = request_id

    def __str__(self) -> str:
        return f"{self.args[0]}. The command may have taken effect: repeat it with the id {self.request_id!r}"


class HistoryLost(TallystickError):
    """A list or stream would have a gap: the exchange was restored from a backup, or the events are not kept."""


class Gap(NamedTuple):
    """The events from `first_seq` to `last_seq`, of which the gateway cannot say whether any were yours."""

    kind: str
    """The field of `Step` that may lack some: fills, busts, margin_events or mmp_triggers; or funding, for `profit`."""
    first_seq: int
    last_seq: int


class EventsMissing(HistoryLost):
    """The gateway no longer has all that happened since a restart point, or since a stream's last event."""

    def __init__(self, gaps: tuple[Gap, ...]) -> None:
        super().__init__(gaps)
        self.gaps = gaps

    def __str__(self) -> str:
        ranges = (f"the {gap.kind} of events {gap.first_seq} to {gap.last_seq}" for gap in self.gaps)
        return f"the gateway no longer keeps {', '.join(ranges)}"


class RestartError(TallystickError):
    """A restart point does not fit the exchange. No command was sent.

    `cause` is OTHER_EXCHANGE, OTHER_SESSION (another participant or shard), FUTURE, BEFORE_TAKEOVER or LOST_IN_RESTORE.
    """

    def __init__(self, cause: str, reason: str) -> None:
        super().__init__(cause, reason)
        self.cause = cause

    def __str__(self) -> str:
        return f"{self.cause}: {self.args[1]}"


class BacktestFailed(TallystickError):
    """`tally paper` did not start, or exited unexpectedly."""


class ImportFailed(TallystickError):
    """`tally flow import` rejected a file or an option, or could not verify the flow."""
