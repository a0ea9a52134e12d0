"""Restarts of `Live` at a scripted gateway: restores, takeovers, lost history, and the timer of `cancel_on_exit`."""

import json
from types import SimpleNamespace

import httpx
import pytest
import websocket
from tallystick import (
    EventsMissing,
    Gap,
    Live,
    OutcomeUnknown,
    OutdatedSite,
    Refused,
    RestartError,
    Unavailable,
    exit_timer,
)
from tallystick.gateways import Gateways
from test_faults import ORDER, TIME, error, fill, heartbeat

CLUSTER = "a" * 16
FIELDS = {"fills": "fills", "margin": "events", "mmp": "triggers"}
ASSET = {"assetID": 1, "ticker": "ABC", "tickSize": 1, "lotSize": 1, "minQty": 1, "maxQty": 9, "phase": "CONTINUOUS"}


def own_fill(seq, **fields):
    return fill(seq, assetID=1, fee="0.5", **fields)


def trigger(seq):
    return {"seq": seq, "time": TIME, "accountID": 1, "limit": "NET", "bought": "1", "sold": "0"}


class Gateway:
    """Has no events in memory, so a subscription always gets a snapshot. A test changes the attributes."""

    def __init__(self):
        self.cluster, self.participant, self.history, self.takeover, self.seq = CLUSTER, 2, 0, 0, 100
        self.items = {"fills": [own_fill(50)], "margin": [], "mmp": [], "busts": []}
        self.restores, self.shards, self.kept_from = [], None, None
        self.faults, self.commands, self.results = {}, [], [{"status": 200}]

    def answer(self, request):
        path, query = request.url.path.removeprefix("/api/v1"), request.url.params
        body = json.loads(request.content or "{}")
        if path in self.faults and (request.method == "GET" or "now" in body):
            return self.faults[path]
        if request.method == "POST":
            self.commands.append(body if path == "/orders/cancelAfter" else path.split("/")[-1])
        after = max(int(query.get("after", 0)), (self.kept_from or 1) - 1)
        page = {"keptFrom": {"seq": self.kept_from, "time": TIME}} if self.kept_from else {}
        answers = {
            "/health": {"seq": self.seq},
            "/session": {"user": {"participantID": self.participant}},
            "/restores": {"restores": self.restores},
            "/assets/all": [ASSET],
            "/orders/batch": {"results": self.results},
            "/balances": {"balances": []},
            "/positions": {"positions": []},
            "/fills": {"fills": [each for each in self.items["fills"] if each["seq"] > after], **page},
        }
        headers = {"Tally-Takeover": f"{self.cluster}-{self.takeover}"}
        return httpx.Response(200, json=answers.get(path, ORDER), headers=headers)

    def open_socket(self):
        own = {"clusterID": self.cluster, "history": self.history}
        messages = [{"type": "hello", **own, **({"shards": self.shards} if self.shards else {})}]

        def subscribe(text):
            request = json.loads(text)
            assert request.get("history", self.history) == self.history
            items = self.items[request["channel"]][-50:]
            busts = self.items["busts"][-50:] if request["channel"] == "fills" else []
            seq = max([0, *(each["seq"] for each in items + busts)])
            snapshot = {"type": "snapshot", "seq": seq, FIELDS[request["channel"]]: items, "busts": busts}
            messages.extend([snapshot, heartbeat(self.seq)])

        def receive():
            if not messages:
                raise websocket.WebSocketTimeoutException()
            return json.dumps(messages.pop(0))

        return SimpleNamespace(sock=None, settimeout=lambda _: None, send=subscribe, recv=receive)


@pytest.fixture
def gateway(monkeypatch):
    scripted, client = Gateway(), httpx.Client
    monkeypatch.setattr(httpx, "Client", lambda **_: client(transport=httpx.MockTransport(scripted.answer)))
    monkeypatch.setattr(Gateways, "open_socket", lambda *_: scripted.open_socket())
    return scripted


