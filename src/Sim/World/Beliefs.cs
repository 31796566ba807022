using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Tracks what the nodes believe (views, quorum, fencing), from the events that their components raise. Checkers
/// compare this with the ground truth, and never treat it as fact.
/// </summary>
internal sealed class Beliefs(World world)
{
    // These arrays are indexed by the node that holds the belief.
    private readonly View?[] _views = new View?[world.Configuration.Nodes.Count];
    private readonly bool[] _quorate = new bool[world.Configuration.Nodes.Count];

    // The nodes that have been in a view of the node's running daemon.
    private readonly NodeSet[] _seenSinceStart = new NodeSet[world.Configuration.Nodes.Count];

    // The newest incarnation of a peer that any view of the node has recorded, also before the node's last start.
    private readonly Dictionary<(NodeId Node, NodeId Peer), ulong> _knownIncarnations = [];

    // For a remote node: the view of the member to which it is attached.
    private readonly ViewId[] _attachedViews = new ViewId[world.Configuration.Nodes.Count];

    // By node: the last incarnation that left cleanly or detached.
    private readonly int[] _departedIncarnations = new int[world.Configuration.Nodes.Count];

    // By believing node: the nodes that it knows to be off, and the nodes that it waits to have fenced.
    private readonly NodeSet[] _knownOff = new NodeSet[world.Configuration.Nodes.Count];
    private readonly NodeSet[] _pendingFencing = new NodeSet[world.Configuration.Nodes.Count];

    // By target: since when its fencing has been pending on some node, and when it last ceased to be.
    private readonly (long Since, long Until)[] _pendingSpans = new (long, long)[world.Configuration.Nodes.Count];

    // The union of _pendingFencing over all nodes.
    private NodeSet _allPendingFencing;

    // Whenever a belief changes, this class sets a flag in world.Truth.ChangedAspects, so that the checkers of that
    // aspect run again.

    /// <summary>The views installed since the last check. In a cascade, one node may install several.</summary>
    public List<InstalledView> NewlyInstalled { get; } = [];

    /// <summary>The events raised since the last check, limited to the types that the testbed watches.</summary>
    public List<RaisedEvent> NewlyRaised { get; } = [];

    /// <summary>The nodes that have announced a detach, and have not reattached.</summary>
    public NodeSet Detached { get; private set; }

    /// <summary>The nodes whose daemon believes that no fence device keeps it from its storage.</summary>
    public NodeSet NodesAssumingStorageAccess { get; private set; }

    /// <summary>The remote nodes that have been attached to a member at some time.</summary>
    public NodeSet EverAttached { get; private set; }

    /// <summary>The highest epoch in the log of any node.</summary>
    public ulong LastEpoch { get; private set; }

    public View? ViewOf(NodeId node) => _views[node.Index];

    public bool IsQuorate(NodeId node) => _quorate[node.Index];

    public NodeSet SeenSinceStartOf(NodeId node) => _seenSinceStart[node.Index];

    public ulong GetKnownIncarnation(NodeId node, NodeId peer) => _knownIncarnations.GetValueOrDefault((node, peer));

    /// <summary>Whether the remote node relies on a view that no member has any more.</summary>
    public bool IsAttachedToPreviousView(NodeId remote) =>
        IsQuorate(remote) && !Array.Exists(_views, view => view?.Id == _attachedViews[remote.Index]);

    /// <summary>Returns the node's last incarnation that left cleanly or detached, or 0 if there is none.</summary>
    public int GetDepartedIncarnation(NodeId node) => _departedIncarnations[node.Index];

    public void OnEventRaised(NodeId node, Event raised)
    {
        // Probes holds the coverage counters for this type of event. It is null if the testbed does not watch the type.
        if (world.Types.Get(raised).Probes is { } probes)
        {
            world.Truth.ChangedAspects |= Aspect.Raised;
            world.CoverageCounter.Coverage.CountRaised(raised, probes);
            NewlyRaised.Add(new RaisedEvent(node, raised));
        }

        switch (raised)
        {
            // The daemon detaches: it ends, and leaves its resources running.
            case ResourcesLeftRunning { Instances: not null }:
                Detached += node;
                _departedIncarnations[node.Index] = world.Nodes[node.Index].SimulatedIncarnation;
                world.Truth.ChangedAspects |= Aspect.Views;
                break;
            case Reattached:
                Detached -= node;
                break;
            case LeftCluster:
                // The node's leave announcement counts even if it is killed before it can repeat it.
                _departedIncarnations[node.Index] = world.Nodes[node.Index].SimulatedIncarnation;
                world.Truth.ChangedAspects |= Aspect.Views;
                break;
            // This node has learned that another node has left cleanly.
            case NodeDeparted departed:
                _departedIncarnations[departed.Node.Index] = world.Nodes[departed.Node.Index].SimulatedIncarnation;
                world.Truth.ChangedAspects |= Aspect.Views;
                world.CoverageCounter.Coverage.Count(ManagerProbes.NodeLetGo);
                break;
            case QuorumDecided decided when world.Configuration.RemoteNodes.Contains(node):
                OnAttachmentChanged(node, decided);
                break;
            case QuorumDecided decided:
                OnQuorumDecided(node, decided);
                break;
            case StorageChanged storage:
                NodesAssumingStorageAccess = storage.Access == StorageAccess.Open
                    ? NodesAssumingStorageAccess + node
                    : NodesAssumingStorageAccess - node;
                break;
            case FencingChanged changed:
                var members = _views[node.Index]?.Nodes ?? NodeSet.Empty;
                world.CoverageCounter.OnKnownOffChanged(_knownOff[node.Index], changed.KnownOff, members);
                _knownOff[node.Index] = changed.KnownOff;
                SetPendingFencing(node, changed.Pending);
                world.Truth.ChangedAspects |= Aspect.Fencing;
                break;
        }
    }

