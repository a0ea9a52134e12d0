"""What the trial does, and what it expects."""

from __future__ import annotations

import json
import os
import random
import socket
import sys
import time
from collections import Counter
from collections.abc import Callable
from pathlib import Path

from . import control_plane, names, network, probes, volumes
from .api import Api, Json, RefusedError, is_ready
from .kubelet import Kubelet, Machines
from .load import BinaryLoad, HttpLoad, Load
from .release import BINARY_GATEWAY, HERE, NAME, Release
from .system import TrialError, call, in_background, require, wait_for

ROW = "{:<44} {:>7} {:>9} {:>9} {:>9}  {}"
GATEWAY = f"{NAME}-gateway.{names.DOMAIN}"
# How long kube-proxy still sends connections to a pod that has left its Service.
PROXY_LAG_SECONDS = 3


def run(folder: Path, port: int, shards: int, values: list[Path]) -> None:
    os.umask(0o022)
    (folder / "logs").mkdir()
    network.start()
    api = control_plane.start(folder, port)
    control_plane.add_machines(api)
    kubelet = Kubelet(api, folder)
    trial = Trial(api, kubelet, folder, shards)
    try:
        trial.step("install the chart", lambda: trial.install([HERE / "trial-values.yaml", *values]))
        trial.step("make the first trade", trial.trade)
        trial.step("ask each gateway for the seal", trial.ask_for_seal)
        trial.step("call from a pod without the client's label", trial.call_as_stranger)
        trial.step("start the load", trial.start_load)
        trial.step("no fault", lambda: time.sleep(5))
        trial.step("delete a follower's pod", lambda: trial.delete(leads=False))
        trial.step("delete the leader's pod", lambda: trial.delete(leads=True))
        trial.step("kill the leader's pod", lambda: trial.delete(leads=True, gracePeriodSeconds=0))
        trial.step("delete the leader's pod and its volume", trial.lose_volume)
        trial.step("roll an update", trial.roll)
        trial.step("evict two members", trial.evict)
        trial.step("find every acknowledged order", trial.find_orders)
        trial.step("uninstall, and compare the records", trial.compare_records)
        trial.step("lose all members' volumes, and take over", trial.take_over)
    except TrialError:
        print("The last answers to probes:", *kubelet.answers(), *kubelet.mishaps, sep="\n  ", file=sys.stderr)
        raise
    print("PASSED")


