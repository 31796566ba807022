"""Ansible's connection to a machine of machines.sh, in place of SSH. MACHINES is the folder of their disks."""
import os
import pathlib
import shlex
import subprocess
from typing import NoReturn, Optional, Tuple

from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.plugins.connection import ConnectionBase


class Connection(ConnectionBase):
    transport = "machine"
    has_pipelining = True
    always_pipeline_modules = True

    def _connect(self) -> "Connection":
        return self

    def exec_command(
        self, cmd: str, in_data: Optional[bytes] = None, sudoable: bool = True
    ) -> Tuple[int, bytes, bytes]:
        init = pathlib.Path(os.environ["MACHINES"], self._play_context.remote_addr, "init").read_text().strip()
        if not os.path.exists(f"/proc/{init}/ns/mnt"):
            raise AnsibleConnectionFailure("the machine is off")
        done = subprocess.run(
            ["nsenter", "--target", init, "--all", "sh", "-c", cmd],
            env={"PATH": os.environ["PATH"], "HOME": "/root"}, input=in_data or b"", capture_output=True, check=False)
        return done.returncode, done.stdout, done.stderr

    def put_file(self, in_path: str, out_path: str) -> None:
        code, _, error = self.exec_command(f"cat > {shlex.quote(out_path)}", pathlib.Path(in_path).read_bytes())
        if code != 0:
            raise AnsibleError(error.decode())

    def fetch_file(self, in_path: str, out_path: str) -> NoReturn:
        raise AnsibleError("the role must store nothing on the control machine")

    def close(self) -> None:
        pass
