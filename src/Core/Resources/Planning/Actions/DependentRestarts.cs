namespace Ocf.Resources.Scheduling;

/// <summary>
/// Plans the stop or demotion of each user for which the <see cref="OrderGuard"/> would otherwise wait for ever. A user
/// is a resource that a mandatory order makes depend on another, its provider. Pacemaker's rules derive a user's
/// restart from the start of its provider, and miss it with some kinds of order.
/// </summary>
internal sealed class DependentRestarts(MandatoryOrders orders, ILookup<int, Instance> instances, Transition transition)
{
    /// <summary>Requires the missing stops and demotions. Returns true if a step has newly become required.</summary>
    public bool RequireDependentStops()
    {
        var hasChanged = false;
        foreach (var need in orders.All)
        {
            if (!need.IsSymmetrical || !(need.IsLocal || need.HasSoleProvider)) continue;
            foreach (var provider in instances[need.Providers[0].Resource])
                foreach (var providerStep in GetPlannedStopsOrDemotions(provider, need.Providers[0]))
                    hasChanged |= RequireStopsOfUsers(need, provider, providerStep);
        }

        return hasChanged;
    }

    /// <summary>Returns the planned steps that end the provider's role. A live migration does not end it.</summary>
    private IEnumerable<ClusterAction> GetPlannedStopsOrDemotions(Instance provider, ResourceRole role)
    {
        var steps = transition.Steps.GetSteps(provider);
        if (!Array.Exists(steps.Stops, stop => stop.IsPlanned) && steps.Demotes is []) return [];
        if (MigrationSteps.IsMigrationPlanned(steps)) return [];
        var ends = role.IsPromoted && !provider.IsFailed ? steps.Demotes : steps.Stops;
        return ends.Where(
            providerStep => providerStep.IsPlanned && !provider.LeftoverNodes.Contains(providerStep.Node));
    }

    private bool RequireStopsOfUsers(OrderRequirement need, Instance provider, ClusterAction providerStep)
    {
        var hasChanged = false;
        foreach (var user in instances[need.User.Resource])
        {
            var steps = transition.Steps.GetSteps(user);
            foreach (var userStep in need.User.IsPromoted ? steps.Demotes : steps.Stops)
            {
                if (userStep is not { IsRequired: false, IsPossible: true }) continue;
                if (need.IsLocal && userStep.Node != providerStep.Node) continue;
                transition.Graph.Require(userStep, $"required {provider.Id} {providerStep.Task}", provider);
                hasChanged = true;
            }
        }

        return hasChanged;
    }
}
