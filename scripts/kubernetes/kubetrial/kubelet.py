"""Follows the API server, and does what the machines of a cluster would do."""

from __future__ import annotations

import time
from abc import ABC, abstractmethod
from pathlib import Path

from . import policy, volumes
from .api import Api, Json
from .control_plane import MACHINES
from .names import NameServer
from .pod import Pod
from .system import in_background


class Machines(ABC):
    """What runs the pods of a trial."""

    count: int

    def __init__(self) -> None:
        # Containers that exited, failed a probe, or outstayed their grace.
        self.mishaps: list[str] = []
        # The API's pods at the last look.
        self.listed: list[Json] = []

    @abstractmethod
    def enter(self, pod: Json) -> list[str]:
        """What a command begins with to run in the pod's first container."""

    @abstractmethod
    def log(self, pod: Json) -> Path:
        """The output of the pod's first container."""

    @abstractmethod
    def resolve(self, name: str, seconds_ago: float) -> list[str]:
        """The addresses that a Service's name had."""


class Kubelet(Machines):
    count = len(MACHINES)

    def __init__(self, api: Api, folder: Path) -> None:
        super().__init__()
        self._names = NameServer()
        self._api = api
        self._folder = folder
        self._pods: dict[str, Pod] = {}
        in_background(self._follow)

    def enter(self, pod: Json) -> list[str]:
        return self._running(pod).sandboxes[pod["spec"]["containers"][0]["name"]].enter()

    def log(self, pod: Json) -> Path:
        return self._running(pod).log(pod["spec"]["containers"][0]["name"])

    def resolve(self, name: str, seconds_ago: float) -> list[str]:
        return self._names.resolve(name, seconds_ago)

    def answers(self) -> list[str]:
        """The last answer to a probe of each container."""
        pods = [pod for pod in list(self._pods.values()) if not pod.has_ended()]
        return [f"{pod.name} {name}: {text}" for pod in pods for name, text in list(pod.answers.items()) if text]

    def _running(self, pod: Json) -> Pod:
        return self._pods[pod["metadata"]["uid"]]

    def _follow(self) -> None:
        while True:
            pods = self._api.items("pods")
            self._reconcile({pod["metadata"]["uid"]: pod for pod in pods if "nodeName" in pod["spec"]})
            policies = self._api.items("networkpolicies")
            for pod in pods:
                if pod["metadata"]["uid"] in self._pods:
                    self._running(pod).enforce(policy.rules(pod, pods, policies))
            self._names.update(self._api.items("endpointslices"))
            volumes.provision(self._api, self._folder / "volumes", pods)
            self.listed = pods
            time.sleep(0.5)

    def _reconcile(self, scheduled: dict[str, Json]) -> None:
        for uid, running in self._pods.items():
            if uid not in scheduled:
                running.end(0)
        for uid, pod in scheduled.items():
            # A volume goes to a new pod only after the old one has ended.
            taken = {running.name for running in self._pods.values() if not running.has_ended()}
            if uid not in self._pods and pod["metadata"]["name"] not in taken:
                self._pods[uid] = Pod(self._api, self._folder, pod, self.mishaps)
            if uid in self._pods and "deletionTimestamp" in pod["metadata"]:
                self._pods[uid].end(pod["metadata"]["deletionGracePeriodSeconds"])
