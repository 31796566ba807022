"""Decides from the cluster file and the results of ocf_node_info whether hosts found a cluster or join one."""
import hashlib
import posixpath
from typing import Any, Dict, List, Tuple, TypedDict

import yaml
from ansible.errors import AnsibleFilterError

ClusterFile = Dict[str, Any]


class NodeInfo(TypedDict):
    name: str
    installed: bool
    configured: bool
    has_run: bool
    clusters: List[str]
    cluster_id: str
    quorate: bool


class Plan(TypedDict):
    founds: bool
    source: str
    newcomers: List[str]
    addresses: Dict[str, List[str]]
    absent_nodes: List[str]
    key_files: List[str]
    digest: str


class TextLoader(yaml.SafeLoader):
    """Keeps scalars as text, as Ocf does with names: a node may be called 'no' or '01'."""

    yaml_implicit_resolvers = {"<": yaml.SafeLoader.yaml_implicit_resolvers["<"]}


def read(text: str) -> ClusterFile:
    try:
        file: ClusterFile = yaml.load(text, TextLoader)
    except yaml.MarkedYAMLError as error:
        # The whole error quotes the line, which may hold a password.
        raise AnsibleFilterError(f"The cluster file, line {error.problem_mark.line + 1}: {error.problem}") from None
    required: Dict[str, Tuple[type, ...]] = {"name": (str,), "key-file": (str,), "nodes": (dict, list)}
    for key, kind in required.items():
        if not isinstance(file, dict) or not isinstance(file.get(key), kind):
            raise AnsibleFilterError(f"The cluster file needs '{key}'; see 'ocf config check'.")
    return file


def names_in(file: ClusterFile, nodes: Dict[str, NodeInfo]) -> List[str]:
    """The name that each host has in the file."""
    known = {str(name).lower(): name for name in file["nodes"]}
    names = []
    for host, node in nodes.items():
        name = known.get(node["name"].lower()) or known.get(node["name"].lower().split(".")[0])
        if name is None or name in names:
            raise AnsibleFilterError(
                f"The cluster file has no node for the host {host}. Set its ocf_node_name to a free one of "
                f"{', '.join(known)}, or take it out of the play.")
        if node["configured"] and node["clusters"] and file["name"] not in node["clusters"]:
            raise AnsibleFilterError(
                f"{host} is in the cluster {node['clusters'][0]}, and the file is for {file['name']}. Take the host "
                "out of the play, or run 'ocf cluster destroy' on it.")
        names.append(name)
    return names


def addresses_of(file: ClusterFile, name: str) -> List[str]:
    node = file["nodes"][name] if isinstance(file["nodes"], dict) else None
    address = node.get("address", []) if isinstance(node, dict) else []
    return address if isinstance(address, list) else [address]


def check_founding(file: ClusterFile, absent: List[str]) -> None:
    # Two reinstalled machines of three look like a new cluster. If the third is only unreachable or outside --limit,
    # they would start its services a second time.
    if absent:
        raise AnsibleFilterError(
            f"No host of this play has the cluster's data, and the play lacks {', '.join(absent)}. A cluster is "
            "founded only on all its nodes at once. To join one, include a running member.")
    properties = file.get("properties")
    if isinstance(properties, dict) and properties.get("initial-cluster-state") == "existing":
        raise AnsibleFilterError(
            "No host has the cluster's data, and 'initial-cluster-state: existing' forbids a new cluster. Restore a "
            "backup, or remove that property.")


def plan(text: str, hosts: List[str], inspected: List[NodeInfo]) -> Plan:
    file, nodes = read(text), dict(zip(hosts, inspected))
    present = names_in(file, nodes)
    absent = [str(name) for name in file["nodes"] if name not in present]
    ids = {node["cluster_id"]: host for host, node in nodes.items() if node["cluster_id"]}
    if len(ids) > 1:
        raise AnsibleFilterError(
            f"{' and '.join(ids.values())} are in different clusters; see docs/operate/two-histories.md.")
    founds = not any(node["has_run"] or file["name"] in node["clusters"] for node in nodes.values())
    if founds:
        check_founding(file, absent)
    return {
        "founds": founds,
        "source": next((host for host, node in nodes.items() if founds or node["quorate"]), ""),
        "newcomers": [host for host, node in nodes.items() if founds or not node["configured"]],
        "addresses": {host: addresses_of(file, name) for host, name in zip(hosts, present)},
        "absent_nodes": absent,
        "key_files": [posixpath.join("/etc/ocf", file[key]) for key in ("key-file", "former-key-file") if key in file],
        "digest": hashlib.sha256(text.encode()).hexdigest(),
    }


def source(hosts: List[str], inspected: List[NodeInfo]) -> str:
    for host, node in zip(hosts, inspected):
        if node["quorate"]:
            return host
    raise AnsibleFilterError(
        "No host of this play has quorum, so no node can join and no file can be applied. 'ocf status' on a node "
        "gives the cause and the remedy.")


class FilterModule:
    def filters(self) -> Dict[str, object]:
        return {"ocf_plan": plan, "ocf_source": source}
