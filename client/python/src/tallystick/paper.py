"""The process of `tally paper`, which takes steps on its input and answers in JSON."""

from __future__ import annotations

import json
import os
import queue
import shutil
import subprocess
import threading
import warnings
from collections import Counter, deque
from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from .errors import BacktestFailed
from .gateways import log

_STOP_SECONDS = 60
_KEPT_LINES = 20
_WITHOUT_EFFECT = (" ignored", "--price-bands")


class PaperProcess:
    def __init__(self, tally: str | os.PathLike[str] | None, arguments: Sequence[str]) -> None:
        name = os.fspath(tally or os.environ.get("TALLY") or "tally")
        launcher = shutil.which(name)
        if launcher is None:
            raise BacktestFailed(f"{name} was not found: put scripts/tally on the PATH, or name it in TALLY or tally=")
        self.fills: Counter[str] = Counter()
        """How many fills each account had at the last event that was awaited."""
        self._events: queue.SimpleQueue[dict[str, Any] | None] = queue.SimpleQueue()
        self._said: deque[str] = deque(maxlen=_KEPT_LINES)
        self._is_in_step = False
        # In its own session, Ctrl-C does not reach it. It ends with its input, so also when Python is killed.
        self._process = subprocess.Popen(
            [launcher, "paper", *arguments, "--step", "--web", "--json"],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
            errors="replace",
            start_new_session=True,
        )
        self._reader = threading.Thread(target=self._read, name="tallystick-paper", daemon=True)
        self._reader.start()

    def _read(self) -> None:
        """A full pipe would stop the exchange, so this reads while the strategy thinks."""
        assert self._process.stdout is not None
        with self._process.stdout as lines:
            for line in lines:
                try:
                    event = json.loads(line)
                except ValueError:
                    event = None
                if isinstance(event, dict) and "event" in event:
                    self._events.put(event)
                else:
                    log.info("tally paper: %s", line.rstrip())
                    self._said.append(line)
                    if line.startswith("tally: ") and any(words in line for words in _WITHOUT_EFFECT):
                        self._events.put({"event": "warning", "text": line.removeprefix("tally: ").rstrip()})
        self._events.put(None)

    def step(self, line: str) -> dict[str, Any]:
        assert self._process.stdin is not None
        if self._process.stdin.closed:
            raise BacktestFailed("the backtest is closed")
        if self._is_in_step:
            # The caller was interrupted, as in a notebook. That step's answer comes first.
            self.await_event("step")
        self._is_in_step = True
        with suppress(BrokenPipeError):
            print(line, file=self._process.stdin, flush=True)
        state = self.await_event("step")
        self._is_in_step = False
        return state

    def await_event(self, kind: str) -> dict[str, Any]:
        while (event := self._events.get()) is not None:
            if event["event"] == kind:
                return event
            if event["event"] == "warning":
                warnings.warn(event["text"], stacklevel=3)
            if event["event"] == "fill":
                self.fills[event["position"]["account"]] += 1
        self._events.put(None)
        raise BacktestFailed(f"tally paper ended with code {self._process.wait()}:\n{''.join(self._said).rstrip()}")

    def close(self) -> None:
        assert self._process.stdin is not None
        with suppress(BrokenPipeError):
            self._process.stdin.close()
        if self._is_in_step:
            self._process.terminate()
        try:
            self._process.wait(_STOP_SECONDS)
        except subprocess.TimeoutExpired:
            self._process.terminate()
            self._process.wait()
        self._reader.join(_STOP_SECONDS)
