"""Chooses a gateway, and repeats on the next one what is safe to repeat."""

from __future__ import annotations

import threading
import time
from collections import deque
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import NoReturn, TypeVar

from google.protobuf.message import Message

from . import _errors as errors
from ._cancellation import Cancellation
from ._channel import Credentials
from ._fork import PerProcess
from ._session import M, Session, now

T = TypeVar("T")

RETRY_PAUSE_SECONDS = 0.2
_CONNECT_SECONDS = 5


class _Connection:
    """What one process has of a client."""

    def __init__(self) -> None:
        self.session: Session | None = None
        self.connecting = threading.Lock()

    def usable_session(self) -> Session | None:
        session = self.session
        return session if session and session.is_valid() and not session.is_left else None


class Gateways:
    def __init__(
        self,
        addresses: Sequence[str],
        credentials: Credentials,
        session_timeout: float,
        request_timeout: float,
    ) -> None:
        self.request_timeout = request_timeout
        self.is_closed = False
        self._addresses = deque(addresses)
        self._credentials = credentials
        self._session_timeout = session_timeout
        self._connection = PerProcess(_Connection)

    def __reduce__(self) -> NoReturn:
        raise TypeError("a client cannot be sent to another process; make one there, as in the pool's initializer")

    def connect(self) -> None:
        """This round is not repeated, so a slow gateway gets all the time if no other one waits for its turn."""
        with self._connection.get().connecting:
            self._renew(self.request_timeout if len(self._addresses) == 1 else _CONNECT_SECONDS)

    def close(self) -> None:
        self.is_closed = True
        if session := self._connection.get().session:
            session.end("the client is closed")

    def session(self, limit: float | None = None) -> Session:
        """The current session, or a new one if a gateway answers within the limit."""
        deadline = now() + min(self.request_timeout, self.request_timeout if limit is None else limit)
        connection = self._connection.get()
        while True:
            Cancellation.check()
            if session := connection.usable_session():
                return session
            if self.is_closed:
                raise errors.RefusedError("the client is closed")
            # The first connection of a process is no outage, so even a call that only tries waits for it.
            ended = connection.session
            least = RETRY_PAUSE_SECONDS if ended else _CONNECT_SECONDS
            if not connection.connecting.acquire(timeout=max(deadline - now(), least)):
                raise errors.UnavailableError(ended.why_ended if ended else "no gateway has answered yet")
            try:
                self._renew(_CONNECT_SECONDS)
            except errors.UnavailableError:
                if now() >= deadline:
                    raise
                time.sleep(RETRY_PAUSE_SECONDS)
            finally:
                connection.connecting.release()

    def change(self, method: str, request: Message, response: type[M]) -> M:
        """Never repeated: another gateway would not recognise it."""
        session = self.session()
        try:
            return session.call(method, request, response, self.request_timeout)
        except errors.OutcomeUnknownError as error:
            raise errors.OutcomeUnknownError(f"{error}; the change may have been made") from None

    def read(self, attempt: Callable[[Session, float], T]) -> T:
        """Repeats an attempt, which is given the seconds that are left."""
        deadline = now() + self.request_timeout
        while True:
            session = self.session(deadline - now())
            try:
                return attempt(session, deadline - now())
            except (errors.OutcomeUnknownError, errors.UnavailableError) as error:
                if now() + RETRY_PAUSE_SECONDS >= deadline:
                    raise errors.UnavailableError(str(error)) from None
            time.sleep(RETRY_PAUSE_SECONDS)

    def wait(self, attempt: Callable[[Session, float | None], T], timeout: float | None) -> T:
        """The same for a request that waits for other clients. What a failed one has got ends with its call."""
        deadline = None if timeout is None else now() + timeout
        while True:
            known = self._connection.get().session
            session = self.session(timeout)
            if deadline is not None and timeout and session is not known:
                timeout = max(deadline - now(), min(timeout, RETRY_PAUSE_SECONDS))
            try:
                return attempt(session, timeout)
            except errors.ConflictError as error:
                if deadline is None:
                    raise
                raise errors.WaitTimeoutError(str(error)) from None
            except (errors.Disconnected, errors.UnavailableError) as error:
                time.sleep(RETRY_PAUSE_SECONDS)
                if deadline is not None and (timeout := deadline - now()) < RETRY_PAUSE_SECONDS:
                    raise errors.UnavailableError(str(error)) from None

    def _renew(self, timeout: float) -> None:
        connection = self._connection.get()
        if not connection.usable_session():
            connection.session = self._connect(timeout)
        if self.is_closed:
            self.close()

    def _has_quorum_beside(self, own: str) -> bool:
        for address in [each for each in self._addresses.copy() if each != own]:
            with suppress(errors.OcfError):
                probe = Session(address, self._credentials, self._session_timeout, _CONNECT_SECONDS)
                probe.end(f"{address}: it was only asked for its quorum")
                if probe.has_quorum:
                    return True
        return False

    def _connect(self, timeout: float) -> Session:
        """Tries each gateway once, the last used one last. One without quorum will do only if there is no other."""
        has_choice = len(self._addresses) > 1
        failures: list[errors.OcfError] = []
        for address in list(self._addresses):
            self._addresses.rotate(-1)
            try:
                session = Session(address, self._credentials, self._session_timeout, timeout)
            except errors.OcfError as error:
                failures.append(error)
                continue
            if session.has_quorum or not has_choice:
                session.start((lambda: self._has_quorum_beside(address)) if has_choice else None)
                return session
            session.end(f"{address}: the node has no quorum")
            failures.append(errors.UnavailableError(session.why_ended))
        if all(isinstance(failure, errors.RefusedError) for failure in failures):
            raise failures[0]
        hint = "no gateway is usable; check that ocf-grpc runs, and its log for a refused certificate"
        raise errors.UnavailableError("\n  ".join([hint, *map(str, failures)]))
