"""Follows the API server, and does what the machines of a cluster would do."""

from __future__ import annotations

import time
from pathlib import Path

from . import policy, volumes
from .api import Api, Json
from .names import NameServer
from .pod import Pod
from .system import in_background


class Kubelet:
    def __init__(self, api: Api, folder: Path) -> None:
        self.names = NameServer()
        # Containers that exited, failed a probe, or outstayed their grace.
        self.mishaps: list[str] = []
        # The API's pods at the last look.
        self.listed: list[Json] = []
        self._api = api
        self._folder = folder
        self._pods: dict[str, Pod] = {}
        in_background(self._follow)

    def running(self, pod: Json) -> Pod:
        return self._pods[pod["metadata"]["uid"]]

    def answers(self) -> list[str]:
        """The last answer to a probe of each container."""
        pods = [pod for pod in list(self._pods.values()) if not pod.has_ended()]
        return [f"{pod.name} {name}: {text}" for pod in pods for name, text in list(pod.answers.items()) if text]

    def _follow(self) -> None:
        while True:
            pods = self._api.items("pods")
            self._reconcile({pod["metadata"]["uid"]: pod for pod in pods if "nodeName" in pod["spec"]})
            policies = self._api.items("networkpolicies")
            for pod in pods:
                if pod["metadata"]["uid"] in self._pods:
                    self.running(pod).enforce(policy.rules(pod, pods, policies))
            self.names.update(self._api.items("endpointslices"))
            if any("nodeName" not in pod["spec"] for pod in pods):
                for claim in self._api.items("persistentvolumeclaims"):
                    volumes.provision(self._api, self._folder / "volumes", claim)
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
