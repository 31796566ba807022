using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>Checks invariant S5, the ordered delivery of process group messages.</summary>
/// <remarks>
/// An item is a message or another action in a group. This checker passes each item that a node sends or delivers to
/// <c>GroupJudge</c>, which checks the delivery rules within one view. The judge knows nodes, views and items only by
/// text names, and it forgets finished views. So this checker itself verifies, across views, that no message is
/// delivered twice, or after a later message of the same sender.
/// </remarks>
internal sealed class GroupOrderChecker(IExactTruth truth) : IChecker
{
    private readonly GroupJudge _judge = new();

    // By node: the name of its current incarnation, by which the judge knows it.
    private readonly string[] _incarnationNames = new string[truth.Cluster.Nodes.Count];

    // By the incarnations of a receiver and a sender: the number of the last delivered message.
    private readonly Dictionary<(string Hearer, NodeId Sender, ulong Incarnation), ulong> _lastDelivered = [];

    // A cache of recently formatted items, indexed by sender and number. It is allocated on first use, because most
    // runs have no groups, and a short run allocates little else.
    private (GroupItem? Item, string Name, string Content)[] FormatCache =>
        field ??= new (GroupItem?, string, string)[1024];

    /// <summary>This checker runs when the nodes have raised events.</summary>
    public Aspect Judges => Aspect.Raised;

    /// <summary>Whether any item was delivered, so that the run has tested the invariant.</summary>
    public bool IsExercised { get; private set; }

    /// <summary>Checks the events raised since the last call. Returns a violation, or null if there is none.</summary>
    public string? Look()
    {
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
        {
            var (node, nodeEvent) = truth.NewlyRaised[i];
            switch (nodeEvent)
            {
                case OrderBegun begun:
                    ReportViewToJudge(node, begun);
                    break;
                case ItemsSent sent:
                    foreach (var item in sent.Items)
                    {
                        var level = item.IsSafe ? GroupLevel.Safe : GroupLevel.Agreed;
                        var (name, content) = Format(item);
                        _judge.Add(new GroupSentEntry(_incarnationNames[node.Index], name, level, content));
                    }

                    break;
                case ItemDelivered delivered:
                    IsExercised = true;
                    if (CheckDelivery(_incarnationNames[node.Index], delivered.Item) is { } violation) return violation;
                    // IsEnding means that the view is ending, so the members that it has lost may lack the item.
                    if (delivered.IsEnding) _judge.Add(new GroupEndingEntry(_incarnationNames[node.Index]));
                    var formatted = Format(delivered.Item);
                    _judge.Add(
                        new GroupDeliveredEntry(_incarnationNames[node.Index], formatted.Name, formatted.Content));
                    break;
            }
        }

        return _judge.Offences is [var firstOffence, ..] ? $"{firstOffence.Sentence} ({firstOffence.Rule})" : null;
    }

    /// <summary>Records a delivery, and returns a violation unless its number is its sender's highest yet.</summary>
    private string? CheckDelivery(string receiver, GroupItem item)
    {
        // Only messages and replies are checked. Life, below, is the sender's incarnation.
        if (item.Kind is not (GroupItemKind.Said or GroupItemKind.Replied)) return null;
        var key = (receiver, item.From.Node, item.From.Life);
        var last = _lastDelivered.GetValueOrDefault(key);
        _lastDelivered[key] = item.Number;
        return item.Number > last
            ? null
            : $"{receiver} is told message {item.Number} of {FormatIncarnation(item.From.Node, item.From.Life)}, and "
                + $"has heard up "
                + $"to {last} before ({DeliveryRules.NoDuplication})";
    }

    /// <summary>Reports a node's new view to the judge, after the end of its previous incarnation, if any.</summary>
    private void ReportViewToJudge(NodeId node, OrderBegun begun)
    {
        var view = begun.View;
        var name = FormatIncarnation(node, view.IncarnationOf(node));
        // If the node has restarted, tell the judge that its previous incarnation has ended.
        if (_incarnationNames[node.Index] is { } last && last != name) _judge.Add(new GroupOverEntry(last));
        _incarnationNames[node.Index] = name;
        // The founder's incarnation makes the name unique even if a view id recurs.
        var viewName = $"{view.Id.Packed}.{view.IncarnationOf(view.Id.Founder)}";
        // Together are the members that come from the same previous view as this node.
        _judge.Add(new GroupViewEntry(
            name, viewName, FormatIncarnations(view.Nodes, view), FormatIncarnations(begun.Together, view)));
    }

    private string[] FormatIncarnations(NodeSet nodes, View view) =>
        nodes.Select(node => FormatIncarnation(node, view.IncarnationOf(node)));

    private string FormatIncarnation(NodeId node, ulong incarnation) => $"{truth.Cluster.NameOf(node)}/{incarnation}";

    /// <summary>
    /// Formats an item for the judge. The text is cached, because every node reports the same item and formatting costs
    /// more than judging.
    /// </summary>
    private (string Name, string Content) Format(GroupItem item)
    {
        // Hash the item's number and sender to a slot of the cache. A collision only replaces the entry.
        var slot = (item.Number * 8 + item.From.Node.Index) % (ulong)FormatCache.Length;
        ref var cached = ref FormatCache[slot];
        if (cached.Item != item)
            cached = (item, $"{FormatIncarnation(item.From.Node, item.From.Life)}/{item.Number}",
                $"{item.Kind} {item.Group} {item.From.Number} {Convert.ToHexString(item.Content.Bytes.Span)}");
        return (cached.Name, cached.Content);
    }
}
