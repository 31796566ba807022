"""Restarts a node whose program was replaced. It is under maintenance meanwhile, so its resources keep running."""
import json
import os
from typing import Callable, Optional, Set

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.ocf_node import Node, Report, is_replaced, poll

# Exists during a restart. By it the run after an interrupted one tells its own maintenance from an operator's.
NOTE = "/run/ocf-upgrade.json"
MEMBERS = ("online", "standby", "maintenance")
# The exit code of a command that is in force, while another setting keeps the state as it was.
NOT_REACHED = 7


def own_state(status: Report) -> Optional[str]:
    return next((each["state"] for each in status.get("nodes", []) if each["name"] == status["local"]), None)


def instances(status: Report) -> Set[str]:
    return {f"{each['id']} {each['state']} on {each['node']}" for each in status["resources"] if each["node"]}


def absence(status: Report) -> Optional[str]:
    if not status:
        return "the node does not answer"
    return None if status["quorate"] and own_state(status) in MEMBERS else "the node has no quorum"


def unrest(status: Report) -> str:
    return absence(status) or ", ".join(
        [f"{each['name']} is {each['state']}" for each in status["nodes"] if each["state"] not in MEMBERS]
        + [f"{each['id']} has failed" for each in status["resources"] if each["failed"]]
        + [f"{each['id']} is {each['state']}" for each in status["resources"]
           if each["state"] not in ("Started", "Promoted", "Stopped")])


def needed_vote(quorum: Report) -> Optional[str]:
    """A node has no vote while it restarts. All nodes are judged, so that an upgrade that cannot end does not begin."""
    voters = quorum.get("nodes", [])
    for each in voters if len(voters) > 1 else []:
        if each["ifLost"] == "loses-quorum":
            return f"the others would lose quorum and stop their resources while {each['name']} restarts"
        if each["ifLost"] == "needs-witness" and quorum["witness"]["state"] != "enrolled":
            return f"the vote of {quorum['witness']['name']} is needed, and it is {quorum['witness']['state']}"
    return None


class Restart:
    def __init__(self, module: AnsibleModule) -> None:
        self.module, self.node, self.seconds = module, Node(module), module.params["timeout"]
        self.status: Report = {}

    def require(self, find_problem: Callable[[Report], Optional[str]], message: str) -> None:
        def check() -> Optional[str]:
            self.status = self.node.report("status")
            return find_problem(self.status)

        problem = poll(check, self.seconds)
        if problem:
            self.module.fail_json(msg=message.format(problem))

    def refuse_if_bound(self, status: Report) -> None:
        """Fails at once if the node's resources cannot outlive its daemon, since no wait changes that."""
        if status and status.get("version", "0.1.").startswith("0.1."):
            self.module.fail_json(msg="Ocf 0.1.0 stops its resources at a restart. Follow docs/releases/0.2.0.md.")
        for each in status.get("resources", []):
            if each["agent"].endswith(":controld") and each["node"] == status["local"]:
                self.module.fail_json(
                    msg=f"The node was not restarted, because it runs {each['id']}, and the kernel's lock manager does "
                        "not survive that. Run 'systemctl restart ocf' on it without maintenance, which stops or "
                        "moves its resources, and then the play again.")

    def check(self) -> None:
        def obstacle(status: Report) -> Optional[str]:
            self.refuse_if_bound(status)
            return unrest(status) or needed_vote(self.node.report("quorum"))

        self.require(obstacle, "The node was not restarted, because {}. Fix that, and run the play again.")

    def detach(self) -> Set[str]:
        """Puts the node under maintenance, and returns what ran before.

        A node that is under maintenance already is left as it is. The status does not show whether that is the node's
        own setting or the cluster's maintenance-mode, so a command now could not be taken back correctly.
        """
        is_in_maintenance = own_state(self.status) == "maintenance"
        if not (is_in_maintenance and os.path.exists(NOTE)):
            with open(NOTE, "w", encoding="utf-8") as file:
                json.dump({"was_in_maintenance": is_in_maintenance}, file)
        if not is_in_maintenance:
            self.node.run("node", "maintenance", "--timeout", str(self.seconds))
        return instances(self.status)

    def bring_back(self, verb: str) -> None:
        stuck = ("The node stays under maintenance, and nothing monitors its resources: {}. See 'journalctl -u ocf', "
                 "and run the play again.")
        # After several failed starts systemd refuses the next one.
        self.module.run_command(["systemctl", "reset-failed", "ocf"])
        if self.module.run_command(["systemctl", verb, "ocf"])[0] != 0:
            self.module.fail_json(msg=stuck.format("it does not start"))
        # The cluster fences a detached node whose maintenance ends before it is back.
        self.require(absence, stuck)
        with open(NOTE, encoding="utf-8") as file:
            if json.load(file)["was_in_maintenance"]:
                self.module.warn(f"{self.status['local']} was under maintenance before the upgrade, and stays so.")
            else:
                self.end_maintenance()
        os.remove(NOTE)

    def end_maintenance(self) -> None:
        code, output, error = self.node.attempt("node", "unmaintenance", "--timeout", str(self.seconds))
        # The node's own maintenance has ended also if an operator has set maintenance-mode meanwhile.
        if code == NOT_REACHED:
            self.module.warn(output.strip())
        elif code != 0:
            self.module.fail_json(msg=f"ocf node unmaintenance: {output}{error}".strip(), rc=code)

    def verify(self, before: Set[str]) -> None:
        self.require(
            lambda status: unrest(status) or ", ".join(f"no {each}" for each in sorted(before - instances(status))),
            "The node is upgraded, but the cluster is not as before: {}. Check 'ocf status' before you go on.")


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "would_be_replaced": {"type": "bool", "required": True},
            "timeout": {"type": "int", "required": True},
        },
        supports_check_mode=True)
    restart = Restart(module)
    executable, is_unfinished = restart.node.executable(), os.path.exists(NOTE)
    if executable is None and not is_unfinished:
        module.fail_json(msg="The node does not run. Start it, and run the play again.")
    if (executable or "").startswith("/usr/local/") and os.path.exists("/usr/libexec/ocf/ocf"):
        module.fail_json(msg="The node runs the tarball in /usr/local, which hides the package. Keep only one of them.")
    is_old = is_replaced(executable) or (executable is not None and module.params["would_be_replaced"])
    if is_old:
        restart.check()
    if (is_old or is_unfinished) and not module.check_mode:
        before = restart.detach() if is_old else set()
        restart.bring_back("restart" if is_old else "start")
        restart.verify(before)
    if not (is_old or is_unfinished):
        status = restart.node.report("status")
        module.warn(f"{status.get('local', 'The node')} got no newer package, and stays at {status.get('version')}.")
    module.exit_json(changed=is_old or is_unfinished)


if __name__ == "__main__":
    main()
