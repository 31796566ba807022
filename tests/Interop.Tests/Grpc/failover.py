"""Takes the lead again after each loss, through whichever gateway has quorum. Its key must not tie it to one."""
from ocf_client import Client

cluster = Client("unix:n2.grpc,unix:n1.grpc", session_timeout=10)
key = cluster.ephemeral("schedulers/1")
while True:
    lead = cluster.lead("scheduler")
    print("leading on", cluster.leader("scheduler").holder, flush=True)
    lead.lost.wait()
    key.lost.wait()
