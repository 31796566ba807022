using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Reads the value of a scenario's <c>partition</c> step. The value is either a list of node groups, such as
/// <c>[[n1], [n2, n3]]</c>, or the name of a shape, such as halves, bridge or ring.
/// </summary>
internal sealed class PartitionReader(VerbParseContext context)
{
    private NodeSet _listedNodes;
    private bool _areAllNamesValid = true;

    public static PartitionShape ReadShape(
        VerbParseContext context, YamlNode value, (string Word, PartitionShape Value)[] shapes)
    {
        var shape = context.Values.Word(value, "'partition'", PartitionShape.Halves, shapes);
        var minNodes = shape switch
        {
            PartitionShape.Bridge => 3,
            PartitionShape.Ring => 4,
            _ => 2,
        };
        if (context.Cluster.AllNodes.Count < minNodes)
            context.ReportError(
                value.Place,
                Codes.BadPartition,
                $"this shape cuts nothing between {context.Cluster.AllNodes.Count} nodes: it needs {minNodes}");
        return shape;
    }

    public IReadOnlyList<NodeSet> Read(YamlSequence list)
    {
        var groups = list.Items.Select(ReadGroup).ToList();
        if (groups.Count < 2)
            context.ReportError(
                list.Place, Codes.BadPartition, "a partition has at least two groups: [[n1], [n2, n3]]");
        var missing = context.Cluster.AllNodes - _listedNodes;
        // After an unknown name, do not also report as missing the node that was probably meant.
        if (_areAllNamesValid && !missing.IsEmpty)
            context.ReportError(
                list.Place,
                Codes.BadPartition,
                $"the partition leaves out {FormatNames(missing)}; every node stands in a group");
        return groups;
    }

    private NodeSet ReadGroup(YamlNode item)
    {
        var group = NodeSet.Empty;
        IReadOnlyList<YamlNode> names = item is YamlSequence list ? list.Items : [item];
        if (names.Count == 0) context.ReportError(item.Place, Codes.BadPartition, "a group of a partition is empty");
        foreach (var each in names)
        {
            if (context.Values.Scalar(each, "a node of a partition") is not { } name) continue;
            if (context.Context.ResolveNode(name) is not { } node)
            {
                _areAllNamesValid = false;
                continue;
            }

            if (group.Contains(node))
                context.ReportError(name.Place, Codes.BadPartition, $"node '{name.Value}' stands in its group twice");

            group += node;
            _listedNodes += node;
        }

        return group;
    }

    private string FormatNames(NodeSet nodes)
    {
        var names = nodes.Select(node => $"'{context.Cluster.NameOf(node)}'");
        return string.Join(", ", names);
    }
}
