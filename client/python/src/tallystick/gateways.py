"""Sends requests to the gateway that works, and repeats them where that is safe."""

from __future__ import annotations

import ipaddress
import logging
import os
import re
import socket
import ssl
import time
from collections.abc import Mapping, Sequence
from typing import Any

import httpx
import websocket

from .errors import OutcomeUnknown, OutdatedSite, Refused, Unavailable
from .takeovers import HEADER, Takeovers

log = logging.getLogger("tallystick")

_PREFIX = "/api/v1"
_CONNECT_SECONDS = 3.0
_FIRST_PAUSE_SECONDS = 0.02
_LONGEST_PAUSE_SECONDS = 1.0
_TRANSIENT_STATUSES = (408, 429, 500, 502, 503, 504)
_NOT_SENT = (httpx.ConnectError, httpx.ConnectTimeout, httpx.PoolTimeout, httpx.ProxyError)
_CHECK_SECONDS = 1.0
_OLD_SITE = "this is an old site of the exchange, which a takeover has replaced"
_TOKEN = re.compile(r"tally_\w{16,}")
_TLS_MISMATCH = re.compile("CERTIFICATE|UNKNOWN_CA|VERSION|PROTOCOL|HANDSHAKE_FAILURE|RECORD_LAYER_FAILURE")
"""OpenSSL's reasons when one side does not trust the other, or the two have no protocol in common."""


class Backoff:
    """Growing pauses between attempts, until the patience is used up."""

    def __init__(self, patience: float) -> None:
        self._deadline = time.monotonic() + patience
        self._pause = _FIRST_PAUSE_SECONDS

    def next_pause(self) -> float | None:
        """Returns the seconds until the next attempt, or None if there is to be none."""
        left = self._deadline - time.monotonic()
        pause, self._pause = self._pause, min(2 * self._pause, _LONGEST_PAUSE_SECONDS)
        return min(pause, left) if left > 0 else None


