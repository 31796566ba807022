"""The relay: a fresh interpreter that runs grpcio for one process which cannot, and ends with that process."""

from __future__ import annotations

import marshal
import os
import socket
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from ._channel import Call, CallFailed, Channel, Credentials, GrpcChannel

_CLIENT_TIMEOUT_SECONDS = 20
"""The default of the gateway's --client-timeout."""


def send(link: socket.socket, message: tuple[Any, ...]) -> None:
    data = marshal.dumps(message)
    link.sendall(len(data).to_bytes(4, "big") + data, getattr(socket, "MSG_NOSIGNAL", 0))


def receive(link: socket.socket) -> Any:
    def read(count: int) -> bytes:
        data = b""
        while len(data) < count:
            if not (part := link.recv(count - len(data))):
                raise ConnectionResetError("the process has ended")
            data += part
        return data

    return marshal.loads(read(int.from_bytes(read(4), "big")))


def main() -> None:
    """Serves the socket that is its standard input. A request is the name of a method of `_Server`, and arguments."""
    link = socket.socket(fileno=0)
    link.setblocking(True)
    server = _Server(link)
    with suppress(ConnectionError):
        send(link, ())
        while True:
            name, *arguments = receive(link)
            server.heard_at = time.monotonic()
            getattr(server, name)(*arguments)
    # The gateway must see the death of a client, and no orderly cancellation of its calls.
    os._exit(0)


class _Server:
    """The client numbers the channels and calls. An answer is the call's number, a response, and a failure."""

    def __init__(self, link: socket.socket) -> None:
        self.heard_at = time.monotonic()
        self._link = link
        self._sending = threading.Lock()
        self._channels: dict[int, Channel] = {}
        self._calls: dict[int, Call] = {}

    def open(self, channel: int, address: str, credentials: Credentials, session_timeout: float) -> None:
        self._channels[channel] = GrpcChannel(address, credentials)
        if credentials is not None:
            limit = max(session_timeout, _CLIENT_TIMEOUT_SECONDS)
            threading.Thread(target=self._close_when_silent, args=[channel, limit], daemon=True).start()

    def close(self, channel: int) -> None:
        if opened := self._channels.pop(channel, None):
            opened.close()

    def call(self, call: int, channel: int, method: str, request: bytes, timeout: float) -> None:
        self._answer(call, lambda: self._channels[channel].call(method, request, timeout))

    def stream(self, call: int, channel: int, method: str, request: bytes, timeout: float | None) -> None:
        with suppress(KeyError, CallFailed):  # The channel is closed, as the first read will report.
            self._calls[call] = self._channels[channel].stream(method, request, timeout)

    def read(self, call: int) -> None:
        self._answer(call, lambda: self._calls[call].read())

    def cancel(self, call: int) -> None:
        if started := self._calls.pop(call, None):
            started.cancel()

    def _answer(self, call: int, wait: Callable[[], bytes | None]) -> None:
        def run() -> None:
            response, failure = None, None
            try:
                response = wait()
            except CallFailed as error:
                failure = error.args
            except KeyError:
                failure = ("UNAVAILABLE", "the connection is closed")
            with self._sending, suppress(ConnectionError):
                send(self._link, (call, response, failure))

        threading.Thread(target=run, daemon=True).start()

    def _close_when_silent(self, channel: int, limit: float) -> None:
        """The relay answers the gateway's pings on TCP, so a frozen client would keep its locks for ever."""
        while channel in self._channels and time.monotonic() < self.heard_at + limit:
            time.sleep(1)
        self.close(channel)
