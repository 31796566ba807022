using System.Globalization;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>The result of one execution of a resource agent.</summary>
/// <param name="ExitCode">The agent's exit code, when it exited.</param>
/// <param name="Reason">The reason that the agent gave for a failure, or why it could not run.</param>
/// <param name="Output">The end of its standard output.</param>
/// <param name="Took">The duration of the run.</param>
public sealed record AgentRun(
    AgentOutcome Outcome, int ExitCode, string Reason, string Output, TimeSpan Took)
{
    /// <summary>The end of its standard error.</summary>
    public string Error { get; init; } = "";

    /// <summary>The prefix with which agents mark a human-readable reason on standard error.</summary>
    internal const string ReasonPrefix = "ocf-exit-reason:";

    private const int MaxReasonLength = 400;
    private const string ErrorMark = "ERROR:";

    private static readonly string[] InformationalMarks = ["INFO:", "DEBUG:"];

    /// <summary>
    /// The end of both outputs, kept as evidence. Standard error comes last, so it is the last to be cut off.
    /// </summary>
    internal string OutputTail
    {
        get
        {
            var combined = $"{Output.TrimEnd()}\n{Error}".Trim();
            return combined.Length > TraceEntry.MaxLength ? combined[^TraceEntry.MaxLength..] : combined;
        }
    }

    /// <summary>
    /// The reason to show in the cluster's status. Many agents declare none, and only log an error. So after a failure
    /// this falls back to the last line of standard error that is marked as an error, or else to the last line that is
    /// not an informational or debug message.
    /// </summary>
    internal string Explanation
    {
        get
        {
            if (Reason != "" || HasExited(AgentVerdict.Success, AgentVerdict.RunningPromoted)) return Reason;
            var lines = Error.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
            var line = Array.FindLast(lines, each => each.Contains(ErrorMark, StringComparison.Ordinal));
            // The logging function of the standard agents puts a time stamp before the mark.
            if (line is not null)
                return Shorten(line.AsSpan(line.IndexOf(ErrorMark, StringComparison.Ordinal) + ErrorMark.Length));
            return Shorten(Array.FindLast(lines, each => !InformationalMarks.Any(each.Contains)));
        }
    }

    /// <summary>Returns whether the agent exited by itself with one of these exit codes.</summary>
    public bool HasExited(params ReadOnlySpan<int> codes) =>
        Outcome == AgentOutcome.Exited && codes.Contains(ExitCode);

    /// <summary>Describes how the agent ended.</summary>
    public override string ToString()
    {
        var summary = Outcome switch
        {
            AgentOutcome.Exited => $"exit code {ExitCode.ToString(CultureInfo.InvariantCulture)}",
            AgentOutcome.CouldNotRun => "could not be run",
            AgentOutcome.TimedOut => "out of time, killed",
            _ => "ended by a signal",
        };
        return Reason == "" || Outcome is AgentOutcome.TimedOut ? summary : $"{summary}: {Reason}";
    }

    internal static AgentRun FromChildResult(AgentInvocation call, ChildResult result, TimeSpan took)
    {
        var (outcome, reason) = result.End switch
        {
            ChildEnd.Exited => (AgentOutcome.Exited, ParseExitReason(result.Error)),
            ChildEnd.TimedOut => (
                AgentOutcome.TimedOut,
                string.Create(CultureInfo.InvariantCulture, $"no answer in {call.Timeout.TotalMilliseconds:F0} ms")),
            ChildEnd.Signalled => (AgentOutcome.Broken, $"ended by signal {result.Code}"),
            _ => (AgentOutcome.CouldNotRun, result.LastErrorLine),
        };
        var code = outcome == AgentOutcome.Exited ? result.Code : 0;
        return new AgentRun(outcome, code, reason, result.Output, took) { Error = result.Error };
    }

    /// <summary>
    /// Returns the last reason that the agent printed, or an empty string. Earlier ones come from intermediate checks.
    /// </summary>
    private static string ParseExitReason(string error)
    {
        var prefixIndex = error.LastIndexOf(ReasonPrefix, StringComparison.Ordinal);
        if (prefixIndex < 0) return "";
        var line = error.AsSpan(prefixIndex + ReasonPrefix.Length);
        var end = line.IndexOf('\n');
        return Shorten(end >= 0 ? line[..end] : line);
    }

    private static string Shorten(ReadOnlySpan<char> line)
    {
        line = line.Trim();
        return PlainText.CleanLine(line[..Math.Min(line.Length, MaxReasonLength)].ToString());
    }
}
