"""Lists of the API's objects that turn into DataFrames."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from decimal import Decimal
from typing import TYPE_CHECKING, Any, get_origin

from .models import M, Model, field_types
from .values import api_name, time_text

if TYPE_CHECKING:
    import pandas

_DTYPES = {Decimal: "float64", int: "Int64", bool: "bool"}


class Rows(list[M]):
    """A list, oldest first. If the gateway does not keep the full history, `kept_from` is where its history begins.

    A partial list lacks the rows of `missing_shards`. A frame has both values in its `attrs`.
    """

    def __init__(self, kind: type[M], rows: Iterable[M] = ()) -> None:
        super().__init__(rows)
        self._kind = kind
        self.kept_from: datetime | None = None
        self.missing_shards: set[int] = set()

    def to_pandas(self, *, exact: bool = False) -> pandas.DataFrame:
        """Returns a frame with a column for each plain field. Its index is `time`, if the rows have one.

        Times are in UTC. Prices and amounts are floats, or with `exact` Decimals. Rows of shards also have `shard`.
        """
        try:
            import pandas
        except ImportError as error:
            raise ImportError("to_pandas needs pandas: pip install pandas") from error
        columns: dict[str, Any] = {}
        for name, kind in field_types(self._kind).items():
            values = [getattr(row, name) for row in self]
            if kind is datetime:
                texts = [
                    row.raw.get(api_name(name)) or (value and time_text(value)) for row, value in zip(self, values)
                ]
                times = pandas.Series([text and text.rstrip("Z") for text in texts], dtype="datetime64[ns]")
                columns[name] = times.dt.tz_localize("UTC")
            elif not issubclass(get_origin(kind) or kind, (tuple, Model)):
                dtype = "object" if exact and kind is Decimal else _DTYPES.get(kind, "object")
                columns[name] = pandas.Series(values, dtype=dtype)
        if any(row.shard is not None for row in self):
            columns["shard"] = pandas.Series([row.shard for row in self], dtype="Int64")
        frame = pandas.DataFrame(columns)
        if self.kept_from or self.missing_shards:
            # Parquet files store `attrs` as JSON.
            kept_from = self.kept_from and time_text(self.kept_from)
            frame.attrs = {"kept_from": kept_from, "missing_shards": sorted(self.missing_shards)}
        return frame.set_index("time") if "time" in columns else frame
