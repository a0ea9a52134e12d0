"""Runs a strategy under each queue model."""

from __future__ import annotations

import os
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from .backtest import QUEUE_MODELS, Backtest
from .result import Result

if TYPE_CHECKING:
    import pandas


class QueueRange(dict[str, Result]):
    """The results by queue model. It prints as a table with a column for each."""

    def _figures(self) -> dict[str, dict[str, Any]]:
        return {model: result.summary() for model, result in self.items()}

    def to_pandas(self) -> pandas.DataFrame:
        import pandas

        return pandas.DataFrame(self._figures()).drop("queue_model").astype(float)

    def __repr__(self) -> str:
        rows: dict[str, str] = {}
        for figures in self._figures().values():
            texts = {name: f"{each:.3f}" if isinstance(each, float) else str(each) for name, each in figures.items()}
            width = max(map(len, texts.values())) + 2
            rows = {name: rows.get(name, f"{name:15}") + text.rjust(width) for name, text in texts.items()}
        return "\n".join(rows.values())


def queue_range(flow: str | os.PathLike[str], strategy: Callable[[Backtest], object], **arguments: Any) -> QueueRange:
    """Calls `strategy` with a new `Backtest(flow, **arguments)` for each model. The strategy takes the steps."""
    results = QueueRange()
    for model in QUEUE_MODELS:
        with Backtest(flow, queue_model=model, **arguments) as test:
            strategy(test)
            results[model] = test.result()
    return results
