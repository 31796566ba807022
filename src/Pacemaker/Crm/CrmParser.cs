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
    public void Apply(CibStatement statement, bool mayRedefine = false)
    {
        switch (statement.Keyword.Text)
        {
            case "monitor":
                CrmResources.ApplyMonitor(statement, FindResource);
                break;
            case "modgroup":
                CrmResources.ApplyModgroup(statement, FindResource);
                break;
            default:
                var elements = ParseElements(statement).ToList();
                statement.RequireEnd();
                foreach (var (section, element) in elements) AddToSection(section, element, mayRedefine);
                break;
        }
    }

    private XElement? FindResource(string id) => _elementsById.GetValueOrDefault(("resources", id));

    /// <summary>Parses a statement into the elements that it defines, each with the name of its CIB section.</summary>
    private static IEnumerable<(string Section, XElement Element)> ParseElements(CibStatement statement)
    {
        if (statement.Keyword.Text == "fencing_topology")
            return CrmSettings.ParseFencingLevels(statement).Select(level => ("fencing-topology", level));
        if (statement.Keyword.Text is "rsc_defaults" or "op_defaults")
        {
            var id = statement.Keyword.IsKeyword("op_defaults") ? "op-options" : "rsc-options";
            return [(statement.Keyword.Text, CrmSettings.ParseOptionSet(statement, "meta_attributes", id))];
        }

        var element = ParseElement(statement);
        if (GetSectionName(element) is { } section) return [(section, element)];
        // An xml statement may hold a whole section. Its children are then added one by one.
        var content = element.Elements().ToList();
        element.RemoveNodes();
        return content.Select(inner => (element.Name.LocalName, inner));
    }

    private static XElement ParseElement(CibStatement statement) => statement.Keyword.Text switch
    {
        "node" => CrmSettings.ParseNode(statement),
        "primitive" => CrmResources.ParsePrimitive(statement, "primitive"),
        "rsc_template" => CrmResources.ParsePrimitive(statement, "template"),
        "group" or "clone" => CrmResources.ParseContainer(statement, statement.Keyword.Text),
        "ms" or "master" => CrmResources.ParseContainer(statement, "master"),
        "bundle" => CrmResources.ParseBundle(statement),
        "location" => CrmConstraints.ParseLocation(statement),
        "colocation" or "collocation" => CrmConstraints.ParseColocation(statement),
        "order" => CrmConstraints.ParseOrder(statement),
        "rsc_ticket" => CrmConstraints.ParseTicket(statement),
        "property" => CrmSettings.ParseOptionSet(statement, "cluster_property_set", "cib-bootstrap-options"),
        "tag" => CrmSettings.ParseTag(statement),
        "alert" => CrmSettings.ParseAlert(statement),
        "role" => CrmSettings.ParseAcl(statement, "acl_role"),
        "user" or "acl_target" => CrmSettings.ParseAcl(statement, "acl_target"),
        "acl_group" => CrmSettings.ParseAcl(statement, "acl_group"),
        "xml" => ParseXml(statement),
        _ => throw statement.Keyword.CreateFault(
            $"{statement.Keyword.DisplayText} begins no statement of 'crm configure show'; remove the line, or "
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
        var other => throw CibWord.FindSourceWord(element).CreateFault(
            $"the text does not say where <{other}> belongs; use the output of 'cibadmin --query' instead"),
    };

    /// <summary>
    /// Parses an <c>xml</c> statement, which the crm shell prints for anything that its syntax cannot express.
    /// </summary>
    private static XElement ParseXml(CibStatement statement)
    {
        // The lexer returns each line of an xml statement as one word.
        var lines = new List<CibWord> { statement.Take("an XML element") };
        while (statement.TakeIf(_ => true) is { } line) lines.Add(line);
        var text = string.Join('\n', lines.Select(line => line.Text));
        try
        {
            // Validate the XML in a first pass, before a tree is built from it.
            using (var validatingReader = OpenReader())
            {
                while (validatingReader.Read())
                {
                    if (validatingReader.Depth > MaxXmlDepth)
                        throw lines[0].CreateFault($"this XML is nested deeper than {MaxXmlDepth} levels");
                    if (validatingReader.NodeType is not (XmlNodeType.Element or XmlNodeType.EndElement))
                        throw lines[0].CreateFault("this XML has text between its elements; remove it");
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
            throw lines[Math.Clamp(fault.LineNumber, 1, lines.Count) - 1]
                .CreateFault($"this is not XML: {fault.Message}");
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
        var sourceWord = CibWord.FindSourceWord(element);
        var section = _configuration.Element(sectionName);
        if (section is null)
        {
            // The new XML element remembers the source word, for error messages.
            section = sourceWord.CreateElement(sectionName);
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
        else throw sourceWord.CreateFault(
            $"'{id}' is defined twice, first in line {CibWord.FindSourceWord(existing).Line}");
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
