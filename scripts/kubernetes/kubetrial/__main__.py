"""The command line. It runs the trial in namespaces of its own, so that all of it ends with one process."""

from __future__ import annotations

import argparse
import contextlib
import os
import shutil
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

from . import build, steps
from .system import CHECKOUT, TrialError, exit_after

NAMESPACES = ["unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"]
PROGRAMS = ["unshare", "nsenter", "setpriv", "ip", "nft", "openssl", "java"]


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="scripts/kubernetes/trial",
        description="Installs the chart on a real API server, runs its pods, and breaks them under load. "
        "It needs root on Linux, and changes nothing of this machine's network. See docs/operating/deployment.md.",
        epilog="Exit codes: 0 passed, 1 failed, 2 wrong usage, 130 interrupted.",
    )
    parser.add_argument(
        "build",
        nargs="?",
        type=Path,
        default=CHECKOUT,
        help="an archive, an unpacked one, or a checkout; default: this checkout",
    )
    parser.add_argument("--shards", type=int, choices=[1, 2, 3], default=1, help="the faults hit the last; default: 1")
    parser.add_argument("--values", type=Path, action="append", default=[], metavar="FILE", help="more chart values")
    parser.add_argument("--port", type=int, default=24440, help="first of three ports of the control plane")
    parser.add_argument("--keep", action="store_true", help="keep logs and volumes, as after a failure")
    parser.add_argument("--inside", type=Path, help=argparse.SUPPRESS)
    return parser.parse_args()


def isolate(folder: Path) -> int:
    command = [*NAMESPACES, sys.executable, "-B", "-m", "kubetrial", *sys.argv[1:], "--inside", str(folder)]
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, start_new_session=True) as outer:
        try:
            return 0 if outer.wait() == 0 else 1
        except KeyboardInterrupt:
            signal.signal(signal.SIGINT, signal.SIG_IGN)
            # The kernel ends all processes of a namespace with its first one.
            with contextlib.suppress(OSError):
                for first in Path(f"/proc/{outer.pid}/task/{outer.pid}/children").read_text().split():
                    os.kill(int(first), signal.SIGKILL)
            with contextlib.suppress(subprocess.TimeoutExpired):
                outer.wait(30)
            outer.kill()
            raise


def main() -> int:
    options = parse()
    if options.inside:
        if os.getpid() != 1:
            raise TrialError("--inside is for the trial's own namespaces")
        steps.run(options.inside, options.port, options.shards, options.values)
        return 0
    missing = [program for program in PROGRAMS if not shutil.which(program)]
    if missing or os.geteuid() != 0:
        raise TrialError(f"missing: {', '.join(missing)}" if missing else "namespaces and mounts need root")
    for ending in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(ending, signal.default_int_handler)
    parent = CHECKOUT / "target/kubernetes"
    parent.mkdir(parents=True, exist_ok=True)
    folder = Path(tempfile.mkdtemp(prefix="trial-", dir=parent))
    code = 0
    try:
        build.unpack(options.build, folder / "build")
        code = isolate(folder)
        return code
    finally:
        if code or options.keep:
            print(f"Logs and volumes are in {folder}", file=sys.stderr)
        else:
            shutil.rmtree(folder)


if __name__ == "__main__":
    exit_after(main)
