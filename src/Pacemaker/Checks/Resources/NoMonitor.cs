using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>The cluster learns that a resource has failed from its monitor alone.</summary>
internal static class NoMonitor
{
    public static Check Check { get; } = new("no-monitor", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files) =>
        from resource in files.Primitives
        // Its vendor forbids a monitor: the agent SAPInstance watches that process.
        where files.TypeOf(resource) != "SAPStartSrv"
        where !files.Operations(resource).Any(operation => ClusterFiles.Text(operation, "name") == "monitor"
            && Written.Milliseconds(ClusterFiles.Text(operation, "interval")) > 0
            && Written.IsTrue(operation.Attribute("enabled")?.Value ?? "true"))
        let interval = ClusterFiles.Text(resource, "class") == "stonith" ? "3600s" : "10s"
        select Finding.Warning(
            resource,
            $"'{ClusterFiles.IdOf(resource)}' has no recurring monitor, so its failure goes unnoticed",
            $"add <op name=\"monitor\" interval=\"{interval}\"/> to its operations");
}
