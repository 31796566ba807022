"""What the child of a fork must not share with its parent: our state, and the objects and sockets of grpcio."""

from __future__ import annotations

import ctypes
import os
import socket
import threading
from collections.abc import Callable
from contextlib import suppress
from typing import Generic, TypeVar
from weakref import WeakSet

T = TypeVar("T")

_LOOKUP_SECONDS = 1

_generation = 0
_grpc_objects: WeakSet[object] = WeakSet()
_gateway_peers: set[object] = set()
_parents_connections: set[int] = set()


def process() -> tuple[int, int]:
    """Identifies this process. A pid can be that of a dead ancestor, and a fork in C runs no hook, so it takes both."""
    return os.getpid(), _generation


class PerProcess(Generic[T]):
    """A value that each process makes anew. A child lacks the threads that serve it, or that held its locks."""

    def __init__(self, make: Callable[[], T]) -> None:
        self._make = make
        self._values: dict[object, T] = {}

    def get(self) -> T:
        key = process()
        return self._values[key] if key in self._values else self._values.setdefault(key, self._make())


def leak_in_children(grpc_object: T) -> T:
    """Its finalizer would cancel the parent's call, or wait for a lock that a thread of the parent held."""
    _grpc_objects.add(grpc_object)
    return grpc_object


def close_in_children(address: str) -> None:
    """A child with a copy of the connection, such as an idle pool worker, would keep its dead parent's locks.

    grpcio does not reveal its sockets, so the child finds them by their peer. If that fails, as behind a proxy, the
    gateway's --client-timeout ends the connection.
    """
    # A name server that is down must not delay the turn of the next gateway.
    lookup = threading.Thread(target=_record_peers, args=[address], name="ocf-lookup", daemon=True)
    lookup.start()
    lookup.join(_LOOKUP_SECONDS)


def _record_peers(address: str) -> None:
    with suppress(OSError, ValueError):  # grpcio reports what is wrong with the address.
        if address.startswith("unix:"):
            # The peer is the path as the gateway sees it, which differs behind a link or in a container.
            with socket.socket(socket.AF_UNIX) as probe:
                probe.setblocking(False)
                probe.connect(address.removeprefix("unix:"))
                _gateway_peers.add(probe.getpeername())
        else:
            host, _, port = address.rpartition("/")[2].rpartition(":")
            _gateway_peers.update(found[4][:2] for found in socket.getaddrinfo(host.strip("[]"), port))


def _peer_of(descriptor: int) -> object:
    # Without SOCK_NONBLOCK, `socket.setdefaulttimeout` would make the socket non-blocking, for the parent too.
    kind = socket.SOCK_STREAM | getattr(socket, "SOCK_NONBLOCK", 0)
    borrowed = socket.SocketType(socket.AF_UNIX, kind, 0, descriptor)
    try:
        peer = borrowed.getpeername()
    finally:
        borrowed.detach()
    return (str(peer[0]).removeprefix("::ffff:"), *peer[1:2]) if isinstance(peer, tuple) else peer


def _descriptors() -> list[int]:
    try:
        return [int(name) for name in os.listdir("/proc/self/fd" if os.path.exists("/proc/self") else "/dev/fd")]
    except OSError:
        return []


def _connections() -> set[int]:
    found = set()
    for descriptor in _descriptors() if _gateway_peers else []:
        with suppress(OSError):
            if _peer_of(descriptor) in _gateway_peers:
                found.add(descriptor)
    return found


def _is_open(descriptor: int) -> bool:
    try:
        os.fstat(descriptor)
    except OSError:
        return False
    return True


def _close_connections() -> None:
    """The numbers stay in use, so that grpcio can never write to a socket that the child opens later.

    Some builds of grpcio have closed a connection by now, and still write to its number from a thread of their own.
    """
    numbers = _connections() | {each for each in _parents_connections if not _is_open(each)}
    with suppress(OSError):
        null = os.open(os.devnull, os.O_RDONLY)
        for descriptor in numbers - {null}:
            os.dup2(null, descriptor, inheritable=False)
        if null not in numbers:
            os.close(null)


def _before_fork() -> None:
    global _parents_connections
    _parents_connections = _connections()


def _after_fork() -> None:
    global _generation
    _generation += 1
    # A global variable would keep them only until the interpreter exits.
    ctypes.pythonapi.Py_IncRef(ctypes.py_object(list(_grpc_objects)))
    if _gateway_peers:
        _close_connections()
        _gateway_peers.clear()


def on_fork(in_child: Callable[[], object], before: Callable[[], object] = lambda: None) -> None:
    if hasattr(os, "register_at_fork"):
        os.register_at_fork(before=before, after_in_child=in_child)


on_fork(_after_fork, before=_before_fork)
