"""A container's HTTP probes."""

from __future__ import annotations

import http.client
import ssl
import time

from .api import Json


def get(
    address: str, port: int, path: str, seconds: float = 5, is_tls: bool = False, host: str = ""
) -> tuple[int, str]:
    """The status and the body, or 0 and the reason."""
    connection = http.client.HTTPConnection(address, port, timeout=seconds)
    if is_tls:
        # Kubelet does not check the certificate either.
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
        connection = http.client.HTTPSConnection(address, port, timeout=seconds, context=tls)
    try:
        connection.request("GET", path, headers={"Host": host} if host else {})
        response = connection.getresponse()
        return response.status, response.read().decode()
    except (OSError, http.client.HTTPException) as failure:
        return 0, str(failure)
    finally:
        connection.close()


class Probe:
    """One that the container does not have passes at once."""

    def __init__(self, container: Json, kind: str, address: str) -> None:
        self._spec = container.get(kind)
        self._ports = {port["name"]: port["containerPort"] for port in container.get("ports", [])}
        self._address = address
        self._due = 0.0
        self._failures = 0
        self.passes = self._spec is None
        self.gave_up = False
        self.answer = ""

    def run_if_due(self) -> None:
        if self._spec is None or time.monotonic() < self._due:
            return
        self._due = time.monotonic() + self._spec["periodSeconds"]
        request = self._spec["httpGet"]
        port = self._ports.get(request["port"], request["port"])
        is_tls = request["scheme"] == "HTTPS"
        status, body = get(self._address, port, request["path"], self._spec["timeoutSeconds"], is_tls)
        self.answer = f"{request['path']} {status} {body.strip()[:300]}"
        self._failures = 0 if 200 <= status < 400 else self._failures + 1
        self.gave_up = self._failures >= self._spec["failureThreshold"]
        self.passes = self._failures == 0 or (self.passes and not self.gave_up)
