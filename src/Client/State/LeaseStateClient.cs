using Ocf.Groups;

namespace Ocf.Client;

/// <summary>
/// Performs the reads and writes of the replicated state for all leased elections of one <see cref="Cluster"/>. In a
/// leased election, the leader must keep rewriting a renewal entry. The candidates poll that entry, and remove a leader
/// whose lease has expired. All candidates of one election share one polling loop (a "watch").
/// </summary>
internal sealed class LeaseStateClient(INodeLink link, ClusterState state)
{
    // Each operation needs a connection, so their concurrency is limited. Reads and writes have separate limits, so
    // that the reads of candidates cannot delay the renewals of leaders.
    private const int MaxConcurrentWrites = 32;
    private const int MaxConcurrentReads = 8;

    private readonly SemaphoreSlim _writeSlots = new(MaxConcurrentWrites);
    private readonly SemaphoreSlim _readSlots = new(MaxConcurrentReads);

    // For each election and lease duration: the source that stops its expiry watch, and how many candidates share it.
    private readonly Dictionary<(string, TimeSpan), (CancellationTokenSource End, int Candidates)> _watches = [];

    /// <summary>Counts a candidate. The first candidate of an election starts its watch.</summary>
    public void AddCandidate(string election, TimeSpan duration)
    {
        lock (_watches)
        {
            if (!_watches.TryGetValue((election, duration), out var watch)) watch = (new CancellationTokenSource(), 0);
            _watches[(election, duration)] = (watch.End, watch.Candidates + 1);
            if (watch.Candidates == 0) _ = WatchForExpiryAsync(new LeaseTerms(election, duration), watch.End.Token);
        }
    }

    /// <summary>Stops counting a candidate. The last candidate of an election stops its watch.</summary>
    public void RemoveCandidate(string election, TimeSpan duration)
    {
        lock (_watches)
        {
            _watches.Remove((election, duration), out var watch);
            if (watch.Candidates > 1) _watches[(election, duration)] = (watch.End, watch.Candidates - 1);
            else _ = watch.End.CancelAsync();
        }
    }

    /// <summary>Applies a conditional change. Returns false on a conflict, or if the outcome is not known.</summary>
    public async Task<bool> TryChangeAsync(LeaseChange change, CancellationToken cancellation)
    {
        await _writeSlots.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            var result = await state.ChangeAsync(
                (session, timeout) => new ChangeState(change.Conditions, change.Writes, Once: "", timeout, session),
                cancellation)
                .ConfigureAwait(false);
            return result.Outcome == StateOutcome.Done;
        }
        catch (Exception fault) when (fault is NodeUnavailableException or OutcomeUnknownException)
        {
            return false;
        }
        finally
        {
            _writeSlots.Release();
        }
    }

    /// <summary>Polls the election until cancelled, and removes any leader whose lease has expired.</summary>
    private async Task WatchForExpiryAsync(LeaseTerms terms, CancellationToken cancellation)
    {
        var startedAt = link.Time.GetTimestamp();
        while (true)
        {
            await Task.Delay(terms.BetweenLooks, link.Time, cancellation).ConfigureAwait(false);
            try
            {
                var entries = await TryReadAsync(terms, cancellation).ConfigureAwait(false);
                if (entries is not var (lead, renewal)) continue;
                var elapsed = link.Time.GetElapsedTime(startedAt);
                // The result is the change that removes the leader, or null unless the leader's lease has expired.
                var removal = terms.Look(lead?.Value ?? "", lead?.Revision ?? 0, renewal?.Revision ?? 0, elapsed);
                if (removal is { } change) await TryChangeAsync(change, cancellation).ConfigureAwait(false);
            }
            catch (RequestRefusedException)
            {
                // Keep polling: the candidates still need this loop once a busy or reconfigured node accepts requests
                // again.
            }
        }
    }

    /// <summary>Reads the leader's entry and its renewal entry. Returns null if the node is unavailable.</summary>
    private async Task<(Entry? Lead, Entry? Renewal)?> TryReadAsync(LeaseTerms terms, CancellationToken cancellation)
    {
        await _readSlots.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            var lead = await state.GetAsync(terms.LeadKey, cancellation).ConfigureAwait(false);
            var renewal = await state.GetAsync(terms.RenewalKey, cancellation).ConfigureAwait(false);
            return (lead, renewal);
        }
        catch (NodeUnavailableException)
        {
            return null;
        }
        finally
        {
            _readSlots.Release();
        }
    }
}
