using System.Xml;
using System.Xml.Linq;

namespace Ocf.Real;

/// <summary>Checks an agent's meta-data against the elements and attributes that the RA API 1.1 allows.</summary>
internal static class MetaDataSchema
{
    private static readonly string[] Texts = ["longdesc", "shortdesc", "desc"];

    private static readonly Dictionary<string, Form> Forms = new()
    {
        ["resource-agent"] = new(["name"], ["version"], ["version", "parameters", "actions", "special", .. Texts]),
        ["version"] = new(Required: [], Optional: [], Children: []),
        ["parameters"] = new(Required: [], Optional: [], ["parameter", .. Texts]),
        ["parameter"] = new(
            ["name"], ["required", "unique", "unique-group", "reloadable"], ["content", "deprecated", .. Texts]),
        ["deprecated"] = new(Required: [], Optional: [], ["replaced-with", .. Texts]),
        ["replaced-with"] = new(["name"], Optional: [], Children: []),
        ["content"] = new(["type"], ["default"], ["option"]),
        ["option"] = new(["value"], Optional: [], Children: []),
        ["actions"] = new(Required: [], Optional: [], ["action", .. Texts]),
        ["action"] = new(["name", "timeout"], ["interval", "start-delay", "depth", "role"], Texts),
    };

    /// <summary>Returns a message with a line number for each unexpected or missing element or attribute.</summary>
    public static IEnumerable<string> FaultsOf(XElement element)
    {
        // Descriptions may contain any markup, and elements meant for other programs are not checked.
        if (!Forms.TryGetValue(element.Name.LocalName, out var form)) yield break;
        foreach (var name in form.Required)
            if (element.Attribute(name) is null)
                yield return At(element, $"<{element.Name.LocalName}> has no {name}");
        foreach (var attribute in element.Attributes())
            if (attribute.Name.Namespace == XNamespace.None && !form.Allows(attribute.Name.LocalName))
                yield return At(element, $"<{element.Name.LocalName}> cannot have {attribute.Name.LocalName}");
        foreach (var child in element.Elements())
        {
            if (!form.Children.Contains(child.Name.LocalName))
                yield return At(child, $"<{child.Name.LocalName}> does not belong into <{element.Name.LocalName}>");
            foreach (var fault in FaultsOf(child)) yield return fault;
        }
    }

    /// <summary>Prefixes a message with the line number of the element.</summary>
    public static string At(XElement element, string what) => $"line {((IXmlLineInfo)element).LineNumber}: {what}";

    /// <summary>The required attributes, optional attributes and allowed child elements of one element.</summary>
    private sealed record Form(string[] Required, string[] Optional, string[] Children)
    {
        public bool Allows(string attribute) =>
            attribute == "xmlns" || Required.Contains(attribute) || Optional.Contains(attribute);
    }
}
