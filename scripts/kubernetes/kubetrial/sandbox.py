"""Runs a container's command as process 1, with the pod's user, name, network and mounts.

This machine's /usr and JDK stand in for the image. The rest follows the Dockerfile.
"""

from __future__ import annotations

import contextlib
import json
import os
import re
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path

from . import names, volumes
from .api import Api, Json
from .network import PodNetwork
from .system import require

JDK = Path(shutil.which("java") or "/usr/bin/java").resolve().parents[1]
SYSTEM = ["/usr", "/bin", "/sbin", "/lib", "/lib64", "/sys", "/etc/alternatives", "/etc/ld.so.cache", "/etc/ssl"]
IMAGE_ENVIRONMENT = {"PATH": f"/opt/tallystick/bin:{JDK}/bin:/usr/bin:/bin", "HOME": "/data", "LANG": "C.UTF-8"}


@dataclass
class Place:
    """What the containers of a pod share."""

    pod: Json
    network: PodNetwork
    folder: Path
    volumes: dict[str, Path]
    build: Path

    @property
    def hostname(self) -> str:
        return str(self.pod["spec"].get("hostname", self.pod["metadata"]["name"]))

    def write_etc(self) -> None:
        subdomain = self.pod["spec"].get("subdomain")
        full_name = f"{self.hostname}.{subdomain}.{names.DOMAIN} " if subdomain else ""
        files = {
            "hosts": f"127.0.0.1 localhost\n{self.network.address} {full_name}{self.hostname}\n",
            "resolv.conf": names.RESOLV_CONF,
            "nsswitch.conf": "passwd: files\ngroup: files\nhosts: files dns\n",
            "passwd": "root:x:0:0::/root:/bin/sh\ntally:x:10001:10001::/data:/bin/sh\n",
            "group": "root:x:0:\ntally:x:10001:\n",
        }
        (self.folder / "etc").mkdir()
        for name, text in files.items():
            (self.folder / "etc" / name).write_text(text)


class Sandbox:
    def __init__(self, api: Api, place: Place, container: Json) -> None:
        self._place = place
        self._container = container
        self._environment = {**IMAGE_ENVIRONMENT, "HOSTNAME": place.hostname}
        for variable in container.get("env", []):
            self._environment[variable["name"]] = self._value(api, variable)
        self._process: subprocess.Popen[bytes] | None = None
        self._pid = 0

    def start(self, log: Path) -> None:
        words = self._container.get("command", ["tally"]) + self._container.get("args", [])
        reading, writing = os.pipe()
        with log.open("a") as output, os.fdopen(reading) as info:
            self._process = subprocess.Popen(
                [*self._bubblewrap(), "--info-fd", str(writing), *self._as_user(), *map(self._expand, words)],
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
                pass_fds=[writing],
            )
            os.close(writing)
            text = info.read()
        require(text, f"bwrap did not start: see {log}")
        self._pid = json.loads(text)["child-pid"]

    def exit_code(self) -> int | None:
        return self._process.poll() if self._process else 0

    def signal(self, number: int) -> None:
        if self.exit_code() is None:
            with contextlib.suppress(ProcessLookupError):
                os.kill(self._pid, number)

    def enter(self) -> list[str]:
        """What a command begins with to run in it, as by `kubectl exec`."""
        namespaces = ["--mount", "--uts", "--ipc", "--net", "--pid", "--root", "--wd"]
        return ["nsenter", f"--target={self._pid}", *namespaces, *self._as_user()]

    def _bubblewrap(self) -> list[str]:
        place = self._place
        words = [*place.network.enter(), "bwrap", "--unshare-pid", "--as-pid-1", "--unshare-ipc", "--unshare-uts"]
        words += ["--hostname", place.hostname, "--proc", "/proc", "--dev", "/dev", "--dir", "/etc", "--dir", "/opt"]
        for path in [*SYSTEM, *map(str, Path("/etc").glob("java*")), str(JDK)]:
            words += ["--ro-bind-try", path, path]
        for file in (place.folder / "etc").iterdir():
            words += ["--ro-bind", str(file), f"/etc/{file.name}"]
        words += ["--ro-bind", str(place.build), "/opt/tallystick", "--dir", "/data", "--chdir", "/data"]
        for mount in self._container.get("volumeMounts", []):
            bind = "--ro-bind" if mount.get("readOnly") else "--bind"
            words += [bind, str(place.volumes[mount["name"]]), mount["mountPath"]]
        return [*words, "--remount-ro", "/"]

    def _as_user(self) -> list[str]:
        security = self._place.pod["spec"]["securityContext"]
        user = [f"--reuid={security['runAsUser']}", f"--regid={security['runAsGroup']}"]
        rights = [f"--groups={security['fsGroup']}", "--no-new-privs", "--inh-caps=-all", "--bounding-set=-all"]
        return ["setpriv", *user, *rights, "env", "-i", *(f"{name}={text}" for name, text in self._environment.items())]

    def _value(self, api: Api, variable: Json) -> str:
        origin = variable.get("valueFrom")
        if origin is None:
            return self._expand(variable.get("value", ""))
        if "secretKeyRef" in origin:
            key = origin["secretKeyRef"]["key"]
            return volumes.read(api, "secrets", origin["secretKeyRef"]["name"], key)[key].decode()
        fields = {f"metadata.labels['{key}']": text for key, text in self._place.pod["metadata"]["labels"].items()}
        return str({**fields, "status.podIP": self._place.network.address}[origin["fieldRef"]["fieldPath"]])

    def _expand(self, text: str) -> str:
        return re.sub(r"\$\((\w+)\)", lambda found: self._environment.get(found[1], found[0]), text)
