using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Tracks the operator commands and configuration edits that justify stopping a group or moving it back, so that the
/// checkers do not report such a stop as a violation. A lasting command, such as a standby, counts while it is in
/// force. Once it has ended, it still counts as "recent" until the cluster has settled, as any brief command does.
/// </summary>
/// <remarks>
/// Each <c>RecentCauseTracker</c> holds two sets of nodes. <c>Active</c> has the nodes to which a command applies now.
/// <c>ActiveOrRecent</c> has those too, plus the nodes to which a command applied recently. <c>RecordCauseEnded</c>
/// makes nodes recent without making them active. A time of -1 means never.
/// </remarks>
internal sealed class CommandHistory(SettlingTracker settling)
{
    /// <summary>
    /// How long the cluster may take to react to a change in disk space. A node measures its space only periodically,
    /// and the coordinator waits for the other nodes.
    /// </summary>
    private static readonly TimeSpan DiskSpaceReactionTime = TimeSpan.FromMinutes(1);

    // The commands about each group, by group index.
    private readonly List<GroupCommands> _commandsByGroup = [];
    private readonly RecentCauseTracker _standby = new(settling);
    private readonly RecentCauseTracker _locked = new(settling);
    private readonly RecentCauseTracker _diskFull = new(settling);

    // The nodes whose removal from the cluster is in progress.
    private readonly RecentCauseTracker _draining = new(settling);
    private readonly RecentCauseTracker _leaving = new(settling);
    private readonly RecentCauseTracker _inMaintenance = new(settling);

    // The nodes that recently became available again, such as by the end of a standby, so that groups may move back to
    // them. That is a momentary event, so these nodes are only ever recent, and never active.
    private readonly RecentCauseTracker _availableAgain = new(settling);

    // The pending leaves, each with the incarnation that was asked to leave.
    private readonly List<(NodeId Node, int Incarnation)> _pendingLeaves = [];

    // The moves and bans that have yet to expire, each with its expiry date.
    private readonly List<(int Group, long Until)> _expiringCommands = [];

    // The indexes of the groups that are unmanaged now.
    private readonly HashSet<int> _unmanagedGroups = [];

    public bool IsAnyUnmanaged => _unmanagedGroups.Count > 0;

    /// <summary>The last time at which a command, an edit or an expiring lifetime affected any group.</summary>
    public long ChangedAt
    {
        get
        {
            // A recently full disk counts as a change that is still going on.
            var last = _diskFull.ActiveOrRecent.IsEmpty ? -1 : settling.Now;
            foreach (var group in _commandsByGroup) last = Math.Max(last, group.ChangedAt);
            return last;
        }
    }

    /// <summary>Whether some group or node is unmanaged or in maintenance, or recently was.</summary>
    public bool MayHaveUnmanagedResources =>
        IsAnyUnmanaged || !_inMaintenance.ActiveOrRecent.IsEmpty
            || _commandsByGroup.Exists(each => settling.IsRecent(each.ManagedAgainAt));

    /// <summary>The nodes that a command has put in standby.</summary>
    public NodeSet Standby => _standby.Active;

    /// <summary>The nodes that were asked to leave and are still running.</summary>
    public NodeSet Leaving => _leaving.Active;

    /// <summary>The nodes that may have become available to all groups.</summary>
    public NodeSet NodesAvailableAgain => _availableAgain.ActiveOrRecent;

    /// <summary>The nodes from which all groups are to move.</summary>
    public NodeSet NodesToEvacuate =>
        _standby.ActiveOrRecent | _locked.ActiveOrRecent | _diskFull.ActiveOrRecent | _leaving.ActiveOrRecent
            | _draining.ActiveOrRecent;

    /// <summary>Returns the nodes from which a current or recent command or edit may move the group.</summary>
    public NodeSet GetNodesToVacate(int group)
    {
        var commands = GetGroupCommands(group);
        return NodesToEvacuate | commands.Disabled.ActiveOrRecent | commands.Banned.ActiveOrRecent
            | commands.Moved.ActiveOrRecent
            | commands.LessPreferred.ActiveOrRecent;
    }

    /// <summary>Whether a command or an edit has recently been about the group.</summary>
    public bool WasRecentlyChanged(int group) => settling.IsRecent(GetGroupCommands(group).ChangedAt);

