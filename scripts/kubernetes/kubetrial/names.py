"""The cluster's DNS, from the EndpointSlices of the real controller. Any Service resolves as a headless one does."""

from __future__ import annotations

import socket
import struct
import time

from .api import NAMESPACE, Json
from .network import HOST
from .system import in_background

DOMAIN = f"{NAMESPACE}.svc.cluster.local"
RESOLV_CONF = f"nameserver {HOST}\nsearch {DOMAIN} svc.cluster.local cluster.local\noptions ndots:5\n"
HEADER_BYTES = 12
TYPE_A = b"\x00\x01"
FOUND, NO_SUCH_NAME = 0x8580, 0x8583
# CoreDNS keeps an answer this long, also that a name is unknown. Here every answer is that old.
CACHE_SECONDS = 30


class NameServer:
    def __init__(self) -> None:
        self._history: list[tuple[float, dict[str, list[str]]]] = []
        self._socket = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self._socket.bind((HOST, 53))
        in_background(self._serve)

    def update(self, slices: list[Json]) -> None:
        addresses: dict[str, list[str]] = {}
        for each in slices:
            service = f"{each['metadata']['labels']['kubernetes.io/service-name']}.{DOMAIN}"
            for endpoint in each.get("endpoints") or []:
                if endpoint["conditions"].get("ready"):
                    addresses.setdefault(service, []).extend(endpoint["addresses"])
                    if "hostname" in endpoint:
                        addresses[f"{endpoint['hostname']}.{service}"] = endpoint["addresses"]
        if not self._history or addresses != self._history[-1][1]:
            self._history.append((time.monotonic(), addresses))

    def resolve(self, name: str, seconds_ago: float) -> list[str]:
        then = time.monotonic() - seconds_ago
        return next((addresses.get(name, []) for since, addresses in reversed(self._history) if since <= then), [])

    def _serve(self) -> None:
        while True:
            query, sender = self._socket.recvfrom(512)
            self._socket.sendto(self._answer(query), sender)

    def _answer(self, query: bytes) -> bytes:
        labels, at = [], HEADER_BYTES
        while query[at]:
            labels.append(query[at + 1 : at + 1 + query[at]].decode().lower())
            at += 1 + query[at]
        known = self.resolve(".".join(labels), CACHE_SECONDS)
        given = known if query[at + 1 : at + 3] == TYPE_A else []
        header = query[:2] + struct.pack("!5H", FOUND if known else NO_SUCH_NAME, 1, len(given), 0, 0)
        # A pointer to the question's name, type A, class IN, five seconds to live, four bytes.
        record = struct.pack("!3HIH", 0xC000 | HEADER_BYTES, 1, 1, 5, 4)
        return header + query[HEADER_BYTES : at + 5] + b"".join(record + socket.inet_aton(each) for each in given)
