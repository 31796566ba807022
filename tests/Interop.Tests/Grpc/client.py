"""client.py NAME: one connection with NAME's certificate. Each input line is `METHOD FIELDS`, or `cancel`."""
import os, sys, threading
from pathlib import Path

sys.path.append(".")
import grpc, ocf_pb2, ocf_pb2_grpc
from google.protobuf import text_format


def show(call: grpc.Call) -> None:
    try:
        for answer in call:
            is_lock = answer.HasField("lock_told")
            outcome = ocf_pb2.LockOutcome.Name(answer.lock_told.outcome) if is_lock else ""
            os.write(1, f"{text_format.MessageToString(answer, as_one_line=True)} {outcome}\n".encode())
    except grpc.RpcError:
        pass
    os.write(1, f"{call.code()} {call.details()}\n".encode())


name = sys.argv[1]
if name == "plaintext":
    channel = grpc.insecure_channel("n1:5417")
else:
    files = ["gateway.crt"] + ([] if name == "anonymous" else [f"{name}.key", f"{name}.crt"])
    channel = grpc.secure_channel("n1:5417", grpc.ssl_channel_credentials(*(Path(f).read_bytes() for f in files)))
node = ocf_pb2_grpc.NodeStub(channel)
call: grpc.Call
for line in sys.stdin:
    method, _, fields = line.strip().partition(" ")
    if method == "cancel":
        call.cancel()
    else:
        call = getattr(node, method)(text_format.Parse(fields, getattr(ocf_pb2, method)()))
        threading.Thread(target=show, args=[call]).start()
