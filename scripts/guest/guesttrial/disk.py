"""Puts the archive and the files that the manual names on the guest's disk."""

from __future__ import annotations

import re
import shutil
from pathlib import Path

from kubetrial import build
from kubetrial.system import CHECKOUT, call, require

# Where the guest has its part of the checkout.
WORK = "/srv/checkout"
COPIED = ["Dockerfile", ".dockerignore", "compose.yaml", "scripts/kubernetes", "scripts/guest"]


def make_root(home: Path) -> Path:
    version = re.findall("^ARG VERSION=(.+)$", (CHECKOUT / "Dockerfile").read_text(), re.MULTILINE)[0]
    archive = CHECKOUT / f"target/tallystick-{version}.tar.gz"
    require(archive.is_file(), f"{archive} is missing: run 'mvn -DskipTests package'")
    print("Making the guest's files", flush=True)
    home.mkdir(mode=0o700, parents=True, exist_ok=True)
    root = home / "root"
    call(CHECKOUT / "scripts/guest/make-root", root, seconds=3600)
    installed, work = root / "opt/tallystick", root / WORK.lstrip("/")
    for folder in (installed, work):
        shutil.rmtree(folder, ignore_errors=True)
    build.unpack(archive, installed)
    work.mkdir()
    call("env", "-C", CHECKOUT, "cp", "-r", "--parents", *COPIED, archive.relative_to(CHECKOUT), work)
    for link in (work / "scripts/tally", root / "usr/local/bin/tally"):
        call("ln", "-sf", "/opt/tallystick/bin/tally", link)
    return root


def make(root: Path, image: Path) -> None:
    """The file is sparse, and takes about 3 GB."""
    call("mke2fs", "-q", "-t", "ext4", "-T", "largefile", "-E", "assume_storage_prezeroed=1", "-d", root, image, "128G")
