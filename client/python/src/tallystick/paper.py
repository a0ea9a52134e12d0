"""The process of `tally paper --backtest`. docs/internals/code-map.md has the format of its lines."""

from __future__ import annotations

import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
import warnings
import weakref
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import IO, cast

from .errors import BacktestFailed
from .gateways import log
from .spinner import Spinner

_PART = "\x1e"
_STOP_SECONDS = 60
_KEPT_LINES = 20
_MOST_QUEUED = 1000
_MOST_HABITS = 1000


decode = json.JSONDecoder().raw_decode


class PaperProcess:
    """Sends requests to the engine. Any thread may use it.

    Commands that nobody waits for leave with the next step or command. So do the reads that followed it the last
    two times, which saves their round trips.
    """

    def __init__(
        self, tally: str | os.PathLike[str] | None, arguments: Sequence[str], on_progress: Callable[[str], None]
    ) -> None:
        launcher = find_launcher(tally, BacktestFailed)
        self.round_trips = 0
        self.warnings: list[str] = []
        self._on_progress = on_progress
        self._lock = threading.RLock()
        self._queued: list[str] = []
        self._habits: dict[str, tuple[list[str], list[str]]] = {}
        """By kind of command, the reads that followed its last two uses."""
        self._reads: list[str] = []
        self._answers: dict[str, str] = {}
        self._server: dict[str, str] = {}
        self._errors = tempfile.TemporaryFile()  # noqa: SIM115
        # In its own session, Ctrl-C does not reach it. It ends with its input, so also when Python is killed.
        self._process = subprocess.Popen(
            [launcher, "paper", "--backtest", *arguments],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=self._errors,
            start_new_session=True,
        )
        self._input, self._output = cast(IO[bytes], self._process.stdin), cast(IO[bytes], self._process.stdout)
        self._spinner = Spinner(self._output)
        self.close = weakref.finalize(self, _stop, self._process, self._errors, os.getpid())

    def queue(self, request: str) -> None:
        with self._lock:
            self._queued.append(request)
            if len(self._queued) >= _MOST_QUEUED:
                self.command("", "HELLO")

    def command(self, kind: str, request: str) -> str:
        """Returns the response to a request that changes the market."""
        with self._lock:
            earlier, last = self._habits.get(kind) or ([], [])
            expected = last if earlier == last else [read for read in last if read in earlier]
            if len(self._habits) >= _MOST_HABITS:
                self._habits.clear()
            queued, self._queued, self._reads, self._answers = self._queued, [], [], {}
            self._habits[kind] = last, self._reads
            answers = self.round_trip(*queued, request, *expected)
            if expected:
                self._answers = dict(zip(expected, answers[1:]))
            return answers[0]

    def read(self, request: str) -> str:
        with self._lock:
            # On a cluster, others can change the market at any time.
            if not self._server and len(self._reads) < _MOST_HABITS:
                self._reads.append(request)
            return self._answers.pop(request, None) or self.round_trip(request)[0]

    def server(self) -> dict[str, str]:
        """Moves the backtest to a cluster with a gateway, and returns their `cluster`, `url` and `token`."""
        with self._lock:
            if not self._server:
                self._habits, self._answers = {}, {}
                self._server = json.loads(self.round_trip("SERVE")[0])
            return self._server

    def round_trip(self, *requests: str) -> list[str]:
        if self._input.closed:
            raise BacktestFailed("the backtest is closed")
        self.round_trips += 1
        began = time.monotonic()
        spins = self._spinner.is_on(began)
        number = f"+{self.round_trips}" if spins else str(self.round_trips)
        try:
            self._input.write((_PART.join((number, *requests)) + "\n").encode())
            self._input.flush()
        except BrokenPipeError:
            log.info("tally paper has ended")
        if spins:
            self._spinner.spin(began)
        while line := self._output.readline():
            label, *answers = line[:-1].decode(errors="replace").split(_PART)
            if label == number:
                if spins:
                    self._spinner.count(began, time.monotonic())
                return answers
            if label == "progress":
                self._on_progress(answers[0])
            elif label == "warning":
                self.warnings.append(answers[0])
                warn(answers[0])
            else:
                # Java has printed it, or its caller was interrupted, as in a notebook.
                log.info("tally paper: %s", label)
        code = self._process.wait()
        raise BacktestFailed(f"tally paper ended with code {code}:\n" + "\n".join(_lines(self._errors)[-_KEPT_LINES:]))


def find_launcher(tally: str | os.PathLike[str] | None, failure: type[Exception]) -> str:
    name = os.fspath(tally or os.environ.get("TALLY") or "tally")
    launcher = shutil.which(name)
    if launcher is None:
        raise failure(f"{name} was not found: put scripts/tally on the PATH, or name it in TALLY or tally=")
    return launcher


def warn(text: str) -> None:
    """Warns at the strategy's line."""
    level, frame = 1, sys._getframe()
    while frame.f_back and frame.f_globals.get("__package__") == __package__:
        level, frame = level + 1, frame.f_back
    warnings.warn(text, stacklevel=level)


def _lines(errors: IO[bytes]) -> list[str]:
    errors.seek(0)
    return errors.read().decode(errors="replace").splitlines()


def _stop(process: subprocess.Popen[bytes], errors: IO[bytes], owner: int) -> None:
    if os.getpid() != owner:
        return
    with errors, suppress(BrokenPipeError), process:
        # A step may be running, and a forked child may hold the input open.
        process.terminate()
        cast(IO[bytes], process.stdin).close()
        try:
            process.wait(_STOP_SECONDS)
        finally:
            # The launcher may have been building.
            with suppress(ProcessLookupError, PermissionError):
                os.killpg(process.pid, signal.SIGTERM if process.returncode is not None else signal.SIGKILL)
        for line in _lines(errors):
            log.info("tally paper: %s", line)
