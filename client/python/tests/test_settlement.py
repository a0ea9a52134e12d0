"""`Live` watches the account of a backtest, and both must count the same. Each test has its own instruments."""

import itertools
from datetime import datetime, timezone
from decimal import Decimal

import pytest
from conftest import free_port, tally, wait_until
from tallystick import Backtest, Client, Live, Refused, Unavailable

PERPETUALS = [f"P{number}" for number in range(15)]
INSTRUMENTS = [
    "symbol,kind,price_decimals,tick_size,qty_decimals,lot_size,quote_asset,taker_fee_ppm,initial_ppm,maintenance_ppm",
    "USD,ASSET,,,2,,,,,",
    "ABC,SPOT,0,1,0,1,,,,",
    "FUT,FUTURE,0,1,0,1,USD,1000,100000,50000",
    *(f"{ticker},PERPETUAL,0,1,0,1,USD,1000,100000,50000" for ticker in PERPETUALS),
]
FLOW = [
    "time_ns,action,symbol,cl_ord_id,side,type,price,qty",
    "2026-01-05 09:00,DEPOSIT,USD,,,,,100000",
    *(f"2026-01-05 09:00,PHASE,{ticker},,,CONTINUOUS,," for ticker in ("ABC", "FUT", *PERPETUALS)),
    *(f"2026-01-05 09:00,MARK,{ticker},,,,100," for ticker in ("FUT", *PERPETUALS)),
    "2026-01-05 10:00,DEPOSIT,USD,,,,,1",
]
UNUSED = iter(PERPETUALS)


@pytest.fixture(scope="module")
def test(tmp_path_factory):
    folder = tmp_path_factory.mktemp("flow")
    (folder / "instruments.csv").write_text("\n".join([*INSTRUMENTS, ""]))
    (folder / "day.csv").write_text("\n".join([*FLOW, ""]))
    options = [f"--port={free_port()}"]
    with Backtest(folder / "day.csv", cash={"USD": 100}, start="2026-01-05 09:30", options=options) as backtest:
        yield backtest


@pytest.fixture(scope="module")
def operator(test):
    token = tally("gateway", "token", "new", "FLOW", "--roles=trade,money,risk,market", "--cluster", test.cluster)
    with Client(test.url, token) as client:
        yield client


class Both:
    def __init__(self, test, live, operator):
        self.test, self.live, self.operator, self.me = test, live, operator, live.client
        self.before = test.step(0).profit

    def open(self, qty, ticker=None):
        """Trades at 100 as the taker, for a fee of 0.10 a lot."""
        ticker = ticker or next(UNUSED)
        self.operator.place(ticker, "sell" if qty > 0 else "buy", abs(qty), limit=100)
        self.me.place(ticker, "buy" if qty > 0 else "sell", abs(qty), limit=100)
        return ticker

    def operate(self, ticker, command, **fields):
        self.operator.post(f"/assets/{ticker}/admin/{command}", **fields)

    def agree(self, profit, ticker, qty):
        step = self.test.step(0)
        assert (step.profit - self.before, step.positions[ticker]) == (Decimal(profit), qty)
        wait_until(lambda: self.live.step().profit == Decimal(profit))
        assert self.live.step().positions[ticker] == qty

    def added_up(self, ticker):
        rows = itertools.chain(self.me.fills(), self.me.margin_events())
        return sum(row.signed_qty for row in rows if row.ticker == ticker)


@pytest.fixture
def both(test, operator):
    """The account is flat, and has 100."""
    with Live(test.url, test._paper.server()["token"]) as live:
        (money,) = live.client.balances()
        if missing := 100 - money.balance:
            names = {each["accountID"]: each.get("account") for each in operator.get("/admin/customers")["customers"]}
            path = "/admin/deposit" if missing > 0 else "/admin/withdraw"
            operator.post(path, currency="USD", account=names[money.account_id], amount=abs(missing))
        yield Both(test, live, operator)


@pytest.mark.parametrize("command", ["final", "delist"])
@pytest.mark.parametrize("steps_before", [True, False])
def test_ends_a_position_with_its_instrument(both, command, steps_before):
    ticker = both.open(5)
    if steps_before:
        both.agree("-0.50", ticker, 5)
    both.operate(ticker, "funding", rate="0.01")
    both.operate(ticker, command, price=110)

    if not steps_before:
        assert both.live.step().profit == Decimal("44.50")
    both.agree("44.50", ticker, 0)
    (event,) = both.me.margin_events(last=1)
    assert (event.event, event.price, event.signed_qty, event.remaining_qty) == ("EXPIRY", 110, -5, 0)
    assert both.added_up(ticker) == 0


def test_values_a_delisted_stock_at_its_last_price(both):
    both.agree(0, both.open(5, "ABC"), 5)
    for side in ("buy", "sell"):
        both.operator.place("ABC", side, 1, limit=103, self_trade_prevention="none")
    both.operate("ABC", "delist")

    both.agree(15, "ABC", 0)


def test_counts_the_refund_of_a_liquidation(both):
    ticker = both.open(5)
    both.operator.buy(ticker, 5, limit=83)
    both.operator.set_mark(ticker, 84)

    both.agree("-87.60", ticker, 0)
    (event,) = both.me.margin_events(ticker)
    assert (event.charge, event.refund, both.added_up(ticker)) == (Decimal("19.50"), Decimal("12.40"), 0)


