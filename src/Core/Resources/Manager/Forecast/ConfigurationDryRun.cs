using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>What the cluster would do under another configuration.</summary>
/// <param name="Before">The steps under the current configuration: what has to stop, and its dependents.</param>
/// <param name="After">The steps under the next configuration, whose resource indexes they use.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ForeseenChange(IReadOnlyList<PlannedAction> Before, IReadOnlyList<PlannedAction> After)
{
    /// <summary>The dry run that produced <see cref="After"/>; null if a plug-in's manager has predicted it.</summary>
    internal DryRun? Run { get; init; }
}

/// <summary>
/// Predicts the actions that a configuration change would cause, as <see cref="DryRun"/> does for an operator's
/// command. It first simulates the stops under the current configuration, then the rest under the next one.
/// </summary>
/// <param name="situation">The planner's input under the current configuration.</param>
/// <param name="decisions">The state that operators' commands have set, such as standby and moves.</param>
/// <param name="next">The configuration after the change.</param>
/// <param name="attributes">All attributes that agents and operators have set for nodes and tickets.</param>
/// <param name="date">In seconds since 1970.</param>
internal sealed class ConfigurationDryRun(
    Situation situation, OperatorState decisions, ClusterConfiguration next, AttributesChanged attributes, long date)
{
    private readonly ClusterConfiguration _current = situation.Configuration;

    // Maps the new id of each renamed resource to its id in the current configuration.
    private readonly ILookup<string, string> _previousIds =
        RenameDetector.FindRenames(situation.Configuration.Resources, next.Resources)
            .ToLookup(each => each.Value, each => each.Key);

    /// <summary>Predicts the stops under the current configuration, and the steps under the next one.</summary>
    /// <param name="toStop">
    /// Ids of two kinds: resources that must restart for the change, and groups that the client disables for it.
    /// </param>
    public ForeseenChange Predict(IReadOnlyList<string> toStop)
    {
        Invariant.That(situation.Quorate && situation.Reported.Contains(situation.Members));
        Invariant.That(attributes.IsWhole);
        // 1. Under the current configuration: stop the groups that the client disables, and let the cluster settle.
        var currentRun = DryRun.SimulateSituation(situation with
        {
            IsWanted = [.. _current.Groups.Select((group, i) => situation.IsWanted[i] && !IsDisabled(group))],
        });
        var settled = currentRun.After.Table;
        // 2. Stop what depends on the deleted resources. This also marks those stops as done in the settled table.
        var dependentStops = StopDependentsOfDeleted(currentRun.After);
        // 3. Convert the settled state to the next configuration, and let the cluster settle again.
        var nextSituation =
            BuildNextSituation(ConvertTable(settled, toStop)) with { Orphans = currentRun.After.Orphans };
        var nextRun = DryRun.SimulateSituation(nextSituation, KeepsQuorum());
        PlannedAction[] stops = [.. currentRun.Actions, .. dependentStops, .. GetStopsOfDeleted(settled)];
        return new ForeseenChange(stops, nextRun.Actions) { Run = nextRun };

        // A resource that stands alone forms a group with the same id. So an id in toStop disables a group only if no
        // resource has that id. Otherwise the id asks for a restart of the resource.
        bool IsDisabled(ResourceGroup group) => toStop.Contains(group.Id) && _current.FindResource(group.Id) < 0;
    }

    /// <summary>
    /// Whether quorum survives the change, by the same rule that decides whether the change must be forced. A change
    /// that involves a two-node cluster, or that leaves the votes as they are, never counts as a loss of quorum.
    /// </summary>
    private bool KeepsQuorum() => PairRules.ChangeInvolvesPair(_current, next)
        || !VoteChange.IsBetween(_current, next)
        || !QuorumForecast.WouldChangeCostQuorum(_current, next, situation.Quorum.Rules, situation.Members);

    /// <summary>
    /// The resources that the change deletes, last first. None in maintenance mode, where nothing is stopped.
    /// </summary>
    private IEnumerable<Resource> DeletedResources => _current.Properties.MaintenanceMode
        ? []
        : _current.Resources.Reverse().ExceptBy(next.Resources.Select(FindCurrentIndex), each => each.Index);

    /// <summary>
    /// Returns the stops and demotions of the resources that depend on deleted ones
    /// (<see cref="OrphanRules.GetRolesToStopFirst"/>), and marks them as done in the situation's table.
    /// </summary>
    private List<PlannedAction> StopDependentsOfDeleted(Situation settled)
    {
        // This scratch table is a copy. Only the final loop changes the table of the settled situation.
        var scratchTable = PlanSimulator.CompletePendingActions(settled);
        // Find the dependents: the resources that stay configured, and need a deleted resource that the cluster will
        // stop. One with IsPromoted needs that resource only for its promoted role, so it is demoted and not stopped.
        var dependents = DeletedResources
            .Where(resource => GetManagedNodes(resource).Overlaps(scratchTable.RunningOn(resource.Index)))
            .SelectMany(resource => Dependencies.ForResource(resource, _current).FindUsers(_current))
            .Where(dependent => next.FindResource(_current.Resources[dependent.Resource].Id) >= 0).ToList();
        if (dependents.Count == 0) return [];
        // Mark each dependent for recovery in the scratch table, so that the planner yields the steps in order.
        // Demotions are marked first, so that a stop of the same instance overwrites the mark.
        foreach (var (resource, isPromoted) in dependents.OrderByDescending(dependent => dependent.IsPromoted))
        {
            var hosts =
                isPromoted ? scratchTable.In(resource, ResourceState.Promoted) : scratchTable.RunningOn(resource);
            foreach (var node in hosts)
            {
                // Demands is the required recovery. A demotion also needs a fail count, because only a failure makes
                // the planner demote a resource without stopping it.
                var status = scratchTable[node, resource];
                var marked = isPromoted
                    ? status with { Demands = OnFail.Demote, FailCount = Math.Max(status.FailCount, 1) }
                    : status with { Demands = OnFail.Restart };
                scratchTable.Set(node, resource, marked);
            }
        }

        var stopsAndDemotions = DryRun.SimulateSituation(settled with { Table = scratchTable }).Actions
            .FindAll(step => step.Action is AgentAction.Stop or AgentAction.Demote);
        foreach (var (resource, node, action) in stopsAndDemotions)
            settled.Table
                .Set(node, resource, PlanSimulator.GetStatusAfterSuccess(settled.Table[node, resource], action));
        return stopsAndDemotions;
    }

    /// <summary>Returns the demotions and stops of the deleted resources, those with fewer dependents first.</summary>
    private IEnumerable<PlannedAction> GetStopsOfDeleted(ResourceTable settled)
    {
        foreach (var resource in DeletedResources.OrderBy(
            each => Dependencies.ForResource(each, _current).Dependents.Count))
        {
            var nodes = GetManagedNodes(resource);
            foreach (var node in nodes & settled.In(resource.Index, ResourceState.Promoted))
                yield return new PlannedAction(resource.Index, node, AgentAction.Demote);
            foreach (var node in nodes - settled.In(resource.Index, ResourceState.Stopped))
                yield return new PlannedAction(resource.Index, node, AgentAction.Stop);
        }
    }

    /// <summary>
    /// Returns the index in the current configuration of a resource of the next one; negative if it is new. A renamed
    /// resource is matched by its previous id, on the assumption that a probe finds the running instance under the new
    /// id. If the rename requires a restart, the resource counts as new instead.
    /// </summary>
    private int FindCurrentIndex(Resource resource)
    {
        if (RenameDetector.RequiresRestart(resource)) return _current.FindResource(resource.Id);
        var currentId = _previousIds[resource.Id].FirstOrDefault(defaultValue: resource.Id);
        return _current.FindResource(currentId);
    }

    /// <summary>Returns the members on which the cluster may stop the resource for this change.</summary>
    private NodeSet GetManagedNodes(Resource resource)
    {
        var groupIndex = SchedulerModel.GetOrCreate(_current).GroupOf(resource.Index).Index;
        var isManaged = situation.IsManaged[groupIndex] && !next.Properties.MaintenanceMode;
        return isManaged ? situation.Members - situation.Maintenance : NodeSet.Empty;
    }

    /// <summary>
    /// Converts the resource table to the indexes of the next configuration. New resources run nowhere.
    /// </summary>
    private ResourceTable ConvertTable(ResourceTable settled, IReadOnlyList<string> toStop)
    {
        Invariant.That(!(situation.Members & next.AllNodes).IsEmpty);
        var table = new ResourceTable(next);
        foreach (var node in situation.Members & next.AllNodes)
            foreach (var resource in next.Resources)
            {
                var previousIndex = FindCurrentIndex(resource);
                var converted = previousIndex >= 0
                    ? ConvertStatus(settled[node, previousIndex], node, _current.Resources[previousIndex], resource)
                    : ResourceStatus.Unknown with { State = ResourceState.Stopped };
                table.Set(node, resource.Index, converted);
            }

        return table;

        // A resource with an unchanged definition keeps its whole status. A changed one keeps only its state. If it
        // runs and is in toStop, it is also marked for a restart, through the required recovery (Demands).
        ResourceStatus ConvertStatus(ResourceStatus status, NodeId node, Resource previous, Resource resource)
        {
            if (resource.HasSameDefinition(previous)) return status;
            var needsRestart = status.State.IsRunning() && toStop.Contains(previous.Id)
                && GetManagedNodes(previous).Contains(node);
            return ResourceStatus.Unknown with
            {
                State = status.State,
                Demands = needsRestart ? OnFail.Restart : default,
            };
        }
    }

    /// <summary>Builds the situation that the planner would see once the next configuration is in force.</summary>
    private Situation BuildNextSituation(ResourceTable table)
    {
        var placement = new PlacementAttributes(next);
        // A renamed resource inherits the promotion scores that were set under its old id. So copy each existing score
        // attribute from its old name (First) to the corresponding new name (Second).
        var inheritedScores =
            from renamed in _previousIds
            from node in next.Names
            let oldNames = PromotionScores.GetAttributeNames(node, renamed.First())
            let newNames = PromotionScores.GetAttributeNames(node, renamed.Key)
            from names in oldNames.Zip(newNames)
            join attribute in attributes.Changes on names.First equals attribute.Name
            select attribute with { Name = names.Second };
        placement.Apply(attributes with { Changes = [.. attributes.Changes, .. inheritedScores] });
        // The operators' decisions follow the renamed and regrouped ids too.
        var nextDecisions = Regrouping.InheritCommands(decisions, Regrouping.ComputeHeirs(_current, next));
        var added = next.AllNodes - _current.AllNodes;
        Invariant.That(!added.Overlaps(situation.Members));
        return PlanSimulator.ApplyDecisions(nextDecisions, situation with { Configuration = next, Table = table }) with
        {
            Members = situation.Members & next.AllNodes,
            Reported = situation.Reported & next.AllNodes,
            // A node that is new runs nothing yet.
            KnownOff = (situation.KnownOff & next.AllNodes) | added,
            Condemned = situation.Condemned & next.AllNodes,
            Leaving = situation.Leaving & next.AllNodes,
            Pending = new PendingAction?[next.Resources.Count * next.Nodes.Count],
            LastTargets = [.. next.Groups.Select(GetLastTarget)],
            MayRun = [.. next.Resources.Select(GetPossibleHosts)],
            Confined = ConfinementTracker.PreservesScopes(_current, next) ? situation.Confined : NodeSet.Empty,
            PromotionScores = placement.Scores.All,
            Databases = placement.Scores.Databases,
            Facts = placement.Facts.ByNode,
            FailedBefore = placement.Failures.Bans,
            // Tickets that an operator has granted come from the attributes. Tickets that a site holds by a lease
            // (arbitrated tickets) do not, so they are carried over.
            Tickets =
                [.. placement.Tickets.All,
                    .. situation.Tickets.Where(each => _current.FindArbitratedTicket(each.Id) is not null)],
            Date = date,
            Locks = placement.Locks.All,
            PreviousOrder = new PreviousOrder(_current, next),
        };
    }

    /// <summary>Returns the node on which the last plan placed the group; null if the group is new.</summary>
    private NodeId? GetLastTarget(ResourceGroup group) =>
        _current.FindGroup(group.Id) is >= 0 and var previousIndex ? situation.LastTargets[previousIndex] : null;

    /// <summary>Returns the nodes on which a resource of the next configuration may be running.</summary>
    private NodeSet GetPossibleHosts(Resource resource)
    {
        var previousIndex = FindCurrentIndex(resource);
        if (previousIndex < 0) return NodeSet.Empty;
        Invariant.That(situation.MayRun is null || situation.MayRun.Count > previousIndex);
        return situation.MayRun is { } possibleHosts ? possibleHosts[previousIndex] : situation.Configuration.AllNodes;
    }
}
