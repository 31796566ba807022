"""Programs that fork. They are in `forking`, so that a crash or an exit handler is theirs alone."""

import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from unittest import TestCase
from unittest.mock import patch

from programs import ADDRESS, LONG, Program, connect

UNIX, TCP = "unix:link", f"{ADDRESS}:5417"


def setUpModule() -> None:
    os.symlink("first", "link")
    for right in "read", "use", "administer":
        os.makedirs(f"clients/{right}")
    openssl = f"""openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=tls
        -addext subjectAltName=IP:{ADDRESS} -keyout tls.key -out tls.crt"""
    subprocess.run(openssl.split(), check=True, capture_output=True)
    shutil.copy("tls.crt", "clients/use")
    Program(f"""ocf-grpc --listen {TCP} --socket node --clients clients --tls-cert tls.crt --tls-key tls.key
        --client-timeout {2 * LONG} --node-timeout {LONG} --request-timeout {LONG}""")
    connect(UNIX).close()
    connect(TCP, ca="tls.crt", cert="tls.crt", key="tls.key").close()


@contextmanager
def running(gateway: str, words: str) -> Iterator[subprocess.Popen[str]]:
    command = [sys.executable, "-W", "ignore::DeprecationWarning", "forking.py", gateway, *words.split()]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, start_new_session=True) as program:
        try:
            yield program
        finally:
            with suppress(ProcessLookupError):
                os.killpg(program.pid, signal.SIGKILL)


class Forks(TestCase):
    def assert_passes(self, words: str, gateway: str = UNIX, output: str = "") -> None:
        with self.subTest(words, gateway=gateway), running(gateway, words) as program:
            self.assertEqual((output, 0), (program.communicate(timeout=LONG)[0], program.returncode))

    def assert_frees(self, lock: str, words: str, gateway: str) -> None:
        with self.subTest(words, gateway=gateway), running(gateway, words) as program, connect() as client:
            self.assertEqual("held\n", program.stdout and program.stdout.readline())
            self.assertFalse(client.lock(lock, timeout=LONG).lost)

    def test_a_child_of_an_idle_client_reuses_no_number_of_a_connection(self) -> None:
        self.assert_passes("idle", TCP)

    def test_workers_use_new_and_inherited_clients_while_the_parent_leads(self) -> None:
        for start_method in "fork", "forkserver", "spawn":
            self.assert_passes(f"pool {start_method}")
        self.assert_passes("pool fork", TCP)

    def test_a_child_that_exits_leaves_its_parent_the_lock_job_and_watch(self) -> None:
        self.assert_passes("exits")
        self.assert_passes("exits", TCP)
        self.assert_passes("forked exits")

    def test_a_fork_may_come_while_another_thread_calls(self) -> None:
        self.assert_passes("busy")
        self.assert_passes("forked busy")

    def test_the_lock_of_a_killed_program_passes_on_despite_its_pool(self) -> None:
        self.assert_frees("killed", "killed", UNIX)
        self.assert_frees("killed", "killed", TCP)
        self.assert_frees("killed", "forked killed", UNIX)

    def test_a_relay_does_not_keep_the_lock_of_a_frozen_remote_client(self) -> None:
        self.assert_frees("frozen child", "forked frozen", TCP)

    def test_a_daemon_is_told_to_take_its_lock_again(self) -> None:
        self.assert_passes("daemon", output="True\n")

    def test_a_relay_outlasts_sigterm_and_is_replaced_when_killed(self) -> None:
        self.assert_passes("forked relay_ends")

    def test_a_child_that_cannot_start_a_relay_gets_the_remedy(self) -> None:
        self.assert_passes("forked no_interpreter")

    def test_a_relay_starts_from_a_wheel_that_is_not_installed(self) -> None:
        with patch.dict(os.environ, PYTHONPATH=str(next(Path().glob("*.whl")))):
            self.assert_passes("pool fork")

    def test_a_child_inherits_an_async_client(self) -> None:
        self.assert_passes("awaits")
