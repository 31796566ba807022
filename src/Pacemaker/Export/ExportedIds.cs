using System.Xml.Linq;
using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Pacemaker;

/// <summary>
/// Renames objects whose names are not valid CIB ids. An id must be unique and must not begin with a digit.
/// </summary>
internal sealed class ExportedIds(ClusterConfiguration cluster, List<string> warnings)
{
    // The ids that the CIB already uses: the set of cluster options, the remote nodes, and the groups with their
    // resources and clones. A group that is one instance of a unique clone is a copy of a pattern, whose ids count too.
    private readonly HashSet<string> _usedIds =
    [
        ClusterImport.BootstrapSetId, .. cluster.RemoteNodes.Select(cluster.NameOf),
        .. from topGroup in cluster.Groups
           from each in (ResourceGroup[])[topGroup, topGroup.Instance?.Owner.Pattern ?? topGroup]
           from id in each.Members.Select(member => member.Id).Concat([each.Id, each.Id + SchedulerModel.CloneSuffix])
           select id,
    ];

    /// <summary>
    /// Returns the cluster with valid ids for its fence devices and alerts. Pacemaker expects a fence_watchdog device
    /// to be named <c>watchdog</c>.
    /// </summary>
    public ClusterConfiguration RenameDevicesAndAlerts()
    {
        var renamed = cluster.WithDevices(device => device with
        {
            Id = ReserveId(
                "fence device", device.Id, device.Agent == FencingDevice.WatchdogAgent ? "watchdog" : device.Id),
        });
        return renamed with
        {
            Alerts = [.. cluster.Alerts.Select(alert => alert with { Id = ReserveId("alert", alert.Id, alert.Id) })],
        };
    }

    /// <summary>Renames the resources whose ids begin with a digit, and updates the constraints on them.</summary>
    public void RenameResources(XElement cib)
    {
        var references = cib.Descendants("constraints").Elements().SelectMany(ClusterFiles.GetResourceReferences)
            .ToLookup(each => each.Value);
        foreach (var id in cib.Descendants("resources").Descendants().Attributes("id"))
        {
            if (!char.IsAsciiDigit(id.Value[0])) continue;
            if (cluster.FindNode(id.Value) is not null)
                throw new System.Xml.XmlException($"the remote node {id.Value} needs a name that begins with a letter");
            var name = ReserveId("resource", id.Value, id.Value);
            foreach (var each in references[id.Value].Append(id)) each.Value = name;
        }
    }

    /// <summary>
    /// Reserves and returns a valid, unused id, by prefixing <paramref name="preferredId"/> with the first word of
    /// <paramref name="kind"/> as often as needed. Warns if the result differs from <paramref name="name"/>.
    /// </summary>
    private string ReserveId(string kind, string name, string preferredId)
    {
        var id = preferredId;
        while (char.IsAsciiDigit(id[0]) || !_usedIds.Add(id)) id = $"{kind.Split(' ')[0]}-{id}";
        if (id != name) warnings.Add($"the {kind} {name} is called {id} in the CIB: Pacemaker cannot use its name");
        return id;
    }
}
