using Ocf.Resources.Scheduling;

namespace Ocf.Tests;

/// <summary>Finds the unique resources that a plan makes active twice, at its end or for a moment.</summary>
internal static class DoubleActivity
{
    /// <summary>A resource that was found on two nodes, and that the plan only leaves so, is none of them.</summary>
    public static IEnumerable<string> In(Schedule schedule) =>
        from resource in schedule.Resources
        where resource.CloneId is null
        let steps = schedule.Actions.Index().Where(each => each.Item.Resource == resource.Id).ToList()
        let starts = steps.FindAll(each => each.Item is { Task: "start", IsPseudo: false })
        let stops = steps.FindAll(each => each.Item.Task == "stop")
        where starts.Count > 1 || starts.Exists(start => resource.Nodes.Count > 1
            || stops.Exists(stop => !Before(schedule, start.Index).Contains(stop.Index)))
        select resource.Id;

    /// <summary>All steps that one waits for, also through others. They stand before it in the list.</summary>
    private static HashSet<int> Before(Schedule schedule, int step)
    {
        HashSet<int> found = [step];
        for (var i = step; i >= 0; i--)
            if (found.Contains(i))
                found.UnionWith(schedule.Actions[i].After);
        return found;
    }
}
