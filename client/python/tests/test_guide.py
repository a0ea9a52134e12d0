"""Runs docs/clients/python.md in a new environment outside the checkout."""

import os
import re
import shlex
import shutil
import subprocess
import sys
import sysconfig
from contextlib import contextmanager
from pathlib import Path

import pytest
from conftest import PATIENCE, ROOT, TALLY, free_port


def blocks(language):
    return re.findall(rf"(?ms)^```{language}\n(.*?)^```", (ROOT / "docs/clients/python.md").read_text())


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


@pytest.fixture(scope="module")
def work(tmp_path_factory):
    """An empty folder beside a copy of the package, since pip writes into the folder that it installs."""
    tmp_path = tmp_path_factory.mktemp("guide")
    checkout = tmp_path / "checkout"
    shutil.copytree(ROOT / "client/python", checkout / "client/python", ignore=shutil.ignore_patterns("build"))
    (checkout / "scripts").mkdir()
    (checkout / "scripts/tally").write_text(f'#!/bin/sh\nexec {shlex.quote(TALLY)} "$@"\n')
    (checkout / "scripts/tally").chmod(0o755)
    (tmp_path / "work").mkdir()
    yield tmp_path / "work"
    shutil.rmtree(tmp_path / "work/bots", ignore_errors=True)


@contextmanager
def market(line, work):
    """Runs a command of the guide, and gives the line that it prints for Python."""
    command = [TALLY, *line.split()[1:], f"--port={free_port()}"]
    with subprocess.Popen(command, cwd=work, stdout=subprocess.PIPE, text=True) as server:
        try:
            export = next(line for line in server.stdout if "TALLY_URL" in line)
            yield export[export.index("export") :] + ". bots/bin/activate\n"
        finally:
            server.terminate()
            server.communicate(timeout=PATIENCE)


def run_examples(export, work):
    (work / "live.py").write_text("\n".join(blocks("python")[2:]))
    said = shell(export + "python live.py", work)

    assert said.startswith("FILLED ")
    assert "\nPRICE_OFF_TICK limit\n" in said
    assert "\nSELL " in said
    assert '"point": "live-1 ' in (work / "state.json").read_text()
    (work / "state.json").unlink()


@pytest.fixture(scope="module")
def first_steps(work):
    """Installs the package, generates the day and runs the backtests. Gives their output."""
    install, generate, backtest, *_ = blocks("sh")
    for name, text in zip(("maker.py", "study.py"), blocks("python")):
        (work / name).write_text(text)
    return shell(install + generate + backtest + "python study.py", work)


def test_runs_one_strategy_in_a_backtest_and_against_the_demo(work, first_steps):
    *_, demo, live, _ = blocks("sh")

    assert first_steps.endswith("".join(blocks("text")))
    assert (work / "backtest.png").read_bytes().startswith(b"\x89PNG")
    assert list(work.glob("bots/lib/*/site-packages/tallystick/py.typed"))

    with market(demo, work) as export:
        assert re.fullmatch(r"ABC: position -?\d+, profit -?[\d.]+\n", shell(export + live, work))
        count = "import tallystick as t; me = t.Client(); print(len(me.ended_orders()) >= 2, len(me.open_orders()))"
        assert shell(f"{export}python -c '{count}'", work) == "True 0\n"
        run_examples(export, work)


@pytest.mark.usefixtures("first_steps")
def test_trades_in_a_paper_market(work):
    *_, paper = blocks("sh")
    with market(paper, work) as export:
        run_examples(export, work)
