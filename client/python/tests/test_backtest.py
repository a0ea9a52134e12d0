"""Backtests in the engine alone."""

import gc
import os
import pickle
import random
import signal
import subprocess
import sys
from datetime import timedelta
from decimal import Decimal
from pathlib import Path

import pytest
from conftest import DATA, ROOT, SEED, needs_data, tally, wait_until
from tallystick import Backtest, BacktestFailed, Client, Drift, Latency, Refused, progress, spinner

# A generated flow has wrong rows on purpose.
pytestmark = pytest.mark.filterwarnings("ignore:row .* of the flow is rejected")


def at(seconds):
    return f"2026-01-05 09:00:{seconds:09.6f}"


@pytest.fixture
def flow(tmp_path):
    """Writes a market in ABC that opens with 10 bid at 99 and 10 offered at 101. A row begins with its second."""

    def write(*rows):
        (tmp_path / "instruments.csv").write_text(
            "symbol,price_decimals,tick_size,qty_decimals,lot_size\nABC,2,0.25,0,1\n"
        )
        opening = ("0 PHASE,,,CONTINUOUS,,", "0 NEW,1,B,LIMIT,99,10", "0 NEW,2,S,LIMIT,101,10")
        lines = [f"{at(float(row.split()[0]))},ABC,{row.split()[1]}\n" for row in opening + rows]
        (tmp_path / "day.csv").write_text("time_ns,symbol,action,cl_ord_id,side,type,price,qty\n" + "".join(lines))
        return tmp_path / "day.csv"

    return write


@pytest.fixture(scope="module")
def day(tmp_path_factory):
    file = tmp_path_factory.mktemp("day") / "day.csv"
    tally("flow", "generate", "--profile=auction-day", "--count=6000", f"--seed={SEED}", "--out", file)
    return file


def test_a_cancel_comes_too_late_and_a_quote_loses_its_place(flow, tmp_path):
    market = flow("1.004 NEW,3,B,LIMIT,100,7", "2.004 NEW,4,S,LIMIT,100,12", "9 CANCEL,1,,,,")
    (tmp_path / "slow.csv").write_text(f"time,entry_ms,response_us\n{at(0)},5,2000\n{at(2)},4.5,1000\n")

    with Backtest(market, start=at(1), latency=Latency(entry=timedelta(milliseconds=4))) as test:
        order = test.client.buy("ABC", 5, limit=100)
        test.step(until=at(2))
        assert (order.queue_ahead, test.client.cancel(order).status) == (0, "CANCELED")

    with Backtest(market, start=at(1), latency=tmp_path / "slow.csv") as test:
        order = test.client.buy("ABC", 5, limit=100)
        assert (order.queue_ahead, order.time.microsecond, test.step(0).time.microsecond) == (7, 5000, 7000)
        test.step(until=at(2))
        test.nowait.cancel(order)
        assert test.step(until=at(2.005)).fills == ()
        assert test.client.open_orders() == [order] == Client.open_orders(test.client)
        step = test.step(until=at(2.0055))
        assert [(fill.qty, fill.time.microsecond) for fill in step.fills] == [(5, 4000)]
        assert [(late.code, late.order.status) for late in step.rejections] == [("UNKNOWN_ORDER", "FILLED")]


