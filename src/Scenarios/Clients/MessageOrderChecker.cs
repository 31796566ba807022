using Ocf.Groups;
using MessageId = (Ocf.Groups.ProgramCall From, ulong Number);

namespace Ocf.Scenarios;

/// <summary>
/// Checks the group messages that clients receive, across all partitions: each message is received in only one view,
/// and all receivers see the same messages before and after it. <see cref="GroupOrderChecker"/> checks what the nodes
/// deliver instead, and only in the simulator.
/// </summary>
/// <param name="reportViolation">Receives a description of each violation.</param>
internal sealed class MessageOrderChecker(Action<string> reportViolation)
{
    // The view in which each message was first received.
    private readonly Dictionary<MessageId, ulong> _viewByMessage = [];

    // Each message's predecessor and successor. A default predecessor means the beginning of the view.
    private readonly Dictionary<MessageId, MessageId> _predecessors = [];
    private readonly Dictionary<MessageId, MessageId> _successors = [];

    /// <summary>Checks one delivery to a client, and updates that client's <paramref name="last"/> message.</summary>
    /// <param name="delivered">A whole message. A long one has been reassembled from its fragments.</param>
    /// <param name="last">The last short (unfragmented) message that the client has received, if there is one.</param>
    public void CheckDelivery(MessageTold delivered, ref MessageTold? last)
    {
        MessageId message = (delivered.From, delivered.Number);
        if (!RecordOrCompare(_viewByMessage, message, delivered.View))
            reportViolation("clients hear one message in two views");
        // Skip long messages, because a client that joins in the middle of one does not receive it.
        var isLongMessage = delivered.IsRest;
        if (isLongMessage) return;
        if (last is { } previous)
        {
            var isFirstInView = previous.View != delivered.View;
            MessageId predecessor = isFirstInView ? default : (previous.From, previous.Number);
            var hasSamePredecessor = RecordOrCompare(_predecessors, message, predecessor);
            var isSameOrder =
                hasSamePredecessor && (isFirstInView || RecordOrCompare(_successors, predecessor, message));
            if (!isSameOrder) reportViolation("clients hear the messages of a view in two orders, or with a gap");
        }

        last = delivered;
    }

    /// <summary>Records the first value for a message, and returns whether a later value equals it.</summary>
    private static bool RecordOrCompare<T>(Dictionary<MessageId, T> known, MessageId message, T value) =>
        known.TryAdd(message, value) || EqualityComparer<T>.Default.Equals(known[message], value);
}
