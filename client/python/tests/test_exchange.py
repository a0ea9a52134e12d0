"""The client at a real exchange. Each test has its own instruments."""

from datetime import datetime, timezone
from decimal import Decimal

import httpx
import pytest
from conftest import PATIENCE, free_port, tally, wait_until
from tallystick import NULL, Backtest, BacktestFailed, Client, HistoryLost, Live, Refused, Tier

INSTRUMENTS = """\
symbol,kind,price_decimals,tick_size,qty_decimals,lot_size,quote_asset,base_asset,maker_fee_ppm,taker_fee_ppm,initial_ppm,maintenance_ppm
USD,ASSET,,,2,,,,,,,
ETH,ASSET,,,0,,,,,,,
ABC,SPOT,2,0.01,0,1,,,,,,
MANY,SPOT,2,0.01,0,1,,,,,,
ETH/USD,SPOT,0,1,0,1,USD,ETH,0,10000,,
FUT,FUTURE,0,1,0,1,USD,,-1000,2000,100000,50000
EUR,ASSET,,,2,,,,,,,
GAP,FUTURE,0,1,0,1,EUR,,0,0,100000,50000
"""
MANY_TRADES = 2500
OLD_DEPOSIT = "2026-01-05 09:00,DEPOSIT,EUR,,,,,100000,77"
FLOW = [
    "time_ns,action,symbol,cl_ord_id,side,type,price,qty",
    *(f"2026-01-05 09:00,PHASE,{symbol},,,CONTINUOUS,," for symbol in ("ABC", "MANY", "ETH/USD", "FUT", "GAP")),
    "2026-01-05 09:00,DEPOSIT,USD,,,,,100000",
    "2026-01-05 09:00,DEPOSIT,ETH,,,,,100",
    "2026-01-05 09:00,MARK,FUT,,,,100,",
    "2026-01-05 09:00,MARK,GAP,,,,100,",
    "2026-01-05 09:00,NEW,ABC,1,S,LIMIT,10.00,1000",
    "2026-01-05 09:00,NEW,ABC,2,B,LIMIT,10.00,1",
    "2026-01-05 09:00,NEW,ABC,3,B,LIMIT,9.90,1000",
    "2026-01-05 09:00,NEW,ETH/USD,4,S,LIMIT,200,2",
    f"2026-01-05 09:00,NEW,MANY,5,S,LIMIT,1.00,{MANY_TRADES}",
    *(f"{1767603660 + 60 * n}000000001,NEW,MANY,{100 + n},B,LIMIT,1.00,1" for n in range(MANY_TRADES)),
    "2026-01-08 09:00:10,NEW,FUT,6,S,LIMIT,100,10",
    "2026-01-08 09:01:00,MARK,FUT,,,,97,",
    "2026-01-08 09:05:10,NEW,ETH/USD,7,S,LIMIT,230,1",
    "2026-01-08 09:05:20,NEW,ETH/USD,8,B,LIMIT,230,1",
]


@pytest.fixture(scope="module")
def test(tmp_path_factory):
    folder = tmp_path_factory.mktemp("flow")
    (folder / "instruments.csv").write_text(INSTRUMENTS)
    (folder / "day.csv").write_text(
        "\n".join([FLOW[0] + ",reference,account_name", OLD_DEPOSIT, *(row + "," for row in FLOW[1:]), ""])
    )
    with pytest.warns(UserWarning, match=r"account_name \(did you mean account\?\)"):
        backtest = Backtest(
            folder / "day.csv",
            cash={"USD": 10_000, "EUR": 100},
            currency="USD",
            start="2026-01-08",
            options=[f"--port={free_port()}"],
        )
    with backtest:
        yield backtest


@pytest.fixture
def me(test):
    with Client(test.url, test._paper.server()["token"]) as client:
        yield client
        client.cancel_all()


