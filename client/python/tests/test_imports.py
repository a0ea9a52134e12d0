"""A recorded perpetual, from the vendor's files to a backtest."""

from decimal import Decimal

import pytest
from tallystick import Backtest, BacktestFailed, ImportFailed, import_flow

LEVELS = """symbol,timestamp,side,update_type,price,qty
BTCUSDT,1704067100000,b,snap,42000.1,20.001
BTCUSDT,1704067100000,a,snap,42000.2,20
BTCUSDT,1704067300000,b,set,42000.1,21
"""


@pytest.fixture
def levels(tmp_path):
    (tmp_path / "levels.csv").write_text(LEVELS)
    return tmp_path / "levels.csv"


def test_an_imported_perpetual_pays_funding_until_a_bad_row(levels, tmp_path):
    rates = tmp_path / "rates.csv"
    rates.write_text("funding_time,funding_rate,mark_price,note\n1704067200000,0.0001,42010,\n")
    with pytest.warns(UserWarning, match='unknown column "note"'):
        flow = import_flow(levels, tmp_path / "btc.csv", format="binance", funding=[rates], tick={"BTCUSDT": "0.1"})
    flow.write_text(flow.read_text() + "1704067400000000000,MARK,ETHUSDT,,,,,2300,,\n")
    with Backtest(flow, cash=500_000) as test:
        test.step(3)
        test.client.buy("BTCUSDT", 10)
        assert test.step().profit == Decimal("-0.5") - Decimal("42.01")
        assert test.result().funding == Decimal("-42.01")
        with pytest.raises(BacktestFailed, match=r'btc\.csv row 6, column symbol: "ETHUSDT" is not a symbol'):
            test.step(2)


def test_a_bad_file_raises_with_its_row(levels, tmp_path):
    rates = tmp_path / "rates.csv"
    rates.write_text("1704067200000,8,0.0001\n1704067200000,8,0.0002\n")
    with pytest.raises(ImportFailed, match=r"rates\.csv row 2: a second funding"):
        import_flow(levels, tmp_path / "btc.csv", format="binance", funding=rates)


def test_contracts_of_unknown_size_need_a_multiplier(tmp_path):
    levels = tmp_path / "okx.csv"
    levels.write_text(
        "exchange,symbol,timestamp,is_snapshot,side,price,amount\n"
        "okex-swap,BTC-USDT-SWAP,1767603600000000,true,ask,64000.2,420\n"
    )
    with pytest.warns(UserWarning, match="contracts, not coins"):
        flow = import_flow(levels, tmp_path / "btc.csv", format="tardis")
    with pytest.raises(BacktestFailed, match="--multiplier BTC-USDT-SWAP=SIZE"):
        Backtest(flow)
    with Backtest(flow, multiplier="0.01") as test:
        test.step(2)
        test.client.buy("BTC-USDT-SWAP", 1)
        assert test.result().turnover == Decimal("640.002")
