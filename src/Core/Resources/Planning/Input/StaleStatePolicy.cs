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
internal sealed class StaleStatePolicy
{
    private readonly ClusterConfiguration _configuration;

    // By group: whether the replicated state could forbid its start, so that it must not start while that is stale.
    private readonly bool[] _needsCurrentState;

    /// <summary>Finds the groups whose start depends on the replicated state.</summary>
    /// <param name="startsNothing">Forbids every start, as <see cref="StateFreshness.Disputed"/> demands.</param>
    public StaleStatePolicy(ClusterConfiguration configuration, bool startsNothing = false)
    {
        _configuration = configuration;
        _needsCurrentState = new bool[configuration.Groups.Count];
        // Node health is read from attributes, so a health strategy could forbid the start of any group.
        var restrictsAll = startsNothing || configuration.Properties.NodeHealthStrategy != NodeHealthStrategy.None;
        Array.Fill(_needsCurrentState, restrictsAll);
        var restrictingLocations =
            configuration.Locations.Where(each => ReadsReplicatedAttribute(each) && MayForbidStart(each));
        foreach (var location in restrictingLocations)
            foreach (var id in location.Resources)
                RequireCurrentState(id);
        foreach (var colocation in configuration.Colocations.Where(ReadsReplicatedAttribute))
            RequireCurrentState(colocation.Dependent);
        // A ticket that only the promoted role needs cannot forbid a start.
        foreach (var ticket in configuration.Tickets.Where(each => each.Role != Role.Promoted))
            RequireCurrentState(ticket.Resource);
        ReadsAttributes = _needsCurrentState.Contains(true) || configuration.Locations.Any(ReadsReplicatedAttribute)
            || configuration.Groups.Any(group => group.IsPromotable);
    }

    /// <summary>Whether any resource is placed by attributes, promotion scores or tickets.</summary>
    public bool ReadsAttributes { get; }

    /// <summary>Whether the action may run on stale state. <c>Expect</c> begins a live migration to a node.</summary>
    public bool Allows(AgentAction action, ResourceGroup group) => action switch
    {
        AgentAction.Promote => false,
        AgentAction.Start or AgentAction.Expect => !_needsCurrentState[group.Index],
        _ => true,
    };

    /// <summary>Whether the group lacks a start or a promotion that only current state could allow.</summary>
    public bool IsWithholdingStartOrPromotion(ResourceGroup group, in Situation situation) =>
        IsStartWithheld(group, situation) || LacksPromotedInstance(group, situation);

    // For a promotable clone, HomesOf returns the nodes on which it is promoted.
    private static bool LacksPromotedInstance(ResourceGroup group, in Situation situation) =>
        group is { IsPromotable: true, StaysUnpromoted: false } && situation.HomesOf(group).IsEmpty;

    private bool IsStartWithheld(ResourceGroup group, in Situation situation)
    {
        if (!_needsCurrentState[group.Index]) return false;
        var enabledCount = situation.GetEnabledMemberCount(group);
        // Members start in order, so the group is complete only if its last enabled member runs.
        return enabledCount > 0 && situation.Table.RunningOn(group.Members[enabledCount - 1].Index).IsEmpty;
    }

    /// <summary>
    /// Returns the promotion score to use in place of a stale one, so that the instance keeps its current role.
    /// </summary>
    public static int GetRoleKeepingScore(ResourceState state) =>
        state is ResourceState.Promoted or ResourceState.Promoting ? Score.Infinity : Score.MinusInfinity;

    /// <summary>Whether the replicated state could forbid the group to start.</summary>
    public bool NeedsCurrentState(ResourceGroup group) => _needsCurrentState[group.Index];

    /// <summary>
    /// Drops the constraints that read replicated attributes. <see cref="DynamicScoreBuilder"/> instead keeps the
    /// affected resources where they are.
    /// </summary>
    public static SchedulerInput WithoutAttributeConstraints(SchedulerInput input) => input with
    {
        Locations = [.. input.Locations.Where(each => !ReadsReplicatedAttribute(each))],
        Colocations = [.. input.Colocations.Where(each => !ReadsReplicatedAttribute(each))],
    };

    private void RequireCurrentState(string id) => _needsCurrentState[_configuration.FindGroupWith(id)] = true;

    /// <summary>
    /// Whether the constraint could forbid a start. That needs a rule which is not only about the promoted role, and
    /// whose score is negative or is read from an attribute. In an opt-in cluster (one that is not symmetric) a
    /// positive score counts too, because without it the resource is not admitted to the node.
    /// </summary>
    private bool MayForbidStart(LocationConstraint location) => location.Role != Role.Promoted
        && location.Rules.Any(rule => rule.Role != Role.Promoted
            && (rule.Score < 0 || rule.ScoreAttribute is not null || !_configuration.Properties.SymmetricCluster));

    private static bool ReadsReplicatedAttribute(LocationConstraint location) =>
        location.Rules.SelectMany(RuleAttributes.GetReferencedNames).Any(IsReplicated);

    private static bool ReadsReplicatedAttribute(ColocationConstraint colocation) =>
        colocation.NodeAttribute is { } attribute && IsReplicated(attribute);

    // These built-in attributes come from the configuration; every other one counts as replicated state.
    private static bool IsReplicated(string attribute) => attribute is not ("#uname" or "#id" or "#kind");
}
