"""The command line. Each trial gets a guest with a new disk."""

from __future__ import annotations

import argparse
import os
import random
import shutil
import signal
import sys
import time
from collections.abc import Callable
from pathlib import Path

from kubetrial.system import CHECKOUT, TrialError, exit_after, require

from . import containers, disk, power, units
from .guest import Guest, Processor

HOME = CHECKOUT / "target/guest"
PROGRAMS = {"mmdebstrap": "mmdebstrap", "mke2fs": "e2fsprogs", "qemu-system-x86_64": "qemu-system-x86", "ssh": "ssh"}
TRIALS: dict[str, Callable[[Guest], None]] = {
    "systemd": units.run,
    "docker": containers.run_compose,
    "power": power.run,
    "memory": power.run_without_sync,
    "kubernetes": containers.run_kubernetes,
}


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="scripts/guest/trial",
        description="Runs the archive of 'mvn package' in a QEMU guest that has no network device. "
        "It needs root on an idle x86-64 Linux machine. See docs/internals/guest.md.",
        epilog="Exit codes: 0 passed, 1 failed, 2 wrong usage, 130 interrupted.",
    )
    parser.add_argument("trials", nargs="*", metavar="TRIAL", help=f"{', '.join(TRIALS)}; default: all")
    parser.add_argument("--seed", type=int, default=1, help="chooses the moments of the power cuts; default: 1")
    options = parser.parse_args()
    for name in options.trials:
        if name not in TRIALS:
            parser.error(f"'{name}' is no trial. The trials are: {', '.join(TRIALS)}")
    return options


def passes(name: str, root: Path, processor: Processor) -> bool:
    print(f"\n{name}", flush=True)
    began = time.monotonic()
    folder = HOME / name
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir()
    disk.make(root, folder / "disk.img")
    with Guest(folder, root, processor) as guest:
        try:
            guest.boot()
            TRIALS[name](guest)
            problem = ""
        except TrialError as failure:
            problem = f"{failure}\nLogs and disk are in {folder}"
    if problem:
        print(problem, file=sys.stderr, flush=True)
    else:
        (folder / "disk.img").unlink()
    print(f"{name}: {'FAILED' if problem else 'passed'} in {(time.monotonic() - began) / 60:.1f} min", flush=True)
    return not problem


def main() -> int:
    options = parse()
    missing = [package for program, package in PROGRAMS.items() if not shutil.which(program)]
    require(not missing, f"install these packages first: {' '.join(missing)}")
    require(os.geteuid() == 0, "making the guest's files needs root")
    for ending in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(ending, signal.default_int_handler)
    random.seed(options.seed)
    root = disk.make_root(HOME)
    processor = Processor(root)
    print(f"The guest runs {processor}")
    return 0 if all([passes(name, root, processor) for name in options.trials or TRIALS]) else 1


if __name__ == "__main__":
    exit_after(main)
