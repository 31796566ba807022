using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Stops or demotes the resources of an expired ticket, after their dependents on this node (paper 4.2.4). Another site
/// is about to start them, so this waits for no coordinator, quorum or disk, and ignores maintenance.
/// </summary>
internal sealed class TicketExpiry(LocalResources resources, AgentCalls calls)
{
    // By number: the resources that are to go down, and whether a demotion is enough.
    private readonly SortedDictionary<int, (LocalResource Resource, bool MayStay)> _due = [];

    public bool Allows(LocalResource resource, AgentAction action) =>
        !action.MayActivate() || (!_due.ContainsKey(resource.Number) && resources.Tickets.Allow(resource, action));

    public void OnStopAgainDue(StopAgainDue due, Effects effects)
    {
        if (_due.TryGetValue(due.Resource, out var each) && each.Resource.Generation == due.Generation)
            calls.StepDown(each.Resource, effects);
    }

    public void AfterStep(Effects effects)
    {
        _due.Clear();
        if (!resources.Tickets.AreConfigured) return;
        resources.Tickets.AfterStep(resources.IsLeaving, effects);
        var awaitsProbe = false;
        foreach (var (resource, isPromotedOnly) in resources.Tickets.FindExpired(resources.IsLeaving))
            if (resource.State == ResourceState.Unknown) awaitsProbe = true;
            else Mark(resource, isPromotedOnly);
        foreach (var (resource, _) in _due.Values)
            if (IsUp(resource) && !AwaitsDependent(resource))
                calls.StepDown(resource, effects);
        if (_due.Count == 0 && !awaitsProbe) return;

        // Probes run a few at a time, so that of any resource may be in the way.
        foreach (var each in resources.All)
            if (each.CallId != 0 && (_due.ContainsKey(each.Number) || each.State == ResourceState.Unknown))
                effects.Ask(new ExpediteCall(each.CallId));
    }

    private void Mark(LocalResource expired, bool isPromotedOnly)
    {
        foreach (var each in DependentsOf(expired).Append(expired))
        {
            var mustStop = _due.TryGetValue(each.Number, out var known) && !known.MayStay;
            _due[each.Number] = (each, !mustStop && isPromotedOnly && each.Definition.IsPromotable);
        }
    }

    /// <summary>Order constraints on different actions can form a cycle.</summary>
    private bool AwaitsDependent(LocalResource resource) =>
        DependentsOf(resource).Any(each => IsUp(each) && !DependentsOf(each).Contains(resource));

    /// <summary>A failed stop is repeated by its timer, and holds up no other.</summary>
    private bool IsUp(LocalResource resource) => _due.TryGetValue(resource.Number, out var due) && resource.State switch
    {
        ResourceState.Stopped or ResourceState.StopFailed or ResourceState.Expected => false,
        ResourceState.Started => !due.MayStay,
        ResourceState.Unknown => resource.CallId != 0,
        _ => true,
    };

    private IEnumerable<LocalResource> DependentsOf(LocalResource resource) => resource.OrphanDependencies is { } former
        ? former.Dependents.Select(resources.FindOrphan).OfType<LocalResource>()
        : TicketBinding.WithDependents(resource.Definition, resources.Configuration).Skip(1)
            .Select(each => resources[each.Index]);
}
