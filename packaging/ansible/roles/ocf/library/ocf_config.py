"""Applies a cluster file to the running cluster. Check mode is the cluster's own dry run, with its refusals."""
import json
import os

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.ocf_node import Node

# After these exit codes the cluster has the change, or may have it.
MAY_BE_COMMITTED = (7, 112, 124)


def check_cluster(module: AnsibleModule, node: Node) -> None:
    status = node.report("status")
    if not status:
        module.fail_json(msg="The node no longer answers; see 'journalctl -u ocf'.")
    if status.get("version", "0.1.").startswith(("0.1.", "0.2.")):
        module.fail_json(msg="The role applies cluster files from Ocf 0.3.0 on. Run the play upgrade.yaml first.")
    known = {each["name"].lower() for each in status["nodes"]}
    unseen = [name for name in module.params["absent_nodes"] if name.lower() not in known]
    if unseen:
        module.fail_json(
            msg=f"The file adds {', '.join(unseen)}, which this play does not reach. A new node must run before it is "
                "added, so include its host.")
    for path in module.params["key_files"]:
        if not os.path.exists(path):
            module.fail_json(
                msg=f"The file names the key {path}, which this node lacks. After 'ocf cluster rotate-key', copy "
                    "'key-file' from 'ocf config show' into the file.")


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "content": {"required": True, "no_log": True},
            "name": {"required": True},
            "absent_nodes": {"type": "list", "elements": "str", "required": True},
            "key_files": {"type": "list", "elements": "str", "required": True, "no_log": False},
            "force": {"type": "bool", "required": True},
            "timeout": {"type": "int", "required": True},
        },
        supports_check_mode=True)
    node = Node(module)
    check_cluster(module, node)
    apply = ["config", "apply", node.stage(), "--yes", "--timeout", str(module.params["timeout"])]
    if module.params["force"]:
        apply.append("--force")
    code, output, error = node.attempt(*apply, "--dry-run", "-o", "json")
    if not output:
        module.fail_json(msg=error.strip(), rc=code)
    dry_run = json.loads(output)
    if dry_run["refusals"]:
        module.fail_json(msg="The cluster refuses the file: " + "; ".join(dry_run["refusals"]), stdout=dry_run["text"])
    if not dry_run["changed"]:
        module.exit_json(changed=False)
    for consequence in dry_run["consequences"]:
        if consequence["harmful"]:
            module.warn(consequence["text"])
    if not module.check_mode:
        code, output, error = node.attempt(*apply)
        if code != 0:
            module.fail_json(msg=(output + error).strip(), rc=code, changed=code in MAY_BE_COMMITTED)
        for line in error.splitlines():
            module.warn(line)
    module.exit_json(changed=True, diff={"prepared": dry_run["text"]}, steps=dry_run["steps"])


if __name__ == "__main__":
    main()
