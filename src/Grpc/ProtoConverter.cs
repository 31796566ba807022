using Google.Protobuf;
using Grpc.Core;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Locks;

namespace Ocf.Grpc;

/// <summary>Checks the fields of <c>ocf_v1.proto</c>, and converts them to and from the client's types.</summary>
internal static class ProtoConverter
{
    /// <summary>
    /// The size at which an update is split. gRPC libraries refuse a message above 4 MiB, and the state can have 16
    /// MiB.
    /// </summary>
    private const int UpdateSplitBytes = 1 << 20;

    /// <summary>Returns a required field's value. Protocol Buffers reads an absent field as empty or zero.</summary>
    public static string Required(string text, string field) => text != "" ? text : throw MissingFieldError(field);

    public static ulong Required(ulong number, string field) => number != 0 ? number : throw MissingFieldError(field);

    public static int ParseCount(uint count, string field) =>
        count is > 0 and <= int.MaxValue
            ? (int)count
            : throw InvalidArgumentError($"'{field}' must count from 1, and is {count}");

    /// <summary>
    /// Converts <c>wait_seconds</c> to a timeout. Returns null, for no limit, if the field is absent.
    /// </summary>
    /// <param name="allowZero">
    /// Whether a wait of zero is allowed. It can succeed only if the node can answer without a commit.
    /// </param>
    public static TimeSpan? ParseWait(bool isPresent, double seconds, bool allowZero) =>
        isPresent
            ? ParseSeconds(seconds, "wait_seconds", minSeconds: allowZero ? 0 : 0.001, TakeLock.MaxPatience)
            : null;

    public static TimeSpan ParseSeconds(double seconds, string field, double minSeconds, TimeSpan max) =>
        seconds >= minSeconds && seconds <= max.TotalSeconds
            ? TimeSpan.FromSeconds(seconds)
            : throw InvalidArgumentError(
                $"'{field}' is from {minSeconds} to {max.TotalSeconds}, not {seconds}; leave it out for no limit");

    /// <summary>
    /// Converts a gRPC priority to the node's, which counts in the opposite direction. With the node's numbering, an
    /// absent priority would be the highest.
    /// </summary>
    public static int ToNodePriority(V1.Priority priority) =>
        priority is >= V1.Priority.Normal and <= V1.Priority.Urgent
            ? PutInQueue.LowestPriority - (int)priority
            : throw InvalidArgumentError($"'priority' is from 0 to 3, not {(int)priority}");

    public static QueueOrder ToQueueOrder(V1.QueueOrder order) => order switch
    {
        V1.QueueOrder.Default => QueueOrder.Default,
        V1.QueueOrder.Strict => QueueOrder.Strict,
        V1.QueueOrder.Loose => QueueOrder.Loose,
        _ => throw InvalidArgumentError($"'order' is from 0 to 2, not {(int)order}"),
    };

    public static StateWrite ToStateWrite(V1.Write write)
    {
        var key = Required(write.Key, "key");
        return write switch
        {
            { HasText: true } => new(key, write.Text),
            { HasData: true } => new(key, null, new Payload(write.Data.Memory)),
            { HasInteger: true } => new(key, null, Integer: write.Integer),
            // A write without any value deletes the key.
            { Delete: true } => new(key, null),
            _ => throw InvalidArgumentError("a write needs 'text', 'data', 'integer' or 'delete: true'"),
        };
    }

    public static V1.Entry ToProtoEntry(Entry entry)
    {
        var result = new V1.Entry
        {
            Key = entry.Key, Revision = entry.Revision, Created = entry.Created, Holder = entry.Holder,
        };
        if (entry.Integer is { } integer) result.Integer = integer;
        else if (entry.Bytes is { } bytes) result.Data = ByteString.CopyFrom(bytes);
        else result.Text = entry.Value;
        return result;
    }

    /// <summary>
    /// Converts an update to one or more gRPC messages of about <see cref="UpdateSplitBytes"/> each. All but the last
    /// have <c>has_more</c> set.
    /// </summary>
    public static IEnumerable<V1.Update> ToProtoUpdates(StateUpdate update)
    {
        var part = new V1.Update { Revision = update.Revision, IsSnapshot = update.IsWhole };
        var bytes = 0;
        // Each change is wrapped in an update of its own, so that it can be measured and merged into a part.
        var deletions = update.Removed.Select(key => new V1.Update { Deleted = { key } });
        var writes = update.Entries.Select(entry => new V1.Update { Entries = { ToProtoEntry(entry) } });
        foreach (var change in deletions.Concat(writes))
        {
            if (bytes >= UpdateSplitBytes)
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

    public static V1.Event ToProtoEvent(TopicEvent published)
    {
        var result = new V1.Event
        {
            Number = published.Number, Subject = published.Subject, Priority = ToProtoPriority(published.Priority),
            Publisher = published.Publisher, Missed = published.Missed,
        };
        if (published.IsBinary) result.Data = ByteString.CopyFrom(published.Data.Span);
        else result.Text = published.Text;
        return result;
    }

    public static V1.QueueMessage ToProtoMessage(QueueItem item) => new()
    {
        Number = item.Number, Text = item.Text, Priority = ToProtoPriority(item.Priority), Attempts = item.Attempts,
        HasFailed = item.State == QueueItemState.Failed, Holder = item.Node,
    };

    private static V1.Priority ToProtoPriority(int nodePriority) =>
        (V1.Priority)(PutInQueue.LowestPriority - nodePriority);

    private static RpcException MissingFieldError(string field) => InvalidArgumentError($"'{field}' is required");

    private static RpcException InvalidArgumentError(string message) =>
        Statuses.ToRpcException(StatusCode.InvalidArgument, message);
}
