using System.Xml.Linq;
using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>Writes a <see cref="ClusterDescription"/> as a CIB, which Pacemaker's tools and ours read.</summary>
/// <remarks>
/// A CIB is Pacemaker's XML document with the configuration and the state of a cluster. Most elements are built with
/// <see cref="CreateElement"/>, to which a pair such as <c>("id", "web")</c> is an attribute, and null is nothing.
/// </remarks>
public sealed class CibWriter
{
    // The ids of the resources and alerts, which a generated id must not repeat.
    private readonly HashSet<string> _reservedIds = [];

    // The number in the last generated id, which has the form "Ocf-NUMBER".
    private int _lastIdNumber;

    private CibWriter()
    {
    }

    /// <summary>Returns a CIB with the nodes, resources, constraints and status of the input.</summary>
    public static string Write(SchedulerInput input) => new CibWriter().BuildCib(input).ToString();

    /// <summary>
    /// Returns a CIB for a cluster's configuration, including its fence devices. A CIB has no addresses, votes or
    /// timing.
    /// </summary>
    public static string Write(ClusterConfiguration cluster) =>
        BuildTree(cluster, ExportedCluster.Build(cluster, ClusterDescription.Of(cluster), bundles: [])).ToString();

    /// <summary>Builds the XML tree of the input, and adds the cluster's fencing levels and alerts.</summary>
    internal static XElement BuildTree(ClusterConfiguration cluster, SchedulerInput input)
    {
        var writer = new CibWriter();
        writer._reservedIds
            .UnionWith(cluster.Alerts.Select(each => each.Id).Concat(input.Resources.SelectMany(CollectIds)));

        // The fencing levels are numbered from 1 for each target node.
        var levels = cluster.Topology
            .GroupBy(level => level.Target)
            .SelectMany(levelsOfNode => levelsOfNode.Select((level, i) => writer.CreateElement(
                "fencing-level", ("target", cluster.NameOf(level.Target)), ("index", i + 1),
                ("devices", string.Join(',', level.Devices.Select(device => device.Id))))));
        var topology = cluster.Topology.Count == 0 ? null : new XElement("fencing-topology", levels);
        var alerts =
            cluster.Alerts.Count == 0 ? null : new XElement("alerts", cluster.Alerts.Select(writer.BuildAlert));
        var defaults = writer.BuildAttributeSet("meta_attributes", input.ResourceDefaults);
        return writer.BuildCib(
            input, topology, alerts, defaults is null ? null : new XElement("rsc_defaults", defaults));

        static IEnumerable<string> CollectIds(ResourceDefinition each) =>
            each.Children.SelectMany(CollectIds).Append(each.Id);
    }

    /// <summary>Builds the root element, and appends <paramref name="sections"/> to its configuration.</summary>
    private XElement BuildCib(SchedulerInput input, params XElement?[] sections)
    {
        var options = new XElement("crm_config", BuildAttributeSet("cluster_property_set", input.Options));
        var nodes = new XElement("nodes", input.Nodes.Select(node => CreateElement(
            "node", ("id", node.Id), ("uname", node.Name), BuildAttributeSet("instance_attributes", node.Attributes),
            BuildAttributeSet("utilization", node.Utilization),
            node.Kind == NodeKind.Remote ? ("type", "remote") : null)));
        var resources = new XElement("resources", input.Resources.Select(BuildResource));
        var configuration = new XElement("configuration", options, nodes, resources, BuildConstraints(input), sections);

        var ticketStates = input.Tickets.Select(each =>
            CreateElement("ticket_state", ("id", each.Id), ("granted", each.Granted), ("standby", each.Standby)));
        var tickets = input.Tickets.Count == 0 ? null : new XElement("tickets", ticketStates);
        var status = new XElement("status", input.Status.Select(BuildNodeState), tickets);

        // The root element must have no id. Passing an empty one removes the id that CreateElement generates.
        return CreateElement(
            "cib", ("id", ""), ("validate-with", "pacemaker-3.9"), ("admin_epoch", 0), ("epoch", 1), ("num_updates", 0),
            ("have-quorum", input.HasQuorum), configuration, status);
    }

