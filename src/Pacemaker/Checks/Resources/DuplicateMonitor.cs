namespace Ocf.Pacemaker;

/// <summary>
/// Reports two recurring monitors of a resource that have the same interval. They conflict, because nodes identify a
/// monitor by its interval.
/// </summary>
internal static class DuplicateMonitor
{
    public static Check Check { get; } = new("duplicate-monitor", Find);

    private static IEnumerable<Mistake> Find(ClusterModel model) =>
        from resource in model.Primitives
        from sameInterval in resource.Monitors.GroupBy(monitor => monitor.IntervalMs)
        where sameInterval.Key > 0 && sameInterval.Count() > 1
        select Mistake.Error(
            new(resource) { Operation = sameInterval.Last() },
            $"'{resource.Id}' has two monitors with the same interval, so neither of them runs",
            "change one interval, for instance by a second");
}
