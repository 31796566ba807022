"""One connection to one gateway, which ends when the gateway or its node stops answering."""

from __future__ import annotations

import logging
import os
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from typing import Generic, TypeVar
from weakref import WeakSet

from google.protobuf.message import Message

from . import _errors as errors
from . import _fork
from . import ocf_v1_pb2 as pb
from ._cancellation import Cancellation
from ._channel import Call, CallFailed, Channel, Credentials, GrpcChannel
from ._relay import RelayedChannel

M = TypeVar("M", bound=Message)

log = logging.getLogger("ocf_client")

INHERITED = "it belongs to the parent process; take it after the fork"

_PINGS_PER_TIMEOUT = 6
_ERRORS = {
    "INVALID_ARGUMENT": errors.RefusedError,
    "RESOURCE_EXHAUSTED": errors.RefusedError,
    "PERMISSION_DENIED": errors.ForbiddenError,
    "NOT_FOUND": errors.NotFoundError,
    "ALREADY_EXISTS": errors.ConflictError,
    "FAILED_PRECONDITION": errors.ConflictError,
    "ABORTED": errors.LostError,
    "OUT_OF_RANGE": errors.CompactedError,
    "DEADLINE_EXCEEDED": errors.OutcomeUnknownError,
}


def now() -> float:
    """On Linux the monotonic clock stands still while the machine is suspended, and the cluster's does not."""
    return time.clock_gettime(time.CLOCK_BOOTTIME) if hasattr(time, "CLOCK_BOOTTIME") else time.monotonic()


