using Ocf.Monitoring;

namespace Ocf.Monitor;

/// <summary>
/// Tracks how far the monitor has read the node's history of changes. The monitor copies those changes into its own
/// list, the "feed". This class also creates the entries that the monitor adds to the feed itself: for changes that
/// were missed (a gap), and for a node that stops or resumes answering. Replaying the feed through
/// <see cref="Advance"/> restores the position.
/// </summary>
internal sealed class HistoryPosition(TimeProvider time)
{
    // The node and its view as last reported. They are copied into the entries that this class creates.
    private (string Name, int? Number) _node = (Environment.MachineName, null);
    private (ulong View, bool IsQuorate) _membership;

    // Whether the feed has the DaemonStopped change of the incarnation in NextRequest.
    private bool _hasSeenDaemonStop;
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
        var isSameIncarnation = change.Incarnation == NextRequest.Incarnation;
        _hasSeenDaemonStop = change.Kind == ChangeKind.DaemonStopped || (_hasSeenDaemonStop && isSameIncarnation);
        NextRequest = new(change.Incarnation, change.NodeSequence);
        _membership = (change.View, change.IsQuorate);
    }

    /// <summary>
    /// Returns the batch's changes, preceded by entries that report that the node answers again or that changes were
    /// missed, if either applies.
    /// </summary>
    public IReadOnlyList<Change> OnBatch(ChangeBatch batch)
    {
        var hasReadBefore = NextRequest.Incarnation != 0;
        var isNewIncarnation = hasReadBefore && batch.Incarnation != NextRequest.Incarnation;

        // After a restart, the feed is complete only if it has the stop of the directly preceding incarnation.
        var hasSeenPrecedingStop = _hasSeenDaemonStop && batch.PreviousIncarnation == NextRequest.Incarnation;
        var mayHaveMissedChanges = isNewIncarnation && !hasSeenPrecedingStop;
        foreach (var change in batch.Changes) Advance(change);
        NextRequest = new WatchChanges(batch.Incarnation, batch.Last);
        _node = (batch.Node, batch.NodeNumber);
        List<Change> changes = [.. OnAnswered()];
        if (mayHaveMissedChanges)
            changes.Add(CreateGap("has restarted, and its last changes before that may be missing"));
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
