using Ocf.Monitoring;

namespace Ocf.Monitor;

/// <summary>A change with its place in the feed of this monitor.</summary>
/// <param name="Sequence">Consecutive from 1. With a state directory it goes on after a restart.</param>
internal sealed record FeedEntry(long Sequence, Change Change)
{
    public DateTimeOffset Time => DateTimeOffset.FromUnixTimeMilliseconds(Change.At);
}
