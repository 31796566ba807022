using Ocf.Groups;

namespace Ocf.Client;

/// <summary>
/// Acquires the lead in an election and keeps it by renewing a lease. The leader holds <c>elections/NAME</c>, as in any
/// election, and periodically rewrites <c>leases/NAME</c>. A candidate that sees neither entry change for a whole lease
/// period removes both, on condition that they are still unchanged. The cluster then gives the lead to the next client.
/// </summary>
/// <remarks>The rules are in <see cref="LeaseTerms"/>, so that the simulator runs them too.</remarks>
internal sealed class LeasedElection(
    HoldConnectionPool connections, LeaseStateClient stateClient, string election, TimeSpan duration)
{
    private readonly LeaseTerms _terms = new(election, duration);

    public async Task<Hold> AcquireAsync(string text, CancellationToken cancellation)
    {
        if (duration < TimeSpan.FromMilliseconds(100) || duration > TimeSpan.FromHours(1))
            throw new RequestRefusedException($"a lease lasts from 0.1 to 3600 seconds, not {duration.TotalSeconds}");
        var entry = _terms.Candidacy(text);
        while (true)
        {
            var hold = await WaitForLeadAsync(entry, cancellation).ConfigureAwait(false);
            var isLeased = false;
            try
            {
                // The grant may be stale when it arrives, so the lead counts only from its first renewal.
                isLeased = await TryRenewAsync(hold, cancellation).ConfigureAwait(false);
                if (isLeased) return hold.WithLease(RunRenewalLoopAsync(hold), () => ResignAsync(hold));
            }
            finally
            {
                // If the first renewal has failed, give the lead up, and stand for election again.
                if (!isLeased) await hold.DisposeAsync().ConfigureAwait(false);
            }
        }
    }

    /// <summary>Waits for the lead. Meanwhile this client watches for the expiry of the leader's lease.</summary>
    private async Task<Hold> WaitForLeadAsync(HoldEntry entry, CancellationToken cancellation)
    {
        stateClient.AddCandidate(election, duration);
        try
        {
            return await Hold.AcquireAsync(connections, entry, cancellation).ConfigureAwait(false);
        }
        finally
        {
            stateClient.RemoveCandidate(election, duration);
        }
    }

    /// <summary>
    /// Renews the lease periodically. The loop ends when <c>hold.Lost</c> is cancelled, because the lead was lost or
    /// released. A failed renewal needs no handling: the lead expires locally unless a later renewal succeeds.
    /// </summary>
    private async Task RunRenewalLoopAsync(Hold hold)
    {
        while (true)
        {
            await Task.Delay(_terms.BetweenRenewals, connections.Link.Time, hold.Lost).ConfigureAwait(false);
            await TryRenewAsync(hold, hold.Lost).ConfigureAwait(false);
        }
    }

    private async Task ResignAsync(Hold hold)
    {
        using var timeout = new CancellationTokenSource(duration, ClientEnvironment.Time);
        await stateClient.TryChangeAsync(_terms.Resignation(hold.Token), timeout.Token).ConfigureAwait(false);
    }

    /// <summary>Renews the lease once, and on success postpones the local expiry of the lead.</summary>
    private async Task<bool> TryRenewAsync(Hold hold, CancellationToken cancellation)
    {
        var sentAt = connections.Link.Time.GetTimestamp();
        var isRenewed = await stateClient.TryChangeAsync(_terms.Renewal(hold.Token), cancellation)
            .ConfigureAwait(false);
        // Count the validity from when the request was sent, because the cluster may have applied it right then.
        var remaining = _terms.Validity - connections.Link.Time.GetElapsedTime(sentAt);
        if (!isRenewed || remaining <= TimeSpan.Zero) return false;
        hold.SetExpiry(remaining);
        return true;
    }
}
