using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// The CIB configuration that is built up while pcs commands or pcs output are read, together with the remarks on them.
/// </summary>
internal sealed class PcsDraft
{
    private readonly XElement _configuration = CibText.NewConfiguration();

    // Every element that was added with an id. A deleted one stays here, but is no longer part of the configuration.
    private readonly Dictionary<string, XElement> _elementsById = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<XElement>> _locationsByResource = new(StringComparer.Ordinal);
    private readonly List<ImportRemark> _remarks = [];

    /// <summary>The settings outside the CIB: the node list, Corosync, SBD and Booth.</summary>
    public PcsSetup Setup { get; } = new();

    /// <summary>See <see cref="CibText.SkippedChecks"/>.</summary>
    public HashSet<(CibWord Resource, string Check)> SkippedChecks { get; } = [];

    /// <summary>See <see cref="CibText.HasSkippedCommands"/>.</summary>
    public bool HasSkippedCommands { get; set; }

    /// <summary>Returns a section of the configuration, such as <c>resources</c>, and adds it if needed.</summary>
    public XElement Section(string name) => _configuration.GetOrAddChild(name);

    /// <summary>Records a remark for the user about the line of <paramref name="place"/>.</summary>
    public void AddRemark(CibWord place, ImportImpact impact, string message) =>
        _remarks.Add(new ImportRemark(File: "", place.Line, message) { Impact = impact });

    /// <summary>Records a remark about something that the text leaves open and the importer has assumed.</summary>
    public void AddAssumption(CibWord place, ImportImpact impact, string message) =>
        _remarks.Add(new ImportRemark(File: "", place.Line, message) { Impact = impact, IsAssumption = true });

    /// <summary>Returns the element with this id, or null if it does not exist or was deleted.</summary>
    public XElement? Find(string id) =>
        _elementsById.GetValueOrDefault(id) is { } found && found.Ancestors().Contains(_configuration) ? found : null;

    /// <summary>Returns the element with this id. Throws if there is none of an acceptable kind.</summary>
    /// <param name="kinds">The element names that are acceptable.</param>
    public XElement Get(CibWord id, params string[] kinds)
    {
        if (Find(id.Text) is { } found && kinds.Contains(found.Name.LocalName)) return found;
        var expectedKinds = string.Join(" or ", kinds);
        throw new CibFault(id.Line, id.Column, $"no {expectedKinds} {id.DisplayText} is defined before this line")
        {
            Missing = (id.Text, expectedKinds),
        };
    }

    /// <summary>Adds an element to its parent, registers it under its id, and returns it.</summary>
    /// <param name="idPrefix">
    /// The basis of the generated id, if the element has none. As in pcs, a number is appended to make it unique.
    /// </param>
    public XElement Add(XElement parent, XElement element, string idPrefix = "")
    {
        if (element.Attribute("id")?.Value is not { } id)
        {
            idPrefix = string.Concat(idPrefix.Where(each => char.IsAsciiLetterOrDigit(each) || "-_.".Contains(each)));
            id = idPrefix;
            for (var number = 1; Find(id) is not null; number++) id = $"{idPrefix}-{number}";
            element.SetAttributeValue("id", id);
        }
        else if (Find(id) is { } first)
            throw CibWord.FindSourceWord(element)
                .CreateFault($"'{id}' is defined twice, first in line {CibWord.FindSourceWord(first).Line}");

        _elementsById[id] = element;
        parent.Add(element);
        if (element.Name.LocalName == "rsc_location") LocationsOf(element.AttributeText("rsc")).Add(element);
        return element;
    }

    /// <summary>
    /// Returns the locations that were added for a resource, including deleted ones. Locations with a pattern are
    /// listed under the empty name.
    /// </summary>
    public List<XElement> LocationsOf(string resource)
    {
        if (!_locationsByResource.TryGetValue(resource, out var locations))
        {
            locations = [];
            _locationsByResource[resource] = locations;
        }

        return locations;
    }

    /// <summary>Adds a constraint. If it has no id, one is built from its kind and its main attributes.</summary>
    public XElement AddConstraint(XElement constraint)
    {
        string[] idAttributes = constraint.Name.LocalName switch
        {
            "rsc_location" => ["rsc", "rsc-pattern", "node", "score"],
            "rsc_colocation" => ["rsc", "with-rsc", "score"],
            "rsc_order" => ["first", "then", "kind"],
            _ => ["ticket", "rsc", "rsc-role"],
        };
        // A missing attribute is left out of the id, except that an order without a kind counts as mandatory.
        var values =
            idAttributes.Select(part => constraint.Attribute(part)?.Value ?? (part == "kind" ? "mandatory" : null));
        var idPrefix = string.Join('-', values.OfType<string>().Prepend(constraint.Name.LocalName["rsc_".Length..]));
        return Add(Section("constraints"), constraint, idPrefix);
    }

    public XElement GetOrAddNode(CibWord name) => AssumedNodes.GetOrAddNode(_configuration, name);

    /// <summary>The set of properties or defaults that pcs changes if a command names none.</summary>
    public XElement GetOrAddDefaultSet(string section, CibWord place)
    {
        var parent = Section(section);
        if (parent.Elements().FirstOrDefault(each => each.Element("rule") is null) is { } existing) return existing;
        return section == "crm_config"
            ? Add(parent, place.CreateElement("cluster_property_set"), "cib-bootstrap-options")
            : Add(parent, place.CreateElement("meta_attributes"), $"{section}-meta_attributes");
    }

    /// <summary>Completes the draft with missing nodes and ids, and returns the result of the import.</summary>
    /// <param name="corosync">The corosync.conf that the user supplied with the text, if any.</param>
    public CibText Finish(CorosyncFile? corosync)
    {
        var remotes = AssumedNodes.RemotesIn(_configuration);
        // A text that lists no nodes only extends an existing cluster, whose nodes must then be inferred.
        var isPartial = Setup.Nodes.Count == 0;
        if (isPartial) _remarks.AddRange(AssumedNodes.AddTo(_configuration, corosync));
        foreach (var node in Section("nodes").Elements().Where(each => remotes.Contains(each.AttributeText("uname"))))
            node.SetAttributeValue("type", "remote");
        CrmLinker.AddIds(_configuration);
        return new CibText(_configuration, _remarks)
        {
            // Only members belong into corosync.conf. They are the nodes without a type.
            Corosync =
                Setup.BuildCorosyncFile(Section("nodes").Elements().Where(each => each.AttributeText("type") == "")),
            Sbd = Setup.Sbd,
            Booth = Setup.Booth,
            SkippedChecks = SkippedChecks,
            IsPartial = isPartial,
            HasSkippedCommands = HasSkippedCommands,
        };
    }
}
