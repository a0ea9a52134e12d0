"""The systemd trial: a venue's units, with their sandbox and watchdog, through a reboot."""

from __future__ import annotations

import json

from kubetrial.system import require

from . import logs, manual
from .guest import Guest, step

HOME = "/var/lib/tallystick"
AS_OWNER = f'cd {HOME}\ntally() {{ runuser -u tallystick -- tally "$@"; }}'
SERVICES = "'tallystick-*.service'"
STOPPED = ["tallystick-node-0.service", "tallystick-http-0.service"]
# The units' own one and two minutes would be five and ten under emulation.
WATCHDOG_SECONDS = 25


def run(guest: Guest) -> None:
    step("install the units", lambda: install(guest))
    step("check the sandbox", lambda: check_sandbox(guest))
    step("trade over HTTP and FIX", lambda: first_trade(guest))
    step("look for warnings", lambda: logs.require_no_warnings(guest.run(f"journalctl -u {SERVICES}")))
    step("stop the node and a gateway with SIGSTOP", lambda: stop_processes(guest))
    step("reboot", lambda: reboot(guest))


def install(guest: Guest) -> str:
    for unit in STOPPED:
        setting = f"printf '[Service]\\nWatchdogSec={WATCHDOG_SECONDS}\\n'"
        guest.run(f"{setting} | install -D -m 644 /dev/stdin /etc/systemd/system/{unit}.d/trial.conf")
    guest.run("\n".join(manual.INSTALL_UNITS))
    note = await_parts(guest, list_parts(guest))
    guest.run(f"{AS_OWNER}\ntally venue status")
    return note


def list_parts(guest: Guest) -> list[str]:
    """Returns the addresses of the parts' probes, and keeps them for the next boots."""
    targets = guest.run(f"{AS_OWNER}\n[[ -s ~/targets ]] || tally venue targets >~/targets; cat ~/targets")
    return [address for group in json.loads(targets) for address in group["targets"]]


def await_parts(guest: Guest, addresses: list[str]) -> str:
    guest.run(f"""
        for address in {" ".join(addresses)}; do
            until curl -sf http://$address/ready; do ! systemctl is-failed {SERVICES} || exit; sleep 1; done
        done""")
    return f"{len(addresses)} parts are ready"


def show(guest: Guest, name: str) -> dict[str, str]:
    """A property of each of the venue's services."""
    blocks = guest.run(f"systemctl show -p Id -p {name} {SERVICES}").strip().split("\n\n")
    units = [dict(line.split("=", 1) for line in block.splitlines()) for block in blocks]
    return {unit["Id"]: unit[name] for unit in units}


def check_sandbox(guest: Guest) -> str:
    processes = show(guest, "MainPID")
    for unit, process in processes.items():
        status = guest.run(f"cat /proc/{process}/status")
        for line in ("Name:\tjava", "NoNewPrivs:\t1", "Seccomp:\t2", "CapBnd:\t0000000000000000"):
            require(line in status.splitlines(), f"{unit} lacks '{line}'")
        guest.run(f"! nsenter -t {process} -m touch /opt/tallystick/written")
    guest.run(f"systemd-analyze security --threshold=39 {' '.join(processes)}")
    return f"{len(processes)} services are confined, and rated below 4.0"


def first_trade(guest: Guest) -> None:
    script = [AS_OWNER, *manual.FIRST_TRADE[2:], "declare -p ALICE BOB >~/tokens"]
    printed = guest.run("\n".join(script))
    require(printed.endswith("\n".join([*manual.FIRST_TRADE_OUTPUT, ""])), f"the manual's trade printed:\n{printed}")


def sell(guest: Guest) -> None:
    guest.run(f"source ~/tokens\n{manual.FIRST_TRADE[-2]} --fail-with-body")


def buy(guest: Guest) -> None:
    printed = guest.run(f"source ~/tokens\n{manual.FIRST_TRADE[-1]}")
    require("traded 100 at 10.05" in printed, f"the resting order did not trade:\n{printed}")


def stop_processes(guest: Guest) -> str:
    restarts = show(guest, "NRestarts")
    require(set(restarts.values()) == {"0"}, f"services restarted without a fault: {restarts}")
    sell(guest)
    guest.run(f"""
        systemctl kill --kill-whom=main --signal=STOP {" ".join(STOPPED)}
        for unit in {" ".join(STOPPED)}; do
            until [[ $(systemctl show --value -p NRestarts $unit) == 1 ]]; do sleep 1; done
            journalctl -u $unit | grep "Failed with result 'watchdog'"
        done""")
    await_parts(guest, list_parts(guest))
    buy(guest)
    restarts = {unit: count for unit, count in show(guest, "NRestarts").items() if count != "0"}
    require(restarts == dict.fromkeys(STOPPED, "1"), f"other services restarted too: {restarts}")
    return "the watchdog restarted both, and an earlier order traded"


def reboot(guest: Guest) -> str:
    sell(guest)
    cursor = guest.run("journalctl -n1 --show-cursor").split()[-1]
    guest.reboot()
    await_parts(guest, list_parts(guest))
    buy(guest)
    log = guest.run(f"journalctl -u {SERVICES} --after-cursor='{cursor}'")
    require("shut down gracefully" in log and "Failed with result" not in log, f"a service failed:\n{log[-4000:]}")
    logs.require_no_warnings(guest.run(f"journalctl -b -u {SERVICES}"))
    return "all stopped cleanly and returned, and an earlier order traded"
