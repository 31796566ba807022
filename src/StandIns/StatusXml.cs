using System.Xml;
using System.Xml.Linq;
using Ocf.Client;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.StandIns;

/// <summary>
/// Writes the status in the format of <c>crm_mon --output-as=xml</c>, so that Pacemaker's schema and existing consumers
/// accept it. The schema has no element for Ocf's health verdict and warnings, so they become XML comments. The reports
/// of individual components are left out.
/// </summary>
/// <remarks>
/// A <see cref="ResourceRow"/> is an active instance, or a resource that is active nowhere, whose <c>Node</c> is then
/// empty. In a call of <see cref="Element"/>, each (name, value) pair is an XML attribute, and a null part is left out.
/// </remarks>
internal static class StatusXml
{
    /// <summary>The version of Pacemaker's schema that this follows.</summary>
    private const string ApiVersion = "2.25";

    /// <summary>The exit code OCF_ERR_GENERIC of a resource agent.</summary>
    private const int GenericError = 1;

    public static void Write(ClusterStatus status, DateTimeOffset now, Stream stream)
    {
        using var xml = XmlWriter.Create(stream, XmlOutput.Settings);
        var result = Build(status, now);
        var verdict = status.EvaluateHealth();
        // Leave out the findings that a node has reported, because Build already lists them among the warnings.
        var findings = verdict.Findings.Where(each => !each.IsReported).Select(each => each.Text).Distinct();
        result.AddFirst(
            new XComment($" health: {verdict.Level.ToLowerName()} "),
            findings.Select(text => new XComment($" finding: {ReplaceInvalidXmlChars(text)} ")));
        result.Save(xml);
    }

    public static XElement Build(ClusterStatus status, DateTimeOffset now)
    {
        var rows = ResourceRow.ListRows(status);
        var failures = ResourceRow.ListFailures(status);
        return Element(
            "pacemaker-result", ("api-version", ApiVersion), ("request", "ocf status -o xml"),
            status.Warnings.Select(warning => new XComment($" warning: {ReplaceInvalidXmlChars(warning)} ")),
            BuildSummary(status, rows, now),
            Element("nodes", status.Nodes.Select(node => BuildNode(status, rows, node))),
            BuildResources(status, rows),
            status.Attributes is { } attributes ? BuildAttributes(attributes) : null,
            Element("node_history", failures.GroupBy(failure => failure.Instance.Node).Select(BuildFailCounts)),
            Element("failures", failures.Select(each => BuildFailure(each.Resource.Id, each.Instance))),
            Element("fence_history", status.Details.Fencing.Select(BuildFenceEvent)),
            Element("bans", status.Details.Bans.Select(BuildBan)),
            Element("status", ("code", 0), ("message", "OK")));
    }

    /// <summary>Builds the list of resources, with one entry for each clone, group or standalone resource.</summary>
    private static XElement BuildResources(ClusterStatus status, IReadOnlyList<ResourceRow> rows)
    {
        var entries = rows.GroupBy(each => each.Resource.InClone?.Id ?? GroupIdOf(each));
        return Element("resources", entries.Select(entryRows => entryRows.First().Resource.InClone is { } clone
            ? BuildClone(status, clone, entryRows)
            : BuildGroup(status, entryRows)));
    }

    private static XElement BuildSummary(
        ClusterStatus status, IReadOnlyList<ResourceRow> rows, DateTimeOffset now) => Element(
        "summary",
        Element("stack", ("type", "ocf")),
        BuildCoordinator(status),
        Element("last_update", ("time", HumanFormat.UnixTime(now.ToUnixTimeSeconds()))),
        BuildLastChange(status.Details),
        Element("nodes_configured", ("number", status.Nodes.Count)),
        Element(
            "resources_configured", ("number", rows.Count), ("disabled", rows.Count(row => row.Resource.IsDisabled)),
            ("blocked", rows.Count(row => row.IsBlocked))));