class Gateways:
    """The gateways of one exchange. Any thread may use it."""

    def __init__(
        self,
        urls: Sequence[str],
        token: str | None,
        timeout: float,
        patience: float,
        tls: ssl.SSLContext | None,
        *,
        allow_plain: bool = False,
    ) -> None:
        if token and not (token.isascii() and token.isprintable()):
            raise ValueError("the token contains a line break, or another character that is not printable ASCII")
        self.urls = [_base_url(url) for url in urls]
        for url in self.urls:
            if token and not allow_plain and url.startswith("http:") and not _is_loopback(url):
                raise ValueError(
                    f"{httpx.URL(url).host} is not loopback, so the token would cross the network in plain text:"
                    " use https://, or pass allow_plain=True behind a tunnel that encrypts"
                )
        self.patience = patience
        self.history: int | None = None
        """When the exchange was last restored. It goes with each request, so a later restore rejects them."""
        self.takeovers = Takeovers()
        self._checked_until: dict[str, float] = {}
        """By gateway. One of an earlier release ignores the takeover in a command, so it must be found out before."""
        self._current = 0
        self._tls = tls or (_default_trust() if any(url.startswith("https:") for url in self.urls) else None)
        self._headers = {"Authorization": f"Bearer {token}"} if token else {}
        self._http = httpx.Client(
            headers={**self._headers, "Tally-Queue": "true"},
            timeout=httpx.Timeout(timeout, connect=min(timeout, _CONNECT_SECONDS)),
            verify=self._tls or True,
            trust_env=not all(_is_loopback(url) for url in self.urls),
            # Beside a remote gateway too, the environment's proxy must not get the requests for loopback.
            mounts={f"all://{httpx.URL(url).netloc.decode()}": None for url in self.urls if _is_loopback(url)},
        )

    def send(
        self,
        method: str,
        path: str,
        query: Mapping[str, Any] | None = None,
        body: Any = None,
        request_id: str | None = None,
    ) -> httpx.Response:
        """Returns the first response with status 200. A command needs `request_id`, and takes effect once for it."""
        backoff = Backoff(self.patience)
        may_be_done = False
        attempts = 0
        unusable: set[int] = set()
        failure: type[Unavailable] = Unavailable
        while True:
            index = self._current
            attempts += 1
            try:
                answer = self._attempt(method, self.urls[index] + path, query, body, request_id)
            except Unavailable as error:
                problem = str(error)
                if isinstance(error, OutdatedSite):
                    failure = OutdatedSite
                    unusable.add(index)
            except httpx.RequestError as error:
                problem = describe(error)
                if isinstance(error, httpx.LocalProtocolError) and not may_be_done:
                    raise ValueError(f"{method} {path} cannot be sent: {problem}") from None
                may_be_done |= not isinstance(error, _NOT_SENT)
                if is_permanent(error):
                    unusable.add(index)
            else:
                if answer.status_code == 200:
                    return answer
                refusal = _refusal(answer)
                problem = str(refusal)
                if not _may_pass_later(refusal):
                    if may_be_done and request_id and _was_turned_away(refusal):
                        raise OutcomeUnknown(f"the retry was rejected with {problem}", request_id) from refusal
                    raise refusal
                if request_id and refusal.code == "HISTORY_UNAVAILABLE":
                    # The order is not live, and the caller's next command must not wait for a history.
                    backoff = Backoff(0)
                # A proxy's 503 does not show how far the request got.
                may_be_done |= answer.status_code not in (429, 503) or refusal.code == "HTTP_503"
            problem = f"{self.urls[index]}: {problem}"
            log.info("%s %s failed at %s", method, path, problem)
            self._current = (index + 1) % len(self.urls)
            pause = backoff.next_pause()
            if len(unusable) == len(self.urls):
                reason = f"no gateway can serve {method} {path}, and retrying will not help; the last was {problem}"
            elif pause is None and attempts >= len(self.urls):
                reason = f"no gateway served {method} {path} within {self.patience:g} s; the last was {problem}"
            else:
                time.sleep(pause or 0)
                continue
            raise OutcomeUnknown(reason, request_id) if may_be_done and request_id else failure(reason)

    def _attempt(
        self, method: str, url: str, query: Mapping[str, Any] | None, body: Any, request_id: str | None
    ) -> httpx.Response:
        headers = {} if self.history is None else {"Tally-History": str(self.history)}
        if request_id and "clientOrderID" not in (body or ()):
            headers["Idempotency-Key"] = request_id
        base = next(each for each in self.urls if url.startswith(each))
        if self.takeovers.text:
            headers[HEADER] = self.takeovers.text
            if request_id and time.monotonic() >= self._checked_until.get(base, 0):
                self._check_site(base)
        answer = self._http.request(method, url, params=query, json=body, headers=headers)
        if not self._admits(base, answer):
            if request_id and answer.status_code == 200:
                raise OutcomeUnknown(f"{base} has accepted the command, but {_OLD_SITE}", request_id)
            raise OutdatedSite(_OLD_SITE)
        if self.history is None and "Tally-History" in answer.headers:
            self.history = int(answer.headers["Tally-History"])
        return answer

    def _admits(self, base: str, answer: httpx.Response) -> bool:
        stated = answer.headers.get(HEADER)
        self._checked_until[base] = 0 if stated is None else time.monotonic() + _CHECK_SECONDS
        # The error of a proxy shows no site.
        return self.takeovers.admits(stated) or (stated is None and answer.status_code != 200)

    def _check_site(self, base: str) -> None:
        """Raises Unavailable unless a gateway shows that it is of the current site."""
        try:
            answer = self._http.get(base + "/session")
        except httpx.RequestError as error:
            raise Unavailable(describe(error)) from None
        if not self._admits(base, answer):
            raise OutdatedSite(_OLD_SITE)
        if HEADER not in answer.headers:
            raise Unavailable(str(_refusal(answer)))

    def open_socket(self, index: int) -> websocket.WebSocket:
        """Connects to the WebSocket of a gateway. Raises Refused if no other attempt will help."""
        url = self.urls[index % len(self.urls)]
        if self.takeovers.text:
            self._check_site(url)
        address = httpx.URL(url)
        options: dict[str, Any] = {"sslopt": {"context": self._tls}} if self._tls else {}
        if _is_loopback(url):
            # Only a socket of our own keeps the environment's proxy out of it.
            tls = self._tls if address.scheme == "https" else None
            direct = socket.create_connection((address.host, address.port or (443 if tls else 80)), _CONNECT_SECONDS)
            options["socket"] = tls.wrap_socket(direct, server_hostname=address.host) if tls else direct
        try:
            opened = websocket.create_connection(
                "ws" + url.removeprefix("http") + "/ws",
                timeout=_CONNECT_SECONDS,
                header=self._headers,
                suppress_origin=True,
                # A redirect would carry the token to any address, also without TLS.
                redirect_limit=0,
                skip_utf8_validation=True,
                **options,
            )
        except websocket.WebSocketBadStatusException as error:
            if error.status_code in (401, 403, 404):
                code = "UNAUTHENTICATED" if error.status_code == 401 else f"HTTP_{error.status_code}"
                raise Refused({"code": code, "message": f"{url} rejected the WebSocket"}, error.status_code) from None
            raise
        if opened.getstatus() != 101:
            # An old websocket-client returns a redirect that it did not follow.
            opened.close(timeout=0)
            raise websocket.WebSocketException(f"redirect with status {opened.getstatus()}")
        self.takeovers.admits((opened.getheaders() or {}).get(HEADER.lower()))
        return opened

    def close(self) -> None:
        self._http.close()


