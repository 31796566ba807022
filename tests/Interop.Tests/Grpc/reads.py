"""Writes through the gateway n1, and reads through n2, with every optional field left out. Prints the stale reads."""
import sys

sys.path.append(".")
import grpc, ocf_pb2 as ocf, ocf_pb2_grpc, ocf_v1_pb2 as v1, ocf_v1_pb2_grpc

one, other = (grpc.insecure_channel(f"unix:{name}.grpc") for name in ("n1", "n2"))
node, cluster = ocf_pb2_grpc.NodeStub(other), ocf_v1_pb2_grpc.CoordinationStub(other)


def read(way: int) -> object:
    if way == 2:
        return cluster.Get(v1.GetRequest(key="k")).text
    if way == 3:
        return next(cluster.Watch(v1.WatchRequest(prefix="k"))).entries[0].text
    return next(node.ReadState(ocf.ReadState(key="k", is_watch=way == 1))).state_told.entries[0].value


stale = 0
for i in range(400):
    change = ocf.ChangeState(writes=[ocf.StateWrite(key="k", value=str(i))])
    assert next(ocf_pb2_grpc.NodeStub(one).ChangeState(change)).state_changed.result.outcome == ocf.STATE_OUTCOME_DONE
    stale += read(i % 4) != str(i)
print("stale", stale, flush=True)
input()
print("known", read(0))