class Session:
    """Valid until `timeout` after the last answered ping was *sent*, so that a delayed answer prolongs nothing."""

    def __init__(self, address: str, credentials: Credentials, timeout: float, connect_timeout: float) -> None:
        self.address = address
        self.why_ended = ""
        self.is_left = False
        """New calls go to another gateway, and the session lasts only for its locks."""
        self._timeout = timeout
        self._process = _fork.process()
        self._gate = threading.RLock()
        self._ended = threading.Event()
        self._holds: dict[Call, Callable[[str], None]] = {}
        self._movable: WeakSet[Call] = WeakSet()
        self._channel = _open_channel(address, credentials, timeout)
        try:
            self.has_quorum = self._ping(max(timeout, connect_timeout))
        except BaseException:
            self._channel.close()
            raise
        self._valid_until = now() + timeout

    @property
    def is_inherited(self) -> bool:
        """The child of a fork must touch neither the channel nor a lock, which a thread of the parent may have held."""
        return self._process != _fork.process()

    @property
    def is_of_living_parent(self) -> bool:
        return self._process[0] == os.getppid()

    def start(self, has_quorum_elsewhere: Callable[[], bool] | None) -> None:
        """The argument is None if there is no other gateway."""
        threading.Thread(target=self._keep_alive, args=[has_quorum_elsewhere], name="ocf-session", daemon=True).start()

    def is_valid(self) -> bool:
        """Reads the clock, because after a pause of the process the caller may run before the session's thread."""
        if self.is_inherited:
            return False
        if now() >= self._valid_until:
            self.end(self._why_silent())
        return not self._ended.is_set()

    def attach(self, call: Call, on_end: Callable[[str], None], is_exclusive: bool) -> None:
        self.is_valid()
        with self._gate:
            if self._ended.is_set() or self.is_left:
                raise errors.Disconnected(self.why_ended)
            self._holds[call] = on_end
            if is_exclusive:
                self._movable.discard(call)

    def detach(self, call: Call) -> None:
        with self._gate:
            self._holds.pop(call, None)

    def end(self, why: str) -> None:
        """Notifies the holders first, since closing the connection passes their holds on."""
        with self._gate:
            if self._ended.is_set():
                return
            self.why_ended = why
            for on_end in list(self._holds.values()):
                on_end(why)
            self._ended.set()
        log.info("the session has ended: %s", why)
        self._channel.close()

    def call(self, method: str, request: Message, response: type[M], timeout: float) -> M:
        with self.translating():
            return response.FromString(self._channel.call(method, request.SerializeToString(), timeout))

    def stream(self, method: str, request: Message, response: type[M], timeout: float | None = None) -> Stream[M]:
        with self.translating():
            call = self._channel.stream(method, request.SerializeToString(), timeout)
        with self._gate:
            self._movable.add(call)
        if self.is_left:
            call.cancel()
        return Stream(self, call, response)

    @contextmanager
    def translating(self) -> Iterator[None]:
        if self.is_inherited:
            raise errors.Disconnected(INHERITED)
        try:
            yield
        except CallFailed as error:
            raise self._translate(error) from None

    def _translate(self, error: CallFailed) -> errors.OcfError:
        why = f"{self.address}: {error.details}"
        if error.status in _ERRORS:
            return _ERRORS[error.status](why)
        if error.status == "UNIMPLEMENTED":
            return errors.RefusedError(f"{self.address}: the gateway is older than this package; upgrade ocf-grpc")
        if error.is_unchanged:
            return errors.UnavailableError(why)
        if error.status == "UNAVAILABLE":
            self.end(why)
        return errors.Disconnected(self.why_ended or why)

    def _ping(self, timeout: float) -> bool:
        return self.call("Ping", pb.PingRequest(), pb.PingResponse, timeout).has_quorum

    def _why_silent(self) -> str:
        return f"{self.address}: no answer for {self._timeout:g} s; the gateway, its node or this process hangs"

    def _keep_alive(self, has_quorum_elsewhere: Callable[[], bool] | None) -> None:
        quorate_at = now()
        probe: threading.Thread | None = None
        while not self._ended.wait(self._timeout / _PINGS_PER_TIMEOUT) and self.is_valid():
            sent = now()
            try:
                if self._ping(self._valid_until - sent):
                    quorate_at = sent
            except errors.OcfError as error:
                self.end(self._why_silent() if type(error) is errors.OutcomeUnknownError else str(error))
            if self.is_valid():
                self._valid_until = sent + self._timeout
            if has_quorum_elsewhere is None or (sent - quorate_at < self._timeout and not self.is_left):
                continue
            if not self._holds:
                self.end(f"{self.address}: the node has no quorum")
            elif not self.is_left and not (probe and probe.is_alive()):
                # A silent gateway takes seconds to probe, and the pings must go on.
                probe = threading.Thread(target=self._leave, args=[has_quorum_elsewhere], name="ocf-probe", daemon=True)
                probe.start()

    def _leave(self, has_quorum_elsewhere: Callable[[], bool]) -> None:
        """A majority without this node has removed its keys. While there is no majority, they may yet survive.

        Locks, permits and leads stay, because the cluster passes them on only after fencing or the end of a lease.
        """
        with suppress(errors.OcfError):
            if not has_quorum_elsewhere() or self._ping(self._timeout):
                return
            with self._gate:
                self.why_ended = self.why_ended or f"{self.address}: the node has no quorum"
                self.is_left = True
                calls = list(self._movable)
            for call in calls:
                call.cancel()


class Stream(Generic[M]):
    """The responses of one call."""

    def __init__(self, session: Session, call: Call, response: type[M]) -> None:
        self.session = session
        self.call = call
        self._response = response

    def cancel(self) -> None:
        if not self.session.is_inherited:
            self.call.cancel()

    def read(self, abandon: Callable[[], object]) -> M:
        """The next response. `abandon` must end the call; it runs if the wait is cancelled or interrupted."""
        try:
            with Cancellation.interrupting(abandon), self.session.translating():
                response = self.call.read()
        except errors.OcfError:
            self.cancel()
            raise
        except BaseException:
            # After Ctrl-C the request would stay queued, and take a lock of which nobody knows.
            abandon()
            raise
        if response is None:
            raise StopIteration
        return self._response.FromString(response)

    def __iter__(self) -> Stream[M]:
        return self

    def __next__(self) -> M:
        return self.read(self.cancel)


def _open_channel(address: str, credentials: Credentials, session_timeout: float) -> Channel:
    if not GrpcChannel.is_safe():
        return RelayedChannel(address, credentials, session_timeout)
    _fork.close_in_children(address)
    return GrpcChannel(address, credentials)
