namespace Ocf.Scenarios;

/// <summary>The rules for the order in which messages are delivered: FIFO, causal and total order.</summary>
/// <remarks>
/// Each handler returns a description of the violation, or null. <c>OnDelivered</c> runs before a delivery is recorded,
/// and finds messages that arrive out of order. <c>OnViewFinished</c> finds messages that were skipped. A message's
/// <c>Number</c> is its sequence number at its sender, and its <c>Level</c> is the order that it demands: FIFO, causal
/// or agreed (total). Each level includes the weaker ones. A vector clock holds one sequence number for each sender,
/// and <c>Raise</c> keeps the higher of the old and the new number. In the texts, "is told" means "receives".
/// </remarks>
internal static class OrderRules
{
    public static GroupRule Fifo { get; } = new("fifo", "the messages of a process arrive in its own order")
    {
        OnDelivered = (process, message) =>
            message.Level >= GroupLevel.Fifo && message.Number < process.LastFifoDelivered[message.Sender]
                ? $"{process} is told {message} after a later message of {message.Sender}"
                : null,
        OnViewFinished = view =>
            FindGap(
                view, GroupLevel.Fifo, static (required, message) => required.Raise(message.Sender, message.Number)),
    };

    public static GroupRule Causal { get; } = new("causal", "a message arrives after all that its sender knew")
    {
        // CausalDependencies holds, for each sender, the last message on which the process's earlier deliveries depend.
        // A message up to that number comes too late: it should have been delivered before its dependents.
        OnDelivered = (process, message) =>
            message.Level >= GroupLevel.Causal && message.Number <= process.CausalDependencies[message.Sender]
                ? $"{process} is told {message} after a message that depends on it"
                : null,
        OnViewFinished = view =>
            FindGap(view, GroupLevel.Causal, static (required, message) => required.Raise(message.CausalPast)),
    };

    // All processes receive agreed messages in the same order, and none skips a message and receives a later one.
    public static GroupRule TotalOrder { get; } = new(
        "total-order", "agreed messages arrive in one order, and nobody misses one that has another behind it")
    {
        OnDelivered = (process, message) =>
        {
            if (message.Level < GroupLevel.Agreed || process.View is not { } view) return null;

            // AgreedOrder is the order seen by the process that is furthest ahead. If this process has caught up with
            // it, then this delivery extends the order, and cannot contradict it.
            var position = process.AgreedMessageCount;
            if (position == view.AgreedOrder.Count) return null;
            var expected = view.AgreedOrder[position];
            if (expected == message) return null;
            return $"{process} is told {message} in the place of {expected}, which {expected.FirstReceiver} was told";
        },
    };

    /// <summary>
    /// Looks for a process that missed a message of the view but received one that is ordered after it. Returns a
    /// description of the gap, or null.
    /// </summary>
    /// <param name="addPredecessors">
    /// Raises a vector clock so that it covers the messages that precede the given message.
    /// </param>
    private static string? FindGap(
        TrackedView view, GroupLevel level, Action<VectorClock, TrackedMessage> addPredecessors)
    {
        var orderedMessages = view.Messages.FindAll(message => message.Level >= level);
        foreach (var process in view.Receivers)
        {
            if (orderedMessages.TrueForAll(message => message.WasDeliveredTo(process))) continue;

            // For each sender, the number up to which the process must have received all messages.
            var required = new VectorClock();
            foreach (var message in orderedMessages)
                if (message.WasDeliveredTo(process))
                    addPredecessors(required, message);
            var missing =
                orderedMessages.Find(each => !each.WasDeliveredTo(process) && each.Number <= required[each.Sender]);
            if (missing is not null) return $"{process} was told in {view} what comes after {missing}, and not that";
        }

        return null;
    }
}
