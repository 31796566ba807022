using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Risks that a node finds on its machine. They do not lower the health: a cluster may have run with them for years,
/// and scripts wait for the health to be OK.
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

    /// <summary>Only if the node has asked for the priority, which <c>--no-realtime</c> prevents.</summary>
    public static IEnumerable<Finding> OfPriority(bool isRealtime) =>
        isRealtime || Scheduling.Disabled ? [] : [NoRealtimePriority.Of()];

    /// <summary>Null if the resource allows its stop as long as the agent asks for.</summary>
    public static Finding? OfStopTimeout(Resource resource, AgentDescription agent) =>
        AdvisedTimeouts.UnmetForStop(resource, agent) is { } advised
            ? StopTimeoutShort.About(resource.Id, Seconds(resource.StopTimeout), resource.Agent, Seconds(advised))
            : null;

    private static string Seconds(TimeSpan span) => $"{(long)Math.Ceiling(span.TotalSeconds)}";
}
