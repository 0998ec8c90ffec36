"""The jobs whose registration needs different permissions."""

from typing import Any

from chance import Json
from sample_objects import small_job


def with_volume(name: str, mount: Json | None = None, **volume: Any) -> Json:
    task = {"VolumeMounts": [{"Volume": "v", "Destination": "/v", **mount}]} if mount else None
    return small_job(name, {"Count": 0, "Volumes": {"v": {"Name": "v", "Source": "data", **volume}}}, task)


CSI: Json = {"Type": "csi", "AccessMode": "single-node-writer", "AttachmentMode": "file-system"}
JOBS = {
    "plain": small_job("new", {"Count": 0}),
    "other pool": small_job("new", {"Count": 0}, NodePool="gpu"),
    "other namespace": small_job("new", {"Count": 0}, Namespace="prod"),
    "host volume": with_volume("new", Type="host"),
    "read-only host volume": with_volume("new", {"ReadOnly": True}, Type="host", ReadOnly=True),
    "host volume with a read-only mount": with_volume("new", {"ReadOnly": True}, Type="host"),
    "CSI volume": with_volume("new", **CSI),
    "read-only CSI volume": with_volume("new", **CSI, ReadOnly=True),
    "CSI plugin": small_job("new", {"Count": 0}, {"CSIPluginConfig": {"ID": "p", "Type": "node", "MountDir": "/csi"}}),
}
