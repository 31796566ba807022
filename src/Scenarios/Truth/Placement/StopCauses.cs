using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Tracks the legitimate reasons to stop a group, other than its node's loss of quorum, so that checkers can report a
/// stop without a cause. A cause counts while it is in force, and afterwards until the cluster has settled
/// (<see cref="Settling"/>).
/// </summary>
internal sealed class StopCauses(IServiceTruth truth)
{
    private readonly Settling _settling = truth.Exemptions.Settling;
    private readonly GroupCauses[] _groups =
        [.. truth.Cluster.Groups.Select(each => new GroupCauses(truth, each.Index))];

    // When each attribute was last set, and each ticket last changed or revoked.
    private readonly SortedDictionary<string, long> _setAt = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> _changedAt = [];
    private readonly Dictionary<string, long> _revokedAt = [];

    // The arbitrated tickets whose lease some node has ever held.
    private readonly HashSet<string> _leased = [];

    // The tickets that are revoked now.
    private readonly HashSet<string> _revoked = [];
    private readonly RecentNodes _stuck = new(truth.Exemptions.Settling);

    public NodeCauses Nodes { get; } = new(truth);

    /// <summary>Whether anything has happened that a scheduler may answer with a move.</summary>
    public bool MayCauseMove => Nodes.HasChanged || _setAt.Values.Any(_settling.IsRecent)
        || truth.Cluster.Groups.Any(each => IsChanged(each) || Of(each).HasUnknownDate);

    /// <summary>
    /// The last time at which something happened that may cause a move. A cause with an unknown end counts for as long
    /// as it lasts.
    /// </summary>
    public long ChangedAt { get; private set; }

    /// <summary>Returns whether the failure of an action other than a stop gets the node fenced.</summary>
    public static bool FencesOnFailure(Resource resource) =>
        (resource.OnFail with { Stop = OnFail.Block }).Has(OnFail.Fence);

    public GroupCauses Of(ResourceGroup group) => _groups[group.Index];

    public void Check()
    {
        Nodes.Check();
        foreach (var group in _groups) group.Check(Nodes);
        // The nodes with power on which a failed stop may have left a resource running.
        var stuck = NodeSet.Empty;
        foreach (var node in truth.Cluster.AllNodes)
            for (var i = 0; i < truth.ResourceCount && truth.HasFailedStop(node); i++)
                if (truth.MayBeStuck(i, node) && truth.HasPower(node))
                    stuck += node;
        _stuck.Set(stuck);
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
            if (truth.NewlyRaised[i].Raised is AttributesChanged changed)
                Apply(changed);
            else if (truth.NewlyRaised[i].Raised is TicketLeasesChanged leases) Apply(leases);
        NoteChanges();
    }

    /// <summary>
    /// Returns whether the configuration requires fencing the node because of a failure or a lost ticket. A lost ticket
    /// counts while the resource keeps running, for example during a delay. See the scenario
    /// a-lost-ticket-has-its-node-fenced-after-a-delay.
    /// </summary>
    public bool CallsForFencing(NodeId node) => _stuck.Nodes.Contains(node)
        || truth.Cluster.Resources.Any(each => FencesOnFailure(each) && HasFailed(each, node))
        || truth.Cluster.Tickets.Any(each => each.LossPolicy == TicketConstraint.Fences
            && (IsRevoked(each) || _revoked.Contains(each.Ticket))
            && _groups[truth.Cluster.FindGroupWith(each.Resource)].Places.Contains(node));

    /// <summary>Whether all resources may leave the node, because of its failures.</summary>
    public bool IsShunned(NodeId node) => (Nodes.Degraded | Nodes.Lagging).Contains(node) || CallsForFencing(node)
        || (Nodes.Unsteady.Contains(node) && MayCauseMove)
        || truth.Cluster.Resources.Any(each => each.OnFail.Has(OnFail.Standby) && HasFailed(each, node));

    /// <summary>Returns whether the cluster has a legitimate reason to stop the group on the node.</summary>
    public bool HasReason(ResourceGroup group, NodeId node) => HasOwnReason(group, node) || HasRival(group, node);

