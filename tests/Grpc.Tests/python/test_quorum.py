"""A gateway reports that its node has no quorum. `ApplicationTests` in Interop.Tests cuts a real node off."""

from collections import Counter
from unittest import TestCase
from unittest.mock import patch

import ocf_client as ocf
from google.protobuf.message import Message
from ocf_client._session import M, Session
from programs import LONG, connect, enter, until


class Quorum(TestCase):
    def setUp(self) -> None:
        self.isolated: set[str] = set()
        self.pings: Counter[str] = Counter()
        self.clock = 0.0
        real_ping = Session._ping

        def ping(session: Session, _: float) -> bool:
            """Only pings without quorum move the clock, and only until the timeout, so no session expires."""
            self.pings[session.address] += 1
            if session.address == "unix:first" and self.isolated:
                self.clock = min(self.clock + LONG / 8, LONG)
            return real_ping(session, LONG) and session.address not in self.isolated

        for gateway in "unix:first", "unix:second":
            with connect(gateway) as client:
                client.state.set("quorum", "")
        enter(self, patch.object(Session, "_ping", ping))
        enter(self, patch("ocf_client._session.now", lambda: self.clock))
        enter(self, patch("ocf_client._session._PINGS_PER_TIMEOUT", LONG * 20))
        self.client = enter(self, connect("unix:first,unix:second"))

    def test_a_client_moves_to_the_majority_without_its_key_and_with_its_lock(self) -> None:
        key, updates = self.client.ephemeral("left"), self.client.state.watch("moved")
        session = self.client._gateways.session()
        next(updates)
        with self.client.lock("stays"):
            self.isolated.add("unix:first")
            until(lambda: key.lost)
            self.assertRaisesRegex(ocf.LostError, "no quorum", key.check)
            self.assertEqual("unix:second", self.client._gateways.session().address)
            self.assertEqual(self.client.state.set("moved", ""), next(updates).revision)
        until(lambda: not session.is_valid())

    def test_a_key_stays_while_no_gateway_has_quorum(self) -> None:
        with self.client.ephemeral("kept") as key:
            self.isolated.update(["unix:first", "unix:second"])
            until(lambda: self.pings["unix:second"] > 2 or key.lost)
            self.assertFalse(key.lost)

    def test_a_slow_release_of_the_last_hold_without_quorum_is_no_loss(self) -> None:
        session = self.client._gateways.session()
        real_call = session.call

        def call(method: str, request: Message, response: type[M], timeout: float) -> M:
            answer = real_call(method, request, response, timeout)
            if method == "Release":
                pings = self.pings["unix:first"]
                until(lambda: self.pings["unix:first"] > pings + 10 or not session.is_valid())
                self.assertTrue(session.is_valid(), "the session has ended before the answer to the release")
            return answer

        with patch.object(session, "call", call), self.client.ephemeral("released"):
            self.isolated.update(["unix:first", "unix:second"])
            until(lambda: self.pings["unix:second"] > 0)
