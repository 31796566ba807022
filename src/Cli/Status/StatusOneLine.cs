using Ocf.Client;
using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>The status in one line, and the exit code that plug-ins of Nagios end with.</summary>
internal static class StatusOneLine
{
    public const int Ok = 0;
    public const int Warning = 1;
    public const int Critical = 2;
    public const int Unknown = 3;

    public static (string Line, int ExitCode) Of(ClusterStatus status)
    {
        var rows = ResourceRow.AllOf(status);
        string[] critical = [.. Critically(status, rows)];
        if (critical.Length > 0) return ($"CLUSTER CRITICAL: {string.Join(", ", critical)}", Critical);
        string[] warnings = [.. Worryingly(status, rows)];
        if (warnings.Length > 0) return ($"CLUSTER WARN: {string.Join(", ", warnings)}", Warning);
        return ($"CLUSTER OK: {Words.Count(status.Nodes.Count(node => node.IsMember), "node")} online, " +
            $"{Words.Count(rows.Count, "resource instance")} configured", Ok);
    }

    private static IEnumerable<string> Critically(ClusterStatus status, IReadOnlyList<ResourceRow> rows)
    {
        if (status.Coordinator == "") yield return "no DC";
        else if (!status.Details.IsQuorate) yield return "no quorum";
        foreach (var missing in status.Details.Missing) yield return $"{status.Details.Node} cannot run {missing}";
        foreach (var node in status.Nodes)
            if (node.IsUnclean)
                yield return $"unclean node: {node.Name}";
        foreach (var row in rows)
            if (row is { IsBlocked: true } or { State: ResourceState.Stopped, Resource.IsDisabled: false })
                yield return $"resource down: {row.Resource.Id}";
    }

    private static IEnumerable<string> Worryingly(ClusterStatus status, IReadOnlyList<ResourceRow> rows)
    {
        foreach (var node in status.Nodes)
            if (node.Condition is not (NodeCondition.Online or NodeCondition.Unclean))
                yield return $"{node.Condition.ToString().ToLowerInvariant()} node: {node.Name}";
        foreach (var row in rows)
            if (!row.IsManaged)
                yield return $"unmanaged: {row.Resource.Id}";
        foreach (var (resource, instance) in ResourceRow.FailuresOf(status))
            yield return $"failed: {resource.Id} on {instance.Node}";
        var state = status.Details.Components.FirstOrDefault(section => section.Component == "state");
        if (state?.NumberOf(StateLimits.PercentUsed) is >= StateLimits.WarningPercent and var percent)
            yield return $"replicated state {percent}% full";
        var manager = status.Details.Components.FirstOrDefault(section => section.Component == "manager");
        if (manager?.NumberOf(ShortDisks.StatusName) is { } count)
            yield return $"{Words.Count((int)count, "node")} short of disk space";
    }
}
