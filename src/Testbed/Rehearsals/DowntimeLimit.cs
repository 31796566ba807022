using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Adds <c>--max-downtime</c> to a generated scenario as a limit, so that replaying a run that exceeded it fails for
/// the same reason.
/// </summary>
internal static class DowntimeLimit
{
    /// <returns>The last line of <c>expect</c>; empty without a limit.</returns>
    public static string Write(TimeSpan? limit) => limit is { } maximum
        ? $"  limits: [{{metric: {ResourcesTestbed.DowntimeSeconds.Name}, max: <= {TimeText.Write(maximum)}}}]\n"
        : "";
}
