using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Tracks the operator commands and configuration edits that justify stopping a group or moving it back. A lasting
/// command, such as a standby, counts while it is in force. After that it counts like any other command, until the
/// cluster has settled.
/// </summary>
/// <remarks>
/// In each <c>RecentNodes</c>, <c>InForce</c> has the nodes to which a command applies now, and <c>Nodes</c> also those
/// to which it recently did. <c>Mark</c> adds nodes as recent only. A time of -1 means never.
/// </remarks>
internal sealed class CommandHistory(Settling settling)
{
    /// <summary>
    /// How long the cluster may take to react to a change in disk space. A node measures its space only periodically,
    /// and the coordinator waits for the other nodes.
    /// </summary>
    private static readonly TimeSpan SpaceNoticed = TimeSpan.FromMinutes(1);

    private readonly List<GroupCommands> _groups = [];
    private readonly RecentNodes _standby = new(settling);
    private readonly RecentNodes _locked = new(settling);
    private readonly RecentNodes _full = new(settling);
    private readonly RecentNodes _draining = new(settling);
    private readonly RecentNodes _leaving = new(settling);
    private readonly RecentNodes _maintained = new(settling);
    private readonly RecentNodes _freed = new(settling);

    // The pending leaves, each with the incarnation that was asked to leave.
    private readonly List<(NodeId Node, int Incarnation)> _leaves = [];

    // The moves and bans that have yet to expire, each with its expiry date.
    private readonly List<(int Group, long Until)> _lifetimes = [];
    private readonly HashSet<int> _unmanaged = [];

    public bool IsAnyUnmanaged => _unmanaged.Count > 0;

    /// <summary>The last time at which a command, an edit or an expiring lifetime affected any group.</summary>
    public long ChangedAt
    {
        get
        {
            var last = _full.Nodes.IsEmpty ? -1 : settling.Now;
            foreach (var group in _groups) last = Math.Max(last, group.ChangedAt);
            return last;
        }
    }

    /// <summary>Whether some group or node is unmanaged or in maintenance, or recently was.</summary>
    public bool MayLeaveAnyAlone =>
        IsAnyUnmanaged || !_maintained.Nodes.IsEmpty || _groups.Exists(each => settling.IsRecent(each.ManagedAt));

    /// <summary>The nodes that a command has put in standby.</summary>
    public NodeSet Standby => _standby.InForce;

    /// <summary>The nodes that were asked to leave and are still running.</summary>
    public NodeSet Leaving => _leaving.InForce;

    /// <summary>The nodes that may have become available to all groups.</summary>
    public NodeSet Freed => _freed.Nodes;

    /// <summary>The nodes from which all groups are to move.</summary>
    public NodeSet Emptied => _standby.Nodes | _locked.Nodes | _full.Nodes | _leaving.Nodes | _draining.Nodes;

    /// <summary>Returns the nodes from which a current or recent command or edit may move the group.</summary>
    public NodeSet Off(int group)
    {
        var known = Of(group);
        return Emptied | known.Disabled.Nodes | known.Banned.Nodes | known.Moved.Nodes | known.Unpreferred.Nodes;
    }

    /// <summary>Whether a command or an edit has recently been about the group.</summary>
    public bool IsChanged(int group) => settling.IsRecent(Of(group).ChangedAt);

    /// <summary>
    /// Returns whether the group is unmanaged on the node, or was so recently that some node may not know of the change
    /// yet.
    /// </summary>
    public bool WasLeftAlone(int group, NodeId node) =>
        _maintained.Nodes.Contains(node) || _unmanaged.Contains(group) || settling.IsRecent(Of(group).ManagedAt);

    /// <summary>Ends the leaves that have completed, and the moves and bans that have expired.</summary>
    public void Check(ITruth truth)
    {
        if (_leaves.Count > 0 && truth is IExactTruth exact) EndLeaves(exact);
        if (_lifetimes.Count > 0 && truth is IServiceTruth dated) EndLifetimes(dated);
    }

    /// <param name="incarnation">The node's current incarnation.</param>
    public void OnNodeCommand(OperatorAction action, NodeId node, int incarnation)
    {
        if (action is OperatorAction.Standby) _standby.Set(_standby.InForce + node);
        else if (action is OperatorAction.Lock) _locked.Set(_locked.InForce + node);
        else if (action is OperatorAction.Unstandby) _standby.Set(_standby.InForce - node);
        else if (action is OperatorAction.Unlock) _locked.Set(_locked.InForce - node);
        if (action is OperatorAction.Unstandby or OperatorAction.Unlock or OperatorAction.Unmaintenance)
            _freed.Mark(NodeSet.Of(node));
        if (action is OperatorAction.Maintenance) _maintained.Set(_maintained.InForce + node);
        if (action is OperatorAction.Unmaintenance) _maintained.Set(_maintained.InForce - node);
        if (action is not OperatorAction.Leave) return;
        _leaves.Add((node, incarnation));
        _leaving.Set(_leaving.InForce + node);
    }

