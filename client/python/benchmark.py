"""Times a backtest whose strategy cancels, reads the book and quotes both sides at each step. It needs Linux.

    python client/python/benchmark.py day.csv TICKER --peer ../older-checkout

Each run is a new process. With --peer, runs of both checkouts alternate, and their fills must be equal.
"""

from __future__ import annotations

import argparse
import hashlib
import json
import os
import re
import statistics
import subprocess
import sys
import time
from collections.abc import Iterable
from pathlib import Path
from typing import Any

CHECKOUT = Path(__file__).resolve().parents[2]
ROUND_TRIPS = 20_000


def measure(options: argparse.Namespace, style: str, seconds: float, most_steps: int) -> dict[str, Any]:
    from tallystick import Backtest

    ticker, qty, fills, steps = options.ticker, options.qty, hashlib.sha256(), 0
    figures: dict[str, Any] = {"fills": 0}
    began = time.perf_counter()
    with Backtest(options.flow, cash=10**9, maker_fee_ppm=10, taker_fee_ppm=50, start=options.start) as test:
        started = time.perf_counter()
        me = test.client
        sender = test.nowait if style == "nowait" else me
        for steps, step in enumerate(test.steps(seconds=seconds), 1):
            sender.cancel_all()
            book = me.book(ticker).without(me.open_orders()) if style == "nowait" else me.book(ticker)
            if book.bid and book.ask:
                sender.buy(ticker, qty, limit=book.bid)
                sender.sell(ticker, qty, limit=book.ask)
            for fill in step.fills if not 0 < options.peer_steps < steps else ():
                figures["fills"] += 1
                facts = fill.time, fill.trade_id, fill.order_id, fill.side, fill.price, fill.qty, fill.fee, step.profit
                fills.update(repr(facts).encode())
            if steps == most_steps:
                break
        figures |= {"start": started - began, "steps": steps, "rate": steps / (time.perf_counter() - started)}
        test.result()
        if style != "peer":
            paper = test._paper
            figures |= {
                "trips": paper.round_trips / steps,
                "python": peak_mib("self"),
                "java": peak_mib(paper._process.pid),
            }
            began = time.perf_counter()
            for _ in range(ROUND_TRIPS):
                paper.round_trip()
            figures["empty"] = (time.perf_counter() - began) / ROUND_TRIPS * 1e6
    return figures | {"hash": fills.hexdigest()}


def peak_mib(process: int | str) -> float:
    return int(re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{process}/status").read_text())[0]) / 1024


def run(checkout: Path, style: str, seconds: float, most_steps: int = 0) -> dict[str, Any]:
    print(f"running {style} in steps of {seconds:g} s", file=sys.stderr)
    launcher = checkout.resolve() / "scripts/tally"
    # A build must not count as part of the start.
    subprocess.run([launcher, "--version"], stdout=subprocess.DEVNULL, check=True)
    environment = os.environ | {"TALLY": str(launcher), "PYTHONPATH": str(checkout / "client/python/src")}
    command = [sys.executable, "-B", *sys.argv, "--measure", json.dumps([style, seconds, most_steps])]
    return dict(json.loads(subprocess.check_output(command, env=environment)))


def spread(readings: Iterable[float], decimals: int = 0) -> str:
    values = sorted(readings)
    return f"{statistics.median(values):,.{decimals}f} ({values[0]:,.{decimals}f}-{values[-1]:,.{decimals}f})"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("flow")
    parser.add_argument("ticker")
    parser.add_argument("--qty", default="100", help="of each quote; default: 100")
    parser.add_argument("--start", help="the time of the first step")
    parser.add_argument("--seconds", type=float, default=1, help="of a step; default: 1")
    parser.add_argument("--rounds", type=int, default=3, help="default: 3")
    parser.add_argument("--peer", type=Path, help="another checkout")
    parser.add_argument("--peer-steps", type=int, default=1500, help="where the peer stops, 0 for never; default: 1500")
    parser.add_argument("--measure", type=json.loads, help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.measure:
        print(json.dumps(measure(options, *options.measure)))
        return 0

    plans: dict[str, tuple[Any, ...]] = {style: (CHECKOUT, style, options.seconds) for style in ("client", "nowait")}
    if options.peer:
        plans["peer"] = (options.peer, "peer", options.seconds, options.peer_steps)
    rounds = [{style: run(*plan) for style, plan in plans.items()} for _ in range(options.rounds)]
    few, many = (run(CHECKOUT, "client", options.seconds * scale) for scale in (4, 0.01))
    for style in plans:
        own = [each[style] for each in rounds]
        print(f"{style}: {own[0]['steps']:,} steps, {spread(each['rate'] for each in own)} a second")
        print(f"  start: {spread((each['start'] for each in own), 2)} s")
        if style != "peer":
            print(f"  {own[0]['trips']:.2f} round trips a step; empty: {spread((each['empty'] for each in own), 1)} us")
            for name in ("rate", "start") if options.peer else ():
                ratios = (each[style][name] / each["peer"][name] for each in rounds)
                print(f"  {name} / peer's: {spread(ratios, 2)}")
    for each in few, many:
        print(f"{each['steps']:,} steps, {each['rate']:,.0f} a second", end="; ")
        print(f"peak memory: Python {each['python']:.0f} MiB, Java {each['java']:.0f} MiB")
    are_equal = len({each["hash"] for results in rounds for each in results.values()}) == 1
    print(f"the first {rounds[0]['client']['fills']:,} fills {'are equal' if are_equal else 'DIFFER'} in all runs")
    return 0 if are_equal else 1


if __name__ == "__main__":
    sys.exit(main())
