#!/usr/bin/env python3
"""Prints the changes of the replicated state under a prefix, and the events of a topic. Try it with ../c/leader.c."""

from __future__ import annotations

import argparse
import ctypes
import select
import sys
from collections.abc import Callable
from ctypes import CFUNCTYPE, POINTER, Structure, c_char_p, c_int, c_int32, c_size_t, c_uint64, c_void_p
from typing import NoReturn


class Entry(Structure):
    """struct ocf_state_entry"""

    _fields_ = [
        ("key", c_char_p),
        ("value", c_void_p),
        ("length", c_size_t),
        ("revision", c_uint64),
        ("created", c_uint64),
        ("holder", c_char_p),
        ("type", c_int),
    ]


class Update(Structure):
    """struct ocf_state_update"""

    _fields_ = [
        ("revision", c_uint64),
        ("entries", POINTER(Entry)),
        ("entry_count", c_size_t),
        ("deleted", POINTER(c_char_p)),
        ("deleted_count", c_size_t),
        ("is_snapshot", c_int),
    ]


class Event(Structure):
    """The start of oc_ev_event_t"""

    _fields_ = [("size", c_int32), ("offset", c_int32), ("ev_id", c_int32), ("re_id", c_int32), ("seq", c_int32)]


Changed = CFUNCTYPE(None, c_int, POINTER(Update), c_void_p)
Lost = CFUNCTYPE(None, c_int, c_int, c_void_p)

libocf = ctypes.CDLL("libocf.so.1", use_errno=True)
libocf.ocf_last_error.restype = c_char_p


def error(number: int) -> OSError:
    return OSError(number, libocf.ocf_last_error().decode())


def bind(name: str, *argtypes: type, restype: type = c_int) -> Callable[..., int]:
    """A function of libocf that raises OSError instead of returning -1 or NULL."""
    function = getattr(libocf, name)
    function.argtypes, function.restype = argtypes, restype

    def call(*arguments: object) -> int:
        result: int | None = function(*arguments)
        if result is None or result == -1:
            raise error(ctypes.get_errno())
        return result

    return call


ocf_open = bind("ocf_open", c_char_p)
ocf_close = bind("ocf_close", c_int)
ocf_fd = bind("ocf_fd", c_int)
ocf_dispatch = bind("ocf_dispatch", c_int, c_int)
ocf_state_watch = bind("ocf_state_watch", c_int, c_char_p, c_uint64, Changed, Lost, c_void_p)
ocf_event_subscribe = bind("ocf_event_subscribe", c_int, c_char_p, c_void_p, c_void_p, c_void_p, c_int)
oc_ev_get_fd = bind("oc_ev_get_fd", c_int)
oc_ev_get_event = bind("oc_ev_get_event", c_int, c_int, restype=c_void_p)
oc_ev_event_done = bind("oc_ev_event_done", c_void_p)


def text_at(address: int, length: int) -> str:
    return ctypes.string_at(address, length).decode(errors="backslashreplace")


def describe(update: Update) -> list[str]:
    lines = [f"snapshot at revision {update.revision}"] if update.is_snapshot else []
    for entry in update.entries[: update.entry_count]:
        lines.append(f"state {entry.key.decode()} = {text_at(entry.value, entry.length)}")
    return lines + [f"state {key.decode()} deleted" for key in update.deleted[: update.deleted_count]]


def take_event(subscription: int) -> str:
    address = oc_ev_get_event(subscription, 0)
    try:
        event = Event.from_address(address)
        return f"event {event.seq}: {text_at(address + event.offset, event.size - event.offset)}"
    finally:
        oc_ev_event_done(address)


def follow(prefix: str, topic: str) -> NoReturn:
    # ctypes swallows the exceptions of callbacks, so these only collect. They must outlive the session.
    lines: list[str] = []
    errors: list[OSError] = []
    changed = Changed(lambda _watch, update, _context: lines.extend(describe(update.contents)))
    lost = Lost(lambda _watch, number, _context: errors.append(error(number)))

    session = ocf_open(None)
    try:
        subscription = ocf_event_subscribe(session, topic.encode(), None, None, None, 60_000)
        ocf_state_watch(session, prefix.encode(), 0, changed, lost, None)
        callbacks, events = ocf_fd(session), oc_ev_get_fd(subscription)
        while not errors:
            readable, _, _ = select.select([callbacks, events], [], [])
            if callbacks in readable:
                ocf_dispatch(session, 0)
                for line in lines:
                    print(line, flush=True)
                lines.clear()
            if events in readable:
                print(take_event(subscription), flush=True)
        raise errors[0]
    finally:
        ocf_close(session)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--prefix", default="sample/", help="default: %(default)s")
    parser.add_argument("--topic", default="sample", help="default: %(default)s")
    arguments = parser.parse_args()
    try:
        follow(arguments.prefix, arguments.topic)
    except OSError as failure:
        sys.exit(f"{parser.prog}: {failure}")
    except KeyboardInterrupt:
        sys.exit(130)


if __name__ == "__main__":
    main()
