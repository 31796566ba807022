using Ocf.Client;
using Ocf.Monitor;
using Ocf.Monitoring;

namespace Ocf.Tests;

/// <summary>The observer of a monitor, with one reader of its feed.</summary>
internal sealed class RunningObserver : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new(Polling.Limit);
    private readonly Task _running;

    public RunningObserver(string socket, string? state = null, TimeSpan? timeout = null)
    {
        Observer = new ClusterObserver(new Cluster(socket), state, TextWriter.Null, timeout ?? Polling.Limit);
        _running = Observer.RunAsync(_stop.Token);
    }

    public ClusterObserver Observer { get; }

    public List<FeedEntry> Seen { get; } = [];

    public IEnumerable<Change> Of(ChangeKind kind) => Seen.Select(each => each.Change).Where(each => each.Kind == kind);

    /// <summary>Reads on until such a change.</summary>
    public async Task<Change> NextAsync(ChangeKind kind, string text = "")
    {
        try
        {
            await foreach (var entry in Observer.FollowAsync(Seen.LastOrDefault()?.Sequence ?? 0, _stop.Token))
            {
                Seen.Add(entry);
                if (entry.Change.Kind == kind && entry.Change.Text.Contains(text)) break;
            }
        }
        catch (OperationCanceledException)
        {
            Assert.Fail($"no {kind} '{text}' in\n{string.Join('\n', Seen.Select(each => each.Change.Text))}");
        }

        return Seen[^1].Change;
    }

    public async Task<Snapshot> UntilAsync(Func<Snapshot, bool> condition)
    {
        var last = Snapshot.None;
        await Polling.UntilAsync(async () => condition(last = await Observer.GetAsync(default)), "the snapshot");
        return last;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _running);
        _stop.Dispose();
    }
}
