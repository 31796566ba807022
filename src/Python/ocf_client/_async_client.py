"""The entry to a cluster for asyncio. Each method has the contract of its blocking namesake."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import TypeVar

from ._async_handles import AsyncFeed, AsyncHold, AsyncJob, OnLost
from ._bridge import Bridge, Pending, result_of, start
from ._client import Client, File
from ._feed import Feed
from ._hold import Hold
from ._queue import Job, Queue
from ._state import State
from ._topic import Topic
from ._values import Entry, Event, Priority, QueueMessage, QueueOrder, Update, Value

T = TypeVar("T")


class _LazyClient(Client):
    def _connect(self) -> None:
        """A constructor must not block the event loop."""


class AsyncClient:
    """A `Client` for asyncio. A cancelled wait leaves nothing behind, and `on_lost` is called on the event loop."""

    def __init__(
        self,
        gateways: str | Sequence[str],
        *,
        ca: File | None = None,
        cert: File | None = None,
        key: File | None = None,
        session_timeout: float = 3,
        request_timeout: float = 35,
    ) -> None:
        """Takes the arguments of `Client`. It connects in `async with`, or else at its first call."""
        self._client = _LazyClient(
            gateways, ca=ca, cert=cert, key=key, session_timeout=session_timeout, request_timeout=request_timeout
        )
        self._bridge = Bridge()
        self.state = AsyncState(self._client.state, self._bridge)

    def lock(
        self, name: str, *, shared: bool = False, timeout: float | None = None, on_lost: OnLost | None = None
    ) -> Pending[AsyncHold]:
        return self._hold(lambda: self._client.lock(name, shared=shared, timeout=timeout), on_lost)

    def semaphore(
        self, name: str, limit: int, *, timeout: float | None = None, on_lost: OnLost | None = None
    ) -> Pending[AsyncHold]:
        return self._hold(lambda: self._client.semaphore(name, limit, timeout=timeout), on_lost)

    def lead(
        self, name: str, text: str = "", *, timeout: float | None = None, on_lost: OnLost | None = None
    ) -> Pending[AsyncHold]:
        return self._hold(lambda: self._client.lead(name, text, timeout=timeout), on_lost)

    async def leader(self, name: str) -> Entry | None:
        return await self._bridge.request(lambda: self._client.leader(name))

    def ephemeral(self, key: str, text: str = "", *, on_lost: OnLost | None = None) -> Pending[AsyncHold]:
        return self._hold(lambda: self._client.ephemeral(key, text), on_lost)

    def topic(self, name: str) -> AsyncTopic:
        return AsyncTopic(self._client.topic(name), self._bridge)

    def queue(self, name: str) -> AsyncQueue:
        return AsyncQueue(self._client.queue(name), self._bridge)

    async def close(self) -> None:
        await result_of(start(self._close))

    async def __aenter__(self) -> AsyncClient:
        try:
            await result_of(start(self._client._gateways.connect))
        except BaseException:
            await self.close()
            raise
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()

    def _hold(self, take: Callable[[], Hold], on_lost: OnLost | None) -> Pending[AsyncHold]:
        return self._bridge.acquire(take, Hold.release, lambda hold: AsyncHold(hold, self._bridge, on_lost))

    def _close(self) -> None:
        self._bridge.join()
        self._client.close()


class AsyncState:
    """`State` for asyncio. A cancelled change may still be made."""

    def __init__(self, state: State, bridge: Bridge) -> None:
        """Use `AsyncClient.state`."""
        self._state = state
        self._bridge = bridge

    async def get(self, key: str) -> Entry | None:
        return await self._bridge.request(lambda: self._state.get(key))

    async def list(self, prefix: str = "") -> Sequence[Entry]:
        return await self._bridge.request(lambda: self._state.list(prefix))

    async def set(self, key: str, value: Value, *, revision: int | None = None, ttl: float | None = None) -> int:
        return await self._bridge.request(lambda: self._state.set(key, value, revision=revision, ttl=ttl))

    async def delete(self, key: str, *, revision: int | None = None) -> None:
        await self._bridge.request(lambda: self._state.delete(key, revision=revision))

    async def change(
        self, writes: Mapping[str, Value | None], *, expected: Mapping[str, int] | None = None, ttl: float | None = None
    ) -> int:
        return await self._bridge.request(lambda: self._state.change(writes, expected=expected, ttl=ttl))

    async def add(self, key: str, amount: int = 1) -> int:
        return await self._bridge.request(lambda: self._state.add(key, amount))

    def watch(self, prefix: str = "", *, after: int = 0, resynchronize: bool = False) -> Pending[AsyncFeed[Update]]:
        return _feed(self._bridge, lambda: self._state.watch(prefix, after=after, resynchronize=resynchronize))


class AsyncTopic:
    """`Topic` for asyncio."""

    def __init__(self, topic: Topic, bridge: Bridge) -> None:
        """Use `AsyncClient.topic`."""
        self.name = topic.name
        self._topic = topic
        self._bridge = bridge

    async def publish(self, value: str | bytes, *, subject: str = "", priority: Priority = Priority.NORMAL) -> int:
        return await self._bridge.request(lambda: self._topic.publish(value, subject=subject, priority=priority))

    def subscribe(
        self, *, after: int | None = None, cursor: str = "", subjects: str | Sequence[str] = ()
    ) -> Pending[AsyncFeed[Event]]:
        return _feed(self._bridge, lambda: self._topic.subscribe(after=after, cursor=cursor, subjects=subjects))

    async def acknowledge(self, cursor: str, event: Event) -> None:
        await self._bridge.request(lambda: self._topic.acknowledge(cursor, event))


class AsyncQueue:
    """`Queue` for asyncio."""

    def __init__(self, queue: Queue, bridge: Bridge) -> None:
        """Use `AsyncClient.queue`."""
        self.name = queue.name
        self._queue = queue
        self._bridge = bridge

    async def put(
        self,
        text: str,
        *,
        priority: Priority = Priority.NORMAL,
        max_attempts: int | None = None,
        order: QueueOrder = QueueOrder.DEFAULT,
    ) -> int:
        return await self._bridge.request(
            lambda: self._queue.put(text, priority=priority, max_attempts=max_attempts, order=order)
        )

    def take(self, *, timeout: float | None = None) -> Pending[AsyncJob]:
        return self._bridge.acquire(
            lambda: self._queue.take(timeout=timeout), Job._withdraw, lambda job: AsyncJob(job, self._bridge)
        )

    async def list(self) -> Sequence[QueueMessage]:
        return await self._bridge.request(self._queue.list)

    async def remove(self, number: int) -> None:
        await self._bridge.request(lambda: self._queue.remove(number))

    async def retry(self, number: int) -> None:
        await self._bridge.request(lambda: self._queue.retry(number))


def _feed(bridge: Bridge, begin: Callable[[], Feed[T]]) -> Pending[AsyncFeed[T]]:
    close: Callable[[Feed[T]], None] = Feed.close
    return bridge.acquire(begin, close, lambda feed: AsyncFeed(feed))
