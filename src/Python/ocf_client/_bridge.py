"""Runs the blocking client for asyncio. Its pings stay on a thread, so a busy event loop loses no lock."""

from __future__ import annotations

import asyncio
import sys
import threading
from collections.abc import Callable, Coroutine, Generator
from concurrent.futures import Future, ThreadPoolExecutor, wait
from contextlib import AbstractAsyncContextManager, suppress
from typing import Any, TypeVar

from ._cancellation import Cancellation
from ._fork import PerProcess

T = TypeVar("T")
R = TypeVar("R", bound=AbstractAsyncContextManager[Any])

_MAX_REQUESTS = 64
"""As many as the gateway serves for one connection at a time."""

_CLEANUP_SECONDS = 10


class Pending(Coroutine[Any, Any, R]):
    """A hold, job or feed to come. Use it in `async with`, or await it and end it yourself."""

    def __init__(self, opening: Coroutine[Any, Any, R]) -> None:
        self._opening = opening

    async def __aenter__(self) -> R:
        self._opened = await self._opening
        await self._opened.__aenter__()
        return self._opened

    async def __aexit__(self, *error: Any) -> None:
        await self._opened.__aexit__(*error)

    def __await__(self) -> Generator[Any, None, R]:
        return self._opening.__await__()

    def send(self, value: Any) -> Any:
        return self._opening.send(value)

    def throw(self, *error: Any) -> Any:
        return self._opening.throw(*error)

    def close(self) -> None:
        self._opening.close()


class Bridge:
    """The threads of one client. In the loop's own executor, waiters for a lock would block its release."""

    def __init__(self) -> None:
        self._requests = PerProcess(lambda: ThreadPoolExecutor(_MAX_REQUESTS, "ocf-request"))
        self._cleanups: PerProcess[set[Future[Any]]] = PerProcess(set)

    async def request(self, call: Callable[[], T]) -> T:
        """A read or change. Once it is cancelled, it is neither sent nor repeated."""
        cancellation = Cancellation()
        try:
            return await asyncio.wrap_future(self._requests.get().submit(lambda: cancellation.run(call)))
        finally:
            cancellation.request()

    def acquire(self, take: Callable[[], T], undo: Callable[[T], object], wrap: Callable[[T], R]) -> Pending[R]:
        """A wait. Its result either reaches the task or is undone."""
        cancellation = Cancellation()

        def abandon(taking: Future[T]) -> None:
            cancellation.request()
            if taking.exception() is None:
                undo(taking.result())

        async def acquire() -> R:
            taking = start(lambda: cancellation.run(take))
            try:
                return wrap(await result_of(taking))
            except BaseException:
                self._clean_up(lambda: abandon(taking))
                raise

        return Pending(acquire())

    async def complete(self, end: Callable[[], object]) -> None:
        """A release, which goes on if the task is cancelled."""
        await result_of(self._clean_up(end))

    def join(self) -> None:
        """A connection that closes before an undelivered job is given back would cost the message an attempt."""
        wait(self._cleanups.get().copy(), _CLEANUP_SECONDS)

    def _clean_up(self, end: Callable[[], T]) -> Future[T]:
        cleanups, cleanup = self._cleanups.get(), start(end)
        cleanups.add(cleanup)
        cleanup.add_done_callback(cleanups.discard)
        return cleanup


def start(work: Callable[[], T]) -> Future[T]:
    """Runs it on a thread of its own, which does not delay the program's exit."""
    future: Future[T] = Future()

    def run() -> None:
        try:
            future.set_result(work())
        except Exception as error:
            future.set_exception(error)

    # An unfinished task is collected at the exit, when all clients are closed, and starting a thread would hang.
    if not sys.is_finalizing():
        threading.Thread(target=run, name="ocf-wait", daemon=True).start()
    return future


def when_done(future: Future[T], callback: Callable[[], object]) -> None:
    """Calls back on the running loop."""
    loop = asyncio.get_running_loop()

    def post(_: object) -> None:
        with suppress(RuntimeError):  # The loop is closed.
            loop.call_soon_threadsafe(callback)

    future.add_done_callback(post)


async def result_of(future: Future[T]) -> T:
    """Unlike `asyncio.wrap_future`, this leaves the future alone when the task is cancelled."""
    done = asyncio.Event()
    when_done(future, done.set)
    await done.wait()
    return future.result()
