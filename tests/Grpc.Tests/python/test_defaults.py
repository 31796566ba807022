"""A client with generated stubs leaves out the fields that it does not know."""

from unittest import TestCase

import grpc
from ocf_client import ocf_v1_pb2 as pb
from programs import LONG, connect, enter


class Defaults(TestCase):
    def setUp(self) -> None:
        self.client = enter(self, connect())
        self.channel = grpc.insecure_channel("unix:first", [("grpc.default_authority", "localhost")])
        self.addCleanup(self.channel.close)

    def call(self, method: str, request: bytes) -> bytes:
        send = self.channel.unary_unary(f"/ocf.v1.Coordination/{method}", response_deserializer=bytes)
        return send(request, LONG)

    def test_an_empty_request_is_refused_unless_it_only_reads(self) -> None:
        for method in {*pb.DESCRIPTOR.services_by_name["Coordination"].methods_by_name} - {"Ping", "List", "Watch"}:
            with self.subTest(method):
                self.assertRaisesRegex(grpc.RpcError, "INVALID_ARGUMENT", self.call, method, b"")

    def test_a_withdrawal_may_overtake_its_take(self) -> None:
        self.call("Withdraw", pb.WithdrawRequest(id=7).SerializeToString())
        take = pb.TakeRequest(queue="overtaken", id=7).SerializeToString()
        self.assertRaisesRegex(grpc.RpcError, "has withdrawn", self.call, "Take", take)

    def test_a_write_without_a_value_deletes_nothing(self) -> None:
        self.call("Add", pb.AddRequest(key="one").SerializeToString())
        for write in pb.Write(key="one"), pb.Write(key="one", delete=False):
            request = pb.ChangeRequest(writes=[write]).SerializeToString()
            self.assertRaisesRegex(grpc.RpcError, "INVALID_ARGUMENT", self.call, "Change", request)
        self.assertEqual(1, self.client.state.add("one", 0))
