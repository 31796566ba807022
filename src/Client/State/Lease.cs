using Ocf.Groups;

namespace Ocf.Client;

/// <summary>
/// Acquires the lead in an election and keeps it by renewing a lease. The leader holds <c>elections/NAME</c>, as in any
/// election, and periodically rewrites <c>leases/NAME</c>. A candidate that sees neither entry change for a whole lease
/// period removes both, on condition that they are still unchanged. The cluster then gives the lead to the next client.
/// </summary>
/// <remarks>The rules are in <see cref="LeaseTerms"/>, so that the simulator runs them too.</remarks>
internal sealed class Lease(ElectionLines lines, LeaseTraffic traffic, string election, TimeSpan length)
{
    private readonly LeaseTerms _terms = new(election, length);

    public async Task<Hold> AcquireAsync(string text, CancellationToken cancellation)
    {
        if (length < TimeSpan.FromMilliseconds(100) || length > TimeSpan.FromHours(1))
            throw new RequestRefusedException($"a lease lasts from 0.1 to 3600 seconds, not {length.TotalSeconds}");
        var entry = _terms.Candidacy(text);
        while (true)
        {
            var hold = await WaitAsync(entry, cancellation).ConfigureAwait(false);
            var isLeased = false;
            try
            {
                // The grant may be stale when it arrives, so the lead counts only from its first renewal.
                isLeased = await TryRenewAsync(hold, cancellation).ConfigureAwait(false);
                if (isLeased) return hold.With(KeepAsync(hold), () => GiveBackAsync(hold));
            }
            finally
            {
                if (!isLeased) await hold.DisposeAsync().ConfigureAwait(false);
            }
        }
    }

    /// <summary>Waits for the lead. Meanwhile this client watches for the expiry of the leader's lease.</summary>
    private async Task<Hold> WaitAsync(HoldEntry entry, CancellationToken cancellation)
    {
        traffic.AddCandidate(election, length);
        try
        {
            return await Hold.AcquireAsync(lines, entry, cancellation).ConfigureAwait(false);
        }
        finally
        {
            traffic.RemoveCandidate(election, length);
        }
    }

    /// <summary>Renews the lease periodically. It ends by cancellation, when the lead is lost or released.</summary>
    private async Task KeepAsync(Hold hold)
    {
        while (true)
        {
            await Task.Delay(_terms.BetweenRenewals, lines.Link.Time, hold.Lost).ConfigureAwait(false);
            await TryRenewAsync(hold, hold.Lost).ConfigureAwait(false);
        }
    }

    private async Task GiveBackAsync(Hold hold)
    {
        using var limit = new CancellationTokenSource(length, ClientEnvironment.Time);
        await traffic.TryChangeAsync(_terms.Resignation(hold.Token), limit.Token).ConfigureAwait(false);
    }

    /// <summary>Renews the lease once, and on success postpones the local expiry of the lead.</summary>
    private async Task<bool> TryRenewAsync(Hold hold, CancellationToken cancellation)
    {
        var asked = lines.Link.Time.GetTimestamp();
        var isDone = await traffic.TryChangeAsync(_terms.Renewal(hold.Token), cancellation)
            .ConfigureAwait(false);
        // Count the validity from when the request was sent, because the cluster may have applied it right then.
        var rest = _terms.Validity - lines.Link.Time.GetElapsedTime(asked);
        if (!isDone || rest <= TimeSpan.Zero) return false;
        hold.LoseAfter(rest);
        return true;
    }
}