class Trial:
    def __init__(self, api: Api, machines: Machines, folder: Path, shards: int) -> None:
        self._api = api
        self._machines = machines
        self._folder = folder
        self._release = Release(api, machines, folder)
        self._symbols = [f"ABC{shard}" for shard in range(shards)]
        self._shard = shards - 1
        self._loads: list[Load] = []
        print(ROW.format("", "", "longest", "silence", "", "").rstrip())
        print(ROW.format("step", "took", "binary", "HTTP", "TLS", "").rstrip(), flush=True)

    def step(self, title: str, work: Callable[[], str | None]) -> None:
        began = time.monotonic()
        is_under_load = bool(self._loads)
        note = work()
        self._release.await_ready()
        for load in self._loads:
            load.await_more()
        require(not self._machines.mishaps, "; ".join(self._machines.mishaps))
        silences = [f"{load.longest_silence(began):.2f} s" for load in self._loads if is_under_load] or [""] * 3
        print(ROW.format(title, f"{time.monotonic() - began:.0f} s", *silences, note or "").rstrip(), flush=True)

    def install(self, values: list[Path]) -> str:
        self._release.install(len(self._symbols), values)
        machines = {pod["spec"]["nodeName"] for pod in self._release.pods("node", self._shard)}
        require(len(machines) == self._machines.count, f"the members share machines: {machines}")
        return f"{sum(map(is_ready, self._release.pods()))} pods are ready"

    def trade(self) -> None:
        keys = json.loads(self._release.tally("keys", "list", "--json"))["keys"]
        roles = {role for key in keys if key["client"] == "gateway" for role in key["roles"]}
        require(roles == {"view", "trade", "risk"}, f"the gateways' key has {roles}")
        lines = [f"instrument add {symbol} --shard {shard}" for shard, symbol in enumerate(self._symbols)]
        for line in [*lines, "participant add ALICE", "participant add BOB", "participant add CAROL"]:
            self._release.tally(*line.split())
        for symbol in self._symbols:
            self._release.tally(*f"order sell 100 {symbol} at 10.05 --as ALICE".split())
            answer = self._release.tally(*f"order buy 100 {symbol} at 10.05 --as BOB".split())
            require("bought 100 at 10.05" in answer, f"no trade: {answer}")

    def ask_for_seal(self) -> str:
        def have_checkpoints() -> bool:
            addresses = [pod["status"]["podIP"] for pod in self._release.pods("gateway") if is_ready(pod)]
            queries = [f"?shard={shard}" for shard in range(len(self._symbols))] if self._shard else [""]
            paths = [f"/api/v1/seal/checkpoint{query}" for query in queries]
            answers = [probes.get(each, 8080, path, host=f"{GATEWAY}:8080") for each in addresses for path in paths]
            return {status for status, _ in answers} == {200}

        wait_for("a checkpoint at every gateway", have_checkpoints)
        return "each has a checkpoint"

    def call_as_stranger(self) -> str:
        enter = self._machines.enter(self._release.start_client("stranger", {}))
        wait_for("the gateway's name", lambda: self._machines.resolve(GATEWAY, names.CACHE_SECONDS))
        call(*enter, "bash", "-c", f"exec 3<>/dev/tcp/{GATEWAY}/8080", seconds=30)
        try:
            call(*enter, "tally", "instrument", "list", "--shard=0", "--timeout=3")
        except TrialError as failure:
            require("no leader" in str(failure), str(failure))
            return "it reaches the gateway, and no member"
        raise TrialError("the network policy let a stranger in")

    def start_load(self) -> None:
        enter = self._machines.enter(self._release.start_client("client", {"tallystick.org/client": NAME}))
        token = self._release.tally("gateway", "token", "new", "BOB").strip()
        stranger = self._machines.enter(self._release.start_client("stranger", {}))
        call(*stranger, "tee", "/data/tls.pem", text=(self._folder / "tls.pem").read_text())
        gateway = [f"--gateway=tls://{BINARY_GATEWAY}:9880", "--tls-ca=/data/tls.pem"]
        self._loads = [
            BinaryLoad("binary", "ALICE", self._symbols, enter, self._folder / "logs"),
            HttpLoad("http", "BOB", self._symbols, self._connect, GATEWAY, token),
            BinaryLoad("TLS", "CAROL", self._symbols, stranger, self._folder / "logs", *gateway),
        ]

    def delete(self, leads: bool, **options: int) -> str:
        pod = self._release.member(self._shard, leads)
        self._api.send("DELETE", f"pods/{pod['metadata']['name']}", options)
        return self._await_return(pod)

    def lose_volume(self) -> str:
        pod = self._release.member(self._shard, leads=True)
        claim = f"data-{pod['metadata']['name']}"
        lost = volumes.folder_of(self._api, claim)
        self._api.send("DELETE", f"persistentvolumeclaims/{claim}")
        self._api.send("DELETE", f"pods/{pod['metadata']['name']}")
        note = self._await_return(pod)
        require(volumes.folder_of(self._api, claim) != lost, "the pod has its old volume")
        log = self._machines.log(self._release.await_pod(pod["metadata"]["name"]))
        require("reseed" in log.read_text(), f"the node did not reseed itself: see {log}")
        return f"{note}, reseeded"

    def roll(self) -> str:
        old = {pod["metadata"]["uid"] for pod in self._release.pods()}
        fewest = [3]
        is_rolling = True

        def count() -> None:
            while is_rolling:
                fewest.append(sum(map(is_ready, self._release.pods("node", self._shard))))
                time.sleep(0.2)

        in_background(count)
        failed = sum(load.failed_connections for load in self._loads)
        self._release.upgrade("--set=image.tag=next")
        wait_for("all old pods to go", lambda: old.isdisjoint(pod["metadata"]["uid"] for pod in self._release.pods()))
        is_rolling = False
        require(min(fewest) == 2, f"at one time, {min(fewest)} members were ready")
        failed = sum(load.failed_connections for load in self._loads) - failed
        require(failed == 0, f"{failed} connections to gateways failed")
        return "all pods are new; one member at a time"

    def evict(self) -> str:
        budget = f"poddisruptionbudgets/{NAME}-shard-{self._shard}"
        wait_for("the budget", lambda: self._api.send("GET", budget)["status"]["disruptionsAllowed"])
        first, second = self._release.member(self._shard, leads=False), self._release.member(self._shard, leads=True)
        require(self._is_evicted(first), "the first eviction was refused")
        require(not self._is_evicted(second), "the second eviction was allowed")
        return f"{self._await_return(first)}; the second was refused"

    def find_orders(self) -> str:
        loads, self._loads = self._loads, []
        for load in loads:
            load.stop()
        for load in loads:
            answer = json.loads(self._release.tally("order", "open", "--json", "--as", load.participant))
            found, sent = Counter(order.get("textId") for order in answer["orders"]), Counter(load.acknowledged)
            require(found == sent, f"lost: {list(sent - found)}; too many: {list(found - sent)}")
        return " and ".join(str(len(load.acknowledged)) for load in loads) + " orders, each once"

    def compare_records(self) -> str:
        shards = range(len(self._symbols))
        events = [self._await_same_events(shard) for shard in shards]
        self._release.uninstall()
        for shard in shards:
            folders = [self._volume(f"data-{NAME}-shard-{shard}-{member}") / "node" for member in range(3)]
            folders.append(self._volume(f"{NAME}-backup-{shard}") / "backup")
            seal = self._volume(f"{NAME}-seal-{shard}") / "seal"
            self._release.tally_here("log", "verify", *(f"--dir={each}" for each in folders), f"--seal={seal}")
        return f"nodes, backup and seal agree; {sum(events):.0f} events"

    def take_over(self) -> str:
        def claims() -> list[str]:
            found = (claim["metadata"]["name"] for claim in self._api.items("persistentvolumeclaims"))
            return [name for name in found if name.startswith("data-")]

        for claim in claims():
            self._api.send("DELETE", f"persistentvolumeclaims/{claim}")
        wait_for("the claims to go", lambda: not claims())
        source = f'--set-json=restore.claim="{NAME}-backup-{{shard}}"'
        try:
            self._release.rehearse_install()
        except TrialError as failure:
            require("an empty exchange would start" in str(failure), str(failure))
        else:
            raise TrialError("an empty exchange started beside the backup")
        self._release.reinstall("--set=restore.id=trial,restore.takeOver=true", source)
        self.delete(leads=False)
        self._release.upgrade("--set=restore.id=,restore.takeOver=false")
        order = f"order sell 100 {self._symbols[self._shard]} at 10.05 --as ALICE".split()
        try:
            self._release.tally(*order)
        except TrialError as failure:
            require("closed after a restore" in str(failure), str(failure))
        else:
            raise TrialError("the market was open after the takeover")
        self._release.tally("cluster", "open")
        self._release.tally(*order)
        return "closed until it was opened"

    def _connect(self) -> socket.socket | None:
        addresses = self._machines.resolve(GATEWAY, PROXY_LAG_SECONDS)
        return socket.create_connection((random.choice(addresses), 8080), timeout=1) if addresses else None

    def _await_same_events(self, shard: int) -> float:
        nodes = self._release.pods("node", shard)
        last = max(self._release.metric(node, "event_sequence") for node in nodes)
        record = self._release.pods("record", shard)[0]
        wait_for("all members", lambda: all(self._release.metric(node, "event_sequence") >= last for node in nodes))
        wait_for("the backup", lambda: self._release.metric(record, "backup_last_event") > 0)
        return last

    def _volume(self, claim: str) -> Path:
        return volumes.folder_of(self._api, claim)

    def _is_evicted(self, pod: Json) -> bool:
        name = pod["metadata"]["name"]
        eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}}
        try:
            self._api.send("POST", f"pods/{name}/eviction", eviction)
            return True
        except RefusedError as refusal:
            require("disruption budget" in str(refusal), str(refusal))
            return False

    def _await_return(self, old: Json) -> str:
        new = self._release.await_pod(old["metadata"]["name"], old["metadata"]["uid"])
        member = old["metadata"]["labels"]["apps.kubernetes.io/pod-index"]
        return f"member {member}: {old['status']['podIP']} to {new['status']['podIP']}"
