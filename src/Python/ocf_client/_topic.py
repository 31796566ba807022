"""Events."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from . import ocf_v1_pb2 as pb
from ._feed import Feed, Opened
from ._gateways import Gateways
from ._session import Session
from ._values import Event, Priority, decode_priority, encode_priority


class Topic:
    """Events that each subscriber gets in the same order. An administrator makes it with `ocf event create`."""

    def __init__(self, gateways: Gateways, name: str) -> None:
        """Use `Client.topic`."""
        self.name = name
        self._gateways = gateways

    def publish(self, value: str | bytes, *, subject: str = "", priority: Priority = Priority.NORMAL) -> int:
        """Adds an event, and returns its number."""
        request = pb.PublishRequest(topic=self.name, subject=subject, priority=encode_priority(priority))
        if isinstance(value, bytes):
            request.data = value
        else:
            request.text = value
        return self._gateways.change("Publish", request, pb.Receipt).number

    def subscribe(
        self, *, after: int | None = None, cursor: str = "", subjects: str | Sequence[str] = ()
    ) -> Feed[Event]:
        """The events from now on, or `after` a number, or after what was acknowledged for an existing `cursor`.

        A subject may have `*` at either end for any text.
        """
        filters = [subjects] if isinstance(subjects, str) else subjects
        request = pb.SubscribeRequest(topic=self.name, after_number=after, cursor=cursor, subjects=filters)

        def resume(session: Session) -> Opened[Event]:
            stream = session.stream("Subscribe", request, pb.SubscribeResponse)
            request.after_number, request.cursor = next(stream).begins_after, ""
            return _follow(stream, request), stream.cancel

        return Feed(self._gateways, resume)

    def acknowledge(self, cursor: str, event: Event) -> None:
        """Makes the next subscription with that cursor begin after the event."""
        request = pb.AcknowledgeRequest(topic=self.name, cursor=cursor, number=event.number)
        self._gateways.change("Acknowledge", request, pb.Empty)


def _follow(responses: Iterable[pb.SubscribeResponse], request: pb.SubscribeRequest) -> Iterator[Event]:
    """Moves the request past each event."""
    for event in (response.event for response in responses):
        request.after_number = event.number
        value: str | bytes = event.data if event.HasField("data") else event.text
        yield Event(event.number, value, event.subject, decode_priority(event.priority), event.publisher, event.missed)
