using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Collects the orphans (resources that are no longer configured) that the members have reported in this view.
/// </summary>
/// <remarks>
/// A member reports its orphans in two ways. A change takes effect at once. A full list arrives in numbered parts,
/// and replaces the member's orphans only when the member's <see cref="NodeReport"/> follows.
/// </remarks>
internal sealed class ReportedOrphans
{
    private static readonly Comparer<(string Id, NodeId Node)> ByIdThenNode = Comparer<(string Id, NodeId Node)>.Create(
        (left, right) => left.Id == right.Id
            ? left.Node.Index - right.Node.Index
            : string.CompareOrdinal(left.Id, right.Id));

    private readonly SortedDictionary<(string Id, NodeId Node), Orphan> _orphans = new(ByIdThenNode);

    // By node: the parts of a full list. The list takes effect only with the node report that follows it.
    private readonly SortedDictionary<byte, List<OrphanStatus>> _pendingLists = [];

    public IReadOnlyCollection<Orphan> All => _orphans.Values;

    public void Clear()
    {
        _orphans.Clear();
        _pendingLists.Clear();
    }

    public bool HasAnyOn(NodeId node) => All.Any(each => each.Node == node);

    /// <summary>Applies a change at once, or collects one part of a full list. Part 1 begins a new list.</summary>
    public void Apply(NodeId from, OrphanReport report)
    {
        if (report.Part == 1) _pendingLists[from.Index] = [];
        if (report.IsChange) ApplyStatuses(from, report.Orphans);
        else _pendingLists.GetValueOrDefault(from.Index)?.AddRange(report.Orphans);
    }

    /// <summary>
    /// Whether all parts of the node's orphan list have been collected. <c>report.Orphans</c> is the number of orphans
    /// to expect. A part is missing if it arrived before this node had installed the view.
    /// </summary>
    public bool HasListFor(NodeId from, NodeReport report) =>
        report.Orphans == 0 || report.Orphans == _pendingLists.GetValueOrDefault(from.Index)?.Count;

    /// <summary>Replaces the node's orphans with the list collected before this node report.</summary>
    public void ApplyListFor(NodeId from, NodeReport report)
    {
        if (_orphans.Count > 0)
            foreach (var key in _orphans.Keys.ToArray())
                if (key.Node == from)
                    _orphans.Remove(key);
        if (_pendingLists.Remove(from.Index, out var list) && report.Orphans > 0) ApplyStatuses(from, list);
    }

    /// <summary>Records that a stop has been sent for the orphan, which is what <c>IsActionSent</c> means.</summary>
    public void MarkStopSent(Orphan orphan) => _orphans[(orphan.Id, orphan.Node)] = orphan with { IsActionSent = true };

    /// <summary>
    /// Forgets which stops were sent, so that the next plan repeats those that have not been answered.
    /// </summary>
    public void ForgetSentStops()
    {
        // Applying the last status again creates a new Orphan, whose IsActionSent is false.
        foreach (var orphan in All.Where(each => each.IsActionSent).ToArray())
            ApplyStatuses(orphan.Node, [orphan.Status]);
    }

    /// <summary>Records the statuses that a node has reported. An orphan that has stopped is removed.</summary>
    private void ApplyStatuses(NodeId node, IEnumerable<OrphanStatus> statuses)
    {
        foreach (var status in statuses)
            if (status.State == ResourceState.Stopped) _orphans.Remove((status.Resource, node));
            else _orphans[(status.Resource, node)] = new Orphan(node, status);
    }
}
