"""Reports what this machine has of a cluster, and can wait for its quorum. It changes nothing."""
import glob
import os

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.ocf_node import CLUSTER_FILE, REVISION_FILE, Node, is_replaced, poll


def cluster_id() -> str:
    try:
        with open(REVISION_FILE, encoding="utf-8") as file:
            words = file.readline().split()
    except FileNotFoundError:
        return ""
    return words[1] if len(words) > 1 and words[0] == "cluster" else ""


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "name": {"required": True},
            "await_quorum": {"type": "int", "default": 0},
            "require_quorum": {"type": "bool", "default": False},
        },
        supports_check_mode=True)
    node, seconds = Node(module), module.params["await_quorum"]
    if not node.program and not module.check_mode:
        module.fail_json(msg="Ocf is not installed. Add it to ocf_packages or ocf_package_files.")
    quorate = not poll(lambda: not node.report("status").get("quorate"), seconds)
    if module.params["require_quorum"] and not quorate:
        module.fail_json(
            msg=f"The node has no quorum after {seconds} s. Is the cluster's UDP port open? See 'journalctl -u ocf'.",
            stdout="".join(node.attempt("status")[1:]))
    executable = node.executable()
    if is_replaced(executable):
        module.warn(f"{module.params['name']} still runs the previous program; the play upgrade.yaml restarts it.")
    module.exit_json(
        name=module.params["name"],
        installed=node.program is not None,
        configured=os.path.exists(CLUSTER_FILE),
        has_run=quorate or executable is not None or os.path.exists(REVISION_FILE),
        clusters=sorted({path.split("/")[4] for path in glob.glob("/var/lib/ocf/*/*/*")}),
        cluster_id=cluster_id(),
        quorate=quorate)


if __name__ == "__main__":
    main()