def describe(error: Exception) -> str:
    """Returns a failure as text for messages and logs."""
    return _redact(f"{type(error).__name__}: {error}")


def is_permanent(error: Exception) -> bool:
    """Whether an attempt at the same gateway will fail the same way until someone changes a setting."""
    if isinstance(error, OutdatedSite):
        return True
    if isinstance(error, websocket.WebSocketBadStatusException):
        return error.status_code < 500 and error.status_code not in _TRANSIENT_STATUSES
    if isinstance(error, (httpx.ProxyError, websocket.WebSocketProxyException)):
        return re.search(r"\b40[37]\b", str(error)) is not None
    if isinstance(error, websocket.WebSocketException):
        return "redirect" in str(error).lower()
    # httpx raises from an error of httpcore, whose argument is the original.
    causes = (error, *getattr(error.__cause__, "args", ()))
    return any(isinstance(cause, ssl.SSLError) and _TLS_MISMATCH.search(str(cause)) for cause in causes)


def _redact(text: str) -> str:
    return _TOKEN.sub("tally_***", text)


def _default_trust() -> ssl.SSLContext:
    """Trusts what SSL_CERT_FILE and SSL_CERT_DIR name, or else the authorities of certifi and of the system."""
    file, directory = os.environ.get("SSL_CERT_FILE") or None, os.environ.get("SSL_CERT_DIR") or None
    if file or directory:
        try:
            return ssl.create_default_context(cafile=file, capath=directory)
        except OSError as error:
            raise ValueError(f"cannot read certificates from SSL_CERT_FILE={file}: {error}") from error
    context = httpx.create_ssl_context()
    context.load_default_certs()
    if bundle := os.environ.get("WEBSOCKET_CLIENT_CA_BUNDLE"):
        context.load_verify_locations(*((None, bundle) if os.path.isdir(bundle) else (bundle,)))
    return context


def _base_url(url: str) -> str:
    if re.match(r"https?://[^/\[@]*:[^/@]*:[^/@]*(/|$)", url):
        raise ValueError(f"put an IPv6 address in brackets, like http://[::1]:8080, not {_redact(url)!r}")
    if not re.fullmatch(r"https?://[^/:?#][^?#]*", url):
        raise ValueError(f"expected a gateway's address like http://127.0.0.1:8080, not {_redact(url)!r}")
    return url.rstrip("/").removesuffix(_PREFIX) + _PREFIX


def _is_loopback(url: str) -> bool:
    host = httpx.URL(url).host
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def _refusal(answer: httpx.Response) -> Refused:
    try:
        details = answer.json()
    except ValueError:
        details = None
    if not isinstance(details, dict) or "code" not in details:
        # A proxy's error page may quote the request's headers.
        page = _redact(answer.text)[:200]
        details = {"code": f"HTTP_{answer.status_code}", "message": f"{answer.url} answered {page!r}"}
    return Refused(details, answer.status_code)


def _may_pass_later(refusal: Refused) -> bool:
    # The limit on messages uses up the request's id, and too many failures come from a wrong token.
    is_final = refusal.code in ("LIMIT_EXCEEDED", "TOO_MANY_FAILURES")
    return refusal.status in _TRANSIENT_STATUSES and not is_final


def _was_turned_away(refusal: Refused) -> bool:
    """Whether the rejection says nothing about what the exchange did with an earlier attempt."""
    is_at_the_door = refusal.status in (401, 403) and "seq" not in refusal.details
    has_changed = refusal.code in ("UNKNOWN_INSTRUMENT", "SITE_CLOSED", "SITE_RETIRED") and "seq" not in refusal.details
    return is_at_the_door or has_changed or refusal.code in ("OTHER_HISTORY", "TOO_MANY_FAILURES")
