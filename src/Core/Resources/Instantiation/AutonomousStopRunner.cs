using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Performs the stops and demotions that this node decides on its own (paper 4.4.1): those that
/// <see cref="AutonomousStopPolicy"/> demands, and those for an expired ticket (paper 4.2.4). Another site is about to
/// start a ticket's resources, so their stops wait for no coordinator, quorum or disk.
/// </summary>
internal sealed class AutonomousStopRunner(LocalResources resources, AgentCalls calls, AutonomousStopPolicy policy)
{
    /// <summary>The maximum number of concurrent stops. Stops for a ticket are exempt.</summary>
    public const int MaxConcurrentStops = 32;

    // The numbers of the resources that are being stopped or demoted for an expired ticket.
    private readonly SortedSet<int> _urgent = [];

    /// <summary>
    /// Whether the tickets permit the action. Only an action that may activate the resource can be refused.
    /// </summary>
    public bool AllowsAction(LocalResource resource, AgentAction action) =>
        !action.MayActivate()
            || (!_urgent.Contains(resource.Number) && resources.Tickets.AllowAction(resource, action));

    public void OnStopAgainDue(StopAgainDue due, Effects effects)
    {
        if (resources.FindByNumber(due.Resource) is not { } resource || due.Generation != resource.Generation) return;
        Invariant.That(resource.State == ResourceState.StopFailed);
        resource.AllowStopRetry();
        Advance(effects);
        // No command can name an orphan, so probe it to notice when an operator has stopped it by hand.
        if (resource is { IsOrphan: true, CallId: 0 }) calls.Probe(resource, effects);
    }

    /// <summary>Begins the stops and demotions that are due and no longer wait for another.</summary>
    public void Advance(Effects effects)
    {
        _urgent.Clear();
        var tickets = resources.Tickets;
        if (tickets.AreConfigured) tickets.AfterStep(resources.IsLeaving, effects);
        var expired = tickets.AreConfigured ? tickets.FindExpired(resources.IsLeaving).ToArray() : [];
        if (expired.Length > 0 || policy.MayRequireStops) Advance(expired, effects);
        policy.ReportProgress(effects);
    }

    private void Advance((LocalResource Resource, bool IsPromotedOnly)[] expired, Effects effects)
    {
        // The plan identifies resources by their index in this array: the configured ones first, and then the orphans.
        LocalResource[] all = [.. resources.All.Skip(resources.Orphans.Count), .. resources.Orphans];
        var order = StopOrder.ForConfiguration(resources.Configuration);
        var orphanEdges = GetOrphanEdges().ToLookup(each => each.Then.Index);
        var plan =
            new StopPlan(all.Length, i => GetStopSubject(all[i]), step =>
                order.GetIncomingEdges(step).Concat(orphanEdges[step.Index]));
        foreach (var (resource, isPromotedOnly) in expired)
            plan.Add(new(Array.IndexOf(all, resource), isPromotedOnly), isUrgent: true);
        for (var i = 0; i < all.Length; i++)
            if (all[i].State != ResourceState.Stopped && policy.GetRequiredAction(all[i]) is { } action)
                plan.Add(new(i, action == AgentAction.Demote));

        var ready = plan.GetReadySteps();
        foreach (var (index, _) in ready)
        {
            var isWithinLimit = plan.IsUrgent(index) || resources.StoppingCount < MaxConcurrentStops;
            var mayTry = all[index].State != ResourceState.StopFailed || all[index].MayRetryStop;
            if (isWithinLimit && mayTry) calls.DemoteOrStop(all[index], effects, plan.IsUrgent(index));
        }

        // For an expired ticket, remember the urgent resources and expedite the agent calls that they wait for.
        for (var i = 0; i < all.Length && expired.Length > 0; i++)
        {
            if (plan.IsUrgent(i)) _urgent.Add(all[i].Number);
            // Only a few probes run at a time, so the probe of any resource may hold up an urgent stop.
            if (all[i].CallId != 0 && (plan.IsUrgent(i) || all[i].State == ResourceState.Unknown))
                effects.Ask(new ExpediteCall(all[i].CallId));
        }

        // A skipped demotion produces no agent reply, so continue here.
        if (ready.Exists(step => step.IsDemotion && !GetStopSubject(all[step.Resource]).MayBePromoted))
            Advance(expired, effects);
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
            foreach (var dependent in FindIndexes(orphan.OrphanDependencies?.Dependents))
                yield return new(
                    new(dependent), new(orphanIndex, IsDemotion: true), IsMandatory: dependent >= resources.Count);
            foreach (var prerequisite in FindIndexes(orphan.OrphanDependencies?.Prerequisites))
            {
                yield return new(new(orphanIndex), new(prerequisite, IsDemotion: true), IsMandatory: true);
                yield return new(new(orphanIndex), new(prerequisite), IsMandatory: true);
            }
        }

        IEnumerable<int> FindIndexes(IEnumerable<string>? resourceIds) =>
            from id in resourceIds ?? []
            let orphan = Array.BinarySearch(orphanIds, id, StringComparer.Ordinal)
            let index = orphan >= 0 ? resources.Count + orphan : resources.Configuration.FindResource(id)
            where index >= 0
            select index;
    }

    private StopSubject GetStopSubject(LocalResource resource)
    {
        var state = resource.IsGone ? ResourceState.Stopped : resource.State;
        var mayBePromoted = resource.State.MayBePromoted() || resource.IsFailedPrimary
            || resource is { State: ResourceState.Unknown, InstanceDefinition.IsPromotable: true };
        var isStuck = resource is { State: ResourceState.StopFailed }
            or { State: ResourceState.Unknown, CallId: 0, LastFailedAction: not null };
        return new StopSubject(state, mayBePromoted, resources.IsManaged(resource), isStuck);
    }
}
