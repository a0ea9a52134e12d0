"""Certificates, proxies and tokens, against local servers. Requests and WebSockets must behave alike."""

import base64
import contextlib
import hashlib
import json
import logging
import os
import socketserver
import ssl
import subprocess
import threading
import traceback
from http.server import BaseHTTPRequestHandler

import pytest
from conftest import PATIENCE, free_port
from tallystick import Client, OutcomeUnknown, TallystickError, Unavailable, gateways

SECRET = "0123456789abcdef" * 2
TOKEN = "tally_" + SECRET
WEBSOCKET_GUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"
MESSAGES = [{"type": "hello", "clusterID": "1", "history": 0}, {"type": "snapshot", "seq": 1}]


class Handler(BaseHTTPRequestHandler):
    def answer(self, status, body="", **headers):
        self.send_response(status)
        for name, value in {"Content-Length": len(body), **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body.encode())

    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.server.status:
            self.answer(self.server.status, self.headers.get("Authorization", ""), Location=self.server.url)
        else:
            self.answer(200, '{"seq": 1}')

    def do_CONNECT(self):
        self.answer(407)

    def do_GET(self):
        if self.server.status:
            self.do_POST()
            return
        digest = hashlib.sha1((self.headers["Sec-WebSocket-Key"] + WEBSOCKET_GUID).encode()).digest()
        accept = {"Sec-WebSocket-Accept": base64.b64encode(digest).decode()}
        self.answer(101, Upgrade="websocket", Connection="Upgrade", **accept)
        for text in map(json.dumps, MESSAGES):
            self.wfile.write(bytes([0x81, len(text)]) + text.encode())
        self.rfile.read()

    def log_message(self, *_):
        pass


class Server(socketserver.ThreadingTCPServer):
    """Responds with `status` if there is one, and closes its first `drops` connections during the handshake."""

    daemon_threads = True

    def __init__(self, certificate=None, status=None, drops=0):
        super().__init__(("127.0.0.1", free_port()), Handler)
        self.certificate, self.status, self.drops, self.connections = certificate, status, drops, 0
        self.url = f"{'https' if certificate else 'http'}://127.0.0.1:{self.server_address[1]}"

    def finish_request(self, request, address):
        self.connections += 1
        with contextlib.suppress(OSError):
            if self.connections <= self.drops:
                request.recv(65536)
            elif self.certificate:
                context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
                context.load_cert_chain(self.certificate, self.certificate.with_suffix(".key"))
                with context.wrap_socket(request, server_side=True) as secure:
                    Handler(secure, address, self)
            else:
                Handler(request, address, self)


@pytest.fixture(scope="module")
def certificates(tmp_path_factory):
    folder = tmp_path_factory.mktemp("certificates")
    hosts = {"trusted": "IP:127.0.0.1", "unknown": "IP:127.0.0.1", "misnamed": "DNS:other.invalid"}
    for name, host in hosts.items():
        command = (
            f"openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN={name}"
            f" -addext subjectAltName={host} -keyout {name}.key -out {name}.pem"
        )
        subprocess.run(command.split(), cwd=folder, check=True, capture_output=True)
    (folder / "bundle.pem").write_text((folder / "trusted.pem").read_text() + (folder / "misnamed.pem").read_text())
    return folder


@pytest.fixture
def serve(certificates, monkeypatch):
    for name in [name for name in os.environ if name.lower().endswith("_proxy") or name == "SSL_CERT_DIR"]:
        monkeypatch.delenv(name)
    monkeypatch.setenv("SSL_CERT_FILE", str(certificates / "bundle.pem"))
    with contextlib.ExitStack() as stack:

        def start(name=None, **options):
            server = stack.enter_context(Server(name and certificates / f"{name}.pem", **options))
            threading.Thread(target=server.serve_forever, args=(0.01,)).start()
            stack.callback(server.shutdown)
            return server

        yield start


@pytest.fixture(params=["request", "websocket"])
def call(request):
    def run(url, token=TOKEN, **options):
        with Client(url, token, **options) as client:
            if request.param == "request":
                assert client.post("/admin/halt")["seq"] == 1
            else:
                with client.subscribe("trades") as channel:
                    assert channel.receive(PATIENCE)["seq"] == 1

    return run


def test_trusts_the_certificates_of_the_environment_and_skips_its_proxy_on_loopback(serve, call, monkeypatch):
    monkeypatch.setenv("https_proxy", serve().url)
    call(serve("trusted").url)


def test_sends_a_token_in_plain_text_beyond_loopback_only_on_request(serve, call, monkeypatch):
    monkeypatch.setattr(gateways, "_is_loopback", lambda _: False)
    server = serve()
    with pytest.raises(ValueError, match="allow_plain=True"):
        call([serve("trusted").url, server.url])
    assert server.connections == 0
    call(server.url, allow_plain=True)
    call(server.url, token="")
    call(serve("trusted").url)


