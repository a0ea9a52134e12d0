"""One channel of the WebSocket, across broken connections and gateways."""

from __future__ import annotations

import json
import math
import time
from collections.abc import Iterator, Mapping
from typing import Any

import websocket

from .errors import HistoryLost, OutdatedSite, Refused, Unavailable
from .gateways import Backoff, Gateways, describe, is_permanent, log
from .values import to_json

_SILENCE_SECONDS = 5.0
"""A gateway sends a heartbeat each second."""

_UNUSABLE_PAUSE_SECONDS = 1.0
"""Keeps a caller that tries again, as a live book does, from flooding the gateways."""

_STALE_HEARTBEATS = 3
_SHORTEST_WAIT_SECONDS = 0.001


class _Broken(Exception):
    pass


class Subscription:
    """The snapshots and updates of a channel, as JSON. It connects in `receive`, and resumes automatically.

    A snapshot replaces what you have. If it has a `gap`, updates were missed. For one thread at a time.

    It stays with its instrument: it follows a rename, and after a delisting raises Refused with the code DELISTED.
    """

    def __init__(
        self, gateways: Gateways, request: Mapping[str, Any], after: int | None = None, history: int | None = None
    ) -> None:
        self.seq = after
        """The event up to which the channel is complete."""
        self.is_live = False
        """Whether it is connected to a gateway that gets events."""
        self.is_closed = False
        self._gateways = gateways
        self._request = request
        self._history = history
        self._instrument: dict[str, Any] = {}
        """Names the instrument by its id, since another may take its ticker."""
        self._is_by_ticker = True
        self._cluster: str | None = None
        self._hello: dict[str, Any] = {}
        self._socket: websocket.WebSocket | None = None
        self._gateway = gateways._current
        self._permanent_failures = 0
        """How many gateways in a row failed in a way that retrying cannot fix."""
        self._backoff: Backoff | None = None
        self._retry_at = 0.0
        self._heard_at = 0.0
        self._stale_heartbeats = 0
        self._message_seq: int | None = None
        """The seq of this connection's last snapshot or update."""

    def receive(self, timeout: float | None = None) -> dict[str, Any] | None:
        """Returns the next message, or None after `timeout` seconds or once it is closed.

        Raises Unavailable if no gateway has served it for the client's patience, or at once if retrying cannot
        help, as with an untrusted certificate. You may call it again then.
        """
        deadline = math.inf if timeout is None else time.monotonic() + timeout
        while not self.is_closed:
            try:
                message = self._read(deadline)
                if message is None:
                    if time.monotonic() >= deadline:
                        break
                elif self._accept(message):
                    return message
            except (OSError, websocket.WebSocketException, _Broken, Unavailable) as error:
                self._fail_over(error)
        return None

    def _read(self, deadline: float) -> dict[str, Any] | None:
        if self._socket is None:
            time.sleep(max(0, min(self._retry_at, deadline) - time.monotonic()))
            if time.monotonic() < self._retry_at:
                return None
            self._socket = self._gateways.open_socket(self._gateway)
            self._permanent_failures = 0
            self._heard_at = time.monotonic()
        silent_at = self._heard_at + _SILENCE_SECONDS
        self._socket.settimeout(max(_SHORTEST_WAIT_SECONDS, min(deadline, silent_at) - time.monotonic()))
        try:
            text = self._socket.recv()
        except websocket.WebSocketTimeoutException:
            if time.monotonic() >= silent_at:
                raise _Broken(f"no heartbeat for {_SILENCE_SECONDS:g} s") from None
            return None
        if not text:
            raise _Broken("the gateway closed the connection")
        self._heard_at = time.monotonic()
        message: dict[str, Any] = json.loads(text)
        return message

    def _accept(self, message: dict[str, Any]) -> bool:
        """Follows the connection's state. Returns whether the message is for the caller."""
        kind = message["type"]
        if kind == "hello":
            self._subscribe(message)
        elif kind == "subscribed" and "assetID" in message:
            self._instrument = {"asset": f"instrument:{message['assetID']}", "shard": message.get("shard")}
        elif kind == "error" and message["code"] == "RENAMED":
            self.restart(message["seq"])
        elif kind == "error":
            self.restart(self.seq)
            is_gone = self._instrument and message["code"] == "UNKNOWN_INSTRUMENT"
            raise Refused({**message, "code": "DELISTED"} if is_gone else message)
        elif kind == "heartbeat":
            self._on_heartbeat(message)
        elif kind in ("snapshot", "update"):
            expected = self.seq if self._message_seq is None else self._message_seq
            if kind == "update" and message["prevSeq"] != expected:
                raise _Broken(f"an update follows event {message['prevSeq']}, not {expected}")
            if self._message_seq is None:
                self.is_live = self._stale_heartbeats == 0
            self._message_seq = message["seq"]
            self.seq = message["seq"] if kind == "snapshot" else max(self.seq or 0, message["seq"])
            self._history, self._cluster = self._hello["history"], self._hello["clusterID"]
            return True
        return False

    def _subscribe(self, hello: dict[str, Any]) -> None:
        if self.seq is not None and self._cluster not in (None, hello["clusterID"]):
            self.restart(self.seq)
            raise HistoryLost("the gateway now serves another exchange")
        if "shards" in hello and not {"asset", "shard"} & self._request.keys():
            self.restart(self.seq)
            raise ValueError("this exchange has shards, and a subscription follows one: pass shard")
        if self._hello.get("clusterID") != hello["clusterID"] or self._hello["history"] < hello["history"]:
            # A diverged history may give the id to another instrument.
            self._instrument = {}
        self._hello = hello
        request = {"op": "subscribe", **self._request, **to_json(self._instrument)}
        self._is_by_ticker = not str(request.get("asset")).startswith("instrument:")
        if self.seq is not None:
            request["resume"] = self.seq
            if self._history is not None:
                request["history"] = self._history
        assert self._socket is not None
        self._socket.send(json.dumps(request))

    def _on_heartbeat(self, heartbeat: dict[str, Any]) -> None:
        self._stale_heartbeats = 0 if heartbeat["live"] else self._stale_heartbeats + 1
        # Before the first message, a heartbeat may not know of the subscription.
        self.is_live = heartbeat["live"] and self._message_seq is not None
        if self.is_live:
            self.seq = max(self.seq or 0, heartbeat["seq"])
            self._backoff = None
        if self._stale_heartbeats >= _STALE_HEARTBEATS:
            raise _Broken("the gateway receives no events")

    def _fail_over(self, error: Exception) -> None:
        problem = f"{self._gateways.urls[self._gateway]}: {describe(error)}"
        log.info("the channel %s failed at %s", self._request["channel"], problem)
        self.restart(self.seq)
        self._gateway = (self._gateway + 1) % len(self._gateways.urls)
        self._permanent_failures = self._permanent_failures + 1 if is_permanent(error) else 0
        if self._permanent_failures == len(self._gateways.urls):
            self._permanent_failures, self._backoff = 0, None
            self._retry_at = time.monotonic() + _UNUSABLE_PAUSE_SECONDS
            failure = OutdatedSite if isinstance(error, OutdatedSite) else Unavailable
            raise failure(f"no gateway can serve the channel, and retrying will not help: {problem}") from None
        self._backoff = self._backoff or Backoff(self._gateways.patience)
        pause = self._backoff.next_pause()
        if pause is None:
            self._backoff = None
            reason = f"no gateway served the channel within {self._gateways.patience:g} s: {problem}"
            raise Unavailable(reason) from None
        self._retry_at = time.monotonic() + pause

    def restart(self, after: int | None = None) -> None:
        """Drops the connection. The next message follows the event `after`, or without one is a snapshot."""
        socket, self._socket = self._socket, None
        if socket is not None and socket.sock is not None:
            # The closing handshake would wait for a gateway that may be dead.
            socket.sock.close()
        self.seq, self.is_live = after, False
        self._message_seq, self._stale_heartbeats = None, 0

    def close(self) -> None:
        self.is_closed = True
        self.restart(self.seq)

    def __iter__(self) -> Iterator[dict[str, Any]]:
        return iter(self.receive, None)

    def __enter__(self) -> Subscription:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()
