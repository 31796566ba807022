using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Reads the value of a scenario's <c>partition</c> step. The value is either a list of node groups, such as
/// <c>[[n1], [n2, n3]]</c>, or the name of a shape, such as halves, bridge or ring.
/// </summary>
internal sealed class PartitionReader(VerbParseContext reading)
{
    private NodeSet _seen;
    private bool _areAllNamesValid = true;

    public static PartitionShape ReadShape(
        VerbParseContext reading, YamlNode value, (string Word, PartitionShape Value)[] shapes)
    {
        var shape = reading.Values.Word(value, "'partition'", PartitionShape.Halves, shapes);
        var minNodes = shape switch
        {
            PartitionShape.Bridge => 3,
            PartitionShape.Ring => 4,
            _ => 2,
        };
        if (reading.Cluster.AllNodes.Count < minNodes)
            reading.ReportError(
                value.Place,
                Codes.BadPartition,
                $"this shape cuts nothing between {reading.Cluster.AllNodes.Count} nodes: it needs {minNodes}");
        return shape;
    }

    public IReadOnlyList<NodeSet> Read(YamlSequence list)
    {
        var groups = list.Items.Select(ReadGroup).ToList();
        if (groups.Count < 2)
            reading.ReportError(
                list.Place, Codes.BadPartition, "a partition has at least two groups: [[n1], [n2, n3]]");
        var missing = reading.Cluster.AllNodes - _seen;
        // After an unknown name, do not also report as missing the node that was probably meant.
        if (_areAllNamesValid && !missing.IsEmpty)
            reading.ReportError(
                list.Place,
                Codes.BadPartition,
                $"the partition leaves out {FormatNames(missing)}; every node stands in a group");
        return groups;
    }

    private NodeSet ReadGroup(YamlNode item)
    {
        var group = NodeSet.Empty;
        IReadOnlyList<YamlNode> names = item is YamlSequence list ? list.Items : [item];
        if (names.Count == 0) reading.ReportError(item.Place, Codes.BadPartition, "a group of a partition is empty");
        foreach (var each in names)
        {
            if (reading.Values.Scalar(each, "a node of a partition") is not { } name) continue;
            if (reading.Context.ResolveNode(name) is not { } node)
            {
                _areAllNamesValid = false;
                continue;
            }

            if (group.Contains(node))
                reading.ReportError(name.Place, Codes.BadPartition, $"node '{name.Value}' stands in its group twice");

            group += node;
            _seen += node;
        }

        return group;
    }

    private string FormatNames(NodeSet nodes)
    {
        var names = nodes.Select(node => $"'{reading.Cluster.NameOf(node)}'");
        return string.Join(", ", names);
    }
}
