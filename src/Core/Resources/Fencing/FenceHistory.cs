using System.Globalization;
using Ocf.Events;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>Lists the most recent fencing attempts for the status of a node (paper 4.4.3).</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class FenceHistory
{
    /// <summary>The most attempts that a status lists, which is as many as the fencing topic always keeps.</summary>
    public const int Shown = LastingEvent.Kept;

    /// <summary>
    /// Returns the most recent attempts, oldest first: those committed to the replicated state, followed by those in
    /// this node's backlog, which wait to be committed.
    /// </summary>
    public static IReadOnlyList<FenceLine> Of(Stack stack)
    {
        var events = stack.Of<IEvents>();
        var backlog = stack.Of<IFencing>().Backlog;
        // This runs for every status request, so fetch few events if possible. With a backlog, fetch all events,
        // because any of them may show that a backlog entry is already committed.
        var committed = events.LastEventsOf(Topics.Fencing, backlog.Any() ? Topics.MaxEvents : Shown);
        var uncommittedLines =
            from entry in backlog
            select FenceHistoryWriter.CreateEvent(entry, stack.Context.Configuration) into historyEvent
            // The Publisher of a history event holds the id of the attempt.
            where !committed.Any(each => each.Publisher == historyEvent.Id)
            select historyEvent.Text;
        Invariant.That(committed.Count <= Topics.MaxEvents);
        var lines = committed.Select(each => each.Text).Concat(uncommittedLines).TakeLast(Shown);
        return [.. lines.SelectMany(ParseLine)];
    }

    /// <summary>
    /// Parses a history line into an array of one element. The array is empty if the line is malformed, which can
    /// happen because a peer supplies the device name.
    /// </summary>
    internal static FenceLine[] ParseLine(string line)
    {
        // FenceHistoryWriter writes the line in this form. Names contain no spaces, and texts contain no quotes.
        //   at=… target=… outcome=… by=… device=… attempt=… ms=… coordinator=… text="…" why="…"
        //   0    1        2         3    4        5         6    7             8        (index in `values`)
        // Splitting at the quotes gives five parts, of which parts[1] is the text and parts[3] is the reason.
        const int partCount = 5, fieldsBeforeFirstQuote = 9;
        var parts = line.Split('"');
        string[] values = [.. parts[0].Split(' ').Select(field => field[(field.IndexOf('=') + 1)..])];
        if (parts.Length != partCount || values.Length != fieldsBeforeFirstQuote) return [];
        if (!int.TryParse(values[5], CultureInfo.InvariantCulture, out var attempt)) return [];
        if (!long.TryParse(values[0], CultureInfo.InvariantCulture, out var at)) return [];
        return
        [
            new FenceLine(
                Target: values[1], Coordinator: values[7], Executor: values[3], Device: values[4], Attempt: attempt,
                Outcome: values[2], Text: parts[1], Why: parts[3], At: at),
        ];
    }
}

/// <summary>
/// A <see cref="FenceEntry"/> with node names instead of numbers, so that it stays valid when nodes are removed.
/// </summary>
/// <param name="Outcome"><c>confirmed</c>, <c>failed</c> or <c>unknown</c>; in a status also <c>pending</c>.</param>
/// <param name="Why">Why the target was to be fenced.</param>
/// <param name="At">When the last device answered, in milliseconds since 1970; zero if none did.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record FenceLine(
    [Max(255)] string Target, [Max(255)] string Coordinator, [Max(255)] string Executor, [Max(500)] string Device,
    int Attempt, [Max(WireBounds.Id)] string Outcome, [Max(WireBounds.Text)] string Text,
    [Max(WireBounds.Text)] string Why, long At)
{
    public const string Pending = "pending";
    internal const string Confirmed = "confirmed";

    /// <summary>Creates a line without a reason and a time.</summary>
    public FenceLine(
        string Target, string Coordinator, string Executor, string Device, int Attempt, string Outcome, string Text)
        : this(Target, Coordinator, Executor, Device, Attempt, Outcome, Text, Why: "", At: 0)
    {
    }

    public void Deconstruct(
        out string Target, out string Coordinator, out string Executor, out string Device, out int Attempt,
        out string Outcome, out string Text) =>
        (Target, Coordinator, Executor, Device, Attempt, Outcome, Text, _, _) = this;
}
