using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Where one service has served its clients in a run. Times are ticks.</summary>
internal sealed class ServiceHistory
{
    // Each change in time order. An entry holds until the next one.
    private readonly List<(long At, NodeSet Nodes, bool IsOutage)> _changes = [(0, NodeSet.Empty, false)];

    /// <summary>The nodes that serve it now.</summary>
    public NodeSet Nodes => _changes[^1].Nodes;

    /// <summary>When the current outage began, or null if there is none.</summary>
    public long? DownSince => _changes[^1].IsOutage ? _changes[^1].At : null;

    public NodeSet GetNodesBefore(long time) => _changes.FindLast(each => each.At < time).Nodes;

    /// <summary>
    /// Records which nodes serve the service now. An outage begins only when a wanted service is lost, so the time
    /// before the first start is not one.
    /// </summary>
    public void Record(long now, NodeSet nodes, bool shouldRun)
    {
        var last = _changes[^1];
        var isOutage = nodes.IsEmpty && shouldRun && (last.IsOutage || !last.Nodes.IsEmpty);
        if (nodes != last.Nodes || isOutage != last.IsOutage) _changes.Add((now, nodes, isOutage));
    }

    /// <summary>Returns the outages in time order. One that still lasts ends at <paramref name="now"/>.</summary>
    public IEnumerable<(long From, long Until)> GetOutages(long now) =>
        from change in _changes.Index()
        where change.Item.IsOutage
        let nextIndex = change.Index + 1
        select (change.Item.At, nextIndex < _changes.Count ? _changes[nextIndex].At : now);
}
