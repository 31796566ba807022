"""
gfs2.py PREFIX FOLDER WRITER NODES FAULT...: runs samples/clusters/gfs2.yaml on two or three emulated machines, which
write to one file. Each fault, a method of Cluster, hits the next machine.
"""

import re
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

from machines import HERE, TIMEOUT, TREE, Command, Machine, PowerSwitch, background, forward_frames, until

LOG = "/mnt/data/log"
RECOVERY = ": remove member "


def say(text: str) -> None:
    print(time.strftime("%T"), text, flush=True)


class Cluster:
    def __init__(self, prefix: Path, folder: Path, writer: str, nodes: int) -> None:
        self.writers: list[Command] = []
        self.newest: dict[Machine, Command] = {}
        self.due: list[str] = []
        self.machines = [Machine(folder, name, i + 1) for i, name in enumerate(["alice", "bob", "carol"][:nodes])]
        self.power = PowerSwitch(self.machines)
        background(forward_frames, self.machines)
        subprocess.run([prefix / "bin/ocf", "node", "keygen", folder / "cluster.key"], check=True)
        subprocess.run(["truncate", "--size=512M", folder / "shared"], check=True)
        text = (TREE / "samples/clusters/gfs2.yaml").read_text()
        for pattern, slow in [
            (r"timeout: \d+s", "timeout: 10m"), (r"monitor: \d+s", "monitor: 2m"),
            ("freeze}", "freeze, dc-deadtime: 15m, fencing-timeout: 3m}\ntiming: {token: 15s}"),
            ("fence_apc_snmp", "fence_emulated"), (r"ip: [\d.]+, ", ""),
        ]:
            text, count = re.subn(pattern, slow, text)
            assert count, pattern
        if nodes == 2:
            text = re.sub(r"  carol: .*", "quorum: {two-node: true}", text).replace(";carol:3", "")
        (folder / "whole.yaml").write_text(text)
        (folder / "cluster.yaml").write_text(text.split("  - id: storage")[0])
        subprocess.run([HERE / "image.sh", prefix, folder, writer], check=True)

    def set_up(self) -> None:
        """The steps of docs/operate/gfs2.md."""
        alice = self.machines[0]
        alice.save_boot()
        for each in self.machines:
            each.boot()
            self.start_node(each)
        until("lvmlockd runs", lambda: all("start lvmlockd: exit code 0" in each.console for each in self.machines))
        alice.run(f"""
            vgcreate --shared shared /dev/vdb
            lvcreate --activate sy --extents 100%FREE --name data shared
            mkfs.gfs2 -O -p lock_dlm -t gfs2:data -j 3 /dev/shared/data
            ocf config apply --timeout {TIMEOUT} /etc/ocf/whole.yaml""")
        for each in self.machines:
            self.start_writer(each)
        self.await_writes(self.machines)
        say(alice.run("ocf status; dlm_tool ls"))

    def start_node(self, machine: Machine) -> None:
        machine.run(f"""
            setsid ocf node run --config /var/lib/ocf/cluster.yaml --node {machine.name} --data /var/lib/ocf/data \
                --no-realtime --stop-timeout {TIMEOUT} > /dev/ttyS1 2>&1 &
            echo $! > /run/node.pid""")

    def start_writer(self, machine: Machine, mounts: int = 1) -> None:
        until(f"{machine.name} has mounted", lambda: machine.console.count("start data: exit code 0") >= mounts)
        self.newest[machine] = machine.start(f"writer {LOG} {machine.name}-{len(self.writers)}")
        self.writers.append(self.newest[machine])

    def await_writes(self, machines: list[Machine]) -> None:
        goals = {self.newest[each]: len(self.newest[each].lines) + 2 for each in machines}
        until("all write", lambda: all(len(each.lines) >= goal or each.code for each, goal in goals.items()))
        for each in goals:
            assert each.code is None, each.lines[-3:]
        assert self.power.fenced == self.due, f"fenced {self.power.fenced} instead of {self.due}"

    def others(self, machine: Machine) -> list[Machine]:
        return [each for each in self.machines if each is not machine]

    def lose(self, victim: Machine, fault: Callable[[], object], meanwhile: Callable[[], None] = lambda: None) -> None:
        """The victim keeps the kernel's lock of a file that it has written. No other may get it before the fencing."""
        others, mark = self.others(victim), f"mark-{len(self.due)}"
        victim.run(f"echo {mark} | dd of=/mnt/data/{mark} conv=fsync")
        seen = {each: len(each.console) for each in others}
        starts = {each: each.kernel_log.count(RECOVERY) for each in others}
        self.power.is_jammed, self.power.refused = True, []
        fault()
        until("a fencing has failed", lambda: victim.name in self.power.refused)
        for each in others:
            until("the DLM waits", lambda: each.run("dlm_tool ls").count("wait fencing") == 3)
        readers = [each.start(f"cat /mnt/data/{mark}") for each in others]
        until("the DLM asks", lambda: any(f"fence request {victim.number} " in e.console[seen[e]:] for e in others))
        meanwhile()
        # A longer wait can only find more.
        time.sleep(5)
        for each, reader in zip(others, readers):
            assert each.run("dlm_tool ls").count("wait fencing") == 3
            assert reader.code is None and not reader.lines, f"{reader.text} did not wait: {reader.lines}"
            assert each.kernel_log.count(RECOVERY) == starts[each], f"{each.name} has recovered too early"
        assert len(others) == 1 or set(self.power.refused) == {victim.name}, self.power.refused
        self.power.is_jammed = False
        self.due.append(victim.name)
        for reader in readers:
            assert reader.finish() == mark
        assert not victim.is_on
        self.await_writes(others)
        until("the recovery is logged", lambda: all(each.kernel_log.count(RECOVERY) > starts[each] for each in others))
        victim.boot()
        self.start_node(victim)
        self.start_writer(victim)

    def power_off(self, victim: Machine) -> None:
        self.lose(victim, victim.power_off)

    def cut(self, victim: Machine) -> None:
        self.lose(victim, lambda: setattr(victim, "is_cut", True))

    def cut_and_heal(self, victim: Machine) -> None:
        """The node is a member again before it is fenced, with locks that the others have yet to recover."""
        def heal() -> None:
            victim.is_cut = False
            until("it has rejoined", lambda: "stateful merge" in victim.console[seen:])

        seen = len(victim.console)
        self.lose(victim, lambda: setattr(victim, "is_cut", True), heal)

    def kill_dlm_controld(self, victim: Machine) -> None:
        self.lose(victim, lambda: victim.run("kill -KILL $(cat /run/dlm_controld/dlm_controld.pid)"))

    def restart_ocf(self, victim: Machine) -> None:
        """A new incarnation joins, while the kernel keeps the locks of the old one."""
        def restart() -> None:
            self.start_node(victim)
            self.others(victim)[0].run(f"ocf wait 'member({victim.name})' --timeout {TIMEOUT}")

        self.lose(victim, lambda: victim.run("kill -KILL $(cat /run/node.pid)"), restart)

    def leave(self, victim: Machine) -> None:
        """Nothing is fenced. The node returns with a dlm.conf that is refused, until that is fixed."""
        mounts = victim.console.count("start data: exit code 0")
        victim.run("read node < /run/node.pid; kill $node; while [ -e /proc/$node/exe ]; do sleep 1; done")
        assert victim.run("ls /sys/kernel/dlm; echo enable_fencing=0 >> /etc/dlm/dlm.conf") == ""
        self.await_writes(self.others(victim))
        self.start_node(victim)
        until("the start fails", lambda: "/etc/dlm/dlm.conf:2" in victim.console)
        victim.run(f"sed -i 2d /etc/dlm/dlm.conf; ocf resource cleanup dlm --timeout {TIMEOUT}")
        self.start_writer(victim, mounts + 1)

    def check(self) -> None:
        alice = self.machines[0]
        alice.run(f"ocf resource disable data --timeout {TIMEOUT}")
        until("the writers have ended", lambda: all(each.code for each in self.newest.values()))
        say(alice.run("fsck.gfs2 -n /dev/shared/data"))
        say("fsck.gfs2 is clean")
        lines = alice.run(f"ocf resource enable data --timeout {TIMEOUT} > /dev/null; cat {LOG}").splitlines()
        assert [int(line.split()[0]) for line in lines] == list(range(len(lines)))
        synced = [line for each in self.writers for line in each.lines if line[:10].isdigit()]
        assert len(set(synced)) == len(synced) and set(synced) <= set(lines), sorted(set(synced) - set(lines))
        assert self.power.fenced == self.due
        say(f"all {len(synced)} synced writes are there, after {len(self.due)} fencings")


if __name__ == "__main__":
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    cluster = Cluster(Path(sys.argv[1]), Path(sys.argv[2]), sys.argv[3], int(sys.argv[4]))
    try:
        cluster.set_up()
        for number, name in enumerate(sys.argv[5:]):
            target = cluster.machines[number % len(cluster.machines)]
            getattr(cluster, name)(target)
            cluster.await_writes(cluster.machines)
            say(f"{name} {target.name}: all write again")
        cluster.check()
    except Exception:
        for failed in cluster.machines:
            print(f"--- {failed.name}", *failed.kernel_log.splitlines()[-30:], sep="\n")
            print(*failed.console.splitlines()[-60:], sep="\n")
        raise
