"""Describes a node as a few traits, each of which can be missing, and makes the registration of such a node."""

from random import Random

from chance import Chances, Json, some
from real_server import is_at_least

CLASS_TRAITS: Chances = {
    "pool": (0.2, ["gpu"]),
    "datacenter": (0.5, ["dc2", "eu-west"]),
    "class": (0.6, ["small", "large"]),
    "meta.rack": (0.85, ["r1", "r2", "r10"]),
    "meta.level": (0.7, ["2", "10", "2.5", "010", ""]),
    "meta.net": (0.6, ["public", "default"]),
    "meta.tags": (0.7, ["ssd", "ssd,fast", "fast, big", "big,ssd,fast"]),
    "attr.cpu.arch": (1, ["amd64", "arm64"]),
    "meta.app": (0.8, ["1.2.3", "1.10.0", "v1.3.0", "1.3.0-beta.1", "2.0", "1.2.3+ent", "latest"]),
    "attr.os.version": (0.9, ["22.04", "24.04", "9", "12.5"]),
    "attr.kernel.version": (1, ["5.15.0-91-generic", "6.1.0", "4.18.0-513.el8.x86_64", "5.15.153.1"]),
    "docker": (0.15, ["unhealthy", "undetected"]),
    "exec": (0.3, ["unhealthy", "undetected"]),
    "bridge": (0.7, [True]),
    # The reserved ports of each address in this host network.
    "public": (0.5, [[""], ["443"], ["", ""]]),
    # The health of each instance of a model.
    "gpus": (0.5, [
        {"T4": [True]}, {"T4": [True, True, False]}, {"A100": [True] * 4}, {"T4": [True], "A100": [True] * 3}, {"P4": [True] * 2},
    ]),
}
# Nodes that differ only in these have the same computed class.
OWN_TRAITS: Chances = {
    "cores": (0.6, [2, 8]),
    "mhz": (0.4, [2400]),
    "memory": (0.6, [2048, 8192]),
    "disk": (0.4, [2000, 6000]),
    "reserved cpu": (0.3, [100, 500]),
    "reserved cores": (0.1, [1]),
    "reserved memory": (0.3, [256, 1024]),
    "reserved disk": (0.2, [1024]),
    "reserved ports": (0.3, ["22,80", "8000-8100", "20000-20002"]),
    "last port": (0.15, [20004, 20009]),
    "max allocs": (0.15, [1, 3]),
    "volume.data": (0.6, ["rw", "rw", "ro"]),
    "volume.certs": (0.5, ["ro"]),
    "ineligible": (0.1, [True]),
}
MEBIBYTES_AND_WATTS = {"P4": (8192, 75), "T4": (15360, 70), "A100": (40960, 250)}
BRIDGE_PLUGINS = ("bridge", "firewall", "host-local", "loopback", "portmap")


def random_nodes(random: Random) -> dict[str, Json]:
    classes = [some(random, CLASS_TRAITS) for _ in range(random.randint(2, 8))]
    return {f"n{index + 1}": random.choice(classes) | some(random, OWN_TRAITS) for index in range(random.randint(3, 8))}


def random_metadata(random: Random) -> Json:
    return some(random, {name: chance for name, chance in CLASS_TRAITS.items() if name.startswith("meta.")})


