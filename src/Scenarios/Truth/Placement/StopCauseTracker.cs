using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Tracks the legitimate reasons to stop a group, other than its node's loss of quorum, so that checkers can report a
/// stop without a cause. A cause counts while it is in force, and afterwards until the cluster has settled
/// (<see cref="SettlingTracker"/>). "Recent" means since the cluster last settled.
/// </summary>
/// <remarks>
/// <see cref="Update"/> collects the causes: those of nodes in <see cref="Nodes"/>, those of each group in a
/// <see cref="GroupChangeTracker"/>, and those of attributes and tickets in this class. A checker that sees a stop then
/// asks <see cref="HasStopCause"/>. For example, if a group stops on n1 just after n2 has joined, the stop has a cause
/// if the group scores higher on n2.
/// </remarks>
internal sealed class StopCauseTracker(IServiceTruth truth)
{
    private readonly SettlingTracker _settling = truth.Exemptions.Settling;
    private readonly GroupChangeTracker[] _groupTrackers =
        [.. truth.Cluster.Groups.Select(each => new GroupChangeTracker(truth, each.Index))];

    // When each attribute was last set, and each ticket last changed or revoked.
    private readonly SortedDictionary<string, long> _attributeSetAt = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> _ticketChangedAt = [];
    private readonly Dictionary<string, long> _ticketRevokedAt = [];

    // The tickets that the arbiters have ever leased to some node. Other tickets are granted by an operator, and are
    // stored as attributes in the replicated state.
    private readonly HashSet<string> _everLeasedTickets = [];

    // The tickets that are revoked now.
    private readonly HashSet<string> _revokedTickets = [];

    // The nodes with power on which a failed stop may have left a resource running.
    private readonly RecentCauseTracker _failedStopNodes = new(truth.Exemptions.Settling);

    public NodeChangeTracker Nodes { get; } = new(truth);

    /// <summary>Whether anything has happened recently that may make the scheduler move a group.</summary>
    public bool MayCauseMove => Nodes.HasChanged || _attributeSetAt.Values.Any(_settling.IsRecent)
        || truth.Cluster.Groups.Any(each => HasGroupChanged(each) || GetGroupTracker(each).HasUnknownDate);

    /// <summary>
    /// The last time at which something happened that may cause a move. While a cause is still going on, such as a
    /// degraded node, this is the current time.
    /// </summary>
    public long LastCauseAt { get; private set; }

    /// <summary>Returns whether the failure of an action other than a stop gets the node fenced.</summary>
    public static bool FencesOnFailure(Resource resource) =>
        // OnFail has a policy for each action. Replace that of the stop, so that only the others are tested.
        (resource.OnFail with { Stop = OnFail.Block }).Has(OnFail.Fence);

    public GroupChangeTracker GetGroupTracker(ResourceGroup group) => _groupTrackers[group.Index];

    public void Update()
    {
        Nodes.Update();
        foreach (var group in _groupTrackers) group.Update(Nodes);
        _failedStopNodes.SetActive(FindNodesWithFailedStop());
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
        {
            var raised = truth.NewlyRaised[i].Raised;
            if (raised is AttributesChanged changed) Apply(changed);
            else if (raised is TicketLeasesChanged leases) Apply(leases);
        }

        UpdateChangedAt();
    }

    private NodeSet FindNodesWithFailedStop()
    {
        var stuck = NodeSet.Empty;
        foreach (var node in truth.Cluster.AllNodes)
        {
            if (!truth.HasFailedStop(node)) continue;
            for (var i = 0; i < truth.ResourceCount; i++)
                if (truth.MayBeStuck(i, node) && truth.HasPower(node))
                    stuck += node;
        }

        return stuck;
    }

    /// <summary>
    /// Returns whether the configuration requires fencing the node because of a failure or a lost ticket. A lost ticket
    /// counts while the resource keeps running, for example during a delay. See scenario
    /// <c>a-lost-ticket-has-its-node-fenced-after-a-delay</c>.
    /// </summary>
    public bool RequiresFencing(NodeId node) =>
        _failedStopNodes.ActiveOrRecent.Contains(node)
        || truth.Cluster.Resources.Any(each => FencesOnFailure(each) && HasFailed(each, node))
        || truth.Cluster.Tickets.Any(each => LostTicketRequiresFencing(each, node));

