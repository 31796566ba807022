using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Tracks the nodes that leave the cluster only to restart at once, so that the members expect them back. A node does
/// that on <see cref="QuorumEnding"/>: other nodes are leaving, and its watchdog would reset it once quorum is gone.
/// Every member tracks the returning nodes, because the coordinator may be one of them.
/// </summary>
internal sealed class ReturningNodeTracker(ManagerView view)
{
    /// <summary>How long the next incarnation has to join.</summary>
    private static readonly TimeSpan RejoinTimeout = TimeSpan.FromSeconds(30);

    // One entry for each returning node. The entry is also the timer event that ends the wait for that node.
    private readonly List<ReturnOverdue> _awaited = [];
    private ViewId _announcedInView;

    /// <summary>The nodes that are expected back, and are still in the configuration.</summary>
    public NodeSet Nodes =>
        _awaited.Aggregate(NodeSet.Empty, (nodes, entry) => nodes + entry.Node) & view.Configuration.MemberNodes;

    /// <summary>Announces to all members, once in each view, that this node will return.</summary>
    public void Announce(Effects effects)
    {
        if (view.Current is not { Level: >= FeatureLevel.AwaitedReturns } current || current.Id == _announcedInView)
            return;
        _announcedInView = current.Id;
        effects.Send(current.Nodes, new ReturnAnnounced(current.IncarnationOf(view.Self)));
    }

    /// <summary>Forgets the nodes that are back in a new incarnation, and starts the timeout for absent ones.</summary>
    public void OnView(View next, Effects effects)
    {
        _awaited.RemoveAll(entry => next.IncarnationOf(entry.Node) > entry.Incarnation);
        foreach (var entry in _awaited)
            if (!next.Contains(entry.Node))
                effects.After(RejoinTimeout, entry);
    }

    /// <summary>Begins to wait for a node that announces its return, or stops when the wait has timed out.</summary>
    public void Handle(NodeId from, Event @event)
    {
        if (@event is ReturnOverdue overdue) _awaited.Remove(overdue);
        if (@event is not ReturnAnnounced announced) return;
        _awaited.RemoveAll(entry => entry.Node == from);
        _awaited.Add(new ReturnOverdue(from, announced.Incarnation));
    }
}

/// <summary>
/// Announces that this incarnation of the sender leaves, and the next follows at once. Sent in each view.
/// </summary>
[Wire(7, 48), Since(FeatureLevel.AwaitedReturns)]
internal sealed partial record ReturnAnnounced(ulong Incarnation) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The timeout for the node to rejoin after that incarnation has left.</summary>
internal sealed record ReturnOverdue(NodeId Node, ulong Incarnation) : Alarm;