    /// <summary>
    /// Returns whether the group is unmanaged on the node, or was so recently that some node may not know of the change
    /// yet.
    /// </summary>
    public bool WasRecentlyUnmanaged(int group, NodeId node) =>
        _inMaintenance.ActiveOrRecent.Contains(node) || _unmanagedGroups.Contains(group)
            || settling.IsRecent(GetGroupCommands(group).ManagedAgainAt);

    /// <summary>Ends the leaves that have completed, and the moves and bans that have expired.</summary>
    public void Update(ITruth truth)
    {
        if (_pendingLeaves.Count > 0 && truth is IExactTruth exact) RemoveCompletedLeaves(exact);
        if (_expiringCommands.Count > 0 && truth is IServiceTruth serviceTruth) RemoveExpiredCommands(serviceTruth);
    }

    /// <summary>Records an operator's command about a node.</summary>
    /// <param name="incarnation">The node's current incarnation.</param>
    public void OnNodeCommand(OperatorAction action, NodeId node, int incarnation)
    {
        if (action is OperatorAction.Standby) _standby.SetActive(_standby.Active + node);
        else if (action is OperatorAction.Lock) _locked.SetActive(_locked.Active + node);
        else if (action is OperatorAction.Unstandby) _standby.SetActive(_standby.Active - node);
        else if (action is OperatorAction.Unlock) _locked.SetActive(_locked.Active - node);

        if (action is OperatorAction.Unstandby or OperatorAction.Unlock or OperatorAction.Unmaintenance)
            _availableAgain.RecordCauseEnded(NodeSet.Of(node));

        if (action is OperatorAction.Maintenance) _inMaintenance.SetActive(_inMaintenance.Active + node);
        if (action is OperatorAction.Unmaintenance) _inMaintenance.SetActive(_inMaintenance.Active - node);

        if (action is OperatorAction.Leave) AddPendingLeave(node, incarnation);
    }

    /// <summary>
    /// Records that a node has begun to leave for its lock. The leave may wait for clients, and an unlock does not end
    /// it (scenario <c>a-locked-node-leaves-although-it-is-unlocked-meanwhile</c>).
    /// </summary>
    public void OnLockObeyed(NodeId node, int incarnation)
    {
        if (_locked.ActiveOrRecent.Contains(node)) AddPendingLeave(node, incarnation);
    }

    private void AddPendingLeave(NodeId node, int incarnation)
    {
        _pendingLeaves.Add((node, incarnation));
        _leaving.SetActive(_leaving.Active + node);
    }

    /// <summary>Records an operator's command about a group.</summary>
    /// <param name="expiresAt">The date at which a move or a ban ends; zero for none.</param>
    public void OnGroupCommand(OperatorAction action, int group, NodeId node, NodeSet allNodes, long expiresAt)
    {
        var commands = GetGroupCommands(group);
        commands.ChangedAt = settling.Now;
        if (expiresAt != 0) _expiringCommands.Add((group, expiresAt));
        switch (action)
        {
            case OperatorAction.Disable or OperatorAction.Enable:
                commands.Disabled.SetActive(action == OperatorAction.Disable ? allNodes : NodeSet.Empty);
                break;
            case OperatorAction.Restart or OperatorAction.Reload:
                // These stop the group only for a moment.
                commands.Disabled.RecordCauseEnded(allNodes);
                break;
            case OperatorAction.Ban:
                commands.Banned.SetActive(commands.Banned.Active + node);
                // A ban with a lifetime is never left active. Removing the node again marks it as recent, and when the
                // ban expires, RemoveExpiredCommands has no ban to lift.
                if (expiresAt != 0) commands.Banned.SetActive(commands.Banned.Active - node);
                break;
            case OperatorAction.Move:
                commands.Moved.SetActive(allNodes - node);
                commands.MoveExpiresAt = expiresAt;
                break;
            case OperatorAction.Switchover or OperatorAction.ForcePromote:
                commands.Moved.RecordCauseEnded(allNodes - node);
                break;
            case OperatorAction.Unmove:
                commands.Banned.SetActive(NodeSet.Empty);
                commands.Moved.SetActive(NodeSet.Empty);
                break;
            case OperatorAction.Unmanage:
                _unmanagedGroups.Add(group);
                break;
            case OperatorAction.Manage:
                _unmanagedGroups.Remove(group);
                commands.ManagedAgainAt = settling.Now;
                break;
            default:
                // Any other command, such as a cleanup, may free a node that a failure has put in standby.
                _availableAgain.RecordCauseEnded(allNodes);
                break;
        }
    }

