using System.Xml;
using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>Reads the text of <c>crm configure show</c>, as crm(8) describes it, into the sections of a CIB.</summary>
internal sealed class CrmParser
{
    private const int MaxXmlDepth = 40;

    private readonly XElement _configuration = CibText.NewConfiguration();

    // The elements of _configuration that have an id, by their section and id.
    private readonly Dictionary<(string Section, string Id), XElement> _elementsById = [];

    public XElement Configuration => _configuration;

    /// <summary>Parses one statement and applies it to <see cref="Configuration"/>.</summary>
    /// <param name="mayRedefine">Whether the statement replaces an earlier one with the same id.</param>
    /// <exception cref="CibFault">The statement has a mistake.</exception>
    public void Apply(CibStatement words, bool mayRedefine = false)
    {
        switch (words.Keyword.Text)
        {
            case "monitor":
                CrmResources.ApplyMonitor(words, FindResource);
                break;
            case "modgroup":
                CrmResources.ApplyModgroup(words, FindResource);
                break;
            default:
                var elements = ParseElements(words).ToList();
                words.RequireEnd();
                foreach (var (section, element) in elements) AddToSection(section, element, mayRedefine);
                break;
        }
    }

    private XElement? FindResource(string id) => _elementsById.GetValueOrDefault(("resources", id));

    /// <summary>Parses a statement into the elements that it defines, each with the name of its CIB section.</summary>
    private static IEnumerable<(string Section, XElement Element)> ParseElements(CibStatement words)
    {
        if (words.Keyword.Text == "fencing_topology")
            return CrmSettings.ParseFencingLevels(words).Select(level => ("fencing-topology", level));
        if (words.Keyword.Text is "rsc_defaults" or "op_defaults")
        {
            var id = words.Keyword.Is("op_defaults") ? "op-options" : "rsc-options";
            return [(words.Keyword.Text, CrmSettings.ParseOptionSet(words, "meta_attributes", id))];
        }

        var element = ParseElement(words);
        if (GetSectionName(element) is { } section) return [(section, element)];
        // An xml statement may hold a whole section. Its children are then added one by one.
        var content = element.Elements().ToList();
        element.RemoveNodes();
        return content.Select(inner => (element.Name.LocalName, inner));
    }

    private static XElement ParseElement(CibStatement words) => words.Keyword.Text switch
    {
        "node" => CrmSettings.ParseNode(words),
        "primitive" => CrmResources.ParsePrimitive(words, "primitive"),
        "rsc_template" => CrmResources.ParsePrimitive(words, "template"),
        "group" or "clone" => CrmResources.ParseContainer(words, words.Keyword.Text),
        "ms" or "master" => CrmResources.ParseContainer(words, "master"),
        "bundle" => CrmResources.ParseBundle(words),
        "location" => CrmConstraints.ParseLocation(words),
        "colocation" or "collocation" => CrmConstraints.ParseColocation(words),
        "order" => CrmConstraints.ParseOrder(words),
        "rsc_ticket" => CrmConstraints.ParseTicket(words),
        "property" => CrmSettings.ParseOptionSet(words, "cluster_property_set", "cib-bootstrap-options"),
        "tag" => CrmSettings.ParseTag(words),
        "alert" => CrmSettings.ParseAlert(words),
        "role" => CrmSettings.ParseAcl(words, "acl_role"),
        "user" or "acl_target" => CrmSettings.ParseAcl(words, "acl_target"),
        "acl_group" => CrmSettings.ParseAcl(words, "acl_group"),
        "xml" => ParseXml(words),
        _ => throw words.Keyword.Fault(
            $"{words.Keyword.DisplayText} begins no statement of 'crm configure show'; remove the line, or "
            + $"end the line "
            + "before it with a backslash"),
    };