    private static XElement BuildCoordinator(ClusterStatus status)
    {
        if (status.Coordinator == "") return Element("current_dc", ("present", false));
        return Element(
            "current_dc", ("present", true), ("version", status.Details.Version), ("name", status.Coordinator),
            ("id", NodeIdOf(status, status.Coordinator)), ("with_quorum", status.Details.IsQuorate));
    }

    private static XElement BuildAttributes(IReadOnlyList<Groups.ListedAttribute> attributes) => Element(
        "node_attributes", attributes.GroupBy(each => each.Name.Owner).Select(node => Element(
            "node", ("name", node.Key),
            node.Select(each => Element("attribute", ("name", each.Name.Name), ("value", each.Value))))));

    private static XElement BuildLastChange(StatusDetails details)
    {
        // The author has the form user@node.
        var authorParts = details.ChangedBy.Split('@', 2);
        return Element(
            "last_change", ("time", details.ChangedAt == 0 ? "" : HumanFormat.UnixTime(details.ChangedAt)),
            ("user", authorParts[0]), ("client", authorParts[0] == "" ? "" : "ocf"),
            ("origin", authorParts.ElementAtOrDefault(1) ?? ""));
    }

    /// <summary>Builds an attribute from seconds since 1970. Returns null for zero, which means no time.</summary>
    private static XAttribute? BuildTimeAttribute(string name, long seconds) =>
        seconds == 0 ? null : new XAttribute(name, HumanFormat.UnixTime(seconds));

    private static XElement BuildNode(ClusterStatus status, IReadOnlyList<ResourceRow> rows, NodeSummary node) =>
        Element(
            "node", ("name", node.Name), ("id", node.Number),
            ("online", node.IsMember),
            ("standby", node.Condition == NodeCondition.Standby), ("standby_onfail", false),
            ("maintenance", node.Condition == NodeCondition.Maintenance), ("pending", node.IsPending),
            ("unclean", node.IsUnclean), ("shutdown", false),
            ("expected_up", node.Condition != NodeCondition.Offline), ("is_dc", node.Name == status.Coordinator),
            ("resources_running", rows.Count(row => row.Node == node.Name)),
            ("type", node.IsRemote ? "remote" : "member"));

    private static string GroupIdOf(ResourceRow row) => row.Resource.Group;

    /// <summary>
    /// Builds the element of a clone. In an anonymous clone of a group, the members on one node form one instance.
    /// </summary>
    private static XElement BuildClone(ClusterStatus status, CloneSummary clone, IEnumerable<ResourceRow> rows)
    {
        // Each instance of a unique clone is a group with its own id. The instances of an anonymous clone share one id,
        // so they are numbered by node, as in "db:0" and "db:1".
        var instances = clone.IsUnique
            ? rows.GroupBy(GroupIdOf)
            : rows.GroupBy(each => each.Node).SelectMany(
                (onNode, number) => onNode.GroupBy(each => $"{GroupIdOf(each)}:{number}"));
        return Element(
            "clone", ("id", clone.Id), ("multi_state", clone.IsPromotable), ("unique", clone.IsUnique),
            ("managed", rows.All(each => each.IsManaged)), ("disabled", rows.All(each => each.Resource.IsDisabled)),
            ("failed", rows.Any(each => each.IsFailed)), ("failure_ignored", false),
            instances.Select(members => BuildGroup(status, members)));
    }

    /// <summary>Builds a group's element, or returns the bare resource elements if they are in no group.</summary>
    private static object BuildGroup(ClusterStatus status, IGrouping<string, ResourceRow> members)
    {
        var resourceElements = members.Select(member => BuildResource(status, member));
        if (members.First().Group == "") return resourceElements;
        return Element(
            "group", ("id", members.Key), ("number_resources", members.Count()),
            ("managed", members.All(each => each.IsManaged)),
            ("disabled", members.First().Resource.IsDisabled), resourceElements);
    }

