using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>The messages in parts that have begun in the common order, and have not ended (paper 4.3.3).</summary>
internal sealed class LongMessages(SeatList seats)
{
    private readonly List<(string Group, ProgramCall From)> _unfinished = [];

    // Those of them of which this node lacks a part, because it was sent in another partition.
    private readonly List<(string Group, ProgramCall From)> _torn = [];

    // Those of them within which partitions have met. Unlike the torn ones, they are the same on all nodes.
    private readonly List<(string Group, ProgramCall From)> _divided = [];

    public IReadOnlyList<(string Group, ProgramCall From)> Unfinished => _unfinished;

    /// <summary>Only one side of a former partition receives a message, so a state must not go to the other.</summary>
    public bool IsDivided(string group) => _divided.Exists(each => each.Group == group);

    /// <returns>False if the part must not be told: a client would join it to a beginning with a gap.</returns>
    public bool OnPart(GroupItem item)
    {
        Invariant.That(item is { Kind: GroupItemKind.Said } and ({ IsPart: true } or { IsRest: true }));
        Begin(item, isTorn: item.IsRest);
        var isWhole = !_torn.Contains((item.Group, item.From));
        if (!item.IsPart) End(item.Group, item.From);
        return isWhole;
    }

    /// <summary>Partitions meet within a message.</summary>
    public void OnUnfinished(GroupItem item)
    {
        Invariant.That(item.Kind == GroupItemKind.Unfinished);
        Begin(item, isTorn: true);
        if (!_divided.Contains((item.Group, item.From))) _divided.Add((item.Group, item.From));
    }

    /// <summary>If the client is within a message, the hearers can forget its parts.</summary>
    /// <returns>False if it is not.</returns>
    public bool Abandon(string group, ProgramCall from, Effects effects)
    {
        if (!End(group, from)) return false;
        foreach (var seat in seats.Of(group)) seat.Send(new MessageAbandoned(from), effects);
        Invariant.That(!_unfinished.Contains((group, from)));
        return true;
    }

    private void Begin(GroupItem item, bool isTorn)
    {
        if (_unfinished.Contains((item.Group, item.From))) return;
        Invariant.That(!_torn.Contains((item.Group, item.From)));
        _unfinished.Add((item.Group, item.From));
        if (isTorn) _torn.Add((item.Group, item.From));
    }

    private bool End(string group, ProgramCall from)
    {
        if (!_unfinished.Remove((group, from))) return false;
        _torn.Remove((group, from));
        _divided.Remove((group, from));
        Invariant.That(Math.Max(_torn.Count, _divided.Count) <= _unfinished.Count);
        foreach (var seat in seats.Of(group)) seat.Missed.Remove(from);
        return true;
    }
}
