using Ocf.Client;
using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>
/// Asks the node why groups run where they do, and caches the answers until the next change. Each answer costs the node
/// a run of the scheduler, so requests are sent one at a time, with pauses between them.
/// </summary>
internal sealed class ExplanationCache(Cluster cluster, TimeSpan timeout)
{
    private const int MaxEntries = 32;

    /// <summary>
    /// The longest time to cache an answer, because a ban or a score can change without a change in the feed.
    /// </summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(5);

    private readonly List<CacheEntry> _entries = [];

    // Completes when the next request may be sent.
    private Task _nextRequestAllowed = Task.CompletedTask;

    /// <summary>Returns the explanation for a group, as of the feed's change <paramref name="sequence"/>.</summary>
    /// <returns>An empty list if the node gives no answer, or if too many groups are requested.</returns>
    public Task<IReadOnlyList<PlaceSummary>> GetAsync(string group, long sequence)
    {
        lock (_entries)
        {
            _entries.RemoveAll(each => each.Answer.IsCompleted
                && (each.Sequence < sequence || cluster.Time.GetElapsedTime(each.RequestedAt) > MaxAge));
            if (_entries.Find(each => each.Group == group) is { } known) return known.Answer;
            if (_entries.Count == MaxEntries) return Task.FromResult<IReadOnlyList<PlaceSummary>>([]);
            var answer = RequestAsync(group, _nextRequestAllowed);
            _nextRequestAllowed = PauseAfterAsync(_nextRequestAllowed, answer);
            _entries.Add(new CacheEntry(group, sequence, cluster.Time.GetTimestamp(), answer));
            return answer;
        }
    }

    /// <summary>Delays the next request by as long as this answer took, to limit the load on the node.</summary>
    private async Task PauseAfterAsync(Task requestAllowed, Task answer)
    {
        await requestAllowed;
        if (answer.IsCompleted) return;
        var began = cluster.Time.GetTimestamp();
        await answer.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.Delay(cluster.Time.GetElapsedTime(began), cluster.Time);
    }

    private async Task<IReadOnlyList<PlaceSummary>> RequestAsync(string group, Task requestAllowed)
    {
        using var deadline = new CancellationTokenSource(timeout, cluster.Time);
        try
        {
            await requestAllowed.WaitAsync(deadline.Token);
            return (await cluster.GetStatusAsync(GetStatus.InteractiveTimeout, group, deadline.Token)).Details.Places;
        }
        catch (Exception fault) when (fault is IOException or RequestRefusedException or OperationCanceledException)
        {
            return [];
        }
    }

    private sealed record CacheEntry(
        string Group, long Sequence, long RequestedAt, Task<IReadOnlyList<PlaceSummary>> Answer);
}
