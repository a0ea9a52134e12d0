"""The takeovers that a client has seen, by which it refuses an old site of the exchange."""

from __future__ import annotations

import re
import threading

HEADER = "Tally-Takeover"

_ENTRY = re.compile(r"([0-9a-f]{16})-([0-9]{1,18})")


class Takeovers:
    """The latest takeover of each cluster. Any thread may use it."""

    def __init__(self, stored: str = "") -> None:
        if stored.strip() and not all(_ENTRY.fullmatch(each.strip()) for each in stored.split(",")):
            raise ValueError(f"expected takeovers as Client.takeovers gives them, not {stored!r}")
        self.text = ""
        """As in the header; empty before the first takeover."""
        self._ids: dict[str, int] = {}
        self._lock = threading.Lock()
        self.admits(stored)

    def latest(self, cluster: str) -> int:
        """Returns the id of a cluster's latest takeover, or 0."""
        return self._ids.get(cluster, 0)

    def admits(self, stated: str | None) -> bool:
        """Learns from a response's header, and returns whether its site may be used. An earlier release sends none."""
        if stated is None:
            return not self.text
        ids = {cluster: int(number) for cluster, number in _ENTRY.findall(stated)}
        with self._lock:
            self._ids.update({cluster: n for cluster, n in ids.items() if n > self._ids.get(cluster, 0)})
            self.text = ",".join(f"{cluster}-{n}" for cluster, n in self._ids.items())
            return all(n >= self._ids.get(cluster, 0) for cluster, n in ids.items())
