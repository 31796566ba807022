using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>Finds constraints that name a node that does not exist. They have no effect.</summary>
internal static class UnknownNode
{
    public static Check Check { get; } = new("unknown-node", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files)
    {
        var known = files.NodeNames.ToList();
        if (known.Count == 0) yield break;
        foreach (var place in files.Constraints.Select(each => each.Attribute("node")).OfType<XAttribute>())
            if (!known.Contains(place.Value, StringComparer.OrdinalIgnoreCase))
                yield return Finding.Error(
                    place,
                    $"there is no node '{place.Value}', so the constraint has no effect",
                    files.SuggestionFor(place.Value, known) ?? $"name one of {string.Join(", ", known)}");
    }
}
