"""The part of grpcio that the package uses. grpcio has no types, and Debian no stubs for it."""

from collections.abc import Callable, Iterator, Sequence
from enum import Enum, auto
from typing import Protocol, TypeVar

_Request = TypeVar("_Request", contravariant=True)
_Response = TypeVar("_Response", covariant=True)
_Options = Sequence[tuple[str, int | str]]

class StatusCode(Enum):
    ABORTED = auto()
    ALREADY_EXISTS = auto()
    DEADLINE_EXCEEDED = auto()
    FAILED_PRECONDITION = auto()
    INVALID_ARGUMENT = auto()
    NOT_FOUND = auto()
    OUT_OF_RANGE = auto()
    PERMISSION_DENIED = auto()
    RESOURCE_EXHAUSTED = auto()
    UNAVAILABLE = auto()
    UNIMPLEMENTED = auto()

class RpcError(Exception):
    def code(self) -> StatusCode: ...
    def details(self) -> str | None: ...
    def trailing_metadata(self) -> Sequence[tuple[str, str | bytes]] | None: ...

class _Call(Iterator[_Response], Protocol[_Response]):
    def cancel(self) -> bool: ...

class _Method(Protocol[_Request, _Response]):
    def __call__(self, request: _Request, timeout: float | None = ...) -> _Response: ...

class Channel:
    def unary_unary(
        self, method: str, *, response_deserializer: Callable[[bytes], _Response]
    ) -> _Method[bytes, _Response]: ...
    def unary_stream(
        self, method: str, *, response_deserializer: Callable[[bytes], _Response]
    ) -> _Method[bytes, _Call[_Response]]: ...
    def close(self) -> None: ...

class ChannelCredentials: ...

def ssl_channel_credentials(
    root_certificates: bytes, private_key: bytes, certificate_chain: bytes
) -> ChannelCredentials: ...
def insecure_channel(target: str, options: _Options = ...) -> Channel: ...
def secure_channel(target: str, credentials: ChannelCredentials, options: _Options = ...) -> Channel: ...
