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

    // By group: whether the replicated state could forbid its start, so that it must not start while that is stale.
    private readonly bool[] _isConfined;

    /// <summary>Finds the groups whose start depends on the replicated state.</summary>
    /// <param name="startsNothing">Forbids every start, as <see cref="StateCurrency.Disputed"/> demands.</param>
    public StalePolicy(ClusterConfiguration configuration, bool startsNothing = false)
    {
        _configuration = configuration;
        _isConfined = new bool[configuration.Groups.Count];
        var restrictsAll = startsNothing || configuration.Properties.NodeHealthStrategy != NodeHealthStrategy.None;
        Array.Fill(_isConfined, restrictsAll);
        foreach (var location in configuration.Locations.Where(each => Reads(each) && MayForbidStart(each)))
        foreach (var id in location.Resources)
            Confine(id);
        foreach (var colocation in configuration.Colocations.Where(Reads)) Confine(colocation.Dependent);
        foreach (var ticket in configuration.Tickets.Where(each => each.Role != Role.Promoted))
            Confine(ticket.Resource);
        ReadsAttributes = _isConfined.Contains(true) || configuration.Locations.Any(Reads)
            || configuration.Groups.Any(group => group.IsPromotable);
    }

    /// <summary>Whether any resource is placed by attributes, promotion scores or tickets.</summary>
    public bool ReadsAttributes { get; }

    public bool Allows(AgentAction action, ResourceGroup group) => action switch
    {
        AgentAction.Promote => false,
        AgentAction.Start or AgentAction.Expect => !_isConfined[group.Index],
        _ => true,
    };

    /// <summary>Whether the group lacks a start or a promotion that only current state could allow.</summary>
    public bool HoldsBack(ResourceGroup group, in Situation situation) =>
        IsStartWithheld(group, situation)
        || (group is { IsPromotable: true, StaysUnpromoted: false } && situation.HomesOf(group).IsEmpty);

    private bool IsStartWithheld(ResourceGroup group, in Situation situation)
    {
        if (!_isConfined[group.Index]) return false;
        var enabled = situation.EnabledMembersOf(group);
        return enabled > 0 && situation.Table.RunningOn(group.Members[enabled - 1].Index).IsEmpty;
    }

    /// <summary>The promotion score with which an instance keeps its role.</summary>
    public static int ScoreOf(ResourceState state) =>
        state is ResourceState.Promoted or ResourceState.Promoting ? Score.Infinity : Score.MinusInfinity;

    /// <summary>Whether the replicated state could forbid the group to start.</summary>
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

    // These built-in attributes come from the configuration; every other one counts as replicated state.
    private static bool IsReplicated(string attribute) => attribute is not ("#uname" or "#id" or "#kind");
}