def test_a_trigger_rejects_the_requote_in_flight(flow):
    market = flow("1.002 NEW,3,S,LIMIT,100,6", "1.002 NEW,4,S,LIMIT,99,5", "9 CANCEL,1,,,,")
    with Backtest(market, start=at(0.5), latency=Latency(entry=0.005, response=0.002)) as test:
        me, requote = test.client, {"ABC": {"bid": 99.25, "bid_qty": 20}}
        me.set_mmp(group="TECH", quantity_limit=5, window_ms=1000, freeze_ms=3000)
        me.set_mmp_group("ABC", "TECH")
        assert me.buy("ABC", 20, limit=99.5, mmp=True).mmp
        test.nowait.quote({"ABC": {"bid": 100, "bid_qty": 20}})
        test.step(until=at(1))

        test.nowait.quote(requote)
        assert test.step(until=at(1.003)).mmp_triggers == ()
        (listed,) = me.mmp()
        step = test.step(0)

        (trigger,) = step.mmp_triggers
        assert (trigger.group, trigger.limit, trigger.bought, trigger.time.microsecond) == ("TECH", "QUANTITY", 6, 2000)
        assert listed.frozen_until == trigger.frozen_until == trigger.time + timedelta(seconds=3)
        assert [late.code for late in step.rejections] == ["MMP_FROZEN"]
        assert (step.time.microsecond, step.positions["ABC"], me.open_orders()) == (10_000, 6, [])

        test.nowait.reset_mmp()
        test.nowait.quote(requote)
        assert test.step(until=at(2)).rejections == ()
        assert [order.limit for order in me.open_orders()] == [99.25]
        me.remove_mmp(group="TECH")
        assert (me.mmp(), len(test.result().fills)) == ([], 1)


def test_a_bad_entry_of_a_quote_rejects_only_itself(flow):
    with Backtest(flow("9 CANCEL,1,,,,"), start=at(1)) as test:
        old = {"bid": 98, "bid_qty": 5, "ask": 102, "ask_qty": 5}
        test.client.quote({"ABC": old})

        test.nowait.quote({"GONE": {"bid": 1, "bid_qty": 1}, "ABC": old | {"bid": 98.25000000000001, "ask": 103}})

        found = [(each.details["ticker"], each.details["side"], each.code) for each in test.step(0).rejections]
        assert found == [("GONE", "BUY", "UNKNOWN_INSTRUMENT"), ("ABC", "BUY", "PRICE_OFF_TICK")]
        assert [order.limit for order in test.client.open_orders()] == [103]

        test.nowait.quote({"ABC": {"ask": float("nan"), "ask_qty": 5}})
        assert [each.code for each in test.step(0).rejections] == ["BAD_VALUE"]
        assert test.client.open_orders() == []


def test_market_data_arrives_late_and_wakes_the_strategy(flow):
    with Backtest(flow("3 NEW,3,S,LIMIT,99,10"), start=at(2), latency=Latency(feed=1.5)) as test:
        me = test.client
        seen = [
            (step.time.second, me.book("ABC").bid, me.asset("ABC").last, len(me.trades("ABC")))
            for step in test.steps(seconds=1)
        ]
    assert seen == [(4, 99, None, 0), (5, None, 99, 1)]


def test_an_amount_funds_each_currency(flow, tmp_path):
    market = flow()
    (tmp_path / "instruments.csv").write_text(
        "symbol,price_decimals,tick_size,qty_decimals,lot_size,currency\nABC,2,0.25,0,1,EUR\nXYZ,2,0.25,0,1,USD\n"
    )
    with pytest.raises(ValueError, match="trades in EUR, USD: choose the currency"):
        Backtest(market, cash=10_000)
    with Backtest(market, cash=10_000, currency="EUR") as test:
        assert {each.currency: each.balance for each in test.client.balances()} == {"EUR": 10_000, "USD": 10_000}


