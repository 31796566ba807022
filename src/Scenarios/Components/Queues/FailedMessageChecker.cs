using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the part of invariant S12 (queue-delivery) about messages that leave a queue unfinished: each gets exactly
/// its allowed number of attempts, and none is delivered after its removal.
/// </summary>
/// <remarks>
/// An attempt is one delivery to a worker. A message that has used up its attempts is marked as failed. An operator can
/// then edit the queue in two ways: a retry grants the message all its attempts again, and a removal deletes it.
/// Messages are identified by their text when they are put, and by their number once a client has seen that number.
/// </remarks>
internal sealed class FailedMessageChecker
{
    private readonly Dictionary<string, ulong> _attemptLimitByText = [];
    private readonly Dictionary<ulong, ulong> _retryCountByNumber = [];
    private readonly Dictionary<ulong, ulong> _removalRevisionByNumber = [];
    private readonly HashSet<string> _unlimitedTexts = [];

    // The messages that may have used up their attempts, and those that an operator has asked to remove.
    private readonly HashSet<ulong> _possiblyFailedNumbers = [];
    private readonly HashSet<ulong> _removalRequestedNumbers = [];

    /// <summary>Whether the message must still be delivered.</summary>
    public bool MustBeDelivered(ulong number) =>
        !_possiblyFailedNumbers.Contains(number) && !_removalRequestedNumbers.Contains(number);

    public void OnPut(PutWithLimit put) => _attemptLimitByText[put.Text] = (ulong)put.Attempts;

    public void OnPut(PutWithOrder put)
    {
        if (put.Attempts is { } limit) _attemptLimitByText[put.Text] = (ulong)limit;
        else _unlimitedTexts.Add(put.Text);
    }

    /// <summary>Records that an operator has asked for a retry (<c>edit.Retries</c> is true) or a removal.</summary>
    public void OnEditRequested(EditQueue edit)
    {
        if (edit.Retries) _retryCountByNumber[edit.Number] = _retryCountByNumber.GetValueOrDefault(edit.Number) + 1;
        else _removalRequestedNumbers.Add(edit.Number);
    }

    /// <summary>Records a committed retry or removal of a message. Returns the violation, or null.</summary>
    public string? OnEditCommitted(EditQueue edit, ulong revision)
    {
        if (edit.Retries)
        {
            _possiblyFailedNumbers.Remove(edit.Number);
            return null;
        }

        var isFirstRemoval = _removalRevisionByNumber.TryAdd(edit.Number, revision);
        return isFirstRemoval ? null : $"removes message {edit.Number} again";
    }

    /// <summary>Checks a delivery to a worker. Returns the violation, or null.</summary>
    public string? Check(QueuedMessage message)
    {
        var (number, text, _, attempt, token) = message;
        // A delivery's token is the revision that assigned it, so a higher token means "after the removal".
        if (token > _removalRevisionByNumber.GetValueOrDefault(number, ulong.MaxValue))
            return $"gets the removed message {number}";
        if (_unlimitedTexts.Contains(text)) return null;
        // A message that was put with a plain PutInQueue has no recorded limit. Its default limit applies only at
        // protocol level 4, so the message may fail after AttemptsBeforeBackoff attempts, but need not.
        var hasLimit = _attemptLimitByText.TryGetValue(text, out var limit);
        // Each retry by an operator grants the limit anew, so every multiple of the limit may be the last attempt.
        var mayBeLastAttempt = hasLimit ? attempt % limit == 0 : attempt >= QueuedEntry.AttemptsBeforeBackoff;
        if (mayBeLastAttempt) _possiblyFailedNumbers.Add(number);
        if (!hasLimit) return null;

        var allowedAttempts = limit * (1 + _retryCountByNumber.GetValueOrDefault(number));
        return attempt > allowedAttempts
            ? $"gets attempt {attempt} at message {number}, whose limit is {limit}"
            : null;
    }

    /// <summary>Checks the failure marks in a listing of the queue. Returns the violation, or null.</summary>
    public string? Check(QueueListed listed)
    {
        foreach (var (number, text, _, attempts, hasFailed, _) in listed.Messages)
        {
            if (_unlimitedTexts.Contains(text))
            {
                // A message without a limit is marked as failed once it has had AttemptsBeforeBackoff attempts, unless
                // an operator has retried it. Despite the mark, the queue keeps delivering it.
                var isWronglyMarked = hasFailed
                    ? attempts < QueuedEntry.AttemptsBeforeBackoff
                    : attempts > QueuedEntry.AttemptsBeforeBackoff && !_retryCountByNumber.ContainsKey(number);
                if (isWronglyMarked)
                    return $"lists message {number} as {(hasFailed ? "" : "not ")}failed after {attempts} attempts";
                continue;
            }

            if (!_attemptLimitByText.TryGetValue(text, out var limit)) return $"lists '{text}', which was not put";
            if (!hasFailed) continue;
            // A failed message has used up its limit once, and once more for each retry.
            if (attempts == 0 || attempts % limit != 0)
                return $"lists message {number} as failed after {attempts} attempts, and its limit is {limit}";
            _possiblyFailedNumbers.Add(number);
        }

        return null;
    }
}