@pytest.mark.parametrize(
    ("terms", "expected"),
    [
        ({}, {"type": "MARKET", "status": "FILLED", "averagePrice": "10.00"}),
        ({"worst_price": 9.99}, {"type": "MARKET", "status": "CANCELED"}),
        ({"type": "market_to_limit"}, {"status": "FILLED"}),
        ({"limit": 9.5, "post_only": True, "algo_id": 7}, {"type": "LIMIT", "postOnly": True, "algoID": 7}),
        ({"limit": Decimal("9.5000"), "display_qty": 2}, {"limit": "9.50", "displayQty": "2"}),
        ({"limit": "9.50", "expire_time": "2026-02-01"}, {"timeInForce": "GTD"}),
        ({"limit": 10, "min_qty": 5}, {"timeInForce": "IOC", "status": "FILLED"}),
        ({"limit": 9, "self_trade_prevention": "decrement"}, {"selfTradePrevention": "DECREMENT"}),
        ({"stop_price": 11}, {"type": "STOP", "stopPrice": "11.00"}),
        ({"stop_price": 11, "limit": 12}, {"type": "STOP_LIMIT", "limit": "12.00"}),
        ({"trail_offset": 50}, {"type": "TRAILING_STOP", "stopPrice": "10.50"}),
        ({"peg_type": "bid", "peg_offset": -1}, {"type": "PEGGED", "limit": "9.89"}),
        ({"trigger_price": 9}, {"status": "NEW", "stopPrice": "9.00"}),
    ],
)
def test_places_every_type_of_order(me, terms, expected):
    order = me.buy("ABC", 10, **terms)
    assert {key: order.raw.get(key) for key in expected} == expected


def test_places_linked_orders_and_quotes(me):
    pair = me.buy("ABC", 10, limit=9, oco={"stop_price": 11})
    bracket = me.buy("ABC", 10, limit=9, take_profit={"limit": 12}, stop_loss={"stop_price": 8})
    sides = me.quote({"ABC": {"bid": 9.1, "bid_qty": 5, "ask": 10.9, "ask_qty": 5}})

    assert [leg.type for leg in pair.linked + bracket.linked] == ["STOP", "LIMIT", "STOP"]
    assert [me.order(side["orderID"]).limit for side in sides] == [Decimal("9.10"), Decimal("10.90")]
    assert len(me.open_orders("ABC")) == 7
    assert me.cancel_all("ABC", side="buy") == 3
    assert [order.limit for order in me.open_orders()] == [Decimal("10.90")]


@pytest.mark.parametrize("bid", [9.1 + 0.2, float("nan"), float("inf"), 1e300, None, object()])
def test_rejects_only_the_bad_side_of_a_quote(me, bid):
    me.quote({"ABC": {"bid": 9.1, "bid_qty": 5, "ask": 10.9, "ask_qty": 5}})
    sides = me.quote({"ABC": {"bid": bid, "bid_qty": 5, "ask": 11, "ask_qty": 5}, "GONE": {"bid": 1, "bid_qty": 1}})

    assert [side.get("error", {}).get("field") for side in sides] == ["quotes.0.bid", None, "quotes.1.assetID"]
    assert [order.limit for order in me.open_orders("ABC")] == [11]


def test_sets_market_maker_protection(me):
    me.set_mmp(group="g", net_limit=2.5, window_ms=1000)
    me.set_mmp_group("ABC", "g")
    me.reset_mmp("ABC")
    order = me.buy("ABC", 1, limit=9, mmp=True, keep_on_disconnect=True)

    assert order.mmp and order.keep_on_disconnect
    assert [(each.tickers, each.net_limit, each.frozen) for each in me.mmp()] == [(("ABC",), Decimal("2.5"), False)]
    me.remove_mmp(group="g")
    assert not me.mmp()


def test_changes_an_order(me):
    order = me.sell("ABC", 10, limit=11, client_order_id="a/b %?#")
    me.cancel_after(0)

    assert me.replace(order, limit="11.50", qty=20).limit == Decimal("11.50")
    assert me.reduce(order.order_id, by=5).open_qty == 15
    assert not me.cancel(client_order_id="a/b %?#").is_open
    assert me.ended_orders("ABC", last=1)[0].order_id == order.order_id
    assert me.ended_orders(account=order.account_id, last=1)[0].order_id == order.order_id
    for history in (me.fills, me.ended_orders):
        with pytest.raises(Refused, match="UNKNOWN_ACCOUNT"):
            history(account="none")
    with pytest.raises(Refused, match="UNKNOWN_ORDER") as late:
        me.cancel(order)
    assert late.value.order == me.order(client_order_id="a/b %?#")


def test_applies_a_command_once_if_its_answer_is_lost(me, monkeypatch):
    attempt, answers = me._gateways._attempt, []

    def lose_every_other_answer(*request):
        answers.append(attempt(*request))
        if len(answers) % 2:
            raise httpx.ReadError("lost")
        return answers[-1]

    monkeypatch.setattr(me._gateways, "_attempt", lose_every_other_answer)
    me.reduce(me.buy("ABC", 10, limit=9), by=3)

    assert [order.open_qty for order in me.open_orders()] == [7]


