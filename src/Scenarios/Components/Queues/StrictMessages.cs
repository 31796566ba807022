using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the part of S12 about strict order: no message queued behind a strict message is delivered before it.
/// </summary>
internal sealed class StrictMessages
{
    private readonly HashSet<string> _strict = [];
    private readonly HashSet<ulong> _retried = [];
    private readonly List<(string Queue, QueuedMessage Message)> _given = [];

    public void OnPut(PutWithOrder put)
    {
        if (put.Order == QueueOrder.Strict) _strict.Add(put.Text);
    }

    /// <summary>
    /// Exempts a retried message from the check, because it lost its position when it was set aside, and the retry
    /// gives it a new one.
    /// </summary>
    public void OnAsked(EditQueue edit)
    {
        if (edit.Retries) _retried.Add(edit.Number);
    }

    /// <summary>
    /// Checks a delivery against the earlier ones. It compares tokens, which give the order in the log, because a slow
    /// node may deliver late.
    /// </summary>
    public string? Judge(string queue, QueuedMessage message)
    {
        if (_strict.Count == 0) return null;
        foreach (var (from, other) in _given)
            if (from == queue && (Passes(message, other) || Passes(other, message)))
                return $"gets message {message.Number} out of strict order with message {other.Number}";
        _given.Add((queue, message));
        return null;
    }

    /// <summary>Whether a message that was queued behind a strict message was delivered no later than it.</summary>
    private bool Passes(QueuedMessage later, QueuedMessage first) =>
        later.Number > first.Number && later.Priority >= first.Priority && later.Token <= first.Token
        && _strict.Contains(first.Text) && !_retried.Contains(first.Number);
}
