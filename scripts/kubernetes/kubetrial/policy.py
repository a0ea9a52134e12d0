"""Turns NetworkPolicies into nftables rules for one pod, as a network plug-in would. It knows only ingress."""

from __future__ import annotations

from .api import NAMESPACE, Json
from .network import HOST


def rules(pod: Json, pods: list[Json], policies: list[Json]) -> str:
    selecting = [each["spec"] for each in policies if _selects(each["spec"]["podSelector"], _labels(pod))]
    # A pod's own machine always reaches it, for the probes.
    lines = ["iif lo accept", "ct state established,related accept", f"ip saddr {HOST} accept"]
    for rule in (rule for spec in selecting for rule in spec.get("ingress", [])):
        sources = sorted({address for peer in rule.get("from", []) for address in _addresses(peer, pods)})
        if sources or not rule.get("from"):
            origin = f"ip saddr {{ {', '.join(sources)} }}" if sources else ""
            lines += [f"{origin} {port} accept" for port in [_port(each) for each in rule.get("ports", [])] or [""]]
    hook = f"type filter hook input priority 0; policy {'drop' if selecting else 'accept'};"
    chain = "\n".join([hook, *lines])
    return f"add table ip pod\ndelete table ip pod\ntable ip pod {{\nchain input {{\n{chain}\n}}\n}}\n"


def _port(port: Json) -> str:
    first = port.get("port", 0)
    return f"{port['protocol'].lower()} dport {first}-{port.get('endPort', first or 65535)}"


def _addresses(peer: Json, pods: list[Json]) -> list[str]:
    if "ipBlock" in peer:
        return [peer["ipBlock"]["cidr"]]
    if not _selects(peer.get("namespaceSelector", {}), {"kubernetes.io/metadata.name": NAMESPACE}):
        return []
    selected = [pod["status"] for pod in pods if _selects(peer.get("podSelector", {}), _labels(pod))]
    return [status["podIP"] for status in selected if "podIP" in status]


def _labels(pod: Json) -> Json:
    return dict(pod["metadata"].get("labels", {}))


def _selects(selector: Json, labels: Json) -> bool:
    def holds(term: Json) -> bool:
        is_present = labels.get(term["key"]) in term["values"] if "values" in term else term["key"] in labels
        return is_present == (term["operator"] in ("In", "Exists"))

    has_labels = all(labels.get(key) == value for key, value in selector.get("matchLabels", {}).items())
    return has_labels and all(map(holds, selector.get("matchExpressions", [])))