    private XElement BuildAlert(Alert alert) => CreateElement(
        "alert", ("id", alert.Id), ("path", alert.Path), BuildAlertOptions(alert.Options),
        new XElement("select", alert.Kinds.Select(kind => new XElement(
            CibAlert.GetSelectorElementName(kind),
            kind == AlertKind.Attributes
                ? alert.Attributes.Select(item => CreateElement("attribute", ("name", item)))
                : null))),
        alert.Recipients.Select(
            item => CreateElement("recipient", new XAttribute("value", item.Value), BuildAlertOptions(item.Options))));

    private XElement?[] BuildAlertOptions(AlertOptions options)
    {
        KeyValuePair<string, string>[] meta =
        [
            new("enabled", options.IsEnabled ? "true" : "false"), new("timestamp-format", options.TimestampFormat),
            new("timeout", $"{(long)options.Timeout.TotalMilliseconds}ms"),
        ];
        return
        [
            BuildAttributeSet("meta_attributes", [new(Id: "", Score: 0, Rule: null, meta)]),
            BuildAttributeSet("instance_attributes", [new(Id: "", Score: 0, Rule: null, options.Parameters)]),
        ];
    }

    private XElement BuildResource(ResourceDefinition resource)
    {
        var operations = resource.Operations.Select(each => CreateElement(
            "op", ("name", each.Name), ("interval", $"{each.IntervalMs}ms"), ("timeout", each.Timeout),
            ("role", each.Role), ("on-fail", each.OnFail), BuildAttributeSet("meta_attributes", each.Meta),
            BuildAttributeSet("instance_attributes", each.Parameters)));
        return CreateElement(
            resource.Kind.ToString().ToLowerInvariant(), ("id", resource.Id), ("class", resource.Class),
            ("provider", resource.Provider), ("type", resource.Type),
            BuildAttributeSet("instance_attributes", resource.Parameters),
            BuildAttributeSet("meta_attributes", resource.Meta), BuildAttributeSet("utilization", resource.Utilization),
            resource.Operations.Count == 0 ? null : new XElement("operations", operations),
            resource.Children.Select(BuildResource));
    }

    private XElement BuildConstraints(SchedulerInput input)
    {
        // A location has either a node with a score and a role, or rules that each have their own score and role.
        var locations = input.Locations.Select(each => CreateElement(
            "rsc_location", ("rsc", each.Resources.Single()), ("node", each.Node),
            each.Node is null ? null : ("score", each.Score), each.Node is null ? null : ("role", each.Role),
            each.Discovery == LocationConstraint.Always ? null : ("resource-discovery", each.Discovery),
            // For a location with rules, the CIB has the role as an attribute of each rule.
            each.Rules.Select(rule => BuildRule(rule with { Role = each.Role }))));
        var colocations = input.Colocations.Select(each => CreateElement(
            "rsc_colocation", ("rsc", each.Dependent), ("rsc-role", each.DependentRole), ("with-rsc", each.Primary),
            ("with-rsc-role", each.PrimaryRole), ("score", each.Score), ("node-attribute", each.NodeAttribute),
            ("influence", each.Influence)));
        var orders = input.Orders.Select(BuildOrder);
        var tickets = input.TicketConstraints.Select(each => CreateElement(
            "rsc_ticket", ("rsc", each.Resource), ("rsc-role", each.Role), ("ticket", each.Ticket),
            ("loss-policy", each.LossPolicy)));
        return new XElement("constraints", locations, colocations, orders, tickets);
    }

    private XElement BuildOrder(OrderConstraint order) => order.Sets.Count == 0
        ? CreateElement(
            "rsc_order", ("first", order.First), ("first-action", order.FirstAction), ("then", order.Then),
            ("then-action", order.ThenAction), ("kind", order.Kind), ("symmetrical", order.Symmetrical),
            order.RequireAll ? null : ("require-all", false))
        : CreateElement(
            "rsc_order", ("kind", order.Kind), ("symmetrical", order.Symmetrical),
            order.Sets.Select(set => CreateElement(
                "resource_set", ("sequential", set.Sequential), ("require-all", set.RequireAll), ("action", set.Action),
                set.Resources.Select(id => CreateElement("resource_ref", ("id", id))))));

