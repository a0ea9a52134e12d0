"""The tables and the plot of a backtest."""

from __future__ import annotations

import json
import math
import os
from collections import defaultdict
from collections.abc import Iterable, Sequence
from decimal import Decimal
from typing import TYPE_CHECKING, Any, NamedTuple

from .models import Fill
from .rows import Rows
from .sharpe import Sharpe

try:
    import numpy
    import pandas
except ImportError as error:
    raise ImportError("a report needs pandas: pip install pandas") from error

if TYPE_CHECKING:
    from matplotlib.figure import Figure

_LONGEST_HORIZON_SECONDS = 365 * 86_400
_TOTALS = ("turnover", "funding")


class Captions(NamedTuple):
    """The values that a plot prints beside its curves."""

    currency: str | None
    queue_model: str | None
    sharpe: Sharpe
    turnover: Decimal


class Report:
    def __init__(self, lines: Iterable[str], fills: Rows[Fill], seconds: Sequence[float]) -> None:
        if not all(0 <= each <= _LONGEST_HORIZON_SECONDS for each in seconds):
            raise ValueError(f"the horizon of a mark-out must be 0 seconds to a year, not {seconds}")
        self._horizons = {f"markout_{each:g}s": each for each in seconds}
        self._mids: dict[int, list[tuple[int, float]]] = defaultdict(list)
        self._tickers: dict[str, None] = {}
        self._end_ns = 0
        self._steps = self._read(lines)
        self.markouts = self._mark_out(fills)

    def _read(self, lines: Iterable[str]) -> pandas.DataFrame:
        rows: list[dict[str, Any]] = []
        self._known_at: dict[tuple[str, str], int] = {}
        for line in lines:
            head, account, statistics, *is_no_step = line.split("\t")
            self._end_ns, _, profit, fees, held, news, _ = json.loads(head)
            orders, filled, mids, drifts, _ = json.loads(statistics)
            for instrument, time_ns, price in mids:
                self._mids[instrument].append((time_ns, math.nan if price is None else price))
            self._tickers |= dict.fromkeys([*drifts, *held])
            if not is_no_step:
                rows.append({"time": self._end_ns, "profit": float(profit), "fees": float(fees)})
                rows[-1] |= {f"position_{ticker}": float(qty) for ticker, qty in held.items()}
                rows[-1] |= {f"drift_{ticker}": float(drift) for ticker, drift in drifts.items()}
            rows[-1]["fill_rate"] = filled / max(1, orders)
            totals = json.loads(account)
            rows[-1] |= {name: float(totals[name]) for name in _TOTALS}
            for fill in news:
                if "tradeID" in fill:
                    self._known_at.setdefault((fill["tradeID"], fill["side"]), len(rows) - 1)
        steps = pandas.DataFrame(rows).fillna(0.0)
        return steps.set_index(pandas.to_datetime(steps.pop("time"), unit="ns", utc=True))

    def _mark_out(self, fills: Rows[Fill]) -> pandas.DataFrame:
        frame = fills.to_pandas()[["trade_id", "ticker", "side", "price", "qty", "liquidity"]].copy()
        instruments = numpy.array([fill.raw["assetID"] for fill in fills])
        for name, seconds in self._horizons.items():
            due_ns = frame.index.astype("int64").to_numpy() + round(seconds * 1e9)
            mids = numpy.full(len(frame), math.nan)
            for instrument, changes in self._mids.items():
                times_ns, prices = zip(*changes)
                own = (instruments == instrument) & (due_ns <= self._end_ns)
                mids[own] = numpy.array([math.nan, *prices])[numpy.searchsorted(times_ns, due_ns[own], "right")]
            frame[name] = numpy.where(frame["side"] == "BUY", 1, -1) * (mids - frame["price"].to_numpy())
        return frame

    def _column(self, name: str, ticker: str) -> str:
        return f"{name}_{ticker}" if len(self._tickers) > 1 else name

    def table(self, sharpes: Iterable[Sharpe]) -> pandas.DataFrame:
        table = self._curves()
        table[["sharpe", "sharpe_period_s"]] = [(each.ratio, each.period.total_seconds()) for each in sharpes]
        return table

    def _curves(self) -> pandas.DataFrame:
        steps = self._steps
        columns: dict[str, Any] = {
            "profit": steps["profit"],
            "fees": steps["fees"],
            "drawdown": steps["profit"].cummax().clip(lower=0) - steps["profit"],
            "fill_rate": steps["fill_rate"],
        }
        for ticker in self._tickers or [""]:
            for name in ("position", "drift"):
                columns[self._column(name, ticker)] = steps.get(f"{name}_{ticker}", 0.0)
            own = self.markouts[self.markouts["ticker"] == ticker]
            for name in self._horizons:
                columns[self._column(name, ticker)] = self._mean_so_far(own[own[name].notna()], name)
        return pandas.DataFrame(columns | {name: steps[name] for name in _TOTALS}, index=steps.index)

    def _mean_so_far(self, fills: pandas.DataFrame, name: str) -> Any:
        """Weighted by quantity."""
        rows = numpy.array([self._known_at[key] for key in zip(fills["trade_id"], fills["side"])], dtype=int)
        total, qty = (
            numpy.bincount(rows, weights, len(self._steps)).cumsum()
            for weights in (fills[name] * fills["qty"], fills["qty"])
        )
        return total / numpy.where(qty > 0, qty, math.nan)

    def plot(self, file: str | os.PathLike[str] | None, captions: Captions) -> Figure:
        try:
            from matplotlib import figure as figures
            from matplotlib import pyplot, rc_context
        except ImportError as error:
            raise ImportError("a plot needs matplotlib: pip install matplotlib") from error
        with rc_context({"date.converter": "concise", "axes.grid": True, "grid.alpha": 0.3, "lines.linewidth": 1}):
            figure = pyplot.figure() if file is None else figures.Figure()
            figure.set(size_inches=(10, 9), layout_engine="constrained")
            self._draw(figure, captions)
        if file is not None:
            figure.savefig(file)
        return figure

    def _draw(self, figure: Figure, captions: Captions) -> None:
        table = self._curves()
        axes = figure.subplot_mosaic("PPP;PPP;DDD;QQQ;FRM")
        axes["P"].plot(table["profit"], label="profit after fees")
        axes["P"].plot(table["fees"], color="gray", label="fees")
        if table["funding"].any():
            axes["P"].plot(table["funding"], label="funding received")
        axes["P"].legend()
        axes["D"].fill_between(table.index, -table["drawdown"], color="tab:red", alpha=0.5, linewidth=0)
        axes["F"].plot(100 * table["fill_rate"])
        axes["M"].axhline(0, color="gray")
        for ticker in self._tickers:
            axes["Q"].plot(table[self._column("position", ticker)], drawstyle="steps-post", label=_plain(ticker))
            axes["R"].plot(table[self._column("drift", ticker)])
            means = [table[self._column(name, ticker)].iloc[-1] for name in self._horizons]
            axes["M"].plot([f"{each:g} s" for each in self._horizons.values()], means, "o-")
        if len(self._tickers) > 1:
            axes["Q"].legend()
        unit = f" {_plain(captions.currency)}" if captions.currency else ""
        model = f"; {captions.queue_model} queue model" if captions.queue_model else ""
        axes["P"].set_title(f"Sharpe ratio {captions.sharpe}{model}", loc="right")
        axes["Q"].set_title(f"Turnover: {captions.turnover:,.2f}{unit}", loc="right")
        titles = {
            "P": f"Profit: {table['profit'].iloc[-1]:,.2f}{unit}",
            "D": f"Drawdown: at most {table['drawdown'].max():,.2f}{unit}",
            "Q": "Position",
            "F": "Fill rate, % of orders",
            "R": "Drift from the recording",
            "M": "Mean mark-out",
        }
        for name, title in titles.items():
            axes[name].set_title(title, loc="left")
        for name in "FR":
            axes[name].tick_params("x", labelrotation=45)


def _plain(name: str) -> str:
    """Matplotlib reads text between dollar signs as a formula."""
    return name.replace("$", r"\$")
