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
        var senders = ordered.Items.Aggregate(NodeSet.Empty, (nodes, item) => nodes + item.From.Node);
        Invariant.That(members.Contains(senders));
        foreach (var member in senders - sequencer)
        {
            if (ordered.Items.Sum(item => item.From.Node == member ? item.Content.Bytes.Length : 0) < Least) continue;
            members -= member;
            var items = ordered.Items.Select(item => item.From.Node == member ? item with { Content = default } : item);
            effects.Send(member, ordered with { Items = [.. items] });
        }

        effects.Send(members, ordered);
    }

    public void Expect(IReadOnlyList<GroupItem> given)
    {
        foreach (var item in given) _given.Enqueue(item);
    }

    /// <summary>Takes each item of the order once. The items of a node keep their order.</summary>
    public GroupItem Restore(GroupItem item)
    {
        if (!_given.TryPeek(out var own) || own.From.Node != item.From.Node) return item;
        Invariant.That(own.Number == item.Number);
        Invariant.That(item.Content.Bytes.IsEmpty || item.Content.Bytes.Length == own.Content.Bytes.Length);
        return _given.Dequeue();
    }
}
