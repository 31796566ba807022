"""The entry to a cluster."""

from __future__ import annotations

import atexit
import os
import threading
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Union
from weakref import WeakSet

from google.protobuf.message import Message

from . import ocf_v1_pb2 as pb
from ._channel import Credentials
from ._fork import PerProcess
from ._gateways import Gateways
from ._hold import Hold, OnLost
from ._queue import Queue
from ._session import Session
from ._state import State
from ._to_thread import undo_if_cancelled
from ._topic import Topic
from ._values import Entry

File = Union[str, os.PathLike[str]]


class Client:
    """A client of a cluster, for any number of threads. All times are in seconds.

    The methods that return a `Hold` wait until the client has it, and raise `WaitTimeoutError` after `timeout`.
    Their `on_lost` is called once, on a thread of that hold, if it ends without a release.

    The child of a fork can use the client, and gets a connection of its own. Holds and jobs stay with the parent.
    """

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
        """Connects, or raises `UnavailableError` after one try of each gateway.

        gateways: `HOST:PORT` or `unix:PATH`, or several of one cluster, as a list or with commas.
        ca: a PEM file with the certificates of the gateways, or of their authority.
        cert, key: the client's own PEM files.
        session_timeout: all holds are lost when the gateway and its node have not answered for so long.
        request_timeout: the limit of a read, a change, and the search for a gateway.
        """
        addresses = [each.strip() for each in (gateways.split(",") if isinstance(gateways, str) else gateways)]
        for name, seconds in ("session_timeout", session_timeout), ("request_timeout", request_timeout):
            if not 0.1 <= seconds <= 3600:
                raise ValueError(f"{name} is from 0.1 to 3600 seconds, not {seconds}")
        self._gateways = Gateways(addresses, _credentials(addresses, ca, cert, key), session_timeout, request_timeout)
        self._gate = PerProcess(threading.RLock)
        self._holds: WeakSet[Hold] = WeakSet()
        self.state = State(self._gateways)
        self._connect()
        atexit.register(self.close)

    def lock(
        self, name: str, *, shared: bool = False, timeout: float | None = None, on_lost: OnLost | None = None
    ) -> Hold:
        """Takes a lock, which is exclusive unless `shared`, and not reentrant. A `timeout` of 0 only tries."""
        return self._hold(
            "Lock", name, lambda wait: pb.LockRequest(name=name, shared=shared, wait_seconds=wait), timeout, on_lost
        )

    def semaphore(self, name: str, limit: int, *, timeout: float | None = None, on_lost: OnLost | None = None) -> Hold:
        """Takes one of `limit` permits. A `timeout` of 0 only tries."""

        def request(wait: float | None) -> Message:
            return pb.AcquirePermitRequest(name=name, limit=limit, wait_seconds=wait)

        return self._hold("AcquirePermit", name, request, timeout, on_lost)

    def lead(self, name: str, text: str = "", *, timeout: float | None = None, on_lost: OnLost | None = None) -> Hold:
        """Waits until this client leads an election. Others read `text` with `leader`. A `timeout` is above 0."""
        return self._hold(
            "Lead", name, lambda wait: pb.LeadRequest(name=name, text=text, wait_seconds=wait), timeout, on_lost
        )

    def leader(self, name: str) -> Entry | None:
        """The entry of an election's leader: `value` is its text, and `created` its token."""
        return self.state.get(f"elections/{name}")

    def ephemeral(self, key: str, text: str = "", *, on_lost: OnLost | None = None) -> Hold:
        """Makes an entry that ends with the hold. Raises `ConflictError` if it exists."""
        return self._hold("HoldKey", key, lambda _: pb.HoldKeyRequest(key=key, text=text), None, on_lost)

    def topic(self, name: str) -> Topic:
        """The events of that name."""
        return Topic(self._gateways, name)

    def queue(self, name: str) -> Queue:
        """The queue of that name. There is no need to make it first."""
        return Queue(self._gateways, name)

    def close(self) -> None:
        """Releases all holds, and ends all feeds and waits. The end of the program does this too."""
        atexit.unregister(self.close)
        with self._gate.get():
            holds = list(self._holds)
        for hold in holds:
            hold.release()
        self._gateways.close()

    def __enter__(self) -> Client:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _connect(self) -> None:
        self._gateways.connect()

    def _hold(
        self,
        method: str,
        name: str,
        request: Callable[[float | None], Message],
        timeout: float | None,
        on_lost: OnLost | None,
    ) -> Hold:
        def attempt(session: Session, wait: float | None) -> Hold:
            return Hold(name, session.stream(method, request(wait), pb.Hold), on_lost, is_exclusive=method != "HoldKey")

        hold = self._gateways.wait(attempt, timeout)
        with self._gate.get():
            self._holds.add(hold)
        undo_if_cancelled(hold.release)
        return hold


def _credentials(addresses: Sequence[str], ca: File | None, cert: File | None, key: File | None) -> Credentials:
    for address in addresses or [""]:
        if not address.startswith("unix:") and not (":" in address and address.rpartition(":")[2].isdigit()):
            raise ValueError(f"a gateway is HOST:PORT, such as 'alice:5417', or unix:PATH, not {address!r}")
    are_local = [address.startswith("unix:") for address in addresses]
    if any(are_local):
        if not all(are_local) or (ca, cert, key) != (None, None, None):
            raise ValueError("a Unix socket has no TLS: leave out ca, cert, key and the gateways on TCP")
        return None
    if ca is None or cert is None or key is None:
        raise ValueError("a gateway on TCP always has mutual TLS: give ca, cert and key")
    return _read_pem(ca, "CERTIFICATE"), _read_pem(key, "PRIVATE KEY"), _read_pem(cert, "CERTIFICATE")


def _read_pem(file: File, label: str) -> bytes:
    """grpcio reports a wrong file only as a failure to connect."""
    content = Path(file).read_bytes()
    if f"{label}-----".encode() not in content:
        raise ValueError(f"{os.fspath(file)} has no {label.lower()} in PEM format")
    return content
