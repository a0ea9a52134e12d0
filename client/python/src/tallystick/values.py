"""Numbers, times and names between Python and the API."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import date, datetime, timezone
from decimal import Decimal, InvalidOperation
from enum import Enum
from functools import cache
from typing import Any

Number = Decimal | int | float | str
"""A float stands for its shortest text, so 10.05 is exactly 10.05. Nothing is rounded."""

Time = datetime | date | str
"""A time without a zone is in UTC. A date is its midnight."""

_MOST_DIGITS = 60
_DATE = re.compile(r"\d{4}-\d\d-\d\d")
_FRACTION = re.compile(r"(?<=:\d\d)\.(\d+)")


def to_decimal(value: Number) -> Decimal:
    try:
        number = Decimal(str(value))
    except InvalidOperation:
        raise ValueError(f"expected a number, not {value!r}") from None
    if not number.is_finite() or abs(number.adjusted()) > _MOST_DIGITS:
        raise ValueError(f"expected a finite number of reasonable size, not {value!r}")
    return number


def to_time(value: Time) -> datetime:
    """Returns the time in UTC. Text is cut to microseconds, and a pandas Timestamp stays one."""
    if isinstance(value, str):
        # Python 3.10 reads neither Z nor fractions of other lengths.
        text = _FRACTION.sub(lambda found: "." + found[1][:6].ljust(6, "0"), value.strip())
        try:
            value = datetime.fromisoformat(text.replace("Z", "+00:00"))
        except ValueError:
            raise ValueError(f"expected a time like 2026-01-05T09:30:00Z, not {value!r}") from None
    if not isinstance(value, date):
        raise TypeError(f"expected a datetime, a date or a string, not {value!r}")
    if not isinstance(value, datetime):
        value = datetime(value.year, value.month, value.day)
    return value.replace(tzinfo=timezone.utc) if value.tzinfo is None else value.astimezone(timezone.utc)


def time_text(value: Time) -> str:
    """Returns the time as the API reads it, with the nanoseconds that it has."""
    time = to_time(value)
    fraction = _FRACTION.search(value if isinstance(value, str) else time.isoformat())
    return f"{time:%Y-%m-%dT%H:%M:%S}{fraction[0] if fraction else ''}Z"


def expiry_text(value: Time) -> str:
    """Returns an order's expiry as the API reads it. A date stays a date, so that it follows the calendar."""
    return str(value).strip() if _DATE.fullmatch(str(value).strip()) else time_text(value)


def time_ns(value: Time) -> int:
    """Returns the nanoseconds since 1970."""
    seconds, _, fraction = time_text(value).rstrip("Z").partition(".")
    return round(to_time(seconds).timestamp()) * 10**9 + int(fraction[:9].ljust(9, "0"))


class Null(Enum):
    """JSON's null, which removes an operator's setting. A field that is None is left out."""

    NULL = None


NULL = Null.NULL


def or_null(value: Any) -> Any:
    """Turns None into NULL, for a setting that None removes."""
    return NULL if value is None else value


@cache
def api_name(name: str) -> str:
    """Turns client_order_id into clientOrderID."""
    first, *others = name.split("_")
    return first + "".join("ID" if word == "id" else word.capitalize() for word in others)


def to_json(fields: Mapping[str, Any]) -> dict[str, Any]:
    """Gives the fields their names in the API, and leaves out those that are None."""
    return {api_name(name): _json_value(value) for name, value in fields.items() if value is not None}


def _json_value(value: Any) -> Any:
    if value is NULL:
        return None
    if isinstance(value, (str, bool, int)):
        return value
    if isinstance(value, Mapping):
        return to_json(value)
    if isinstance(value, (list, tuple)):
        return [_json_value(each) for each in value]
    if isinstance(value, date):
        return time_text(value)
    if hasattr(value, "dtype") and value.dtype.kind == "b":
        return bool(value)
    return format(to_decimal(value), "f")
