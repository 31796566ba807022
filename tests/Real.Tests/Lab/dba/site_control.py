"""The machines of database-dba.sh, and the commands that a DBA types there."""
import dataclasses
import json
import os
import pathlib
import subprocess
import time
from collections.abc import Callable

from ledger import Fault

HOME = "/var/lib/postgresql"
COMMAND_SECONDS = 240


def say(text: str) -> None:
    print(time.strftime("%T"), text, flush=True)


def wait_for(what: str, is_reached: Callable[[], object], seconds: int = 180) -> None:
    deadline = time.monotonic() + seconds
    while not is_reached():
        if time.monotonic() > deadline:
            raise Fault(f"in vain after {seconds} s: {what}")
        time.sleep(0.25)


@dataclasses.dataclass
class Outcome:
    code: int
    text: str


class Site:
    def __init__(self, script: str, program: str, folder: str, count: int, programs: str) -> None:
        self.script, self.program, self.folder = script, program, pathlib.Path(folder)
        self.nodes = list(range(1, count + 1))
        self.absent: set[int] = set()
        """The nodes in standby."""
        self.version, self.programs = 15, programs

    @property
    def data(self) -> str:
        return f"{HOME}/{self.version}/main"

    @property
    def present(self) -> list[int]:
        return [node for node in self.nodes if node not in self.absent]

    def path_on(self, node: int, path: str) -> pathlib.Path:
        return pathlib.Path(f"{self.folder}/n{node}{path}")

    def start(self, node: int, *arguments: str) -> "subprocess.Popen[str]":
        return subprocess.Popen(
            [self.program, *arguments], env={**os.environ, "OCF_SOCKET": f"{self.folder}/n{node}/socket"}, text=True,
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    @staticmethod
    def finish(command: "subprocess.Popen[str]", is_shown: bool = True) -> Outcome:
        try:
            text = command.communicate(timeout=COMMAND_SECONDS)[0]
        except subprocess.TimeoutExpired:
            command.kill()
            raise Fault(f"{command.args!r} does not end: {command.communicate()[0][-1000:]}") from None
        if is_shown:
            say(f"  exit code {command.returncode}: {' / '.join(text.splitlines()[-2:])}")
        return Outcome(command.returncode, text)

    def ocf(self, node: int, *arguments: str) -> Outcome:
        say(f"  n{node}$ ocf {' '.join(arguments)}".replace("\n", "; "))
        return self.finish(self.start(node, *arguments))

    def demand(self, node: int, *arguments: str) -> None:
        if (outcome := self.ocf(node, *arguments)).code != 0:
            raise Fault(f"{' '.join(arguments)} has failed: {outcome.text}")

    def states(self, node: int) -> dict[int, str]:
        """The state of each copy as that node shows it; empty if the node does not answer."""
        text = self.finish(self.start(node, "status", "-o", "json"), is_shown=False).text
        try:
            return {int(copy["node"][1:]): copy["state"] for copy in json.loads(text)["databases"][0]["copies"]}
        except (ValueError, KeyError):
            return {}

    def await_streams(self) -> int:
        """Gives power to the machines that lack it, and returns the primary once all standbys stream."""
        states: dict[int, str] = {}

        def all_stream() -> bool:
            for node in self.nodes:
                if not (self.folder / f"n{node}/power").exists():
                    self.switch("switch_on", node)
            states.clear()
            states.update(self.states(self.present[0]))
            shown = sorted(states.get(node, "") for node in self.present)
            return shown == ["running"] + ["streaming"] * (len(shown) - 1)

        wait_for("all copies stream", all_stream)
        return next(node for node, state in states.items() if state == "running")

    def switch(self, how: str, node: int) -> None:
        subprocess.run([self.script, self.program, self.folder, how, str(node)], check=True)

    def as_postgres(self, node: int, *command: str) -> None:
        first = (self.folder / f"n{node}/power").read_text().split()[1]
        subprocess.run(
            ["nsenter", "--target", first, "--net", "--pid", "--mount", "--uts", "--ipc", "setpriv", "--reuid=postgres",
             "--regid=postgres", "--init-groups", *command], check=True, stdout=subprocess.DEVNULL)

    def times_logged(self, words: str) -> int:
        logs = (self.path_on(node, f"{self.data}.ocf/server.log") for node in self.nodes)
        return sum(log.read_text(errors="replace").count(words) for log in logs if log.exists())
