using System.Xml;
using System.Xml.Linq;
using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Pacemaker;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;
using static Ocf.Pacemaker.ClusterFiles;

namespace Ocf.TestbedCli;

/// <summary>
/// Describes the Pacemaker cluster from which a rehearsed cluster was imported, and maps Ocf's nodes and resources back
/// to the elements of its CIB, which is Pacemaker's XML configuration. If the input was a list of pcs or crmsh
/// commands, the CIB was generated from them.
/// </summary>
internal sealed class PacemakerOrigin
{
    // Two reasons, worded for the report, why the imported cluster may differ from the real one.
    public const string PartialInputReason = "the text lists no nodes, so it may show only a part of the cluster";

    public const string OmittedCommandReason = "the import has left out a command that may change the configuration";

    private readonly CibFile _cib;

    /// <summary>The configuration's elements, by the line of the input file that they come from.</summary>
    private readonly ILookup<int, XElement> _elementsByLine;

    public PacemakerOrigin(CibFile cib, (string Path, string Text)? corosync, ImportedCluster imported)
    {
        _cib = cib;
        Imported = imported;
        Input = CibReader.ReadTree(cib.Xml, now: 0).Input;
        Files = new ClusterFiles(
            XElement.Parse(cib.Xml, LoadOptions.SetLineInfo),
            corosync is var (path, text) ? new CorosyncFile(path, text) : null, new NoAgents());
        _elementsByLine =
            Files.Configuration.Descendants().ToLookup(each => cib.GetOriginalLine(((IXmlLineInfo)each).LineNumber));
        UsesCrm = cib.Dialect == CibDialect.Crm || (IsXml && Files.Configuration.Descendants().Any(SuggestsCrm));
    }

    /// <summary>The CIB as XML, and <c>corosync.conf</c> if it was given.</summary>
    public ClusterFiles Files { get; }

    /// <summary>The same CIB, parsed for the scheduler that applies Pacemaker's placement rules.</summary>
    public SchedulerInput Input { get; }

    public ImportedCluster Imported { get; }

    public ClusterConfiguration Cluster => Imported.Cluster;

    /// <summary>Whether the input is XML, the only form that is certain to have the ids of the operations.</summary>
    public bool IsXml => _cib.Dialect == CibDialect.Xml;

    /// <inheritdoc cref="CibText.IsPartial"/>
    public bool IsPartial => _cib.IsPartial;

    /// <inheritdoc cref="CibText.HasSkippedCommands"/>
    public bool HasOmittedCommands => _cib.HasSkippedCommands;

    /// <summary>Whether the administrator uses crmsh rather than pcs.</summary>
    public bool UsesCrm { get; }

    /// <summary>How long Pacemaker waits for SBD without a disk; null if the CIB gives no such time.</summary>
    public TimeSpan? WatchdogWait =>
        Files.IsOptionTrue("have-watchdog", defaultValue: true)
            ? CibValue.ParseTimeout(Option("stonith-watchdog-timeout"))
            : null;

    /// <summary>Whether the element was missing from the input, so that the import had to guess it.</summary>
    public bool IsGuess(XElement element) => _cib.IsGuess(((IXmlLineInfo)element).LineNumber);

    /// <summary>Returns the value of a cluster property; empty if it is not set.</summary>
    public string Option(string name) => Files.FindOption(name) is { } pair ? GetAttribute(pair, "value") : "";

    /// <summary>
    /// Returns the name that a node has in the Pacemaker cluster. <c>Imported.Names</c> maps Pacemaker's names to
    /// Ocf's, so it is searched backwards. A node without an entry has the same name in both.
    /// </summary>
    public string NameOf(NodeId node) => Imported.Names.Where(each => each.Value == Cluster.NameOf(node))
        .Select(each => each.Key).FirstOrDefault(Cluster.NameOf(node));

    /// <summary>
    /// Returns the CIB primitive of an Ocf resource; null if the import invented the resource, such as the container of
    /// a bundle.
    /// </summary>
    public XElement? PrimitiveOf(string id)
    {
        if (Files.Find(id) is { Name.LocalName: "primitive" } exactMatch) return exactMatch;
        return Files.Primitives.FirstOrDefault(each => NameSanitizer.Sanitize(IdOf(each)) == id)
            ?? Files.Primitives.FirstOrDefault(each => Imported.Names.GetValueOrDefault(IdOf(each)) == id);
    }

    /// <summary>
    /// Returns the outermost resource of a service (such as its clone or group), followed by all resources in it. Empty
    /// if the CIB has no such service.
    /// </summary>
    public XElement[] PartsOf(string service)
    {
        var element = Files.Find(service)
            ?? Files.Resources.FirstOrDefault(each => Imported.Names.GetValueOrDefault(IdOf(each)) == service);
        var outermost = element?.AncestorsAndSelf().LastOrDefault(IsResource);
        return outermost?.DescendantsAndSelf().Where(IsResource).ToArray() ?? [];
    }

    /// <summary>Returns the locations that keep a service off fixed nodes, each with those nodes.</summary>
    public IEnumerable<(LocationConstraint Ban, NodeSet Nodes)> BansOf(string service)
    {
        var ids = PartsOf(service).Select(IdOf).ToList();
        return from location in Input.Locations
               where location.Resources.SelectMany(Files.ExpandToResourceIds).Any(ids.Contains)
               let nodes = Cluster.AllNodes.Where(node => IsBanOn(location, node))
               where !nodes.IsEmpty
               select (location, nodes);
    }

