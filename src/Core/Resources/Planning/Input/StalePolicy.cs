using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Decides what may run while the coordinator's copy of the replicated state may be outdated, as when the log has no
/// leader. Nothing is promoted, and nothing starts that a ticket or an attribute could forbid. Nothing is demoted or
/// stopped because of a score or an attribute. All else goes on, so a node can still leave and a plain service is
/// recovered.
/// </summary>
internal sealed class StalePolicy
{
    private readonly ClusterConfiguration _configuration;

    // By group: the state may forbid it to start.
    private readonly bool[] _isConfined;

    /// <param name="startsNothing">See <see cref="StateCurrency.Disputed"/>.</param>
    public StalePolicy(ClusterConfiguration configuration, bool startsNothing = false)
    {
        _configuration = configuration;
        _isConfined = new bool[configuration.Groups.Count];
        Array.Fill(
            _isConfined, startsNothing || configuration.Properties.NodeHealthStrategy != NodeHealthStrategy.None);
        foreach (var location in configuration.Locations.Where(each => Reads(each) && MayForbidStart(each)))
        foreach (var id in location.Resources)
            Confine(id);
        foreach (var colocation in configuration.Colocations.Where(Reads)) Confine(colocation.Dependent);
        foreach (var ticket in configuration.Tickets.Where(each => each.Role != Role.Promoted))
            Confine(ticket.Resource);
        ReadsAttributes = _isConfined.Contains(true) || configuration.Locations.Any(Reads)
            || configuration.Groups.Any(group => group.IsPromotable);
    }

    /// <summary>Some resource is placed by attributes, promotion scores or tickets.</summary>
    public bool ReadsAttributes { get; }

    public bool Allows(AgentAction action, ResourceGroup group) => action switch
    {
        AgentAction.Promote => false,
        AgentAction.Start or AgentAction.Expect => !_isConfined[group.Index],
        _ => true,
    };

    /// <summary>Whether the group lacks a start or a promotion that only current state could allow.</summary>
    public bool HoldsBack(ResourceGroup group, in Situation situation) =>
        (_isConfined[group.Index] && situation.EnabledMembersOf(group) is > 0 and var enabled
            && situation.Table.RunningOn(group.Members[enabled - 1].Index).IsEmpty)
        || (group is { IsPromotable: true, StaysUnpromoted: false } && situation.HomesOf(group).IsEmpty);

    /// <summary>The promotion score with which an instance keeps its role.</summary>
    public static int ScoreOf(ResourceState state) =>
        state is ResourceState.Promoted or ResourceState.Promoting ? Score.Infinity : Score.MinusInfinity;

    /// <summary>Whether the state may forbid the group to start.</summary>
    public bool Confines(ResourceGroup group) => _isConfined[group.Index];

    /// <summary>
    /// Drops the constraints that read attributes. <see cref="DynamicScoreBuilder"/> pins the resources that they would
    /// place.
    /// </summary>
    public static SchedulerInput Restrict(SchedulerInput input) => input with
    {
        Locations = [.. input.Locations.Where(each => !Reads(each))],
        Colocations = [.. input.Colocations.Where(each => !Reads(each))],
    };

    private void Confine(string id) => _isConfined[_configuration.FindGroupWith(id)] = true;

    /// <summary>
    /// Whether the constraint could forbid a start. A mere preference cannot, unless it is what admits the resource to
    /// a node.
    /// </summary>
    private bool MayForbidStart(LocationConstraint location) => location.Role != Role.Promoted
        && location.Rules.Any(rule => rule.Role != Role.Promoted
            && (rule.Score < 0 || rule.ScoreAttribute is not null || !_configuration.Properties.SymmetricCluster));

    private static bool Reads(LocationConstraint location) =>
        location.Rules.SelectMany(NodeFacts.AttributesOf).Any(IsReplicated);

    private static bool Reads(ColocationConstraint colocation) =>
        colocation.NodeAttribute is { } attribute && IsReplicated(attribute);

    private static bool IsReplicated(string attribute) => attribute is not ("#uname" or "#id" or "#kind");
}
