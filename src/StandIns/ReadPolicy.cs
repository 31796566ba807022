using System.Globalization;
using Ocf.Groups;
using Ocf.Real;

namespace Ocf.StandIns;

/// <summary>
/// Decides how long a resource agent's query of node attributes waits for the node to have the current values. Agents
/// act on what they read: a RabbitMQ that finds no peer wipes its data, and a Redis that finds no primary lowers that
/// node's score. Most agents treat a failed query as an empty answer, so a read waits for as long as its action can
/// afford.
/// </summary>
/// <param name="waitsUntilCaughtUp">
/// Whether a read ignores the deadline while a quorate node is catching up. Only the action's timeout ends it then.
/// </param>
/// <param name="deadline">The <see cref="Environment.TickCount64"/> at which every other wait ends.</param>
internal sealed class ReadPolicy(bool waitsUntilCaughtUp, long deadline)
{
    /// <summary>The unit in which <c>/proc</c> gives the start of a process (USER_HZ).</summary>
    private const int MillisecondsPerTick = 10;

    public static ReadPolicy NoWait { get; } = new(waitsUntilCaughtUp: false, deadline: 0);

    /// <summary>
    /// Returns the policy for the caller's action. A stop or demotion never waits, because it must work without quorum,
    /// and a late one gets the node fenced. Other actions wait for the first half of their timeout, so that the agent
    /// has the second half for its work.
    /// </summary>
    public static ReadPolicy For(AgentCaller caller)
    {
        if (caller.Action is null or "stop" or "demote") return NoWait;
        _ = long.TryParse(caller.GetMetaAttribute("timeout"), CultureInfo.InvariantCulture, out var timeoutMs);
        var deadline = Environment.TickCount64 + (timeoutMs / 2) - GetElapsedActionMilliseconds();
        return new(waitsUntilCaughtUp: caller.Action is "start" or "promote", deadline);
    }

    /// <summary>Whether the read must be repeated, because this answer may be out of date.</summary>
    public bool ShouldRetry(AttributesListed answer)
    {
        if (answer.IsCatchingUp && waitsUntilCaughtUp) return true;
        var mayBeOutdated = answer.IsCatchingUp || answer.IsIncomplete;
        return mayBeOutdated && Environment.TickCount64 < deadline;
    }

    /// <summary>
    /// Returns how long the current action has been running. An agent is the leader of its own process session, so all
    /// its calls share one deadline.
    /// </summary>
    private static long GetElapsedActionMilliseconds() =>
        ProcessEntry.Find(Environment.ProcessId) is { } thisProcess
            && ProcessEntry.Find(thisProcess.Session) is { } agent
            ? (long)(thisProcess.Start - agent.Start) * MillisecondsPerTick
            : 0;
}
