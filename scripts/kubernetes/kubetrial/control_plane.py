"""Starts etcd, the API server, the controllers and the scheduler."""

from __future__ import annotations

import json
import os
import secrets
import subprocess
from pathlib import Path

from . import probes
from .api import NAMESPACE, Api, RefusedError
from .system import TrialError, call, in_background, wait_for

MACHINES = ["machine-a", "machine-b", "machine-c"]
SERVICES = "10.96.0.0/24"
CONTROLLERS = (
    "statefulset,deployment,replicaset,job,disruption,serviceaccount,garbagecollector,endpointslice,"
    "persistentvolume-binder,pvc-protection"
)


def start(folder: Path, port: int) -> Api:
    """Also points KUBECONFIG at it, and keeps Helm's files in the folder."""
    home = folder / "control-plane"
    home.mkdir()
    token = secrets.token_hex(16)
    (home / "tokens.csv").write_text(f"{token},trial,1,system:masters\n")
    call("openssl", "genrsa", "-out", home / "accounts.key", "2048")
    server, store, peer = f"https://127.0.0.1:{port}", f"http://127.0.0.1:{port + 1}", f"http://127.0.0.1:{port + 2}"
    serve(
        folder,
        f"etcd --data-dir etcd --listen-client-urls {store} --advertise-client-urls {store} --listen-peer-urls {peer} "
        f"--initial-advertise-peer-urls {peer} --initial-cluster default={peer}",
    )
    serve(
        folder,
        f"kube-apiserver --etcd-servers {store} --bind-address 127.0.0.1 --advertise-address 127.0.0.1 "
        f"--secure-port {port} --endpoint-reconciler-type none --cert-dir . --token-auth-file tokens.csv "
        "--authorization-mode RBAC --service-account-key-file accounts.key "
        f"--service-account-signing-key-file accounts.key --service-account-issuer {server} "
        f"--service-cluster-ip-range {SERVICES} --disable-admission-plugins TaintNodesByCondition "
        "--kubelet-preferred-address-types InternalIP",
    )
    certificate = home / "apiserver.crt"
    api = wait_for("the API server", lambda: _connect(port, certificate, token))
    # The controller manager waits only ten seconds for this.
    wait_for("the API server's readiness", lambda: probes.get("127.0.0.1", port, "/readyz", is_tls=True)[0] == 200)
    _write_kubeconfig(home / "kubeconfig", server, certificate, token)
    os.environ["KUBECONFIG"] = str(home / "kubeconfig")
    for variable in ("HELM_CACHE_HOME", "HELM_CONFIG_HOME", "HELM_DATA_HOME", "KUBECACHEDIR"):
        os.environ[variable] = str(home / "helm")
    client = "--kubeconfig kubeconfig --secure-port 0 --leader-elect=false"
    serve(folder, f"kube-controller-manager {client} --controllers {CONTROLLERS} --pvclaimbinder-sync-period 2s")
    serve(folder, f"kube-scheduler {client}")

    labels = {"pod-security.kubernetes.io/enforce": "restricted"}
    api.send("POST", "namespaces", {"metadata": {"name": NAMESPACE, "labels": labels}})
    wait_for("the controllers", lambda: api.items("serviceaccounts"))
    return api


def add_machines(api: Api) -> None:
    """Adds three machines that exist only in the API."""
    room = {"cpu": "64", "memory": "256Gi", "ephemeral-storage": "1Ti", "pods": "110"}
    for name in MACHINES:
        metadata = {"name": name, "labels": {"kubernetes.io/hostname": name}}
        api.send("POST", "nodes", {"metadata": metadata, "status": {"capacity": room, "allocatable": room}})


def serve(folder: Path, command: str) -> None:
    """Runs a server beside the kubeconfig. The trial fails if it exits."""
    words = command.split()
    log = folder / "logs" / f"{words[0]}.log"

    def watch() -> None:
        with log.open("w") as output:
            code = subprocess.call(words, cwd=folder / "control-plane", stdout=output, stderr=output)
        raise TrialError(f"{words[0]} exited with {code}: see {log}")

    in_background(watch)


def _connect(port: int, certificate: Path, token: str) -> Api | None:
    try:
        api = Api(port, certificate, token)
        api.send("GET", "namespaces/default")
        return api
    except (OSError, RefusedError):
        return None


def _write_kubeconfig(file: Path, server: str, certificate: Path, token: str) -> None:
    config = {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{"name": "trial", "cluster": {"server": server, "certificate-authority": str(certificate)}}],
        "users": [{"name": "trial", "user": {"token": token}}],
        "contexts": [{"name": "trial", "context": {"cluster": "trial", "user": "trial", "namespace": NAMESPACE}}],
        "current-context": "trial",
    }
    file.touch(0o600)
    file.write_text(json.dumps(config))
