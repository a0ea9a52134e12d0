"""Lays a build out as the image has it."""

from __future__ import annotations

import shutil
from pathlib import Path

from .system import call, require


def unpack(source: Path, target: Path) -> None:
    """Takes an archive, an unpacked one, or a checkout, which is built if necessary."""
    if source.is_file():
        target.mkdir()
        call("tar", "-xzf", source, "-C", target, "--strip-components=1")
    else:
        if (source / "pom.xml").is_file():
            launcher, jars = source / "scripts/tally", source / "cli/target"
            call(launcher, "--version", seconds=1800)
        else:
            launcher, jars = source / "bin/tally", source
        require((jars / "tally.jar").is_file(), f"{source} is neither an archive of Tallystick nor a checkout")
        (target / "bin").mkdir(parents=True)
        shutil.copy(launcher, target / "bin")
        shutil.copy(jars / "tally.jar", target)
        shutil.copytree(jars / "lib", target / "lib")
    call("chmod", "-R", "a+rX", target)