    /// <summary>
    /// Returns whether the group may have had to start, stop or move, which affects the placement of other groups.
    /// </summary>
    public bool MayHaveMoved(ResourceGroup group) => IsChanged(group) || Of(group).HadBannedPrimary
        || !Of(group).Places.Where(node => Nodes.Lost.Contains(node) || HasOwnReason(group, node)).IsEmpty;

    /// <summary>
    /// Returns whether a command, an edit, a failure, a ticket or a rule has changed where the group can run.
    /// </summary>
    public bool IsChanged(ResourceGroup group) => truth.Exemptions.Commands.IsChanged(group.Index)
        || Of(group).IsDisturbed || Of(group).MayHaveExpiredFailure || HasChangedRule(group)
        || truth.Cluster.Tickets.Any(each => group.Has(each.Resource) && IsRecent(_changedAt, each.Ticket));

    private void NoteChanges()
    {
        var isTimed = !(Nodes.Degraded | Nodes.Lagging | Nodes.Unsteady | Nodes.Unadmitted | Nodes.Unchecked).IsEmpty;
        foreach (var group in _groups)
            isTimed |= group.MayHaveExpiredFailure || group.HasDateChanged || group.HasUnknownDate || group.IsDisturbed;
        var own = Math.Max(truth.Exemptions.Commands.ChangedAt, truth.LastFaultAt);
        ChangedAt = isTimed || truth.NewlyInstalled.Count > 0 ? truth.Now : Math.Max(ChangedAt, own);
    }

    private bool HasOwnReason(ResourceGroup group, NodeId node) =>
        truth.OrderedOff(group.Index).Contains(node) || Of(group).IsDisturbed || Of(group).OutOfScope.Contains(node)
        || IsShunned(node) || HasChangedRule(group) || IsHalfStarted(group, node)
        || truth.Cluster.Tickets.Any(each => group.Has(each.Resource) && (IsRevoked(each) || HasExpired(each, node)));

    /// <summary>
    /// Returns whether the ticket's lease has expired by the node's own clock. A slow node may act on that before it
    /// reports it. See the scenario a-slow-node-stops-a-resource-when-its-lease-ends.
    /// </summary>
    private bool HasExpired(TicketConstraint ticket, NodeId node) =>
        _leased.Contains(ticket.Ticket) && !_revoked.Contains(ticket.Ticket) && !truth.RemoteNodes.Contains(node)
        && truth.IsUp(node) && truth.Tickets?.HoldersOf(ticket.Ticket).Contains(node) == false;

    /// <summary>
    /// Returns whether the group is stuck half started, because the node does not know whether it has its storage and
    /// so starts nothing. A group runs only as a whole. See the scenario
    /// a-half-started-group-leaves-a-node-whose-fence-device-errs.
    /// </summary>
    private bool IsHalfStarted(ResourceGroup group, NodeId node) => Nodes.Unchecked.Contains(node)
        && group.StartedMembers > 1 && !truth.ActiveOn(group.Members[group.StartedMembers - 1].Index).Contains(node);

    /// <summary>
    /// Returns whether another node may take the group over: one that has just become available, and scores more than
    /// this node plus the stickiness. A node with an equal score takes it only to spread the load, which requires other
    /// groups and a change among them.
    /// </summary>
    private bool HasRival(ResourceGroup group, NodeId node)
    {
        if (group.Members[0].MaxActive >= truth.Cluster.AllNodes.Count) return false;
        var kept = Math.Min(ScoreOf(group, node) + group.TotalStickiness, Score.Infinity);
        var rivals = (Nodes.Present - node).Where(other => ScoreOf(group, other) >= kept);
        var fresh = IsChanged(group) ? rivals : rivals & Nodes.Arrived;
        if (!fresh.Where(other => ScoreOf(group, other) > kept || kept == Score.Infinity).IsEmpty) return true;
        var others = truth.Cluster.Groups.Where(each => each.Index != group.Index).ToList();
        return !rivals.IsEmpty && others.Count > 0
            && (!fresh.IsEmpty || !Nodes.Arrived.IsEmpty || others.Exists(MayHaveMoved));
    }