    private static XElement BuildResource(ClusterStatus status, ResourceRow row)
    {
        var isUnpromoted = row is { State: ResourceState.Started, Resource.InClone.IsPromotable: true };
        var isActive = row.Node != "";
        var nodeElement = isActive
            ? Element("node", ("name", row.Node), ("id", NodeIdOf(status, row.Node)), ("cached", true))
            : null;
        return Element(
            "resource", ("id", row.Resource.Id), ("resource_agent", row.Resource.Agent),
            ("role", isUnpromoted ? "Unpromoted" : row.State.ToString()),
            ("target_role", row.Resource.IsDisabled ? "Stopped" : "Started"), ("active", isActive),
            ("orphaned", false), ("blocked", row.IsBlocked), ("managed", row.IsManaged),
            ("failed", row.IsFailed), ("failure_ignored", false), ("nodes_running_on", isActive ? 1 : 0),
            nodeElement);
    }

    private static XElement BuildFailCounts(
        IGrouping<string, (ResourceSummary Resource, InstanceSummary Instance)> node) =>
        Element("node", ("name", node.Key), node.Select(failure => BuildHistory(failure.Resource, failure.Instance)));

    private static XElement BuildHistory(ResourceSummary resource, InstanceSummary instance)
    {
        // Zero means "never", which Pacemaker writes as infinity.
        var threshold = resource.MigrationThreshold != 0 ? resource.MigrationThreshold : Score.Infinity;
        return Element(
            "resource_history", ("id", resource.Id), ("orphan", false), ("migration-threshold", threshold),
            ("fail-count", instance.FailCount), BuildTimeAttribute("last-failure", instance.FailedAt));
    }

    /// <summary>
    /// Builds the element of a failed action. One without an exit code, such as a timeout, gets the generic error code,
    /// as in Pacemaker.
    /// </summary>
    private static XElement BuildFailure(string resource, InstanceSummary failure)
    {
        // If the status does not say which action failed, report a monitor without an exit code.
        var (action, outcome, code) = failure.Failed ?? new(AgentAction.Monitor, AgentOutcome.Broken, ExitCode: 0);
        if (outcome != AgentOutcome.Exited) code = GenericError;
        var status = outcome switch
        {
            AgentOutcome.Exited => "complete",
            AgentOutcome.TimedOut => "Timed Out",
            _ => "Error",
        };
        return Element(
            "failure", ("op_key", $"{resource}_{action.Word()}_0"), ("node", failure.Node),
            ("exitstatus", code == AgentVerdict.NotRunning ? "not running" : "error"),
            ("exitreason", failure.Reason), ("exitcode", code), ("call", -1), ("status", status));
    }

    private static XElement BuildFenceEvent(FenceLine action) => Element(
        "fence_event", ("action", "off"), ("target", action.Target), ("client", "ocf"),
        ("origin", action.Coordinator),
        ("status", action.Outcome switch
        {
            FenceLine.Confirmed => "success",
            FenceLine.Pending => "pending",
            _ => "failed",
        }),
        ("extended-status", $"{action.Outcome} {action.Device}".TrimEnd()), ("exit-reason", action.Text),
        // At is in milliseconds since 1970.
        BuildTimeAttribute("completed", action.At / 1000));

    private static XElement BuildBan(LocationSummary ban) => Element(
        "ban", ("id", ban.Id), ("resource", ban.Resource), ("node", ban.Node), ("weight", ban.Score),
        ("promoted-only", ban.IsPromotedOnly), ("master_only", ban.IsPromotedOnly));

    private static int NodeIdOf(ClusterStatus status, string node) =>
        status.Nodes.First(each => each.Name == node).Number;

    /// <summary>
    /// Replaces control characters, U+FFFE and U+FFFF with blanks. Agents may print them, and XML cannot hold them.
    /// </summary>
    private static string ReplaceInvalidXmlChars(string text) =>
        string.Concat(text.Select(character => char.IsControl(character) || character >= '\ufffe' ? ' ' : character));

    /// <summary>
    /// Creates an element. Each (name, value) pair in <paramref name="parts"/> becomes an attribute, and any other part
    /// becomes content.
    /// </summary>
    private static XElement Element(string name, params object?[] parts) => new(name, parts.Select(ToContent));

    private static object? ToContent(object? part)
    {
        if (part is not (string key, { } value)) return part;
        return new XAttribute(key, value is string text ? ReplaceInvalidXmlChars(text) : value);
    }
}
