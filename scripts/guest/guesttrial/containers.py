"""The trials that need the image: the manual's Compose steps, and the start of the Kubernetes trial."""

from __future__ import annotations

import json
import re
import subprocess

from kubetrial.system import require

from . import logs, manual
from .disk import WORK
from .guest import Guest, step

SELL = {"side": "sell", "type": "limit", "qty": 200, "limit": "10.05"}


def run_compose(guest: Guest) -> None:
    compose = Compose(guest)
    step("import the base image", lambda: import_base_image(guest))
    step("build, start, and send an order", compose.start)
    step("wait for the health checks", compose.await_health)
    step("trade over HTTP", compose.trade_over_http)
    step("trade through the binary gateway", compose.trade_over_tls)
    step("look for warnings", lambda: logs.require_no_warnings(guest.run("docker compose logs")))
    step("stop", compose.stop)


def run_kubernetes(guest: Guest) -> None:
    step("import the base image", lambda: import_base_image(guest))
    step("build the image", lambda: guest.run(manual.BUILD_IMAGE[-1]).splitlines()[-1])
    inside = f"PYTHONPATH={WORK}/scripts/guest:{WORK}/scripts/kubernetes python3 -B -m guesttrial.cluster"
    print("The times below are by the guest's clock", flush=True)
    require(subprocess.call(guest.command(inside), stdin=subprocess.DEVNULL) == 0, "a step on Kubernetes failed")


def import_base_image(guest: Guest) -> None:
    """The guest reaches no registry, so Debian with its JDK takes the name of the Dockerfile's base image."""
    guest.run("""
        systemctl start docker
        docker import --change "ENV JAVA_TOOL_OPTIONS=\\"$JAVA_TOOL_OPTIONS\\"" ~/base-image.tar \\
            $(awk '$1 == "FROM" { print $2 }' Dockerfile)""")


class Compose:
    def __init__(self, guest: Guest) -> None:
        self._guest = guest
        self._function = next(line for line in manual.COMPOSE_UP if line.startswith("tally()"))
        self._token = ""

    def start(self) -> None:
        self._token = self._guest.run("\n".join(manual.COMPOSE_UP), 600).split()[-1]

    def await_health(self) -> str:
        self._guest.run("while docker ps | grep 'health: starting'; do sleep 2; done")
        healthy = self._guest.run("docker ps --quiet --filter health=healthy").split()
        require(len(healthy) == 6, f"{len(healthy)} servers are healthy")
        return "six servers are healthy"

    def trade_over_http(self) -> None:
        """Alice's order of the manual fills half of this one. Her order through the binary gateway fills the rest."""
        bob = self._run("tally participant add BOB\ntally gateway token new BOB").split()[-1]
        self._guest.run(f"{self._curl(bob, 'assets/ABC/orders/makeOrder')} -d '{json.dumps(SELL)}'")
        self._guest.run(f"until {self._curl(self._token, 'fills')} | grep 10.05; do sleep 1; done", 30)

    def trade_over_tls(self) -> None:
        public = re.findall("[0-9a-f]{64}", self._run(manual.COMPOSE_BINARY[0]))[0]
        printed = self._run("\n".join(manual.COMPOSE_BINARY[1:]).replace("PUBLIC-KEY", public))
        require("bought 100 at 10.05" in printed, f"no trade:\n{printed}")

    def stop(self) -> str:
        self._guest.run("docker compose stop")
        fields = "{{.Name}} exit={{.State.ExitCode}} restarts={{.RestartCount}}"
        for state in self._guest.run(f"docker inspect --format '{fields}' $(docker ps -aq)").splitlines():
            require(re.search(" exit=(0|143) restarts=0$", state), state)
        return "no container was restarted or killed"

    def _run(self, script: str) -> str:
        return self._guest.run(f"{self._function}\n{script}")

    @staticmethod
    def _curl(token: str, path: str) -> str:
        return f"curl -sS --fail-with-body http://localhost:8080/api/v1/{path} -H 'Authorization: Bearer {token}'"
