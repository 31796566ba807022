"""Gives back what a cancelled `asyncio.to_thread(client.lock, name)` has taken.

asyncio lets the thread go on and drops its result. A finalizer cannot release that Hold, because programs drop one on
purpose to keep a lock for life. No public interface tells the two apart, so this module reads the executor's frames.
Where they are not as expected, it does nothing, and the lock stays.
"""

from __future__ import annotations

import inspect
import sys
import threading
from collections.abc import Callable
from contextlib import suppress
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    import asyncio

_PACKAGE = __name__.removesuffix("_to_thread")


def undo_if_cancelled(undo: Callable[[], object]) -> None:
    def on_done(future: asyncio.Future[object]) -> None:
        if future.cancelled():
            threading.Thread(target=undo, name="ocf-undo", daemon=True).start()

    if (awaited := _awaited_future()) is None:
        return
    if awaited.cancelled():
        undo()
    else:
        with suppress(RuntimeError):  # The loop is closed.
            awaited.get_loop().call_soon_threadsafe(awaited.add_done_callback, on_done)


def _awaited_future() -> asyncio.Future[object] | None:
    """None if a function of the application is between the executor and us, for that gets the result and may use it."""
    frame = sys._getframe().f_back
    while frame and frame.f_globals.get("__name__", "").startswith(_PACKAGE):
        frame = frame.f_back
    while frame and frame.f_globals.get("__name__") == "concurrent.futures.thread":
        work = getattr(frame.f_locals.get("self"), "future", None)
        for callback in getattr(work, "_done_callbacks", ()):
            if inspect.isfunction(callback) and callback.__module__ == "asyncio.futures":
                return inspect.getclosurevars(callback).nonlocals.get("destination")
        frame = frame.f_back
    return None
