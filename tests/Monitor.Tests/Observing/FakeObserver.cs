using Ocf.Monitor;
using Ocf.Monitoring;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>An observer without a node: the test sets the snapshot and adds the changes.</summary>
internal sealed class FakeObserver(Snapshot snapshot) : IClusterObserver
{
    private readonly ChangeFeed _feed = new();

    public Snapshot Snapshot { get; set; } = snapshot;

    public long LastSequence => _feed.LastSequence;

    public void Add(Change change) => _feed.Add(new FeedEntry(LastSequence + 1, change));

    public Task<Snapshot> GetAsync(CancellationToken cancellation) =>
        Task.FromResult(Snapshot with { Sequence = LastSequence });

    public IAsyncEnumerable<FeedEntry> FollowAsync(long after, CancellationToken cancellation) =>
        _feed.FollowAsync(after, cancellation);

    public Task<IReadOnlyList<PlaceSummary>> ExplainAsync(string resource, CancellationToken cancellation) =>
        Task.FromResult<IReadOnlyList<PlaceSummary>>(
        [
            .. from each in Snapshot.Status.Resources
               where each.IsPartOf(resource)
               from node in Snapshot.Status.Nodes
               select new PlaceSummary(node.Name, each.RunsOn.Contains(node.Name) ? "runs it" : "could run it", 0),
        ]);
}
