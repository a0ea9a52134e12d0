"""The life of one pod: its start, its containers' probes and restarts, its status, and its end."""

from __future__ import annotations

import shutil
import signal
import threading
import time
from pathlib import Path

from . import volumes
from .api import Api, Json, RefusedError
from .network import PodNetwork
from .probes import Probe
from .sandbox import Place, Sandbox
from .system import call, in_background

GONE = (404, 409, 422)


class Pod:
    def __init__(self, api: Api, folder: Path, pod: Json, mishaps: list[str]) -> None:
        self.name: str = pod["metadata"]["name"]
        self.network = PodNetwork()
        self.sandboxes: dict[str, Sandbox] = {}
        self.answers: dict[str, str] = {}
        self._api = api
        self._folder = folder
        self._pod = pod
        self._mishaps = mishaps
        self._ready: set[str] = set()
        self._ending = threading.Event()
        self._kill_at = float("inf")
        self._rules = ""
        self._lock = threading.Lock()
        self._has_network = True
        self._life = in_background(self._live)

    def end(self, grace_seconds: float) -> None:
        self._kill_at = min(self._kill_at, time.monotonic() + grace_seconds)
        self._ending.set()

    def has_ended(self) -> bool:
        return not self._life.is_alive()

    def enforce(self, rules: str) -> None:
        with self._lock:
            if self._has_network and rules != self._rules:
                call(*self.network.enter(), "nft", "-f", "-", text=rules)
                self._rules = rules

    def log(self, container: str) -> Path:
        return self._folder / "logs" / f"{self.name}.{container}.{self.network.address}.log"

    def _live(self) -> None:
        spec = self._pod["spec"]
        home = self._folder / "pods" / self.network.name
        home.mkdir(parents=True)
        group = spec["securityContext"]["fsGroup"]
        mounts = {
            each["name"]: volumes.prepare(self._api, each, home / each["name"], group) for each in spec["volumes"]
        }
        place = Place(self._pod, self.network, home, mounts, self._folder / "build")
        place.write_etc()
        self._report("Pending", False)
        for container in spec.get("initContainers", []):
            self._keep_running(place, container, until_done=True)
        until_done = spec["restartPolicy"] != "Always"
        threads = [self._start(place, each, until_done) for each in spec["containers"]]
        reported = None
        while any(thread.is_alive() for thread in threads):
            is_ready = len(self._ready) == len(threads) and not self._ending.is_set()
            if is_ready != reported:
                self._report("Running", is_ready)
                reported = is_ready
            time.sleep(0.1)
        if not self._ending.is_set():
            self._report("Succeeded", False)
        with self._lock:
            self._has_network = False
            self.network.remove()
        for mount in filter(Path.is_mount, mounts.values()):
            call("umount", mount)
        shutil.rmtree(home)
        self._ending.wait()
        self._send("DELETE", "", {"gracePeriodSeconds": 0, "preconditions": {"uid": self._pod["metadata"]["uid"]}})

    def _start(self, place: Place, container: Json, until_done: bool) -> threading.Thread:
        return in_background(lambda: self._keep_running(place, container, until_done))

    def _keep_running(self, place: Place, container: Json, until_done: bool) -> None:
        name = container["name"]
        sandbox = self.sandboxes[name] = Sandbox(self._api, place, container)
        pause = 0.0
        while not self._ending.wait(pause):
            sandbox.start(self.log(name))
            self._probe(sandbox, container)
            self._ready.discard(name)
            self._stop(sandbox, container)
            if self._ending.is_set() or (until_done and sandbox.exit_code() == 0):
                return
            if not until_done:
                self._mishaps.append(f"{self.name} exited with {sandbox.exit_code()}: see {self.log(name)}")
            pause = min(max(10, 2 * pause), 300)

    def _probe(self, sandbox: Sandbox, container: Json) -> None:
        """Returns when the container has exited, or is to be stopped."""
        name = container["name"]
        kinds = ("startupProbe", "livenessProbe", "readinessProbe")
        startup, liveness, readiness = (Probe(container, kind, self.network.address) for kind in kinds)
        while not self._ending.wait(0.1) and sandbox.exit_code() is None:
            for probe in (liveness, readiness) if startup.passes else (startup,):
                probe.run_if_due()
            self.answers[name] = readiness.answer or startup.answer
            if startup.gave_up or liveness.gave_up:
                self._mishaps.append(f"{self.name} failed its probe: {liveness.answer or startup.answer}")
                return
            (self._ready.add if readiness.passes else self._ready.discard)(name)

    def _stop(self, sandbox: Sandbox, container: Json) -> None:
        deadline = time.monotonic() + self._pod["spec"]["terminationGracePeriodSeconds"]
        is_graceful = time.monotonic() < self._kill_at
        if is_graceful:
            if "lifecycle" in container and sandbox.exit_code() is None:
                call(*sandbox.enter(), *container["lifecycle"]["preStop"]["exec"]["command"])
            sandbox.signal(signal.SIGTERM)
        while sandbox.exit_code() is None and time.monotonic() < min(deadline, self._kill_at):
            time.sleep(0.05)
        if is_graceful and sandbox.exit_code() is None and "livenessProbe" in container:
            self._mishaps.append(f"{self.name} did not stop within its grace: see {self.log(container['name'])}")
        while sandbox.exit_code() is None:
            sandbox.signal(signal.SIGKILL)
            time.sleep(0.05)

    def _report(self, phase: str, is_ready: bool) -> None:
        now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        ready = {"type": "Ready", "status": str(is_ready), "lastTransitionTime": now}
        address = self.network.address
        status = {"phase": phase, "podIP": address, "podIPs": [{"ip": address}], "conditions": [ready]}
        self._send("PATCH", "/status", {"metadata": {"uid": self._pod["metadata"]["uid"]}, "status": status})

    def _send(self, method: str, part: str, body: Json) -> None:
        try:
            self._api.send(method, f"pods/{self.name}{part}", body)
        except RefusedError as refusal:
            # A pod that is deleted by force leaves the API before it ends here.
            if refusal.status not in GONE:
                raise
