using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>What the cluster would do under another configuration.</summary>
/// <param name="Before">The steps under the current configuration: what has to stop, and its dependents.</param>
/// <param name="After">The steps under the next configuration, whose resource indexes they use.</param>
public sealed record ForeseenChange(IReadOnlyList<PlannedAction> Before, IReadOnlyList<PlannedAction> After)
{
    /// <summary>The source of <see cref="After"/>; null from the manager of a plug-in.</summary>
    internal DryRun? Run { get; init; }
}

/// <summary>
/// Predicts the actions that a configuration change would cause, as <see cref="DryRun"/> does for an operator's
/// command. It first simulates the stops under the current configuration, then the rest under the next one.
/// </summary>
/// <param name="now">The situation under the current configuration.</param>
/// <param name="changed">All attributes that agents and operators have set for nodes and tickets.</param>
/// <param name="date">In seconds since 1970.</param>
internal sealed class ConfigurationForesight(
    Situation now, OperatorState decisions, ClusterConfiguration next, AttributesChanged changed, long date)
{
    private readonly ClusterConfiguration _present = now.Configuration;

    // Maps new ids to previous ones.
    private readonly ILookup<string, string> _renamed =
        Renames.Between(now.Configuration.Resources, next.Resources).ToLookup(each => each.Value, each => each.Key);

    /// <summary>Predicts the stops under the current configuration, and the steps under the next one.</summary>
    /// <param name="toStop">Resources that restart for the change, and groups that a client disables for it.</param>
    public ForeseenChange Foresee(IReadOnlyList<string> toStop)
    {
        Invariant.That(now.Quorate && now.Reported.Contains(now.Members));
        Invariant.That(changed.IsWhole);
        var before = DryRun.Of(now with
        {
            IsWanted = [.. _present.Groups.Select((group, i) => now.IsWanted[i] && !IsDisabled(group))],
        });
        var settled = before.After.Table;
        var userStops = StopUsersOfDeleted(before.After);
        var nextSituation = Describe(Carry(settled, toStop)) with { Orphans = before.After.Orphans };
        var after = DryRun.Of(nextSituation, KeepsQuorum());
        PlannedAction[] stops = [.. before.Actions, .. userStops, .. StopsOfDeleted(settled)];
        return new ForeseenChange(stops, after.Actions) { Run = after };

        bool IsDisabled(ResourceGroup group) => toStop.Contains(group.Id) && _present.FindResource(group.Id) < 0;
    }

    /// <summary>
    /// Whether quorum survives the change, by the same rule that decides whether the change must be forced.
    /// </summary>
    private bool KeepsQuorum() => PairRules.IsChangeOfPair(_present, next)
        || !VoteChange.IsBetween(_present, next)
        || !QuorumForecast.IsLostByChange(_present, next, now.Quorum.Rules, now.Members);

    /// <summary>
    /// The resources that the change deletes, last first. None in maintenance mode, where nothing is stopped.
    /// </summary>
    private IEnumerable<Resource> Deleted => _present.Properties.MaintenanceMode
        ? []
        : _present.Resources.Reverse().ExceptBy(next.Resources.Select(PreviousIndexOf), each => each.Index);

    /// <summary>
    /// Returns the stops and demotions of the resources that depend on deleted ones
    /// (<see cref="OrphanRules.UsersToEnd"/>), and marks them as done in the situation's table.
    /// </summary>
    private List<PlannedAction> StopUsersOfDeleted(Situation settled)
    {
        var table = Foresight.Settled(settled);
        var users = Deleted
            .Where(resource => ManagedOn(resource).Overlaps(table.RunningOn(resource.Index)))
            .SelectMany(resource => Dependencies.Of(resource, _present).UsersIn(_present))
            .Where(user => next.FindResource(_present.Resources[user.Resource].Id) >= 0).ToList();
        if (users.Count == 0) return [];
        foreach (var (resource, isPromoted) in users.OrderByDescending(user => user.IsPromoted))
        {
            var hosts = isPromoted ? table.In(resource, ResourceState.Promoted) : table.RunningOn(resource);
            foreach (var node in hosts)
            {
                // Simulate a failure, because nothing else makes the planner demote a resource without stopping it.
                var status = table[node, resource];
                table.Set(node, resource, isPromoted
                    ? status with { Demands = OnFail.Demote, FailCount = Math.Max(status.FailCount, 1) }
                    : status with { Demands = OnFail.Restart });
            }
        }

        var ends = DryRun.Of(settled with { Table = table }).Actions
            .FindAll(step => step.Action is AgentAction.Stop or AgentAction.Demote);
        foreach (var (resource, node, action) in ends)
            settled.Table.Set(node, resource, Foresight.AfterSuccess(settled.Table[node, resource], action));
        return ends;
    }

    /// <summary>Returns the demotions and stops of the deleted resources, those with fewer dependents first.</summary>
    private IEnumerable<PlannedAction> StopsOfDeleted(ResourceTable settled)
    {
        foreach (var resource in Deleted.OrderBy(each => Dependencies.Of(each, _present).Dependents.Count))
        {
            var nodes = ManagedOn(resource);
            foreach (var node in nodes & settled.In(resource.Index, ResourceState.Promoted))
                yield return new PlannedAction(resource.Index, node, AgentAction.Demote);
            foreach (var node in nodes - settled.In(resource.Index, ResourceState.Stopped))
                yield return new PlannedAction(resource.Index, node, AgentAction.Stop);
        }
    }

    /// <summary>
    /// Returns the resource's index in the current configuration; negative if it is new. A renamed resource is assumed
    /// to be found under its new id.
    /// </summary>
    private int PreviousIndexOf(Resource resource) => _present.FindResource(
        Renames.Restart(resource) ? resource.Id : _renamed[resource.Id].FirstOrDefault(resource.Id));

    /// <summary>Returns the members on which the cluster may stop the resource for this change.</summary>
    private NodeSet ManagedOn(Resource resource)
    {
        var groupIndex = SchedulerModel.Of(_present).GroupOf(resource.Index).Index;
        var isManaged = now.IsManaged[groupIndex] && !next.Properties.MaintenanceMode;
        return isManaged ? now.Members - now.Maintenance : NodeSet.Empty;
    }

    /// <summary>
    /// Converts the resource table to the indexes of the next configuration. New resources run nowhere.
    /// </summary>
    private ResourceTable Carry(ResourceTable settled, IReadOnlyList<string> toStop)
    {
        Invariant.That(!(now.Members & next.AllNodes).IsEmpty);
        var table = new ResourceTable(next);
        foreach (var node in now.Members & next.AllNodes)
            foreach (var resource in next.Resources)
            {
                var known = PreviousIndexOf(resource);
                var converted = known >= 0
                    ? Redefine(settled[node, known], node, _present.Resources[known], resource)
                    : ResourceStatus.Unknown with { State = ResourceState.Stopped };
                table.Set(node, resource.Index, converted);
            }

        return table;

        ResourceStatus Redefine(ResourceStatus status, NodeId node, Resource previous, Resource resource)
        {
            if (resource.HasSameDefinition(previous)) return status;
            var restarts = status.State.IsRunning() && toStop.Contains(previous.Id)
                && ManagedOn(previous).Contains(node);
            return ResourceStatus.Unknown with { State = status.State, Demands = restarts ? OnFail.Restart : default };
        }
    }

    /// <summary>Builds the situation that the planner would see once the next configuration is in force.</summary>
    private Situation Describe(ResourceTable table)
    {
        var known = new PlacementAttributes(next);
        // A renamed resource inherits the promotion scores that were set under its previous id.
        var inheritedScores =
            from renamed in _renamed
            from node in next.Names
            from names in PromotionScores.NamesOf(node, renamed.First())
                .Zip(PromotionScores.NamesOf(node, renamed.Key))
            join attribute in changed.Changes on names.First equals attribute.Name
            select attribute with { Name = names.Second };
        known.Apply(changed with { Changes = [.. changed.Changes, .. inheritedScores] });
        var followed = Regrouping.Pass(decisions, Regrouping.HeirsBetween(_present, next));
        var added = next.AllNodes - _present.AllNodes;
        Invariant.That(!added.Overlaps(now.Members));
        return Foresight.Under(followed, now with { Configuration = next, Table = table }) with
        {
            Members = now.Members & next.AllNodes,
            Reported = now.Reported & next.AllNodes,
            // A node that is new runs nothing yet.
            KnownOff = (now.KnownOff & next.AllNodes) | added,
            Condemned = now.Condemned & next.AllNodes,
            Leaving = now.Leaving & next.AllNodes,
            Pending = new PendingAction?[next.Resources.Count * next.Nodes.Count],
            LastTargets = [.. next.Groups.Select(LastTargetOf)],
            MayRun = [.. next.Resources.Select(MayRun)],
            Confined = Confinement.Outlasts(_present, next) ? now.Confined : NodeSet.Empty,
            PromotionScores = known.Scores.All, Databases = known.Scores.Databases,
            Facts = known.Facts.All,
            FailedBefore = known.Failures.Bans,
            Tickets =
                [.. known.Tickets.All, .. now.Tickets.Where(each => _present.FindArbitrated(each.Id) is not null)],
            Date = date,
            Locks = known.Locks.All,
            PreviousOrder = new PreviousOrder(_present, next),
        };
    }

    private NodeId? LastTargetOf(ResourceGroup group) =>
        _present.FindGroup(group.Id) is >= 0 and var known ? now.LastTargets[known] : null;

    /// <summary>Returns the nodes on which a resource of the next configuration may be running.</summary>
    private NodeSet MayRun(Resource resource)
    {
        var known = PreviousIndexOf(resource);
        if (known < 0) return NodeSet.Empty;
        Invariant.That(now.MayRun is null || now.MayRun.Count > known);
        return now.MayRun is { } all ? all[known] : now.Configuration.AllNodes;
    }
}