def test_pages_through_the_history(me):
    trades, candles = me.trades("MANY").to_pandas(), me.candles("MANY").to_pandas()

    assert len(trades) == len(candles) == MANY_TRADES
    assert list(trades.index.floor("min")) == list(candles.index)
    assert trades.index.is_monotonic_increasing
    assert [trade.seq for trade in me.trades("MANY", last=1200)] == list(trades.seq[-1200:])
    assert len(me.trades("MANY", start=trades.index[5], end=trades.index[1105])) == 1100
    assert len(me.candles("MANY", start="2026-01-06", end="2026-01-07")) == 24 * 60


def test_streams_the_past_and_the_present(me):
    with me.watch_trades("MANY", after=0) as stream:
        assert [trade for _, trade in zip(range(MANY_TRADES), stream)] == me.trades("MANY")
    with me.watch_fills() as fills, me.watch_book("ABC") as live:
        order = me.sell("ABC", 3)
        me.buy("ABC", 1, limit=9.95)

        assert fills.poll(PATIENCE) == list(order.fills)
        wait_until(lambda: live.current().bids == me.book("ABC").bids)
        assert (next(iter(live)).bid, live.mismatches) == (Decimal("9.95"), 0)


def test_names_what_is_wrong(test, me):
    with pytest.raises(Refused, match="UNKNOWN_INSTRUMENT"):
        me.watch_book("NONE")
    with Client(test.url, "wrong") as stranger:
        for request in (stranger.balances, lambda: stranger.watch_fills(after=0).poll(PATIENCE)):
            with pytest.raises(Refused) as refusal:
                request()
            assert refusal.value.status == 401
    with pytest.raises(BacktestFailed, match=r"missing\.csv"):
        Backtest("missing.csv")


def test_a_step_has_the_same_trigger_live_and_in_a_backtest(test, me):
    with Live(test.url, test._paper.server()["token"]) as live:
        me.set_mmp("ABC", net_limit=1, window_ms=1000)
        test.step(0)
        me.buy("ABC", 1, mmp=True)
        live.nowait.quote({"ABC": {"bid": 9, "bid_qty": 1}})

        steps = []
        triggers = wait_until(lambda: steps.append(live.step()) or steps[-1].mmp_triggers)
        me.remove_mmp("ABC")
        me.sell("ABC", 1)

        assert [late.code for late in steps[0].rejections] == ["MMP_FROZEN"]
        assert [each.raw for each in triggers] == [each.raw for each in test.step(0).mmp_triggers]


def test_steps_live_as_in_a_backtest(test, me):
    with Live(test.url, test._paper.server()["token"]) as live:
        held = live.step().positions["ABC"]
        name = live.nowait.buy("ABC", 5, limit=9)
        live.nowait.replace(client_order_id=name, limit=9.9)
        live.nowait.cancel(client_order_id=live.nowait.sell("ABC", 2))
        assert live.client.buy("ABC", 3).status == "FILLED"
        (order,) = me.open_orders()
        assert order.queue_ahead == me.book("ABC").without([order]).bids[0].qty > 0

        steps = []
        wait_until(lambda: steps.append(live.step()) or sum(len(step.fills) for step in steps) == 2)
        assert [(late.code, late.order.status) for late in steps[0].rejections] == [("UNKNOWN_ORDER", "FILLED")]
        assert (steps[-1].positions["ABC"] - held, steps[-1].profit) == (1, Decimal("-0.2"))
        live.nowait.buy("ABC", 1, limit=9.001)
        with pytest.raises(Refused, match="PRICE_OFF_TICK"):
            live.step()
        live.nowait.cancel_all("ABC")
    assert me.open_orders() == []


def test_steps_and_counts_profit_and_fees(test, me):
    before = test.step(0)
    assert me.preview("ETH/USD", "buy", 2, limit=200)["fee"] == "4.00"
    me.buy("ETH/USD", 2, limit=200)
    me.buy("FUT", 10, limit=100)

    steps = list(test.steps(seconds=60))
    result = test.result()

    assert [step.time for step in steps] == [datetime(2026, 1, 8, 9, end, tzinfo=timezone.utc) for end in (1, 2, 6)]
    assert [[(fill.ticker, fill.fee) for fill in step.fills] for step in steps] == [
        [("ETH/USD", 4), ("FUT", -1)],
        [],
        [],
    ]
    assert [step.profit - before.profit for step in steps] == [-3, -3 - 30, -3 - 30 + 60]
    assert (result.fees, result.currency, result.curve[-1]) == (3, "USD", steps[-1])
    assert result.max_drawdown == 33 - before.profit
    assert {position.ticker: position.qty for position in me.positions()}["FUT"] == steps[-1].positions["FUT"] == 10
    assert {balance.currency: balance.balance for balance in me.balances() if balance.currency != "EUR"} == {
        "USD": 10_000 - 400 - 33,
        "ETH": 2,
    }
    assert sum(entry.amount for entry in me.statement("USD", holds=False)) == 10_000 - 400 - 33
    assert [mark.price for mark in me.marks("FUT")] == [100, 97]
    me.close_position("FUT", worst_price=90)


