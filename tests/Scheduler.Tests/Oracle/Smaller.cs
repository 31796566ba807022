using System.Xml.Linq;

namespace Ocf.Tests;

/// <summary>Takes away from a cluster whatever a difference does not need.</summary>
internal static class Smaller
{
    public static string Find(string cluster, Func<string, bool> stillDiffers)
    {
        var document = XDocument.Parse(cluster);
        var isSmaller = true;
        while (isSmaller)
        {
            isSmaller = false;
            foreach (var element in document.Descendants().Where(each => each.Parent?.Parent is not null).ToList())
            {
                if (IsKept(element)) continue;
                if (element.Document is null || element.Parent is not { } parent) continue;
                var next = element.NextNode;
                element.Remove();
                if (stillDiffers(document.ToString())) isSmaller = true;
                else if (next is null) parent.Add(element);
                else next.AddBeforeSelf(element);
            }
        }

        return document.ToString();
    }

    /// <summary>
    /// Without a fence device nothing happens at all, and without some of its operations a history makes no sense.
    /// </summary>
    private static bool IsKept(XElement element) => element.Attribute("id")?.Value == "fence"
        || element.Name.LocalName is "lrm_rsc_op" or "op" or "operations"
        || element.Elements().Prepend(element).Any(each => each.Attribute("name")?.Value == "promotable")
        || IsNeededByTheSchema(element);

    private static bool IsNeededByTheSchema(XElement element) => element.Parent?.Name.LocalName switch
    {
        "configuration" => true,
        "resources" => element.Document?.Descendants("constraints").Descendants().Attributes()
            .Any(each => each.Value == element.Attribute("id")?.Value) == true,
        "group" or "clone" or "resource_set" or "rule" or "rsc_location" or "rsc_order" or "rsc_colocation" =>
            element.Name != "meta_attributes" && element.Parent.Elements(element.Name).Count() == 1,
        _ => false,
    };
}
