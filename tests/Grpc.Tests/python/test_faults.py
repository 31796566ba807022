"""The node, the gateway or the client ends or hangs."""

import subprocess
import sys
from unittest import TestCase
from unittest.mock import patch

import ocf_client as ocf
from programs import LONG, connect, first, node, second, until


class Faults(TestCase):
    def test_a_holder_notices_that_its_gateway_or_node_hangs(self) -> None:
        for program in first, node:
            with connect(session_timeout=2) as client:
                lost: list[ocf.Hold] = []
                hold = client.lock("hangs", on_lost=lost.append)
                with program.frozen():
                    until(lambda: lost)
                self.assertRaisesRegex(ocf.LostError, "no answer for 2 s", hold.check)
                self.assertGreater(client.lock("hangs").token, hold.token)

    def test_the_gateway_ends_the_holds_on_a_frozen_node(self) -> None:
        with connect("unix:second") as client:
            holds = [client.lock("frozen"), client.lead("frozen")]
            with node.frozen():
                until(lambda: all(hold.lost for hold in holds))
            for hold in holds:
                self.assertRaisesRegex(ocf.LostError, "the hold is lost", hold.check)

    def test_a_holder_that_wakes_from_a_pause_knows_at_once(self) -> None:
        with connect() as client:
            hold = client.lock("paused")
            with patch("ocf_client._session.now", return_value=float("inf")):
                self.assertTrue(hold.lost.is_set())

    def test_a_client_that_ends_frees_what_it_held(self) -> None:
        program = f"""import os, ocf_client
client = ocf_client.Client("unix:first", session_timeout={LONG})
client.lock("ends"), client.lead("ends"), client.semaphore("ends", 1)
job = client.queue("ends").take()
"""
        with connect() as client:
            for end in "pass", "os._exit(0)":
                client.queue("ends").put(end)
                ended = subprocess.run([sys.executable, "-c", program + end], capture_output=True, timeout=LONG)
                self.assertEqual(0, ended.returncode, ended.stderr)
                with client.lock("ends"), client.lead("ends"), client.semaphore("ends", 1):
                    with client.queue("ends").take() as job:
                        self.assertEqual(2, job.attempt)

    def test_feeds_move_to_the_next_gateway_and_outlast_the_node(self) -> None:
        connect("unix:second").close()
        with connect() as writer, connect("unix:second,unix:first") as client:
            writer.state.set("moves/a", 1)
            updates, events = client.state.watch("moves/"), client.topic("moves").subscribe()
            next(updates)
            hold = client.lock("moves")
            with second.killed():
                until(lambda: hold.lost)
                writer.state.set("moves/b", 2)
                writer.topic("moves").publish("meanwhile")
                self.assertEqual(["moves/b"], [entry.key for entry in next(updates).entries])
                self.assertEqual("meanwhile", next(events).value)
            hold = client.lock("moves")
            client.queue("moves").put("")
            job = client.queue("moves").take()
            with node.killed():
                until(lambda: hold.lost)
                self.assertRaises((ocf.LostError, ocf.OutcomeUnknownError), job.finish)
            with connect() as later:
                later.state.delete("moves/a")
            self.assertEqual(("moves/a",), next(updates).deleted)

    def test_a_change_without_an_answer_is_in_doubt(self) -> None:
        with connect() as client, first.frozen(), patch.object(client._gateways, "request_timeout", 0.1):
            self.assertRaises(ocf.OutcomeUnknownError, client.state.add, "doubt")
            self.assertRaises(ocf.UnavailableError, client.state.get, "doubt")
