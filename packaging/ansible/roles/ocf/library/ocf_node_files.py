"""Writes what 'ocf cluster join' writes: the keys, the cluster's id, and the first cluster file."""
import base64
import os
import tempfile
from typing import Optional

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.ocf_node import CLUSTER_FILE, REVISION_FILE, Node


def read(path: str) -> Optional[bytes]:
    try:
        with open(path, "rb") as file:
            return file.read()
    except FileNotFoundError:
        return None


def write(path: str, content: bytes) -> None:
    """Only root can read the file. It is whole and on the disk before the next one is begun."""
    folder = os.path.dirname(path)
    os.makedirs(folder, mode=0o755, exist_ok=True)
    with tempfile.NamedTemporaryFile(dir=folder, delete=False) as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())
    os.replace(file.name, path)
    descriptor = os.open(folder, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "content": {"required": True, "no_log": True},
            "name": {"required": True},
            "key_files": {"type": "list", "elements": "str", "required": True},
            "keys": {"type": "list", "elements": "str", "required": True, "no_log": True},
            "cluster_id": {"required": True},
        },
        supports_check_mode=True)
    node, params = Node(module), module.params
    if node.program:
        node.run("config", "check", node.stage())
    else:
        module.warn("The cluster file is not checked on hosts where Ocf is not installed yet.")
    files = list(zip(params["key_files"], map(base64.b64decode, params["keys"])))
    for path in params["key_files"]:
        # Check mode makes no key, so a key that exists here differs from the one that would be made.
        if read(path) not in (None, dict(files).get(path)):
            module.fail_json(msg=f"{path} holds another key than the cluster's. Move it away, and run the play again.")
    # Without the id, a majority of new machines that reach no old one would found a second cluster.
    if params["cluster_id"] and not os.path.exists(REVISION_FILE):
        files.append((REVISION_FILE, f"cluster {params['cluster_id']} 0\n".encode()))
    # This comes last, so that a machine with a cluster file has everything.
    files.append((CLUSTER_FILE, params["content"].encode()))
    files = [(path, content) for path, content in files if read(path) != content]
    if not module.check_mode:
        for path, content in files:
            write(path, content)
    module.exit_json(changed=bool(files), diff={"prepared": "".join(f"+ {path}\n" for path, _ in files)})


if __name__ == "__main__":
    main()
