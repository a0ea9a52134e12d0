"""Client and backtests for the Tallystick exchange. docs/python.md is the guide."""

from .backtest import Backtest, Result, Step
from .client import Client
from .errors import BacktestFailed, HistoryLost, OutcomeUnknown, Refused, TallystickError, Unavailable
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
    Order,
    Position,
    StatementEntry,
    Tier,
    Trade,
)
from .orders import Leg, Quote, Terms
from .rows import Rows
from .streams import Stream
from .subscription import Subscription

__all__ = [
    "Asset",
    "Backtest",
    "BacktestFailed",
    "Balance",
    "Book",
    "Candle",
    "Clearing",
    "Client",
    "Fill",
    "HistoryLost",
    "Leg",
    "Level",
    "LiveBook",
    "MarginEvent",
    "Mark",
    "Order",
    "OutcomeUnknown",
    "Position",
    "Quote",
    "Refused",
    "Result",
    "Rows",
    "StatementEntry",
    "Step",
    "Stream",
    "Subscription",
    "TallystickError",
    "Terms",
    "Tier",
    "Trade",
    "Unavailable",
]