    /// <summary>Clears a node's beliefs when its daemon starts or ends.</summary>
    public void ClearNode(NodeId node)
    {
        NodesAssumingStorageAccess -= node;
        _views[node.Index] = null;
        _seenSinceStart[node.Index] = NodeSet.Empty;
        _quorate[node.Index] = false;
        _knownOff[node.Index] = NodeSet.Empty;
        SetPendingFencing(node, NodeSet.Empty);
    }

    /// <inheritdoc cref="IServiceTruth.FencingDecidedAt"/>
    public long? FencingDecidedAt(NodeId target) =>
        _allPendingFencing.Contains(target) ? _pendingSpans[target.Index].Since : null;

    public NodeSet KnownOffOn(NodeId node) => _knownOff[node.Index];

    public void ClearNewEvents()
    {
        NewlyInstalled.Clear();
        NewlyRaised.Clear();
    }

    /// <summary>
    /// Updates the targets that a node waits to have fenced. A target that is pending again within one token timeout
    /// keeps its earlier decision time, because a new view has then only rediscovered the same lost node.
    /// </summary>
    private void SetPendingFencing(NodeId node, NodeSet pending)
    {
        if (_pendingFencing[node.Index] == pending) return;
        _pendingFencing[node.Index] = pending;
        var now = world.Simulation.Now;
        var newAllPending = _pendingFencing.Aggregate((one, other) => one | other);
        foreach (var target in _allPendingFencing - newAllPending) _pendingSpans[target.Index].Until = now;
        foreach (var target in newAllPending - _allPendingFencing)
        {
            // Zero if the target has never been pending before.
            var lastPendingAt = _pendingSpans[target.Index].Until;
            var isNewDecision = lastPendingAt == 0 || now - lastPendingAt > world.Configuration.Timing.Token.Ticks;
            if (isNewDecision) _pendingSpans[target.Index].Since = now;
        }
        _allPendingFencing = newAllPending;
    }

    /// <summary>Handles a remote node's quorum, which means that the node is attached to a member.</summary>
    private void OnAttachmentChanged(NodeId node, QuorumDecided decided)
    {
        if (!decided.Quorate && !_quorate[node.Index]) return;
        _quorate[node.Index] = decided.Quorate;
        _attachedViews[node.Index] = decided.View.Id;
        EverAttached += node;
        world.Truth.ChangedAspects |= Aspect.Views;
        var member = world.Configuration.NameOf(decided.View.Coordinator);
        world.Report(node, new Told("attachment", decided.Quorate ? $"is attached to {member}" : $"has lost {member}"));
    }

    private void OnQuorumDecided(NodeId node, QuorumDecided decided)
    {
        var isNewView = _views[node.Index]?.Id != decided.View.Id;
        world.CoverageCounter.OnViewInstalled(_views[node.Index], decided.View, _quorate[node.Index], decided.Quorate);
        _views[node.Index] = decided.View;
        _seenSinceStart[node.Index] |= decided.View.Nodes;
        foreach (var peer in world.Configuration.MemberNodes)
            _knownIncarnations[(node, peer)] = Math.Max(GetKnownIncarnation(node, peer), decided.View.LastLifeOf(peer));
        _quorate[node.Index] = decided.Quorate;
        LastEpoch = Math.Max(LastEpoch, decided.View.Id.Epoch);
        NewlyInstalled.Add(new InstalledView(node, world.Nodes[node.Index].SimulatedIncarnation, decided.View));
        world.Truth.ChangedAspects |= Aspect.Views;
        world.Report(node, new ViewChanged(decided.View, decided.Quorate, isNewView));
    }
}
