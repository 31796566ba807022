using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>All that the monitor knows of the cluster. Any number of callers cost the node a bounded load.</summary>
internal interface IClusterObserver
{
    /// <summary>The sequence number of the newest change; zero before the first.</summary>
    long LastSequence { get; }

    /// <summary>
    /// A snapshot that is at most a second old, or else the last one with its <see cref="Snapshot.Problem"/>. It
    /// returns at once while the node is known not to answer, and otherwise within the timeout.
    /// </summary>
    Task<Snapshot> GetAsync(CancellationToken cancellation);

    /// <summary>The same, but it may have no more than a health check of that id needs; empty for the node.</summary>
    Task<Snapshot> GetHealthAsync(string id, CancellationToken cancellation) => GetAsync(cancellation);

    /// <summary>
    /// The changes after that number, and then each new one. One gap stands for those that are no longer kept, with the
    /// number of the last of them. A number from the future gives a gap and all that are kept.
    /// </summary>
    IAsyncEnumerable<FeedEntry> FollowAsync(long after, CancellationToken cancellation);

    /// <summary>Node by node, why a resource runs there or does not; empty if the node cannot say.</summary>
    Task<IReadOnlyList<PlaceSummary>> ExplainAsync(string resource, CancellationToken cancellation);
}
