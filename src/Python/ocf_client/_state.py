"""The replicated state."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain

from . import ocf_v1_pb2 as pb
from ._errors import NotFoundError
from ._feed import Feed, Opened
from ._gateways import Gateways
from ._session import Session
from ._values import Entry, Update, Value


class State:
    """Values by key. A read sees each change that has returned, and a change is on the disks of a majority."""

    def __init__(self, gateways: Gateways) -> None:
        """Use `Client.state`."""
        self._gateways = gateways

    def get(self, key: str) -> Entry | None:
        """The entry, if there is one."""
        request = pb.GetRequest(key=key)
        try:
            return _decode(self._gateways.read(lambda session, rest: session.call("Get", request, pb.Entry, rest)))
        except NotFoundError:
            return None

    def list(self, prefix: str = "") -> Sequence[Entry]:
        """The entries under a prefix as of one revision, ordered by key."""
        request = pb.ListRequest(prefix=prefix)
        return self._gateways.read(
            lambda session, rest: [_decode(entry) for entry in session.stream("List", request, pb.Entry, rest)]
        )

    def set(self, key: str, value: Value, *, revision: int | None = None, ttl: float | None = None) -> int:
        """Sets an entry, and returns its revision. `revision` is the expected one, and `ttl` is as for `change`."""
        if value is None:
            raise TypeError(f"the value of {key!r} is None; use delete() to remove an entry")
        return self.change({key: value}, expected=None if revision is None else {key: revision}, ttl=ttl)

    def delete(self, key: str, *, revision: int | None = None) -> None:
        """Removes an entry, if there is one. `revision` is the expected one."""
        self.change({key: None}, expected=None if revision is None else {key: revision})

    def change(
        self, writes: Mapping[str, Value | None], *, expected: Mapping[str, int] | None = None, ttl: float | None = None
    ) -> int:
        """Makes up to 64 writes in one revision, which it returns. None deletes.

        Raises `ConflictError` unless each key of `expected` has that revision, where 0 means that it is missing.
        With `ttl` the entries end after so many seconds, unless they are written again.
        """
        encoded = [_encode(key, value) for key, value in writes.items()]
        request = pb.ChangeRequest(writes=encoded, expected=dict(expected or {}), ttl_seconds=ttl)
        return self._gateways.change("Change", request, pb.ChangeResponse).revision

    def add(self, key: str, amount: int = 1) -> int:
        """Adds to an integer atomically, and returns the sum. A missing entry counts as zero."""
        return self._gateways.change("Add", pb.AddRequest(key=key, amount=amount), pb.AddResponse).sum

    def watch(self, prefix: str = "", *, after: int = 0, resynchronize: bool = False) -> Feed[Update]:
        """A snapshot of the entries under a prefix and then each change, or only the changes `after` a revision.

        If the node no longer has the next changes, `CompactedError` is raised, or with `resynchronize` a new snapshot
        comes.
        """
        request = pb.WatchRequest(prefix=prefix, after_revision=after, resynchronize=resynchronize)

        def resume(session: Session) -> Opened[Update]:
            stream = session.stream("Watch", request, pb.Update)
            # The snapshot is awaited here, so that what the caller changes next comes as a change.
            first = [] if request.after_revision else [next(stream)]
            return _join(chain(first, stream), request), stream.cancel

        return Feed(self._gateways, resume)


def _join(responses: Iterable[pb.Update], request: pb.WatchRequest) -> Iterator[Update]:
    """Joins the parts of each update, and moves the request past it."""
    parts: list[pb.Update] = []
    for last in responses:
        parts.append(last)
        if not last.has_more:
            request.after_revision = last.revision
            entries = tuple(_decode(entry) for part in parts for entry in part.entries)
            deleted = tuple(key for part in parts for key in part.deleted)
            yield Update(last.revision, parts[0].is_snapshot, entries, deleted)
            parts.clear()


def _encode(key: str, value: Value | None) -> pb.Write:
    if value is None:
        return pb.Write(key=key, delete=True)
    if isinstance(value, str):
        return pb.Write(key=key, text=value)
    if isinstance(value, bytes):
        return pb.Write(key=key, data=value)
    if isinstance(value, int) and not isinstance(value, bool):
        return pb.Write(key=key, integer=value)
    raise TypeError(f"the value of {key!r} must be str, bytes or int, not {type(value).__name__}")


def _decode(entry: pb.Entry) -> Entry:
    value: Value = entry.integer if entry.HasField("integer") else entry.data if entry.HasField("data") else entry.text
    return Entry(entry.key, value, entry.revision, entry.created, entry.holder or None)
