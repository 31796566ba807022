using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Preserves the stop order of the previous configuration until the cluster has settled after a change (paper 4.7).
/// Suppose that <c>web</c> was started after <c>db</c> under an order constraint, and the change removes the
/// constraint. If both now have to stop, the dependent <c>web</c> still stops first. An action waits only for a stop
/// that is under way or due now, so the wait cannot conflict with the current constraints.
/// </summary>
internal sealed class PreviousOrder(ClusterConfiguration previous, ClusterConfiguration current)
{
    /// <summary>Returns an instance for a further change, which still preserves the same previous order.</summary>
    public PreviousOrder WithConfiguration(ClusterConfiguration next) => new(previous, next);

    /// <summary>Removes the stops and demotions whose previous dependents are still stopping.</summary>
    /// <param name="dueActions">The actions that could be ordered now.</param>
    /// <param name="isStopping">Whether a stop or a demotion of that resource has been ordered or is under way.</param>
    public void RemoveWaitingActions(List<PlannedAction> dueActions, Func<int, bool> isStopping)
    {
        var dueStops = dueActions.FindAll(IsStopOrDemote);
        if (dueStops.Count == 0) return;
        var stoppingResources = new SortedSet<int>(dueStops.Select(action => action.Resource));
        // Constraints on different roles can make two resources depend on each other. If every due stop would wait for
        // another due stop, none could ever begin. In that case wait only for stops that are already under way.
        var isDeadlocked = dueStops.TrueForAll(action => GetPreviousDependents(action).Any(stoppingResources.Contains));
        if (isDeadlocked) stoppingResources.Clear();
        dueActions.RemoveAll(
            action => IsStopOrDemote(action) && GetPreviousDependents(action)
                .Any(dependent => stoppingResources.Contains(dependent) || isStopping(dependent)));
    }

    private static bool IsStopOrDemote(PlannedAction action) => action.Action is AgentAction.Stop or AgentAction.Demote;

    /// <summary>
    /// Returns the resources that depended on the action's resource in the previous configuration, and no longer do.
    /// The results are indexes in the current configuration, and omit resources that were deleted.
    /// </summary>
    private IEnumerable<int> GetPreviousDependents(PlannedAction action)
    {
        var resource = current.Resources[action.Resource];
        var previousIndex = previous.FindResource(resource.Id);
        if (previousIndex < 0) return [];
        var dependents = Dependencies.ForResource(previous.Resources[previousIndex], previous).Dependents;
        var stillOrdered = Dependencies.ForResource(resource, current).Dependents;
        return dependents.Except(stillOrdered).Select(current.FindResource).Where(index => index >= 0);
    }
}
