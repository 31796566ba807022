"""forking.py GATEWAY FUNCTION [ARGUMENT...]: programs that fork while they hold a lock. `test_fork` runs them."""

import asyncio
import multiprocessing
import os
import pickle
import signal
import socket
import subprocess
import sys
import threading
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from unittest import TestCase

import ocf_client as ocf

LONG = 300
GATEWAY = sys.argv[1]
check = TestCase()


def connect(session_timeout: float = LONG) -> ocf.Client:
    cert, key = (None, None) if GATEWAY.startswith("unix:") else ("tls.crt", "tls.key")
    return ocf.Client(GATEWAY, ca=cert, cert=cert, key=key, session_timeout=session_timeout, request_timeout=LONG)


cluster = connect()


def in_child(work: Callable[[], object]) -> None:
    """The child leaves through the parent's `with` blocks and exit handlers, and the interpreter's finalizers."""
    if (child := os.fork()) == 0:
        work()
        sys.exit(0)
    check.assertEqual((child, 0), os.waitpid(child, 0))


def count(key: str) -> int:
    with connect() as own, own.lock(key):
        return cluster.state.add(key)


def pool(start_method: str) -> None:
    with cluster.lead("pool") as lead, multiprocessing.get_context(start_method).Pool(2) as workers:
        check.assertCountEqual(range(1, 9), workers.map(count, [f"pool/{lead.token}"] * 8))
        check.assertRaisesRegex(TypeError, "make one there", pickle.dumps, cluster)
        check.assertRaisesRegex(TypeError, "send its token", pickle.dumps, lead)


def exits() -> None:
    def child() -> None:
        check.assertTrue(hold.lost.wait())
        check.assertRaisesRegex(ocf.LostError, "after the fork", hold.check)
        check.assertRaisesRegex(ocf.LostError, "after the fork", job.finish)
        hold.release()
        check.assertRaises(ocf.WaitTimeoutError, cluster.lock, "exits", timeout=0)
        check.assertEqual(cluster.state.set("exits/a", 1), next(updates).revision)
        check.assertRaises(ChildProcessError, os.wait)
        theirs.send(b"!")

    ours, theirs = socket.socketpair()
    socket.setdefaulttimeout(LONG)
    cluster.queue("exits").put("")
    with cluster.lock("exits") as hold, cluster.queue("exits").take() as job, cluster.state.watch("exits/") as updates:
        next(updates)
        in_child(child)
        if (leaver := os.fork()) == 0:
            return
        check.assertEqual((leaver, 0), os.waitpid(leaver, 0))
        subprocess.run("true", preexec_fn=os.setsid, check=True)
        check.assertEqual("exits/a", next(updates).entries[0].key)
        check.assertEqual((b"!", True), (ours.recv(1), os.get_blocking(ours.fileno())))


def busy() -> None:
    def churn() -> None:
        while not hold.lost:
            with connect() as other, other.lock("churn"), cluster.lock("churned"):
                cluster.state.get("busy")

    with cluster.lock("busy") as hold:
        thread = threading.Thread(target=churn)
        thread.start()
        for _ in range(20):
            in_child(lambda: None)
        in_child(lambda: count("busy/count"))
        check.assertTrue(thread.is_alive())
    thread.join()


def idle() -> None:
    """Without an open stream Debian's grpcio closes its socket in the child, and may still write to that number."""

    def is_tcp(descriptor: Path) -> bool:
        """The link to a relay is not grpcio's, and the child closes it."""
        with socket.socket(fileno=os.dup(int(descriptor.name))) as copy:
            return copy.family != socket.AF_UNIX

    cluster.state.set("idle", 1)
    sockets = [each for each in Path("/proc/self/fd").iterdir() if each.is_socket() and is_tcp(each)]
    check.assertEqual(os.environ.get("GRPC_ENABLE_FORK_SUPPORT") == "1", not sockets)
    if (child := os.fork()) == 0:
        os._exit(not (all(each.exists() for each in sockets) and cluster.state.get("idle")))
    check.assertEqual((child, 0), os.waitpid(child, 0))


def killed() -> None:
    cluster.lock("killed")
    workers = ProcessPoolExecutor(1, multiprocessing.get_context("fork"))
    print(workers.submit(str, "held").result(), flush=True)
    os.kill(os.getpid(), signal.SIGKILL)


def frozen() -> None:
    connect(session_timeout=20).lock("frozen child")
    print("held", flush=True)
    os.kill(os.getpid(), signal.SIGSTOP)


def daemon() -> None:
    with check.assertRaisesRegex(ocf.LostError, "after the fork"), cluster.lock("daemon") as earlier:
        for _ in range(2):
            if os.fork():
                os._exit(0)
        os.closerange(3, 1024)
        os.close(0)
    with cluster.lock("daemon") as later:
        print(later.token > earlier.token, flush=True)


def relay_ends() -> None:
    def is_ours(environment: Path) -> bool:
        try:
            return f"RELAY_OF={mark}".encode() in environment.read_bytes()
        except OSError:
            return False

    mark = os.environ["RELAY_OF"] = os.urandom(16).hex()
    with cluster.lock("relay"):
        [relay] = [int(each.parent.name) for each in Path("/proc").glob("[0-9]*/environ") if is_ours(each)]
        os.kill(relay, signal.SIGTERM)
    hold = cluster.lock("relay")
    os.kill(relay, signal.SIGKILL)
    hold.lost.wait()
    check.assertGreater(cluster.lock("relay").token, hold.token)


def no_interpreter() -> None:
    sys.executable = sys.exec_prefix = "/absent"
    check.assertRaisesRegex(ocf.RefusedError, "make the first Client after the fork", connect)


def awaits() -> None:
    async def add() -> int:
        async with client.lock("awaits"):
            return await client.state.add("awaits")

    client = ocf.AsyncClient(GATEWAY, session_timeout=LONG, request_timeout=LONG)
    before = asyncio.run(add())
    in_child(lambda: asyncio.run(add()))
    check.assertEqual(before + 2, asyncio.run(add()))


def forked(function: str) -> None:
    """Runs it in a child, which has a relay."""
    if os.fork() == 0:
        globals()[function]()
    else:
        sys.exit(os.waitstatus_to_exitcode(os.wait()[1]))


if __name__ == "__main__":
    globals()[sys.argv[2]](*sys.argv[3:])
