namespace Ocf.Monitor;

/// <summary>The end of the feed, newest first.</summary>
internal sealed class EventSection(IReadOnlyList<FeedEntry> events, DateTimeOffset now)
{
    private const int Shown = 6;

    public Html Render()
    {
        Html more = $"<details><summary>{events.Count - Shown} earlier</summary>{List(events.Skip(Shown))}</details>";
        return Html.If(events.Count > 0, $"""
            <section id="events"><h2>Events</h2>
            {List(events.Take(Shown))}{Html.If(events.Count > Shown, more)}</section>
            """);
    }

    private Html List(IEnumerable<FeedEntry> some) => $"""<ul class="log">{Html.Each(some, Item)}</ul>""";

    private Html Item(FeedEntry entry) =>
        $"""<li data-key="{entry.Sequence}">{Wording.Time(entry.Time, now)}<span>{entry.Change.Text}</span></li>""";
}
