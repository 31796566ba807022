using Google.Protobuf;
using Grpc.Core;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Locks;

namespace Ocf.Grpc;

/// <summary>Checks the fields of <c>ocf_v1.proto</c>, and converts them to and from the client's types.</summary>
internal static class Fields
{
    /// <summary>
    /// The size at which an update is split. gRPC libraries refuse a message above 4 MiB, and the state can have 16
    /// MiB.
    /// </summary>
    private const int UpdateBytes = 1 << 20;

    public static string Required(string text, string field) => text != "" ? text : throw Missing(field);

    public static ulong Required(ulong number, string field) => number != 0 ? number : throw Missing(field);

    public static int Count(uint count, string field) =>
        count is > 0 and <= int.MaxValue ? (int)count : throw Invalid($"'{field}' must count from 1, and is {count}");

    /// <summary>
    /// Converts <c>wait_seconds</c> to a timeout. Returns null, for no limit, if the field is absent.
    /// </summary>
    /// <param name="canTry">
    /// Whether a wait of zero is allowed. It can succeed only if the node can answer without a commit.
    /// </param>
    public static TimeSpan? Wait(bool isGiven, double seconds, bool canTry) =>
        isGiven ? Seconds(seconds, "wait_seconds", least: canTry ? 0 : 0.001, TakeLock.MaxPatience) : null;

    public static TimeSpan Seconds(double seconds, string field, double least, TimeSpan most) =>
        seconds >= least && seconds <= most.TotalSeconds
            ? TimeSpan.FromSeconds(seconds)
            : throw Invalid(
                $"'{field}' is from {least} to {most.TotalSeconds}, not {seconds}; leave it out for no limit");

    /// <summary>
    /// Converts a gRPC priority to the node's, which counts in the opposite direction. With the node's numbering, an
    /// absent priority would be the highest.
    /// </summary>
    public static int RankOf(V1.Priority priority) => priority is >= V1.Priority.Normal and <= V1.Priority.Urgent
        ? PutInQueue.LowestPriority - (int)priority
        : throw Invalid($"'priority' is from 0 to 3, not {(int)priority}");

    public static QueueOrder OrderOf(V1.QueueOrder order) => order switch
    {
        V1.QueueOrder.Default => QueueOrder.Default,
        V1.QueueOrder.Strict => QueueOrder.Strict,
        V1.QueueOrder.Loose => QueueOrder.Loose,
        _ => throw Invalid($"'order' is from 0 to 2, not {(int)order}"),
    };

    public static StateWrite WriteOf(V1.Write write)
    {
        var key = Required(write.Key, "key");
        return write switch
        {
            { HasText: true } => new(key, write.Text),
            { HasData: true } => new(key, null, new Payload(write.Data.Memory)),
            { HasInteger: true } => new(key, null, Integer: write.Integer),
            { Delete: true } => new(key, null),
            _ => throw Invalid("a write needs 'text', 'data', 'integer' or 'delete: true'"),
        };
    }

    public static V1.Entry EntryOf(Entry entry)
    {
        var sent = new V1.Entry
        {
            Key = entry.Key, Revision = entry.Revision, Created = entry.Created, Holder = entry.Holder,
        };
        if (entry.Integer is { } integer) sent.Integer = integer;
        else if (entry.Bytes is { } bytes) sent.Data = ByteString.CopyFrom(bytes);
        else sent.Text = entry.Value;
        return sent;
    }

    /// <summary>
    /// Converts an update to one or more gRPC messages of about <see cref="UpdateBytes"/> each. All but the last have
    /// <c>has_more</c> set.
    /// </summary>
    public static IEnumerable<V1.Update> PartsOf(StateUpdate update)
    {
        var part = new V1.Update { Revision = update.Revision, IsSnapshot = update.IsWhole };
        var bytes = 0;
        // Each change is wrapped in an update of its own, so that it can be measured and merged into a part.
        var deletions = update.Removed.Select(key => new V1.Update { Deleted = { key } });
        var writes = update.Entries.Select(entry => new V1.Update { Entries = { EntryOf(entry) } });
        foreach (var change in deletions.Concat(writes))
        {
            if (bytes >= UpdateBytes)
            {
                part.HasMore = true;
                yield return part;
                part = new V1.Update { Revision = update.Revision };
                bytes = 0;
            }

            part.MergeFrom(change);
            bytes += change.CalculateSize();
        }

        yield return part;
    }

    public static V1.Event EventOf(TopicEvent published)
    {
        var sent = new V1.Event
        {
            Number = published.Number, Subject = published.Subject, Priority = PriorityOf(published.Priority),
            Publisher = published.Publisher, Missed = published.Missed,
        };
        if (published.IsBinary) sent.Data = ByteString.CopyFrom(published.Data.Span);
        else sent.Text = published.Text;
        return sent;
    }

    public static V1.QueueMessage MessageOf(QueueItem item) => new()
    {
        Number = item.Number, Text = item.Text, Priority = PriorityOf(item.Priority), Attempts = item.Attempts,
        HasFailed = item.State == QueueItemState.Failed, Holder = item.Node,
    };

    private static V1.Priority PriorityOf(int rank) => (V1.Priority)(PutInQueue.LowestPriority - rank);

    private static RpcException Missing(string field) => Invalid($"'{field}' is required");

    private static RpcException Invalid(string why) => Statuses.Of(StatusCode.InvalidArgument, why);
}
