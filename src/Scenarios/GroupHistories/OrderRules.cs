namespace Ocf.Scenarios;

/// <summary>The rules for the order in which messages are delivered: FIFO, causal and total order.</summary>
internal static class OrderRules
{
    public static GroupRule Fifo { get; } = new("fifo", "the messages of a process arrive in its own order")
    {
        OnDelivered = (process, message) =>
            message.Level >= GroupLevel.Fifo && message.Number < process.LastFifoDelivered[message.Sender]
                ? $"{process} is told {message} after a later message of {message.Sender}"
                : null,
        OnViewFinished = view =>
            FindGap(view, GroupLevel.Fifo, static (needed, message) => needed.Raise(message.Sender, message.Number)),
    };

    public static GroupRule Causal { get; } = new("causal", "a message arrives after all that its sender knew")
    {
        OnDelivered = (process, message) =>
            message.Level >= GroupLevel.Causal && message.Number <= process.CausalDependencies[message.Sender]
                ? $"{process} is told {message} after a message that depends on it"
                : null,
        OnViewFinished = view =>
            FindGap(view, GroupLevel.Causal, static (needed, message) => needed.Raise(message.CausalPast)),
    };

    public static GroupRule TotalOrder { get; } = new(
        "total-order", "agreed messages arrive in one order, and nobody misses one that has another behind it")
    {
        OnDelivered = (process, message) =>
        {
            if (message.Level < GroupLevel.Agreed || process.View is not { } view) return null;
            if (process.AgreedMessageCount == view.AgreedOrder.Count
                || view.AgreedOrder[process.AgreedMessageCount] == message) return null;
            var other = view.AgreedOrder[process.AgreedMessageCount];
            return $"{process} is told {message} in the place of {other}, which {other.FirstReceiver} was told";
        },
    };

    /// <summary>
    /// Looks for a process that missed a message of the view but received one that is ordered after it. Returns a
    /// description of the gap, or null.
    /// </summary>
    /// <param name="addPast">
    /// Raises a vector clock so that it covers the messages that precede the given message.
    /// </param>
    private static string? FindGap(TrackedView view, GroupLevel level, Action<VectorClock, TrackedMessage> addPast)
    {
        var ordered = view.Messages.FindAll(message => message.Level >= level);
        foreach (var process in view.Receivers)
        {
            if (ordered.TrueForAll(message => message.WasDeliveredTo(process))) continue;
            var needed = new VectorClock();
            foreach (var message in ordered)
                if (message.WasDeliveredTo(process))
                    addPast(needed, message);
            var missing = ordered.Find(each => !each.WasDeliveredTo(process) && each.Number <= needed[each.Sender]);
            if (missing is not null) return $"{process} was told in {view} what comes after {missing}, and not that";
        }

        return null;
    }
}
