"""Locks, elections, state, events and queues of an Ocf cluster, through the gateway ocf-grpc.

    with Client("alice:5417", ca="gateway.crt", cert="billing.crt", key="billing.key") as cluster:
        with cluster.lock("invoices") as hold:
            while not hold.lost.wait(1):
                write_invoices(fencing_token=hold.token)
"""

from ._async_client import AsyncClient, AsyncQueue, AsyncState, AsyncTopic
from ._async_handles import AsyncFeed, AsyncHold, AsyncJob
from ._bridge import Pending
from ._client import Client
from ._errors import (
    CompactedError,
    ConflictError,
    ForbiddenError,
    LostError,
    NotFoundError,
    OcfError,
    OutcomeUnknownError,
    RefusedError,
    UnavailableError,
    WaitTimeoutError,
)
from ._feed import Feed
from ._hold import Hold
from ._queue import Job, Queue
from ._state import State
from ._topic import Topic
from ._values import Entry, Event, Priority, QueueMessage, QueueOrder, Update, Value

__all__ = [
    "AsyncClient", "AsyncFeed", "AsyncHold", "AsyncJob", "AsyncQueue", "AsyncState", "AsyncTopic", "Client",
    "CompactedError", "ConflictError", "Entry", "Event", "Feed", "ForbiddenError", "Hold", "Job", "LostError",
    "NotFoundError", "OcfError", "OutcomeUnknownError", "Pending", "Priority", "Queue", "QueueMessage", "QueueOrder",
    "RefusedError", "State", "Topic", "UnavailableError", "Update", "Value", "WaitTimeoutError",
]
