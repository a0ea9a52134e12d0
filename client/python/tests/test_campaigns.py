"""Whole clusters of real processes, and repeated backtests."""

import dataclasses
import json
import logging
import random
import subprocess
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from decimal import Decimal

import httpx
import pytest
from conftest import PATIENCE, SEED, TALLY, free_port, tally, wait_until
from tallystick import Backtest, Client, Refused, Unavailable


class Gateway:
    def __init__(self, cluster):
        self.cluster, self.port = cluster, free_port()
        self.url = f"http://127.0.0.1:{self.port}"
        self.start()

    def start(self):
        self.process = subprocess.Popen([TALLY, "gateway", "--cluster", self.cluster, "--port", str(self.port)])
        with Client(self.url, patience=PATIENCE) as client:
            client.get("/health")

    def kill(self):
        self.process.kill()
        self.process.wait()


class Bot:
    """Trades at random on its own thread, and keeps what its responses and its stream have reported."""

    def __init__(self, client, name):
        self.client, self.random = client, random.Random(f"{SEED} {name}")
        self.stream = client.watch_fills()
        self.fills, self.orders = [], []

    def trade(self, stopped):
        while not stopped.is_set():
            side, price = self.random.choice(["buy", "sell"]), Decimal(self.random.randint(995, 1005)) / 100
            order = self.client.place("ABC", side, self.random.randint(1, 9), limit=price, self_trade_prevention="none")
            self.orders.append(order)
            if len(self.orders) % 5 == 0:
                try:
                    self.client.cancel(order)
                except Refused as refusal:
                    assert refusal.code == "UNKNOWN_ORDER"
            self.fills += self.stream.poll()

    def catch_up(self):
        seq = self.client.get("/health")["seq"]
        wait_until(lambda: self.fills.extend(self.stream.poll(0.1)) or self.stream.seq >= seq)


def kill_before_an_answer(client, gateway):
    """A kill seldom falls between the commit of an order and its answer. So this drops the gateway's last answer."""
    attempt = client._gateways._attempt

    def lose_answer(method, url, *request):
        answer = attempt(method, url, *request)
        if url.startswith(gateway.url) and url.endswith("makeOrder") and answer.status_code == 200:
            gateway.kill()
            client._gateways._attempt = attempt
            raise httpx.ReadError("killed")
        return answer

    client._gateways._attempt = lose_answer
    client._gateways._current = client._gateways.urls.index(f"{gateway.url}/api/v1")
    wait_until(lambda: gateway.process.poll() is not None)


def recorded_fills(events, account):
    return [
        (event["seq"], str(event["tradeId"]), str(own["orderId"]), side.upper(), event["price"], event["quantity"])
        for event in events
        if event["event"] == "Trade"
        for side, own in (("buy", event["buy"]), ("sell", event["sell"]))
        if own["account"] == account
    ]


def test_bots_have_the_recorded_fills_after_kills_of_gateways_and_the_leader(tmp_path, caplog):
    caplog.set_level(logging.INFO, "tallystick")
    cluster, stopped = tmp_path / "cluster", threading.Event()
    with ExitStack() as parts:
        parts.callback(tally, "cluster", "stop", "--dir", cluster)
        tally("cluster", "start", "--nodes=3", "--no-feed", "--dir", cluster)
        setup = "instrument add ABC\nparticipant add ANN\nparticipant add BEN\n"
        tally("shell", "--cluster", cluster, "--history", tmp_path / "history", stdin=setup)
        gateways = []
        for _ in range(2):
            gateways.append(Gateway(cluster))
            parts.callback(gateways[-1].kill)
        bots = {}
        for name in ("ANN", "BEN"):
            token = tally("gateway", "token", "new", name, "--cluster", cluster)
            client = parts.enter_context(Client([each.url for each in gateways], token, patience=PATIENCE))
            bots[name] = Bot(client, name)
        live = parts.enter_context(client.watch_book("ABC"))

        with ThreadPoolExecutor() as threads:
            runs = [threads.submit(bot.trade, stopped) for bot in bots.values()]

            def await_more_fills():
                goals = [(bot, len(bot.fills) + 50) for bot in bots.values()]
                wait_until(lambda: any(run.done() for run in runs) or all(len(b.fills) > n for b, n in goals))

            try:
                for fault in (
                    lambda: kill_before_an_answer(client, gateways[0]),
                    lambda: tally("cluster", "kill", "--leader", "--dir", cluster),
                    lambda: (gateways[1].kill(), gateways[0].start()),
                ):
                    await_more_fills()
                    fault()
                await_more_fills()
            finally:
                stopped.set()
            for run in runs:
                run.result()

        for bot in bots.values():
            bot.catch_up()
        book = client.book("ABC", depth=1000)
        wait_until(lambda: live.current().seq >= book.seq)
        assert (live.current().bids, live.current().asks, live.mismatches) == (book.bids, book.asks, 0)
        tally("cluster", "start", "--dir", cluster)
        tally("cluster", "verify", "--dir", cluster)

    dump = tally("log", "dump", "events", "--format=jsonl", "--dir", cluster / "node-0")
    events = [json.loads(line) for line in dump.splitlines()]
    for name, bot in bots.items():
        heard = [(f.seq, f.trade_id, f.order_id, f.side, str(f.price), str(f.qty)) for f in bot.fills]
        assert heard == recorded_fills(events, name)
        print(f"{name}: {len(bot.orders)} orders, {len(heard)} fills")
    accepted = sorted(event["order"]["orderId"] for event in events if event["event"] == "OrderAccepted")
    assert accepted == sorted(int(order.order_id) for bot in bots.values() for order in bot.orders)
    failures = Counter(record.getMessage().split()[0] for record in caplog.records)
    repeated = sum(event.get("reason") == "DUPLICATE_REQUEST" for event in events)
    print(f"failed attempts: {dict(failures)}; repetitions that the exchange recognised: {repeated}")
    assert repeated >= 1


