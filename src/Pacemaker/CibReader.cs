using System.Globalization;
using System.Xml;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>Reads a CIB: Pacemaker's configuration of a cluster together with its state.</summary>
/// <remarks>
/// Each <see cref="CibElement"/> records which of its attributes and children have been read. Whatever remains unread
/// at the end is reported as unsupported, unless <c>IgnoreAttributes</c> has named it.
/// </remarks>
public static class CibReader
{
    /// <summary>The maximum length of a CIB, in characters.</summary>
    public const int MaxLength = 64 << 20;

    /// <summary>Parses a CIB into the scheduler's input, and lists the parts that are not supported.</summary>
    /// <remarks>
    /// <paramref name="now"/> is the time at which rules are evaluated, in Unix seconds. Zero means the CIB's
    /// <c>execution-date</c>, or the current time if it has none.
    /// </remarks>
    /// <exception cref="XmlException">The text is no CIB, or exceeds a limit.</exception>
    public static Cib Read(string text, long now) => Read(text, now, validateStructure: false);

    /// <summary>Like the public overload, but can also validate the structure of the CIB.</summary>
    /// <param name="text">The XML text of the CIB.</param>
    /// <param name="now">The time at which rules are evaluated, in Unix seconds, or zero for the default.</param>
    /// <param name="validateStructure">
    /// Whether to validate with <see cref="CibStructure"/>, as a user's file needs.
    /// </param>
    internal static Cib Read(string text, long now, bool validateStructure)
    {
        var (input, tree) = ReadTree(text, now);
        if (validateStructure) CibStructure.Check(tree.Root, input);
        input = input with { Options = PacemakerVersions.TranslateForScheduler(input.Options, tree.Root) };
        var remarks = PacemakerVersions.FindUnsupportedOptions(tree.Root).ToList();
        tree.Root.ReportUnread(remarks);
        return new Cib(input, [.. remarks.OrderBy(remark => remark.Line)]);
    }

    /// <summary>Parses a CIB into the scheduler's input, and also returns the element tree for an import.</summary>
    internal static (SchedulerInput Input, CibTree Tree) ReadTree(string text, long now)
    {
        var root = CibParser.Parse(text);
        // No plan depends on these attributes, so they must not be reported as unsupported.
        root.IgnoreAttributes(
            "admin_epoch", "epoch", "num_updates", "validate-with", "crm_feature_set", "cib-last-written",
            "update-origin", "update-client", "update-user", "remote-tls-port", "remote-clear-port", "ccm_transition",
            "generated", "num_peers", "cib_feature_revision", "ignore_dtd",
            "origin", "debug_source");
        // Read the attribute even if 'now' is given, because an unread attribute is reported as unsupported.
        var executionDate = root["execution-date"];
        if (now == 0)
        {
            var hasDate = long.TryParse(executionDate, CultureInfo.InvariantCulture, out var date);
            now = hasDate ? date : GetCurrentUnixSeconds();
        }

        var configuration = root.ReadChild("configuration");
        var attributeReader = new AttributeReader();
        var resourceReader = new ResourceReader(attributeReader, configuration, PacemakerVersions.IsAtLeast3(root));
        var definitions = resourceReader.Read();
        var constraints = new ConstraintReader(attributeReader, configuration, definitions);
        var status = new StatusReader(attributeReader, root.ReadChild("status"));
        var input = new SchedulerInput
        {
            IsOfPacemaker = true,
            Now = now,
            HasQuorum = root["have-quorum"] is not ("0" or "false"),
            // Pacemaker sets this attribute only in a partition that has had quorum at some time.
            HadQuorum = root["no-quorum-panic"] is "1" or "true",
            Coordinator = root["dc-uuid"],
            Options = attributeReader.ReadOptionBlocks(
                configuration?.ReadChild("crm_config")?.ReadChildren("cluster_property_set") ?? []),
            ResourceDefaults = attributeReader.ReadBlocks(configuration?.ReadChild("rsc_defaults"), "meta_attributes"),
            OperationDefaults = attributeReader.ReadBlocks(configuration?.ReadChild("op_defaults"), "meta_attributes"),
            Nodes = ReadNodes(attributeReader, configuration),
            Resources = definitions,
            Locations = constraints.Locations,
            Orders = constraints.Orders,
            Colocations = constraints.Colocations,
            TicketConstraints = constraints.Tickets,
            // A constraint that names a template applies to all resources that use it, just as with a tag.
            Tags = [.. constraints.Tags, .. resourceReader.Templates],
            Tickets = status.Tickets,
            Status = status.Nodes,
            Digest = ParameterDigest.Compute,
        };
        var alerts =
            configuration?.ReadChild("alerts")?.ReadChildren("alert")
                .Select(each => CibAlert.Read(each, attributeReader));
        var tree = new CibTree(root, attributeReader.Origins, ReadFencingLevels(configuration), [.. alerts ?? []]);
        return (input, tree);
    }

    private static List<CibFencingLevel> ReadFencingLevels(CibElement? configuration) =>
    [
        .. from level in configuration?.ReadChild("fencing-topology")?.ReadChildren("fencing-level") ?? []
           select new CibFencingLevel(
               level.IgnoreAttributes("id"),
               level.ParseAttribute("index", CibValue.ParseCount) ?? 0,
               level["target"],
               level["target-pattern"],
               (level["target-attribute"], level["target-value"]),
               level.GetText("devices").Split([',', ' '], StringSplitOptions.RemoveEmptyEntries)),
    ];

    private static long GetCurrentUnixSeconds() => DateTimeOffset.UtcNow.ToUnixTimeSeconds();

    private static List<NodeDefinition> ReadNodes(AttributeReader attributeReader, CibElement? configuration) =>
    [
        .. from node in configuration?.ReadChild("nodes")?.ReadChildren("node") ?? []
           let name = node.IgnoreAttributes("description").GetText("uname", node.Id)
           let kind =
               node.MatchWord("type", "member", "normal", "remote") == "remote" ? NodeKind.Remote : NodeKind.Member
           select attributeReader.RecordOrigin(node, new NodeDefinition(node.Id, name, kind)
           {
               Score = AttributeReader.ReadScore(node),
               Attributes = attributeReader.ReadBlocks(node, "instance_attributes"),
               Utilization = attributeReader.ReadBlocks(node, "utilization"),
           }),
    ];
}

/// <summary>The result of reading a CIB: the scheduler's input, and a list of the unsupported parts.</summary>
public sealed record Cib(SchedulerInput Input, IReadOnlyList<CibRemark> Unsupported);

/// <summary>The parts of a CIB that an import needs in addition to the scheduler's input.</summary>
/// <param name="Origins">
/// Maps each parsed object to the element that it came from. See <see cref="AttributeReader.Origins"/>.
/// </param>
internal sealed record CibTree(
    CibElement Root, IReadOnlyDictionary<object, CibElement> Origins, IReadOnlyList<CibFencingLevel> Levels,
    IReadOnlyList<CibAlert> Alerts);

/// <summary>
/// A fencing level: devices that must all succeed to fence a node. The target nodes are selected by name, pattern or
/// attribute.
/// </summary>
internal sealed record CibFencingLevel(
    CibElement Element, int Index, string? Target, string? Pattern, (string? Name, string? Value) Attribute,
    IReadOnlyList<string> Devices);
