using System.Xml;
using System.Xml.Linq;
using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Exports a cluster as the configuration files of Pacemaker, Corosync and SBD. The export then imports these files
/// again, and reports each difference from the original cluster. So a setting that the export does not handle cannot be
/// lost silently.
/// </summary>
internal sealed class ClusterExport
{
    /// <summary>The cluster properties that only Ocf knows, separated by blanks. They are not exported.</summary>
    private const string OcfOnlyProperties =
        "client-sessions fence-loop-window fencing-disarmed impaired-node-waits initial-cluster-state routers "
        + "sick-node-handover";

    private readonly List<string> _warnings = [];

    /// <exception cref="XmlException">No CIB can describe the cluster.</exception>
    public ClusterExport(ClusterConfiguration cluster)
    {
        // Some of Ocf's ids must change for Pacemaker. Devices and alerts are renamed now. Resources keep their ids
        // until the comparison below is done.
        var ids = new ExportedIds(cluster, _warnings);
        cluster = ids.RenameDevicesAndAlerts();
        var fencing = new FencingExport(cluster);
        var cib = BuildCib(fencing);
        Corosync = CorosyncWriter.Write(cluster);
        Sbd = fencing.BuildSbdFile();

        // Import the three files again. They have no file names.
        var reimported = ImportedCluster.Read(("", cib.ToString()), ("", Corosync), ("", Sbd ?? "")).Cluster;
        _warnings.AddRange(ExportLosses.Compare(cluster, reimported));
        ids.RenameResources(cib);
        Cib = cib + "\n";
        Notes = [.. fencing.GetMigrationNotes(), .. GetMigrationNotes(cluster)];
    }

    public string Cib { get; }

    public string Corosync { get; }

    /// <summary><c>/etc/sysconfig/sbd</c>; null without a watchdog or poison pill.</summary>
    public string? Sbd { get; }

    /// <summary>Warnings about settings that the files lack, or hold in a form that only Ocf obeys.</summary>
    public IReadOnlyList<string> Warnings => _warnings;

    /// <summary>Further steps that a migration to Pacemaker needs.</summary>
    public IReadOnlyList<string> Notes { get; }

    private static XElement BuildCib(FencingExport fencing)
    {
        var cluster = fencing.Cluster;
        var bundles = BundleExport.FindExportable(cluster);
        var description =
            ExportedCluster.Build(cluster, ResourceExport.Describe(cluster), [.. bundles.Select(each => each.Id)]);
        var portableOptions = description.Options.SelectMany(block => block.Values)
            .Where(each => !Leftovers.Matches(OcfOnlyProperties, each.Key)).Select(each => (each.Key, each.Value));

        // Adapt the description to Pacemaker: leave out what only Ocf knows, and add the fencing options and a
        // connection resource for each remote node.
        var cib = CibWriter.BuildTree(cluster, description with
        {
            Options = [ExportedCluster.CreateBlock([.. fencing.GetClusterOptions(), .. portableOptions])],
            Nodes = cluster.AllNodes
                .Select(id => AdaptNode(description.Nodes.First(each => each.Name == cluster.NameOf(id)), id)),
            Resources =
            [
                .. cluster.RemoteNodes.Select(id => CreateRemoteConnection(cluster.Nodes[id.Index])),
                .. description.Resources.Select(each => ResourceExport.WithoutOcfOnlyOptions(each, cluster)),
            ],
        });

        // A bundle was written as a clone. Replace each such clone with a bundle element.
        foreach (var bundle in bundles) bundle.ReplaceCloneIn(cib);
        // Use the standard id. Pacemaker's tools change only that set, and a second set could override it.
        cib.Descendants("cluster_property_set").Single().SetAttributeValue("id", ClusterImport.BootstrapSetId);
        // With an empty status section, crm_verify considers all nodes lost and fails.
        cib.Elements("status").Remove();
        Validate(cib);
        return cib;

        // A node that is attached to the cluster without being a member becomes a Pacemaker remote node. A member gets
        // its Corosync node id, which starts at 1.
        static NodeDefinition AdaptNode(NodeDefinition node, Kernel.NodeId id) =>
            node.IsAttached ? node with { Kind = NodeKind.Remote } : node with { Id = $"{id.Index + 1}" };
    }

    /// <summary>Returns the resource through which Pacemaker connects to a remote node.</summary>
    private static ResourceDefinition CreateRemoteConnection(NodeConfiguration node) =>
        new(ResourceKind.Primitive, node.Name)
        {
            Class = "ocf",
            Provider = "pacemaker",
            Type = "remote",
            Parameters = [ExportedCluster.CreateBlock([("server", node.Addresses.FirstOrDefault(node.Name))])],
            Operations =
            [
                new(Id: "", "monitor", IntervalMs: 30_000, Role.Unknown, Enabled: true, OnFail: null, "30s", Meta: []),
            ],
        };

    private static void Validate(XElement cib)
    {
        // A clone element has several children only if its instances differ from each other and can be promoted.
        // Pacemaker has no such clone. Separate clones are no substitute, because each would promote its own instance.
        foreach (var clone in cib.Descendants("clone"))
            if (clone.Elements().Count(each => each.Name.LocalName is "primitive" or "group") > 1)
                throw new XmlException(
                    $"the instances of {ClusterFiles.IdOf(clone)[..^SchedulerModel.CloneSuffix.Length]} differ and "
                    + "have roles, which no clone of Pacemaker can; give them the same parameters and constraints");

        // Reject characters that XML cannot hold. IsXmlChar rejects each half of a surrogate pair, so allow those too.
        foreach (var each in cib.Descendants().Attributes())
            if (each.Parent is { } element
                && !each.Value.All(character => XmlConvert.IsXmlChar(character) || char.IsSurrogate(character)))
                throw new XmlException(
                    $"'{element.Attribute("name")?.Value ?? element.Name.LocalName}' has a control "
                    + $"character, which XML "
                    + "cannot hold; remove it");
    }

    private static IEnumerable<string> GetMigrationNotes(ClusterConfiguration cluster)
    {
        // A stickiness of 0 with a total of 1 means that none is configured, and that Ocf's implicit minimum applies.
        if (cluster.Groups.Any(group => group is { Stickiness: 0, CloneOptions: null, TotalStickiness: 1 }))
            yield return "without a resource-stickiness Pacemaker moves resources to balance the nodes, which Ocf "
                + "does not; a stickiness of 1 prevents that";
        if (cluster.Quorum.Device is { } device)
            yield return $"Corosync cannot use Ocf's arbiter: run corosync-qnetd on {device.Arbiter.Host}";
        foreach (var node in cluster.RemoteNodes) yield return $"run pacemaker-remoted on {cluster.NameOf(node)}";
    }
}
