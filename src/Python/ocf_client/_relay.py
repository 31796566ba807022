"""Channels through a relay process, for a process in which grpcio is not safe."""

from __future__ import annotations

import itertools
import os
import queue
import signal
import socket
import sys
import threading
from contextlib import suppress
from weakref import WeakSet

from . import _errors as errors
from . import _fork
from ._channel import Call, CallFailed, Credentials
from ._relay_server import receive, send

_START_SECONDS = 60

# The relay forks, so that `os.wait` in the client does not wait for it, and keeps none of the client's files open.
_PROGRAM = f"""# ocf-client relay
import os, sys
os.setsid()
os.chdir("/")
os.fork() and os._exit(0)
os.closerange(3, max(map(int, os.listdir("/proc/self/fd" if os.path.exists("/proc/self") else "/dev/fd"))) + 1)
sys.path[:] = sys.argv[1:]
from {receive.__module__} import main
main()
"""

# A daemon changes its directory later.
_MODULE_PATH = [os.path.abspath(folder) for folder in sys.path if folder] + [os.path.abspath(f"{__file__}/../..")]

_numbers = itertools.count()
_links: WeakSet[socket.socket] = WeakSet()


class RelayedChannel:
    def __init__(self, address: str, credentials: Credentials, session_timeout: float) -> None:
        self._relay = _launcher.get().running_relay()
        self._number = next(_numbers)
        if address.startswith("unix:") and not address.startswith("unix:/"):
            address = "unix:" + os.path.abspath(address.removeprefix("unix:"))
        self._relay.post("open", self._number, address, credentials, float(session_timeout))

    def call(self, method: str, request: bytes, timeout: float) -> bytes:
        call = _RelayedCall(self._relay, self._number)
        return call.ask("call", self._number, method, request, float(timeout), timeout=max(timeout, 0)) or b""

    def stream(self, method: str, request: bytes, timeout: float | None) -> Call:
        call = _RelayedStream(self._relay, self._number)
        self._relay.post("stream", call.number, self._number, method, request, timeout and float(timeout))
        return call

    def close(self) -> None:
        self._relay.post("close", self._number)
        for call in self._relay.waiting.copy().values():
            if call.channel == self._number:
                call.answers.put(CallFailed("CANCELLED", "the connection is closed"))


class _RelayedCall:
    def __init__(self, relay: _Relay, channel: int) -> None:
        self.number = next(_numbers)
        self.channel = channel
        self.answers: queue.SimpleQueue[bytes | CallFailed | None] = queue.SimpleQueue()
        self._relay = relay

    def ask(self, request: str, *arguments: object, timeout: float | None = None) -> bytes | None:
        self._relay.waiting[self.number] = self
        try:
            self._relay.post(request, self.number, *arguments)
            answer = _relay_ended() if self._relay.has_ended else self.answers.get(timeout=timeout)
        except queue.Empty:
            answer = CallFailed("DEADLINE_EXCEEDED", "Deadline Exceeded")
        finally:
            del self._relay.waiting[self.number]
        if isinstance(answer, CallFailed):
            raise answer
        return answer


class _RelayedStream(_RelayedCall):
    _is_cancelled = False

    def read(self) -> bytes | None:
        if self._is_cancelled:
            raise CallFailed("CANCELLED", "the call is cancelled")
        return self.ask("read")

    def cancel(self) -> None:
        self._is_cancelled = True
        self.answers.put(CallFailed("CANCELLED", "the call is cancelled"))
        self._relay.post("cancel", self.number)

    def __del__(self) -> None:
        self._relay.post("cancel", self.number)


class _Relay:
    def __init__(self) -> None:
        self.has_ended = False
        self.waiting: dict[int, _RelayedCall] = {}
        self._requests: queue.SimpleQueue[tuple[object, ...]] = queue.SimpleQueue()
        self._link = _start()
        for work in self._send, self._receive:
            threading.Thread(target=work, name="ocf-relay", daemon=True).start()

    def post(self, *request: object) -> None:
        """A thread sends it, so that no signal handler or finalizer can cut a request in two."""
        self._requests.put(request)

    def _send(self) -> None:
        with self._link:
            while request := self._requests.get():
                with suppress(OSError):  # The receiver notices that too.
                    send(self._link, request)

    def _receive(self) -> None:
        with suppress(OSError):
            while True:
                number, response, failure = receive(self._link)
                with suppress(KeyError):  # The caller has stopped waiting.
                    self.waiting[number].answers.put(CallFailed(*failure) if failure else response)
        self.has_ended = True
        self._requests.put(())
        for call in self.waiting.copy().values():
            call.answers.put(_relay_ended())


class _Launcher:
    """The clients of a process share one relay."""

    def __init__(self) -> None:
        self._gate = threading.Lock()
        self._relay: _Relay | None = None

    def running_relay(self) -> _Relay:
        with self._gate:
            if self._relay is None or self._relay.has_ended:
                self._relay = _Relay()
            return self._relay


def _relay_ended() -> CallFailed:
    return CallFailed("UNAVAILABLE", "the relay process has ended")


def _start() -> socket.socket:
    ours, theirs = socket.socketpair()
    _links.update([ours, theirs])
    try:
        with theirs:
            _spawn(theirs)
        ours.settimeout(_START_SECONDS)
        receive(ours)
        ours.settimeout(None)
        return ours
    except OSError as error:
        ours.close()
        raise errors.RefusedError(
            f"grpcio does not work across a fork, and the relay process that runs it instead did not start ({error}); "
            "make the first Client after the fork, or use the start method 'spawn'"
        ) from None


def _spawn(link: socket.socket) -> None:
    """`subprocess` may fork, which would run the fork handlers of the inherited grpcio."""
    python = sys.executable or ""
    if "python" not in os.path.basename(python) or hasattr(sys, "frozen"):
        # A program that embeds Python names itself there, and must not be started again.
        python = f"{sys.exec_prefix}/bin/python{sys.version_info.major}.{sys.version_info.minor}"
    starter = os.posix_spawn(
        python,
        [python, "-c", _PROGRAM, *_MODULE_PATH],
        {**os.environ, "GRPC_ENABLE_FORK_SUPPORT": "0"},
        file_actions=[(os.POSIX_SPAWN_DUP2, link.fileno(), 0), (os.POSIX_SPAWN_OPEN, 1, os.devnull, os.O_WRONLY, 0)],
        # systemd signals all processes of a service, and the client needs its locks until it has stopped its work.
        setsigmask=[signal.SIGHUP, signal.SIGINT, signal.SIGQUIT, signal.SIGTERM, signal.SIGUSR1, signal.SIGUSR2],
    )
    with suppress(ChildProcessError):  # A handler of SIGCHLD was faster.
        os.waitpid(starter, 0)


def _close_links() -> None:
    """A copy in a child would keep the relay, and so the locks, of a dead parent."""
    for link in _links:
        with suppress(OSError):
            link.close()


_launcher = _fork.PerProcess(_Launcher)
_fork.on_fork(_close_links)