@pytest.mark.parametrize("cash", [None, 10**6])
def test_values_contracts_and_reports(flow, tmp_path, cash):
    market = flow(
        "2 NEW,3,S,LIMIT,99,2", "4 CANCEL,1,,,,", "4 NEW,4,B,LIMIT,97,11", "4 NEW,5,S,LIMIT,97,1", "20 CANCEL,2,,,,"
    )
    terms = {"multiplier": 50, "currency": "EUR", "fee_per_contract": {"ABC": "1.25"}, "end_as_recorded": bool(cash)}
    with Backtest(market, start=at(1), cash=cash, **terms) as test:
        test.nowait.buy("ABC", 2, limit=99.5)
        test.nowait.buy("ABC", 1, limit=90)
        assert test.step(until=at(3)).positions == {"ABC": 2}
        assert test.client.book("ABC").bids[0].qty == (8 if cash else 10)
        test.step(until=at(5))
        assert [(fill.fee, fill.fee_currency) for fill in test.client.sell("ABC", 2).fills] == [(Decimal("2.5"), "EUR")]
        test.step(until=at(30))
        result = test.result()

    assert (result.profit, result.fees, result.currency, result.max_drawdown) == (-255, 5, "EUR", 255)
    assert pickle.loads(pickle.dumps(result)) == result
    assert Decimal(result.curve[-1].raw["positions"][0]["profit"]) == -250
    markouts = result.markouts([1, 10, 60])
    assert (list(markouts.markout_1s), list(markouts.markout_10s)) == ([0.5, -2], [-0.5, -2])
    assert markouts.markout_60s.isna().all()
    report = result.report([1])
    assert list(report.position) == [0, 2, 2, 0]
    assert dict(report.iloc[-1]) == {
        "profit": -255,
        "fees": 5,
        "drawdown": 255,
        "fill_rate": 2 / 3,
        "position": 0,
        "drift": 0,
        "markout_1s": -0.75,
        "turnover": 50 * 2 * (99.5 + 97),
        "funding": 0,
        "sharpe": result.sharpe(1).ratio,
        "sharpe_period_s": 1,
    }


@pytest.mark.parametrize("cash", [pytest.param(None, marks=pytest.mark.campaign), 200_000])
def test_plain_commands_answer_as_the_gateway_does(day, cash):
    """The second run takes every request through the gateway's routes."""

    def trade(through_routes):
        dice, seen = random.Random(SEED), []
        fees = {"maker_fee_ppm": -100, "taker_fee_ppm": 300} if cash else {}
        with Backtest(day, cash=cash, fee_per_contract="0.001", **fees) as test:
            me = test.client
            assets, orders = me.assets()[:2], []
            if through_routes:
                me.__class__ = Client
            for step in test.steps(rows=10):
                asset = dice.choice(assets)
                book = me.book(asset.ticker, dice.randint(1, 12))
                price = (book.bid or book.ask or 100) + dice.randint(-6, 6) * asset.tick_size / dice.choice(
                    [1] * 9 + [2]
                )
                qty, side, kind = dice.randint(0, 9) * asset.min_qty, dice.choice(["buy", "sell"]), dice.randrange(20)
                target = dice.choice(me.open_orders() + orders[-1:] + ["1"])
                try:
                    if kind < 10:
                        more = dice.choice(
                            [{}, {}, {"post_only": True}, {"time_in_force": dice.choice(["gtc", "ioc", "fok"])}]
                        )
                        orders.append(me.place(asset.ticker, side, qty, **more, **({"limit": price} if kind else {})))
                    elif kind < 15:
                        orders.append(me.replace(target, **dice.choice([{"limit": price}, {"qty": qty}, {}])))
                    elif kind < 19:
                        orders.append(me.cancel(target) if kind > 15 else me.reduce(target, by=asset.min_qty))
                    else:
                        seen.append(me.cancel_all(dice.choice([None, asset.ticker]), side=dice.choice([None, side])))
                except Refused as refusal:
                    seen.append([refusal.status, refusal.details])
                seen += [book, step.profit, *(each.raw for each in [*me.open_orders(), *orders[-1:]])]
            fills = test.result().fills
            assert len(fills) > 50
            if through_routes:
                assert [fill.raw for fill in fills] == [fill.raw for fill in me.fills()]
                # Pages from the oldest row on come from the database, and the others from memory.
                for path, field, more in (("trades", "trades", {}), ("priceHistory", "candles", {"timescale": "15m"})):
                    for span in ({}, {"from": fills[9].time, "until": fills[40].time}):
                        asked = f"/assets/{asset.ticker}/data/{path}", more | span
                        stored = me.get(asked[0], **asked[1], limit=1000, order="asc")[field]
                        assert me.get(asked[0], **asked[1], limit=1000)[field] == stored
                        assert me.get(asked[0], **asked[1], limit=2)[field] == stored[-2:] != []
        return seen

    def comparable(value):
        """A numeric client order id comes from its session."""
        if isinstance(value, dict):
            return {key: key == "clOrdId" or comparable(each) for key, each in value.items()}
        return list(map(comparable, value)) if isinstance(value, list) else value

    for plain, routed in zip(trade(False), trade(True), strict=True):
        assert comparable(plain) == comparable(routed)


