using Ocf.Monitoring;

namespace Ocf.Monitor;

/// <summary>Renders the page's list of recent events, newest first.</summary>
internal sealed class EventSection(IReadOnlyList<EventRow> rows, DateTimeOffset now)
{
    private const int MinShown = 10;

    /// <summary>
    /// For this long after the loss of a node, the list stays expanded down to that event, however many events follow
    /// it.
    /// </summary>
    private static readonly TimeSpan RecentLossWindow = TimeSpan.FromHours(1);

    public Html Render()
    {
        // Find the latest recent loss of a node. If there is none, loss.Index is 0, and so MinShown applies.
        var loss = rows.Index().FirstOrDefault(each => IsRecentLoss(each.Item));
        var shownCount = Math.Max(MinShown, loss.Index + 1);
        Html earlierEvents =
            $"<details><summary>{rows.Count - shownCount} "
            + $"earlier</summary>{RenderList(rows.Skip(shownCount))}</details>";
        return Html.If(rows.Count > 0, $"""
            <section id="events"><h2>Events</h2>
            {RenderList(rows.Take(shownCount))}{Html.If(rows.Count > shownCount, earlierEvents)}</section>
            """);
    }

    private bool IsRecentLoss(EventRow row) =>
        row.Entry.Change.Kind == ChangeKind.NodeLeft && now - row.Entry.Time < RecentLossWindow;

    private Html RenderList(IEnumerable<EventRow> listedRows) =>
        $"""<ul class="log">{Html.Each(listedRows, row => RenderItem(row.Key, row.Entry, RenderFolded(row)))}</ul>""";

    /// <summary>Renders the similar earlier events that were folded into this row, as a collapsed list.</summary>
    private Html RenderFolded(EventRow row) => Html.If(row.FoldedCount > 0, $"""
        <details class="quiet"><summary>and {Wording.Count(row.FoldedCount, "similar event")} before it</summary>
        <ul>{Html.Each(row.Folded, each => RenderItem(each.Sequence, each, Html.Empty))}</ul>
        {Html.If(row.FoldedCount > row.Folded.Length, $"<p>These are the last {row.Folded.Length}.</p>")}</details>
        """);

    private Html RenderItem(long key, FeedEntry entry, Html folded) =>
        $"""<li data-key="{key}">{Wording.Time(entry.Time, now)}<div>{entry.Change.Text}{folded}</div></li>""";
}
