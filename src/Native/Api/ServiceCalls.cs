using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Native;

/// <summary>
/// Extension methods for the blocking calls of the C API. They distinguish lost quorum from a lost node, which the .NET
/// client's exceptions do not.
/// </summary>
internal static class ServiceCalls
{
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Changes the replicated state, retrying while there is no quorum until the caller's timeout expires.
    /// </summary>
    public static T ChangeWithRetry<T>(
        this Session session, Func<CancellationToken, Task<T>> change, TimeSpan timeout) =>
        session.Wait(async cancellation =>
        {
            while (true)
                try
                {
                    return await change(cancellation);
                }
                catch (NodeUnavailableException)
                {
                    // Nothing was changed. If the node is gone, the session ends and cancels the delay.
                    await Task.Delay(RetryDelay, cancellation);
                }
        }, timeout);

    /// <summary>
    /// Makes a request to a barrier or voting group, and translates its failure into an error number.
    /// </summary>
    public static T CallService<T>(
        this Session session, Func<CancellationToken, Task<T>> call, TimeSpan timeout, string? awaited = null) =>
        session.Wait(async cancellation =>
        {
            try
            {
                return await call(cancellation);
            }
            catch (Exception fault)
            {
                throw await session.TranslateErrorAsync(fault);
            }
        }, timeout, awaited);

    /// <summary>
    /// Translates an exception of the .NET client into one with an error number. Returns it unchanged if none applies.
    /// </summary>
    public static async Task<Exception> TranslateErrorAsync(this Session session, Exception fault)
    {
        if (fault is OutcomeUnknownException && await HasNodeEndedAsync(session))
            return session.CreateEndedError();
        Errno? errno = fault switch
        {
            OutcomeUnknownException => Errno.ECONNRESET,
            BarrierBrokenException => Errno.EPIPE,
            RequestRefusedException { Reason: RefusalReason.Busy } => Errno.EBUSY,
            RequestRefusedException { Reason: RefusalReason.Full } => Errno.ENOBUFS,
            RequestRefusedException { Reason: RefusalReason.OtherRules } => Errno.EEXIST,
            RequestRefusedException { Reason: RefusalReason.Expelled or RefusalReason.NotAdmitted } => Errno.EPERM,
            _ => null,
        };
        return errno is { } known ? new ErrnoException(known, fault.Message) : fault;
    }

    /// <summary>
    /// Checks whether the node has ended. A dying node's connections close in any order, so the session may not know
    /// yet.
    /// </summary>
    private static async Task<bool> HasNodeEndedAsync(Session session)
    {
        using var probeTimeout = CancellationTokenSource.CreateLinkedTokenSource(session.Ended);
        probeTimeout.CancelAfter(ProbeTimeout);
        Task probe = session.Cluster.GetMembershipAsync(probeTimeout.Token);
        await probe.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return session.Ended.IsCancellationRequested || probe.Exception?.InnerException is NodeUnavailableException;
    }
}
