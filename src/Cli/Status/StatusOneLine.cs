using Ocf.Client;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>Formats the health verdict as one line, with the exit code of a Nagios plug-in.</summary>
internal static class StatusOneLine
{
    public const int Ok = 0;
    public const int Warning = 1;
    public const int Critical = 2;
    public const int Unknown = 3;

    public static (string Line, int ExitCode) Format(ClusterStatus status)
    {
        var verdict = status.EvaluateHealth();
        // Nagios treats the text after a '|' as performance data.
        var summary = verdict.Summary.Replace('|', '/');
        return verdict.Level switch
        {
            HealthLevel.Critical => ($"CLUSTER CRITICAL: {summary}", Critical),
            HealthLevel.Warning => ($"CLUSTER WARN: {summary}", Warning),
            HealthLevel.Unknown => ($"CLUSTER UNKNOWN: {summary}", Unknown),
            _ => ($"CLUSTER OK: {HumanFormat.Count(status.Nodes.Count(node => node.IsMember), "node")} online, "
                + $"{HumanFormat.Count(ResourceRow.ListRows(status).Count, "resource instance")} configured", Ok),
        };
    }
}
