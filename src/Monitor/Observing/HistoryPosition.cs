using Ocf.Monitoring;

namespace Ocf.Monitor;

/// <summary>
/// Tracks how much of the node's change history the feed already has, and creates the monitor's own entries for gaps
/// and for an unresponsive node. Its state can be restored from the feed alone.
/// </summary>
internal sealed class HistoryPosition(TimeProvider time)
{
    private (string Name, int? Number) _node = (Environment.MachineName, null);
    private (ulong View, bool IsQuorate) _standing;
    private bool _hasStopped;
    private bool _isUnresponsive;

    /// <summary>The request that subscribes to the node's changes after those that the feed has.</summary>
    public WatchChanges Next { get; private set; } = new(Incarnation: 0, After: 0);

    /// <summary>Advances past a change. Must be called for each change of the feed, in order.</summary>
    public void Advance(Change change)
    {
        if (change.Kind is ChangeKind.NodeUnresponsive or ChangeKind.NodeResponsive)
            _isUnresponsive = change.Kind == ChangeKind.NodeUnresponsive;
        // A change without a node sequence number was created by the monitor, and is not in the node's history.
        if (change.NodeSequence == 0) return;
        if (change.Kind is ChangeKind.DaemonStarted or ChangeKind.ResourceChanged)
            _node = (change.Node, change.NodeNumber);
        _hasStopped = change.Kind == ChangeKind.DaemonStopped
            || (_hasStopped && change.Incarnation == Next.Incarnation);
        Next = new(change.Incarnation, change.NodeSequence);
        _standing = (change.View, change.IsQuorate);
    }

    /// <summary>
    /// Returns the batch's changes, preceded by entries for any recovery or gap since the previous batch.
    /// </summary>
    public IReadOnlyList<Change> OnBatch(ChangeBatch batch)
    {
        var isOther = Next.Incarnation != 0 && batch.Incarnation != Next.Incarnation;
        // Nothing is missing only if the feed has the stop of the incarnation directly before the batch's.
        var hasMissedEnd = isOther && !(_hasStopped && batch.PreviousIncarnation == Next.Incarnation);
        foreach (var change in batch.Changes) Advance(change);
        Next = new WatchChanges(batch.Incarnation, batch.Last);
        _node = (batch.Node, batch.NodeNumber);
        List<Change> changes = [.. OnAnswered()];
        if (hasMissedEnd) changes.Add(Gap("has restarted, and its last changes before that may be missing"));
        if (batch.Missed > 0) changes.Add(Gap($"no longer has {batch.Missed} changes") with { Count = batch.Missed });
        return [.. changes, .. batch.Changes];
    }

    /// <summary>Returns a change that reports the node's recovery, or none if it was not unresponsive.</summary>
    public IReadOnlyList<Change> OnAnswered()
    {
        if (!_isUnresponsive) return [];
        _isUnresponsive = false;
        return [Make(ChangeKind.NodeResponsive, "responsive", "answers again")];
    }

    /// <summary>Returns a change that reports the node unresponsive, or none if that is reported already.</summary>
    public IReadOnlyList<Change> OnUnresponsive(string problem)
    {
        if (_isUnresponsive) return [];
        _isUnresponsive = true;
        return [Make(ChangeKind.NodeUnresponsive, "unresponsive", $"does not answer: {problem}")];
    }

    /// <summary>Creates a gap entry, whose text is the node's name followed by <paramref name="predicate"/>.</summary>
    public Change Gap(string predicate) => Make(ChangeKind.Gap, state: "", predicate);

    private Change Make(ChangeKind kind, string state, string predicate) => new(
        kind, _node.Name, Subject: "", state, $"{_node.Name} {predicate}", time.GetUtcNow().ToUnixTimeMilliseconds(),
        Next.Incarnation, NodeSequence: 0, _standing.View, _standing.IsQuorate && !_isUnresponsive, _node.Number);
}
