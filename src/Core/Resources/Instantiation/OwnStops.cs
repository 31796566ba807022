using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Performs the stops and demotions that this node decides on its own (paper 4.4.1): those that
/// <see cref="StandAlone"/> demands, and those for an expired ticket (paper 4.2.4). Another site is about to start a
/// ticket's resources, so their stops wait for no coordinator, quorum or disk.
/// </summary>
internal sealed class OwnStops(LocalResources resources, AgentCalls calls, StandAlone alone)
{
    /// <summary>The maximum number of concurrent stops. Stops for a ticket are exempt.</summary>
    public const int AtOnce = 32;

    // The numbers of the resources that are being stopped or demoted for an expired ticket.
    private readonly SortedSet<int> _urgent = [];

    /// <summary>
    /// Whether the tickets permit the action. Only an action that may activate the resource can be refused.
    /// </summary>
    public bool Allows(LocalResource resource, AgentAction action) =>
        !action.MayActivate() || (!_urgent.Contains(resource.Number) && resources.Tickets.Allow(resource, action));

    public void OnStopAgainDue(StopAgainDue due, Effects effects)
    {
        if (resources.Numbered(due.Resource) is not { } resource || due.Generation != resource.Generation) return;
        Invariant.That(resource.State == ResourceState.StopFailed);
        resource.AllowRetry();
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
        if (expired.Length > 0 || alone.HasStops) Advance(expired, effects);
        alone.ReportProgress(effects);
    }

    private void Advance((LocalResource Resource, bool IsPromotedOnly)[] expired, Effects effects)
    {
        // The plan identifies resources by their index in this array: the configured ones first, and then the orphans.
        LocalResource[] all = [.. resources.All.Skip(resources.Orphans.Count), .. resources.Orphans];
        var order = StopOrder.Of(resources.Configuration);
        var previous = PreviousEdges().ToLookup(each => each.Then.Index);
        var plan =
            new StopPlan(all.Length, i => SubjectOf(all[i]), step => order.Before(step).Concat(previous[step.Index]));
        foreach (var (resource, isPromotedOnly) in expired)
            plan.Add(new(Array.IndexOf(all, resource), isPromotedOnly), isUrgent: true);
        for (var i = 0; i < all.Length; i++)
            if (all[i].State != ResourceState.Stopped && alone.Demands(all[i]) is { } action)
                plan.Add(new(i, action == AgentAction.Demote));

        var ready = plan.Ready();
        foreach (var (index, _) in ready)
        {
            var hasRoom = plan.IsUrgent(index) || resources.Stopping < AtOnce;
            var mayTry = all[index].State != ResourceState.StopFailed || all[index].MayRetry;
            if (hasRoom && mayTry) calls.StepDown(all[index], effects, plan.IsUrgent(index));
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
        if (ready.Exists(step => step.IsDemotion && !SubjectOf(all[step.Resource]).HasRole)) Advance(expired, effects);
    }

    /// <summary>
    /// Returns the stop order of the orphans, which the cluster file no longer has. Their indexes follow those of the
    /// configured resources.
    /// </summary>
    private IEnumerable<StopEdge> PreviousEdges()
    {
        string[] ids = [.. resources.Orphans.Select(each => each.Definition.Id)];
        foreach (var (place, orphan) in resources.Orphans.Index())
        {
            var own = resources.Count + place;
            foreach (var user in IndexesOf(orphan.OrphanDependencies?.Dependents))
                yield return new(new(user), new(own, IsDemotion: true), IsMandatory: user >= resources.Count);
            foreach (var needed in IndexesOf(orphan.OrphanDependencies?.Prerequisites))
            {
                yield return new(new(own), new(needed, IsDemotion: true), IsMandatory: true);
                yield return new(new(own), new(needed), IsMandatory: true);
            }
        }

        IEnumerable<int> IndexesOf(IEnumerable<string>? names) =>
            from id in names ?? []
            let orphan = Array.BinarySearch(ids, id, StringComparer.Ordinal)
            let index = orphan >= 0 ? resources.Count + orphan : resources.Configuration.FindResource(id)
            where index >= 0
            select index;
    }

    private StopSubject SubjectOf(LocalResource resource)
    {
        var state = resource.IsGone ? ResourceState.Stopped : resource.State;
        var mayBePromoted = resource.State.HasRole() || resource.IsFailedPrimary
            || resource is { State: ResourceState.Unknown, Instance.IsPromotable: true };
        var isStuck = resource is { State: ResourceState.StopFailed }
            or { State: ResourceState.Unknown, CallId: 0, Failed: not null };
        return new StopSubject(state, mayBePromoted, resources.IsManaged(resource), isStuck);
    }
}
