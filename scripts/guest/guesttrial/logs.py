"""Finds the warnings in the output of Tallystick's processes."""

from __future__ import annotations

import re

from kubetrial.system import require

WARNING = re.compile(r"\b(WARN|WARNING|ERROR|SEVERE)\b|Exception|io\.aeron")


def require_no_warnings(log: str) -> str:
    lines = log.splitlines()
    require(any(" INFO leads, term " in line for line in lines), "the log lacks the nodes' output")
    warnings = [line for line in lines if WARNING.search(line)]
    require(not warnings, "a healthy start logged warnings:\n" + "\n".join(warnings[:30]))
    return f"none in {len(lines)} lines"
