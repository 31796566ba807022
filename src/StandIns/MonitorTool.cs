using System.Xml.Linq;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.StandIns;

/// <summary>
/// The stand-in for Pacemaker's <c>crm_mon</c>. It prints the status in either of that tool's two XML formats, or the
/// list of nodes as text.
/// </summary>
internal static class MonitorTool
{
    /// <summary>The release of Pacemaker whose tools the stand-ins are compared with.</summary>
    public const string Version = "2.1.5";

    public static async Task RunAsync(ToolCall call, ICibStore store, TextWriter output)
    {
        var cib = await store.ReadAsync();
        var status = new ClusterStatus(
            View: 0, CibXml.IsTrue(cib.Get("have-quorum")), [.. CibStatus.ReadNodes(cib)], [.. ReadResources(cib)])
        {
            Details = StatusDetails.Empty with { Bans = [.. ReadBans(cib)] },
        };
        var isXmlRequested = call.Has("as-xml") || call["output-as"] == "xml";
        if (isXmlRequested) WriteXml(call, cib, status, output);
        else WriteText(call, cib, status, output);
    }

    /// <summary>Whether the node is to be shown. All nodes are, unless <c>--node</c> selects one.</summary>
    private static bool IsSelected(ToolCall call, string node) =>
        call["node"] is not { } selectedNode || selectedNode.Equals(node, StringComparison.OrdinalIgnoreCase);

    private static void WriteText(ToolCall call, XElement cib, ClusterStatus status, TextWriter output)
    {
        // Without fencing a lost node counts as off, and not as unclean.
        var isFencingEnabled =
            CibXml.IsTrue(CibXml.FindPairValue(cib.Section("crm_config").Elements(), "stonith-enabled") ?? "1");
        var nodes = status.Nodes.Select(node => node with { IsUnclean = node.IsUnclean && isFencingEnabled });
        WriteNodes(status, [.. nodes.Where(node => IsSelected(call, node.Name))], output);
    }

    /// <summary>Builds the XML of <c>ocf status</c>, and adapts it to the CIB and to the options of the call.</summary>
    private static void WriteXml(ToolCall call, XElement cib, ClusterStatus status, TextWriter output)
    {
        var result = StatusXml.Build(status, DateTimeOffset.UtcNow);
        // The CIB has no histories, and an empty one would claim that nothing has failed.
        result.Elements().Where(each => $"{each.Name}" is "node_history" or "failures" or "fence_history").Remove();
        result.GetOrAdd("resources").AddAfterSelf(BuildNodeAttributes(cib));
        result.SetAttributeValue("request", call.ToString());
        // The status that was read from the CIB names no coordinator (Pacemaker's DC), so fill that in.
        if (result.GetOrAdd("nodes").Elements().FindById(cib.Get("dc-uuid")) is { } coordinator)
        {
            coordinator.SetAttributeValue("is_dc", true);
            result.GetOrAdd("summary").GetOrAdd("current_dc").ReplaceWith(CibXml.Create(
                "current_dc", "present", true, "version", Version, "name", coordinator.Get("name"),
                "id", coordinator.Get("id"), "with_quorum", status.IsQuorate));
        }

        if (call.ListsOnlyNodes) result.Elements().Where(each => $"{each.Name}" is not ("nodes" or "status")).Remove();
        result.GetOrAdd("nodes").Elements().Where(node => !IsSelected(call, node.Get("name"))).Remove();
        // The legacy format (--as-xml) has another root, and lacks the final status element.
        if (call.Has("as-xml"))
            result = new("crm_mon", new XAttribute("version", Version), result.Elements().SkipLast(1));
        output.WriteLine(CibXml.Format(result));
    }

