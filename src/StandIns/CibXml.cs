using System.Globalization;
using System.Xml;
using System.Xml.Linq;

namespace Ocf.StandIns;

/// <summary>
/// Helpers with which the stand-in tools parse, print and navigate a CIB, Pacemaker's XML document of configuration and
/// status.
/// </summary>
internal static class CibXml
{
    private const int MaxCharacters = 32 << 20;
    private const int MaxDepth = 100;

    public static XElement Load(string path)
    {
        using var file = File.OpenText(path);
        return Load(file);
    }

    public static XElement Load(TextReader input)
    {
        var text = new System.Text.StringBuilder();
        var block = new char[4096];
        while (input.Read(block) is > 0 and var length)
        {
            text.Append(block, 0, length);
            if (text.Length > MaxCharacters)
                throw new XmlException($"the XML is longer than {MaxCharacters >> 20} MiB");
        }

        return Parse(text.ToString());
    }

    public static XElement Parse(string text)
    {
        // Check the depth in a streaming pass, before building the tree.
        using var reader = XmlReader.Create(new StringReader(text));
        while (reader.Read())
            if (reader.Depth > MaxDepth)
                throw new XmlException($"the XML is nested deeper than {MaxDepth} elements");
        return XElement.Parse(text);
    }

    /// <summary>Formats XML exactly as Pacemaker prints it, because agents parse it with <c>sed</c>.</summary>
    public static string Format(XElement element)
    {
        // Make each empty element print as <a/>, and not as <a></a>.
        foreach (var empty in element.DescendantsAndSelf().Where(each => each.FirstNode is null)) empty.RemoveNodes();
        return element.ToString().Replace(" />", "/>");
    }

    /// <summary>Creates an element. <paramref name="pairs"/> alternates attribute names and their values.</summary>
    public static XElement Create(string name, params object[] pairs) =>
        new(name, pairs.Chunk(2).Select(pair => new XAttribute((string)pair[0], pair[1])));

    /// <summary>Returns the value of an attribute, or an empty string if there is no such attribute.</summary>
    public static string Get(this XElement element, string attribute) => element.Attribute(attribute)?.Value ?? "";

    public static int GetNumber(this XElement element, string attribute) =>
        int.TryParse(element.Get(attribute), CultureInfo.InvariantCulture, out var number) ? number : 0;

    public static bool IsTrue(string? text) => text?.ToLowerInvariant() is "true" or "on" or "yes" or "y" or "1";

    /// <summary>Returns the first child of that name. If there is none, adds one with these attributes.</summary>
    public static XElement GetOrAdd(this XElement parent, string name, params object[] pairs) =>
        parent.Element(name) ?? parent.AddChild(Create(name, pairs));

    /// <summary>Adds a child and returns it.</summary>
    public static XElement AddChild(this XElement parent, XElement child)
    {
        parent.Add(child);
        return child;
    }

    /// <summary>Returns a section of the CIB's configuration, and adds it if it is missing.</summary>
    public static XElement Section(this XElement cib, string name) => cib.GetOrAdd("configuration").GetOrAdd(name);

    public static XElement? FindById(this IEnumerable<XElement> elements, string id) =>
        elements.FirstOrDefault(each => each.Get("id") == id);

    public static IEnumerable<XElement> ResourcesIn(XElement cib) => cib.Section("resources").Descendants()
        .Where(each => each.Name.LocalName is "primitive" or "group" or "clone" or "master" or "bundle");

    /// <summary>Returns the value of the first <c>nvpair</c> of that name in these sets, or null.</summary>
    public static string? FindPairValue(IEnumerable<XElement> sets, string name) =>
        sets.Elements("nvpair").FirstOrDefault(pair => pair.Get("name") == name)?.Get("value");

    /// <summary>
    /// Returns a meta attribute of a resource, or the value that it inherits from its group or clone.
    /// </summary>
    public static string? FindMetaAttribute(XElement resource, string name) =>
        FindPairValue(resource.AncestorsAndSelf().Elements("meta_attributes"), name);
}