@pytest.fixture(scope="module")
def operator(test):
    token = tally("gateway", "token", "new", "FLOW", "--roles=trade,money,risk,market", "--cluster", test.cluster)
    with Client(test.url, token) as client:
        yield client


def test_says_that_an_old_reference_was_booked(operator):
    before = operator.get("/admin/books")["currencies"]
    with pytest.raises(Refused, match=r"REFERENCE_TOO_OLD: .* 77 was booked before") as repeated:
        operator.post("/admin/insure", currency="EUR", amount=1, reference=77)

    assert (repeated.value.status, repeated.value.field) == (409, "reference")
    assert operator.get("/admin/books")["currencies"] == before


def test_guards_a_derivative_and_reports_a_liquidation(me, operator):
    tiers = (
        Tier(initial_ppm=100_000, maintenance_ppm=50_000),
        Tier(from_value=Decimal(5000), initial_ppm=200_000, maintenance_ppm=80_000),
    )
    asset = operator.set_margin_terms("GAP", tiers, house_range_ppm=20_000, max_price_age_ms=60_000)
    assert (asset.clearing.tiers, asset.clearing.max_price_age_ms, asset.unprotected, asset.stale) == (
        tiers,
        60_000,
        True,
        True,
    )
    operator.set_index("GAP", 100)
    operator.set_price_guard("GAP", 2.5)
    operator.set_budget("GAP", 5)
    operator.set_position_limit("GAP", "FLOW", 10)
    with pytest.raises(Refused, match="LIMIT_EXCEEDED"):
        operator.sell("GAP", 11, limit=100)
    operator.sell("GAP", 10, limit=100)
    (stop,) = me.buy("GAP", 10, limit=100, stop_loss={"stop_price": 80, "on_mark": True}).linked
    assert (stop.time_in_force, stop.reduce_only, stop.on_mark) == ("GTC", True, True)

    with pytest.raises(Refused, match="PRICE_JUMP"):
        operator.set_mark("GAP", 94)
    listed = me.assets().to_pandas().set_index("ticker").loc["GAP"]
    assert list(listed[["unprotected", "stale", "anchor", "held_price", "max_jump", "budget"]]) == [
        False,
        True,
        100,
        94,
        2.5,
        5,
    ]
    with me.watch_margin_events() as stream:
        operator.confirm_price("GAP", 94)
        (mine,) = stream.poll(PATIENCE)
        assert stream._history(0, mine.seq) == [mine.raw]

    (theirs,) = operator.margin_events("GAP")
    assert (mine.event, mine.signed_qty, mine.remaining_qty, mine.charge) == ("CLOSE_OUT", -7, 3, 7)
    assert (theirs.event, theirs.signed_qty, theirs.remaining_qty, theirs.price) == ("DELEVERAGING", 7, -3, 93)
    assert me.margin_events() == [mine]


def test_stays_with_an_instrument_through_a_rename_and_never_takes_its_successor(me, operator):
    def list_old():
        operator.post("/admin/asset", ticker="OLD", tick_size="0.01", lot_size=1, clearing=NULL, protection=NULL)
        operator.post("/assets/OLD/admin/phase", phase="continuous")

    def trade(ticker, price):
        me.sell(ticker, 1, limit=price, self_trade_prevention="none")
        me.buy(ticker, 1, limit=price, self_trade_prevention="none")

    list_old()
    with me.watch_book("OLD") as book, me.watch_trades("OLD") as trades:
        trade("OLD", 1)
        assert [each.price for each in trades.poll(PATIENCE)] == [1]
        before = trades.seq
        operator.post("/assets/OLD/admin/amend", tick_size="0.5")
        assert me.asset("OLD").tick_size == Decimal("0.5")
        operator.post("/assets/OLD/admin/rename", new_symbol="NEW")
        list_old()
        trade("OLD", 9)
        trade("NEW", 2)
        assert [each.price for each in trades.poll(PATIENCE)] == [2]
        wait_until(lambda: book.current().ticker == "NEW")
        operator.post("/assets/NEW/admin/delist")
        for _ in range(2):
            with pytest.raises(Refused, match="DELISTED"):
                trades.poll(PATIENCE)
    assert [each.price for each in me.trades(f"instrument:{me.delisted('NEW')[0].asset_id}")] == [1, 2]
    with me.watch_trades("OLD", after=before) as resumed, pytest.raises(HistoryLost):
        resumed.poll(PATIENCE)