    private bool LostTicketRequiresFencing(TicketConstraint ticket, NodeId node)
    {
        if (ticket.LossPolicy != TicketConstraint.Fences) return false;
        var isLost = WasRevokedRecently(ticket) || _revokedTickets.Contains(ticket.Ticket);
        return isLost && _groupTrackers[truth.Cluster.FindGroupWith(ticket.Resource)].RecentLocations.Contains(node);
    }

    /// <summary>Returns whether all resources may leave the node, because of its failures.</summary>
    public bool MayBeEvacuated(NodeId node)
    {
        // A lagging node is one that cannot apply the newest cluster file.
        if ((Nodes.Degraded | Nodes.Lagging).Contains(node) || RequiresFencing(node)) return true;

        // An unsteady node was fenced often within an hour. Resources merely prefer other nodes to it, so they leave it
        // only when something else changes.
        if (Nodes.Unsteady.Contains(node) && MayCauseMove) return true;
        return truth.Cluster.Resources.Any(each => each.OnFail.Has(OnFail.Standby) && HasFailed(each, node));
    }

    /// <summary>Returns whether the cluster has a legitimate reason to stop the group on the node.</summary>
    public bool HasStopCause(ResourceGroup group, NodeId node) =>
        HasDirectStopCause(group, node) || MayLoseToOtherNode(group, node);

    /// <summary>
    /// Returns whether the group may have had to start, stop or move, which affects the placement of other groups.
    /// </summary>
    public bool MayHaveMoved(ResourceGroup group)
    {
        if (HasGroupChanged(group) || GetGroupTracker(group).HadBannedPrimary) return true;
        var nodesToLeave = GetGroupTracker(group).RecentLocations
            .Where(node => Nodes.Lost.Contains(node) || HasDirectStopCause(group, node));
        return !nodesToLeave.IsEmpty;
    }

    /// <summary>
    /// Returns whether a command, an edit, a failure, a ticket or a rule has changed where the group can run. The group
    /// is "disturbed" if a member has failed, died, migrated or had too many instances, or its agent has misbehaved.
    /// </summary>
    public bool HasGroupChanged(ResourceGroup group) =>
        truth.Exemptions.Commands.WasRecentlyChanged(group.Index)
        || GetGroupTracker(group).IsDisturbed
        || GetGroupTracker(group).MayHaveExpiredFailure
        || HasChangedRule(group)
        || truth.Cluster.Tickets.Any(each => group.Has(each.Resource) && IsRecent(_ticketChangedAt, each.Ticket));

    private void UpdateChangedAt()
    {
        var hasOngoingCause =
            !(Nodes.Degraded | Nodes.Lagging | Nodes.Unsteady | Nodes.Unfenceable | Nodes.StorageUnverified).IsEmpty;
        foreach (var group in _groupTrackers)
            hasOngoingCause |=
                group.MayHaveExpiredFailure || group.HasDateChanged || group.HasUnknownDate || group.IsDisturbed;
        var lastCommandOrFaultAt = Math.Max(truth.Exemptions.Commands.ChangedAt, truth.LastFaultAt);
        var hasNewView = truth.NewlyInstalled.Count > 0;
        LastCauseAt = hasOngoingCause || hasNewView ? truth.Now : Math.Max(LastCauseAt, lastCommandOrFaultAt);
    }

    /// <summary>Returns whether the group must leave the node, regardless of what other nodes offer.</summary>
    private bool HasDirectStopCause(ResourceGroup group, NodeId node) =>
        // An operator's command may move the group off the node.
        truth.OrderedOff(group.Index).Contains(node)
        || GetGroupTracker(group).IsDisturbed
        // The group ran on the node without the quorum of its 'quorum-scope'.
        || GetGroupTracker(group).OutOfScope.Contains(node)
        || MayBeEvacuated(node)
        || HasChangedRule(group)
        || IsHalfStarted(group, node)
        || MayLeaveAfterRepeatedFailures(group, node)
        || truth.Cluster.Tickets
            .Any(each => group.Has(each.Resource) && (WasRevokedRecently(each) || HasLeaseExpired(each, node)));

