namespace Ocf.Resources.Scheduling;

/// <summary>
/// Plans the stop or demotion of each user for which the <see cref="OrderGuard"/> would otherwise wait for ever. A user
/// is a resource that a mandatory order makes depend on another, its provider. Pacemaker's rules derive a user's
/// restart from the start of its provider, and miss it with some kinds of order.
/// </summary>
internal sealed class UserRestarts(MandatoryOrders orders, ILookup<int, Instance> instances, Transition transition)
{
    /// <summary>Requires the missing stops and demotions. Returns true if a step has newly become required.</summary>
    public bool Require()
    {
        var isNew = false;
        foreach (var need in orders.All)
        {
            if (!need.IsSymmetrical || !(need.IsLocal || need.HasSoleProvider)) continue;
            foreach (var provider in instances[need.Providers[0].Resource])
                foreach (var end in PlannedEnds(provider, need.Providers[0]))
                    isNew |= RequireUsers(need, provider, end);
        }

        return isNew;
    }

    /// <summary>Returns the planned steps that end the provider's role. A live migration does not end it.</summary>
    private IEnumerable<ClusterAction> PlannedEnds(Instance provider, ResourceRole role)
    {
        var steps = transition.Steps.Of(provider);
        if (!Array.Exists(steps.Stops, stop => stop.IsPlanned) && steps.Demotes is []) return [];
        if (MigrationSteps.IsPlanned(steps)) return [];
        var ends = role.IsPromoted && !provider.IsFailed ? steps.Demotes : steps.Stops;
        return ends.Where(end => end.IsPlanned && !provider.Leftovers.Contains(end.Node));
    }

    private bool RequireUsers(OrderNeed need, Instance provider, ClusterAction end)
    {
        var isNew = false;
        foreach (var user in instances[need.User.Resource])
        {
            var steps = transition.Steps.Of(user);
            foreach (var userEnd in need.User.IsPromoted ? steps.Demotes : steps.Stops)
            {
                if (userEnd is not { IsRequired: false, IsPossible: true }) continue;
                if (need.IsLocal && userEnd.Node != end.Node) continue;
                transition.Graph.Require(userEnd, $"required {provider.Id} {end.Task}", provider);
                isNew = true;
            }
        }

        return isNew;
    }
}
