"""The manual's commands, which the trials run as they are written."""

from __future__ import annotations

import re

from kubetrial.system import CHECKOUT, require


def block(page: str, heading: str, index: int = 0) -> list[str]:
    """The lines of a code block between this heading and the next."""
    text = (CHECKOUT / "docs/operating" / page).read_text()
    section = re.search(rf"^#+ {heading}\n(.*?)(?=^##|\Z)", text, re.MULTILINE | re.DOTALL)
    blocks: list[str] = re.findall(r"^```\w*\n(.*?)^```", section[1] if section else "", re.MULTILINE | re.DOTALL)
    require(index < len(blocks), f"{page} has no code block {index + 1} under '{heading}'")
    return blocks[index].splitlines()


FIRST_TRADE = block("venue.md", "From nothing to a trade")
FIRST_TRADE_OUTPUT = block("venue.md", "From nothing to a trade", 1)
INSTALL_UNITS = block("venue.md", "systemd")
COMPOSE_UP = block("deployment.md", "Compose")
COMPOSE_BINARY = block("deployment.md", "Compose", 1)
BUILD_IMAGE = block("deployment.md", "Deployment")
