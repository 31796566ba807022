using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Measures <see cref="ResourcesTestbed.FailoverSeconds"/>, identically in the simulator and the lab. A failover lasts
/// from the fault that removed a node from a quorate partition until that node is confirmed off, and every resource
/// that was running at the time of the fault runs again.
/// </summary>
/// <remarks>
/// The loss of a node counts even if no resource moves: in a split brain users may see no outage, but that is not
/// certain until the other half is off. A node that comes back before it is confirmed off, as when a link heals, causes
/// no failover. Neither does a node that leaves cleanly.
/// <para>
/// A node's loss goes through three steps. Its fault is recorded in <c>_losses</c>. Once the node is missing from a
/// quorate view and confirmed off, the record moves to <c>_recoveries</c>. Once the resources run again, the time since
/// the fault is added to <see cref="Failovers"/>.
/// </para>
/// </remarks>
public sealed class FailoverWatch(int nodes, int resources)
{
    // By node: every member that this node has seen in a quorate view since its daemon started, except the members
    // that have been confirmed off since.
    private readonly NodeSet[] _knownMembers = new NodeSet[nodes];

    // By node: its fault, until the node is confirmed off; null if it has none.
    private readonly Loss?[] _losses = new Loss?[nodes];

    // By node: its fault, from when the node is confirmed off until the resources run again; otherwise null.
    private readonly Loss?[] _recoveries = new Loss?[nodes];

    // By resource: whether it ran at the previous observation.
    private readonly bool[] _wasRunning = new bool[resources];
    private readonly List<TimeSpan> _failovers = [];

    // The result of FindLost at the last observation.
    private NodeSet _lost;

    /// <summary>The duration of each completed failover.</summary>
    public IReadOnlyList<TimeSpan> Failovers => _failovers;

    /// <summary>Updates the losses and recoveries from the cluster's state, and records finished failovers.</summary>
    /// <param name="now">The time since the run began.</param>
    /// <param name="facts">The current state of the cluster.</param>
    /// <param name="troubledSince">
    /// Returns when a machine lost its power, its daemon or a connection, or froze; null while it has no such fault.
    /// </param>
    public void Observe(TimeSpan now, IFacts facts, Func<NodeId, TimeSpan?> troubledSince)
    {
        var lost = FindLost(facts);
        _lost = lost;
        foreach (var node in facts.Nodes)
        {
            TrackLoss(facts, node, lost, troubledSince(node));
            if (lost.Contains(node) && facts.Fenced(node)) BeginRecovery(node);
        }

        for (var i = 0; i < _recoveries.Length; i++)
        {
            if (_recoveries[i] is not { } recovery || !AreAllRunningAgain(facts, recovery, lost)) continue;
            _failovers.Add(now - recovery.Since);
            _recoveries[i] = null;
        }

        // Remember what runs now, because a power cut stops a node's resources in the same instant as the fault.
        for (var i = 0; i < _wasRunning.Length; i++) _wasRunning[i] = !facts.ActiveOn(i).IsEmpty;
    }

    /// <summary>
    /// Counts the failovers in progress: a quorate partition has lost a node, or the loss has cost the quorum, and a
    /// resource that ran before is not yet running on another node.
    /// </summary>
    internal int CountUnfinished(IFacts facts)
    {
        var count = 0;
        var lacksQuorum = facts.Nodes.Where(facts.Quorate).IsEmpty && !facts.Nodes.Where(facts.IsUp).IsEmpty;
        foreach (var node in facts.Nodes)
        {
            // A fault that is not yet confirmed off counts only if it has cost the node's membership, or the quorum.
            var doesLossCount = _lost.Contains(node) || lacksQuorum;
            var loss = _recoveries[node.Index];
            if (loss is null && doesLossCount) loss = _losses[node.Index];
            if (loss is not null && !AreAllRunningAgain(facts, loss, _lost)) count++;
        }

        return count;
    }

    /// <summary>
    /// Adds the members of each quorate view to <c>_knownMembers</c>. Returns the nodes that were in a quorate node's
    /// view and no longer are.
    /// </summary>
    private NodeSet FindLost(IFacts facts)
    {
        var lost = NodeSet.Empty;
        foreach (var node in facts.Nodes)
        {
            ref var knownMembers = ref _knownMembers[node.Index];
            if (!facts.IsUp(node)) knownMembers = NodeSet.Empty;
            if (!facts.Quorate(node) || facts.ViewOf(node) is not { } view) continue;
            knownMembers |= view.Nodes;
            lost |= knownMembers - view.Nodes;
        }

        return lost;
    }

    /// <summary>
    /// Tracks when the loss of a node began. A rebooted machine is healthy again but stays lost until it is a member,
    /// so the time of its first fault is kept.
    /// </summary>
    private void TrackLoss(IFacts facts, NodeId node, NodeSet lost, TimeSpan? troubledSince)
    {
        ref var loss = ref _losses[node.Index];
        if (troubledSince is { } since) loss ??= new Loss(since, CaptureRunningResources(facts));
        else if (!lost.Contains(node)) loss = null;
    }

    private void BeginRecovery(NodeId node)
    {
        _recoveries[node.Index] ??= _losses[node.Index];
        _losses[node.Index] = null;
        for (var i = 0; i < _knownMembers.Length; i++) _knownMembers[i] -= node;
    }

    private bool[] CaptureRunningResources(IFacts facts)
    {
        var wasRunning = new bool[_wasRunning.Length];
        for (var i = 0; i < wasRunning.Length; i++) wasRunning[i] = _wasRunning[i] || !facts.ActiveOn(i).IsEmpty;
        return wasRunning;
    }

    private static bool AreAllRunningAgain(IFacts facts, Loss loss, NodeSet lost)
    {
        for (var i = 0; i < loss.WasRunning.Length; i++)
            if (loss.WasRunning[i] && (facts.ActiveOn(i) - lost).IsEmpty)
                return false;
        return true;
    }

    /// <summary>The time of a node's fault and, by resource index, whether the resource ran then.</summary>
    private sealed record Loss(TimeSpan Since, bool[] WasRunning);
}
