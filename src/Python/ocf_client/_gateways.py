"""Chooses a gateway, and repeats on the next one what is safe to repeat."""

import os
import threading
import time
from collections import deque
from collections.abc import Callable, Sequence
from typing import TypeVar

import grpc
from google.protobuf.message import Message

from . import _errors as errors
from ._session import M, Session, now

T = TypeVar("T")

RETRY_PAUSE_SECONDS = 0.2
_CONNECT_SECONDS = 5


class Gateways:
    def __init__(
        self,
        addresses: Sequence[str],
        credentials: grpc.ChannelCredentials | None,
        session_timeout: float,
        request_timeout: float,
    ) -> None:
        self.request_timeout = request_timeout
        self.is_closed = False
        self._addresses = deque(addresses)
        self._credentials = credentials
        self._session_timeout = session_timeout
        self._process = os.getpid()
        self._connecting = threading.Lock()
        # This round is not repeated, so a slow gateway gets all the time if no other one waits for its turn.
        self._session = self._connect(request_timeout if len(addresses) == 1 else _CONNECT_SECONDS)

    @property
    def is_inherited(self) -> bool:
        """The child of a fork has the connection, but none of the threads that notice a loss."""
        return os.getpid() != self._process

    def close(self) -> None:
        self.is_closed = True
        self._session.end("the client is closed")

    def session(self, limit: float | None = None) -> Session:
        """The current session, or a new one if a gateway answers within the limit."""
        deadline = now() + min(self.request_timeout, self.request_timeout if limit is None else limit)
        if self.is_inherited:
            raise errors.RefusedError("this client belongs to the parent process; make a Client after the fork")
        while not (session := self._session).is_valid():
            if self.is_closed:
                raise errors.RefusedError("the client is closed")
            if not self._connecting.acquire(timeout=max(deadline - now(), RETRY_PAUSE_SECONDS)):
                raise errors.UnavailableError(session.why_ended)
            try:
                self._replace(session, deadline)
            finally:
                self._connecting.release()
        return session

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
            known = self._session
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

    def _replace(self, ended: Session, deadline: float) -> None:
        try:
            if self._session is ended:
                self._session = self._connect(_CONNECT_SECONDS)
        except errors.UnavailableError:
            if now() >= deadline:
                raise
            time.sleep(RETRY_PAUSE_SECONDS)
        if self.is_closed:
            self.close()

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
                session.start(needs_quorum=has_choice)
                return session
            session.end(f"{address}: the node has no quorum")
            failures.append(errors.UnavailableError(session.why_ended))
        if all(isinstance(failure, errors.RefusedError) for failure in failures):
            raise failures[0]
        hint = "no gateway is usable; check that ocf-grpc runs, and its log for a refused certificate"
        raise errors.UnavailableError("\n  ".join([hint, *map(str, failures)]))