def node_of(name: str, traits: Json, node_id: str, version: str) -> Json:
    number = int(name.removeprefix("n"))
    node = {
        "ID": node_id,
        "Name": name,
        "HTTPAddr": address_of(number) + ":4646",
        "Datacenter": traits.get("datacenter", "dc1"),
        "NodePool": traits.get("pool", "default"),
        "NodeClass": traits.get("class", ""),
        "Meta": with_prefix(traits, "meta."),
        "Attributes": attributes_of(name, traits, version),
        "Drivers": {
            driver: {"Detected": traits.get(driver) != "undetected", "Healthy": driver not in traits} for driver in ("docker", "exec")
        },
        "HostVolumes": {
            volume: {"Name": volume, "Path": "/srv/" + volume, "ReadOnly": mode == "ro"}
            for volume, mode in with_prefix(traits, "volume.").items()
        },
        "NodeResources": resources_of(number, traits),
        "ReservedResources": {
            "Cpu": {"CpuShares": traits.get("reserved cpu", 0), "ReservedCpuCores": list(range(traits.get("reserved cores", 0)))},
            "Memory": {"MemoryMB": traits.get("reserved memory", 0)},
            "Disk": {"DiskMB": traits.get("reserved disk", 0)},
            "Networks": {"ReservedHostPorts": traits.get("reserved ports", "")},
        },
    }
    if is_at_least(version, "1.11"):
        node["NodeMaxAllocs"] = traits.get("max allocs", 0)
    return node


def with_prefix(traits: Json, prefix: str) -> Json:
    return {name.removeprefix(prefix): value for name, value in traits.items() if name.startswith(prefix)}


def address_of(number: int, subnet: int = 0) -> str:
    return f"127.2.{subnet}.{number}"


def attributes_of(name: str, traits: Json, version: str) -> Json:
    attributes = {"kernel.name": "linux", "nomad.version": version, "unique.hostname": name}
    # A real server judges a class by a random one of its nodes. So these traits must make classes differ.
    attributes["hardware"] = repr([traits.get(trait) for trait in ("docker", "exec", "public", "gpus")])
    if "bridge" in traits:
        attributes |= {"plugins.cni.version." + plugin: "v1.5.0" for plugin in BRIDGE_PLUGINS}
    return attributes | with_prefix(traits, "attr.")


def resources_of(number: int, traits: Json) -> Json:
    address = address_of(number)
    bridge = [{"Mode": "bridge"}] if "bridge" in traits else []
    public = [host_network("public", number, subnet, ports) for subnet, ports in enumerate(traits.get("public", []), 1)]
    cores = [
        {"ID": core, "Grade": True, "BaseSpeed": traits.get("mhz", 1000), "Disable": core < traits.get("reserved cores", 0)}
        for core in range(traits.get("cores", 4))
    ]
    topology = {"Nodes": [0], "Distances": [[10]], "Cores": cores, "OverrideWitholdCompute": traits.get("reserved cpu", 0)}
    return {
        "Processors": {"Topology": topology},
        # No two nodes get the same score.
        "Memory": {"MemoryMB": traits.get("memory", 4096) + number - 1},
        "Disk": {"DiskMB": traits.get("disk", 50000)},
        "Devices": [gpus_of(model, health) for model, health in traits.get("gpus", {}).items()],
        "MinDynamicPort": 20000,
        "MaxDynamicPort": traits.get("last port", 32000),
        "Networks": [{"Mode": "host", "Device": "eth0", "IP": address, "CIDR": address + "/32", "MBits": 1000}, *bridge],
        "NodeNetworks": [host_network("default", number, 0, ""), *public, *bridge],
    }


def host_network(alias: str, number: int, subnet: int, reserved_ports: str) -> Json:
    address = {"Alias": alias, "Family": "ipv4", "Address": address_of(number, subnet), "ReservedPorts": reserved_ports}
    return {"Mode": "host", "Device": f"eth{subnet}", "Addresses": [address]}


def gpus_of(model: str, health: list[bool]) -> Json:
    memory, power = MEBIBYTES_AND_WATTS[model]
    return {
        "Vendor": "nvidia",
        "Type": "gpu",
        "Name": model,
        "Instances": [{"ID": f"{model}-{index}", "Healthy": is_healthy} for index, is_healthy in enumerate(health)],
        "Attributes": {
            "memory": {"Int": memory, "Unit": "MiB"},
            "power": {"Int": power, "Unit": "W"},
            "driver_version": {"String": "535.104.5"},
        },
    }
