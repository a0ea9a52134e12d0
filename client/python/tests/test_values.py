import subprocess
import sys
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal
from xml.etree import ElementTree

import numpy
import pandas
import pytest
from conftest import ROOT
from tallystick import Rows, Trade
from tallystick.models import Model
from tallystick.orders import order_fields
from tallystick.values import time_text, to_json


@pytest.mark.parametrize(
    ("value", "sent"),
    [
        (10.05, "10.05"),
        (0.1 + 0.2, "0.30000000000000004"),
        (1e-8, "0.00000001"),
        (Decimal("1E+3"), "1000"),
        (Decimal("92233720368.54775807"), "92233720368.54775807"),
        (numpy.float64(10.05), "10.05"),
        (numpy.int64(7), "7"),
        (numpy.bool_(True), True),
    ],
)
def test_sends_numbers_without_rounding(value, sent):
    assert to_json({"stop_price": value}) == {"stopPrice": sent}


@pytest.mark.parametrize("value", [float("nan"), float("inf"), Decimal("1e999999"), object()])
def test_refuses_what_is_no_usual_number(value):
    with pytest.raises(ValueError, match="number"):
        to_json({"qty": value})


@pytest.mark.parametrize(
    ("value", "sent"),
    [
        ("2026-01-05", "2026-01-05T00:00:00Z"),
        (date(2026, 1, 5), "2026-01-05T00:00:00Z"),
        ("2026-01-05 09:30", "2026-01-05T09:30:00Z"),
        ("2026-01-05T09:30:00.123456789+08:00", "2026-01-05T01:30:00.123456789Z"),
        (datetime(2026, 1, 5, 9, 30, tzinfo=timezone(timedelta(hours=-5))), "2026-01-05T14:30:00Z"),
        (pandas.Timestamp("2026-01-05 09:30:00.000000001"), "2026-01-05T09:30:00.000000001Z"),
        (pandas.Timestamp("2026-01-05 09:30", tz="Europe/Berlin"), "2026-01-05T08:30:00Z"),
    ],
)
def test_sends_times_in_utc(value, sent):
    assert time_text(value) == sent


@pytest.mark.parametrize(
    ("terms", "error", "message"),
    [
        ({"limit": None}, ValueError, "limit is None"),
        ({"stop_loss": {"stop_price": None}}, ValueError, "stop_price is None"),
        ({"type": "market", "limit": 10}, ValueError, "worst_price"),
        ({"limt": 10}, TypeError, "did you mean limit"),
        ({"take_profit": 11}, TypeError, "takes a dict"),
    ],
)
def test_refuses_terms_that_would_trade_at_an_unmeant_price(terms, error, message):
    with pytest.raises(error, match=message):
        order_fields("buy", 1, terms)


def test_keeps_nanoseconds_and_exact_prices_in_a_frame():
    times = ["2026-01-05T09:30:00Z", "2026-01-05T09:30:00.000000001Z"]
    json = {"seq": 1, "tradeID": "9007199254740993", "price": "92233720368.54775807", "qty": "1"}
    rows = Rows(Trade, (Trade.from_json({**json, "time": time}) for time in times))

    exact = rows.to_pandas(exact=True)

    assert list(exact.index) == [pandas.Timestamp(time) for time in times]
    assert exact.price.iloc[0] == Decimal(json["price"])
    assert exact.trade_id.iloc[0] == json["tradeID"]
    assert rows.to_pandas().price.dtype == "float64"
    assert Rows(Trade).to_pandas().dtypes.equals(rows.to_pandas().dtypes)


@pytest.mark.parametrize("kind", Model.__subclasses__())
def test_makes_a_frame_of_every_kind(kind):
    columns = set(Rows(kind).to_pandas().columns)
    assert columns
    assert not columns & {"raw", "fills", "linked", "clearing"}


def test_needs_pandas_only_for_frames():
    code = "import sys; sys.modules['pandas'] = None; from tallystick import *; print('in'); Rows(Trade).to_pandas()"

    run = subprocess.run([sys.executable, "-c", code], cwd=ROOT / "client/python/src", capture_output=True, text=True)

    assert run.stdout == "in\n"
    assert "pip install pandas" in run.stderr


def test_has_the_version_of_the_release():
    version = ElementTree.parse(ROOT / "pom.xml").findtext(".//{*}version").removesuffix("-SNAPSHOT")
    assert f'\nversion = "{version}"\n' in (ROOT / "client/python/pyproject.toml").read_text()
