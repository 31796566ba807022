using System.Globalization;
using System.Xml;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>Reads a CIB: Pacemaker's configuration of a cluster together with its state.</summary>
public static class CibReader
{
    /// <exception cref="XmlException">The text is no XML.</exception>
    public static Cib Read(string text, long now)
    {
        if (CibElement.Parse(text) is not { Name: "cib" } root)
            throw new XmlException("this is no CIB: its root must be <cib>");
        root.Without(
            "admin_epoch", "epoch", "num_updates", "validate-with", "crm_feature_set", "cib-last-written",
            "update-origin", "update-client", "update-user", "remote-tls-port", "remote-clear-port", "ccm_transition",
            "generated", "num_peers", "cib_feature_revision", "ignore_dtd",
            "origin", "debug_source");
        var recorded = root["execution-date"];
        if (now == 0) now = long.TryParse(recorded, CultureInfo.InvariantCulture, out var date) ? date : Today();
        var configuration = root.Child("configuration");
        var sets = new AttributeReader();
        var resources = new ResourceReader(sets, configuration);
        var constraints = new ConstraintReader(sets, configuration);
        var status = new StatusReader(sets, root.Child("status"));
        var input = new SchedulerInput
        {
            IsOfPacemaker = true,
            Now = now,
            HasQuorum = root["have-quorum"] is not ("0" or "false"),
            HadQuorum = root["no-quorum-panic"] is "1" or "true",
            Coordinator = root["dc-uuid"],
            Options = sets.Options(configuration?.Section("crm_config") ?? []),
            ResourceDefaults = sets.Blocks(configuration?.Child("rsc_defaults"), "meta_attributes"),
            OperationDefaults = sets.Blocks(configuration?.Child("op_defaults"), "meta_attributes"),
            Nodes = Nodes(sets, configuration),
            Resources = resources.Read(),
            Locations = constraints.Locations,
            Orders = constraints.Orders,
            Colocations = constraints.Colocations,
            TicketConstraints = constraints.Tickets,
            Tags = [.. constraints.Tags, .. resources.Templates],
            Tickets = status.Tickets,
            Status = status.Nodes,
            Digest = ParameterDigest.Of,
        };
        var levels = Levels(configuration);
        var remarks = new List<CibRemark>();
        root.Report(remarks);
        return new Cib(input, [.. remarks.OrderBy(remark => remark.Line)]) { FencingLevels = levels };
    }

    /// <summary>A level for a pattern or an attribute of nodes is left to be reported.</summary>
    private static List<CibFencingLevel> Levels(CibElement? configuration) =>
    [
        .. from level in configuration?.Section("fencing-topology") ?? []
           let target = level["target"]
           where target is not null
           orderby AttributeReader.Score(level["index"])
           select new CibFencingLevel(
               level.Id, target,
               level.Text("devices").Split(
                   ',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)),
    ];

    private static long Today() => DateTimeOffset.UtcNow.ToUnixTimeSeconds();

    private static List<NodeDefinition> Nodes(AttributeReader sets, CibElement? configuration) =>
    [
        .. from node in configuration?.Section("nodes") ?? []
           let name = node.Text("uname", node.Id)
           select new NodeDefinition(node.Id, name, node["type"] == "remote" ? NodeKind.Remote : NodeKind.Member)
           {
               Score = AttributeReader.Score(node["score"]),
               Attributes = sets.Blocks(node, "instance_attributes"),
               Utilization = sets.Blocks(node, "utilization"),
           },
    ];
}

/// <summary>A cluster as Pacemaker has it, and what of it is not supported.</summary>
public sealed record Cib(SchedulerInput Input, IReadOnlyList<CibRemark> Unsupported)
{
    /// <summary>Those that name their node, in the order in which they are tried.</summary>
    internal IReadOnlyList<CibFencingLevel> FencingLevels { get; init; } = [];
}

/// <summary>An element <c>fencing-level</c>: devices that are all needed to cut a node off.</summary>
internal sealed record CibFencingLevel(string Id, string Target, IReadOnlyList<string> Devices);
