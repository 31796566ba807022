"""One connection to one gateway, which ends when the gateway or its node stops answering."""

import logging
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Generic, TypeVar

import grpc
from google.protobuf.message import Message

from . import _errors as errors
from . import ocf_v1_pb2 as pb

M = TypeVar("M", bound=Message)

log = logging.getLogger("ocf_client")

_SERVICE = "/ocf.v1.Coordination/"
_PINGS_PER_TIMEOUT = 6
_ERRORS = {
    grpc.StatusCode.INVALID_ARGUMENT: errors.RefusedError,
    grpc.StatusCode.RESOURCE_EXHAUSTED: errors.RefusedError,
    grpc.StatusCode.PERMISSION_DENIED: errors.ForbiddenError,
    grpc.StatusCode.NOT_FOUND: errors.NotFoundError,
    grpc.StatusCode.ALREADY_EXISTS: errors.ConflictError,
    grpc.StatusCode.FAILED_PRECONDITION: errors.ConflictError,
    grpc.StatusCode.ABORTED: errors.LostError,
    grpc.StatusCode.OUT_OF_RANGE: errors.CompactedError,
    grpc.StatusCode.DEADLINE_EXCEEDED: errors.OutcomeUnknownError,
}


def now() -> float:
    """On Linux the monotonic clock stands still while the machine is suspended, and the cluster's does not."""
    return time.clock_gettime(time.CLOCK_BOOTTIME) if hasattr(time, "CLOCK_BOOTTIME") else time.monotonic()


class Session:
    """Valid until `timeout` after the last answered ping was *sent*, so that a delayed answer prolongs nothing."""

    def __init__(
        self, address: str, credentials: grpc.ChannelCredentials | None, timeout: float, connect_timeout: float
    ) -> None:
        self.address = address
        self.why_ended = ""
        self._timeout = timeout
        self._gate = threading.RLock()
        self._ended = threading.Event()
        self._holds: set[Callable[[str], None]] = set()
        # Channels share their connection by default, and the end of this one would not reach the gateway.
        options: list[tuple[str, int | str]] = [("grpc.use_local_subchannel_pool", 1)]
        if credentials is None:
            # Newer releases of grpcio send the socket's path as the authority, which the gateway's server refuses.
            self._channel = grpc.insecure_channel(address, [*options, ("grpc.default_authority", "localhost")])
        else:
            self._channel = grpc.secure_channel(address, credentials, options)
        try:
            self.has_quorum = self._ping(max(timeout, connect_timeout))
        except BaseException:
            self._channel.close()
            raise
        self._valid_until = now() + timeout

    def start(self, needs_quorum: bool) -> None:
        threading.Thread(target=self._keep_alive, args=[needs_quorum], name="ocf-session", daemon=True).start()

    def is_valid(self) -> bool:
        """Reads the clock, because after a pause of the process the caller may run before the session's thread."""
        if now() >= self._valid_until:
            self.end(self._why_silent())
        return not self._ended.is_set()

    def attach(self, on_end: Callable[[str], None]) -> None:
        self.is_valid()
        with self._gate:
            if self._ended.is_set():
                raise errors.Disconnected(self.why_ended)
            self._holds.add(on_end)

    def detach(self, on_end: Callable[[str], None]) -> None:
        with self._gate:
            self._holds.discard(on_end)

    def end(self, why: str) -> None:
        """Notifies the holders first, since closing the connection passes their holds on."""
        with self._gate:
            if self._ended.is_set():
                return
            self.why_ended = why
            for on_end in list(self._holds):
                on_end(why)
            self._ended.set()
        log.info("the session has ended: %s", why)
        self._channel.close()

    def call(self, method: str, request: Message, response: type[M], timeout: float) -> M:
        with self.translating():
            send = self._channel.unary_unary(_SERVICE + method, response_deserializer=response.FromString)
            return send(request.SerializeToString(), timeout)

    def stream(self, method: str, request: Message, response: type[M], timeout: float | None = None) -> "Stream[M]":
        with self.translating():
            send = self._channel.unary_stream(_SERVICE + method, response_deserializer=response.FromString)
            call = send(request.SerializeToString(), timeout)
        return Stream(self, call, call.cancel)

    @contextmanager
    def translating(self) -> Iterator[None]:
        try:
            yield
        except grpc.RpcError as error:
            raise self._translate(error) from None
        except ValueError:
            # This is how grpcio reports a channel that another thread has closed.
            if not self._ended.is_set():
                raise
            raise errors.Disconnected(self.why_ended) from None

    def _translate(self, error: grpc.RpcError) -> errors.OcfError:
        why = f"{self.address}: {error.details()}"
        if error.code() in _ERRORS:
            return _ERRORS[error.code()](why)
        if error.code() == grpc.StatusCode.UNIMPLEMENTED:
            return errors.RefusedError(f"{self.address}: the gateway is older than this package; upgrade ocf-grpc")
        if any(key == "ocf-unchanged" for key, _ in error.trailing_metadata() or ()):
            return errors.UnavailableError(why)
        if error.code() == grpc.StatusCode.UNAVAILABLE:
            self.end(why)
        return errors.Disconnected(self.why_ended or why)

    def _ping(self, timeout: float) -> bool:
        return self.call("Ping", pb.PingRequest(), pb.PingResponse, timeout).has_quorum

    def _why_silent(self) -> str:
        return f"{self.address}: no answer for {self._timeout:g} s; the gateway, its node or this process hangs"

    def _keep_alive(self, needs_quorum: bool) -> None:
        quorate_at = now()
        while not self._ended.wait(self._timeout / _PINGS_PER_TIMEOUT) and self.is_valid():
            sent = now()
            try:
                if self._ping(self._valid_until - sent):
                    quorate_at = sent
            except errors.OcfError as error:
                self.end(self._why_silent() if type(error) is errors.OutcomeUnknownError else str(error))
            if self.is_valid():
                self._valid_until = sent + self._timeout
            # Whether a hold outlasts the quorum is for the cluster to say.
            if needs_quorum and sent - quorate_at >= self._timeout and not self._holds:
                self.end(f"{self.address}: the node has no quorum")


class Stream(Generic[M]):
    """The responses of one call."""

    def __init__(self, session: Session, responses: Iterator[M], cancel: Callable[[], object]) -> None:
        self.session = session
        self.cancel = cancel
        self._responses = responses

    def __iter__(self) -> "Stream[M]":
        return self

    def __next__(self) -> M:
        try:
            with self.session.translating():
                return next(self._responses)
        except BaseException:
            # After Ctrl-C the request would stay queued, and take a lock of which nobody knows.
            self.cancel()
            raise