    /// <summary>
    /// Returns whether a system service has failed so often on the node that it leaves as soon as it can, and a recent
    /// change may have made that possible. See scenario <c>a-unit-that-kept-dying-moves-once-a-node-returns</c>.
    /// </summary>
    private bool MayLeaveAfterRepeatedFailures(ResourceGroup group, NodeId node)
    {
        var hasFailedRepeatedly = group.Members.Any(member =>
            member.LeavesAfterRepeatedFailures && truth.CountFailures(member.Index, node) >= RepeatedFailures.Limit);
        return hasFailedRepeatedly && MayCauseMove;
    }

    /// <summary>
    /// Returns whether the ticket's lease has expired by the node's own clock. A slow node may stop its resources
    /// before it reports the expiry. See scenario <c>a-slow-node-stops-a-resource-when-its-lease-ends</c>.
    /// </summary>
    private bool HasLeaseExpired(TicketConstraint ticket, NodeId node)
    {
        var isLeased = _everLeasedTickets.Contains(ticket.Ticket) && !_revokedTickets.Contains(ticket.Ticket);
        if (!isLeased || truth.RemoteNodes.Contains(node) || !truth.IsUp(node)) return false;
        return truth.Tickets is { } tickets && !tickets.GetHolders(ticket.Ticket).Contains(node);
    }

    /// <summary>
    /// Returns whether the group is stuck half started, because the node does not know whether it has its storage and
    /// so starts nothing. A group runs only as a whole, so its started members are stopped. See scenario
    /// <c>a-half-started-group-leaves-a-node-whose-fence-device-errs</c>.
    /// </summary>
    private bool IsHalfStarted(ResourceGroup group, NodeId node)
    {
        // StartedMembers is the number of members that are configured to run, counted from the first.
        if (!Nodes.StorageUnverified.Contains(node) || group.StartedMembers <= 1) return false;
        var lastMemberToStart = group.Members[group.StartedMembers - 1];
        return !truth.ActiveOn(lastMemberToStart.Index).Contains(node);
    }

    /// <summary>
    /// Returns whether another node may take the group over. A node that has just arrived (become available to
    /// resources) may do so if it scores more than this node plus the stickiness. With an equal score, the group moves
    /// only to spread the load.
    /// </summary>
    private bool MayLoseToOtherNode(ResourceGroup group, NodeId node)
    {
        var mayRunOnEveryNode = group.Members[0].MaxActive >= truth.Cluster.AllNodes.Count;
        if (mayRunOnEveryNode) return false;
        var currentScore = Math.Min(ComputeScore(group, node) + group.TotalStickiness, Score.Infinity);
        var candidates = (Nodes.Present - node).Where(other => ComputeScore(group, other) >= currentScore);

        // Only a node that has just arrived can take the group over. But if the group itself has changed, for example
        // by a command, then its placement is decided anew, and every candidate counts.
        var newCandidates = HasGroupChanged(group) ? candidates : candidates & Nodes.Arrived;

        // Scores are capped at infinity, so there an equal score may win too.
        var betterCandidates =
            newCandidates.Where(other => ComputeScore(group, other) > currentScore || currentScore == Score.Infinity);
        if (!betterCandidates.IsEmpty) return true;

        // With equal scores the group moves only to spread the load. That requires other groups, and a reason to place
        // the groups anew: a new candidate, a node that has arrived, or another group that may have moved.
        var otherGroups = truth.Cluster.Groups.Where(each => each.Index != group.Index).ToList();
        if (candidates.IsEmpty || otherGroups.Count == 0) return false;
        return !newCandidates.IsEmpty || !Nodes.Arrived.IsEmpty || otherGroups.Exists(MayHaveMoved);
    }

    private void Apply(AttributesChanged changed)
    {
        LastCauseAt = truth.Now;
        // IsWhole marks a complete snapshot of the attributes. It does not say which attributes were changed or
        // removed, so all known attributes count as set now.
        if (changed.IsWhole)
            foreach (var knownName in _attributeSetAt.Keys.ToArray())
                _attributeSetAt[knownName] = truth.Now;
        foreach (var (name, value) in changed.Changes)
        {
            // A ticket that an operator grants is stored as an attribute whose Owner is the ticket's name.
            var isTicket = name == AttributeName.Ticket(name.Owner);
            if (isTicket) RecordTicketChange(name.Owner, isRevoked: value != AttributeName.Granted);
            else _attributeSetAt[name.Name] = truth.Now;
        }

        var isCurrentSnapshot = changed is { IsWhole: true, IsCurrent: true };
        if (isCurrentSnapshot) RecordMissingTicketsAsRevoked(changed);
    }

