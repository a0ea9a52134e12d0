"""The value from which `Live` restarts, and whether that value fits the exchange."""

from __future__ import annotations

import re
import zlib
from typing import Any, NamedTuple

from .errors import RestartError
from .reader import Reader

_TEXT = re.compile(r"(live-1 ([0-9a-f]{16})((?: [0-9]{1,19}){7})) ([0-9a-f]{8})")


class RestartPoint(NamedTuple):
    """How far the steps of one participant have got in the events of one cluster."""

    cluster: str
    participant_id: int
    history: int
    takeover: int
    seen_seq: int
    """The last event that the program knows of. A restore may lose any later event without harm."""
    fills_seq: int
    margin_seq: int
    triggers_seq: int

    @property
    def seqs(self) -> tuple[int, int, int]:
        """The event up to which each stream is complete."""
        return self.fills_seq, self.margin_seq, self.triggers_seq

    def at(self, seen_seq: int, *seqs: int) -> RestartPoint:
        return RestartPoint(self.cluster, self.participant_id, self.history, self.takeover, seen_seq, *seqs)

    def __str__(self) -> str:
        body = " ".join(map(str, ("live-1", *self)))
        return f"{body} {_checksum(body)}"

    @staticmethod
    def parse(text: str) -> RestartPoint:
        match = _TEXT.fullmatch(text.strip()) if isinstance(text, str) else None
        if not match or match[4] != _checksum(match[1]):
            raise ValueError(f"expected the whole text of a Live.restart_point, not {text!r:.200}")
        return RestartPoint(match[2], *map(int, match[3].split()))


def _checksum(body: str) -> str:
    """Exposes a point that was stored only in part."""
    return f"{zlib.crc32(body.encode()):08x}"


def find_start(client: Reader, shard: int | None, stored: RestartPoint | None) -> tuple[RestartPoint, int]:
    """Returns the point to start from, and the newest event. Raises RestartError if `stored` does not fit."""
    takeovers = client._gateways.takeovers
    if stored:
        takeovers.admits(f"{stored.cluster}-{stored.takeover}")
    newest = client._newest_event(shard=shard)
    hello, fills = _first_messages(client, "fills", shard)
    shards = hello.get("shards", ())
    own = next((each for each in shards if each["shard"] == shard), hello)
    participant_id = client.get("/session")["user"]["participantID"]
    cluster = own["clusterID"]
    now = RestartPoint(cluster, participant_id, own["history"], takeovers.latest(cluster), 0, newest, newest, newest)
    if stored is None:
        # The first step's positions rest on the earlier fills and margin events.
        last_change = max(fills["seq"], _first_messages(client, "margin", shard)[1]["seq"])
        return now._replace(seen_seq=min(last_change, newest)), newest

    _check_origin(stored, now, [each.get("clusterID") for each in shards])
    seqs = list(stored.seqs)
    if stored.history < now.history:
        restored_seq = _restored_seq(client, shard, stored, now.history)
        seqs = [min(seq, restored_seq) for seq in seqs]
    if stored.history > now.history or max(seqs) > newest:
        ahead = f"event {max(seqs)} of generation {stored.history}"
        raise RestartError("FUTURE", f"the point is at {ahead}, and the exchange at {newest} of {now.history}")
    if "keptFrom" in fills and fills["keptFrom"]["seq"] > min(seqs) + 1:
        # A query waits for a gateway that is backfilling. Until then, snapshots lack older busts and triggers.
        client.get("/fills", limit=1, shard=shard)
    return now.at(stored.seen_seq, *seqs), newest


def _first_messages(client: Reader, channel: str, shard: int | None) -> tuple[dict[str, Any], dict[str, Any]]:
    """Returns the gateway's hello, and a snapshot of the channel."""
    with client.subscribe(channel, shard=shard) as subscription:
        snapshot = next(iter(subscription))
        return subscription._hello, snapshot


def _check_origin(stored: RestartPoint, now: RestartPoint, shard_clusters: list[str | None]) -> None:
    if stored.cluster != now.cluster:
        if stored.cluster in shard_clusters:
            raise RestartError("OTHER_SESSION", "the point is of another shard")
        raise RestartError("OTHER_EXCHANGE", f"the point is of the cluster {stored.cluster}, not {now.cluster}")
    if stored.participant_id != now.participant_id:
        raise RestartError(
            "OTHER_SESSION", f"the point is of participant {stored.participant_id}, not {now.participant_id}"
        )
    if stored.takeover < now.takeover:
        raise RestartError("BEFORE_TAKEOVER", f"the point is of a site that takeover {now.takeover} has replaced")


def _restored_seq(client: Reader, shard: int | None, stored: RestartPoint, history: int) -> int:
    """Returns the last event that the point's history shares with the current history."""
    restores = client.get("/restores", shard=shard)["restores"]
    kept = next((each["restoredSeq"] for each in restores if each["previousHistory"] == stored.history), None)
    if kept is None or restores[-1]["history"] != history:
        raise RestartError("LOST_IN_RESTORE", "the exchange was restored, and the gateway cannot show what was kept")
    if kept < stored.seen_seq:
        raise RestartError(
            "LOST_IN_RESTORE", f"the program has seen event {stored.seen_seq}, and the backup ended with event {kept}"
        )
    return int(kept)
