using Ocf.Hosting;
using Ocf.Locks;

namespace Ocf.Native;

/// <summary>Translates the lock manager's answers into errno values.</summary>
internal static class LockFaults
{
    /// <summary>Returns the error for an answer, or null if the request succeeded.</summary>
    public static ErrnoException? FromResponse(ClientTold response, string name)
    {
        var (errno, reason) = response switch
        {
            { Answer: LockTold answer } => TranslateOutcome(answer),
            { Status: ClientStatus.Answered } => default,
            { Status: ClientStatus.Lost } => (Errno.ENOLCK, "the node has dropped answers; open the lockspace again"),
            { Status: ClientStatus.Forbidden } => (Errno.EACCES, response.Why),
            { Status: ClientStatus.TryAgain } => (Errno.ENOBUFS, response.Why),
            _ => (Errno.EINVAL, response.Why),
        };
        return errno == default ? null : new(errno, $"'{name}': {reason}");
    }

    /// <summary>Returns the errno value and the message for an outcome, or the default value for a success.</summary>
    private static (Errno, string) TranslateOutcome(LockTold response) => response.Outcome switch
    {
        LockOutcome.Granted or LockOutcome.Done or LockOutcome.Released => default,
        LockOutcome.Busy => (Errno.EAGAIN, "a conflicting lock is held or requested, by this client or another"),
        LockOutcome.TimedOut or LockOutcome.Unavailable => (Errno.EAGAIN, "no locks are granted now; see 'ocf status'"),
        LockOutcome.Deadlock => (Errno.EDEADLK, "the request would deadlock"),
        LockOutcome.Cancelled => (Errno.ECANCELED, "the request was cancelled"),
        LockOutcome.NotFound => (Errno.ENOENT, "there is no such lockspace or orphan"),
        LockOutcome.Mismatch => (Errno.EINVAL, "the lockspace exists with other options"),
        LockOutcome.Forbidden => (Errno.EACCES, "the lockspace is restricted to administrators"),
        LockOutcome.Full =>
            (Errno.ENOBUFS, $"a node has at most {LockLimits.OnNode} locks, and {LockLimits.OnName} of one name"),
        LockOutcome.Invalid => (Errno.EINVAL, response.Why),
        LockOutcome.Lost or LockOutcome.ParentNotGranted =>
            (Errno.ENOLCK, "the node has lost its lease or leaves the cluster; open the lockspace again"),
        _ => (Errno.EIO, $"unexpected answer {response.Outcome}"),
    };
}
