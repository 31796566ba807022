using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Where one service has served its clients in a run. Times are ticks.</summary>
internal sealed class ServiceHistory
{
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

    /// <param name="now">The end of an outage that still lasts.</param>
    public IEnumerable<(long From, long Until)> GetOutages(long now) =>
        from each in _changes.Index()
        where each.Item.IsOutage
        select (each.Item.At, each.Index + 1 < _changes.Count ? _changes[each.Index + 1].At : now);
}
