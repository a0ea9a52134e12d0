"""Backtests on price levels, beside those on the orders that the levels were made of."""

import math
import random
from datetime import timedelta
from decimal import Decimal

import pytest
from calibrate import Quoter, as_levels, compare, is_calibrated
from conftest import DATA, SEED, needs_data, tally
from tallystick import Backtest, QueueRange


@pytest.fixture(scope="module")
def markets(tmp_path_factory):
    """Orders join long queues at 100 and 101, and leave them from any place."""
    folder, chance, resting = tmp_path_factory.mktemp("queues"), random.Random(SEED), []
    rows = ["PHASE,,,CONTINUOUS,,,"]
    for order in range(1, 6000):
        side, price, other = chance.choice([("B", 100, 101), ("S", 101, 100)])
        if len(resting) > 60:
            rows.append(f"CANCEL,{resting.pop(chance.randrange(60))},,,,,")
        elif chance.random() < 0.2:
            rows.append(f"NEW,{order},{side},LIMIT,{other},{chance.randint(1, 20)},IOC")
        else:
            rows.append(f"NEW,{order},{side},LIMIT,{price},{chance.randint(1, 20)},DAY")
            resting.append(order)
    lines = [f"{(17_676_036_000 + tenths) * 10**8},ABC,{row}\n" for tenths, row in enumerate(rows)]
    (folder / "instruments.csv").write_text("symbol,price_decimals,tick_size,qty_decimals,lot_size\nABC,0,1,0,1\n")
    (folder / "orders.csv").write_text("time_ns,symbol,action,cl_ord_id,side,type,price,qty,tif\n" + "".join(lines))
    return folder / "orders.csv", as_levels(folder / "orders.csv", folder)


@pytest.fixture(scope="module")
def results(markets):
    return compare(*markets, Quoter(Decimal(1), None), multiplier=3)


def test_the_models_enclose_the_truth(results):
    truth, cautious, _, optimistic = (len(each.fills) for each in results.values())
    assert 10 < cautious < truth < optimistic
    assert is_calibrated(results)
    table = QueueRange(results)
    assert repr(table).split()[:5] == ["queue_model", "None", "cautious", "proportional", "optimistic"]
    assert table.to_pandas().loc["fills", "cautious"] == cautious


@needs_data
@pytest.mark.campaign
def test_the_models_are_calibrated_on_recorded_markets(tmp_path):
    tally("flow", "import", "--format=mbo", *DATA.glob("cme-esh4-20231225/*.zst"), "--out", tmp_path / "es.csv")
    for flow, qty, start, end in [
        (tmp_path / "es.csv", 1, "2023-12-25T23:01Z", "2023-12-25T23:11Z"),
        (DATA / "sse-600519-20230207/flow.csv.gz", 100, "2023-02-07T01:31Z", "2023-02-07T01:41Z"),
    ]:
        results = compare(flow, as_levels(flow, tmp_path / str(qty)), Quoter(Decimal(qty), end), start=start)
        assert len(results["by order"].fills) > 100
        assert is_calibrated(results)


def test_the_report_has_the_turnover_and_the_sharpe_ratio_that_pandas_gives(results):
    result = results["proportional"]
    assert result.turnover == 3 * sum(fill.qty * fill.price for fill in result.fills)
    for seconds in (0.5, 60):
        report, sharpe = result.report(sharpe_seconds=seconds), result.sharpe(seconds)
        ends = report.profit.resample(timedelta(seconds=seconds), closed="right").last().ffill()
        gains = ends - ends.shift(fill_value=0)
        assert (sharpe.ratio, sharpe.periods) == (pytest.approx(gains.mean() / gains.std()), len(gains))
        assert sharpe.annualized == pytest.approx(sharpe.ratio * math.sqrt(365 * 86_400 / seconds))
        assert list(report.iloc[-1, -4:]) == [result.turnover, 0, sharpe.ratio, seconds]
    assert result.sharpe().period == timedelta(seconds=1)
    assert math.isnan(result.sharpe(3600).ratio)
    with pytest.raises(ValueError, match="period"):
        result.sharpe(0)


def test_a_cluster_has_the_same_queues(markets, results):
    with Backtest(markets[1], queue_model="proportional", multiplier=3) as test:
        Quoter(Decimal(1), "2026-01-05T09:00:40Z")(test)
        orders = [(order.order_id, order.queue_ahead) for order in test.client.open_orders()]
        assert test.url
        assert [(order.order_id, order.queue_ahead) for order in test.client.open_orders()] == orders
        assert test.result().profit == results["proportional"].curve[40].profit > 0


def test_an_unknown_model_is_named():
    with pytest.raises(ValueError, match=r"day\.csv: unknown queue model 'lucky'; expected one of cautious,"):
        Backtest("day.csv", queue_model="lucky")
