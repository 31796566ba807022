using System.Globalization;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Interprets the result of an agent action (paper 4.4.4; exit codes of the OCF RA API 1.1). Only an exit code is
/// evidence: a timeout is a failure with an unknown result, never "stopped".
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class AgentVerdict
{
    public const int Success = 0;

    /// <summary>A parameter is invalid on this node (<c>OCF_ERR_ARGS</c>).</summary>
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

    /// <summary>Whether the agent ran to its end and exited with the given code.</summary>
    public static bool Exited(AgentReply reply, int code) =>
        reply.Outcome == AgentOutcome.Exited && reply.ExitCode == code;

    /// <summary>Whether a monitor found the resource active: healthy or degraded, but not failed.</summary>
    public static bool IsRunning(AgentReply reply) =>
        reply is { Outcome: AgentOutcome.Exited, ExitCode: Success or RunningPromoted or Degraded or DegradedPromoted };

    /// <summary>
    /// Whether a probe found that the resource is not running, or cannot run here. "Cannot run here" is not treated as
    /// a failure. The stop that follows a failure would fail in the same way, and get a node fenced that only lacks the
    /// software.
    /// </summary>
    public static bool IsAbsent(AgentReply reply) =>
        reply is { Outcome: AgentOutcome.Exited, ExitCode: NotRunning or NotInstalled or InvalidHere };

    /// <summary>Whether the agent did nothing, because it cannot work with these parameters or as this user.</summary>
    internal static bool RejectsDefinition(AgentReply reply) =>
        reply.Outcome == AgentOutcome.CouldNotRun || Exited(reply, InvalidHere) || Exited(reply, NotConfigured);

    /// <summary>Whether the resource runs on this node after the action.</summary>
    public static bool LeavesRunning(AgentAction action, AgentReply reply) => action == AgentAction.Monitor
        ? IsRunning(reply)
        : action is not (AgentAction.Stop or AgentAction.MigrateTo) && Exited(reply, Success);

    /// <summary>Whether a monitor found the resource in the promoted role.</summary>
    public static bool IsPromoted(AgentReply reply) =>
        reply is { Outcome: AgentOutcome.Exited, ExitCode: RunningPromoted or DegradedPromoted };

    /// <summary>Whether the instance is promoted after the action, as far as the reply shows.</summary>
    public static bool LeavesPromoted(AgentAction action, AgentReply reply) =>
        action == AgentAction.Monitor ? IsPromoted(reply) : action == AgentAction.Promote && Exited(reply, Success);

    /// <summary>Returns the ban that a failure with this exit code implies.</summary>
    public static ResourceBan BanFor(AgentReply reply) => reply switch
    {
        { Outcome: not AgentOutcome.Exited } => ResourceBan.None,
        { ExitCode: InvalidHere or NoPermission or NotInstalled } => ResourceBan.Here,
        { ExitCode: NotConfigured } => ResourceBan.Everywhere,
        _ => ResourceBan.None,
    };

    /// <summary>
    /// Returns the ban that a probe's result implies. An agent without a monitor action is banned here, because it
    /// could never report on what it has started.
    /// </summary>
    internal static ResourceBan BanForProbe(AgentReply reply) =>
        Exited(reply, Unimplemented) ? ResourceBan.Here : BanFor(reply);

    /// <summary>Returns the recovery that <paramref name="policy"/> prescribes for a failure of the action.</summary>
    public static OnFail After(AgentAction action, FailurePolicy policy) => action switch
    {
        AgentAction.Start => policy.Start,
        AgentAction.Stop => policy.Stop,
        AgentAction.Promote => policy.Promote,
        AgentAction.Demote => policy.Demote,
        _ => policy.Monitor,
    };

    /// <summary>Describes a failure in one line: the action, how it ended, and the agent's own reason.</summary>
    public static string Describe(AgentAction action, AgentReply reply)
    {
        Invariant.That(!Exited(reply, Success)); // Success is no failure for any action.
        var ending = reply.Outcome switch
        {
            AgentOutcome.TimedOut => "timed out",
            AgentOutcome.Broken => "was killed",
            AgentOutcome.CouldNotRun => "could not be run by the node",
            _ => "exited with " + reply.ExitCode.ToString(CultureInfo.InvariantCulture),
        };
        if (reply is { Outcome: AgentOutcome.Exited, Reason: "" } && DescribeExitCode(reply.ExitCode) is { } meaning)
            ending += $" ({meaning})";
        var name = action.Word();
        return ResourceStatus.TruncateReason(
            reply.Reason == "" ? $"{name} {ending}" : $"{name} {ending}: {reply.Reason}");
    }

    /// <summary>
    /// Returns the meaning of an exit code. Null for the generic error, and for a code that the RA API does not define.
    /// </summary>
    private static string? DescribeExitCode(int exitCode) => exitCode switch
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
    /// Returns the recovery that is still required after the action has succeeded; <c>Ignore</c> means none.
    /// A stop clears a pending demotion, or else the instance would be demoted after its next promotion
    /// (scenario <c>a-standby-that-once-failed-is-promoted-only-once</c>). A stop also clears a pending fencing,
    /// because the coordinator stops the resource instead of fencing its node if the others cannot do without the node.
    /// </summary>
    internal static OnFail GetRemainingRecovery(AgentAction action, OnFail recovery) => (action, recovery) switch
    {
        (AgentAction.Demote, OnFail.Demote) => OnFail.Ignore,
        (AgentAction.Stop, OnFail.Restart or OnFail.Demote or OnFail.Fence) => OnFail.Ignore,
        _ => recovery,
    };
}
