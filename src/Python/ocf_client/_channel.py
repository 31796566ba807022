"""A connection that carries calls as bytes. Only this module uses grpcio."""

from __future__ import annotations

import os
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Optional, Protocol

import grpc

from . import _fork

Credentials = Optional[tuple[bytes, bytes, bytes]]
"""The authority, the key and the certificate in PEM format; None for a Unix socket."""

_SERVICE = "/ocf.v1.Coordination/"


class CallFailed(Exception):
    def __init__(self, status: str, details: str, is_unchanged: bool = False) -> None:
        super().__init__(status, details, is_unchanged)
        self.status = status
        self.details = details
        self.is_unchanged = is_unchanged


class Call(Protocol):
    """A call with a stream of responses. It is cancelled when it is collected."""

    def read(self) -> bytes | None:
        """The next response, or None after the last."""

    def cancel(self) -> None: ...


class Channel(Protocol):
    def call(self, method: str, request: bytes, timeout: float) -> bytes: ...

    def stream(self, method: str, request: bytes, timeout: float | None) -> Call: ...

    def close(self) -> None: ...


class GrpcChannel:
    _first_user: object = None

    @classmethod
    def is_safe(cls) -> bool:
        """Once a process has used grpcio, a channel in its forked child hangs, or crashes the parent.

        grpcio's own fork support is no remedy: with an open stream, as each hold has, it ends or hangs the child.
        """
        return cls._first_user in (None, _fork.process()) and not _has_fork_support()

    def __init__(self, address: str, credentials: Credentials) -> None:
        GrpcChannel._first_user = _fork.process()
        # Channels share their connection by default, and the end of this one would not reach the gateway.
        options: list[tuple[str, int | str]] = [("grpc.use_local_subchannel_pool", 1)]
        if credentials is None:
            # Newer releases of grpcio send the socket's path as the authority, which the gateway's server refuses.
            channel = grpc.insecure_channel(address, [*options, ("grpc.default_authority", "localhost")])
        else:
            channel = grpc.secure_channel(address, grpc.ssl_channel_credentials(*credentials), options)
        self._channel = _fork.leak_in_children(channel)

    def call(self, method: str, request: bytes, timeout: float) -> bytes:
        with _translating():
            return self._channel.unary_unary(_SERVICE + method, response_deserializer=bytes)(request, timeout)

    def stream(self, method: str, request: bytes, timeout: float | None) -> Call:
        with _translating():
            send = self._channel.unary_stream(_SERVICE + method, response_deserializer=bytes)
            return _GrpcCall(_fork.leak_in_children(send(request, timeout)))

    def close(self) -> None:
        self._channel.close()


class _GrpcCall:
    def __init__(self, call: grpc._Call[bytes]) -> None:
        self._call = call

    def read(self) -> bytes | None:
        with _translating():
            return next(self._call, None)

    def cancel(self) -> None:
        self._call.cancel()


def _has_fork_support() -> bool:
    """grpcio plans to turn it on by default, and only a private module tells whether it has."""
    is_enabled = getattr(sys.modules.get("grpc._cython.cygrpc"), "is_fork_support_enabled", bool)
    return bool(is_enabled()) or os.environ.get("GRPC_ENABLE_FORK_SUPPORT", "").lower() in ("1", "true", "yes")


@contextmanager
def _translating() -> Iterator[None]:
    try:
        yield
    except grpc.RpcError as error:
        is_unchanged = any(key == "ocf-unchanged" for key, _ in error.trailing_metadata() or ())
        raise CallFailed(error.code().name, error.details() or "", is_unchanged) from None
    except ValueError as error:
        # This is how grpcio reports a channel that another thread has closed.
        if "closed" not in str(error):
            raise
        raise CallFailed("CANCELLED", str(error)) from None
