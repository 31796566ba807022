using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Buffers the attribute changes of this node's clients until they are committed. Only the latest value of each
/// attribute is kept, so memory does not grow while the cluster has no quorum.
/// </summary>
internal sealed class PendingAttributeChanges
{
    private const int MaxChanges = 1000;

    private readonly SortedDictionary<string, AttributeChange> _changes = new(StringComparer.Ordinal);

    public int Count => _changes.Count;

    public IEnumerable<AttributeChange> All => _changes.Values;

    public bool IsFull => _changes.Count >= MaxChanges;

    public AttributeChange? Find(string key) => _changes.GetValueOrDefault(key);

    /// <summary>Stores the requested value in the attribute's pending change, which is created if necessary.</summary>
    public AttributeChange Record(SetAttribute request)
    {
        Invariant.That(request.Name.IsValid);
        if (!_changes.TryGetValue(request.Name.Key, out var change))
        {
            change = new AttributeChange(request.Name);
            _changes.Add(request.Name.Key, change);
        }
        change.Value = request.Value;
        change.WasSetWithDelay = request.Delay > TimeSpan.Zero;
        change.HasNewerValue = change.IsInFlight;
        Invariant.That(Count <= MaxChanges);
        return change;
    }

    /// <summary>Completes a change that was committed or refused.</summary>
    /// <returns>True if a newer value was set meanwhile, and has yet to be submitted.</returns>
    public bool Complete(AttributeChange change, StateOutcome outcome, Effects effects)
    {
        Invariant.That(change.IsInFlight && Find(change.Name.Key) == change);
        change.IsInFlight = false;
        if (change.HasNewerValue)
        {
            change.HasNewerValue = false;
            return true;
        }

        AnswerWaitingCalls(change, outcome, effects);
        _changes.Remove(change.Name.Key);
        return false;
    }

    /// <summary>Ends the delay of the key's change and returns the change; null if it was not delayed.</summary>
    public AttributeChange? ReleaseDelayed(string key)
    {
        if (Find(key) is not { IsDelayed: true } change) return null;
        Invariant.That(!change.IsInFlight);
        change.IsDelayed = false;
        return change;
    }

    /// <summary>
    /// Ends the delay of every change with this scope and name, whichever node owns the attribute. Returns the changes.
    /// </summary>
    public IReadOnlyList<AttributeChange> ReleaseDelayed(AttributeName name)
    {
        if (_changes.Count == 0) return [];
        var delayed = _changes.Values
            .Where(change => change.IsDelayed && change.Name == (name with { Owner = change.Name.Owner }))
            .ToArray();
        Invariant.That(!delayed.Any(change => change.IsInFlight));
        foreach (var change in delayed) change.IsDelayed = false;
        return delayed;
    }

    /// <summary>Marks every change as <see cref="AttributeChange.IsLate"/>, after a new view or lost quorum.</summary>
    public void MarkAllLate()
    {
        foreach (var change in _changes.Values) change.IsLate = true;
    }

    /// <summary>Answers all waiting clients with a failure. Their changes remain pending.</summary>
    public void AnswerAll(StateOutcome outcome, Effects effects)
    {
        Invariant.That(outcome != StateOutcome.Done);
        foreach (var change in _changes.Values)
        {
            change.IsOverdue |= change.WaitingCalls.Count > 0;
            AnswerWaitingCalls(change, outcome, effects);
        }
    }

    /// <summary>
    /// Stops a client's wait, and answers that the outcome is unknown: its change may have been committed, or may yet
    /// be.
    /// </summary>
    public void TimeOutCall(ClientCall call, Effects effects)
    {
        foreach (var change in _changes.Values)
        {
            if (!change.WaitingCalls.Remove(call)) continue;
            change.IsOverdue = true;
            effects.Answer(call, new AttributeSet(StateOutcome.Unknown));
        }
    }

    private static void AnswerWaitingCalls(AttributeChange change, StateOutcome outcome, Effects effects)
    {
        Invariant.That(outcome != StateOutcome.Done || change is { IsInFlight: false, HasNewerValue: false });
        foreach (var call in change.WaitingCalls) effects.Answer(call, new AttributeSet(outcome));
        change.WaitingCalls.Clear();
    }
}

/// <summary>The latest uncommitted value of one attribute.</summary>
internal sealed class AttributeChange(AttributeName name)
{
    public AttributeName Name => name;

    public string? Value { get; set; }

    /// <summary>Whether a value has been submitted to the replicated state and is not yet applied.</summary>
    public bool IsInFlight { get; set; }

    /// <summary>Whether the value is newer than the submitted one, and must be submitted next.</summary>
    public bool HasNewerValue { get; set; }

    /// <summary>Whether the submitted command removes the attribute.</summary>
    public bool IsRemoving { get; set; }

    /// <summary>
    /// Whether the value was set without quorum, or in an earlier view. If a late change conflicts with another node's
    /// write, the late change is given up and not retried.
    /// </summary>
    public bool IsLate { get; set; }

    /// <summary>
    /// Whether a client has stopped waiting for the commit. Other nodes may then see the client's later actions before
    /// they see this value.
    /// </summary>
    public bool IsOverdue { get; set; }

    /// <summary>
    /// The revision that the attribute has unless another node has written it since this node's last command for it.
    /// Null until the change is first submitted.
    /// </summary>
    public ulong? ExpectedRevision { get; set; }

    /// <summary>Whether the value was set with a delay, even if that delay is over by now.</summary>
    public bool WasSetWithDelay { get; set; }

    /// <summary>Whether the change is being held back to wait for further changes.</summary>
    public bool IsDelayed { get; set; }

    /// <summary>The clients that are answered when the change completes.</summary>
    public List<ClientCall> WaitingCalls { get; } = [];
}
