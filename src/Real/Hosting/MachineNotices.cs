using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Creates the status findings for risks that a node detects on its machine. They do not lower the health level: a
/// cluster may have run with them for years, and scripts wait for the health to be OK.
/// </summary>
internal static class MachineNotices
{
    private static readonly FindingKind NoRealtimePriority = new(
        "no-realtime-priority", "has no realtime priority, so an overload can get it fenced",
        "give Ocf CAP_SYS_NICE, and on a kernel with RT_GROUP_SCHED a control group with realtime time")
    { Level = HealthLevel.Ok };

    private static readonly FindingKind StopTimeoutShort = new(
        "stop-timeout-short",
        "{resource} may take {seconds} s to stop, and {agent} asks for {advised} s; a slower stop counts as failed",
        "run: ocf resource update {resource} op stop timeout={advised}s")
    { Level = HealthLevel.Ok, Form = FindingForm.OfCluster };

    /// <summary>
    /// Reports a missing realtime priority, but only if the node has asked for it, which <c>--no-realtime</c> prevents.
    /// </summary>
    public static IEnumerable<Finding> CheckPriority(bool isRealtime) =>
        isRealtime || Scheduling.IsRealtimeDisabled ? [] : [NoRealtimePriority.Of()];

    /// <summary>Reports a stop timeout that is shorter than the agent advises; null if it is long enough.</summary>
    public static Finding? CheckStopTimeout(Resource resource, AgentDescription agent) =>
        AdvisedTimeouts.FindUnmetStopTimeout(resource, agent) is { } advised
            ? StopTimeoutShort.About(
                resource.Id, FormatSeconds(resource.StopTimeout), resource.Agent, FormatSeconds(advised))
            : null;

    private static string FormatSeconds(TimeSpan span) => $"{(long)Math.Ceiling(span.TotalSeconds)}";
}
