"""A watch or subscription that outlasts its session."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from typing import Generic, TypeVar

from . import _errors as errors
from . import _fork
from ._gateways import RETRY_PAUSE_SECONDS, Gateways
from ._session import Session

T = TypeVar("T")

Opened = tuple[Iterator[T], Callable[[], object]]
"""The items of one call, and what cancels it."""


class Feed(Generic[T]):
    """An iterator for one thread, which waits for the next item. It resumes by itself on another gateway."""

    def __init__(self, gateways: Gateways, resume: Callable[[Session], Opened[T]]) -> None:
        """Use `State.watch` or `Topic.subscribe`."""
        self._gateways = gateways
        self._resume = resume
        self._is_closed = False
        self._process = _fork.process()
        self._items, self._cancel = gateways.wait(lambda session, _: resume(session), None)

    def close(self) -> None:
        """Ends the iteration, also from another thread."""
        self._is_closed = True
        self._cancel()

    def __iter__(self) -> Feed[T]:
        return self

    def __next__(self) -> T:
        if self._process != _fork.process():
            # The items may be in the hands of a thread that the child of a fork lacks. The child resumes by itself.
            self._process, self._items = _fork.process(), iter(())
        while not self._is_over():
            try:
                return next(self._items)
            except (StopIteration, errors.Disconnected, errors.UnavailableError):
                self._reopen()
        self._cancel()
        raise StopIteration

    def __enter__(self) -> Feed[T]:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _is_over(self) -> bool:
        return self._is_closed or self._gateways.is_closed

    def _reopen(self) -> None:
        if self._is_over():
            return
        time.sleep(RETRY_PAUSE_SECONDS)
        try:
            self._items, self._cancel = self._gateways.wait(lambda session, _: self._resume(session), None)
        except errors.OcfError:
            if not self._is_over():
                raise
