using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>The text of <c>crm configure show</c> as a CIB, with the place in the text of each line of that.</summary>
internal sealed partial class CrmText
{
    public const int MaxLength = 4 << 20;

    private readonly List<CrmWord> _places = [];

    /// <exception cref="CrmFault">The text has a mistake.</exception>
    public CrmText(string text)
    {
        if (text.Length > MaxLength)
            throw new CrmFault(1, 1, "the text is larger than 4 MiB; use the output of 'cibadmin --query' instead");
        var configuration = CrmParser.Read(text);
        var cib = new XElement("cib", configuration, new XElement("status", OnlineNodes(configuration)));
        Xml = cib.ToString();
        AddPlaces(cib);
        Valueless =
        [
            .. from pair in configuration.Descendants("nvpair")
               where (pair.Attribute("value") ?? pair.Attribute("id-ref")) is null
               select CrmWord.Of(pair),
        ];
    }

    /// <summary>The text has no status, so here all nodes are online and nothing runs.</summary>
    public string Xml { get; }

    /// <summary>Names without a value. They are legal and have no effect, but may be misspelt keywords.</summary>
    public IReadOnlyList<CrmWord> Valueless { get; }

    public static bool IsMeant(string text) => new CrmLexer(text).Commands.Any(line => Statement().IsMatch(line));

    /// <param name="line">Of the XML, from 1.</param>
    public CrmWord? WordAt(int line) => _places.ElementAtOrDefault(line - 1);

    private static IEnumerable<XElement> OnlineNodes(XElement configuration) =>
        from node in configuration.Elements("nodes").Elements()
        where node.Attribute("type")?.Value != "remote"
        select CrmWord.Of(node).Element(
            "node_state", ("id", node.Attribute("id")?.Value), ("uname", node.Attribute("uname")?.Value),
            ("in_ccm", "true"), ("crmd", "online"), ("join", "member"), ("expected", "member"));

    /// <summary>Indented XML has a line for each start tag, and for each end tag behind children.</summary>
    private void AddPlaces(XElement element)
    {
        _places.Add(CrmWord.Of(element));
        foreach (var child in element.Elements()) AddPlaces(child);
        if (element.HasElements) _places.Add(CrmWord.Of(element));
    }

    [GeneratedRegex(
        @"^(node|primitive|rsc_template|group|clone|ms|bundle|location|colocation|order|property|rsc_defaults"
        + @"|op_defaults|fencing_topology|xml)\s+[^\s:{]")]
    private static partial Regex Statement();
}
