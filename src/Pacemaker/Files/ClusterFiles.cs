using System.Xml.Linq;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Gives checks access to a cluster's CIB and <c>corosync.conf</c>. It keeps the XML with its line numbers, and
/// resolves templates, tags and inherited attributes.
/// </summary>
internal sealed class ClusterFiles
{
    private static readonly string[] ResourceKinds = ["primitive", "group", "clone", "master", "bundle"];

    private readonly XElement? _configuration;
    private readonly Dictionary<string, XElement> _elementsById;
    private readonly IDoctorTools _tools;

    public ClusterFiles(XElement cib, CorosyncFile? corosync, IDoctorTools tools)
    {
        _configuration = cib.Element("configuration");
        _tools = tools;
        Corosync = corosync;
        var referableElements = GetDescendants("resources")
            .Where(each => each.Name.LocalName == "template" || ResourceKinds.Contains(each.Name.LocalName))
            .Concat(_configuration?.Element("tags")?.Elements("tag") ?? []);
        // A faulty file may repeat an id. The first element with it counts.
        _elementsById = referableElements.GroupBy(IdOf)
            .ToDictionary(same => same.Key, same => same.First(), StringComparer.Ordinal);
        Resources = [.. GetDescendants("resources").Where(each => ResourceKinds.Contains(each.Name.LocalName))];
        Primitives = [.. Resources.Where(each => each.Name.LocalName == "primitive")];
        Constraints = [.. _configuration?.Element("constraints")?.Elements() ?? []];
        Nodes = [.. _configuration?.Element("nodes")?.Elements("node") ?? []];
        Members = [.. Nodes.Where(node => GetAttribute(node, "type") != "remote")];
    }

    /// <summary>Null if no <c>corosync.conf</c> was given.</summary>
    public CorosyncFile? Corosync { get; }

    /// <summary>Resources of all kinds. A nested resource comes after its container.</summary>
    public IReadOnlyList<XElement> Resources { get; }

    /// <summary>The single resources that have an agent, including the fence devices.</summary>
    public IReadOnlyList<XElement> Primitives { get; }

    public IReadOnlyList<XElement> Constraints { get; }

    public IReadOnlyList<XElement> Nodes { get; }

    /// <summary>The nodes other than remote nodes.</summary>
    public IReadOnlyList<XElement> Members { get; }

    /// <summary>The names of all nodes, including the remote and guest nodes that resources define.</summary>
    public IEnumerable<string> NodeNames => Nodes.Select(node => GetAttribute(node, "uname"))
        .Concat(Primitives.Where(each => TypeOf(each) == "remote").Select(IdOf))
        .Concat(Primitives.Select(each => FindMetaValue(each, "remote-node")).OfType<string>())
        .Where(name => name != "");

    public IEnumerable<XElement> FenceDevices =>
        field ??= [.. Primitives.Where(each => GetAttribute(each, "class") == "stonith")];

    /// <summary>The fence devices that are not disabled. Pacemaker does not fence with a disabled device.</summary>
    public IEnumerable<XElement> EnabledFenceDevices => FenceDevices.Where(
        each => !"Stopped".Equals(FindMetaValue(each, "target-role"), StringComparison.OrdinalIgnoreCase));

    /// <summary>What a constraint may name: resources, templates and tags.</summary>
    public IEnumerable<string> ReferableIds => _elementsById.Keys;

    /// <summary>The <c>configuration</c> element, or an empty one if the CIB has none.</summary>
    public XElement Configuration => _configuration ?? new XElement("configuration");

    public static string IdOf(XElement element) => GetAttribute(element, "id");

    public static string GetAttribute(XElement element, string attribute) => element.Attribute(attribute)?.Value ?? "";

    public XElement? Find(string id) => _elementsById.GetValueOrDefault(id);

    /// <summary>Returns a "did you mean" question with the closest known word, or null if none is close.</summary>
    public string? SuggestionFor(string word, IEnumerable<string> known) =>
        _tools.Nearest(word, known) is { } near ? $"did you mean '{near}'?" : null;

    /// <summary>Returns the resources that a name in a constraint stands for, expanding a tag or template.</summary>
    public IEnumerable<string> ExpandToResourceIds(string name)
    {
        if (Find(name) is not { } named) return [];
        if (named.Name.LocalName == "tag") return named.Elements("obj_ref").Select(IdOf);
        if (named.Name.LocalName == "template")
            return Primitives.Where(each => GetAttribute(each, "template") == name).Select(IdOf);
        return [name];
    }

