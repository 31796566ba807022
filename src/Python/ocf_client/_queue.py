"""Work queues."""

from __future__ import annotations

import itertools
from collections.abc import Sequence
from contextlib import suppress
from types import TracebackType

from . import _errors as errors
from . import ocf_v1_pb2 as pb
from ._gateways import Gateways
from ._session import INHERITED, Session, Stream
from ._to_thread import undo_if_cancelled
from ._values import Priority, QueueMessage, QueueOrder, decode_priority, encode_priority

_take_ids = itertools.count(1)


class Job:
    """A message that this client works on. A `with` block finishes it, or gives it back if the block raises."""

    def __init__(self, stream: Stream[pb.Job], request_timeout: float, take_id: int = 0) -> None:
        """Use `Queue.take`."""
        self._stream = stream
        self._timeout = request_timeout
        self._take_id = take_id
        job = stream.read(abandon=self._withdraw)
        self.number: int = job.number
        self.text: str = job.text
        self.attempt: int = job.attempt
        self.token: int = job.hold.token
        self._id = job.hold.id
        self._is_open = True

    def finish(self) -> None:
        """Removes the message. After `LostError` or `OutcomeUnknownError` another worker may get it."""
        self._end("Finish", pb.FinishRequest(id=self._id))

    def release(self) -> None:
        """Gives the message back. That counts as a failed attempt."""
        with suppress(errors.OcfError):  # The end of its call does the same.
            self._end("Release", pb.ReleaseRequest(id=self._id))

    def __enter__(self) -> Job:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, traceback: TracebackType | None
    ) -> None:
        if error is not None:
            self.release()
        elif self._is_open and not self._stream.session.is_of_living_parent:
            self.finish()

    def _withdraw(self) -> None:
        """Ends a take whose job the application never gets, so that the message uses no attempt."""
        try:
            with suppress(errors.OcfError):  # The attempt may count then, as with a gateway of 0.3.0.
                self._stream.session.call("Withdraw", pb.WithdrawRequest(id=self._take_id), pb.Empty, self._timeout)
        finally:
            self._stream.cancel()

    def _end(self, method: str, request: pb.FinishRequest | pb.ReleaseRequest) -> None:
        session = self._stream.session
        if not self._is_open:
            raise errors.RefusedError(f"message {self.number} was finished or released already")
        self._is_open = False
        if session.is_inherited:
            raise errors.LostError(f"message {self.number} is not held here: {INHERITED}")
        if not session.is_valid():
            raise errors.LostError(f"message {self.number} is lost: {session.why_ended}")
        try:
            session.call(method, request, pb.Empty, self._timeout)
        finally:
            self._stream.cancel()


class Queue:
    """Durable messages, of which each goes to one worker at a time."""

    def __init__(self, gateways: Gateways, name: str) -> None:
        """Use `Client.queue`."""
        self.name = name
        self._gateways = gateways

    def put(
        self,
        text: str,
        *,
        priority: Priority = Priority.NORMAL,
        max_attempts: int | None = None,
        order: QueueOrder = QueueOrder.DEFAULT,
    ) -> int:
        """Adds a message, and returns its number. It is retried until it is finished or has had `max_attempts`."""
        request = pb.EnqueueRequest(
            queue=self.name, text=text, priority=encode_priority(priority), max_attempts=max_attempts
        )
        if QueueOrder(order) is QueueOrder.DEFAULT:
            return self._gateways.change("Enqueue", request, pb.Receipt).number
        ordered = pb.EnqueueInOrderRequest(message=request, order=f"QUEUE_ORDER_{QueueOrder(order).name}")
        return self._gateways.change("EnqueueInOrder", ordered, pb.Receipt).number

    def take(self, *, timeout: float | None = None) -> Job:
        """Waits for a message. Raises `WaitTimeoutError` after `timeout` seconds, which must be above 0."""

        def attempt(session: Session, wait: float | None) -> Job:
            request = pb.TakeRequest(queue=self.name, wait_seconds=wait, id=next(_take_ids))
            return Job(session.stream("Take", request, pb.Job), self._gateways.request_timeout, request.id)

        job = self._gateways.wait(attempt, timeout)
        undo_if_cancelled(job._withdraw)
        return job

    def list(self) -> Sequence[QueueMessage]:
        """The messages that are not finished, oldest first."""
        request = pb.ListMessagesRequest(queue=self.name)
        return self._gateways.read(
            lambda session, rest: [*map(_decode, session.stream("ListMessages", request, pb.QueueMessage, rest))]
        )

    def remove(self, number: int) -> None:
        """Removes a message in any state, or raises `NotFoundError`."""
        self._gateways.change("RemoveMessage", pb.MessageRequest(queue=self.name, number=number), pb.Empty)

    def retry(self, number: int) -> None:
        """Queues a failed message with all its attempts again, or raises `NotFoundError`."""
        self._gateways.change("RetryMessage", pb.MessageRequest(queue=self.name, number=number), pb.Empty)


def _decode(sent: pb.QueueMessage) -> QueueMessage:
    priority = decode_priority(sent.priority)
    return QueueMessage(sent.number, sent.text, priority, sent.attempts, sent.has_failed, sent.holder or None)