@pytest.fixture
def clock(monkeypatch):
    """The timer's clock, which only `sleep` advances."""
    fake = SimpleNamespace(now=0.0, monotonic=lambda: fake.now)
    fake.sleep = lambda seconds: setattr(fake, "now", fake.now + seconds)
    monkeypatch.setattr(exit_timer, "time", fake)
    return fake


def start(**options):
    return Live("http://127.0.0.1:1", "token", patience=0, **options)


def stored_point(**options):
    with start(**options) as live:
        live.step()
    return live.restart_point


def seqs(events):
    return [each.raw["seq"] for each in events]


def restored(seq, history=7, previous=0):
    return {"restoredSeq": seq, "history": history, "previousHistory": previous}


def test_takes_from_the_history_what_the_gateway_has_forgotten(gateway):
    point = stored_point()
    gateway.items["fills"] += [own_fill(110), own_fill(120, busted=True)]
    gateway.items |= {"busts": [own_fill(90), own_fill(130, tradeID="120")], "mmp": [trigger(60), trigger(125)]}
    gateway.seq = 200

    with start(restart_from=point + "\n") as live:
        assert live.restart_point == point
        step = live.step()

    assert (seqs(step.fills), seqs(step.busts), seqs(step.mmp_triggers)) == ([110, 120], [130], [125])
    assert (sum(each.signed_qty for each in step.fills + step.busts), step.fees) == (1, 0.5)
    with start(restart_from=live.restart_point) as live:
        assert live.step().fills == ()


def test_keeps_point_and_fills_through_a_step_that_raises(gateway):
    with start() as live:
        point = live.restart_point
        gateway.items["fills"].append(own_fill(110))
        gateway.faults["/assets/all"] = error(503, "UNAVAILABLE")
        with pytest.raises(Unavailable):
            live.step()
        assert live.restart_point == point

        gateway.faults.clear()
        step = live.step()
        assert (seqs(step.fills), step.fees) == ([110], 0.5)


def test_names_what_no_history_has_and_continues_on_request(gateway):
    point = stored_point()
    gateway.items["fills"] += [own_fill(110), own_fill(150)]
    gateway.items["busts"] = [own_fill(seq) for seq in range(200, 260)]
    gateway.items["mmp"] = [trigger(seq) for seq in range(300, 360)]
    gateway.seq, gateway.kept_from = 400, 140

    with pytest.raises(EventsMissing, match="fills of events 101 to 139") as caught:
        start(restart_from=point)

    assert caught.value.gaps == (Gap("fills", 101, 139), Gap("busts", 101, 209), Gap("mmp_triggers", 101, 309))
    with start(restart_from=point, allow_missing=True) as live:
        step = live.step()
    assert (live.missing, seqs(step.fills), len(step.busts)) == (caught.value.gaps, [150], 50)


def test_names_a_range_that_lies_wholly_before_the_history(gateway):
    point = stored_point()
    gateway.items["fills"].append(own_fill(110))
    gateway.seq = 400
    gateway.faults["/fills"] = error(410, "HISTORY_NOT_KEPT", keptFrom={"seq": 300, "time": TIME})

    with pytest.raises(EventsMissing) as caught:
        start(restart_from=point)
    assert caught.value.gaps == (Gap("fills", 101, 110),)


def test_continues_after_restores_that_kept_all_that_it_had_seen(gateway):
    point = stored_point()
    gateway.history, gateway.restores, gateway.seq = 9, [restored(50), restored(70, 9, 7)], 80
    gateway.items["fills"] += [own_fill(60), own_fill(75)]

    with start(restart_from=point) as live:
        assert seqs(live.step().fills) == [60, 75]


