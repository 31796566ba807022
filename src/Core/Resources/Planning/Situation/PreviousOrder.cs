using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Preserves the stop order of the previous configuration until the cluster has settled after a change (paper 4.7).
/// The change may have removed an order constraint under which the running instances were started. If both a resource
/// and its dependent under that constraint have to stop, the dependent still stops first. A step waits only for a stop
/// that is under way or due now, so this cannot conflict with the current orders.
/// </summary>
internal sealed class PreviousOrder(ClusterConfiguration previous, ClusterConfiguration current)
{
    /// <summary>Carries the order of the last settled configuration over to a further change.</summary>
    public PreviousOrder WithConfiguration(ClusterConfiguration next) => new(previous, next);

    /// <summary>Removes the stops and demotions whose previous dependents are still stopping.</summary>
    /// <param name="dueActions">The actions that could be ordered now.</param>
    /// <param name="isStopping">Whether a stop or a demotion of that resource has been ordered or is under way.</param>
    public void RemoveWaitingActions(List<PlannedAction> dueActions, Func<int, bool> isStopping)
    {
        var dueStops = dueActions.FindAll(IsStopOrDemote);
        if (dueStops.Count == 0) return;
        var stoppingResources = new SortedSet<int>(dueStops.Select(step => step.Resource));
        // Orders of different roles can make two resources depend on each other. Then neither waits for the other.
        if (dueStops.TrueForAll(step => GetPreviousDependents(step).Any(stoppingResources.Contains)))
            stoppingResources.Clear();
        dueActions.RemoveAll(
            step => IsStopOrDemote(step) && GetPreviousDependents(step)
                .Any(dependent => stoppingResources.Contains(dependent) || isStopping(dependent)));
    }

    private static bool IsStopOrDemote(PlannedAction step) => step.Action is AgentAction.Stop or AgentAction.Demote;

    /// <summary>
    /// The configured resources that must stop before the step by the previous configuration, but not by the current
    /// one.
    /// </summary>
    private IEnumerable<int> GetPreviousDependents(PlannedAction step)
    {
        var resource = current.Resources[step.Resource];
        var previousIndex = previous.FindResource(resource.Id);
        if (previousIndex < 0) return [];
        var dependents = Dependencies.ForResource(previous.Resources[previousIndex], previous).Dependents;
        var stillOrdered = Dependencies.ForResource(resource, current).Dependents;
        return dependents.Except(stillOrdered).Select(current.FindResource).Where(index => index >= 0);
    }
}