def requote(test, ticker, qty, **steps):
    for step in test.steps(**steps):
        book = test.client.book(ticker).without(test.client.open_orders())
        test.nowait.cancel_all()
        if book.bid and book.ask:
            test.nowait.buy(ticker, qty, limit=book.bid)
            test.nowait.sell(ticker, qty, limit=book.ask)
        yield step


def test_a_step_is_one_round_trip_and_survives_an_interrupt(day, monkeypatch):
    with Backtest(day) as test:
        steps = list(zip(range(700), requote(test, "ASH", 100, rows=5)))
        assert test._paper.round_trips <= len(steps) + 6

        test.nowait.buy("ASH", 100)
        with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
            patch.setattr("tallystick.backtest.step_of", lambda *_: signal.default_int_handler(signal.SIGINT, None))
            test.step()
        result = test.result()

    assert result.curve[1:-1] == [step for _, step in steps]
    assert result.curve[-1].fills
    assert sum(fill.signed_qty for fill in result.fills) == result.curve[-1].positions["ASH"]


def test_moves_to_a_cluster_when_its_gateway_is_needed(flow):
    market = flow("2 NEW,3,S,LIMIT,99,12", "5 NEW,4,S,LIMIT,99,1")
    with Backtest(market, start=at(1), cash=10_000, latency=Latency(entry=0.001)) as test:
        order = test.client.buy("ABC", 5, limit=99)
        test.step(until=at(3))
        with pytest.warns(UserWarning, match="no latency"), Client(test.url, test._paper.server()["token"]) as outsider:
            assert [(each.order_id, each.open_qty, each.queue_ahead) for each in outsider.open_orders()] == [
                (order.order_id, 3, 0)
            ]
        folder = Path(test.cluster)
        assert folder.is_dir()
        test.step()
        assert [fill.qty for fill in test.result().fills] == [2, 1]
    assert not folder.exists()


def test_names_bad_input(flow, tmp_path):
    market = flow("2 NEW,3,S,LIMIT,101.10,1")
    (tmp_path / "latency.csv").write_text(f"time,feed_ms\n{at(2)},1\n{at(1)},1\n")
    with pytest.raises(ValueError, match="entry latency must not be negative"):
        Latency(entry=-0.001)
    with pytest.raises(BacktestFailed, match=r"latency\.csv.*out of order"):
        Backtest(market, latency=tmp_path / "latency.csv")
    with Backtest(market, start=at(1)) as test:
        with pytest.raises(Refused, match=r"PRICE_OFF_TICK.*0\.25"):
            test.client.buy("ABC", 1, limit=99.1)
        test.nowait.buy("ABC", 1, limit=99.1)
        with pytest.raises(Refused, match=r"PRICE_OFF_TICK.*0\.25"):
            test.step(0)
        with pytest.raises(Refused, match="UNKNOWN_INSTRUMENT"):
            test.client.book("A\tB\n")
        with pytest.warns(UserWarning, match="row 4 of the flow is rejected with PRICE_OFF_TICK") as caught:
            test.step()
        assert caught[0].filename == __file__
        assert test.result().warnings == test.warnings == (str(caught[0].message),)
        assert list(test.result().report().position) == [0, 0, 0]
    with pytest.raises(BacktestFailed, match="closed"):
        test.step()


def has_ended(pid):
    state = subprocess.run(["ps", "-o", "stat=", "-p", str(pid)], capture_output=True, text=True).stdout
    return state.strip()[:1] in ("", "Z")


