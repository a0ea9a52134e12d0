"""Scripted gateways, for faults that a real one does not have on request."""

import json
import zlib
from decimal import Decimal

import httpx
import pytest
import websocket
from conftest import PATIENCE, wait_until
from tallystick import Client, HistoryLost, OutcomeUnknown, OutdatedSite, Refused, Unavailable

TIME = "2026-01-05T09:30:00Z"
ORDER = {"time": TIME, "seq": 5, "orderID": "1", "ticker": "ABC"}
HELLO = {"type": "hello", "clusterID": "1", "history": 0}
BROKEN = ConnectionResetError()


def error(status, code, **details):
    return httpx.Response(status, json={"code": code, "message": "no", **details})


def fill(seq, **fields):
    usual = {"time": TIME, "ticker": "ABC", "accountID": 1, "side": "BUY", "price": "1", "qty": "1"}
    return {**usual, "seq": seq, "tradeID": str(seq), **fields}


def update(before, seq, **fields):
    return {"type": "update", "prevSeq": before, "seq": seq, **fields}


def heartbeat(seq, live=True):
    return {"type": "heartbeat", "seq": seq, "live": live}


class Socket:
    sock = None

    def __init__(self, messages, sent):
        self.messages, self.sent = [HELLO, *messages], sent

    def settimeout(self, _):
        pass

    def send(self, text):
        self.sent.append(json.loads(text))

    def recv(self):
        message = self.messages.pop(0) if self.messages else websocket.WebSocketTimeoutException()
        if isinstance(message, Exception):
            raise message
        return json.dumps(message)


class Scripted(Client):
    """A client of two gateways. It gets these responses over HTTP, and a list of messages for each socket."""

    def __init__(self, *answers, sockets=(), patience=PATIENCE, **options):
        super().__init__(["http://127.0.0.1:1", "http://127.0.0.1:2"], "token", patience=patience, **options)
        self.answers, self.requests, self.subscriptions = list(answers), [], []
        self._gateways._http = httpx.Client(transport=httpx.MockTransport(self.answer))
        scripts = iter(sockets)
        self._gateways.open_socket = lambda _: Socket(next(scripts), self.subscriptions)

    def answer(self, request):
        self.requests.append(request)
        answer = self.answers.pop(0)
        if isinstance(answer, Exception):
            raise answer
        return answer if isinstance(answer, httpx.Response) else httpx.Response(200, json=answer)


def site(takeover, body=ORDER, cluster="a"):
    return httpx.Response(200, json=body, headers={"Tally-Takeover": f"{cluster * 16}-{takeover}"})


@pytest.mark.parametrize("old", [site(0), site(4), httpx.Response(200, json={})])
def test_sends_no_command_to_an_old_site(old):
    first = Scripted(site(5))
    first.buy("ABC", 1)

    client = Scripted(old, site(5), site(5), takeovers=first.takeovers)
    client.buy("ABC", 1)

    assert [(each.method, each.url.port) for each in client.requests] == [("GET", 1), ("GET", 2), ("POST", 2)]
    assert client.requests[2].headers["Tally-Takeover"] == "a" * 16 + "-5"
    with pytest.raises(OutdatedSite, match="old site"):
        Scripted(old, old, takeovers=first.takeovers).buy("ABC", 1)
    other = site(0, cluster="b")
    assert Scripted(other, other, takeovers=first.takeovers).buy("ABC", 1).ticker == "ABC"


@pytest.mark.parametrize("fault", [httpx.ReadTimeout(""), error(504, "TIMEOUT"), error(429, "RATE_LIMITED")])
def test_repeats_a_command_with_its_id_at_the_next_gateway(fault):
    client = Scripted(fault, ORDER, fault, ORDER)

    client.cancel(client.buy("ABC", 1))

    order, order_again, cancel, cancel_again = client.requests
    assert [request.url.port for request in client.requests] == [1, 2, 2, 1]
    assert b"clientOrderID" in order.content
    assert order.content == order_again.content
    assert cancel.headers["Idempotency-Key"] == cancel_again.headers["Idempotency-Key"]


@pytest.mark.parametrize(
    ("answers", "raised"),
    [
        ([httpx.ConnectError(""), error(503, "UNAVAILABLE")], Unavailable),
        ([httpx.ReadError(""), httpx.ConnectError("")], OutcomeUnknown),
        ([httpx.Response(502, text="<html>"), error(503, "UNAVAILABLE")], OutcomeUnknown),
        ([error(504, "TIMEOUT"), error(401, "BAD_API_KEY")], OutcomeUnknown),
        ([error(504, "TIMEOUT"), error(404, "UNKNOWN_INSTRUMENT")], OutcomeUnknown),
        ([error(504, "TIMEOUT"), error(409, "INSUFFICIENT_FUNDS", seq=9)], Refused),
        ([error(429, "LIMIT_EXCEEDED")], Refused),
    ],
)
def test_says_whether_a_failed_order_may_exist(answers, raised):
    with pytest.raises(raised) as caught:
        Scripted(*answers, patience=0).buy("ABC", 1, client_order_id="mine")
    assert getattr(caught.value, "request_id", "mine") == "mine"


def test_sends_back_the_history_that_it_has_seen():
    client = Scripted(httpx.Response(200, json=[], headers={"Tally-History": "7"}), ORDER)
    client.assets()
    client.buy("ABC", 1)
    assert client.requests[1].headers["Tally-History"] == "7"


