"""`AsyncClient`, and cancellation at each await."""

import asyncio
import gc
import inspect
import itertools
import subprocess
import sys
import threading
from collections.abc import Awaitable, Callable, Coroutine, Generator
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from unittest import IsolatedAsyncioTestCase

import ocf_client as ocf
from programs import LONG, connect, enter, until


def has_waits() -> bool:
    return any(thread.name == "ocf-wait" for thread in threading.enumerate())


class CancelledAt:
    """Cancels the task at its n-th suspension, at once or when the awaited work is done, and at each later one."""

    def __init__(self, work: Coroutine[Any, Any, None], point: int, is_late: bool) -> None:
        self._work, self._point, self._is_late = work, point, is_late

    def __await__(self) -> Generator[Any, None, None]:
        task, is_cancelled = asyncio.current_task(), False
        assert task
        for point in itertools.count():
            try:
                awaited = self._work.throw(asyncio.CancelledError()) if is_cancelled else self._work.send(None)
            except StopIteration:
                return
            if point >= self._point:
                until(lambda: not (self._is_late and has_waits()))
                task.cancel()
            try:
                yield awaited
            except asyncio.CancelledError:
                is_cancelled = True


class Asyncio(IsolatedAsyncioTestCase):
    async def asyncSetUp(self) -> None:
        asyncio.get_running_loop().slow_callback_duration = LONG
        self.other = enter(self, connect())
        self.client = ocf.AsyncClient("unix:first", session_timeout=LONG, request_timeout=LONG)
        self.addAsyncCleanup(self.client.close)

    async def cancel_everywhere(self, work: Callable[[], Coroutine[Any, Any, None]], check: Callable[[], None]) -> None:
        for is_late in False, True:
            for point in itertools.count():
                task = asyncio.ensure_future(CancelledAt(work(), point, is_late))
                await asyncio.wait([task])
                until(lambda: not has_waits())
                check()
                if not task.cancelled():
                    task.result()
                    self.assertGreater(point, 1)
                    break

    def test_it_has_each_method_of_the_blocking_client(self) -> None:
        def methods(kind: type) -> dict[str, list[str]]:
            public = {name: each for name, each in vars(kind).items() if not name.startswith("_")}
            return {name: [*map(str, inspect.signature(each).parameters.values())] for name, each in public.items()}

        for name in "Client", "State", "Topic", "Queue", "Hold", "Feed", "Job":
            self.assertEqual(methods(getattr(ocf, name)), methods(getattr(ocf, f"Async{name}")))

    async def test_tasks_exclude_each_other(self) -> None:
        async def count() -> tuple[int, int]:
            async with self.client.lock("tasks"):
                return await self.client.state.add("tasks"), await self.client.state.add("tasks", -1)

        self.assertEqual({(1, 0)}, set(await asyncio.gather(*(count() for _ in range(80)))))

    async def test_a_cancelled_holder_leaves_nothing(self) -> None:
        async def work() -> None:
            client = self.client
            async with client.lock("any"), client.lead("any"), client.semaphore("any", 1), client.ephemeral("any"):
                async with client.state.watch("any") as updates:
                    await updates.__anext__()

        def check() -> None:
            other = self.other
            with other.lock("any", timeout=LONG), other.lead("any", timeout=LONG):
                with other.semaphore("any", 1, timeout=LONG):
                    until(lambda: other.state.get("any") is None)

        await self.cancel_everywhere(work, check)

    async def test_a_cancelled_take_uses_no_attempt(self) -> None:
        queue = self.other.queue("withdrawn")
        attempts: list[int] = []

        async def work() -> None:
            queue.put("")
            async with self.client.queue(queue.name).take() as job:
                attempts.append(job.attempt)

        def check() -> None:
            if queue.list():
                with queue.take(timeout=LONG) as job:
                    attempts.append(job.attempt)

        await self.cancel_everywhere(work, check)
        self.assertEqual([1] * 6, attempts)

    async def test_a_cancelled_wait_ends_while_another_client_holds(self) -> None:
        with self.other.lock("taken"), self.other.lead("taken"):
            waits: list[Awaitable[object]]
            waits = [self.client.lock("taken"), self.client.lead("taken"), self.client.queue("empty").take()]
            for wait in waits:
                with self.assertRaises(asyncio.TimeoutError):
                    await asyncio.wait_for(wait, 0.2)
            until(lambda: not has_waits())
        with self.other.lock("taken", timeout=LONG), self.other.lead("taken", timeout=LONG) as lead:
            self.assertFalse(lead.lost)

    async def test_a_cancelled_read_skips_no_event(self) -> None:
        topic = self.client.topic("polled")
        await topic.publish("earlier")
        async with topic.subscribe() as events:
            for text in "ab":
                with self.assertRaises(asyncio.TimeoutError):
                    await asyncio.wait_for(events.__anext__(), 0.05)
                await topic.publish(text)
                self.assertEqual(text, (await events.__anext__()).value)
            reader = asyncio.ensure_future(events.__anext__())
            await asyncio.sleep(0)
        with self.assertRaises(StopAsyncIteration):
            await reader
        until(lambda: not has_waits())

    async def test_a_deposed_leader_is_notified_on_its_loop(self) -> None:
        lost: asyncio.Queue[ocf.AsyncHold] = asyncio.Queue()
        for on_lost in lost.put_nowait, lost.put:
            with self.assertRaises(ocf.LostError):
                async with self.client.lead("ousted", on_lost=on_lost) as lead:
                    self.assertFalse(lead.lost)
                    await asyncio.gather(lead.lost.wait(), self.client.state.delete("elections/ousted"))
            self.assertIs(lead, await lost.get())

    async def test_a_cancelled_to_thread_leaves_no_lock(self) -> None:
        executor = ThreadPoolExecutor(1)
        asyncio.get_running_loop().set_default_executor(executor)
        for is_granted in False, True:
            with self.other.lock("to_thread") as earlier:
                task = asyncio.create_task(asyncio.to_thread(self.other.lock, "to_thread"))
                await asyncio.sleep(0.2)
                if is_granted:
                    earlier.release()
                    executor.submit(int).result()
                task.cancel()
            await asyncio.to_thread(int)
            async with self.client.lock("to_thread", timeout=LONG):
                self.assertTrue(task.cancelled())

    async def test_a_dropped_hold_is_kept(self) -> None:
        self.other.lock("dropped 0")
        await asyncio.to_thread(self.other.lock, "dropped 1")
        await asyncio.create_task(self.client.lock("dropped 2"))
        gc.collect()
        for number in range(3):
            with self.assertRaises(ocf.WaitTimeoutError):
                await self.client.lock(f"dropped {number}", timeout=0.2)

    async def test_a_block_fails_at_once_without_a_gateway(self) -> None:
        with self.assertRaisesRegex(ocf.UnavailableError, "unix:absent"):
            async with ocf.AsyncClient("unix:absent"):
                pass

    def test_a_program_ends_although_tasks_wait(self) -> None:
        program = f"""import asyncio, ocf_client
client = ocf_client.AsyncClient("unix:first", session_timeout={LONG})
async def main():
    await client.lock("unfinished")
    tasks.append(asyncio.create_task(client.lock("unfinished")))
    await client.state.get("unfinished")
tasks = []
"""
        for run in "asyncio.run", "asyncio.new_event_loop().run_until_complete":
            ended = subprocess.run([sys.executable, "-c", f"{program}{run}(main())"], capture_output=True, timeout=LONG)
            self.assertEqual(0, ended.returncode, ended.stderr)
