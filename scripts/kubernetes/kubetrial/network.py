"""A bridge in the trial's own network namespace, and a namespace on it for each pod. No address is used twice."""

from __future__ import annotations

import itertools

from .system import call

MTU = 1400
HOST = "10.244.0.1"
BRIDGE = "trial"
_numbers = itertools.count(1)


def start() -> None:
    # `ip netns` keeps its names in /run. This mount is private to the trial.
    call("mount", "-t", "tmpfs", "trial", "/run")
    add_bridge()


def add_bridge() -> None:
    _ip(
        [],
        "link set lo up",
        # Without an address of its own, a bridge changes it with its links.
        f"link add {BRIDGE} address 02:00:00:00:00:01 mtu {MTU} type bridge",
        f"address add {HOST}/16 dev {BRIDGE}",
        f"link set {BRIDGE} up",
    )


class PodNetwork:
    def __init__(self) -> None:
        number = next(_numbers)
        self.name = f"pod{number}"
        self.address = f"10.244.{1 + number // 250}.{1 + number % 250}"
        _ip(
            [],
            f"netns add {self.name}",
            f"link add {self.name} mtu {MTU} type veth peer name eth0 mtu {MTU} netns {self.name}",
            f"link set {self.name} master {BRIDGE} up",
        )
        _ip(["-n", self.name], "link set lo up", f"address add {self.address}/16 dev eth0", "link set eth0 up")

    def enter(self) -> list[str]:
        """What a command begins with to run in it."""
        return ["nsenter", f"--net=/run/netns/{self.name}"]

    def remove(self) -> None:
        _ip([], f"link delete {self.name}", f"netns delete {self.name}")


def _ip(options: list[str], *commands: str) -> None:
    call("ip", *options, "-batch", "-", text="\n".join(commands) + "\n")
