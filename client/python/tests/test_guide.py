"""Runs docs/python.md in a new environment outside the checkout."""

import os
import re
import shutil
import signal
import subprocess
import sys
import sysconfig
from pathlib import Path

from conftest import PATIENCE, ROOT, TALLY, free_port


def blocks(language):
    return re.findall(rf"(?ms)^```{language}\n(.*?)^```", (ROOT / "docs/python.md").read_text())


def test_goes_from_install_to_a_plot_and_to_live_trading(tmp_path):
    checkout, work = tmp_path / "checkout", tmp_path / "work"
    shutil.copytree(ROOT / "client/python", checkout / "client/python", ignore=shutil.ignore_patterns("build"))
    (checkout / "scripts").mkdir()
    (checkout / "scripts/tally").symlink_to(TALLY)
    work.mkdir()
    environment = {
        **{name: value for name, value in os.environ.items() if name != "TALLY"},
        "TALLYSTICK": str(checkout),
        "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}",
        # The libraries come from this interpreter, so the test needs no network. pip reads 0 as "no isolation".
        "PYTHONPATH": sysconfig.get_path("purelib"),
        "PIP_NO_INDEX": "1",
        "PIP_NO_BUILD_ISOLATION": "0",
    }

    def shell(script):
        run = subprocess.run(["bash", "-ec", script], cwd=work, env=environment, capture_output=True, text=True)
        assert run.returncode == 0, run.stdout + run.stderr
        return run.stdout

    install, generate, serve = blocks("sh")
    backtest, *live = blocks("python")
    (work / "maker.py").write_text(backtest)
    (work / "live.py").write_text("\n".join(live))

    assert shell(install + generate + "python maker.py").endswith(blocks("text")[0])
    assert (work / "backtest.png").read_bytes().startswith(b"\x89PNG")
    assert list(work.glob("bots/lib/*/site-packages/tallystick/py.typed"))

    command = f"exec {checkout}/scripts/{serve.strip()} --port {free_port()}"
    with subprocess.Popen(["bash", "-c", command], cwd=work, stdout=subprocess.PIPE, text=True) as paper:
        try:
            export = next(line for line in paper.stdout if "TALLY_URL" in line)
            said = shell(export[export.index("export") :] + "bots/bin/python live.py")
        finally:
            paper.send_signal(signal.SIGTERM)
            paper.communicate(timeout=PATIENCE)
    assert said.startswith("FILLED ")
    assert "\nPRICE_OFF_TICK limit\n" in said
    assert "\nSELL 10 " in said
