"""The installed chart, as an operator sees it."""

from __future__ import annotations

import base64
import copy
import re
import secrets
from pathlib import Path

from . import names, probes
from .api import Api, Json, is_ready
from .kubelet import Machines
from .system import CHECKOUT, call, in_background, wait_for

# With this name, the variables that Kubernetes makes for Services would look like a node's settings.
NAME = "tallystick"
BINARY_GATEWAY = f"{NAME}-binary.{names.DOMAIN}"
HERE = CHECKOUT / "scripts/kubernetes"


class Release:
    def __init__(self, api: Api, machines: Machines, folder: Path) -> None:
        self._api = api
        self._machines = machines
        self._folder = folder
        self._options: list[str] = []

    def install(self, shards: int, values: list[Path]) -> None:
        keys = {f"{name}.key": self._new_key(name) for name in ("nodes", "gateway", "reader", "seal", "relay", "purge")}
        self._secret(f"{NAME}-keys", {**keys, "cookie.secret": secrets.token_hex(32).encode()})
        self._secret(f"{NAME}-operator", {"operator.key": self._new_key("operator")})
        self._secret(f"{NAME}-tls", self._new_key_store())
        public = re.findall("[0-9a-f]{64}", self.tally_here("keys", "show", self._folder / "operator.key"))[0]
        files = [f"--values={file}" for file in values]
        self._options = [*files, f"--set=shards={shards}", f"--set-string=keys.bootstrap[0]={public}"]
        self._helm("install", *self._options)

    def reinstall(self, *options: str) -> None:
        self._helm("install", *self._options, *options)

    def rehearse_install(self) -> None:
        call("helm", "install", NAME, HERE / "tallystick", "--dry-run=server", *self._options)

    def upgrade(self, *options: str) -> None:
        self._helm("upgrade", "--reuse-values", *options)

    def uninstall(self) -> None:
        call("helm", "uninstall", NAME)
        wait_for("the pods to end", lambda: not self.pods())

    def pods(self, component: str = "", shard: int | None = None) -> list[Json]:
        wanted = {"app.kubernetes.io/instance": NAME}
        if component:
            wanted["app.kubernetes.io/component"] = component
        if shard is not None:
            wanted["tallystick.org/shard"] = str(shard)
        return [pod for pod in self._machines.listed if wanted.items() <= pod["metadata"].get("labels", {}).items()]

    def await_ready(self) -> None:
        def is_settled() -> bool:
            return all(is_ready(pod) or pod["status"]["phase"] == "Succeeded" for pod in self.pods())

        wait_for("all pods to be ready", is_settled)

    def metric(self, node: Json, name: str) -> float:
        page = probes.get(node["status"]["podIP"], 9100, "/metrics")[1]
        found = re.search(rf"^tallystick_{name}(?:{{.*}})? (.+)$", page, re.MULTILINE)
        return float(found[1]) if found else -1

    def member(self, shard: int, leads: bool) -> Json:
        def look() -> Json | None:
            role = 2 if leads else 0
            return next((pod for pod in self.pods("node", shard) if self.metric(pod, "cluster_role") == role), None)

        return wait_for("a leader" if leads else "a follower", look)

    def tally(self, *words: str, text: str = "") -> str:
        """Runs a command in the terminal's pod."""
        return call(*self._machines.enter(next(filter(is_ready, self.pods("terminal")))), "tally", *words, text=text)

    def tally_here(self, *words: object) -> str:
        return call(self._folder / "build/bin/tally", "-J-XX:TieredStopAtLevel=1", *words)

    def start_client(self, name: str, labels: Json) -> Json:
        """A pod like the terminal's that is no part of the release. It is created only once."""
        if all(pod["metadata"]["name"] != name for pod in self._machines.listed):
            spec = copy.deepcopy(self.pods("terminal")[0]["spec"])
            self._api.send("POST", "pods", {"metadata": {"name": name, "labels": labels}, "spec": spec})
        return self.await_pod(name)

    def await_pod(self, name: str, not_uid: str = "") -> Json:
        def look() -> Json | None:
            named = [pod for pod in self._machines.listed if pod["metadata"]["name"] == name]
            return next((pod for pod in named if is_ready(pod) and pod["metadata"]["uid"] != not_uid), None)

        return wait_for(f"{name} to be ready", look)

    def _helm(self, verb: str, *options: str) -> None:
        command = ["helm", verb, NAME, HERE / "tallystick", "--wait", "--wait-for-jobs", "--timeout=10m", *options]
        helm = in_background(lambda: call(*command, seconds=660))

        wait_for(f"helm {verb}", lambda: not helm.is_alive(), 700)
        self.await_ready()

    def _new_key(self, name: str) -> bytes:
        file = self._folder / f"{name}.key"
        call("openssl", "genpkey", "-algorithm", "ed25519", "-out", file)
        return file.read_bytes()

    def _new_key_store(self) -> dict[str, bytes]:
        key, certificate, store = (self._folder / f"tls.{ending}" for ending in ("key", "pem", "p12"))
        subject = ["-subj", "/CN=trial", "-addext", f"subjectAltName=DNS:{BINARY_GATEWAY}"]
        call("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", *subject, "-keyout", key, "-out", certificate)
        call("openssl", "pkcs12", "-export", "-inkey", key, "-in", certificate, "-passout", "pass:trial", "-out", store)
        return {"keystore.p12": store.read_bytes(), "password": b"trial"}

    def _secret(self, name: str, files: dict[str, bytes]) -> None:
        data = {key: base64.b64encode(content).decode() for key, content in files.items()}
        self._api.send("POST", "secrets", {"metadata": {"name": name}, "data": data})
