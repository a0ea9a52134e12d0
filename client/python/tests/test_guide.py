"""Runs docs/python.md in a new environment outside the checkout."""

import os
import re
import shlex
import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path

import pytest
from conftest import PATIENCE, ROOT, TALLY, free_port


def blocks(language):
    return re.findall(rf"(?ms)^```{language}\n(.*?)^```", (ROOT / "docs/python.md").read_text())


def shell(script, work):
    environment = {
        **{name: value for name, value in os.environ.items() if name != "TALLY"},
        "TALLYSTICK": str(work.parent / "checkout"),
        "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}",
        # The libraries come from this interpreter, so the test needs no network. pip reads 0 as "no isolation".
        "PYTHONPATH": sysconfig.get_path("purelib"),
        "PIP_NO_INDEX": "1",
        "PIP_NO_BUILD_ISOLATION": "0",
    }
    run = subprocess.run(["bash", "-ec", script], cwd=work, env=environment, capture_output=True, text=True)
    assert run.returncode == 0, run.stdout + run.stderr
    return run.stdout


@pytest.fixture
def work(tmp_path):
    """An empty folder beside a copy of the package, since pip writes into the folder that it installs."""
    checkout = tmp_path / "checkout"
    shutil.copytree(ROOT / "client/python", checkout / "client/python", ignore=shutil.ignore_patterns("build"))
    (checkout / "scripts").mkdir()
    (checkout / "scripts/tally").write_text(f'#!/bin/sh\nexec {shlex.quote(TALLY)} "$@"\n')
    (checkout / "scripts/tally").chmod(0o755)
    (tmp_path / "work").mkdir()
    yield tmp_path / "work"
    shutil.rmtree(tmp_path / "work/bots", ignore_errors=True)


def test_goes_from_install_to_a_plot(work):
    install, generate, _ = blocks("sh")
    (work / "maker.py").write_text(blocks("python")[0])

    assert shell(install + generate + "python maker.py", work).endswith(blocks("text")[0])
    assert (work / "backtest.png").read_bytes().startswith(b"\x89PNG")
    assert list(work.glob("bots/lib/*/site-packages/tallystick/py.typed"))


@pytest.mark.campaign
def test_trades_in_a_running_market(work):
    install, generate, serve = blocks("sh")
    (work / "live.py").write_text("\n".join(blocks("python")[1:]))
    shell(install + generate, work)

    command = [TALLY, *serve.split()[1:], f"--port={free_port()}"]
    with subprocess.Popen(command, cwd=work, stdout=subprocess.PIPE, text=True) as paper:
        try:
            export = next(line for line in paper.stdout if "TALLY_URL" in line)
            said = shell(export[export.index("export") :] + "bots/bin/python live.py", work)
        finally:
            paper.terminate()
            paper.communicate(timeout=PATIENCE)

    assert said.startswith("FILLED ")
    assert "\nPRICE_OFF_TICK limit\n" in said
    assert "\nSELL 10 " in said