@pytest.mark.parametrize(
    "end", ["1 / 0", "signal.default_int_handler(2, None)", "os.kill(os.getpid(), signal.SIGKILL)"]
)
def test_leaves_no_process(flow, end):
    strategy = f"import os, signal, tallystick; test = tallystick.Backtest({str(flow())!r})"
    command = [sys.executable, "-Bc", f"{strategy}; print(test._paper._process.pid, flush=True); {end}"]
    run = subprocess.run(command, cwd=ROOT / "client/python/src", capture_output=True, text=True)

    assert run.returncode != 0
    wait_until(lambda: has_ended(int(run.stdout)))


def test_stops_a_backtest_that_is_forgotten(flow):
    pid = Backtest(flow())._paper._process.pid
    gc.collect()
    assert has_ended(pid)


def test_stops_spinning_while_answers_are_slow(monkeypatch):
    monkeypatch.setattr(os, "sched_getaffinity", lambda _: {0, 1}, raising=False)
    waits, shares = spinner.Spinner(sys.__stdout__), []
    for first, seconds in ((0, 0.004), (20, 0.0001)):
        spun = 0
        for now in (first + trip / 200 for trip in range(4000)):
            if waits.is_on(now):
                spun += 1
                waits.count(now, now + seconds)
        shares.append(spun / 4000)
    assert shares[0] < 0.05 and shares[1] > 0.85


def test_shows_progress_once_a_run_is_long(capsys, monkeypatch):
    now = [0]
    monkeypatch.setattr(progress.time, "monotonic", lambda: now[0])
    shown, silent = progress.Progress(True), progress.Progress(False)
    for seconds in (1, 11, 12):
        now[0] = seconds
        shown.show(f"{seconds}000 1767603600000000000 0.25")
        silent.show("1 0 0.5")
    assert capsys.readouterr().err == "backtest:  25%, 11,000 rows, at 2026-01-05 09:00:00\n"


@needs_data
@pytest.mark.campaign
def test_a_cme_future_makes_fifty_dollars_a_point(tmp_path):
    (recording,) = DATA.glob("cme-esh4-20231225/*.zst")
    tally(
        "flow", "import", "--format=mbo", recording, "--multiplier=50", "--currency=USD", "--out", tmp_path / "es.csv"
    )
    for cash in (None, 10**8):
        with Backtest(tmp_path / "es.csv", start="2023-12-25 23:00:01", cash=cash, fee_per_contract="1.38") as test:
            last = list(requote(test, "ESH4", 1, seconds=10))[-1]
            result = test.result()
        price = Decimal(last.raw["margins"][0]["mark"] if cash else last.raw["positions"][0]["last_price"])
        points = sum(fill.signed_qty * (price - fill.price) for fill in result.fills)
        print(f"{len(result.fills)} fills, {points} points, {result.profit} USD")
        assert len(result.fills) > 100
        assert (result.profit, result.currency) == (50 * points - Decimal("1.38") * len(result.fills), "USD")


@needs_data
@pytest.mark.campaign
def test_states_the_drift_of_the_shanghai_day():
    def best_prices(trades, **options):
        with Backtest(DATA / "sse-600519-20230207/flow.csv.gz", start="2023-02-07 01:30", **options) as test:
            steps = requote(test, "600519", 100, seconds=30) if trades else test.steps(seconds=30)
            books = [test.client.book("600519").without(test.client.open_orders()) for _ in steps]
            return [(book.bid or 0, book.ask or 0) for book in books], test.result().drift.get("600519")

    (recorded, _), (moved, drift), (ended, less) = (
        best_prices(False),
        best_prices(True),
        best_prices(True, end_as_recorded=True),
    )
    distances = [max(abs(one[0] - other[0]), abs(one[1] - other[1])) for one, other in zip(recorded, moved)]
    print(drift, less)

    assert drift == Drift(len(moved), sum(map(bool, distances)), max(distances), round(sum(distances) / len(moved), 6))
    assert less.differing < drift.differing / 5
    assert all(bid <= real[0] and ask >= real[1] for real, (bid, ask) in zip(recorded, ended))