    private void Apply(AttributesChanged changed)
    {
        ChangedAt = truth.Now;
        // A complete snapshot of the attributes shows a removal only as a missing name, so all count as set now.
        foreach (var name in changed.IsWhole ? _setAt.Keys.ToArray() : []) _setAt[name] = truth.Now;
        foreach (var (name, value) in changed.Changes)
        {
            var isTicket = name == AttributeName.Ticket(name.Owner);
            if (isTicket) Note(name.Owner, isRevoked: value != AttributeName.Granted);
            else _setAt[name.Name] = truth.Now;
        }

        if (changed is not { IsWhole: true, IsCurrent: true }) return;

        // A ticket that the current snapshot lacks counts as revoked, if its group may have run somewhere.
        foreach (var ticket in truth.Cluster.Tickets.Where(each => truth.Cluster.FindArbitrated(each.Ticket) is null))
        {
            var name = AttributeName.Ticket(ticket.Ticket);
            var isMissing = changed.Changes.All(each => each.Name != name);
            if (isMissing && !_groups[truth.Cluster.FindGroupWith(ticket.Resource)].Places.IsEmpty)
                Note(ticket.Ticket, isRevoked: true);
        }
    }

    private void Apply(TicketLeasesChanged changed)
    {
        foreach (var (ticket, state, until) in changed.Leases)
            if (state == LeaseState.Held)
            {
                _revoked.Remove(ticket);

                // A mere renewal of the lease is not a change.
                if (_leased.Add(ticket) || IsRecent(_revokedAt, ticket)) Note(ticket, isRevoked: false);
            }
            else if (_leased.Contains(ticket))
            {
                Note(ticket, isRevoked: state == LeaseState.Draining || until == default);
            }
    }

    private void Note(string ticket, bool isRevoked)
    {
        _changedAt[ticket] = truth.Now;
        ChangedAt = truth.Now;
        if (isRevoked) _revokedAt[ticket] = truth.Now;
        if (isRevoked) _revoked.Add(ticket);
        else _revoked.Remove(ticket);
    }

    private bool IsRecent(IDictionary<string, long> times, string? name) =>
        name is not null && times.TryGetValue(name, out var time) && _settling.IsRecent(time);

    private bool IsRevoked(TicketConstraint ticket) => IsRecent(_revokedAt, ticket.Ticket);

    /// <summary>
    /// Returns whether the resource has failed on the node recently or in its current incarnation. The cluster may be
    /// unable to react until another node returns.
    /// </summary>
    private bool HasFailed(Resource resource, NodeId node)
    {
        var state = truth.Resource(resource.Index);
        if (!state.FailedOn.Contains(node)) return false;
        return state.HasFailedIn(node, truth.LifeOf(node))
            || _groups[truth.Cluster.FindGroupWith(resource.Id)].FailedOn.Contains(node);
    }

    /// <summary>
    /// Returns whether the group's placement depends on a date rule or an attribute that has recently changed.
    /// </summary>
    private bool HasChangedRule(ResourceGroup group) => Of(group).HasDateChanged
        || (truth.Cluster.Properties.NodeHealthStrategy != NodeHealthStrategy.None
            && _setAt.Keys.Any(name => name.StartsWith(AttributeRules.Health, StringComparison.Ordinal) && IsSet(name)))
        || truth.Cluster.Colocations.Any(each => group.Has(each.Dependent) && IsSet(each.NodeAttribute))
        || LocationsOf(group).SelectMany(each => each.Rules).Any(rule => IsSet(rule.ScoreAttribute)
            || AttributeRules.ConditionsOf(rule).Any(each => IsSet((each as AttributeCondition)?.Attribute)));

    private bool IsSet(string? attribute) => IsRecent(_setAt, attribute);

    private IEnumerable<LocationConstraint> LocationsOf(ResourceGroup group) =>
        truth.Cluster.Locations.Where(each => each.Resources.Any(group.Has));

    private long ScoreOf(ResourceGroup group, NodeId node) => group.Scores[node.Index]
        + LocationsOf(group).Where(each => each.Node == truth.Cluster.NameOf(node)).Sum(each => (long)each.Score);
}
