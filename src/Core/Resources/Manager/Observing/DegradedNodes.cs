using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Tracks the degraded nodes, which hand their resources over while they still can (<c>sick-node-handover</c>, paper
/// 4.2.1). A node is degraded once its heartbeats have long reported a slow disk or processor, or bad links to most
/// peers. Every node keeps this set, because a degraded coordinator is soon replaced.
/// </summary>
internal sealed class DegradedNodes(ManagerView view)
{
    /// <summary>
    /// To count as healthy again, a node must be free of symptoms for this multiple of the handover time, because its
    /// resources may have been the load that made it slow.
    /// </summary>
    private const int RecoveryFactor = 10;

    // By node: how often its symptoms have appeared or vanished. A timer with an older count is stale.
    private long[] _symptomChanges = new long[view.Configuration.AllNodes.IndexLimit];
    private NodeSet _withSymptoms;

    /// <summary>The degraded nodes; empty if the configuration turns handover off.</summary>
    public NodeSet Nodes
    {
        get => HandoverDelay > TimeSpan.Zero ? field & view.Configuration.AllNodes : NodeSet.Empty;
        private set;
    }

    /// <summary>
    /// How long a node must show symptoms to count as degraded; zero if the configuration turns handover off.
    /// </summary>
    private TimeSpan HandoverDelay => view.Configuration.Properties.SickNodeHandover;

    /// <summary>Updates which nodes show symptoms, and starts a timer for each node whose condition changed.</summary>
    public void OnConnectivityChanged(Connectivity connectivity, Effects effects)
    {
        Invariant.That(connectivity.Self == view.Self);
        var symptomatic = HandoverDelay > TimeSpan.Zero
            ? connectivity.SlowDisks | FindNodesWithOtherSymptoms(connectivity)
            : NodeSet.Empty;
        // If all nodes that this node hears have symptoms, blame none. Otherwise resources would leave the node that
        // noticed first (scenario no-resource-moves-when-all-disks-are-slow).
        var doAllHaveSymptoms = symptomatic.Contains(connectivity.Hears + connectivity.Self);
        if (doAllHaveSymptoms) symptomatic = NodeSet.Empty;
        symptomatic &= view.Configuration.AllNodes; // The connectivity report may still list a removed node.
        symptomatic.MakeRoomIn(ref _symptomChanges);
        var changedNodes = (symptomatic - _withSymptoms) | (_withSymptoms - symptomatic);
        foreach (var node in changedNodes)
        {
            var wait = symptomatic.Contains(node) ? HandoverDelay : new TimeSpan(RecoveryFactor * HandoverDelay.Ticks);
            _symptomChanges[node.Index]++;
            effects.After(wait, new ConditionLasted(node, _symptomChanges[node.Index]));
        }

        _withSymptoms = symptomatic;
        Invariant.That(view.Configuration.AllNodes.Contains(_withSymptoms));
    }

    /// <summary>
    /// Marks a node degraded or healthy once its condition has lasted. Returns true if the set has changed.
    /// </summary>
    public bool OnConditionLasted(ConditionLasted lasted)
    {
        Invariant.That(lasted.Change <= _symptomChanges[lasted.Node.Index]);
        if (lasted.Change != _symptomChanges[lasted.Node.Index]) return false;
        var before = Nodes;
        Nodes = _withSymptoms.Contains(lasted.Node) ? Nodes + lasted.Node : Nodes - lasted.Node;
        return Nodes != before;
    }

    /// <summary>
    /// Returns the nodes with a slow processor or many bad links. A single bad link does not show which end is at
    /// fault.
    /// </summary>
    private static NodeSet FindNodesWithOtherSymptoms(Connectivity connectivity)
    {
        var heard = connectivity.Hears + connectivity.Self;
        var symptomatic = NodeSet.Empty;
        foreach (var node in heard)
        {
            var badLinks = connectivity.BadLinksOf(node, peers: heard, witnesses: heard);
            // "Many" means at least two links, and links to at least half of the heard nodes.
            var hasManyBadLinks = badLinks.Count > 1 && 2 * badLinks.Count >= heard.Count;
            if (hasManyBadLinks) symptomatic += node;
            // Said holds the content of each node's last heartbeat.
            if (connectivity.Said[node.Index].HasSlowProcessor) symptomatic += node;
        }

        Invariant.That(heard.Contains(symptomatic));
        return symptomatic;
    }
}
