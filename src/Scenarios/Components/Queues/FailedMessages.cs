using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the part of S12 about messages that leave a queue unfinished: each gets exactly its allowed number of
/// attempts, and none is delivered after its removal. Messages are identified by their text, and by their number once a
/// client has seen it.
/// </summary>
internal sealed class FailedMessages
{
    private readonly Dictionary<string, ulong> _limits = [];
    private readonly Dictionary<ulong, ulong> _retries = [];
    private readonly Dictionary<ulong, ulong> _removedAt = [];
    private readonly HashSet<string> _unlimited = [];
    private readonly HashSet<ulong> _failed = [];
    private readonly HashSet<ulong> _mayBeRemoved = [];

    /// <summary>Whether the message must still be delivered.</summary>
    public bool IsOwed(ulong number) => !_failed.Contains(number) && !_mayBeRemoved.Contains(number);

    public void OnPut(PutWithLimit put) => _limits[put.Text] = (ulong)put.Attempts;

    public void OnPut(PutWithOrder put)
    {
        if (put.Attempts is { } limit) _limits[put.Text] = (ulong)limit;
        else _unlimited.Add(put.Text);
    }

    public void OnAsked(EditQueue edit)
    {
        if (edit.Retries) _retries[edit.Number] = _retries.GetValueOrDefault(edit.Number) + 1;
        else _mayBeRemoved.Add(edit.Number);
    }

    /// <summary>Records a committed retry or removal of a message. Returns the violation, or null.</summary>
    public string? OnDone(EditQueue edit, ulong revision)
    {
        if (edit.Retries)
        {
            _failed.Remove(edit.Number);
            return null;
        }

        var isFirstRemoval = _removedAt.TryAdd(edit.Number, revision);
        return isFirstRemoval ? null : $"removes message {edit.Number} again";
    }

    /// <summary>Checks a delivery to a worker. Returns the violation, or null.</summary>
    public string? Judge(QueuedMessage message)
    {
        var (number, text, _, attempt, token) = message;
        if (token > _removedAt.GetValueOrDefault(number, ulong.MaxValue)) return $"gets the removed message {number}";
        if (_unlimited.Contains(text)) return null;
        // The limit of a plain put is not checked, because it holds only at protocol level 4.
        var hasLimit = _limits.TryGetValue(text, out var limit);
        // Each retry by an operator grants the limit anew, so every multiple of the limit may be the last attempt.
        var mayBeLastAttempt = hasLimit ? attempt % limit == 0 : attempt >= QueuedEntry.FirstAttempts;
        if (mayBeLastAttempt) _failed.Add(number);
        return hasLimit && attempt > limit * (1 + _retries.GetValueOrDefault(number))
            ? $"gets attempt {attempt} at message {number}, whose limit is {limit}"
            : null;
    }

    /// <summary>Checks the failure marks in a listing of the queue. Returns the violation, or null.</summary>
    public string? Judge(QueueListed listed)
    {
        foreach (var (number, text, _, attempts, hasFailed, _) in listed.Messages)
        {
            if (_unlimited.Contains(text))
            {
                // A message without a limit is still due for delivery even if marked as failed, because it is still
                // retried.
                var isWronglyMarked = hasFailed
                    ? attempts < QueuedEntry.FirstAttempts
                    : attempts > QueuedEntry.FirstAttempts && !_retries.ContainsKey(number);
                if (isWronglyMarked)
                    return $"lists message {number} as {(hasFailed ? "" : "not ")}failed after {attempts} attempts";
                continue;
            }

            if (!_limits.TryGetValue(text, out var limit)) return $"lists '{text}', which was not put";
            if (!hasFailed) continue;
            if (attempts == 0 || attempts % limit != 0)
                return $"lists message {number} as failed after {attempts} attempts, and its limit is {limit}";
            _failed.Add(number);
        }

        return null;
    }
}
