"""The holds, feeds and jobs of `AsyncClient`. Each belongs to the event loop that got it."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from concurrent.futures import Future
from types import TracebackType
from typing import Generic, Literal, TypeVar

from ._bridge import Bridge, start, when_done
from ._cancellation import Cancellation
from ._feed import Feed
from ._hold import Hold
from ._queue import Job

T = TypeVar("T")

OnLost = Callable[["AsyncHold"], object]


class _Lost(asyncio.Event):
    """Asks the hold, so that it is right before the loop has run, as after a pause of the process."""

    def __init__(self, hold: Hold) -> None:
        super().__init__()
        self._hold = hold

    def is_set(self) -> bool:
        return super().is_set() or self._hold.lost.is_set()

    async def wait(self) -> Literal[True]:
        return self.is_set() or await super().wait()

    def __bool__(self) -> bool:
        return self.is_set()


class AsyncHold:
    """A `Hold` for asyncio. An `async with` block releases it, and raises if it was lost."""

    token: int
    """The fencing token, greater than that of each earlier holder. Have storage refuse smaller ones."""

    lost: asyncio.Event
    """Set when the hold is lost or released. The work that it protects must stop then."""

    def __init__(self, hold: Hold, bridge: Bridge, on_lost: OnLost | None) -> None:
        """Use the methods of `AsyncClient`."""
        self.name = hold.name
        self.token = hold.token
        self.lost = _Lost(hold)
        self._hold = hold
        self._bridge = bridge
        self._on_lost = on_lost
        when_done(hold._was_lost, self._on_end)

    def check(self) -> None:
        """Raises `LostError` unless the client still has it."""
        self._hold.check()

    async def release(self) -> None:
        """As `Hold.release`. It goes on if the task is cancelled."""
        self.lost.set()
        await self._bridge.complete(self._hold.release)

    async def __aenter__(self) -> AsyncHold:
        self.check()
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, traceback: TracebackType | None
    ) -> None:
        await self.release()
        self._hold.__exit__(kind, error, traceback)

    def __repr__(self) -> str:
        return repr(self._hold).replace("Hold", "AsyncHold", 1)

    def _on_end(self) -> None:
        self.lost.set()
        if self._hold._was_lost.result() and self._on_lost is not None:
            if asyncio.iscoroutine(outcome := self._on_lost(self)):
                self._notice = asyncio.ensure_future(outcome)


class AsyncFeed(Generic[T]):
    """A `Feed` for `async for`. A cancelled wait skips no item."""

    def __init__(self, feed: Feed[T]) -> None:
        """Use `AsyncState.watch` or `AsyncTopic.subscribe`."""
        self._feed = feed
        self._cancellation = Cancellation()
        self._is_closed = False
        self._reading: Future[T | None] | None = None
        self._changed = asyncio.Event()

    async def close(self) -> None:
        """Ends the iteration, also from another task."""
        self._is_closed = True
        self._feed.close()
        self._cancellation.request()
        self._changed.set()

    def __aiter__(self) -> AsyncFeed[T]:
        return self

    async def __anext__(self) -> T:
        while not self._is_closed:
            if self._reading is None:
                self._changed.clear()
                self._reading = start(lambda: self._cancellation.run(self._read))
                when_done(self._reading, self._changed.set)
            await self._changed.wait()
            # Another task may have taken the item, and begun the next read.
            if self._reading is not None and self._changed.is_set() and not self._is_closed:
                read, self._reading = self._reading, None
                if (item := read.result()) is None:
                    break
                return item
        raise StopAsyncIteration

    async def __aenter__(self) -> AsyncFeed[T]:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()

    def _read(self) -> T | None:
        return next(self._feed, None)


class AsyncJob:
    """A `Job` for asyncio. An `async with` block finishes it, or gives it back if the block raises or is cancelled."""

    def __init__(self, job: Job, bridge: Bridge) -> None:
        """Use `AsyncQueue.take`."""
        self.number = job.number
        self.text = job.text
        self.attempt = job.attempt
        self.token = job.token
        self._job = job
        self._bridge = bridge

    async def finish(self) -> None:
        """As `Job.finish`. It goes on if the task is cancelled."""
        await self._bridge.complete(self._job.finish)

    async def release(self) -> None:
        """As `Job.release`. It goes on if the task is cancelled."""
        await self._bridge.complete(self._job.release)

    async def __aenter__(self) -> AsyncJob:
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, traceback: TracebackType | None
    ) -> None:
        await self._bridge.complete(lambda: self._job.__exit__(kind, error, traceback))
