using System.Globalization;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// What the end of an agent's action means (paper 4.4.4; exit codes of the OCF RA API 1.1). Only an exit says anything:
/// a timeout is a failure with an unknown result, never "stopped".
/// </summary>
public static class AgentVerdict
{
    public const int Success = 0;
    public const int InvalidHere = 2;
    public const int NoPermission = 4;
    public const int NotInstalled = 5;
    public const int NotConfigured = 6;
    public const int NotRunning = 7;
    public const int RunningPromoted = 8;
    public const int Degraded = 190;
    public const int DegradedPromoted = 191;

    internal const int Unimplemented = 3;
    internal const int FailedPromoted = 9;

    public static bool Exited(AgentReply reply, int code) =>
        reply.Outcome == AgentOutcome.Exited && reply.ExitCode == code;

    /// <summary>A monitor that found the resource active and healthy, or at least not failed.</summary>
    public static bool IsRunning(AgentReply reply) =>
        reply is { Outcome: AgentOutcome.Exited, ExitCode: Success or RunningPromoted or Degraded or DegradedPromoted };

    /// <summary>
    /// A probe that found nothing of the resource, or that it cannot run here. The stop after a failed probe would end
    /// in the same way, and get a node fenced that only lacks the software.
    /// </summary>
    public static bool IsAbsent(AgentReply reply) =>
        reply is { Outcome: AgentOutcome.Exited, ExitCode: NotRunning or NotInstalled or InvalidHere };

    /// <summary>The agent has done nothing, because it cannot work with these parameters or as this user.</summary>
    internal static bool RejectsDefinition(AgentReply reply) =>
        reply.Outcome == AgentOutcome.CouldNotRun || Exited(reply, InvalidHere) || Exited(reply, NotConfigured);

    /// <summary>After that action the resource runs on this node.</summary>
    public static bool LeavesRunning(AgentAction action, AgentReply reply) => action == AgentAction.Monitor
        ? IsRunning(reply)
        : action is not (AgentAction.Stop or AgentAction.MigrateTo) && Exited(reply, Success);

    /// <summary>A monitor that found the resource in the promoted role.</summary>
    public static bool IsPromoted(AgentReply reply) =>
        reply is { Outcome: AgentOutcome.Exited, ExitCode: RunningPromoted or DegradedPromoted };

    /// <summary>After that action the instance has the promoted role, as far as anyone can say.</summary>
    public static bool LeavesPromoted(AgentAction action, AgentReply reply) =>
        action == AgentAction.Monitor ? IsPromoted(reply) : action == AgentAction.Promote && Exited(reply, Success);

    /// <summary>What a failure with this exit code says about further attempts.</summary>
    public static ResourceBan BanFor(AgentReply reply) => reply switch
    {
        { Outcome: not AgentOutcome.Exited } => ResourceBan.None,
        { ExitCode: InvalidHere or NoPermission or NotInstalled } => ResourceBan.Here,
        { ExitCode: NotConfigured } => ResourceBan.Everywhere,
        _ => ResourceBan.None,
    };

    /// <summary>The same for a probe. An agent without a monitor could never show what it has started here.</summary>
    internal static ResourceBan BanForProbe(AgentReply reply) =>
        Exited(reply, Unimplemented) ? ResourceBan.Here : BanFor(reply);

    /// <summary>What follows when that action fails.</summary>
    public static OnFail After(AgentAction action, FailurePolicy policy) => action switch
    {
        AgentAction.Start => policy.Start,
        AgentAction.Stop => policy.Stop,
        AgentAction.Promote => policy.Promote,
        AgentAction.Demote => policy.Demote,
        _ => policy.Monitor,
    };

    /// <summary>One line for people: what was tried, how it ended, and what the agent said itself.</summary>
    public static string Describe(AgentAction action, AgentReply reply)
    {
        Invariant.That(!Exited(reply, Success)); // Whatever the action, that is no failure.
        var how = reply.Outcome switch
        {
            AgentOutcome.TimedOut => "timed out",
            AgentOutcome.Broken => "was killed",
            AgentOutcome.CouldNotRun => "could not be run by the node",
            _ => "exited with " + reply.ExitCode.ToString(CultureInfo.InvariantCulture),
        };
        if (reply is { Outcome: AgentOutcome.Exited, Reason: "" } && MeaningOf(reply.ExitCode) is { } meaning)
            how += $" ({meaning})";
        var name = action.Word();
        return ResourceStatus.Shortened(reply.Reason == "" ? $"{name} {how}" : $"{name} {how}: {reply.Reason}");
    }

    /// <summary>Null for the generic error, and for a code that the RA API does not define.</summary>
    private static string? MeaningOf(int exitCode) => exitCode switch
    {
        InvalidHere => "invalid parameter",
        Unimplemented => "not implemented",
        NoPermission => "insufficient privileges",
        NotInstalled => "not installed",
        NotConfigured => "not configured",
        NotRunning => "not running",
        FailedPromoted => "failed while promoted",
        _ => null,
    };

    /// <summary>
    /// What a failure still demands once the action has succeeded. A demotion that outlasted a stop would hit the next
    /// promotion (a-standby-that-once-failed-is-promoted-only-once). A stop in place of fencing means that the others
    /// could not do without the node.
    /// </summary>
    internal static OnFail DemandAfter(AgentAction action, OnFail demand) => (action, demand) switch
    {
        (AgentAction.Demote, OnFail.Demote) => OnFail.Ignore,
        (AgentAction.Stop, OnFail.Restart or OnFail.Demote or OnFail.Fence) => OnFail.Ignore,
        _ => demand,
    };
}
