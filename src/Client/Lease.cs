using System.Diagnostics;
using System.Globalization;
using Ocf.Groups;

namespace Ocf.Client;

/// <summary>
/// The lead in an election, for as long as it is renewed. The leader holds <c>elections/NAME</c> as any other, and
/// writes <c>leases/NAME</c> again and again. A candidate that sees neither change for a whole lease removes both,
/// unless one of them changes first. The cluster then gives the lead to the next program.
/// </summary>
/// <remarks>
/// The leader counts from before it asks for a renewal, and a candidate from after it has seen one. So no clocks are
/// compared, and their rates may differ by a tenth.
/// </remarks>
internal sealed class Lease(Cluster cluster, string election, TimeSpan length)
{
    /// <summary>Begins the last line of the held entry. A leader without that line never loses a lease.</summary>
    private const string Mark = "\nlease-ms=";

    private readonly string _lead = $"elections/{election}";
    private readonly string _renewal = $"leases/{election}";

    public async Task<Hold> TakeAsync(string text, CancellationToken cancellation)
    {
        if (length < TimeSpan.FromMilliseconds(100) || length > TimeSpan.FromHours(1))
            throw new RequestRefusedException($"a lease lasts from 0.1 to 3600 seconds, not {length.TotalSeconds}");
        var entry = new HoldEntry(_lead, $"{text}{Mark}{(long)length.TotalMilliseconds}", IsExclusive: true);
        while (true)
        {
            var hold = await WaitAsync(entry, cancellation).ConfigureAwait(false);
            var isLeased = false;
            try
            {
                // The lead may be old news when it arrives, so it counts only from its first renewal.
                isLeased = await TryRenewAsync(hold, cancellation).ConfigureAwait(false);
                if (isLeased) return hold.With(KeepAsync(hold), () => GiveBackAsync(hold));
            }
            finally
            {
                if (!isLeased) await hold.DisposeAsync().ConfigureAwait(false);
            }
        }
    }

    private async Task<Hold> WaitAsync(HoldEntry entry, CancellationToken cancellation)
    {
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var watching = EndExpiredAsync(waiting.Token);
        try
        {
            return await Hold.TakeAsync(cluster, entry, cancellation).ConfigureAwait(false);
        }
        finally
        {
            await waiting.CancelAsync().ConfigureAwait(false);
            await watching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Takes the lead from each leader whose lease runs out, until it is cancelled.</summary>
    private async Task EndExpiredAsync(CancellationToken cancellation)
    {
        var (seen, since) = ((Lead: 0UL, Renewal: 0UL), 0L);
        while (true)
        {
            await Task.Delay(length / 8, cancellation).ConfigureAwait(false);
            var lead = await cluster.State.GetAsync(_lead, cancellation).ConfigureAwait(false);
            var renewal = await cluster.State.GetAsync(_renewal, cancellation).ConfigureAwait(false);
            var now = (lead?.Revision ?? 0, renewal?.Revision ?? 0);
            if (now != seen) (seen, since) = (now, Stopwatch.GetTimestamp());
            else if (Stopwatch.GetElapsedTime(since).TotalMilliseconds > MillisecondsOf(lead))
                await TryChangeAsync(
                    new() { [_lead] = seen.Lead, [_renewal] = seen.Renewal },
                    new() { [_lead] = null, [_renewal] = null }, cancellation).ConfigureAwait(false);
        }
    }

    private async Task KeepAsync(Hold hold)
    {
        while (true)
        {
            await Task.Delay(length / 4, hold.Lost).ConfigureAwait(false);
            await TryRenewAsync(hold, hold.Lost).ConfigureAwait(false);
        }
    }

    /// <summary>Without this each name of an election would keep an entry for ever.</summary>
    private async Task GiveBackAsync(Hold hold)
    {
        using var limit = new CancellationTokenSource(length);
        await TryChangeAsync(new() { [_lead] = hold.Token }, new() { [_lead] = null, [_renewal] = null }, limit.Token)
            .ConfigureAwait(false);
    }

    private async Task<bool> TryRenewAsync(Hold hold, CancellationToken cancellation)
    {
        var asked = Stopwatch.GetTimestamp();
        var isDone = await TryChangeAsync(new() { [_lead] = hold.Token }, new() { [_renewal] = "" }, cancellation)
            .ConfigureAwait(false);
        var rest = length * 0.9 - Stopwatch.GetElapsedTime(asked);
        if (!isDone || rest <= TimeSpan.Zero) return false;
        hold.LoseAfter(rest);
        return true;
    }

    private async Task<bool> TryChangeAsync(
        Dictionary<string, ulong> expected, Dictionary<string, string?> writes, CancellationToken cancellation)
    {
        try
        {
            return await cluster.State.TryChangeAsync(expected, writes, cancellation).ConfigureAwait(false) is not null;
        }
        catch (Exception fault) when (fault is NodeUnavailableException or OutcomeUnknownException)
        {
            return false;
        }
    }

    /// <summary>The lease that the leader has named, which may be another than that of this candidate.</summary>
    private static long? MillisecondsOf(Entry? lead) =>
        lead?.Value.Split(Mark) is [_, .., var last]
        && long.TryParse(last, NumberStyles.None, CultureInfo.InvariantCulture, out var milliseconds)
            ? milliseconds
            : null;
}
