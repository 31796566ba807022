"""client.py FOLDER: the soak's Python client. Each round that succeeds adds a line to FOLDER/served-python."""
import itertools
import sys
import threading
import time
from collections.abc import Callable

from ocf_client import Client, OcfError

FOLDER = sys.argv[1]


def connect() -> Client:
    files = f"{FOLDER}/gateway"
    return Client(
        "10.78.0.1:5417", ca=f"{files}/gateway.crt", cert=f"{files}/client.crt", key=f"{files}/client.key",
        session_timeout=30)


def repeat(work: Callable[[int], None]) -> None:
    for number in itertools.count():
        try:
            work(number)
        except OcfError as error:
            print(work.__name__, repr(error), flush=True)
        time.sleep(0.2)


def watch_state(_: int) -> None:
    with cluster.state.watch("soak/", resynchronize=True) as updates:
        for _update in updates:
            has_update.set()


def read_events(_: int) -> None:
    with cluster.topic("soak").subscribe() as events:
        for _event in events:
            has_event.set()


def run_round(number: int) -> None:
    """Uses a new name wherever it can, because whatever is kept for each name is a leak."""
    with cluster.lock("soak"), cluster.lead(f"python-{number}"), cluster.ephemeral(f"soak/held/python-{number}"):
        cluster.state.set("soak/python", number)
        entry = cluster.state.get("soak/python")
        assert entry is not None and entry.value == number, entry
    cluster.topic("soak").publish(f"{number}")
    cluster.queue("soak").put(f"{number}")
    cluster.queue("soak").take().finish()
    if number % 20 == 0:
        with connect() as visitor:
            visitor.state.add("soak/visits")
    if has_update.is_set() and has_event.is_set():
        has_update.clear()
        has_event.clear()
        print(number, file=served)


cluster = connect()
has_update = threading.Event()
has_event = threading.Event()
for reader in (watch_state, read_events):
    threading.Thread(target=repeat, args=(reader,), daemon=True).start()
with open(f"{FOLDER}/served-python", "a", buffering=1) as served:
    repeat(run_round)
