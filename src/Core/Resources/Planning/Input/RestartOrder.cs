using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Delays the start of a lost resource until the resources ordered after it have stopped (paper 4.4.5). The scheduler
/// normally derives that order from the resource's stop, but there is no stop on a lost node. An earlier start would
/// also hide from the next plan that the dependents need a restart
/// (scenario dependents-stop-before-a-lost-resource-starts-again).
/// </summary>
/// <remarks>Only stops that are under way or about to be ordered delay a start, so this cannot deadlock.</remarks>
internal sealed class RestartOrder
{
    // By group: the starts and promotions that it needs.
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

    /// <summary>Removes the starts and promotions that must wait from the actions that could be ordered now.</summary>
    public void RemoveDelayedStarts(List<PlannedAction> actions, SchedulerModel model, in Situation situation)
    {
        if (_prerequisites.Count == 0
            || !actions.Exists(each => each.Action is AgentAction.Start or AgentAction.Promote))
            return;
        var delayed = new SortedSet<(int Group, AgentAction Action)>();
        var pendingGroups = new Queue<int>();
        // Collect in "delayed" the starts and promotions that a stopping group needs, directly or through other groups.
        // The search begins with the groups whose stop or demotion is due now, or is under way.
        foreach (var action in actions)
            if (IsStopOrDemote(action.Action))
                pendingGroups.Enqueue(model.GroupOf(action.Resource).Index);
        for (var i = 0; i < model.ComponentByResource.Length; i++)
            if (_prerequisites.Contains(model.GroupOf(i).Index))
                foreach (var node in situation.Members)
                    if (IsStopOrDemote(situation.UnderWay(i, node)))
                        pendingGroups.Enqueue(model.GroupOf(i).Index);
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
