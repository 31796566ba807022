using System.Globalization;
using System.Text.Json.Nodes;
using Ocf.Monitoring;

namespace Ocf.Monitor;

/// <summary>
/// Serves <c>/events</c>, the change feed as server-sent events. An event id is <c>SEQUENCE-TIME</c>, because the same
/// sequence number can also occur in another node's feed, or in a feed that was restarted.
/// </summary>
internal sealed class EventsRoute(IClusterObserver observer, TimeProvider time)
{
    /// <summary>
    /// The position used for an id from another feed. A position beyond the end yields a gap, followed by all retained
    /// entries.
    /// </summary>
    private const long ForeignFeedPosition = long.MaxValue;

    private static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(15),
        WriteTimeout = TimeSpan.FromSeconds(60);

    public async Task ServeAsync(HttpContext context)
    {
        var request = context.Request;
        // A browser that reconnects repeats its URL, so the header wins.
        var id = (string?)request.Headers["Last-Event-ID"] ?? (string?)request.Query["after"]
            ?? await IdAtAsync(observer.LastSequence);
        var parts = id.Split('-');
        var isValid = parts.Length <= 2
            && parts.All(part => long.TryParse(part, NumberStyles.None, CultureInfo.InvariantCulture, out _));
        if (!isValid)
        {
            await context.AnswerAsync(
                code: 400, "'after' and Last-Event-ID take the id of an event, or a sequence number");
            return;
        }

        var after = long.Parse(parts[0], CultureInfo.InvariantCulture);
        if (parts.Length == 2)
        {
            // The id is from another feed if this feed has an entry with the same sequence number and another time.
            var localId = await IdAtAsync(after);
            if (localId.Contains('-') && localId != id) after = ForeignFeedPosition;
        }

        context.Response.ContentType = "text/event-stream";
        // Keeps an nginx proxy from buffering the stream.
        context.Response.Headers["X-Accel-Buffering"] = "no";
        if (HttpMethods.IsHead(request.Method)) return;
        // With this id a client that is disconnected before its first event misses nothing.
        await WriteAsync(context, $"retry: 1000\nid: {id}\n\n");
        await FollowAsync(context, after);
    }

    private async Task FollowAsync(HttpContext context, long after)
    {
        await using var feed = observer.FollowAsync(after, context.RequestAborted).GetAsyncEnumerator();
        while (true)
        {
            var next = feed.MoveNextAsync().AsTask();
            while (!await EndsBeforeHeartbeatAsync(next)) await WriteAsync(context, ": heartbeat\n\n");
            if (!await next) return;
            var name = feed.Current.Change.Kind == ChangeKind.Gap ? "gap" : "change";
            await WriteAsync(context, $"event: {name}\nid: {IdOf(feed.Current)}\ndata: {ToJson(feed.Current)}\n\n");
        }
    }

    private async Task<bool> EndsBeforeHeartbeatAsync(Task task)
    {
        await task.WaitAsync(HeartbeatInterval, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return task.IsCompleted;
    }

    /// <summary>
    /// Writes to the client, and aborts the connection on a timeout. Does not throw if the client is gone, because the
    /// caller cannot dispose a feed enumerator that is still waiting.
    /// </summary>
    private async Task WriteAsync(HttpContext context, string text)
    {
        await using var deadline = time.CreateTimer(_ => context.Abort(), null, WriteTimeout, Timeout.InfiniteTimeSpan);
        await context.Response.WriteAsync(text);
    }

    /// <summary>
    /// Returns the event id for a sequence number, or the bare number if the feed does not have that entry.
    /// </summary>
    private async Task<string> IdAtAsync(long sequence)
    {
        if (sequence <= 0 || sequence > observer.LastSequence) return $"{sequence}";
        var entry = await observer.FollowAsync(sequence - 1, CancellationToken.None).FirstAsync();
        return entry.Sequence == sequence ? IdOf(entry) : $"{sequence}";
    }

    private static string IdOf(FeedEntry entry) => $"{entry.Sequence}-{entry.Change.At}";

    /// <summary>Serializes an entry, leaving out <see cref="Change.Value"/>, which may be secret.</summary>
    private static string ToJson(FeedEntry entry) => new JsonObject
    {
        ["sequence"] = entry.Sequence,
        ["time"] = entry.Time.UtcDateTime,
        ["kind"] = entry.Change.Kind.Name(),
        ["node"] = entry.Change.Node,
        ["subject"] = entry.Change.Subject,
        ["state"] = entry.Change.State,
        ["count"] = entry.Change.Count,
        ["text"] = entry.Change.Text,
    }.ToJsonString();
}
