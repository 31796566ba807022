"""Each call, while nothing fails."""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from unittest import TestCase

import ocf_client as ocf
from programs import connect, enter, until


class Calls(TestCase):
    def setUp(self) -> None:
        self.one = enter(self, connect())
        self.other = enter(self, connect())

    def test_values_keep_their_types(self) -> None:
        values: list[ocf.Value] = ["", "7", "ü\n\0", b"", b"\xff", 0, -(2**63)]
        self.one.state.change({f"types/{i}": value for i, value in enumerate(values)})
        self.assertEqual(values, [entry.value for entry in self.other.state.list("types/")])

    def test_a_change_needs_the_expected_revision(self) -> None:
        state = self.one.state
        revision = state.set("cas", "a", revision=0)
        self.assertRaises(ocf.ConflictError, state.set, "cas", "b", revision=0)
        self.assertEqual(ocf.Entry("cas", "a", revision, revision, None), state.get("cas"))
        state.delete("cas", revision=revision)
        self.assertIsNone(state.get("cas"))

    def test_keys_end_with_their_time_or_their_client(self) -> None:
        with self.other.state.watch("ends/") as updates:
            self.assertTrue(next(updates).is_snapshot)
            self.one.state.set("ends/ttl", b"x", ttl=0.1)
            self.assertEqual([(), ("ends/ttl",)], [next(updates).deleted for _ in range(2)])
            self.one.ephemeral("ends/held", "here")
            self.assertEqual("only", next(updates).entries[0].holder)
            self.assertRaises(ocf.ConflictError, self.other.ephemeral, "ends/held")
            self.one.close()
            self.assertEqual(("ends/held",), next(updates).deleted)
        self.assertEqual([], list(updates))

    def test_a_state_may_exceed_the_largest_message(self) -> None:
        for i in range(140):
            self.one.state.set(f"big/{i}", "x" * 32_000)
        self.assertEqual(140, len(self.one.state.list("big/")))
        self.assertEqual(140, len(next(self.one.state.watch("big/")).entries))

    def test_holds_exclude_and_their_tokens_grow(self) -> None:
        takes: list[tuple[Callable[[ocf.Client, float | None], ocf.Hold], float]] = [
            (lambda client, wait: client.lock("x", timeout=wait), 0),
            (lambda client, wait: client.semaphore("x", 1, timeout=wait), 0),
            (lambda client, wait: client.lead("x", timeout=wait), 0.1),
        ]
        for take, shortest in takes:
            with take(self.one, None) as earlier:
                self.assertRaises(ocf.WaitTimeoutError, take, self.other, shortest)
                self.assertFalse(earlier.lost)
            self.assertTrue(earlier.lost)
            with take(self.other, None) as later:
                self.assertGreater(later.token, earlier.token)

    def test_readers_and_permits_share(self) -> None:
        for client in self.one, self.other:
            client.lock("shared", shared=True)
            client.semaphore("shared", 2)
        self.assertRaises(ocf.WaitTimeoutError, self.one.lock, "shared", timeout=0.05)
        self.assertRaises(ocf.WaitTimeoutError, self.one.semaphore, "shared", 2, timeout=0.05)

    def test_threads_share_a_client(self) -> None:
        def count(_: int) -> tuple[int, int]:
            self.one.state.add("all")
            with self.one.lock("threads"):
                return self.one.state.add("inside"), self.one.state.add("inside", -1)

        with ThreadPoolExecutor(100) as threads:
            self.assertEqual({(1, 0)}, set(threads.map(count, range(100))))
        self.assertEqual(100, self.one.state.add("all", 0))

    def test_a_deposed_leader_is_notified(self) -> None:
        lost: list[ocf.Hold] = []
        with self.assertRaises(ocf.LostError), self.one.lead("deposed", "me", on_lost=lost.append) as lead:
            leader = self.other.leader("deposed")
            self.assertEqual(("me", lead.token), leader and (leader.value, leader.created))
            self.other.state.delete("elections/deposed")
            until(lambda: lost)
        self.assertEqual([lead], lost)

    def test_only_an_acknowledgement_moves_a_cursor(self) -> None:
        topic = self.one.topic("alerts")
        topic.publish("earlier", subject="disk/a")
        events = topic.subscribe(cursor="pager", subjects="disk/*")
        topic.publish("other", subject="net/a")
        topic.publish(b"\xff", subject="disk/a", priority=ocf.Priority.HIGH)
        topic.publish("last", subject="disk/b")
        handled, pending = next(events), next(events)
        self.assertEqual(ocf.Event(3, b"\xff", "disk/a", ocf.Priority.HIGH, "ocf-grpc", 0), handled)
        topic.acknowledge("pager", handled)
        self.assertEqual(pending, next(topic.subscribe(cursor="pager")))
        self.assertEqual("earlier", next(topic.subscribe(after=0)).value)

    def test_a_failing_message_uses_up_its_attempts(self) -> None:
        queue = self.one.queue("jobs")
        number = queue.put("bad", max_attempts=2)
        queue.put("urgent", priority=ocf.Priority.URGENT)
        with queue.take() as job:
            self.assertEqual("urgent", job.text)
        for attempt in 1, 2:
            with self.assertRaises(KeyError), queue.take() as job:
                raise KeyError
            self.assertEqual(attempt, job.attempt)
        until(lambda: queue.list() == [ocf.QueueMessage(number, "bad", ocf.Priority.NORMAL, 2, True, None)])
        self.assertRaises(ocf.WaitTimeoutError, queue.take, timeout=0.1)
        queue.retry(number)
        with queue.take():
            queue.remove(number)
        self.assertRaises(ocf.NotFoundError, queue.remove, number)

    def test_a_take_that_times_out_uses_no_attempt(self) -> None:
        queue, timeout = self.one.queue("polled"), 0.001
        for _ in range(40):
            queue.put("")
            # The timeout settles at the time of a delivery, where the two cross.
            while True:
                try:
                    with queue.take(timeout=timeout) as job:
                        break
                except ocf.WaitTimeoutError:
                    timeout *= 1.3
            self.assertEqual(1, job.attempt)
            timeout = max(timeout / 2, 0.001)

    def test_the_order_says_when_a_message_is_passed(self) -> None:
        for order, expected in (ocf.QueueOrder.DEFAULT, "first"), (ocf.QueueOrder.LOOSE, "second"):
            queue = self.one.queue(order.name)
            queue.put("first", order=order)
            queue.put("second")
            queue.take().release()
            until(lambda: not any(message.holder for message in queue.list()))
            self.assertEqual(expected, queue.take().text)
        queue = self.one.queue("strict")
        queue.put("first", order=ocf.QueueOrder.STRICT)
        queue.put("second")
        with queue.take():
            self.assertRaises(ocf.WaitTimeoutError, queue.take, timeout=1)

    def test_wrong_requests_are_refused_and_cost_no_hold(self) -> None:
        client = self.one
        wrong: list[tuple[str, Callable[[], object]]] = [
            ("'name' is required", lambda: client.lock("")),
            ("128 bytes", lambda: client.lock("ü" * 20_000)),
            ("wait_seconds", lambda: client.lock("a", timeout=-1)),
            ("wait_seconds", lambda: client.lock("a", timeout=float("nan"))),
            ("wait_seconds", lambda: client.lead("a", timeout=0)),
            ("limit", lambda: client.semaphore("a", 0)),
            ("limit", lambda: client.semaphore("a", 5000)),
            ("ttl_seconds", lambda: client.state.set("a", "", ttl=0)),
            ("may have 255", lambda: client.state.watch("k" * 256)),
            ("size", lambda: client.state.set("a", "x" * 5_000_000)),
            ("1 to 64", lambda: client.state.change({})),
            ("local", lambda: client.ephemeral("local/a")),
            ("max_attempts", lambda: client.queue("a").put("", max_attempts=0)),
            ("16 filters", lambda: client.topic("a").subscribe(after=0, subjects=["a"] * 17)),
            ("at most 64 watches", lambda: [client.state.watch("none/") for _ in range(65)]),
        ]
        with client.lock("kept"):
            for why, call in wrong:
                with self.subTest(why):
                    self.assertRaisesRegex(ocf.RefusedError, why, call)
        client.close()
        self.assertRaisesRegex(ocf.RefusedError, "closed", client.state.get, "a")

    def test_wrong_options_are_refused(self) -> None:
        self.assertRaisesRegex(ValueError, "HOST:PORT", ocf.Client, "first")
        self.assertRaisesRegex(ValueError, "mutual TLS", ocf.Client, "localhost:5417")
        self.assertRaisesRegex(ValueError, "no TLS", ocf.Client, "unix:first", key="key")
        self.assertRaisesRegex(ValueError, "session_timeout", ocf.Client, "unix:first", session_timeout=0)
        self.assertRaisesRegex(ocf.UnavailableError, "unix:absent", ocf.Client, "unix:absent")
