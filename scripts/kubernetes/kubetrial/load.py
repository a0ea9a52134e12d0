"""Clients that send resting orders, one after the other, and note each acknowledgement."""

from __future__ import annotations

import http.client
import itertools
import json
import socket
import subprocess
import threading
import time
from abc import ABC, abstractmethod
from collections.abc import Callable
from pathlib import Path

from .system import TrialError, in_background, require, wait_for


class Load(ABC):
    # Between two orders. A trial on a slow machine raises it.
    pause_seconds = 0.05

    def __init__(self, name: str, participant: str, symbols: list[str]) -> None:
        self.name = name
        self.participant = participant
        self.acknowledged: list[str] = []
        self.failed_connections = 0
        self._times: list[float] = []
        self._symbols = symbols
        self._stopping = threading.Event()
        self._expects_outage = False
        self._thread = in_background(self._send_all)

    @abstractmethod
    def _send(self, symbol: str, own_id: str) -> None:
        """Returns once the order is acknowledged."""

    def await_more(self) -> None:
        count = len(self._times) + 10
        wait_for(f"acknowledgements for the {self.name} client", lambda: len(self._times) >= count)

    def longest_silence(self, since: float) -> float:
        times = list(self._times)
        return max(later - earlier for earlier, later in zip(times, times[1:]) if later > since)

    def expect_outage(self) -> None:
        """From now on, the first order that fails ends this client, and is no error."""
        self._expects_outage = True

    def stop(self) -> None:
        self._stopping.set()
        wait_for(f"the last order of the {self.name} client", lambda: not self._thread.is_alive())

    def _send_all(self) -> None:
        for number, symbol in enumerate(itertools.cycle(self._symbols)):
            own_id = f"{self.name}-{number}"
            try:
                self._send(symbol, own_id)
            except (TrialError, OSError, ValueError):
                if self._expects_outage:
                    return
                raise
            self.acknowledged.append(own_id)
            self._times.append(time.monotonic())
            if self._stopping.wait(self.pause_seconds):
                return


class BinaryLoad(Load):
    """One `tally shell`, run with the prefix `enter`. It stays connected while all members change their addresses."""

    def __init__(
        self, name: str, participant: str, symbols: list[str], enter: list[str], logs: Path, *options: str
    ) -> None:
        self._log = logs / f"client-{name}.log"
        with self._log.open("w") as errors:
            command = [*enter, "tally", "shell", "--as", participant, "--timeout", "120", *options]
            pipe = subprocess.PIPE
            self._shell = subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=errors, text=True, bufsize=1)
        super().__init__(name, participant, symbols)

    def _send(self, symbol: str, own_id: str) -> None:
        assert self._shell.stdin and self._shell.stdout
        self._shell.stdin.write(f"order buy 1 {symbol} at 9.00 gtc id {own_id} --json\n")
        answer = self._shell.stdout.readline()
        require(answer and "orders" in json.loads(answer), f"{own_id} got '{answer.strip()}': see {self._log}")

    def stop(self) -> None:
        super().stop()
        self._shell.communicate(timeout=60)


class HttpLoad(Load):
    """Repeats a request whose outcome is unknown. `connect` returns a connection to any ready gateway, or None."""

    def __init__(
        self,
        name: str,
        participant: str,
        symbols: list[str],
        connect: Callable[[], socket.socket | None],
        host: str,
        token: str,
    ) -> None:
        self._connect = connect
        self._headers = {"Host": f"{host}:8080", "Authorization": f"Bearer {token}"}
        super().__init__(name, participant, symbols)

    def _send(self, symbol: str, own_id: str) -> None:
        order = {
            "side": "sell",
            "type": "limit",
            "qty": 1,
            "limit": "11",
            "timeInForce": "gtc",
            "clientOrderID": own_id,
        }
        while True:
            status, text = self._post(f"/api/v1/assets/{symbol}/orders/makeOrder", json.dumps(order))
            if status == 200:
                return
            require(status in (0, 503, 504) and not self._expects_outage, f"{own_id} got {status}: {text}")
            time.sleep(self.pause_seconds)

    def _post(self, path: str, body: str) -> tuple[int, str]:
        connection = http.client.HTTPConnection("gateway")
        try:
            connection.sock = self._connect()
            if not connection.sock:
                return 0, "no gateway is ready"
            connection.sock.settimeout(15)
            connection.request("POST", path, body, self._headers)
            response = connection.getresponse()
            return response.status, response.read().decode()
        except (OSError, http.client.HTTPException) as failure:
            self.failed_connections += 1
            return 0, str(failure)
        finally:
            connection.close()
