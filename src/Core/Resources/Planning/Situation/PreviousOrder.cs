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
internal sealed class PreviousOrder(ClusterConfiguration previous, ClusterConfiguration present)
{
    /// <summary>Carries the order of the last settled configuration over to a further change.</summary>
    public PreviousOrder Until(ClusterConfiguration next) => new(previous, next);

    /// <summary>Removes the stops and demotions whose previous dependents are still stopping.</summary>
    /// <param name="due">The actions that could be ordered now.</param>
    /// <param name="isEnding">Whether a stop or a demotion of that resource has been ordered or is under way.</param>
    public void Delay(List<PlannedAction> due, Func<int, bool> isEnding)
    {
        var ends = due.FindAll(IsEnd);
        if (ends.Count == 0) return;
        var dueToEnd = new SortedSet<int>(ends.Select(step => step.Resource));
        // Orders of different roles can make two resources depend on each other. Then neither waits for the other.
        if (ends.TrueForAll(step => PreviousUsers(step).Any(dueToEnd.Contains))) dueToEnd.Clear();
        due.RemoveAll(
            step => IsEnd(step) && PreviousUsers(step).Any(user => dueToEnd.Contains(user) || isEnding(user)));
    }

    private static bool IsEnd(PlannedAction step) => step.Action is AgentAction.Stop or AgentAction.Demote;

    /// <summary>
    /// The configured resources that must stop before the step by the previous configuration, but not by the current
    /// one.
    /// </summary>
    private IEnumerable<int> PreviousUsers(PlannedAction step)
    {
        var resource = present.Resources[step.Resource];
        var previousIndex = previous.FindResource(resource.Id);
        if (previousIndex < 0) return [];
        var dependents = Dependencies.Of(previous.Resources[previousIndex], previous).Dependents;
        var stillOrdered = Dependencies.Of(resource, present).Dependents;
        return dependents.Except(stillOrdered).Select(present.FindResource).Where(index => index >= 0);
    }
}
