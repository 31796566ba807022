using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Performs the stops and demotions that this node decides on its own (paper 4.4.1): those that
/// <see cref="AutonomousStopPolicy"/> demands, and those for an expired ticket (paper 4.2.4). Another site is about to
/// start a ticket's resources, so their stops wait for no coordinator, quorum or disk.
/// </summary>
/// <remarks>
/// Each <c>Advance</c> builds a new <c>StopPlan</c>. Its steps are the stops and demotions, and its edges say which
/// step must finish before another begins. The steps for an expired ticket are "urgent". An orphan is a resource that
/// was deleted from the configuration and may still run.
/// </remarks>
internal sealed class AutonomousStopRunner(LocalResources resources, AgentCalls calls, AutonomousStopPolicy policy)
{
    /// <summary>The maximum number of concurrent stops. Stops for a ticket are exempt.</summary>
    public const int MaxConcurrentStops = 32;

    // The numbers of the resources that are being stopped or demoted for an expired ticket.
    private readonly SortedSet<int> _urgentResourceNumbers = [];

    /// <summary>
    /// Whether the tickets permit the action. Only an action that may activate the resource can be refused.
    /// </summary>
    public bool AllowsAction(LocalResource resource, AgentAction action) =>
        !action.MayActivate()
            || (!_urgentResourceNumbers.Contains(resource.Number)
                && resources.Tickets.IsActionAllowed(resource, action));

    /// <summary>Retries a failed stop after its pause, unless the resource's state has changed meanwhile.</summary>
    public void OnStopAgainDue(StopAgainDue due, Effects effects)
    {
        if (resources.FindByNumber(due.Resource) is not { } resource || due.Generation != resource.StateGeneration)
            return;
        Invariant.That(resource.State == ResourceState.StopFailed);
        resource.AllowStopRetry();
        Advance(effects);
        // No command can name an orphan, so probe it to notice when an operator has stopped it by hand.
        // A CallId of zero means that no agent call is running for the resource.
        if (resource is { IsOrphan: true, CallId: 0 }) calls.Probe(resource, effects);
    }

    /// <summary>Begins the stops and demotions that are due and no longer wait for another.</summary>
    public void Advance(Effects effects)
    {
        _urgentResourceNumbers.Clear();
        var tickets = resources.Tickets;
        // Let the tickets track which resources may be promoted, and report changes in their use.
        if (tickets.HasArbitratedTickets) tickets.AfterStep(resources.IsLeaving, effects);
        var withExpiredTicket =
            tickets.HasArbitratedTickets ? tickets.FindResourcesToStopOrDemote(resources.IsLeaving).ToArray() : [];
        if (withExpiredTicket.Length > 0 || policy.MayRequireStops) Advance(withExpiredTicket, effects);
        policy.ReportProgress(effects);
    }

    /// <summary>
    /// Plans the stops, and begins those that wait for no other. <paramref name="withExpiredTicket"/> lists the
    /// resources whose ticket has expired; <c>IsPromotedOnly</c> means that a demotion is enough.
    /// </summary>
    private void Advance((LocalResource Resource, bool IsPromotedOnly)[] withExpiredTicket, Effects effects)
    {
        // The plan identifies resources by their index in this array: the configured ones first, and then the orphans.
        // resources.All has the orphans first, so move them to the end.
        LocalResource[] planResources = [.. resources.All.Skip(resources.Orphans.Count), .. resources.Orphans];
        var plan = BuildPlan(planResources, withExpiredTicket);
        var readySteps = plan.GetReadySteps();
        foreach (var (index, _) in readySteps)
        {
            var resource = planResources[index];
            if (resource is { State: ResourceState.StopFailed, MayRetryStop: false }) continue;
            var isUrgent = plan.IsUrgent(index);
            if (isUrgent || !MustWaitForOtherStops(resource)) calls.DemoteOrStop(resource, effects, isUrgent);
        }

        if (withExpiredTicket.Length > 0) ExpediteUrgentSteps(planResources, plan, effects);

        // The demotion of a failed database primary is skipped, and so is already over. No agent reply will trigger the
        // next round, so plan again now.
        var wasDemotionSkipped =
            readySteps.Exists(step => step.IsDemotion && !GetStopSubject(planResources[step.Resource]).MayBePromoted);
        if (wasDemotionSkipped) Advance(withExpiredTicket, effects);
    }

    private bool MustWaitForOtherStops(LocalResource resource) =>
        resources.StoppingCount >= MaxConcurrentStops || resources.IsAliasChanging(resource);