    /// <summary>
    /// Records a revocation for each operator-granted ticket that the snapshot of the attributes lacks, provided that
    /// the ticket's group may have run somewhere.
    /// </summary>
    private void RecordMissingTicketsAsRevoked(AttributesChanged changed)
    {
        var operatorGrantedTickets =
            truth.Cluster.Tickets.Where(each => truth.Cluster.FindArbitratedTicket(each.Ticket) is null);
        foreach (var ticket in operatorGrantedTickets)
        {
            var name = AttributeName.Ticket(ticket.Ticket);
            var isMissing = changed.Changes.All(each => each.Name != name);
            if (isMissing && !_groupTrackers[truth.Cluster.FindGroupWith(ticket.Resource)].RecentLocations.IsEmpty)
                RecordTicketChange(ticket.Ticket, isRevoked: true);
        }
    }

    private void Apply(TicketLeasesChanged changed)
    {
        foreach (var (ticket, state, until) in changed.Leases)
            if (state == LeaseState.Held)
            {
                _revokedTickets.Remove(ticket);

                // A mere renewal of the lease is not a change.
                var isFirstLease = _everLeasedTickets.Add(ticket);
                if (isFirstLease || IsRecent(_ticketRevokedAt, ticket))
                    RecordTicketChange(ticket, isRevoked: false);
            }
            else if (_everLeasedTickets.Contains(ticket))
            {
                // A lease that is not held is revoked if it is being given up (Draining), or has no time left.
                RecordTicketChange(ticket, isRevoked: state == LeaseState.Draining || until == default);
            }
    }

    private void RecordTicketChange(string ticket, bool isRevoked)
    {
        _ticketChangedAt[ticket] = truth.Now;
        LastCauseAt = truth.Now;
        if (isRevoked) _ticketRevokedAt[ticket] = truth.Now;
        if (isRevoked) _revokedTickets.Add(ticket);
        else _revokedTickets.Remove(ticket);
    }

    private bool IsRecent(IDictionary<string, long> times, string? name) =>
        name is not null && times.TryGetValue(name, out var time) && _settling.IsRecent(time);

    private bool WasRevokedRecently(TicketConstraint ticket) => IsRecent(_ticketRevokedAt, ticket.Ticket);

    /// <summary>
    /// Returns whether the resource has failed on the node recently or in the node's current incarnation. An old
    /// failure counts because the cluster may be unable to react until another node returns.
    /// </summary>
    private bool HasFailed(Resource resource, NodeId node)
    {
        var state = truth.Resource(resource.Index);
        if (!state.FailedOn.Contains(node)) return false;
        return state.HasFailedIn(node, truth.LifeOf(node))
            || _groupTrackers[truth.Cluster.FindGroupWith(resource.Id)].FailedOn.Contains(node);
    }

    /// <summary>
    /// Returns whether the group's placement depends on a date rule or an attribute that has recently changed.
    /// </summary>
    private bool HasChangedRule(ResourceGroup group) =>
        GetGroupTracker(group).HasDateChanged
        || HasNodeHealthChanged()
        || truth.Cluster.Colocations.Any(each => group.Has(each.Dependent) && WasSetRecently(each.NodeAttribute))
        || FindLocationConstraints(group).SelectMany(each => each.Rules).Any(rule =>
            WasSetRecently(rule.ScoreAttribute)
            || PlacementRuleEvaluator.FlattenConditions(rule)
                .Any(each => WasSetRecently((each as AttributeCondition)?.Attribute)));

    private bool HasNodeHealthChanged() =>
        truth.Cluster.Properties.NodeHealthStrategy != NodeHealthStrategy.None
        && _attributeSetAt.Keys.Any(name =>
            name.StartsWith(PlacementRuleEvaluator.HealthAttributePrefix, StringComparison.Ordinal)
            && WasSetRecently(name));

    private bool WasSetRecently(string? attribute) => IsRecent(_attributeSetAt, attribute);

    private IEnumerable<LocationConstraint> FindLocationConstraints(ResourceGroup group) =>
        truth.Cluster.Locations.Where(each => each.Resources.Any(group.Has));

    private long ComputeScore(ResourceGroup group, NodeId node) => group.Scores[node.Index]
        + FindLocationConstraints(group).Where(each => each.Node == truth.Cluster.NameOf(node))
            .Sum(each => (long)each.Score);
}