    /// <summary>Returns whether a ban is left over from a manual move, as the prefix of its id shows.</summary>
    public static bool IsLeftover(LocationConstraint ban) => ban.Id.StartsWith("cli-ban-", StringComparison.Ordinal);

    /// <summary>Returns the nodes on which all bans of the service are left over from manual moves.</summary>
    public NodeSet GetNodesWithOnlyLeftoverBans(string service)
    {
        var bans = BansOf(service).ToList();
        return Cluster.AllNodes.Where(node =>
        {
            var bansOnNode = bans.FindAll(each => each.Nodes.Contains(node));
            return bansOnNode.Count > 0 && bansOnNode.TrueForAll(each => IsLeftover(each.Ban));
        });
    }

    /// <summary>
    /// Returns the import's first remark with the given impact on a line that has a matching element; null if there is
    /// none. Inherited remarks are skipped: they name a weakness that the CIB already has, and not a change.
    /// </summary>
    public ImportRemark? FindRemark(ImportImpact impact, Func<XElement, bool> matches)
    {
        return Imported.Remarks.FirstOrDefault(each =>
        {
            if (each.Impact != impact || each.IsInherited || each.File != _cib.Path) return false;
            var elementsOnLine = _elementsByLine[each.Line];
            return elementsOnLine.Any(matches) && !elementsOnLine.Any(IsHiddenPassword);
        });

        // The import remarks on a password that is masked or stored outside the CIB, but a simulation needs none.
        static bool IsHiddenPassword(XElement pair) => GetAttribute(pair, "value") is "******" or "lrm://";
    }

    /// <summary>
    /// Returns the import's first remark that affects the placement of these services, or of a constraint that names
    /// one.
    /// </summary>
    public ImportRemark? FindPlacementRemark(IEnumerable<RehearsedService> services)
    {
        var ids = services.SelectMany(each => PartsOf(each.Id)).Select(IdOf).ToHashSet();
        return FindRemark(ImportImpact.Placement, element => element.AncestorsAndSelf().Any(AffectsServices));

        bool AffectsServices(XElement part)
        {
            var isClusterWide = part.Name.LocalName is "crm_config" or "rsc_defaults" or "op_defaults";
            if (isClusterWide || ids.Contains(IdOf(part))) return true;
            return part.Parent?.Name == "constraints"
                && GetResourceReferences(part).SelectMany(name => Files.ExpandToResourceIds(name.Value))
                    .Any(ids.Contains);
        }
    }

    /// <summary>Returns the recurring monitor operations of a primitive, for all roles.</summary>
    public IEnumerable<XElement> MonitorsOf(XElement primitive) => Files.GetOperations(primitive)
        .Where(each =>
            GetAttribute(each, "name") == "monitor" && Written.Milliseconds(GetAttribute(each, "interval")) > 0);

    /// <summary>
    /// Returns the monitors of the role in which the primitive serves clients. A monitor without a role does not watch
    /// a promoted instance.
    /// </summary>
    public IEnumerable<XElement> ServingMonitorsOf(XElement primitive) => MonitorsOf(primitive).Where(each =>
    {
        var role = CibValue.ParseRole(GetAttribute(each, "role"));
        var watchesPromoted = role == Role.Promoted;
        return role != Role.Stopped && watchesPromoted == IsPromotable(primitive);
    });

    public bool IsPromotable(XElement primitive) => CloneOf(primitive) is { } clone
        && (clone.Name == "master" || Written.IsTrue(Files.FindMetaValue(clone, "promotable") ?? ""));

    /// <summary>
    /// Returns whether an element suggests that the administrator uses crmsh. XML does not say which tool wrote it, but
    /// these agents and ids come with SUSE's clusters and with crmsh's own setup.
    /// </summary>
    private static bool SuggestsCrm(XElement element) =>
        IdOf(element) is "rsc-options" or "op-options"
        || GetAttribute(element, "provider") == "suse"
        || GetAttribute(element, "type").StartsWith("external/", StringComparison.Ordinal);

    /// <summary>
    /// Returns whether the element is a resource. <c>Files.Find</c> does not find operations and attribute sets by
    /// their ids, which tells them apart from resources.
    /// </summary>
    private bool IsResource(XElement element) => Files.Find(IdOf(element)) == element;

    /// <summary>Returns whether the location gives the node a negative score, directly or by a fixed rule.</summary>
    private bool IsBanOn(LocationConstraint location, NodeId node)
    {
        if (location.Rules.Count == 0)
            return location.Score < 0 && string.Equals(location.Node, NameOf(node), StringComparison.OrdinalIgnoreCase);
        return location.Rules.Any(rule => rule.Score < 0 && IsFixed(rule) && MatchesNode(rule));

        // A fixed rule reads only a node's name or kind, so its result never changes.
        static bool IsFixed(Rule rule) => FixedFacts.Decide(rule);

        bool MatchesNode(Rule rule) =>
            FixedFacts.AppliesToNode(
                location with { Rules = [rule] }, Cluster.Nodes[node.Index] with { Name = NameOf(node) });
    }
}
