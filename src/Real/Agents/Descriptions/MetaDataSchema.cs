using System.Xml;
using System.Xml.Linq;

namespace Ocf.Real;

/// <summary>Checks an agent's meta-data against the elements and attributes that the RA API 1.1 allows.</summary>
internal static class MetaDataSchema
{
    private static readonly string[] DescriptionElements = ["longdesc", "shortdesc", "desc"];

    private static readonly Dictionary<string, Form> RulesByElement = new()
    {
        ["resource-agent"] =
            new(["name"], ["version"], ["version", "parameters", "actions", "special", .. DescriptionElements]),
        ["version"] = new(Required: [], Optional: [], Children: []),
        ["parameters"] = new(Required: [], Optional: [], ["parameter", .. DescriptionElements]),
        ["parameter"] = new(
            ["name"], ["required", "unique", "unique-group", "reloadable"],
            ["content", "deprecated", .. DescriptionElements]),
        ["deprecated"] = new(Required: [], Optional: [], ["replaced-with", .. DescriptionElements]),
        ["replaced-with"] = new(["name"], Optional: [], Children: []),
        ["content"] = new(["type"], ["default"], ["option"]),
        ["option"] = new(["value"], Optional: [], Children: []),
        ["actions"] = new(Required: [], Optional: [], ["action", .. DescriptionElements]),
        ["action"] = new(["name", "timeout"], ["interval", "start-delay", "depth", "role"], DescriptionElements),
    };

    /// <summary>Returns a message with a line number for each unexpected or missing element or attribute.</summary>
    public static IEnumerable<string> FindFaults(XElement element)
    {
        // Descriptions may contain any markup, and elements meant for other programs are not checked.
        if (!RulesByElement.TryGetValue(element.Name.LocalName, out var rule)) yield break;
        foreach (var name in rule.Required)
            if (element.Attribute(name) is null)
                yield return WithLineNumber(element, $"<{element.Name.LocalName}> has no {name}");
        foreach (var attribute in element.Attributes())
            if (attribute.Name.Namespace == XNamespace.None && !rule.Allows(attribute.Name.LocalName))
                yield return WithLineNumber(
                    element, $"<{element.Name.LocalName}> cannot have {attribute.Name.LocalName}");
        foreach (var child in element.Elements())
        {
            if (!rule.Children.Contains(child.Name.LocalName))
                yield return WithLineNumber(
                    child, $"<{child.Name.LocalName}> does not belong into <{element.Name.LocalName}>");
            foreach (var fault in FindFaults(child)) yield return fault;
        }
    }

    /// <summary>Prefixes a message with the line number of the element.</summary>
    public static string WithLineNumber(XElement element, string message) =>
        $"line {((IXmlLineInfo)element).LineNumber}: {message}";

    /// <summary>The required attributes, optional attributes and allowed child elements of one element.</summary>
    private sealed record Form(string[] Required, string[] Optional, string[] Children)
    {
        public bool Allows(string attribute) =>
            attribute == "xmlns" || Required.Contains(attribute) || Optional.Contains(attribute);
    }
}