    /// <param name="until">The date at which a move or a ban ends; zero for none.</param>
    public void OnGroupCommand(OperatorAction action, int group, NodeId node, NodeSet all, long until)
    {
        var known = Of(group);
        known.ChangedAt = settling.Now;
        if (until != 0) _lifetimes.Add((group, until));
        switch (action)
        {
            case OperatorAction.Disable or OperatorAction.Enable:
                known.Disabled.Set(action == OperatorAction.Disable ? all : NodeSet.Empty);
                break;
            case OperatorAction.Restart or OperatorAction.Reload:
                known.Disabled.Mark(all);
                break;
            case OperatorAction.Ban:
                known.Banned.Set(known.Banned.InForce + node);
                // A ban with a lifetime is not kept in force. It counts only as a recent command.
                if (until != 0) known.Banned.Set(known.Banned.InForce - node);
                break;
            case OperatorAction.Move:
                known.Moved.Set(all - node);
                known.MoveEnds = until;
                break;
            case OperatorAction.Switchover or OperatorAction.ForcePromote:
                known.Moved.Mark(all - node);
                break;
            case OperatorAction.Unmove:
                known.Banned.Set(NodeSet.Empty);
                known.Moved.Set(NodeSet.Empty);
                break;
            case OperatorAction.Unmanage:
                _unmanaged.Add(group);
                break;
            case OperatorAction.Manage:
                _unmanaged.Remove(group);
                known.ManagedAt = settling.Now;
                break;
            default:
                // A cleanup also frees a node that the failure has put in standby.
                _freed.Mark(all);
                break;
        }
    }

    /// <summary>Sets the nodes whose removal from the cluster is in progress.</summary>
    public void OnDraining(NodeSet nodes)
    {
        _freed.Mark(_draining.InForce - nodes);
        _draining.Set(nodes);
    }

    /// <summary>Records an edit that may stop the group on these nodes.</summary>
    public void OnEdited(int group, NodeSet nodes)
    {
        Of(group).ChangedAt = settling.Now;
        Of(group).Disabled.Mark(nodes);
    }

    /// <summary>
    /// Records an edit that makes the group prefer another node to the given ones, or that ends this preference.
    /// </summary>
    public void OnPreference(int group, NodeSet others)
    {
        Of(group).ChangedAt = settling.Now;
        Of(group).Unpreferred.Set(others);
    }

    /// <summary>Records a change of the cluster file, which may make room on any node.</summary>
    public void OnFileChanged(NodeSet all) => _freed.Mark(all);

    /// <summary>
    /// Records whether a node's disk is full. A full disk justifies moving groups away, just as a standby does.
    /// </summary>
    public void OnSpace(NodeId node, bool isFull)
    {
        if (!isFull && _full.InForce.Contains(node)) _freed.Mark(NodeSet.Of(node), SpaceNoticed);
        _full.Set(isFull ? _full.InForce + node : _full.InForce - node, SpaceNoticed);
    }

    private void EndLeaves(IExactTruth truth)
    {
        _leaves.RemoveAll(each => !truth.IsUp(each.Node) || truth.LifeOf(each.Node) != each.Incarnation);
        _leaving.Set(_leaves.Aggregate(NodeSet.Empty, (all, each) => all + each.Node));
    }

    private void EndLifetimes(IServiceTruth truth)
    {
        for (var i = _lifetimes.Count - 1; i >= 0; i--)
        {
            var (group, until) = _lifetimes[i];
            var (mayBeOver, isOver) = truth.LifetimeOf(group, until);
            if (mayBeOver) Of(group).ChangedAt = settling.Now;
            if (!isOver) continue;
            if (Of(group).MoveEnds == until) Of(group).Moved.Set(NodeSet.Empty);
            _lifetimes.RemoveAt(i);
        }
    }

    private GroupCommands Of(int group)
    {
        while (_groups.Count <= group) _groups.Add(new GroupCommands(settling));
        return _groups[group];
    }

    /// <summary>For each kind of command about one group, the nodes that it makes the group leave.</summary>
    private sealed class GroupCommands(Settling settling)
    {
        public RecentNodes Disabled { get; } = new(settling);

        public RecentNodes Banned { get; } = new(settling);

        public RecentNodes Moved { get; } = new(settling);

        public RecentNodes Unpreferred { get; } = new(settling);

        public long MoveEnds { get; set; }

        public long ManagedAt { get; set; } = -1;

        public long ChangedAt { get; set; } = -1;
    }
}
