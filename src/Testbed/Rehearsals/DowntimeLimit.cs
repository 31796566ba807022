using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>Lets the scenario of a run that exceeded <c>--max-downtime</c> fail for the same reason.</summary>
internal static class DowntimeLimit
{
    /// <returns>The last line of <c>expect</c>; empty without a limit.</returns>
    public static string Write(TimeSpan? limit) => limit is { } most
        ? $"  limits: [{{metric: {ResourcesTestbed.DowntimeSeconds.Name}, max: <= {TimeText.Write(most)}}}]\n"
        : "";
}
