using System.Xml.Linq;

namespace Ocf.Tests;

/// <summary>
/// Takes away from a cluster whatever a difference does not need. Each try starts <c>crm_simulate</c>, so large parts
/// go first, each together with all that refers to it.
/// </summary>
internal static class Smaller
{
    private static readonly string[] Parts =
    [
        "clone", "group", "primitive", "node", "rsc_location", "rsc_order", "rsc_colocation", "rsc_ticket", "nvpair",
        "lrm_resource",
    ];

    public static string Find(string cluster, Func<string, bool> stillDiffers)
    {
        var document = XDocument.Parse(cluster);
        for (var before = int.MaxValue; PartsOf(document).Count < before;)
        {
            before = PartsOf(document).Count;
            for (var index = 0; index < PartsOf(document).Count;)
            {
                var smaller = new XDocument(document);
                WithReferences(PartsOf(smaller)[index], smaller).Remove();
                if (stillDiffers(smaller.ToString())) document = smaller;
                else index++;
            }
        }

        return document.ToString();
    }

    private static List<XElement> PartsOf(XDocument document) =>
        [.. Parts.SelectMany(name => document.Descendants(name)).Where(part => !IsKept(part))];

    /// <summary>
    /// Without a fence device nothing happens at all, without its record of a probe a node is only asked again, and
    /// the schema allows no empty group or clone.
    /// </summary>
    private static bool IsKept(XElement part) => IdOf(part) == "fence" && part.Name == "primitive"
        || part.Attribute("name")?.Value is "promotable" or "globally-unique"
        || (part.Elements("lrm_rsc_op").ToList() is [var only] && only.Attribute("rc-code")?.Value == "7")
        || (part.Parent is { Name.LocalName: "group" or "clone" } outer && outer.Elements(part.Name).Count() == 1);

    private static IEnumerable<XElement> WithReferences(XElement part, XDocument document)
    {
        if (part.Name.LocalName is not ("clone" or "group" or "primitive" or "node")) return [part];
        var ids = part.DescendantsAndSelf().Select(IdOf).ToHashSet();
        var records = document.Descendants()
            .Where(each => each.Name.LocalName is "node_state" or "lrm_resource" && ids.Contains(IdOf(each)));
        var constraints = document.Descendants("constraints").Elements()
            .Where(each => each.DescendantsAndSelf().Attributes().Any(attribute => ids.Contains(attribute.Value)));
        return [part, .. records, .. constraints];
    }

    /// <summary>Without the number of an instance.</summary>
    private static string IdOf(XElement element) => element.Attribute("id")?.Value.Split(':')[0] ?? "-";
}
