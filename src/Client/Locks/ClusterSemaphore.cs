using Ocf.Groups;
using Ocf.Locks;

namespace Ocf.Client;

/// <summary>Implements a distributed semaphore. Each permit is a <see cref="Hold"/>.</summary>
internal sealed class ClusterSemaphore(ElectionLines lines, string name, int limit) : IClusterSemaphore
{
    /// <summary>
    /// The timeout of a try without a wait. Even a free permit needs a commit, so the cluster must be given some time.
    /// </summary>
    private static readonly TimeSpan CommitTimeout = TimeSpan.FromSeconds(3);

    public async Task<IHold> AcquireAsync(CancellationToken cancellation = default)
    {
        for (var pause = TimeSpan.Zero; ; pause = NodeConnector.Longer(pause))
        {
            await ClientEnvironment.DelayAsync(pause, cancellation).ConfigureAwait(false);
            var hold = await Hold.TryPermitAsync(lines, NewRequest(), waited: default, cancellation)
                .ConfigureAwait(false);
            if (hold is not null) return hold;
        }
    }

    public async Task<IHold?> TryAcquireAsync(TimeSpan wait = default, CancellationToken cancellation = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(wait, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(wait, TakeLock.MaxPatience);
        // The first timeout ends the wait for other clients. The second also ends the wait for the cluster's answer.
        using var waited = new CancellationTokenSource(wait, ClientEnvironment.Time);
        using var over = ClientEnvironment.CreateLinkedSource(cancellation);
        over.CancelAfter(wait == TimeSpan.Zero ? CommitTimeout : wait + LockScope.Overtime);
        try
        {
            for (var pause = TimeSpan.Zero; ; pause = NodeConnector.Longer(pause))
            {
                await ClientEnvironment.DelayAsync(pause, over.Token).ConfigureAwait(false);
                var hold = await Hold.TryPermitAsync(lines, NewRequest(), waited.Token, over.Token)
                    .ConfigureAwait(false);
                if (hold is not null || waited.IsCancellationRequested) return hold;
            }
        }
        catch (OperationCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            // Connect once more to surface the error, so that a wrong socket path does not look like a busy semaphore.
            if (!lines.Link.Node.IsKnown)
            {
                var connection = await lines.Link.ConnectAsync(cancellation).ConfigureAwait(false);
                connection.Dispose();
            }

            return null;
        }
    }

    private HoldPermit NewRequest() => new(
        name, limit, ClientEnvironment.NewNumber(), LockOptions.Default.Program);
}
