using System.Globalization;
using System.Xml;
using System.Xml.Linq;

namespace Ocf.StandIns;

/// <summary>Reads, prints and navigates the XML of the stand-ins.</summary>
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
            if (text.Append(block, 0, length).Length > MaxCharacters)
                throw new XmlException($"the XML is longer than {MaxCharacters >> 20} MiB");
        return Parse(text.ToString());
    }

    public static XElement Parse(string text)
    {
        using var reader = XmlReader.Create(new StringReader(text));
        while (reader.Read())
            if (reader.Depth > MaxDepth)
                throw new XmlException($"the XML is nested deeper than {MaxDepth} elements");
        return XElement.Parse(text);
    }

    /// <summary>Formats XML exactly as Pacemaker prints it, because agents parse it with <c>sed</c>.</summary>
    public static string Format(XElement element)
    {
        foreach (var empty in element.DescendantsAndSelf().Where(each => each.FirstNode is null)) empty.RemoveNodes();
        return element.ToString().Replace(" />", "/>");
    }

    /// <param name="pairs">Names and values of attributes, in turn.</param>
    public static XElement Create(string name, params object[] pairs) =>
        new(name, pairs.Chunk(2).Select(pair => new XAttribute((string)pair[0], pair[1])));

    /// <summary>Empty if there is no such attribute.</summary>
    public static string Get(this XElement element, string attribute) => element.Attribute(attribute)?.Value ?? "";

    public static int GetNumber(this XElement element, string attribute) =>
        int.TryParse(element.Get(attribute), CultureInfo.InvariantCulture, out var number) ? number : 0;

    public static bool IsTrue(string? text) => text?.ToLowerInvariant() is "true" or "on" or "yes" or "y" or "1";

    /// <summary>The first child of that name; it is added if there is none.</summary>
    public static XElement Ensure(this XElement parent, string name, params object[] pairs) =>
        parent.Element(name) ?? parent.Attach(Create(name, pairs));

    public static XElement Attach(this XElement parent, XElement child)
    {
        parent.Add(child);
        return child;
    }

    public static XElement Section(this XElement cib, string name) => cib.Ensure("configuration").Ensure(name);

    public static XElement? WithId(this IEnumerable<XElement> elements, string id) =>
        elements.FirstOrDefault(each => each.Get("id") == id);

    public static IEnumerable<XElement> ResourcesIn(XElement cib) => cib.Section("resources").Descendants()
        .Where(each => each.Name.LocalName is "primitive" or "group" or "clone" or "master" or "bundle");

    public static string? ValueOf(IEnumerable<XElement> sets, string name) =>
        sets.Elements("nvpair").FirstOrDefault(pair => pair.Get("name") == name)?.Get("value");

    /// <summary>
    /// Returns a meta attribute of a resource, or the value that it inherits from its group or clone.
    /// </summary>
    public static string? MetaOf(XElement resource, string name) =>
        ValueOf(resource.AncestorsAndSelf().Elements("meta_attributes"), name);
}