    private StopPlan BuildPlan(
        LocalResource[] planResources, (LocalResource Resource, bool IsPromotedOnly)[] withExpiredTicket)
    {
        var order = StopOrder.ForConfiguration(resources.Configuration);
        var orphanEdgesByLaterStep = GetOrphanEdges().ToLookup(edge => edge.Then.Index);
        var plan = new StopPlan(
            planResources.Length,
            index => GetStopSubject(planResources[index]),
            step => order.GetIncomingEdges(step).Concat(orphanEdgesByLaterStep[step.Index]));
        foreach (var (resource, isPromotedOnly) in withExpiredTicket)
            plan.Add(new StopStep(Array.IndexOf(planResources, resource), IsDemotion: isPromotedOnly), isUrgent: true);
        for (var i = 0; i < planResources.Length; i++)
            if (planResources[i].State != ResourceState.Stopped
                && policy.GetRequiredAction(planResources[i]) is { } action)
                plan.Add(new StopStep(i, IsDemotion: action == AgentAction.Demote));
        return plan;
    }

    /// <summary>Remembers the urgent resources, and expedites the agent calls that they wait for.</summary>
    private void ExpediteUrgentSteps(LocalResource[] planResources, StopPlan plan, Effects effects)
    {
        for (var i = 0; i < planResources.Length; i++)
        {
            if (plan.IsUrgent(i)) _urgentResourceNumbers.Add(planResources[i].Number);
            // Only a few probes run at a time, so the probe of any resource may hold up an urgent stop.
            if (planResources[i].CallId != 0 && (plan.IsUrgent(i) || planResources[i].State == ResourceState.Unknown))
                effects.Ask(new ExpediteCall(planResources[i].CallId));
        }
    }

    /// <summary>
    /// Returns the stop order of the orphans, which the cluster file no longer has. Their indexes follow those of the
    /// configured resources.
    /// </summary>
    private IEnumerable<StopEdge> GetOrphanEdges()
    {
        string[] orphanIds = [.. resources.Orphans.Select(each => each.Definition.Id)];
        foreach (var (position, orphan) in resources.Orphans.Index())
        {
            var orphanIndex = resources.Count + position;
            var stopOrphan = new StopStep(orphanIndex);
            var demoteOrphan = new StopStep(orphanIndex, IsDemotion: true);
            // Dependents stop before the orphan is demoted. A dependent that is still configured is not stopped for the
            // orphan's sake: its edge is optional, and so applies only if it must stop anyway.
            foreach (var dependent in FindIndexes(orphan.OrphanDependencies?.Dependents))
            {
                var isDependentAnOrphan = dependent >= resources.Count;
                yield return new StopEdge(new StopStep(dependent), demoteOrphan, IsMandatory: isDependentAnOrphan);
            }

            // The orphan stops before its prerequisites are demoted or stopped.
            foreach (var prerequisite in FindIndexes(orphan.OrphanDependencies?.Prerequisites))
            {
                yield return new StopEdge(stopOrphan, new StopStep(prerequisite, IsDemotion: true), IsMandatory: true);
                yield return new StopEdge(stopOrphan, new StopStep(prerequisite), IsMandatory: true);
            }
        }

        // Maps ids to the plan's indexes, and skips unknown ids. The orphans are sorted by id.
        IEnumerable<int> FindIndexes(IEnumerable<string>? resourceIds) =>
            from id in resourceIds ?? []
            let orphan = Array.BinarySearch(orphanIds, id, StringComparer.Ordinal)
            let index = orphan >= 0 ? resources.Count + orphan : resources.Configuration.FindResource(id)
            where index >= 0
            select index;
    }

    /// <summary>Returns what the plan needs to know about a resource.</summary>
    private StopSubject GetStopSubject(LocalResource resource)
    {
        var state = resource.IsOldInstanceGone ? ResourceState.Stopped : resource.State;
        var mayBePromoted = resource.State.MayBePromoted() || resource.IsFailedPrimary
            || resource is { State: ResourceState.Unknown, InstanceDefinition.IsPromotable: true };
        var hasProbeFailed = resource is { State: ResourceState.Unknown, CallId: 0, LastFailedAction: not null };
        var isStuck = resource.State == ResourceState.StopFailed || hasProbeFailed;
        return new StopSubject(state, mayBePromoted, resources.IsManaged(resource), isStuck);
    }
}
