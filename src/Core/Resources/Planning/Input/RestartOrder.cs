using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Delays the start of a resource that was lost with its node, until the resources that depend on it have stopped
/// (paper 4.4.5).
/// </summary>
/// <remarks>
/// Suppose that <c>web</c> is ordered after <c>db</c>. A normal restart stops web, stops db, starts db and starts web.
/// If db's node is lost, db has no stop, so nothing makes its start wait for the stop of web. And once db runs again,
/// the next plan cannot see that web still needs a restart
/// (scenario <c>dependents-stop-before-a-lost-resource-starts-again</c>).
/// <para>Only stops that are under way or about to be sent delay a start, so this cannot deadlock.</para>
/// </remarks>
internal sealed class RestartOrder
{
    // By group index: the starts and promotions of other groups that must happen before the group starts.
    private readonly ILookup<int, (int Group, AgentAction Action)> _prerequisites;

    public RestartOrder(ClusterConfiguration configuration)
    {
        var startOrders = configuration.Orders.Where(
            order => order is { Kind: OrderKind.Mandatory, Symmetrical: true, Sets: [] }
                and { FirstAction: "start" or "promote", ThenAction: "start" or "promote" });
        _prerequisites = startOrders.ToLookup(
            order => configuration.FindGroupWith(order.Then),
            order => (configuration.FindGroupWith(order.First),
                order.FirstAction == "start" ? AgentAction.Start : AgentAction.Promote));
    }

    /// <summary>Whether a stop of the group may delay a start.</summary>
    public bool HasPrerequisites(ResourceGroup group) => _prerequisites.Contains(group.Index);

    /// <summary>
    /// Removes the starts and promotions that must wait from <paramref name="actions"/>, which are the actions that the
    /// coordinator could send now.
    /// </summary>
    public void RemoveDelayedStarts(List<PlannedAction> actions, SchedulerModel model, in Situation situation)
    {
        if (_prerequisites.Count == 0) return;
        if (!actions.Exists(each => each.Action is AgentAction.Start or AgentAction.Promote)) return;
        var delayed = new SortedSet<(int Group, AgentAction Action)>();
        var pendingGroups = new Queue<int>();

        // Begin with the groups whose stop or demotion is due now.
        foreach (var action in actions)
            if (IsStopOrDemote(action.Action))
                pendingGroups.Enqueue(model.GroupOf(action.Resource).Index);

        // Add the groups whose stop or demotion is already under way.
        for (var resource = 0; resource < model.ComponentByResource.Length; resource++)
        {
            var groupIndex = model.GroupOf(resource).Index;
            if (!_prerequisites.Contains(groupIndex)) continue;
            foreach (var node in situation.Members)
                if (IsStopOrDemote(situation.UnderWay(resource, node)))
                    pendingGroups.Enqueue(groupIndex);
        }

        // Collect the starts and promotions that these groups need, directly or through other groups.
        while (pendingGroups.TryDequeue(out var group))
            foreach (var prerequisite in _prerequisites[group])
                if (delayed.Add(prerequisite))
                    pendingGroups.Enqueue(prerequisite.Group);
        var table = situation.Table;

        // Delay an action only if its role is active nowhere, which means that the resource or its primary was lost.
        actions.RemoveAll(each => delayed.Contains((model.GroupOf(each.Resource).Index, each.Action))
            && IsRoleInactive(each));

        bool IsRoleInactive(PlannedAction step) => step.Action == AgentAction.Start
            ? table.RunningOn(step.Resource).IsEmpty
            : table.In(step.Resource, ResourceState.Promoted).IsEmpty;
    }

    private static bool IsStopOrDemote(AgentAction? action) => action is AgentAction.Stop or AgentAction.Demote;
}
