using System.Text.RegularExpressions;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>Translates the exit code and output of a fence agent into a reply, following the FenceAgentAPI.</summary>
internal static partial class FenceResults
{
    /// <summary>The exit code of a status action for a plug that is off.</summary>
    private const int StatusOff = 2;

    /// <param name="variables">The environment of the agent, whose values its message must not show.</param>
    public static PowerReply ToReply(
        PowerCall call, FenceStep step, ChildResult result, IReadOnlyList<KeyValuePair<string, string>> variables)
    {
        switch (result.End)
        {
            case ChildEnd.TimedOut:
                return new(call.Id, PowerOutcome.Unknown, "the device did not answer in time");
            case ChildEnd.Signalled:
                return new(call.Id, PowerOutcome.Unknown, $"the fence agent was ended by signal {result.Code}");
            case ChildEnd.NotStarted:
                return new(call.Id, PowerOutcome.Failed, result.LastErrorLine);
        }

        if (result.Code == 0)
            return new(call.Id, call.Action == PowerAction.Off ? PowerOutcome.Off : PowerOutcome.On, Reason: "");

        // A stateless device cannot show whether the node is on, so its exit code is not a power status.
        var isStatusQuery = call.Action is PowerAction.Status or PowerAction.Check && !step.IsStateless;
        if (result.Code == StatusOff && isStatusQuery)
        {
            // Agents also use this exit code for errors, so it means "off" only if the output agrees or shows no error.
            if (StatusLine().IsMatch(result.Output)) return new(call.Id, PowerOutcome.Off, Reason: "");
            if (!HasReportedError(call, result))
                // The exit code alone is weak evidence, so the reply is marked for the caller.
                return new(call.Id, PowerOutcome.Off, Reason: "") { IsBareExitCode = true };
        }

        var message = ParameterMask.Apply(result.LastErrorLine, [.. call.Device.Parameters, .. variables]);
        return new(call.Id, PowerOutcome.Failed, $"exit code {result.Code}{(message == "" ? "" : $": {message}")}");
    }

    /// <summary>
    /// Whether the agent's output indicates an error. The API defines no output, so an agent may log to standard error
    /// while it reports "off". So a fencing or an unfencing fails only on a word such as "error". In a health check of
    /// a device that cuts power, any text on standard error counts, because nothing waits for that check.
    /// </summary>
    private static bool HasReportedError(PowerCall call, ChildResult result) =>
        ErrorWord().IsMatch($"{result.Output}\n{result.Error}")
        || (call is { Action: PowerAction.Check, Device.LeavesPower: false } && result.Error.Trim() != "");

    /// <summary>What all agents of the fence-agents project print for a plug that is off.</summary>
    [GeneratedRegex(@"^Status: OFF\s*$", RegexOptions.Multiline | RegexOptions.IgnoreCase)]
    private static partial Regex StatusLine();

    [GeneratedRegex(@"\b(error|failed|usage)\b", RegexOptions.IgnoreCase)]
    private static partial Regex ErrorWord();
}