    private XElement BuildRule(Rule rule) => CreateElement(
        "rule", ("boolean-op", rule.Any ? "or" : "and"), ("role", rule.Role), ("score-attribute", rule.ScoreAttribute),
        rule.ScoreAttribute is null ? ("score", rule.Score) : null, rule.Conditions.Select(BuildCondition));

    private XElement BuildCondition(Condition condition) => condition switch
    {
        NestedCondition nested => BuildRule(nested.Rule),
        AttributeCondition each => CreateElement(
            "expression", ("attribute", each.Attribute), ("operation", each.Operation), ("value", each.Value),
            ("type", each.Type)),
        DateCondition each => CreateElement(
            "date_expression", ("operation", each.Operation), ("start", FormatDate(each.Start)),
            ("end", FormatDate(each.End)),
            each.Specification is null ? null : CreateElement("date_spec", each.Specification.Ranges.Select(
                range => new XAttribute(range.Key, $"{range.Value.Least}-{range.Value.Most}")))),
        _ => throw new ArgumentException($"no cluster file has a {condition.GetType().Name}", nameof(condition)),
    };

    private static string? FormatDate(long? seconds) =>
        seconds is { } unixSeconds ? $"{DateTimeOffset.FromUnixTimeSeconds(unixSeconds):s}Z" : null;

    private XElement BuildNodeState(NodeRecord node) => CreateElement(
        "node_state", ("id", node.Id), ("uname", node.Name), ("in_ccm", node.InCluster),
        ("crmd", node.ProcessOnline ? "online" : "offline"), ("join", node.Join), ("expected", node.Expected),
        ("node_in_maintenance", node.UnderMaintenance),
        CreateElement("transient_attributes", BuildAttributeSet("instance_attributes", node.Attributes)),
        CreateElement("lrm", new XElement("lrm_resources", node.Resources.Select(record => CreateElement(
            "lrm_resource", ("id", record.Id), ("class", record.Class), ("provider", record.Provider),
            ("type", record.Type), record.Operations.Select(BuildOperationRecord))))));

    /// <summary>
    /// Builds an entry of a resource's history. Pacemaker reads the expected exit code from the third field of the
    /// transition key.
    /// </summary>
    private XElement BuildOperationRecord(OperationRecord record) => CreateElement(
        "lrm_rsc_op", ("operation", record.Task), ("interval", record.IntervalMs), ("call-id", record.Call),
        ("rc-code", record.ExitCode), ("op-status", (int)record.Status),
        ("transition-key", $"0:0:{record.Expected}:ocf"),
        ("migrate_source", record.MigrateSource), ("migrate_target", record.MigrateTarget));

    /// <summary>
    /// Merges attribute blocks into one element, keeping the first value of each name. Returns null if all blocks are
    /// empty.
    /// </summary>
    private XElement? BuildAttributeSet(string name, IReadOnlyList<AttributeBlock> blocks) =>
        blocks.All(block => block.Values.Count == 0) ? null : CreateElement(
            name, blocks.SelectMany(block => block.Values).DistinctBy(pair => pair.Key)
                .Select(pair => CreateElement("nvpair", ("name", pair.Key), new XAttribute("value", pair.Value))));

    /// <summary>
    /// Creates an element with a generated id that no resource has. An id among the parts replaces the generated one.
    /// </summary>
    /// <param name="parts">
    /// Child elements, and attributes as pairs. A pair whose value is null, empty or <c>Role.Unknown</c> is left out.
    /// To write an empty value, pass an <c>XAttribute</c>.
    /// </param>
    private XElement CreateElement(string name, params object?[] parts)
    {
        do _lastIdNumber++;
        while (_reservedIds.Contains($"Ocf-{_lastIdNumber}"));
        var element = new XElement(name, new XAttribute("id", $"Ocf-{_lastIdNumber}"));
        foreach (var part in parts)
        {
            if (part is (string key, var value))
            {
                // Setting an attribute to null leaves it out, or removes it.
                var hasNoValue = value is "" or Role.Unknown;
                element.SetAttributeValue(key, hasNoValue ? null : value);
            }
            else
            {
                element.Add(part);
            }
        }

        return element;
    }
}