@pytest.mark.parametrize(
    ("change", "cause"),
    [
        ({"cluster": "b" * 16}, "OTHER_EXCHANGE"),
        ({"participant": 3}, "OTHER_SESSION"),
        ({"cluster": "b" * 16, "shards": [{"shard": 1, "clusterID": CLUSTER}]}, "OTHER_SESSION"),
        ({"seq": 99}, "FUTURE"),
        ({"history": 4}, "FUTURE"),
        ({"takeover": 1, "history": 7, "restores": [restored(100, 7, 5)]}, "BEFORE_TAKEOVER"),
        ({"history": 7, "restores": [restored(49, 7, 5)]}, "LOST_IN_RESTORE"),
        ({"history": 7, "restores": [restored(100, 7, 0)]}, "LOST_IN_RESTORE"),
        ({"history": 8, "restores": [restored(100, 7, 5)]}, "LOST_IN_RESTORE"),
    ],
)
def test_rejects_a_point_that_does_not_fit_before_any_command(gateway, change, cause):
    gateway.history = 5
    point = stored_point(shard=0)
    vars(gateway).update(change)

    with pytest.raises(RestartError) as caught:
        start(restart_from=point, shard=0, cancel_on_exit=5)
    assert (caught.value.cause, gateway.commands) == (cause, [])


def test_refuses_a_site_that_is_older_than_the_point(gateway):
    gateway.takeover = 2
    point = stored_point()
    gateway.takeover = 1
    with pytest.raises(OutdatedSite):
        start(restart_from=point)


def test_rejects_malformed_arguments(gateway):
    point = stored_point()
    for text in ("", point[:-1], point.replace(" 100 ", " 101 "), "restart-1 " + point, point + "\n" + point, 100):
        with pytest.raises(ValueError, match="restart_point"):
            start(restart_from=text)
    for seconds in (True, 0, 0.5, 3601):
        with pytest.raises(ValueError, match="whole seconds"):
            start(cancel_on_exit=seconds)


def test_trades_only_after_the_first_step(gateway):
    with start(restart_from=stored_point()) as live:
        for sender in (live.client, live.nowait):
            with pytest.raises(RuntimeError, match="first step"):
                sender.buy("ABC", 1)
        live.client.cancel("1")
        live.step()
        live.client.buy("ABC", 1)
    assert gateway.commands == ["1", "makeOrder"]


def test_renews_the_timer_by_steps_and_not_by_orders(gateway, clock):
    fire, renew = {"timeout": 8, "now": True}, {"timeout": 8}
    with start(cancel_on_exit=8) as live:
        live.step()
        clock.sleep(2)
        live.step()
        clock.sleep(7)
        live.client.buy("ABC", 1)
        assert gateway.commands == [fire, renew, "makeOrder"]

        gateway.commands.clear()
        clock.sleep(1)
        live.client.buy("ABC", 1)
        live._timer.sleep(5)
    live.close()
    assert gateway.commands == [fire, "makeOrder", renew, renew, {"timeout": 0, "now": True}]


@pytest.mark.usefixtures("clock")
def test_keeps_the_exception_of_a_program_that_cannot_cancel(gateway):
    with pytest.warns(UserWarning, match="timer"), pytest.raises(KeyError), start(cancel_on_exit=8):
        gateway.faults["/orders/cancelAfter"] = error(503, "UNAVAILABLE")
        raise KeyError


def test_reports_an_unanswered_entry_of_a_batch_as_unknown(gateway):
    gateway.results = [{"status": 504, "error": {"code": "TIMEOUT", "message": "no"}}]

    with start() as live:
        name = live.nowait.buy("ABC", 1)
        live.nowait.cancel_all()
        with pytest.raises(OutcomeUnknown) as caught:
            live.step()
        assert (caught.value.request_id, live.step().rejections) == (name, ())
    assert gateway.commands == ["batch", "cancelAll"]


def test_never_sends_the_commands_of_a_step_that_raised(gateway):
    with start(cancel_on_exit=8) as live:
        live._timer._renewed_at -= 8
        gateway.faults["/orders/cancelAfter"] = error(409, "SITE_RETIRED")
        live.nowait.buy("ABC", 1)
        with pytest.raises(Refused):
            live.step()
        gateway.faults.clear()
        assert [each.code for each in live.step().rejections] == ["UNAVAILABLE"]
    assert "batch" not in gateway.commands
