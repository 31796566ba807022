using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// What this node has of the common order of one view. It keeps the items that some member may still lack, so that
/// members that leave the view together can end at the same place.
/// </summary>
internal sealed class ItemStream(OrderId id)
{
    private readonly List<GroupItem> _items = [];

    // The place before the first item that is kept.
    private ulong _before;

    public OrderId Id => id;

    /// <summary>The last place that this node has.</summary>
    public ulong Received => _before + (ulong)_items.Count;

    /// <summary>The last place that clients have been told.</summary>
    public ulong Delivered { get; private set; }

    /// <summary>All members of the view have everything up to there.</summary>
    public ulong Stable { get; private set; }

    /// <param name="first">The place of the first of the items.</param>
    public void Append(ulong first, IReadOnlyList<GroupItem> items)
    {
        Invariant.That(first == Received + 1);
        _items.AddRange(items);
    }

    public void OnStable(ulong stable)
    {
        Stable = Math.Max(Stable, stable);
        Invariant.That(Stable <= Received);
        var unneeded = (int)(Math.Min(Stable, Delivered) - _before);
        // Few moves, but soon: the garbage collector copies the contents that are still kept.
        if (4 * unneeded < _items.Count) return;
        _items.RemoveRange(0, unneeded);
        _before += (ulong)unneeded;
        Invariant.That(_before <= Stable && _before <= Delivered); // What is dropped, no member or client needs.
    }

    /// <summary>The next item that clients may be told; null if there is none.</summary>
    /// <param name="isEnding">The view is over, and no member will get more of it.</param>
    public GroupItem? Next(bool isEnding)
    {
        if (Delivered == Received) return null;
        var item = _items[(int)(Delivered - _before)];
        if (item.IsSafe && !isEnding && Delivered + 1 > Stable) return null;
        Delivered++;
        return item;
    }

    public bool Keeps(ulong place) => place > _before && place <= Received;

    /// <summary>Items from a place on, as many as fit a message.</summary>
    public IReadOnlyList<GroupItem> From(ulong place)
    {
        Invariant.That(place > _before);
        var items = new List<GroupItem>();
        var bytes = 0;
        for (var i = (int)(place - _before - 1); i < _items.Count; i++)
            if (!ItemsOrdered.TryAdd(items, ref bytes, _items[i]))
                break;
        Invariant.That(items.Count > 0); // Else the member would ask for ever.
        return items;
    }
}