    /// <summary>Returns the XML attributes in which a constraint names resources.</summary>
    public static IEnumerable<XAttribute> GetResourceReferences(XElement constraint) => constraint.Attributes()
        .Where(each => each.Name.LocalName is "rsc" or "with-rsc" or "first" or "then")
        .Concat(constraint.Descendants("resource_ref").Select(each => each.Attribute("id")).OfType<XAttribute>());

    /// <summary>The options of the whole cluster.</summary>
    public IEnumerable<XElement> Options => _configuration?.Element("crm_config")?.Descendants("nvpair") ?? [];

    /// <summary>Finds a cluster option under its Pacemaker 3 name, or else under its Pacemaker 2 name.</summary>
    /// <param name="name">The option's name in Pacemaker 2.</param>
    public XElement? FindOption(string name) =>
        Options.FirstOrDefault(each => GetAttribute(each, "name") == PacemakerVersions.NewName(name))
        ?? Options.FirstOrDefault(each => GetAttribute(each, "name") == name);

    /// <summary>
    /// Returns an option's name as the file spells it. A remedy has to use that name, because the newer name overrides
    /// the older.
    /// </summary>
    public string OptionNameInFile(string option) =>
        FindOption(option) is { } pair ? GetAttribute(pair, "name") : option;

    public bool IsOptionTrue(string option, bool defaultValue) =>
        FindOption(option) is { } pair ? Written.IsTrue(GetAttribute(pair, "value")) : defaultValue;

    /// <summary>
    /// Returns a meta attribute from the resource, its template, its containers or the resource defaults, in that
    /// order.
    /// </summary>
    public string? FindMetaValue(XElement resource, string name)
    {
        if (FindPairValue(resource, "meta_attributes", name) is { } value) return value;
        if (resource.Parent is { } container && ResourceKinds.Contains(container.Name.LocalName)
            && FindMetaValue(container, name) is { } inherited)
            return inherited;
        return _configuration?.Element("rsc_defaults")?.Descendants("nvpair")
            .Where(pair => GetAttribute(pair, "name") == name).Select(pair => GetAttribute(pair, "value"))
            .FirstOrDefault();
    }

    public string? FindParameterValue(XElement resource, string name) =>
        FindPairValue(resource, "instance_attributes", name);

    /// <summary>
    /// Returns the name-value pairs of a resource, followed by those of its template. <paramref name="kind"/> is the
    /// name of their sets, such as <c>meta_attributes</c>.
    /// </summary>
    public IEnumerable<XElement> GetPairs(XElement resource, string kind) => resource.Elements(kind)
        .Concat(FindTemplate(resource)?.Elements(kind) ?? []).SelectMany(set => set.Elements("nvpair"));

    public IEnumerable<XElement> GetOperations(XElement resource) => resource.Elements("operations")
        .Concat(FindTemplate(resource)?.Elements("operations") ?? []).Elements("op");

    /// <summary>Returns the agent type of a primitive or else of its template, or an empty string.</summary>
    public string TypeOf(XElement primitive)
    {
        if (GetAttribute(primitive, "type") is { Length: > 0 } type) return type;
        return FindTemplate(primitive) is { } template ? GetAttribute(template, "type") : "";
    }

    /// <summary>
    /// Returns the clone that contains a resource, or the resource itself if it is a clone. Returns null otherwise.
    /// </summary>
    public static XElement? CloneOf(XElement resource) =>
        resource.AncestorsAndSelf().FirstOrDefault(each => each.Name.LocalName is "clone" or "master");

    private XElement? FindTemplate(XElement resource) =>
        GetAttribute(resource, "template") is { Length: > 0 } name ? Find(name) : null;

    private string? FindPairValue(XElement resource, string kind, string name) =>
        GetPairs(resource, kind).Where(pair => GetAttribute(pair, "name") == name)
            .Select(pair => GetAttribute(pair, "value"))
            .FirstOrDefault();

    private IEnumerable<XElement> GetDescendants(string section) =>
        _configuration?.Element(section)?.Descendants() ?? [];
}