def test_skips_the_proxy_on_loopback_beside_a_remote_gateway(serve, call, monkeypatch):
    proxy, local, remote = serve(), serve(), serve("trusted")
    monkeypatch.setenv("http_proxy", proxy.url)
    monkeypatch.setattr(gateways, "_is_loopback", lambda url: url.startswith(local.url))
    call([local.url, remote.url])
    assert (proxy.connections, local.connections) == (0, 1)


def test_carries_no_token_to_the_target_of_a_redirect(serve, call):
    server, target = serve("trusted", status=302), serve()
    url, server.url = server.url, target.url.replace("http:", "ws:")
    with pytest.raises(TallystickError):
        call(url)
    assert target.connections == 0


def test_trusts_only_a_given_context(serve, call, certificates):
    tls = ssl.create_default_context(cafile=certificates / "unknown.pem")
    call(serve("unknown").url, tls=tls)
    with pytest.raises(Unavailable, match="CERTIFICATE_VERIFY_FAILED"):
        call(serve("trusted").url, tls=tls)


def test_verifies_certificates_by_default(serve, call, monkeypatch):
    monkeypatch.delenv("SSL_CERT_FILE")
    with pytest.raises(Unavailable, match="CERTIFICATE_VERIFY_FAILED"):
        call(serve("trusted").url)


def test_needs_the_certificate_file_only_for_tls(serve, call, monkeypatch, tmp_path):
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "missing"))
    call(serve().url)
    with pytest.raises(ValueError, match=r"SSL_CERT_FILE=.*missing"):
        call(serve("trusted").url)


@pytest.mark.parametrize(("name", "cause"), [("unknown", "self.signed"), ("misnamed", "mismatch"), (None, "SSL")])
def test_tries_each_gateway_once_if_tls_cannot_work(serve, call, name, cause):
    servers = [serve(name), serve(name)]
    with pytest.raises(Unavailable, match=cause):
        call([server.url.replace("http:", "https:") for server in servers])
    assert [server.connections for server in servers] == [1, 1]


def test_retries_a_broken_handshake_although_another_gateway_is_untrusted(serve, call):
    call([serve("unknown").url, serve("trusted", drops=1).url])


@pytest.mark.parametrize("status", [301, 400, 401, 426])
def test_does_not_retry_a_final_status(serve, call, status):
    server = serve("trusted", status=status)
    with pytest.raises(TallystickError, match=rf"{status}|Redirect|UNAUTHENTICATED"):
        call(server.url)
    assert server.connections == 1


def test_does_not_retry_a_proxy_that_wants_a_password(serve, call, monkeypatch):
    proxy = serve()
    monkeypatch.setenv("https_proxy", proxy.url)
    monkeypatch.setenv("no_proxy", "other.invalid")
    monkeypatch.setattr(gateways, "_is_loopback", lambda _: False)
    with pytest.raises(Unavailable, match="407"):
        call(serve("trusted").url)
    assert proxy.connections == 1


def test_keeps_an_outcome_unknown_if_the_retry_meets_an_untrusted_certificate(serve, certificates):
    server = serve("trusted", status=504)

    def replace_certificate(_):
        server.certificate = certificates / "unknown.pem"

    with Client(server.url, TOKEN) as client:
        client._gateways._http.event_hooks["response"].append(replace_certificate)
        with pytest.raises(OutcomeUnknown, match="CERTIFICATE_VERIFY_FAILED"):
            client.post("/admin/halt")


def test_rejects_a_request_id_that_cannot_be_sent(serve):
    with Client(serve().url, TOKEN) as client, pytest.raises(ValueError, match="cannot be sent"):
        client.post("/admin/halt", request_id="two\nlines")


@pytest.mark.parametrize(
    ("url", "token", "raised"),
    [
        ("{}", f"tally_\n{SECRET}", ValueError),
        ("{}", TOKEN + "\u200b", ValueError),
        (TOKEN, "swapped", ValueError),
        ("{}?api_key=" + TOKEN, "", ValueError),
        ("{}", TOKEN, TallystickError),
    ],
)
def test_never_prints_a_token(serve, call, caplog, url, token, raised):
    caplog.set_level(logging.DEBUG)
    with pytest.raises(raised) as caught:
        call(url.format(serve(status=502).url), token, patience=0)
    assert SECRET not in "".join([*traceback.format_exception(caught.value), repr(caught.value), caplog.text])


def test_names_the_cause_if_a_book_cannot_start(serve):
    with Client(serve("unknown").url) as client, pytest.raises(Unavailable, match="CERTIFICATE_VERIFY_FAILED"):
        client.watch_book("ABC")