def test_pages_past_an_empty_page_and_raises_for_a_missing_past():
    kept = {"keptFrom": {"seq": 3, "time": TIME}}
    pages = {"fills": [fill(8)], "next": 8}, {"fills": [], "next": 5}, {"fills": [fill(3), fill(4)], **kept}

    with pytest.raises(HistoryLost, match="keeps no fills from before 2026-01-05 09:30"):
        Scripted(*pages).fills()
    for enough in ({"partial": True}, {"start": TIME}, {"last": 3}):
        assert [each.seq for each in Scripted(*pages).fills(**enough)] == [3, 4, 8]


def test_raises_if_one_shard_has_lost_some_of_the_last_fills():
    page = {"fills": [fill(8, shard=0)], "keptFrom": {"seq": 3, "time": "2026-01-06T00:00:00Z"}}

    with pytest.raises(HistoryLost):
        Scripted(page).fills(last=1)


@pytest.mark.parametrize(("is_behind", "raised"), [(False, HistoryLost), (True, Unavailable)])
def test_raises_for_an_order_that_lacks_fills(is_behind, raised):
    order = {**ORDER, "missingFills": 6, "historyBehind": is_behind}

    with pytest.raises(raised, match="6 fills"):
        Scripted(order).order(1)
    assert Scripted(order).order(1, partial=True).missing_fills == 6


def test_does_not_wait_for_a_history_to_cancel():
    client = Scripted(*[error(503, "HISTORY_UNAVAILABLE")] * 2)

    with pytest.raises(Unavailable):
        client.cancel("1")
    assert [request.url.port for request in client.requests] == [1, 2]


def test_never_skips_busts_that_a_gateway_lacks():
    short = {"type": "snapshot", "gap": "TOO_OLD", "seq": 40, "fills": [], "keptFrom": {"seq": 30, "time": TIME}}
    backfilled = {"type": "snapshot", "gap": "TOO_OLD", "seq": 40, "fills": [], "busts": [fill(20)]}
    pages = [{"fills": []}] * 2

    with pytest.raises(HistoryLost, match="busts of events 11 to 29"):
        Scripted(*pages, sockets=[[short], [short]]).watch_fills(after=10).poll(PATIENCE)
    fills = Scripted(*pages, sockets=[[short], [backfilled]]).watch_fills(after=10)
    assert [each.signed_qty for each in fills.poll(PATIENCE)] == [-1]


def test_resumes_fills_where_they_are_known_to_be_complete():
    client = Scripted(
        sockets=[
            [heartbeat(99), BROKEN],
            [update(10, 12, fills=[fill(12)]), heartbeat(15), update(13, 20, fills=[fill(20)])],
            [update(15, 15, fills=[]), *[heartbeat(15, live=False)] * 3],
            [update(15, 20, fills=[fill(17), fill(20), fill(20, side="SELL")])],
        ]
    )
    fills = client.watch_fills(after=10)

    assert [each.seq for each in fills.poll(PATIENCE) + fills.poll(PATIENCE)] == [12, 17, 20, 20]
    assert [request["resume"] for request in client.subscriptions] == [10, 10, 15, 15]
    assert fills.seq == 20


def test_fills_a_gap_from_the_history_even_if_that_fails_at_first():
    gap = {
        "type": "snapshot",
        "gap": "TOO_OLD",
        "seq": 40,
        "fills": [fill(40)],
        "busts": [fill(5), fill(35, tradeID="20")],
    }
    client = Scripted(
        *[error(503, "HISTORY_UNAVAILABLE")] * 2,
        {"fills": [fill(20, busted=True)], "next": 20},
        {"fills": [fill(30), fill(40)]},
        sockets=[[gap, heartbeat(50)], [gap]],
        patience=0,
    )
    fills = client.watch_fills(after=10)
    with pytest.raises(Unavailable):
        fills.poll(PATIENCE)

    got = [(each.trade_id, each.signed_qty) for each in fills.poll(PATIENCE)]

    assert got == [("20", 1), ("30", 1), ("20", -1), ("40", 1)]
    assert (client.requests[2].url.params["after"], client.requests[2].url.params["before"]) == ("10", "41")


@pytest.mark.parametrize("gap", ["OTHER_HISTORY", "TOO_OLD"])
def test_never_passes_over_fills_that_are_lost(gap):
    page = {"fills": [fill(40)], "keptFrom": {"seq": 30, "time": TIME}}
    snapshot = {"type": "snapshot", "gap": gap, "seq": 40, "fills": [fill(40)]}
    fills = Scripted(page, page, sockets=[[snapshot], [snapshot]]).watch_fills(after=10)

    for _ in range(2):
        with pytest.raises(HistoryLost):
            fills.poll(PATIENCE)


def levels(text, bids, asks):
    return {"asset": "ABC", "bids": bids, "asks": asks, "checksum": zlib.crc32(text.encode())}


def test_fetches_a_book_anew_if_its_checksum_is_wrong():
    first = {"type": "snapshot", "seq": 1, **levels("9.0:5|", [["9.0", "5", 1]], [])}
    wrong = update(1, 2, **levels("9.0:4|", [["8.0", "1", 1]], []))
    second = {"type": "snapshot", "seq": 3, **levels("9.0:4|10.0:1", [["9.0", "4", 1]], [["10.0", "1", 1]])}
    resumed = update(3, 4, **levels("9.5:2,9.0:4|", [["9.5", "2", 1]], [["10.0", "0", 0]]))
    client = Scripted(sockets=[[first, wrong], [second, BROKEN], [resumed]])

    with client.watch_book("ABC") as live:
        wait_until(lambda: live.current().seq == 4)
        assert live.current().bids == ((Decimal("9.5"), 2, 1), (Decimal("9.0"), 4, 1))
        assert (live.current().asks, live.mismatches) == ((), 1)

    assert [request.get("resume") for request in client.subscriptions] == [None, None, 3]
    with pytest.raises(Unavailable):
        live.current()