def test_a_client_trades_on_two_shards_and_its_stream_outlasts_a_kill(tmp_path):
    cluster = tmp_path / "cluster"
    with ExitStack() as parts:
        parts.callback(tally, "cluster", "stop", "--dir", cluster)
        tally("cluster", "start", "--shards=2", "--nodes=1", "--no-feed", "--dir", cluster)
        setup = [
            "instrument add ABC --shard 0",
            "instrument add XYZ --shard 1",
            "participant add ANN",
            "participant add BEN",
            "money asset USD 2",
            "money deposit USD ANN 100 --shard 0",
        ]
        tally("shell", "--cluster", cluster, "--history", tmp_path / "history", stdin="\n".join(setup) + "\n")
        tally("shards", "relay", "--once", "--cluster", cluster)
        gateway = Gateway(cluster)
        parts.callback(gateway.kill)
        ann, ben, operator = (
            parts.enter_context(
                Client(gateway.url, tally("gateway", "token", "new", *who, "--cluster", cluster), patience=PATIENCE)
            )
            for who in (["ANN"], ["BEN"], ["OPERATOR", "--roles=view,money"])
        )

        def await_states(*states):
            wait_until(lambda: tuple(shard["state"] for shard in ann.get("/shards")) == states)

        def trade(ticker):
            ben.sell(ticker, 1, limit=10)
            return ann.buy(ticker, 1, limit=10)

        await_states("SERVING", "SERVING")
        operator.post("/admin/send", currency="USD", account="ANN", amount=30, shard=0, to_shard=1)
        tally("shards", "relay", "--once", "--cluster", cluster)
        wait_until(lambda: len(ann.balances()) == 2)
        assert ann.balances().to_pandas().set_index("shard")["balance"].to_dict() == {0: 70, 1: 30}

        with pytest.raises(ValueError, match="pass shard"):
            ann.watch_fills()
        fills = parts.enter_context(ann.watch_fills(shard=1))
        trades = parts.enter_context(ann.watch_trades("XYZ"))
        orders = [trade("XYZ"), trade("ABC")]
        assert [order.shard for order in orders] == [1, 0]
        heard = wait_until(fills.poll)

        tally("cluster", "kill", "--all", "--shard=1", "--dir", cluster)
        await_states("SERVING", "AWAY")
        orders.append(trade("ABC"))
        ann._gateways.patience = 0
        for whole in (ann.balances, ann.positions, ann.open_orders, ann.fills, ann.statement, ann.assets, ann.mmp):
            with pytest.raises(Unavailable, match="partial="):
                whole()
        ann._gateways.patience = PATIENCE
        part = ann.balances(partial=True)
        assert ([balance.shard for balance in part], part.to_pandas().attrs["missing_shards"]) == ([0], [1])
        assert ann.open_orders(partial=True).missing_shards == ann.fills(partial=True).missing_shards == {1}

        tally("cluster", "start", "--no-feed", "--dir", cluster)
        await_states("SERVING", "SERVING")
        orders.append(trade("XYZ"))
        heard += wait_until(fills.poll)
        assert [(fill.order_id, fill.shard) for fill in heard] == [(orders[0].order_id, 1), (orders[3].order_id, 1)]
        seen = []
        wait_until(lambda: seen.extend(trades.poll()) or len(seen) >= 2)
        assert [each.trade_id for each in seen] == [fill.trade_id for fill in heard]
        wait_until(lambda: len(ann.fills()) == len(orders))
        assert [(fill.order_id, fill.shard) for fill in ann.fills()] == [(each.order_id, each.shard) for each in orders]


def backtest(flow, pause):
    """A strategy that reacts to the book and to its fills, so that any difference would grow."""
    choice = random.Random(SEED)
    with Backtest(flow, cash=10**6, maker_fee_ppm=-100, taker_fee_ppm=500) as test:
        me = test.client
        assets = me.assets()
        for step in test.steps(seconds=120):
            asset = choice.choice(assets)
            pause()
            book, side = me.book(asset.ticker), choice.choice(["buy", "sell"])
            try:
                if book.bid and book.ask:
                    limit = book.ask if len(step.fills) % 2 else book.bid
                    me.place(asset.ticker, side, 3 * asset.min_qty, limit=limit)
                    pause()
                    me.place(asset.ticker, side, asset.min_qty, trail_offset=3)
            except Refused as refusal:
                assert refusal.status == 409
        result = test.result()
        marks = {asset.ticker: asset.mark for asset in me.assets()}
    assert [fill for step in result.curve for fill in step.fills] == result.fills
    assert result.fees == sum(fill.fee for fill in result.fills)
    assert result.profit == sum(fill.signed_qty * (marks[fill.ticker] - fill.price) - fill.fee for fill in result.fills)
    fills = [dataclasses.replace(fill, seq=0) for fill in result.fills]
    return fills, [(step.time, step.rows, step.profit, step.fees, step.positions) for step in result.curve]


@pytest.mark.parametrize("profile", ["auction-day", pytest.param("all-types", marks=pytest.mark.campaign)])
def test_a_backtest_gives_the_same_result_at_any_speed(tmp_path, profile):
    flow = tmp_path / "day.csv"
    tally("flow", "generate", "--profile", profile, "--count=6000", "--out", flow)

    fast = backtest(flow, lambda: None)
    pauses = random.Random(SEED)
    slow = backtest(flow, lambda: time.sleep(pauses.choice([0] * 15 + [0.01] * 4 + [0.15])))

    assert len(fast[0]) > 50
    assert fast == slow
