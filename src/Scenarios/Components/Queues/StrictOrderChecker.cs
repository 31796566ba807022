using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the part of invariant S12 (queue-delivery) about strict order. A strict message is one that was put with
/// <c>QueueOrder.Strict</c>. No message that is queued behind a strict message may be delivered before it.
/// </summary>
internal sealed class StrictOrderChecker
{
    // The texts of the strict messages. A message has no number yet when it is put, so its text identifies it.
    private readonly HashSet<string> _strictTexts = [];
    private readonly HashSet<ulong> _retriedNumbers = [];
    private readonly List<(string Queue, QueuedMessage Message)> _deliveries = [];

    public void OnPut(PutWithOrder put)
    {
        if (put.Order == QueueOrder.Strict) _strictTexts.Add(put.Text);
    }

    /// <summary>
    /// Exempts a message that an operator retries. A failed message loses its position in the queue, and the retry
    /// gives it a new one.
    /// </summary>
    public void OnEditRequested(EditQueue edit)
    {
        if (edit.Retries) _retriedNumbers.Add(edit.Number);
    }

    /// <summary>
    /// Checks a delivery against the earlier ones. A slow node may deliver late, so the order of deliveries is taken
    /// from their fencing tokens, which follow the order of the log.
    /// </summary>
    /// <returns>A description of the violation, or null if there is none.</returns>
    public string? CheckDelivery(string queue, QueuedMessage message)
    {
        if (_strictTexts.Count == 0) return null;
        foreach (var (otherQueue, other) in _deliveries)
            if (otherQueue == queue && (Overtakes(message, other) || Overtakes(other, message)))
                return $"gets message {message.Number} out of strict order with message {other.Number}";
        _deliveries.Add((queue, message));
        return null;
    }

    /// <summary>Whether a message that was queued behind a strict message was delivered no later than it.</summary>
    private bool Overtakes(QueuedMessage later, QueuedMessage earlier)
    {
        // Priority 0 is the highest, so a message with a greater or equal value does not pass the earlier one.
        var isQueuedBehind = later.Number > earlier.Number && later.Priority >= earlier.Priority;
        var isDeliveredNoLater = later.Token <= earlier.Token;
        if (!isQueuedBehind || !isDeliveredNoLater) return false;
        return _strictTexts.Contains(earlier.Text) && !_retriedNumbers.Contains(earlier.Number);
    }
}