    /// <summary>Sets the nodes whose removal from the cluster is in progress.</summary>
    public void OnDraining(NodeSet nodes)
    {
        _availableAgain.RecordCauseEnded(_draining.Active - nodes);
        _draining.SetActive(nodes);
    }

    /// <summary>Records an edit that may stop the group on these nodes.</summary>
    public void OnEdited(int group, NodeSet nodes)
    {
        GetGroupCommands(group).ChangedAt = settling.Now;
        GetGroupCommands(group).Disabled.RecordCauseEnded(nodes);
    }

    /// <summary>
    /// Records an edit after which the group prefers some other node to <paramref name="lessPreferredNodes"/>. An empty
    /// set ends that preference.
    /// </summary>
    public void OnPreferenceEdited(int group, NodeSet lessPreferredNodes)
    {
        GetGroupCommands(group).ChangedAt = settling.Now;
        GetGroupCommands(group).LessPreferred.SetActive(lessPreferredNodes);
    }

    /// <summary>Records a change of the cluster file, which may make room on any node.</summary>
    public void OnFileChanged(NodeSet allNodes) => _availableAgain.RecordCauseEnded(allNodes);

    /// <summary>
    /// Records whether a node's disk is full. A full disk justifies moving groups away, just as a standby does.
    /// </summary>
    public void OnDiskSpaceChanged(NodeId node, bool isFull)
    {
        if (!isFull && _diskFull.Active.Contains(node))
            _availableAgain.RecordCauseEnded(NodeSet.Of(node), DiskSpaceReactionTime);
        _diskFull.SetActive(isFull ? _diskFull.Active + node : _diskFull.Active - node, DiskSpaceReactionTime);
    }

    private void RemoveCompletedLeaves(IExactTruth truth)
    {
        // A leave is complete once the node is down, or runs a new incarnation.
        _pendingLeaves.RemoveAll(each => !truth.IsUp(each.Node) || truth.LifeOf(each.Node) != each.Incarnation);
        _leaving.SetActive(_pendingLeaves.Aggregate(NodeSet.Empty, (all, each) => all + each.Node));
    }

    private void RemoveExpiredCommands(IServiceTruth truth)
    {
        for (var i = _expiringCommands.Count - 1; i >= 0; i--)
        {
            var (group, expiresAt) = _expiringCommands[i];
            var (mayBeOver, isOver) = truth.GetExpiryState(group, expiresAt);

            // While it is uncertain whether the command has expired, the group counts as changing.
            if (mayBeOver) GetGroupCommands(group).ChangedAt = settling.Now;
            if (!isOver) continue;

            // End the move, unless a later move with another expiry date has replaced it.
            if (GetGroupCommands(group).MoveExpiresAt == expiresAt)
                GetGroupCommands(group).Moved.SetActive(NodeSet.Empty);
            _expiringCommands.RemoveAt(i);
        }
    }

    private GroupCommands GetGroupCommands(int group)
    {
        while (_commandsByGroup.Count <= group) _commandsByGroup.Add(new GroupCommands(settling));
        return _commandsByGroup[group];
    }

    /// <summary>For each kind of command about one group, the nodes that it makes the group leave.</summary>
    private sealed class GroupCommands(SettlingTracker settling)
    {
        /// <summary>The nodes on which a disable, a restart, a reload or an edit stops the group.</summary>
        public RecentCauseTracker Disabled { get; } = new(settling);

        public RecentCauseTracker Banned { get; } = new(settling);

        /// <summary>All nodes except the target of a move or a switchover.</summary>
        public RecentCauseTracker Moved { get; } = new(settling);

        /// <summary>The nodes that the group may leave because an edit has made it prefer another node.</summary>
        public RecentCauseTracker LessPreferred { get; } = new(settling);

        /// <summary>The date at which the last move expires; zero if it does not.</summary>
        public long MoveExpiresAt { get; set; }

        /// <summary>When a <c>manage</c> command last returned the group to the cluster's control.</summary>
        public long ManagedAgainAt { get; set; } = -1;

        public long ChangedAt { get; set; } = -1;
    }
}
