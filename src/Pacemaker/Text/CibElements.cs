using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>XML helpers for the readers that build a CIB from crm or pcs text.</summary>
internal static class CibElements
{
    /// <summary>Returns the value of an attribute, or an empty string if it is missing.</summary>
    public static string AttributeText(this XElement element, string attribute) =>
        element.Attribute(attribute)?.Value ?? "";

    /// <summary>The child of that name, which is added if it is missing.</summary>
    public static XElement GetOrAddChild(this XElement parent, string name)
    {
        if (parent.Element(name) is { } existing) return existing;
        var child = new XElement(name);
        parent.Add(child);
        return child;
    }
}
