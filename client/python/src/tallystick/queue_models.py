"""Runs a strategy under each queue model."""

from __future__ import annotations

import os
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from .backtest import QUEUE_MODELS, Backtest
from .paper import labelled
from .result import Result

if TYPE_CHECKING:
    import pandas


class QueueRange(dict[str, Result]):
    """The results by queue model. It prints as a table with a column for each, and then the warnings."""

    def _figures(self) -> dict[str, dict[str, Any]]:
        return {
            model: {name: each for name, each in result.summary().items() if name != "warnings"}
            for model, result in self.items()
        }

    def _warnings(self) -> list[str]:
        return list(dict.fromkeys(text for result in self.values() for text in result.warnings))

    def to_pandas(self) -> pandas.DataFrame:
        import pandas

        table = pandas.DataFrame(self._figures()).drop("queue_model").astype(float)
        table.attrs["warnings"] = self._warnings()
        return table

    def __repr__(self) -> str:
        rows: dict[str, str] = {}
        for figures in self._figures().values():
            texts = {name: f"{each:.3f}" if isinstance(each, float) else str(each) for name, each in figures.items()}
            width = max(map(len, texts.values())) + 2
            rows = {name: rows.get(name, f"{name:15}") + text.rjust(width) for name, text in texts.items()}
        return "\n".join([*rows.values(), *map(labelled, self._warnings())])


def queue_range(flow: str | os.PathLike[str], strategy: Callable[[Backtest], object], **arguments: Any) -> QueueRange:
    """Calls `strategy` with a new `Backtest(flow, **arguments)` for each model. The strategy takes the steps."""
    results = QueueRange()
    for model in QUEUE_MODELS:
        with Backtest(flow, queue_model=model, **arguments) as test:
            strategy(test)
            results[model] = test.result()
    return results
