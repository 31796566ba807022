using Ocf.Resources;

namespace Ocf.Real;

/// <summary>One step of a contract test: an action of the agent, and the exit codes that are expected of it.</summary>
internal sealed record Step(string Action, params int[] ExpectedCodes)
{
    /// <summary>The interval of a recurring monitor. Agents distinguish it from a probe, whose interval is 0.</summary>
    private static readonly TimeSpan MonitorInterval = TimeSpan.FromSeconds(10);

    public static readonly Step Start = ExpectSuccess("start");

    public static readonly Step Stop = ExpectSuccess("stop");

    /// <summary>A monitor that finds the resource active, and in the unpromoted role if there are roles.</summary>
    public static readonly Step ExpectRunning = new("monitor", AgentVerdict.Success, AgentVerdict.Degraded)
    {
        Interval = MonitorInterval,
    };

    public static readonly Step ExpectPromoted =
        new("monitor", AgentVerdict.RunningPromoted, AgentVerdict.DegradedPromoted) { Interval = MonitorInterval };

    /// <summary>A probe that finds the resource cleanly stopped.</summary>
    public static readonly Step ExpectStopped = new("monitor", AgentVerdict.NotRunning);

    public TimeSpan Interval { get; private init; }

    /// <summary>Creates a step that expects the action to succeed.</summary>
    public static Step ExpectSuccess(string action) => new(action, AgentVerdict.Success);
}
