"""Runs in the guest: the Kubernetes trial's steps on one machine with kubelet, containerd, kube-proxy and CoreDNS."""

from __future__ import annotations

import json
import sys
import time
from pathlib import Path

from kubetrial import control_plane, network, volumes
from kubetrial.api import NAMESPACE, Api, Json, is_ready
from kubetrial.kubelet import Machines
from kubetrial.load import Load
from kubetrial.steps import Trial
from kubetrial.system import CHECKOUT, TrialError, call, in_background, wait_for

from . import logs

FOLDER = Path("/var/lib/trial")
PODS = "10.244.0.0/16"
PAUSE_IMAGE = "docker.io/library/pause:trial"
CONTAINERD = f"""
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "{PAUSE_IMAGE}"
cni.bin_dir = "/usr/lib/cni"
containerd.runtimes.runc.runtime_type = "io.containerd.runc.v2"
containerd.runtimes.runc.options.SystemdCgroup = true
"""
PLUGIN = {
    "cniVersion": "1.0.0",
    "name": "trial",
    "type": "bridge",
    "bridge": network.BRIDGE,
    "mtu": network.MTU,
    "hairpinMode": True,
    "ipam": {"type": "host-local", "subnet": PODS, "routes": [{"dst": "0.0.0.0/0", "gw": network.HOST}]},
}
KUBELET = {
    "apiVersion": "kubelet.config.k8s.io/v1beta1",
    "kind": "KubeletConfiguration",
    "authentication": {"anonymous": {"enabled": True}, "webhook": {"enabled": False}},
    "authorization": {"mode": "AlwaysAllow"},
    "cgroupDriver": "systemd",
    "clusterDNS": [network.HOST],
    "clusterDomain": "cluster.local",
}
# values.yaml has a minReadySeconds above this cache time.
COREFILE = f"""
cluster.local {{
    bind {network.HOST}
    kubernetes {{
        kubeconfig kubeconfig trial
        ttl 5
    }}
    cache 5
}}
"""


def main() -> None:
    (FOLDER / "logs").mkdir(parents=True)
    (FOLDER / "build").symlink_to("/opt/tallystick")
    Load.pause_seconds = 0.5
    load_images()
    api = start_cluster()
    trial = Trial(api, RealMachine(api), FOLDER, shards=1)
    trial.step("install the chart", lambda: trial.install([CHECKOUT / "scripts/guest/values.yaml"]))
    trial.step("make the first trade", trial.trade)
    trial.step("ask each gateway for the seal", trial.ask_for_seal)
    trial.step("look for warnings", look_for_warnings)
    trial.step("start the load", trial.start_load)
    trial.step("delete the leader's pod", lambda: trial.delete(leads=True))
    trial.step("roll an update", trial.roll)
    trial.step("find every acknowledged order", trial.find_orders)
    trial.step("uninstall, and compare the records", trial.compare_records)


def load_images() -> None:
    """Hands the images from Docker to containerd. `next` is the tag to which the trial upgrades."""
    Path("/etc/containerd/config.toml").write_text(CONTAINERD)
    script = f"""
        tar -c -C /usr/bin catatonit | docker import --change 'ENTRYPOINT ["/catatonit", "-P"]' - {PAUSE_IMAGE}
        for tag in trial next; do docker tag tallystick tallystick:$tag; done
        docker save tallystick {PAUSE_IMAGE} | ctr -n k8s.io images import -
        systemctl stop docker.socket docker
        iptables -P FORWARD ACCEPT
        systemctl restart containerd"""
    call("bash", "-eo", "pipefail", "-c", script)


def start_cluster() -> Api:
    network.add_bridge()
    call("ip", "route", "add", "default", "dev", network.BRIDGE)
    call("modprobe", "br_netfilter")
    Path("/etc/cni/net.d").mkdir(parents=True, exist_ok=True)
    Path("/etc/cni/net.d/trial.conf").write_text(json.dumps(PLUGIN))
    api = control_plane.start(FOLDER, 24440)
    (FOLDER / "control-plane/kubelet.json").write_text(json.dumps(KUBELET))
    (FOLDER / "control-plane/Corefile").write_text(COREFILE)
    control_plane.serve(FOLDER, f"kubelet --kubeconfig kubeconfig --config kubelet.json --node-ip {network.HOST}")
    control_plane.serve(FOLDER, f"kube-proxy --kubeconfig kubeconfig --cluster-cidr {PODS}")
    control_plane.serve(FOLDER, "coredns")
    wait_for("the kubelet", lambda: any(map(is_ready, api.items("nodes"))))
    return api


def look_for_warnings() -> str:
    """The nodes rightly reject the pods that connect before the setup Job has registered their keys."""
    lines = [line for file in Path("/var/log/pods").glob("*/*/*.log") for line in file.read_text().splitlines()]
    return logs.require_no_warnings("\n".join(line for line in lines if "UNKNOWN_KEY" not in line))


class RealMachine(Machines):
    count = 1

    def __init__(self, api: Api) -> None:
        super().__init__()
        self._api = api
        self._addresses: dict[str, str] = {}
        self._ended: set[str] = set()
        in_background(self._follow)

    def enter(self, pod: Json) -> list[str]:
        return ["kubectl", "exec", "-i", pod["metadata"]["name"], "--"]

    def log(self, pod: Json) -> Path:
        return max(self._logs(pod).glob(f"{pod['spec']['containers'][0]['name']}/*.log"))

    def resolve(self, name: str, seconds_ago: float) -> list[str]:
        """A Service keeps its address, and kube-proxy chooses the pod."""
        if name not in self._addresses:
            self._addresses[name] = self._api.send("GET", f"services/{name.split('.')[0]}")["spec"]["clusterIP"]
        return [self._addresses[name]]

    def _follow(self) -> None:
        while True:
            pods = self._api.items("pods")
            volumes.provision(self._api, FOLDER / "volumes", pods)
            for pod in pods:
                if pod["spec"]["restartPolicy"] == "Always" and "livenessProbe" in pod["spec"]["containers"][0]:
                    self._note_exits(pod)
            self.listed = pods
            time.sleep(1)

    def _note_exits(self, pod: Json) -> None:
        """Notes a server that exited by itself, or had to be killed."""
        for status in pod["status"].get("containerStatuses", []):
            end = status["state"].get("terminated") or status["lastState"].get("terminated")
            if end and "containerID" in end and end["containerID"] not in self._ended:
                self._ended.add(end["containerID"])
                if "deletionTimestamp" not in pod["metadata"] or end["exitCode"] not in (0, 143):
                    self.mishaps.append(
                        f"{pod['metadata']['name']} exited with {end['exitCode']}: see {self._logs(pod)}"
                    )

    @staticmethod
    def _logs(pod: Json) -> Path:
        return Path(f"/var/log/pods/{NAMESPACE}_{pod['metadata']['name']}_{pod['metadata']['uid']}")


if __name__ == "__main__":
    try:
        main()
    except TrialError as failure:
        sys.exit(f"FAILED: {failure}")
