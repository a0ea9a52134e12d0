"""Client and backtests for the Tallystick exchange. docs/clients/python.md is the guide."""

from .backtest import Backtest, Latency
from .client import Client
from .errors import (
    BacktestFailed,
    EventsMissing,
    Gap,
    HistoryLost,
    ImportFailed,
    OutcomeUnknown,
    OutdatedSite,
    Refused,
    RestartError,
    TallystickError,
    Unavailable,
)
from .imports import import_flow
from .live import Live
from .live_book import LiveBook
from .models import (
    Asset,
    Balance,
    Book,
    Candle,
    Clearing,
    Fill,
    Level,
    MarginEvent,
    Mark,
    Mmp,
    MmpTrigger,
    Order,
    Position,
    StatementEntry,
    Tier,
    Trade,
)
from .nowait import Nowait
from .orders import Leg, Quote, Terms
from .queue_models import QueueRange, queue_range
from .result import Drift, Result
from .rows import Rows
from .sharpe import Sharpe
from .steps import Step
from .streams import Stream
from .subscription import Subscription
from .values import NULL

__all__ = [
    "NULL",
    "Asset",
    "Backtest",
    "BacktestFailed",
    "Balance",
    "Book",
    "Candle",
    "Clearing",
    "Client",
    "Drift",
    "EventsMissing",
    "Fill",
    "Gap",
    "HistoryLost",
    "ImportFailed",
    "Latency",
    "Leg",
    "Level",
    "Live",
    "LiveBook",
    "MarginEvent",
    "Mark",
    "Mmp",
    "MmpTrigger",
    "Nowait",
    "Order",
    "OutcomeUnknown",
    "OutdatedSite",
    "Position",
    "QueueRange",
    "Quote",
    "Refused",
    "RestartError",
    "Result",
    "Rows",
    "Sharpe",
    "StatementEntry",
    "Step",
    "Stream",
    "Subscription",
    "TallystickError",
    "Terms",
    "Tier",
    "Trade",
    "Unavailable",
    "import_flow",
    "queue_range",
]
