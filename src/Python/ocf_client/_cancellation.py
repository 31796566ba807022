"""Ends the blocking wait that a thread makes for a task of asyncio."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import TypeVar

T = TypeVar("T")


class _Current(threading.local):
    cancellation: Cancellation | None = None


_current = _Current()


class Cancelled(Exception):
    """Ends the thread of a cancelled wait. No application sees it."""


class Cancellation:
    def __init__(self) -> None:
        self._gate = threading.Lock()
        self._is_requested = False
        self._interrupt: Callable[[], object] | None = None

    def run(self, wait: Callable[[], T]) -> T:
        _current.cancellation = self
        return wait()

    def request(self) -> None:
        with self._gate:
            self._is_requested = True
            interrupt = self._interrupt
        if interrupt is not None:
            interrupt()

    @staticmethod
    def check() -> None:
        if (current := _current.cancellation) and current._is_requested:
            raise Cancelled

    @staticmethod
    @contextmanager
    def interrupting(interrupt: Callable[[], object]) -> Iterator[None]:
        """If `interrupt` is called, the block raises, even if it has just got what it waited for."""
        current = _current.cancellation or Cancellation()
        current._arm(interrupt)
        try:
            yield
        finally:
            current._arm(None)

    def _arm(self, interrupt: Callable[[], object] | None) -> None:
        with self._gate:
            self._interrupt = interrupt
            if self._is_requested:
                raise Cancelled