    /// <summary>
    /// Returns the CIB section in which an element belongs, or null if the element is itself a section.
    /// </summary>
    private static string? GetSectionName(XElement element) => element.Name.LocalName switch
    {
        "node" => "nodes",
        "primitive" or "template" or "group" or "clone" or "master" or "bundle" => "resources",
        "rsc_location" or "rsc_colocation" or "rsc_order" or "rsc_ticket" => "constraints",
        "cluster_property_set" => "crm_config",
        "tag" => "tags",
        "alert" => "alerts",
        "acl_role" or "acl_target" or "acl_group" or "acl_user" => "acls",
        "resources" or "constraints" or "fencing-topology" or "rsc_defaults" or "op_defaults" => null,
        var other => throw CibWord.SourceOf(element).Fault(
            $"the text does not say where <{other}> belongs; use the output of 'cibadmin --query' instead"),
    };

    /// <summary>
    /// Parses an <c>xml</c> statement, which the crm shell prints for anything that its syntax cannot express.
    /// </summary>
    private static XElement ParseXml(CibStatement words)
    {
        // The lexer returns each line of an xml statement as one word.
        var lines = new List<CibWord> { words.Take("an XML element") };
        while (words.TakeIf(_ => true) is { } line) lines.Add(line);
        var text = string.Join('\n', lines.Select(line => line.Text));
        try
        {
            // Validate the XML in a first pass, before a tree is built from it.
            using (var validatingReader = OpenReader())
            {
                while (validatingReader.Read())
                {
                    if (validatingReader.Depth > MaxXmlDepth)
                        throw lines[0].Fault($"this XML is nested deeper than {MaxXmlDepth} levels");
                    if (validatingReader.NodeType is not (XmlNodeType.Element or XmlNodeType.EndElement))
                        throw lines[0].Fault("this XML has text between its elements; remove it");
                }
            }

            using var reader = OpenReader();
            var root = XElement.Load(reader, LoadOptions.SetLineInfo);
            // Each element remembers its source line, for error messages.
            foreach (var element in root.DescendantsAndSelf())
                element.AddAnnotation(lines[((IXmlLineInfo)element).LineNumber - 1]);
            return root;
        }
        catch (XmlException fault)
        {
            throw lines[Math.Clamp(fault.LineNumber, 1, lines.Count) - 1].Fault($"this is not XML: {fault.Message}");
        }

        XmlReader OpenReader() => XmlReader.Create(
            new StringReader(text), new XmlReaderSettings { IgnoreComments = true, IgnoreWhitespace = true });
    }

    /// <summary>
    /// Adds an element to a section, which is created if needed. If the section already has an element with that id,
    /// the new one is merged into it, replaces it, or is an error.
    /// </summary>
    private void AddToSection(string sectionName, XElement element, bool mayRedefine)
    {
        var word = CibWord.SourceOf(element);
        var section = _configuration.Element(sectionName);
        if (section is null)
        {
            // The new XML element remembers the source word, for error messages.
            section = word.Element(sectionName);
            _configuration.Add(section);
        }

        // An element without an id, or with a new id, is simply appended.
        if (element.Attribute("id")?.Value is not { } id || _elementsById.TryAdd((sectionName, id), element))
        {
            section.Add(element);
            return;
        }

        var existing = _elementsById[(sectionName, id)];

        // Only sets of options or defaults are merged, and only if the later set has no score or rule.
        var isMergeable = sectionName is "crm_config" or "rsc_defaults" or "op_defaults"
            && element.Attribute("score") is null && element.Element("rule") is null;
        if (isMergeable) MergeSet(existing, element);
        else if (mayRedefine)
        {
            existing.ReplaceWith(element);
            _elementsById[(sectionName, id)] = element;
        }
        else throw word.Fault($"'{id}' is defined twice, first in line {CibWord.SourceOf(existing).Line}");
    }

    /// <summary>
    /// Merges a later attribute set into an existing one. A script sets properties one by one, and the last value wins.
    /// </summary>
    private static void MergeSet(XElement set, XElement later)
    {
        var pairs = later.Elements().ToList();
        var names = pairs.Select(pair => pair.Attribute("name")?.Value).OfType<string>().ToHashSet();
        later.RemoveNodes();
        set.Elements().Where(pair => pair.Attribute("name") is { } name && names.Contains(name.Value)).Remove();
        set.Add(pairs);
    }
}
