"""The node on this machine, as the modules of the role see it."""
import json
import os
import time
from typing import Any, Callable, Dict, Optional, Tuple, TypeVar

from ansible.module_utils.basic import AnsibleModule

CLUSTER_FILE = "/etc/ocf/cluster.yaml"
REVISION_FILE = CLUSTER_FILE + ".revision"

Problem = TypeVar("Problem")
Report = Dict[str, Any]


def poll(find_problem: Callable[[], Problem], seconds: float) -> Optional[Problem]:
    """Returns None once there is no problem, or the last problem after that time."""
    end = time.monotonic() + seconds
    while True:
        problem = find_problem()
        if not problem or time.monotonic() >= end:
            return problem or None
        time.sleep(1)


class Node:
    def __init__(self, module: AnsibleModule) -> None:
        self.module = module
        # sudo on Red Hat leaves the tarball's folder out of PATH.
        self.program: Optional[str] = module.get_bin_path("ocf", opt_dirs=["/usr/local/bin"])

    def attempt(self, *words: str) -> Tuple[int, str, str]:
        result: Tuple[int, str, str] = self.module.run_command(
            [self.program, *words], cwd=self.module.tmpdir, expand_user_and_vars=False)
        return result

    def run(self, *words: str) -> Tuple[str, str]:
        code, output, error = self.attempt(*words)
        if code != 0:
            self.module.fail_json(msg=f"ocf {' '.join(words)}: {output}{error}".strip(), rc=code)
        return output, error

    def report(self, command: str) -> Report:
        """The JSON of 'status' or 'quorum', or an empty one if the node does not answer."""
        report: Report = json.loads(self.program and self.attempt(command, "-o", "json")[1] or "{}")
        return report

    def stage(self) -> str:
        """Writes the module's cluster file under the user's name for it, so that errors name that file."""
        name = os.path.join(".", self.module.params["name"])
        with open(os.path.join(self.module.tmpdir, name), "wb") as file:
            file.write(self.module.params["content"].encode())
        return name

    def executable(self) -> Optional[str]:
        """What the service runs, or None."""
        pid = self.module.run_command(["systemctl", "show", "--value", "-p", "MainPID", "ocf"], check_rc=True)[1]
        try:
            return os.readlink(f"/proc/{pid.strip()}/exe")
        except FileNotFoundError:
            return None


def is_replaced(executable: Optional[str]) -> bool:
    return executable is not None and executable.endswith(" (deleted)")
