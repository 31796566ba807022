using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The sequencer does not send a member the contents that this member has given. In a cluster of three this saves a
/// third of all that is encrypted and sent.
/// </summary>
internal sealed class Echoes
{
    /// <summary>For fewer bytes a message of its own is not worth encoding.</summary>
    private const int Least = 2048;

    private readonly Queue<GroupItem> _given = new();

    public static void Send(ItemsOrdered ordered, NodeSet members, NodeId sequencer, Effects effects)
    {
        Invariant.That(members.Contains(sequencer));
        foreach (var member in members - sequencer)
        {
            if (BytesOf(member, ordered.Items) < Least) continue;
            members -= member;
            effects.Send(member, Without(member, ordered));
        }

        effects.Send(members, ordered);
    }

    public void Expect(IReadOnlyList<GroupItem> given)
    {
        for (var i = 0; i < given.Count; i++) _given.Enqueue(given[i]);
    }

    /// <summary>Takes each item of the order once. The items of a node keep their order.</summary>
    public GroupItem Restore(GroupItem item)
    {
        if (!_given.TryPeek(out var own) || own.From.Node != item.From.Node) return item;
        Invariant.That(own.Number == item.Number);
        Invariant.That(item.Content.Bytes.IsEmpty || item.Content.Bytes.Length == own.Content.Bytes.Length);
        return _given.Dequeue();
    }

    private static int BytesOf(NodeId member, IReadOnlyList<GroupItem> items)
    {
        var bytes = 0;
        for (var i = 0; i < items.Count; i++)
            if (items[i].From.Node == member)
                bytes += items[i].Content.Bytes.Length;
        return bytes;
    }

    private static ItemsOrdered Without(NodeId member, ItemsOrdered ordered) => ordered with
    {
        Items = [.. ordered.Items.Select(item => item.From.Node == member ? item with { Content = default } : item)],
    };
}
