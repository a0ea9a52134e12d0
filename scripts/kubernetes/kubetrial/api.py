"""A client of the Kubernetes API, for one namespace."""

from __future__ import annotations

import http.client
import json
import ssl
from pathlib import Path
from typing import Any

from .system import TrialError

Json = dict[str, Any]
NAMESPACE = "exchange"
GROUPS = {
    "endpointslices": "apis/discovery.k8s.io/v1",
    "networkpolicies": "apis/networking.k8s.io/v1",
    "poddisruptionbudgets": "apis/policy/v1",
}
WITHOUT_NAMESPACE = {"namespaces", "nodes", "persistentvolumes"}


class RefusedError(TrialError):
    def __init__(self, status: int, message: str) -> None:
        super().__init__(message)
        self.status = status


class Api:
    def __init__(self, port: int, certificate: Path, token: str) -> None:
        self._port = port
        self._tls = ssl.create_default_context(cafile=certificate)
        self._token = token

    def send(self, method: str, resource: str, body: Json | None = None) -> Json:
        """`resource` is like `pods` or `pods/NAME/status`."""
        kind = resource.split("/")[0]
        scope = "" if kind in WITHOUT_NAMESPACE else f"namespaces/{NAMESPACE}/"
        content = "application/strategic-merge-patch+json" if method == "PATCH" else "application/json"
        connection = http.client.HTTPSConnection("127.0.0.1", self._port, context=self._tls, timeout=60)
        try:
            connection.request(
                method,
                f"/{GROUPS.get(kind, 'api/v1')}/{scope}{resource}",
                None if body is None else json.dumps(body),
                {"Authorization": f"Bearer {self._token}", "Content-Type": content},
            )
            response = connection.getresponse()
            text = response.read().decode()
        finally:
            connection.close()
        if response.status >= 300:
            raise RefusedError(response.status, f"{method} {resource}: {text}")
        answer: Json = json.loads(text)
        return answer

    def items(self, kind: str) -> list[Json]:
        return list(self.send("GET", kind)["items"])


def is_ready(pod: Json) -> bool:
    conditions = {each["type"]: each["status"] for each in pod["status"].get("conditions", [])}
    return conditions.get("Ready") == "True" and "deletionTimestamp" not in pod["metadata"]
