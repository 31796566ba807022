namespace Ocf.Resources.Scheduling;

/// <summary>
/// Adds missing stops and demotions to a plan. If a mandatory order says "start disk, then db", disk is the "provider"
/// and db is its "user". The <see cref="OrderGuard"/> holds back the provider's stop until its users have stopped, so
/// it would wait for ever if the plan lacked the stop of db. That can happen because Pacemaker's rules derive a user's
/// restart from the start of its provider, and miss the restart with some kinds of order.
/// </summary>
internal sealed class DependentRestarts(MandatoryOrders orders, ILookup<int, Instance> instances, Transition transition)
{
    /// <summary>Requires the missing stops and demotions. Returns true if a step has newly become required.</summary>
    /// <remarks>The lookup <c>instances</c> gives the instances of a resource by the resource's index.</remarks>
    public bool RequireDependentStops()
    {
        var hasChanged = false;
        foreach (var requirement in orders.All)
        {
            // Stopping one instance of the provider forces a user to stop only if no other instance can serve the user:
            // the order applies within one node (IsLocal), or there is only one provider. An order that is not
            // symmetrical governs only starts, and demands no stop at all.
            var dependsOnOneInstance = requirement.IsLocal || requirement.HasSoleProvider;
            if (!requirement.IsSymmetrical || !dependsOnOneInstance) continue;
            foreach (var provider in instances[requirement.Providers[0].Resource])
                foreach (var providerStep in GetPlannedStopsOrDemotions(provider, requirement.Providers[0]))
                    hasChanged |= RequireStopsOfUsers(requirement, provider, providerStep);
        }

        return hasChanged;
    }

    /// <summary>Returns the planned steps that end the provider's role. A live migration does not end it.</summary>
    private IEnumerable<ClusterAction> GetPlannedStopsOrDemotions(Instance provider, ResourceRole role)
    {
        var steps = transition.Steps.GetSteps(provider);
        var mayEnd = Array.Exists(steps.Stops, stop => stop.IsPlanned) || steps.Demotes is not [];
        if (!mayEnd || MigrationSteps.IsMigrationPlanned(steps)) return [];
        // The promoted role ends with the demotion. For a failed provider, the stop counts instead.
        var endingSteps = role.IsPromoted && !provider.IsFailed ? steps.Demotes : steps.Stops;
        // A stop on a leftover node only cleans up after an earlier migration, so it ends no service.
        return endingSteps.Where(
            providerStep => providerStep.IsPlanned && !provider.LeftoverNodes.Contains(providerStep.Node));
    }

    /// <summary>
    /// Marks as required the users' stops or demotions that must precede the provider's step. Returns true if any of
    /// them was not required before.
    /// </summary>
    private bool RequireStopsOfUsers(OrderRequirement requirement, Instance provider, ClusterAction providerStep)
    {
        var hasChanged = false;
        foreach (var user in instances[requirement.User.Resource])
        {
            var steps = transition.Steps.GetSteps(user);
            foreach (var userStep in requirement.User.IsPromoted ? steps.Demotes : steps.Stops)
            {
                if (userStep is not { IsRequired: false, IsPossible: true }) continue;
                if (requirement.IsLocal && userStep.Node != providerStep.Node) continue;
                transition.Graph.Require(userStep, $"required {provider.Id} {providerStep.Task}", provider);
                hasChanged = true;
            }
        }

        return hasChanged;
    }
}
