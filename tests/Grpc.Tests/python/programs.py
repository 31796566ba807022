"""A node with two gateways in the working directory. OCF_PROGRAMS names the folder of ocf and ocf-grpc."""

import atexit
import os
import signal
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from typing import TypeVar
from unittest import TestCase

from ocf_client import Client, UnavailableError

T = TypeVar("T")

ADDRESS = f"127.64.{os.getpid() // 250 % 250}.{os.getpid() % 250 + 1}"

# These tests have the lowest priority.
LONG = 300


class Program:
    def __init__(self, command: str) -> None:
        name, *arguments = command.split()
        self._command = [f"{os.environ['OCF_PROGRAMS']}/{name}", *arguments]
        self.process = subprocess.Popen(self._command)
        atexit.register(self._kill)

    @contextmanager
    def frozen(self) -> Iterator[None]:
        self.process.send_signal(signal.SIGSTOP)
        try:
            # One thread gets the signal, and stops the others only when it runs. Until then they answer requests.
            os.waitid(os.P_PID, self.process.pid, os.WSTOPPED)
            yield
        finally:
            self.process.send_signal(signal.SIGCONT)

    @contextmanager
    def killed(self) -> Iterator[None]:
        self._kill()
        try:
            yield
        finally:
            self.process = subprocess.Popen(self._command)

    def _kill(self) -> None:
        self.process.kill()
        self.process.wait()


def enter(test: TestCase, context: AbstractContextManager[T]) -> T:
    """`TestCase.enterContext` needs Python 3.11."""
    entered = context.__enter__()
    test.addCleanup(context.__exit__, None, None, None)
    return entered


def until(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + LONG
    while not condition():
        assert time.monotonic() < deadline, "the condition never held"
        time.sleep(0.05)


def connect(gateways: str = "unix:first", session_timeout: float = LONG, **files: str) -> Client:
    """Waits for programs that are starting."""
    deadline = time.monotonic() + LONG
    while True:
        try:
            return Client(gateways, session_timeout=session_timeout, request_timeout=LONG, **files)
        except UnavailableError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.2)


Path("cluster.yaml").write_text(f"""
name: python
key-file: key
nodes: {{only: {{address: {ADDRESS}}}}}
""")
Program("ocf node keygen key").process.wait()
node = Program("ocf node run --no-realtime --config cluster.yaml --node only --data data --socket node")
first, second = (
    Program(f"ocf-grpc --listen {name} --socket node --node-timeout {seconds} --request-timeout {LONG}")
    for name, seconds in [("first", LONG), ("second", 5)]
)
