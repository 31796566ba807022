using Ocf.Monitoring;

namespace Ocf.Monitor;

/// <summary>
/// Tracks how much of the node's change history the feed already has, and creates the monitor's own entries for gaps
/// and for an unresponsive node. Its state can be restored from the feed alone.
/// </summary>
internal sealed class HistoryPosition(TimeProvider time)
{
    private (string Name, int? Number) _node = (Environment.MachineName, null);
    private (ulong View, bool IsQuorate) _membership;
    private bool _hasStopped;
    private bool _isUnresponsive;

    /// <summary>The request that subscribes to the node's changes after those that the feed has.</summary>
    public WatchChanges NextRequest { get; private set; } = new(Incarnation: 0, After: 0);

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
            || (_hasStopped && change.Incarnation == NextRequest.Incarnation);
        NextRequest = new(change.Incarnation, change.NodeSequence);
        _membership = (change.View, change.IsQuorate);
    }

    /// <summary>
    /// Returns the batch's changes, preceded by entries for any recovery or gap since the previous batch.
    /// </summary>
    public IReadOnlyList<Change> OnBatch(ChangeBatch batch)
    {
        var isNewIncarnation = NextRequest.Incarnation != 0 && batch.Incarnation != NextRequest.Incarnation;
        // Nothing is missing only if the feed has the stop of the incarnation directly before the batch's.
        var hasMissedEnd = isNewIncarnation && !(_hasStopped && batch.PreviousIncarnation == NextRequest.Incarnation);
        foreach (var change in batch.Changes) Advance(change);
        NextRequest = new WatchChanges(batch.Incarnation, batch.Last);
        _node = (batch.Node, batch.NodeNumber);
        List<Change> changes = [.. OnAnswered()];
        if (hasMissedEnd) changes.Add(CreateGap("has restarted, and its last changes before that may be missing"));
        if (batch.Missed > 0)
            changes.Add(CreateGap($"no longer has {batch.Missed} changes") with { Count = batch.Missed });
        return [.. changes, .. batch.Changes];
    }

    /// <summary>Returns a change that reports the node's recovery, or none if it was not unresponsive.</summary>
    public IReadOnlyList<Change> OnAnswered()
    {
        if (!_isUnresponsive) return [];
        _isUnresponsive = false;
        return [CreateChange(ChangeKind.NodeResponsive, "responsive", "answers again")];
    }

    /// <summary>Returns a change that reports the node unresponsive, or none if that is reported already.</summary>
    public IReadOnlyList<Change> OnUnresponsive(string problem)
    {
        if (_isUnresponsive) return [];
        _isUnresponsive = true;
        return [CreateChange(ChangeKind.NodeUnresponsive, "unresponsive", $"does not answer: {problem}")];
    }

    /// <summary>
    /// Creates a gap entry, whose text is the node's name followed by <paramref name="description"/>.
    /// </summary>
    public Change CreateGap(string description) => CreateChange(ChangeKind.Gap, state: "", description);

    private Change CreateChange(ChangeKind kind, string state, string description) => new(
        kind, _node.Name, Subject: "", state, $"{_node.Name} {description}", time.GetUtcNow().ToUnixTimeMilliseconds(),
        NextRequest.Incarnation, NodeSequence: 0, _membership.View, _membership.IsQuorate && !_isUnresponsive,
        _node.Number);
}
