using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Tracks the multi-part messages that have begun in the total order and not yet ended (paper 4.3.3).
/// </summary>
/// <remarks>
/// Each part is an item in the order, with two flags: <c>IsPart</c> means that more parts follow, and <c>IsRest</c>
/// that the item continues an earlier part. The first part thus has only <c>IsPart</c>, and the last only
/// <c>IsRest</c>. A client has at most one unfinished message in a group, so the group and the client identify it.
/// </remarks>
internal sealed class LongMessageTracker(SubscriptionList subscriptions)
{
    private readonly List<(string Group, ProgramCall From)> _unfinished = [];

    // The unfinished messages of which this node lacks a part, because that was sent in another partition.
    private readonly List<(string Group, ProgramCall From)> _withMissingPart = [];

    // The unfinished messages during which partitions merged. Unlike the list above, this one is the same on all nodes.
    private readonly List<(string Group, ProgramCall From)> _spanningMerge = [];

    public IReadOnlyList<(string Group, ProgramCall From)> Unfinished => _unfinished;

    /// <summary>
    /// Whether the group has an unfinished message that began before partitions merged. Only the sender's former
    /// partition receives that message, so the group's shared state must not be transferred until the message ends.
    /// </summary>
    public bool HasMessageSpanningMerge(string group) => _spanningMerge.Exists(message => message.Group == group);

    /// <summary>Records a part of a long message. The last part ends the message.</summary>
    /// <returns>
    /// False if the part must not be delivered, because a client would assemble a message with a gap.
    /// </returns>
    public bool RecordPart(GroupItem item)
    {
        Invariant.That(item is { Kind: GroupItemKind.Said } and ({ IsPart: true } or { IsRest: true }));
        // If a continuation is the first part that this node sees, the beginning is missing.
        StartTracking(item, lacksPart: item.IsRest);
        var isWhole = !_withMissingPart.Contains((item.Group, item.From));
        var isLastPart = !item.IsPart;
        if (isLastPart) StopTracking(item.Group, item.From);
        return isWhole;
    }

    /// <summary>Handles the announcement of a message that was unfinished when partitions merged.</summary>
    public void OnUnfinishedAnnounced(GroupItem item)
    {
        Invariant.That(item.Kind == GroupItemKind.Unfinished);
        StartTracking(item, lacksPart: true);
        if (!_spanningMerge.Contains((item.Group, item.From))) _spanningMerge.Add((item.Group, item.From));
    }

    /// <summary>
    /// Abandons the client's unfinished message, and notifies the receivers that they can discard its parts.
    /// </summary>
    /// <returns>False if the client has no unfinished message.</returns>
    public bool Abandon(string group, ProgramCall from, Effects effects)
    {
        if (!StopTracking(group, from)) return false;
        foreach (var subscription in subscriptions.GetByGroup(group))
            subscription.Send(new MessageAbandoned(from), effects);
        Invariant.That(!_unfinished.Contains((group, from)));
        return true;
    }

    private void StartTracking(GroupItem item, bool lacksPart)
    {
        if (_unfinished.Contains((item.Group, item.From))) return;
        Invariant.That(!_withMissingPart.Contains((item.Group, item.From)));
        _unfinished.Add((item.Group, item.From));
        if (lacksPart) _withMissingPart.Add((item.Group, item.From));
    }

    /// <summary>Stops tracking a client's message. Returns false if the client has no unfinished message.</summary>
    private bool StopTracking(string group, ProgramCall from)
    {
        if (!_unfinished.Remove((group, from))) return false;
        _withMissingPart.Remove((group, from));
        _spanningMerge.Remove((group, from));
        Invariant.That(Math.Max(_withMissingPart.Count, _spanningMerge.Count) <= _unfinished.Count);
        // A client that joined in the middle of this message has been skipping its parts, and can now stop doing so.
        foreach (var subscription in subscriptions.GetByGroup(group)) subscription.SendersOfMissedMessages.Remove(from);
        return true;
    }
}