    /// <summary>
    /// Writes the node list as text. A node in an unusual state gets its own line, so that an agent does not find it
    /// among the online nodes.
    /// </summary>
    private static void WriteNodes(ClusterStatus status, NodeSummary[] nodes, TextWriter output)
    {
        if (nodes.Length > 0) output.WriteLine("Node List:");
        nodes = [.. nodes.OrderBy(node => node.Name, StringComparer.OrdinalIgnoreCase)];
        var byState = nodes.ToLookup(DescribeState);
        foreach (var node in nodes.Where(node => DescribeState(node) is not ("Online" or "OFFLINE")))
            output.WriteLine($"  * {(node.IsRemote ? "Remote" : "")}Node {node.Name}: {DescribeState(node)}");
        // The other nodes share one line for each state: first the cluster nodes, and then the remote nodes.
        foreach (var isRemote in (bool[])[false, true])
        foreach (var state in (string[])["Online", "OFFLINE"])
        {
            var names = byState[state].Where(node => node.IsRemote == isRemote).Select(node => node.Name).ToList();
            if (names.Count > 0)
                output.WriteLine($"  * {(isRemote ? "Remote" : "")}{state}: [ {string.Join(' ', names)} ]");
        }

        string DescribeState(NodeSummary node) => node switch
        {
            { IsUnclean: true } => "UNCLEAN (offline)",
            { IsMember: false, IsStandby: true } => "OFFLINE (standby)",
            { IsMember: false, IsInMaintenance: true } => "OFFLINE (maintenance)",
            { IsMember: false } => "OFFLINE",
            { IsStandby: true }
                when status.Resources.Any(each => each.Instances.Any(instance => instance.Node == node.Name)) =>
                "standby (with active resources)",
            { IsStandby: true } => "standby",
            { IsInMaintenance: true } => "maintenance",
            _ => "Online",
        };
    }

    private static IEnumerable<ResourceSummary> ReadResources(XElement cib) =>
        from primitive in cib.Section("resources").Descendants("primitive")
        where primitive.Get("class") != "stonith"
        let id = primitive.Get("id")
        let clone = primitive.Ancestors("clone").FirstOrDefault()
        let groupId = primitive.Ancestors("group").FirstOrDefault()?.Get("id") ?? id
        let agent = $"{primitive.Get("class")}:{primitive.Get("provider")}:{primitive.Get("type")}".Replace("::", ":")
        select new ResourceSummary(
            id,
            groupId,
            IsDisabled: CibXml.FindMetaAttribute(primitive, "target-role") == "Stopped",
            IsManaged: CibXml.IsTrue(CibXml.FindMetaAttribute(primitive, "is-managed") ?? "true"),
            Obstacle: "",
            [.. CibStatus.ReadInstances(cib, id)],
            agent,
            MigrationThreshold: 0,
            clone is null ? null : ReadClone(clone));

    private static CloneSummary ReadClone(XElement clone) => new(
        clone.Get("id"),
        CibXml.IsTrue(CibXml.FindMetaAttribute(clone, "globally-unique")),
        CibXml.IsTrue(CibXml.FindMetaAttribute(clone, "promotable")));

    /// <summary>
    /// Reads the bans: each location constraint with a negative score, and one for each node on which a rule of DRBD's
    /// fence-peer handler forbids promotion.
    /// </summary>
    private static IEnumerable<LocationSummary> ReadBans(XElement cib)
    {
        foreach (var location in cib.Section("constraints").Elements("rsc_location"))
        {
            var resource = location.Get("rsc");
            if (location.Get("score") is ['-', ..] score)
                yield return new(
                    location.Get("id"), resource, location.Get("node"), Score.Parse(score) ?? 0,
                    IsPromotedOnly: location.Get("role") is "Promoted" or "Master");

            // BanConstraint recognizes the rule that DRBD's handler writes.
            if (BanConstraint.Read(location, cib) is not { } ban) continue;
            foreach (var node in CibStatus.ReadNodes(cib).Where(each => ban.BansNode(each.Name)))
                yield return new(
                    location.GetOrAdd("rule").Get("id"), resource, node.Name, Score.MinusInfinity,
                    IsPromotedOnly: true);
        }
    }

    private static XElement BuildNodeAttributes(XElement cib) => new(
        "node_attributes",
        from each in CibAttributes.Read(cib)
        where each.Name.Scope is AttributeName.Transient or AttributeName.Permanent
        orderby each.Name.Name
        group CibXml.Create("attribute", "name", each.Name.Name, "value", each.Value) by each.Name.Owner into node
        orderby node.Key
        select new XElement("node", new XAttribute("name", node.Key), node));
}
