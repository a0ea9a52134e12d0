"""Makes a pod's volumes as kubelet does, and a folder for each claim."""

from __future__ import annotations

import base64
import os
from pathlib import Path

from .api import NAMESPACE, Api, Json, RefusedError
from .system import call

ANY_MACHINE = {"key": "kubernetes.io/hostname", "operator": "Exists"}


def provision(api: Api, folder: Path, pods: list[Json]) -> None:
    """Gives each claim a local volume, if one of the pods is not scheduled yet."""
    if any("nodeName" not in pod["spec"] for pod in pods):
        for claim in api.items("persistentvolumeclaims"):
            _provision(api, folder, claim)


def _provision(api: Api, folder: Path, claim: Json) -> None:
    name = f"{claim['metadata']['name']}-{claim['metadata']['uid'][:8]}"
    if (folder / name).exists():
        return
    # A new file system has this, which only root may read.
    (folder / name / "lost+found").mkdir(0o700, parents=True)
    spec = {
        "capacity": claim["spec"]["resources"]["requests"],
        "accessModes": claim["spec"]["accessModes"],
        "storageClassName": claim["spec"].get("storageClassName", ""),
        "local": {"path": str(folder / name)},
        "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [ANY_MACHINE]}]}},
        "claimRef": {"namespace": NAMESPACE, "name": claim["metadata"]["name"], "uid": claim["metadata"]["uid"]},
    }
    api.send("POST", "persistentvolumes", {"metadata": {"name": name}, "spec": spec})


def folder_of(api: Api, claim: str) -> Path:
    volume = api.send("GET", f"persistentvolumeclaims/{claim}")["spec"]["volumeName"]
    return Path(api.send("GET", f"persistentvolumes/{volume}")["spec"]["local"]["path"])


def read(api: Api, kind: str, name: str, key: str | None = None) -> dict[str, bytes]:
    """The entries of one of the `secrets` or `configmaps`, which must have the key."""
    data = api.send("GET", f"{kind}/{name}").get("data", {})
    if key is not None and key not in data:
        raise RefusedError(404, f"{kind}/{name} has no {key}")
    return {each: base64.b64decode(value) if kind == "secrets" else value.encode() for each, value in data.items()}


def prepare(api: Api, volume: Json, folder: Path, group: int) -> Path:
    """Returns the folder to mount: the given one, or that of a claim."""
    if "persistentVolumeClaim" in volume:
        folder = folder_of(api, volume["persistentVolumeClaim"]["claimName"])
        mode = 0o2775
    elif "emptyDir" in volume:
        folder.mkdir()
        if volume["emptyDir"].get("medium") == "Memory":
            size = volume["emptyDir"]["sizeLimit"].rstrip("i")
            call("mount", "-t", "tmpfs", "-o", f"size={size}", "trial", folder)
        mode = 0o2777
    else:
        _project(api, volume, folder, group)
        mode = 0o2755
    os.chown(folder, 0, group)
    folder.chmod(mode)
    return folder


def _project(api: Api, volume: Json, folder: Path, group: int) -> None:
    """Files of root, behind two symbolic links."""
    mode = (volume.get("projected") or volume["configMap"])["defaultMode"]
    content = folder / "..content"
    content.mkdir(parents=True)
    (folder / "..data").symlink_to(content.name)
    for source in volume["projected"]["sources"] if "projected" in volume else [volume]:
        kind, origin = ("secrets", source["secret"]) if "secret" in source else ("configmaps", source["configMap"])
        for item in origin.get("items") or [{"key": key, "path": key} for key in read(api, kind, origin["name"])]:
            file = content / item["path"]
            file.write_bytes(read(api, kind, origin["name"], item["key"])[item["key"]])
            os.chown(file, 0, group)
            file.chmod(mode | 0o440)
            (folder / item["path"]).symlink_to(f"..data/{item['path']}")
