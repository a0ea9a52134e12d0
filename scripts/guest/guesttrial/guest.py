"""A QEMU guest, and the SSH connection over its serial port through which the host runs commands."""

from __future__ import annotations

import contextlib
import os
import re
import shlex
import shutil
import socket
import subprocess
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

from kubetrial import system
from kubetrial.system import TrialError, call, require, wait_for

from .disk import WORK

QEMU = "qemu-system-x86_64 -nodefaults -display none -nic none -no-reboot -smp 2"
KVM = "-accel kvm -cpu host"
EMULATION = "-accel tcg,thread=multi -cpu Nehalem"
SLOWDOWN = 5
# Fixed addresses let QEMU reuse translated code. Precise timers would cost an emulated interrupt for each short sleep.
EMULATED_KERNEL = "mitigations=off norandmaps nokaslr init_on_alloc=0 highres=off nohz=off tsc=reliable clocksource=tsc"
# Only what a program syncs reaches the disk. Linux would otherwise write the rest after 30 s, or at a rename.
NO_WRITEBACK = "sysctl.vm.dirty_writeback_centisecs=0 rootflags=noauto_da_alloc"
LOGS = """
cd /var/log && journalctl --no-pager -o short-iso >journal.log
tar -c --ignore-failed-read journal.log pods /var/lib/docker/containers/*/*.log /var/lib/trial/logs \
    /var/lib/tallystick/venue/{logs,*.log} 2>/dev/null
"""


class Processor:
    """KVM if the guest's kernel boots with it, and emulation otherwise."""

    def __init__(self, root: Path) -> None:
        self._kernel = next(root.glob("boot/vmlinuz-*"))
        self._options, self._parameters, self.slowdown = KVM, "", 1
        # Some hosts have /dev/kvm, and yet cannot run an ordinary kernel.
        with contextlib.suppress(TrialError):
            if os.access("/dev/kvm", os.W_OK) and "Kernel panic" in self._boot_without_disk(10):
                return
        self._options, self.slowdown = EMULATION, SLOWDOWN
        megahertz = re.findall(r"tsc: Detected ([\d.]+) MHz", self._boot_without_disk(120))[0]
        # A kernel that overestimates its cycle counter has a slow clock, which stretches all timeouts alike.
        self._parameters = f"{EMULATED_KERNEL} tsc_early_khz={round(float(megahertz) * 1000 * SLOWDOWN)}"

    def __str__(self) -> str:
        return "with KVM" if self._options == KVM else f"emulated, and its second lasts {self.slowdown} s"

    def command(self, parameters: str) -> list[str]:
        line = f"console=ttyS0 panic=-1 {parameters} {self._parameters}"
        return [*QEMU.split(), *self._options.split(), "-kernel", str(self._kernel), "-append", line]

    def _boot_without_disk(self, seconds: float) -> str:
        return call(*self.command(""), "-m", "512", "-serial", "stdio", seconds=seconds)


class Guest:
    def __init__(self, folder: Path, root: Path, processor: Processor) -> None:
        self.folder = folder
        self.slowdown = processor.slowdown
        self._root = root
        self._processor = processor
        # The path of a Unix socket must be short.
        self._sockets = Path(tempfile.mkdtemp(prefix="guest-"))
        self._processes: list[subprocess.Popen[bytes]] = []
        # What a command begins with to run in the guest. A shell there reads its words again.
        self.enter = ["ssh", "-F", "none", "-S", str(self._sockets / "ssh"), "-o", "ProxyCommand=false", "root@guest"]

    def __enter__(self) -> Guest:
        system.failures.clear()
        return self

    def __exit__(self, *_: object) -> None:
        try:
            with contextlib.suppress(subprocess.TimeoutExpired), (self.folder / "logs.tar").open("wb") as logs:
                subprocess.run([*self.enter, LOGS], stdin=subprocess.DEVNULL, stdout=logs, timeout=120)
        finally:
            self.cut_power()
            shutil.rmtree(self._sockets)

    def boot(self) -> None:
        for old in self._sockets.iterdir():
            old.unlink()
        devices = (
            "-m 10G -drive file=disk.img,format=raw,if=virtio -device virtio-rng-pci -device virtio-serial-pci "
            "-chardev file,id=console,path=console.log,append=on -serial chardev:console "
            "-chardev stdio,id=control,signal=off -device virtserialport,chardev=control,name=control"
        )
        initrd = next(self._root.glob("boot/initrd.img-*"))
        qemu = [
            *self._processor.command(f"root=/dev/vda rw quiet {NO_WRITEBACK}"),
            *devices.split(),
            "-initrd",
            str(initrd),
        ]
        # The serial port sometimes holds data back until more arrives, hence the keep-alives.
        options = (
            "-MN -o ProxyCommand=- -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=error "
            "-o ServerAliveInterval=1 -o ServerAliveCountMax=3600"
        )
        http = f"{self._sockets}/http:127.0.0.1:8080"
        ssh = ["ssh", *options.split(), "-i", str(self._root / "root/key"), "-L", http, *self.enter[1:]]
        with (self.folder / "console.log").open("a") as log:
            for command, end in zip((qemu, ssh), socket.socketpair()):
                with end:
                    port = end.fileno()
                    self._processes.append(
                        subprocess.Popen(
                            command, cwd=self.folder, stdin=port, stdout=port, stderr=log, start_new_session=True
                        )
                    )

        def answers() -> bool:
            require(all(each.poll() is None for each in self._processes), "the guest did not boot: see console.log")
            return (self._sockets / "ssh").exists()

        wait_for("the guest to boot", answers)

    def cut_power(self) -> None:
        """Kills QEMU, so that the guest loses all that it has not written to its disk."""
        for process in self._processes:
            process.kill()
            process.wait()
        self._processes.clear()

    def reboot(self) -> None:
        self.run("systemd-run --on-active=1 --timer-property=AccuracySec=1ms systemctl reboot")
        wait_for("the guest to shut down", lambda: self._processes[0].poll() is not None, 300 * self.slowdown)
        self.cut_power()
        self.boot()

    def command(self, script: str) -> list[str]:
        """The host's command that runs a Bash script in the guest, up to its first failure."""
        return [*self.enter, "bash -eo pipefail -c " + shlex.quote(f"cd {WORK}\n{script}")]

    def run(self, script: str, seconds: float = 300) -> str:
        """Returns the script's output. The seconds are those of the guest's clock."""
        return call(*self.command(script), seconds=seconds * self.slowdown)

    def connect_http(self) -> socket.socket:
        """A connection to port 8080 on the guest's loopback."""
        connection = socket.socket(socket.AF_UNIX)
        connection.connect(str(self._sockets / "http"))
        return connection


def step(title: str, work: Callable[[], str | None]) -> None:
    began = time.monotonic()
    note = work()
    print(f"{title:<44} {time.monotonic() - began:>5.0f} s  {note or ''}".rstrip(), flush=True)