def test_counts_a_debt_once(both):
    ticker, hedge = both.open(5), both.open(-2)
    both.operator.set_mark(ticker, 70)
    both.agree("-150.70", ticker, 0)
    assert both.me.balances()[0].debt == Decimal("60.70")

    both.operator.set_mark(hedge, 80)
    both.agree("-110.70", hedge, -2)
    both.operate(hedge, "delist", price=50)
    both.agree("-50.70", hedge, 0)
    assert both.me.balances()[0].debt == 0


def test_counts_unpaid_funding_once(both):
    ticker = both.open(5)
    both.operate(ticker, "funding", rate="0.5")

    both.agree(-100, ticker, 0)


def test_steps_without_the_history_and_catches_up(both, monkeypatch):
    def without_statement(path, **query):
        if path == "/statement":
            raise Unavailable("the history is being filled")
        return Client.get(both.me, path, **query)

    ticker = both.open(5)
    both.agree("-0.50", ticker, 5)
    both.operate(ticker, "funding", rate="0.01")
    with monkeypatch.context() as patch:
        patch.setattr("tallystick.live_profit._RETRY_SECONDS", 0)
        patch.setattr(both.me, "get", without_statement)
        with pytest.warns(UserWarning, match="profit is incomplete"):
            assert both.live.step().profit == Decimal("-0.50")

    both.agree("-5.50", ticker, 5)
    both.operate(ticker, "final", price=100)


def test_counts_funding_apart_and_closes_in_an_auction(both):
    ticker = next(UNUSED)
    both.operator.set_mark(ticker, 98)
    both.agree("9.50", both.open(-5, ticker), -5)
    both.operate(ticker, "funding", rate="0.01")
    both.agree("14.40", ticker, -5)
    (position,) = (each for each in both.me.positions() if each.ticker == ticker)
    assert (position.fees, position.funding, position.net_profit) == (Decimal("0.5"), Decimal("4.9"), Decimal("14.4"))

    both.operate(ticker, "phase", phase="closing_auction")
    assert both.test.client.close_position(ticker).standing == "IN_AUCTION"
    both.operator.sell(ticker, 5, limit=100)
    both.operate(ticker, "endAuction", phase="continuous")
    both.agree("4.15", ticker, 0)


def test_restarts_with_all_that_it_missed(both):
    ticker, busted = next(UNUSED), next(UNUSED)
    before = both.live.restart_point
    both.open(2, ticker)
    steps = [wait_until(lambda: (step := both.live.step()).fills and step)]
    point = both.live.restart_point
    both.open(3, ticker)
    both.open(1, busted)
    both.operate(busted, "bust", trade_id=both.me.fills(last=1)[0].trade_id)
    both.operator.set_mark(ticker, 70)

    with Live(both.test.url, both.test._paper.server()["token"], restart_from=point) as live:
        steps.append(live.step())
    with Live(both.test.url, both.test._paper.server()["token"], restart_from=before) as live:
        whole = live.step()

    assert [[fill.qty for fill in step.fills] for step in steps] == [[2], [3, 1]]
    assert [(bust.ticker, bust.signed_qty) for bust in steps[1].busts] == [(busted, -1)]
    assert sum(each.signed_qty for step in steps for each in step.fills + step.busts + step.margin_events) == 0
    assert steps[0].fees + steps[1].fees == whole.fees == Decimal("0.50")
    assert both.me.balances()[0].debt > 0
    both.agree(whole.profit, ticker, 0)


def test_sets_and_shows_the_terms(operator):
    ticker = next(UNUSED)
    operator.set_index(ticker, 99)
    operator.set_liquidation_fee(ticker, 2500)
    operator.set_funding_terms(ticker, period_ms=7_200_000, interval_ms=3_600_000)
    operator.set_basis("FUT", -150_000, max_ppm=200_000)
    with pytest.raises(Refused, match="BAD_VALUE"):
        operator.set_funding_terms(ticker, period_ms=0)

    asset = operator.asset(ticker)
    terms = asset.clearing
    assert (terms.liquidation_fee_ppm, terms.funding_period_ms, terms.funding_interval_ms) == (2500, 7200e3, 3600e3)
    assert asset.next_funding_time == datetime(2026, 1, 5, 10, tzinfo=timezone.utc)
    assert asset.next_funding_rate == Decimal("0.005")
    assert operator.asset("FUT").clearing.basis_ppm == -150_000


def test_ends_orders_with_their_program(both, test):
    def start():
        return Live(test.url, test._paper.server()["token"], cancel_on_exit=5)

    def resting():
        return [order.limit for order in both.me.open_orders(ticker)]

    ticker = next(UNUSED)
    both.me.buy(ticker, 1, limit=1, keep_on_disconnect=True)
    both.me.buy(ticker, 1, limit=2)
    with pytest.raises(KeyError), start() as live:
        assert resting() == [1]
        live.client.buy(ticker, 1, limit=3)
        raise KeyError
    assert resting() == [1]

    with start() as hanging:
        hanging.client.buy(ticker, 1, limit=4)
        assert resting() == [1, 4]
        test.step()  # The flow's last row moves the clock, so this test comes last.
        assert resting() == [1]
    both.me.cancel_all()
