using Ocf.Resources;

namespace Ocf.Real;

/// <summary>One step of a contract test: an action of the agent, and the exit codes that are expected of it.</summary>
internal sealed record Step(string Action, params int[] Codes)
{
    /// <summary>The interval of a recurring monitor. Agents distinguish it from a probe, whose interval is 0.</summary>
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(10);

    public static readonly Step Start = Succeed("start");

    public static readonly Step Stop = Succeed("stop");

    /// <summary>A monitor that finds the resource active, and in the unpromoted role if there are roles.</summary>
    public static readonly Step FindRunning = new("monitor", AgentVerdict.Success, AgentVerdict.Degraded)
    {
        Interval = DefaultTimeout,
    };

    public static readonly Step FindPromoted =
        new("monitor", AgentVerdict.RunningPromoted, AgentVerdict.DegradedPromoted) { Interval = DefaultTimeout };

    /// <summary>A probe that finds the resource cleanly stopped.</summary>
    public static readonly Step FindStopped = new("monitor", AgentVerdict.NotRunning);

    public TimeSpan Interval { get; private init; }

    /// <summary>Creates a step that expects the action to succeed.</summary>
    public static Step Succeed(string action) => new(action, AgentVerdict.Success);
}
