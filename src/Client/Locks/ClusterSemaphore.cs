using Ocf.Groups;
using Ocf.Locks;

namespace Ocf.Client;

/// <summary>Implements a distributed semaphore. Each permit is a <see cref="Hold"/>.</summary>
internal sealed class ClusterSemaphore(HoldConnectionPool connections, string name, int limit) : IClusterSemaphore
{
    /// <summary>
    /// The timeout of <see cref="TryAcquireAsync"/> when its wait is zero. Even a free permit needs a commit, so the
    /// cluster must be given some time.
    /// </summary>
    private static readonly TimeSpan CommitTimeout = TimeSpan.FromSeconds(3);

    public async Task<IHold> AcquireAsync(CancellationToken cancellation = default)
    {
        for (var backoff = TimeSpan.Zero; ; backoff = NodeConnector.NextRetryDelay(backoff))
        {
            await ClientEnvironment.DelayAsync(backoff, cancellation).ConfigureAwait(false);
            var hold = await Hold.TryAcquirePermitAsync(connections, NewRequest(), queueTimeout: default, cancellation)
                .ConfigureAwait(false);
            if (hold is not null) return hold;
        }
    }

    public async Task<IHold?> TryAcquireAsync(TimeSpan wait = default, CancellationToken cancellation = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(wait, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(wait, TakeLock.MaxPatience);
        // The first timeout ends the wait for other clients. The second also ends the wait for the cluster's answer.
        using var queueTimeout = new CancellationTokenSource(wait, ClientEnvironment.Time);
        using var overallTimeout = ClientEnvironment.CreateLinkedSource(cancellation);
        overallTimeout.CancelAfter(wait == TimeSpan.Zero ? CommitTimeout : wait + LockScope.TimeoutMargin);
        try
        {
            for (var backoff = TimeSpan.Zero; ; backoff = NodeConnector.NextRetryDelay(backoff))
            {
                await ClientEnvironment.DelayAsync(backoff, overallTimeout.Token).ConfigureAwait(false);
                var hold = await Hold.TryAcquirePermitAsync(
                    connections, NewRequest(), queueTimeout.Token, overallTimeout.Token)
                    .ConfigureAwait(false);
                if (hold is not null || queueTimeout.IsCancellationRequested) return hold;
            }
        }
        catch (OperationCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            // The timeout has expired. If no node is known to exist here, connect once more so that the connection
            // error is thrown. Otherwise a wrong socket path would look like a busy semaphore.
            if (!connections.Link.Node.IsNodeKnown)
            {
                var connection = await connections.Link.ConnectAsync(cancellation).ConfigureAwait(false);
                connection.Dispose();
            }

            return null;
        }
    }

    private HoldPermit NewRequest() => new(
        name, limit, ClientEnvironment.NewRandomNumber(), LockOptions.Default.Program);
}
