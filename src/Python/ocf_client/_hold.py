"""A lock, permit, lead or key, and the notice of its loss."""

from __future__ import annotations

import threading
from collections.abc import Callable
from concurrent.futures import Future
from types import TracebackType
from typing import NoReturn

from . import _errors as errors
from . import ocf_v1_pb2 as pb
from ._session import INHERITED, Session, Stream, log

OnLost = Callable[["Hold"], object]

_RELEASE_SECONDS = 10


class _Lost(threading.Event):
    """Checks the session before it answers, so that a process which wakes from a pause takes no further step."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session

    def is_set(self) -> bool:
        return super().is_set() or not self._session.is_valid()

    def wait(self, timeout: float | None = None) -> bool:
        return self._session.is_inherited or super().wait(timeout) or self.is_set()

    def __bool__(self) -> bool:
        """An Event is always true, which would make `if hold.lost` a trap."""
        return self.is_set()


class Hold:
    """What the client has until it releases or loses it. A `with` block releases it, and raises if it was lost."""

    token: int
    """The fencing token, greater than that of each earlier holder. Have storage refuse smaller ones."""

    lost: threading.Event
    """Set when the hold is lost or released. The work that it protects must stop then."""

    def __init__(self, name: str, stream: Stream[pb.Hold], on_lost: OnLost | None, is_exclusive: bool = True) -> None:
        """Use the methods of `Client`."""
        granted = next(stream)
        self.name = name
        self.token = granted.token
        self.lost = _Lost(stream.session)
        self._id = granted.id
        self._stream = stream
        self._on_lost = on_lost
        self._gate = threading.RLock()
        self._releasing = threading.RLock()
        self._is_released = False
        self._why_lost: str | None = None
        self._was_lost: Future[bool] = Future()
        stream.session.attach(stream.call, self._lose, is_exclusive)
        threading.Thread(target=self._listen, name=f"ocf-hold {name}", daemon=True).start()

    def check(self) -> None:
        """Raises `LostError` unless the client still has it."""
        if self._stream.session.is_inherited:
            raise errors.LostError(f"{self.name!r} is not held here: {INHERITED}")
        if self.lost.is_set():
            raise errors.LostError(f"{self.name!r} is not held any more: {self._why_lost or 'it was released'}")

    def release(self) -> None:
        """Gives it back, and waits up to 10 s until others can take it. Does nothing if it is lost or released."""
        if self._stream.session.is_inherited:
            return
        self._stream.session.is_valid()
        with self._releasing:
            with self._gate:
                if self._is_released or self._why_lost is not None:
                    return
                self._is_released = True
                self.lost.set()
            try:
                self._stream.session.call("Release", pb.ReleaseRequest(id=self._id), pb.Empty, _RELEASE_SECONDS)
            except (errors.LostError, errors.Disconnected) as error:
                self._why_lost = str(error)
            except errors.OcfError as error:
                log.info("the release of %r goes on in the background: %s", self.name, error)
            finally:
                self._stream.cancel()

    def __enter__(self) -> Hold:
        self.check()
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, traceback: TracebackType | None
    ) -> None:
        self.release()
        session = self._stream.session
        # A program that became a daemon inside the block has worked without the lock. Any other child just leaves.
        is_lost = not session.is_of_living_parent if session.is_inherited else self._why_lost is not None
        if error is None and is_lost:
            self.check()

    def __reduce__(self) -> NoReturn:
        raise TypeError("a hold cannot be sent to another process; send its token")

    def __repr__(self) -> str:
        return f"<Hold {self.name!r} token={self.token}{' ended' if self.lost else ''}>"

    def _lose(self, why: str) -> None:
        with self._gate:
            if not self._is_released and self._why_lost is None:
                self._why_lost = why
                self.lost.set()

    def _listen(self) -> None:
        try:
            for _ in self._stream:
                pass
        except errors.OcfError as error:
            self._lose(str(error))
        finally:
            self._lose("the gateway has ended the call")
            # The stream ends before the answer to a release comes. A session without quorum ends with its last hold,
            # which would cut that answer off and report the release as a loss.
            with self._releasing:
                self._stream.session.detach(self._stream.call)
            self._was_lost.set_result(not self._is_released)
        if not self._is_released:
            log.warning("%r is lost: %s", self.name, self._why_lost)
            if self._on_lost is not None:
                self._on_lost(self)
