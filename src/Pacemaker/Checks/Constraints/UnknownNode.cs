using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>Finds constraints that name a node that does not exist. They have no effect.</summary>
internal static class UnknownNode
{
    public static Check Check { get; } = new("unknown-node", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files)
    {
        var nodeNames = files.NodeNames.ToList();
        if (nodeNames.Count == 0) yield break;
        foreach (var attribute in files.Constraints.Select(each => each.Attribute("node")).OfType<XAttribute>())
            if (!nodeNames.Contains(attribute.Value, StringComparer.OrdinalIgnoreCase))
                yield return Finding.Error(
                    attribute,
                    $"there is no node '{attribute.Value}', so the constraint has no effect",
                    files.SuggestionFor(attribute.Value, nodeNames) ?? $"name one of {string.Join(", ", nodeNames)}");
    }
}
