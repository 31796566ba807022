using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// What in the history of a run is a reason to stop a group, besides the state of its node. A reason counts for the
/// rest of the run, because a node may act on it much later.
/// </summary>
internal sealed class StopCauses(IExactTruth truth)
{
    private readonly SortedSet<string> _attributesSet = new(StringComparer.Ordinal);
    private readonly HashSet<AttributeName> _revoked = [];
    private readonly HashSet<string> _leased = [];
    private readonly LostScopes _scopes = new(truth);
    private readonly bool[] _hadBannedPrimary = new bool[truth.ResourceCount];

    /// <summary>Whether the failure of another action than a stop has the node fenced.</summary>
    public static bool FencesOnFailure(Resource resource) =>
        (resource.OnFail with { Stop = OnFail.Block }).Has(OnFail.Fence);

    public void Look()
    {
        _scopes.Look();
        if (truth is IServiceTruth services)
            for (var i = 0; i < _hadBannedPrimary.Length; i++)
                _hadBannedPrimary[i] |= services.BannedFromPromotion(i) is { IsEmpty: false } banned
                    && banned.Overlaps(services.Promotion(i).MayRunOn);
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
            if (truth.NewlyRaised[i].Raised is AttributesChanged changed)
                Take(changed);
            else if (truth.NewlyRaised[i].Raised is TicketLeasesChanged leases)
                Take(leases);
    }

    /// <summary>A failure or a lost ticket for which the configuration has the node fenced.</summary>
    public bool CallsForFencing(NodeId node) => truth.HasFailedStop(node)
        || truth.Cluster.Resources.Any(each => FencesOnFailure(each) && HasFailed(each, node))
        || truth.Cluster.Tickets.Any(each => each.LossPolicy == TicketConstraint.Fences && IsRevoked(each)
            && PlacesOf(truth.Cluster.Groups[truth.Cluster.FindGroupWith(each.Resource)]).Contains(node));

    public bool HasReason(ResourceGroup group, NodeId node) =>
        truth.OrderedOff(group.Index).Contains(node) || MayCountAsSick(node) || HasRival(group, node)
        || group.Members.Any(member => truth.Resource(member.Index) is var known
            && (known.IsDisturbed || known.MostCopies > member.MaxActive))
        || CallsForFencing(node)
        || truth.Cluster.Resources.Any(each => each.OnFail.Has(OnFail.Standby) && HasFailed(each, node))
        || truth.Cluster.Tickets.Any(each => group.Has(each.Resource) && IsRevoked(each))
        || HasChangedRule(group) || _scopes.WasLost(group, node);

    /// <summary>A promotion ban has hit a primary. That is a reason to stop its dependents, but no instance.</summary>
    public bool HadBannedPrimary(ResourceGroup group) => group.Members.Any(each => _hadBannedPrimary[each.Index]);

    /// <summary>The nodes on which a start of the group has begun, or on which it has failed.</summary>
    public NodeSet PlacesOf(ResourceGroup group) => group.Members.Select(each => truth.Resource(each.Index))
        .Aggregate(NodeSet.Empty, (all, each) => all | each.StartedOn | each.FailedOn);

    private void Take(AttributesChanged changed)
    {
        foreach (var (name, value) in changed.Changes)
            if (name != AttributeName.Ticket(name.Owner)) _attributesSet.Add(name.Name);
            else if (value != AttributeName.Granted) _revoked.Add(name);

        // A revocation that comes within a snapshot shows only by the ticket's absence.
        if (changed is not { IsWhole: true, IsCurrent: true }) return;
        foreach (var ticket in truth.Cluster.Tickets.Where(each => truth.Cluster.FindArbitrated(each.Ticket) is null))
            if (AttributeName.Ticket(ticket.Ticket) is var name && changed.Changes.All(each => each.Name != name)
                && !PlacesOf(truth.Cluster.Groups[truth.Cluster.FindGroupWith(ticket.Resource)]).IsEmpty)
                _revoked.Add(name);
    }

    private void Take(TicketLeasesChanged changed)
    {
        foreach (var (ticket, state, until) in changed.Leases)
            if (state == LeaseState.Held) _leased.Add(ticket);
            else if (_leased.Contains(ticket) && (state == LeaseState.Draining || until == default))
                _revoked.Add(AttributeName.Ticket(ticket));
    }

    private bool IsRevoked(TicketConstraint ticket) => _revoked.Contains(AttributeName.Ticket(ticket.Ticket));

    private bool HasFailed(Resource resource, NodeId node) => truth.Resource(resource.Index).FailedOn.Contains(node);

    /// <summary>The group is placed by the date, or by an attribute that has been set.</summary>
    private bool HasChangedRule(ResourceGroup group) =>
        (truth.Cluster.Properties.NodeHealthStrategy != NodeHealthStrategy.None
            && _attributesSet.Any(name => name.StartsWith(AttributeRules.Health, StringComparison.Ordinal)))
        || truth.Cluster.Colocations.Any(each => group.Has(each.Dependent) && IsSet(each.NodeAttribute))
        || LocationsOf(group).SelectMany(each => each.Rules).Any(rule => IsSet(rule.ScoreAttribute)
            || AttributeRules.ConditionsOf(rule).Any(
                each => each is DateCondition || IsSet((each as AttributeCondition)?.Attribute)));

    private bool IsSet(string? attribute) => attribute is not null && _attributesSet.Contains(attribute);

    private IEnumerable<LocationConstraint> LocationsOf(ResourceGroup group) =>
        truth.Cluster.Locations.Where(each => each.Resources.Any(group.Has));

    /// <summary>The node has not been well at some time after the handover could first be due.</summary>
    private bool MayCountAsSick(NodeId node) => truth.Cluster.Properties.SickNodeHandover is { Ticks: > 0 } handover
        && !(truth.WellSince(node) < handover.Ticks);

    /// <summary>Whether another node may score as much as this node with its stickiness.</summary>
    private bool HasRival(ResourceGroup group, NodeId node)
    {
        if (group.Members[0].MaxActive >= truth.Cluster.AllNodes.Count) return false;
        var kept = Math.Min(ScoreOf(group, node) + group.TotalStickiness, Score.Infinity);
        foreach (var other in truth.Cluster.AllNodes - node)
            if (ScoreOf(group, other) >= kept)
                return true;
        return false;
    }

    private long ScoreOf(ResourceGroup group, NodeId node) => group.Scores[node.Index]
        + LocationsOf(group).Where(each => each.Node == truth.Cluster.NameOf(node)).Sum(each => (long)each.Score);
}
