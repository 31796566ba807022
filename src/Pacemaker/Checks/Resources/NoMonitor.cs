namespace Ocf.Pacemaker;

/// <summary>
/// Warns of a resource without a recurring monitor, which is the cluster's only way to detect its failure.
/// </summary>
internal static class NoMonitor
{
    public static Check Check { get; } = new("no-monitor", Find);

    private static IEnumerable<Mistake> Find(ClusterModel model) =>
        from resource in model.Primitives
        // The vendor forbids a monitor for SAPStartSrv, because the agent SAPInstance watches that process.
        where resource.Type != "SAPStartSrv"
        where !resource.Monitors.Any(monitor => monitor is { IntervalMs: > 0, Enabled: true })
        let interval = resource.IsFenceDevice ? "3600s" : "10s"
        select Mistake.Warning(
                new(resource),
                $"'{resource.Id}' has no recurring monitor, so its failure goes unnoticed",
                $"add <op name=\"monitor\" interval=\"{interval}\"/> to its operations")
            .WithClusterFileRemedy("write 'monitor: 10s'");
}
