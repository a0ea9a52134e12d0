"""Running programs, waiting, and failing."""

from __future__ import annotations

import subprocess
import sys
import threading
import time
import traceback
from collections.abc import Callable
from pathlib import Path
from typing import TypeVar

CHECKOUT = Path(__file__).resolve().parents[3]
T = TypeVar("T")

# What has gone wrong in other threads. Each wait ends with the first of them.
failures: list[str] = []


class TrialError(Exception):
    """The trial has failed, for the reason in its message."""


def require(condition: object, problem: str) -> None:
    if not condition:
        raise TrialError(problem)


def exit_after(main: Callable[[], int]) -> None:
    """Exits with the code that `main` returns, with 1 if the trial fails, or with 130 if it is interrupted."""
    try:
        sys.exit(main())
    except TrialError as failure:
        sys.exit(f"FAILED: {failure}")
    except KeyboardInterrupt:
        sys.exit(130)


def call(*command: object, text: str = "", seconds: float = 300) -> str:
    """Runs a program with `text` as its input, and returns its output."""
    words = [str(word) for word in command]
    try:
        done = subprocess.run(words, input=text, capture_output=True, text=True, timeout=seconds)
    except subprocess.TimeoutExpired as late:
        raise TrialError(f"{' '.join(words)} took over {seconds} s") from late
    output = (done.stdout + done.stderr)[-4000:]
    require(done.returncode == 0, f"{' '.join(words)} exited with {done.returncode}:\n{output}")
    return done.stdout


def wait_for(what: str, look: Callable[[], T | None], seconds: float = 300, pause: float = 0.5) -> T:
    """Polls until `look` gives something true."""
    deadline = time.monotonic() + seconds
    while True:
        if failures:
            raise TrialError(failures[0])
        found = look()
        if found:
            return found
        require(time.monotonic() < deadline, f"waited {seconds} s for {what}")
        time.sleep(pause)


def in_background(work: Callable[[], object]) -> threading.Thread:
    def guarded() -> None:
        try:
            work()
        except TrialError as failure:
            failures.append(str(failure))
        except Exception:
            failures.append(traceback.format_exc())

    thread = threading.Thread(target=guarded, daemon=True)
    thread.start()
    return thread
