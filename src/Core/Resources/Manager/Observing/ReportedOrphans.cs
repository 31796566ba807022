using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Collects the orphans (resources that are no longer configured) that the members have reported in this view.
/// </summary>
internal sealed class ReportedOrphans
{
    private static readonly Comparer<(string Id, NodeId Node)> ByName = Comparer<(string Id, NodeId Node)>.Create(
        (one, other) => one.Id == other.Id
            ? one.Node.Index - other.Node.Index
            : string.CompareOrdinal(one.Id, other.Id));

    private readonly SortedDictionary<(string Id, NodeId Node), Orphan> _all = new(ByName);

    // By node: the parts of a full list. The list takes effect only with the node report that follows it.
    private readonly SortedDictionary<byte, List<OrphanStatus>> _listed = [];

    public IReadOnlyCollection<Orphan> All => _all.Values;

    public void Clear()
    {
        _all.Clear();
        _listed.Clear();
    }

    public bool AreOn(NodeId node) => All.Any(each => each.Node == node);

    /// <summary>Applies a change at once, or collects one part of a full list. Part 1 begins a new list.</summary>
    public void Apply(NodeId from, OrphanReport report)
    {
        if (report.Part == 1) _listed[from.Index] = [];
        if (report.IsChange) Set(from, report.Orphans);
        else _listed.GetValueOrDefault(from.Index)?.AddRange(report.Orphans);
    }

    /// <summary>
    /// Whether the node's orphan list is complete. False if a part arrived before this node had the view.
    /// </summary>
    public bool HasListFor(NodeId from, NodeReport report) =>
        report.Orphans == 0 || report.Orphans == _listed.GetValueOrDefault(from.Index)?.Count;

    /// <summary>Replaces the node's orphans with the list collected before this node report.</summary>
    public void ApplyListFor(NodeId from, NodeReport report)
    {
        if (_all.Count > 0)
            foreach (var key in _all.Keys.ToArray())
                if (key.Node == from)
                    _all.Remove(key);
        if (_listed.Remove(from.Index, out var list) && report.Orphans > 0) Set(from, list);
    }

    /// <summary>Records that a stop has been sent for the orphan.</summary>
    public void MarkOrdered(Orphan orphan) => _all[(orphan.Id, orphan.Node)] = orphan with { IsOrdered = true };

    /// <summary>
    /// Forgets which stops were sent, so that the next plan repeats those that have not been answered.
    /// </summary>
    public void ForgetOrders()
    {
        foreach (var orphan in All.Where(each => each.IsOrdered).ToArray()) Set(orphan.Node, [orphan.Status]);
    }

    /// <summary>Records the statuses that a node has reported. An orphan that has stopped is removed.</summary>
    private void Set(NodeId node, IEnumerable<OrphanStatus> statuses)
    {
        foreach (var status in statuses)
            if (status.State == ResourceState.Stopped) _all.Remove((status.Resource, node));
            else _all[(status.Resource, node)] = new Orphan(node, status);
    }
}
