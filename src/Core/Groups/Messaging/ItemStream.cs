using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// This node's buffer of the total order of one view: the sequence of items (messages, joins and leaves of process
/// groups) that all members deliver. It keeps the items that some member may still lack, so that members that leave
/// the view together can end at the same position.
/// </summary>
/// <remarks>
/// Positions count from one. An item is stable once all members have it. An item that is marked as safe is delivered
/// only when it is stable.
/// </remarks>
internal sealed class ItemStream(OrderId id)
{
    private readonly List<GroupItem> _items = [];

    // The position before the first item that is kept.
    private ulong _trimmedCount;

    public OrderId Id => id;

    /// <summary>The position of the last item that this node has received.</summary>
    public ulong Received => _trimmedCount + (ulong)_items.Count;

    /// <summary>The position of the last item that was delivered to clients.</summary>
    public ulong Delivered { get; private set; }

    /// <summary>The position up to which all members of the view have every item.</summary>
    public ulong Stable { get; private set; }

    /// <summary>Appends items that directly follow the last received one.</summary>
    /// <param name="firstPosition">The position of the first of the items.</param>
    public void Append(ulong firstPosition, IReadOnlyList<GroupItem> items)
    {
        Invariant.That(firstPosition == Received + 1);
        _items.AddRange(items);
    }

    /// <summary>Advances the stable position, and drops the items that no member or client needs any more.</summary>
    public void AdvanceStable(ulong stable)
    {
        Stable = Math.Max(Stable, stable);
        Invariant.That(Stable <= Received);
        var unneededCount = (int)(Math.Min(Stable, Delivered) - _trimmedCount);
        // Trim once a quarter of the items is unneeded. Trimming more often would shift the rest of the list too often.
        // Trimming less often would make the garbage collector copy many items that are no longer needed.
        if (4 * unneededCount < _items.Count) return;
        _items.RemoveRange(0, unneededCount);
        _trimmedCount += (ulong)unneededCount;
        // No member or client needs the dropped items.
        Invariant.That(_trimmedCount <= Stable && _trimmedCount <= Delivered);
    }

    /// <summary>
    /// Returns the next item that may be delivered to clients, and counts it as delivered; null if there is none. A
    /// safe item must wait until it is stable, or until the view ends.
    /// </summary>
    /// <param name="isEnding">The view is over, and no member will get more of it.</param>
    public GroupItem? DeliverNext(bool isEnding)
    {
        if (Delivered == Received) return null;
        var item = _items[(int)(Delivered - _trimmedCount)];
        if (item.IsSafe && !isEnding && Delivered + 1 > Stable) return null;
        Delivered++;
        return item;
    }

    /// <summary>Whether the item at that position is in the buffer.</summary>
    public bool HasItemAt(ulong position) => position > _trimmedCount && position <= Received;

    /// <summary>Returns the items from a position on, as many as fit into a message.</summary>
    public IReadOnlyList<GroupItem> GetBatchFrom(ulong position)
    {
        Invariant.That(position > _trimmedCount);
        var items = new List<GroupItem>();
        var bytes = 0;
        for (var i = (int)(position - _trimmedCount - 1); i < _items.Count; i++)
            if (!ItemsOrdered.TryAdd(items, ref bytes, _items[i]))
                break;
        Invariant.That(items.Count > 0); // Otherwise the member would ask forever.
        return items;
    }
}
