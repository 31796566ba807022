using Ocf.Client;
using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>
/// Asks the node why groups run where they do, and caches the answers until the next change. Each answer costs the node
/// a run of the scheduler, so requests are sent one at a time, with pauses between them.
/// </summary>
internal sealed class Explanations(Cluster cluster, TimeSpan timeout)
{
    private const int MaxKept = 32;

    /// <summary>
    /// The longest time to cache an answer, because a ban or a score can change without a change in the feed.
    /// </summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(5);

    private readonly List<Question> _kept = [];

    // Completes when the next request may be sent.
    private Task _turn = Task.CompletedTask;

    /// <summary>Returns the explanation for a group, as of the feed's change <paramref name="sequence"/>.</summary>
    /// <returns>An empty list if the node gives no answer, or if too many groups are requested.</returns>
    public Task<IReadOnlyList<PlaceSummary>> GetAsync(string group, long sequence)
    {
        lock (_kept)
        {
            _kept.RemoveAll(each => each.Answer.IsCompleted
                && (each.Sequence < sequence || cluster.Time.GetElapsedTime(each.At) > MaxAge));
            if (_kept.Find(each => each.Group == group) is { } known) return known.Answer;
            if (_kept.Count == MaxKept) return Task.FromResult<IReadOnlyList<PlaceSummary>>([]);
            var answer = AskAsync(group, _turn);
            _turn = RestAsync(_turn, answer);
            _kept.Add(new Question(group, sequence, cluster.Time.GetTimestamp(), answer));
            return answer;
        }
    }

    /// <summary>Delays the next request by as long as this answer took, to limit the load on the node.</summary>
    private async Task RestAsync(Task turn, Task answer)
    {
        await turn;
        if (answer.IsCompleted) return;
        var began = cluster.Time.GetTimestamp();
        await answer.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.Delay(cluster.Time.GetElapsedTime(began), cluster.Time);
    }

    private async Task<IReadOnlyList<PlaceSummary>> AskAsync(string group, Task turn)
    {
        using var limit = new CancellationTokenSource(timeout, cluster.Time);
        try
        {
            await turn.WaitAsync(limit.Token);
            return (await cluster.GetStatusAsync(GetStatus.InteractiveTimeout, group, limit.Token)).Details.Places;
        }
        catch (Exception fault) when (fault is IOException or RequestRefusedException or OperationCanceledException)
        {
            return [];
        }
    }

    private sealed record Question(string Group, long Sequence, long At, Task<IReadOnlyList<PlaceSummary>> Answer);
}
