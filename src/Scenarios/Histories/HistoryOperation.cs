using System.Globalization;

namespace Ocf.Scenarios;

/// <summary>An operation of a history, from its invocation to its end.</summary>
/// <param name="invocation">The entry that begins the operation.</param>
/// <param name="invokedAt">That entry's index in the history.</param>
public sealed class HistoryOperation(HistoryEntry invocation, int invokedAt)
{
    public HistoryEntry Invocation => invocation;

    public int InvokedAt => invokedAt;

    /// <summary>The entry that completes the operation, or null while it is in progress.</summary>
    public HistoryEntry? Completion { get; internal set; }

    /// <summary>The index of <c>Completion</c> in the history, or -1.</summary>
    public int CompletedAt { get; internal set; } = -1;

    public string Function => invocation.Function;

    public string Key => invocation.Key;

    public bool IsOk => Completion is { Type: EntryType.Ok };

    public bool HasFailed => Completion is { Type: EntryType.Fail };

    /// <summary>Formats the operation for people, as in <c>read -&gt; 3 by process 2 (1.25 s to 1.26 s)</c>.</summary>
    public override string ToString()
    {
        var argument = invocation.Value is HistoryValue.Nothing ? "" : $" {invocation.Value}";

        // The response to a write only repeats the argument, so such a result is not shown.
        var resultEqualsArgument = Completion is null || Completion.Value.ToString() == invocation.Value.ToString();
        var repeatsArgument = resultEqualsArgument && argument != "";
        var answer = IsOk && !repeatsArgument ? $" -> {Completion?.Value}" : "";
        var end = IsOk && Completion is { } completion ? $"to {FormatSeconds(completion.Time)}" : "without an answer";
        return $"{Function}{argument}{answer} by process {invocation.Process} ({FormatSeconds(invocation.Time)} {end})";
    }

    private static string FormatSeconds(long nanoseconds)
    {
        var (whole, rest) = Math.DivRem(nanoseconds, 1_000_000_000);
        var fraction = rest.ToString("D9", CultureInfo.InvariantCulture).TrimEnd('0');
        return fraction == "" ? $"{whole} s" : $"{whole}.{fraction} s";
    }
}
