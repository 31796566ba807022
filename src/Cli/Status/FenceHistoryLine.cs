using System.Globalization;
using Ocf.Events;
using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>Formats an entry of the fencing history, as a sentence for people or as fields for scripts.</summary>
internal static class FenceHistoryLine
{
    /// <summary>The key prefix of the fencing history in the replicated state.</summary>
    public static string Prefix => StateTopic.PrefixOf(Topics.Fencing);

    private const string TimeFieldPrefix = "at=";

    /// <summary>
    /// Prints an entry as a sentence on a terminal. A pipe gets the stored fields instead, because scripts have no
    /// other machine-readable form of the history.
    /// </summary>
    public static void Write(string entry, Terminal terminal)
    {
        if (!terminal.IsOutputInteractive || FenceHistory.ParseLine(entry) is not [var attempt])
        {
            terminal.Output.WriteLine(FormatFields(entry));
            return;
        }

        terminal.Output.WriteLine(Describe(attempt));
        if (attempt.Why != "") terminal.Output.WriteLine($"    reason: {attempt.Why}");
    }

    /// <summary>Says when the attempt ended, how it ended, who made it, and what the device answered.</summary>
    public static string Describe(FenceLine attempt)
    {
        var target = attempt.Target;
        // The executor is the node that used the fence device. "?" stands for a node that has since been removed.
        var executor = attempt.Executor is "" or "?" ? attempt.Coordinator : attempt.Executor;
        var byWhom = attempt.Device == "" ? $"by {executor}" : $"by {executor}, using {attempt.Device}";
        var outcome = attempt.Outcome switch
        {
            FenceLine.Pending => $"{target} is waiting to be fenced {byWhom}",
            FenceLine.Confirmed when attempt.Device == "" => $"{target} counts as fenced",
            FenceLine.Confirmed => $"{target} was fenced {byWhom}",
            "failed" => $"{target} could not be fenced {byWhom}",
            _ => $"{target} was not confirmed as fenced {byWhom}",
        };
        // The time is zero if no device has answered. The answer "off" would only repeat the outcome.
        var time = attempt.At == 0 ? "" : $"{FormatTime(attempt.At)} ";
        var answer = attempt.Text is "" or "off" ? "" : $": {attempt.Text}";
        return time + outcome + answer;
    }

    /// <summary>Returns the entry's fields as the cluster stores them, but with a readable time.</summary>
    public static string FormatFields(string entry)
    {
        // An entry starts with "at=MILLISECONDS". Any other text is returned unchanged.
        if (entry.Split(' ', 2) is not [var timeField, var rest]) return entry;
        if (!timeField.StartsWith(TimeFieldPrefix, StringComparison.Ordinal)) return entry;
        if (!long.TryParse(
            timeField.AsSpan(TimeFieldPrefix.Length), CultureInfo.InvariantCulture, out var milliseconds)) return entry;
        // The placeholder is padded, so that the following fields stay aligned.
        var time = milliseconds == 0 ? "(time unknown)     " : FormatTime(milliseconds);
        return $"{time} {rest}";
    }

    private static string FormatTime(long milliseconds) =>
        DateTimeOffset.FromUnixTimeMilliseconds(milliseconds).ToString("u", CultureInfo.InvariantCulture);
}
