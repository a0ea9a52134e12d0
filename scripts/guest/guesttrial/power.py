"""The power cuts: QEMU is killed under load, and every acknowledged order must be in the book after the next boot."""

from __future__ import annotations

import json
import random
import re
import subprocess
import time
from collections import Counter
from collections.abc import Callable
from functools import partial

from kubetrial.load import BinaryLoad, HttpLoad, Load
from kubetrial.system import TrialError, in_background, require, wait_for

from . import manual, units
from .guest import Guest, step

VENUE = f"{units.HOME}/venue"
TALLY = f"{units.AS_OWNER}\ntally"
SMALL = "fix=off binary=off feeds=1"


def run(guest: Guest) -> None:
    venue = Venue(guest)
    step("start three nodes, a backup and a seal", lambda: venue.start(f"{SMALL} nodes=3 node.snapshotInterval=10s"))
    step("enable the units", venue.enable_units)
    moments: list[tuple[str, Callable[[], None]]] = [("at a random moment", venue.await_any_moment)] * 3
    moments += [("during a snapshot", venue.await_snapshot), ("during a backup", venue.await_backup)]
    random.shuffle(moments)
    for title, moment in moments:
        step(f"cut the power {title}", partial(venue.cut, moment))
        step("boot", lambda: units.await_parts(guest, units.list_parts(guest)))
    step("find every acknowledged order", venue.require_no_loss)
    step("stop, and verify the records", venue.verify)
    step("compare the history with the record", venue.check_history)


def run_without_sync(guest: Guest) -> None:
    """The control: a trial that sees no loss here would prove nothing."""
    venue = Venue(guest)
    step("start a node with durability=memory", lambda: venue.start(f"{SMALL} backup=off seal=off durability=memory"))
    step("write its first files to the disk", lambda: guest.run("sync"))
    step("cut the power at a random moment", lambda: venue.cut(venue.await_any_moment))
    step("start, and accept a loss if asked", venue.accept_loss)
    step("miss an acknowledged order", venue.require_loss)


class Venue:
    def __init__(self, guest: Guest) -> None:
        self._guest = guest
        self._loads: list[Load] = []
        self._token = ""
        Load.pause_seconds = 0.05 * guest.slowdown

    def start(self, settings: str) -> None:
        self._guest.run("\n".join(manual.INSTALL_UNITS[:2]))
        self._guest.run(f"{TALLY} venue init " + " ".join(f"--set {each}" for each in settings.split()))
        self._guest.run(f"{TALLY} venue up")
        self._token = self._guest.run(f"{TALLY} venue customer ALICE").strip()

    def enable_units(self) -> None:
        """They take over at the next boot."""
        self._guest.run(f"cd {units.HOME}\n{manual.INSTALL_UNITS[3]}\nsystemctl enable tallystick.target")
        units.list_parts(self._guest)
        self._guest.run("sync ~/targets")

    def cut(self, await_moment: Callable[[], None]) -> str:
        guest, number = self._guest, len(self._loads) // 2 + 1
        enter = [*guest.enter, "runuser", "-u", "tallystick", "--", "env", "-C", units.HOME]
        loads = [
            BinaryLoad(f"binary{number}", "ALICE", ["ABC"], enter, guest.folder),
            HttpLoad(f"http{number}", "ALICE", ["ABC"], guest.connect_http, "127.0.0.1", self._token),
        ]
        self._loads += loads
        for load in loads:
            load.await_more()
        await_moment()
        for load in loads:
            load.expect_outage()
        guest.cut_power()
        for load in loads:
            load.stop()
        guest.boot()
        return " and ".join(str(len(load.acknowledged)) for load in loads) + " orders were acknowledged"

    def await_any_moment(self) -> None:
        time.sleep(random.uniform(0, 20))

    def await_snapshot(self) -> None:
        """A snapshot begins with a new recording, and is valid once the list of snapshots has it."""
        files = f"{VENUE}/node-0/archive {VENUE}/node-0/cluster/recording.log"
        self._await_between(f"-e create -e modify {files}", "CREATE", "recording.log")

    def await_backup(self) -> None:
        """An increment begins with a draft, and is valid once it has a manifest."""
        self._await_between(f"-r -e create -e moved_to {VENUE}/backup", "/drafts/", "/manifests/")

    def accept_loss(self) -> str:
        try:
            self._guest.run(f"{TALLY} venue up")
            return "the node started"
        except TrialError as refusal:
            position = re.search(r"acceptLoss=\d+", str(refusal))
            if not position:
                raise
        self._guest.run(f"echo node.{position[0]} >>{VENUE}/venue.conf\n{TALLY} venue up")
        return f"the node asked for {position[0]}"

    def require_no_loss(self) -> str:
        lost = self._lost_orders()
        require(not lost, f"{len(lost)} orders are lost, such as {lost[:10]}")
        return f"{self._acknowledged()} orders, each once"

    def require_loss(self) -> str:
        lost = self._lost_orders()
        require(lost, "no order is lost, so the cut does not discard what was not synced")
        return f"{len(lost)} of {self._acknowledged()} are lost"

    def verify(self) -> str:
        self._guest.run(f"systemctl stop tallystick.target {units.SERVICES}")
        folders = " ".join(f"--dir venue/{each}" for each in ("node-0", "node-1", "node-2", "backup"))
        report = self._guest.run(f"{TALLY} log verify {folders} --seal venue/seal")
        (self._guest.folder / "verify.txt").write_text(report)
        return report.splitlines()[-1]

    def check_history(self) -> str:
        renamed = self._guest.run(f"find {VENUE}/gateway -maxdepth 1 -name 'history_before*'").strip()
        require(not renamed, f"the history was rebuilt: {renamed}")
        report = self._guest.run(f"{TALLY} log export check --dir venue/node-0 --to duckdb:venue/export.duckdb")
        return report.splitlines()[0]

    def _acknowledged(self) -> int:
        return sum(len(load.acknowledged) for load in self._loads)

    def _lost_orders(self) -> list[str]:
        orders = json.loads(self._guest.run(f"{TALLY} order open --json --as ALICE"))["orders"]
        found = Counter(order["textId"] for order in orders)
        acknowledged = Counter(each for load in self._loads for each in load.acknowledged)
        in_flight = Counter(f"{load.name}-{len(load.acknowledged)}" for load in self._loads)
        extra = found - acknowledged - in_flight
        require(not extra, f"too many orders: {list(extra)}")
        return list(acknowledged - found)

    def _await_between(self, watched: str, begin: str, end: str) -> None:
        """Returns at a random moment after a file event with the text `begin`, and before one with the text `end`."""
        command = self._guest.command(f"inotifywait -mq {watched}")
        watcher = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True)
        began: list[float] = []

        def follow() -> None:
            for event in watcher.stdout or []:
                if end in event:
                    began.clear()
                elif begin in event and not began:
                    began.append(time.monotonic())
            watcher.wait()

        in_background(follow)
        delay = random.uniform(0, 0.04 * self._guest.slowdown)
        while True:
            wait_for(f"a file event with {begin}", lambda: began, pause=0.002)
            time.sleep(delay)
            if began:
                return
            delay /= 2
