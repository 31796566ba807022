"""What a call can raise."""


class OcfError(Exception):
    """The base of this package's errors."""


class RefusedError(OcfError):
    """The request is wrong or exceeds a limit. Nothing was changed."""


class ForbiddenError(RefusedError):
    """The certificate or the gateway's user lacks the right."""


class NotFoundError(RefusedError):
    """The queue has no such message."""


class ConflictError(OcfError):
    """An entry is not as expected. Nothing was changed."""


class WaitTimeoutError(OcfError, TimeoutError):
    """The lock, permit, lead or job has not come in time."""


class LostError(OcfError):
    """The hold or job was lost, and another client may have had it meanwhile."""


class CompactedError(OcfError):
    """A watch cannot go on without a gap."""


class UnavailableError(OcfError):
    """No gateway with quorum answers. Nothing was changed."""


class OutcomeUnknownError(OcfError):
    """The change may have been made, or may yet be. Read before you repeat it."""


class Disconnected(OutcomeUnknownError):
    """The session has ended during the call. Whatever is no change is repeated in the next one."""
