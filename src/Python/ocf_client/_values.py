"""What the cluster returns."""

from dataclasses import dataclass
from enum import Enum, IntEnum
from typing import Optional, Union

from . import ocf_v1_pb2 as pb

Value = Union[str, bytes, int]


class Priority(IntEnum):
    """Of an event or message, with the numbers of `ocf queue put --priority`."""

    URGENT = 0
    HIGH = 1
    RAISED = 2
    NORMAL = 3


class QueueOrder(Enum):
    """When later messages may pass a message."""

    DEFAULT = "default"
    """After its first ten attempts, and while another worker has it."""
    STRICT = "strict"
    """Never: they wait until it is finished, removed or set aside."""
    LOOSE = "loose"
    """After its first attempt, and while another worker has it."""


@dataclass(frozen=True)
class Entry:
    """An entry of the replicated state. Its value has the type with which it was written."""

    key: str
    value: Value
    revision: int
    """That of its last change."""
    created: int
    """The revision that made it. Of a held entry this is the token of the holder."""
    holder: Optional[str]
    """The node whose client holds it."""


@dataclass(frozen=True)
class Update:
    """What one revision has changed under a prefix."""

    revision: int
    is_snapshot: bool
    """The entries are all that there are: forget the earlier ones."""
    entries: tuple[Entry, ...]
    deleted: tuple[str, ...]


@dataclass(frozen=True)
class Event:
    """An event of a topic."""

    number: int
    value: Union[str, bytes]
    subject: str
    priority: Priority
    publisher: str
    missed: int
    """So many events before this one were dropped."""


@dataclass(frozen=True)
class QueueMessage:
    """A message that is not finished."""

    number: int
    text: str
    priority: Priority
    attempts: int
    has_failed: bool
    holder: Optional[str]
    """The node whose worker has it."""


def encode_priority(priority: Priority) -> str:
    return f"PRIORITY_{Priority(priority).name}"


def decode_priority(priority: pb.Priority) -> Priority:
    return Priority(Priority.NORMAL - priority)
