using Ocf.Monitoring;

namespace Ocf.Monitor;

/// <summary>An event on the page, with the similar ones that are folded under it.</summary>
/// <param name="Key">Stays the same while more events are folded in, so that the row stays open in a browser.</param>
/// <param name="IsRepeat">
/// Whether this is the second row of a burst, which shows its last event. An older row shows its first event.
/// </param>
/// <param name="Folded">The most recent of the folded events, newest first.</param>
internal sealed record EventRow(FeedEntry Entry, long Key, bool IsRepeat, FeedEntry[] Folded, long FoldedCount);

/// <summary>
/// An immutable list of the page's events, newest first. One lost node can lead to hundreds of actions, which would
/// push their cause out of a plain list. So a burst of similar events is shown as two rows, its first event and its
/// last. Either may show the cause, because a failing resource fails before its dependents and is stopped after them.
/// </summary>
internal sealed class EventLog(EventRow[] rows)
{
    private const int MaxRows = 50, MaxFolded = 20;

    /// <summary>
    /// Limits the rows about resources. The actions of slow agents are too far apart to be folded, and must not crowd
    /// out other events.
    /// </summary>
    private const int MaxResourceRows = 25;

    private static readonly TimeSpan MaxGapWithinBurst = TimeSpan.FromMinutes(1);

    public IReadOnlyList<EventRow> Rows => rows;

    /// <summary>Returns a new log with <paramref name="entry"/> in its first row.</summary>
    public EventLog WithEntry(FeedEntry entry)
    {
        var newRows = rows.ToList();
        // Find the newest row of the entry's burst. The search ends at the last loss of a node, because earlier events
        // must not be folded with the consequences of that loss. Only another loss may be folded with it.
        var searchedRows = rows.TakeWhile(each => IsNodeLoss(entry) || !IsNodeLoss(each.Entry));
        var burstRow = searchedRows.FirstOrDefault(each => IsSameBurst(each.Entry, entry));
        var row = new EventRow(entry, entry.Sequence, IsRepeat: burstRow is not null, Folded: [], FoldedCount: 0);
        if (burstRow is { IsRepeat: true })
        {
            // The burst has both its rows already. The new event becomes its last, and the previous last is folded.
            newRows.Remove(burstRow);
            FeedEntry[] folded = [burstRow.Entry, .. burstRow.Folded.Take(MaxFolded - 1)];
            row = burstRow with { Entry = entry, Folded = folded, FoldedCount = burstRow.FoldedCount + 1 };
        }

        newRows.Insert(0, row);
        if (newRows.Count(IsAboutResource) > MaxResourceRows) newRows.RemoveAt(newRows.FindLastIndex(IsAboutResource));
        return new([.. newRows.Take(MaxRows)]);
    }

    private static bool IsSameBurst(FeedEntry earlier, FeedEntry later) =>
        (earlier.Change.Kind, earlier.Change.State) == (later.Change.Kind, later.Change.State)
        && (later.Time - earlier.Time).Duration() <= MaxGapWithinBurst;

    private static bool IsNodeLoss(FeedEntry entry) => entry.Change.Kind == ChangeKind.NodeLeft;

    private static bool IsAboutResource(EventRow row) =>
        row.Entry.Change.Kind is ChangeKind.ActionOrdered or ChangeKind.OperationEnded;
}
