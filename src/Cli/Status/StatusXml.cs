using System.Globalization;
using System.Xml;
using System.Xml.Linq;
using Ocf.Hosting;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>
/// The status as <c>crm_mon --output-as=xml</c> has it, so that its schema and its readers accept it. That schema has
/// no place for warnings, which are comments here, nor for what components tell.
/// </summary>
internal static class StatusXml
{
    /// <summary>The version of Pacemaker's schema that this follows.</summary>
    private const string ApiVersion = "2.25";

    private const int GenericError = 1;

    private const string TimeFormat = "ddd MMM d HH:mm:ss yyyy";

    public static void Write(StatusReport status, Stream stream)
    {
        using var xml = XmlWriter.Create(stream, XmlText.Settings);
        Element(
            "pacemaker-result", ("api-version", ApiVersion), ("request", "ocf status -o xml"),
            status.Warnings.Select(warning => new XComment($" warning: {Printable(warning)} ")),
            Summary(status),
            Element("nodes", status.Nodes.Select(node => Node(status, node))),
            Element("resources", status.Resources.GroupBy(each => each.InClone?.Id ?? NameOf(each))
                .Select(lines =>
                    lines.First().InClone is { } clone ? Clone(status, clone, lines) : Group(status, lines))),
            Element("node_history", status.Failures.GroupBy(failure => failure.Node).Select(FailCounts)),
            Element("failures", status.Failures.Select(Failure)),
            Element("fence_history", status.Fencing.Select(FenceEvent)),
            Element("bans", status.Bans.Select(Ban)),
            Element("status", ("code", 0), ("message", "OK"))).Save(xml);
    }

    private static XElement Summary(StatusReport status) => Element(
        "summary",
        Element("stack", ("type", "ocf")),
        status.Coordinator == "" ? Element("current_dc", ("present", false)) : Element(
            "current_dc", ("present", true), ("version", VersionAction.Version), ("name", status.Coordinator),
            ("id", IdOf(status, status.Coordinator)), ("with_quorum", status.IsQuorate)),
        Element("last_update", ("time", status.UpdatedAt.ToString(TimeFormat, CultureInfo.InvariantCulture))),
        // The schema wants both times or none; 'ocf config history' knows this one.
        Element("last_change", ("time", ""), ("user", ""), ("client", ""), ("origin", "")),
        Element("nodes_configured", ("number", status.Nodes.Count)),
        Element(
            "resources_configured", ("number", status.Resources.Count), ("disabled", status.DisabledCount),
            ("blocked", status.Resources.Count(resource => resource.IsBlocked))));

    private static XElement Node(StatusReport status, NodeLine node) => Element(
        "node", ("name", node.Name), ("id", node.Id),
        ("online", node.State is NodeState.Online or NodeState.Standby or NodeState.Maintenance),
        ("standby", node.State == NodeState.Standby), ("standby_onfail", false),
        ("maintenance", node.State == NodeState.Maintenance), ("pending", node.State == NodeState.Pending),
        ("unclean", node.State == NodeState.Unclean), ("shutdown", false),
        ("expected_up", node.State != NodeState.Offline), ("is_dc", node.Name == status.Coordinator),
        ("resources_running", status.Resources.Count(resource => resource.Node == node.Name)),
        ("type", node.IsRemote ? "remote" : "member"));

    private static string NameOf(ResourceLine line) => line.Group == "" ? line.Id : line.Group;

    /// <summary>Of an anonymous clone of a group, the members on one node are one instance.</summary>
    private static XElement Clone(StatusReport status, CloneStatus clone, IEnumerable<ResourceLine> lines)
    {
        var instances = clone.Unique
            ? lines.GroupBy(NameOf)
            : lines.GroupBy(each => each.Node).SelectMany(
                (onNode, number) => onNode.GroupBy(each => $"{NameOf(each)}:{number}"));
        return Element(
            "clone", ("id", clone.Id), ("multi_state", clone.Promotable), ("unique", clone.Unique),
            ("managed", lines.All(each => each.IsManaged)), ("disabled", lines.All(each => each.IsDisabled)),
            ("failed", lines.Any(each => each.IsFailed)), ("failure_ignored", false),
            instances.Select(members => Group(status, members)));
    }

    /// <param name="members">Of one group, or the instances of a resource that stands alone.</param>
    private static object Group(StatusReport status, IGrouping<string, ResourceLine> members)
    {
        var lines = members.Select(member => Resource(status, member));
        return members.First().Group == "" ? lines : Element(
            "group", ("id", members.Key), ("number_resources", members.Count()),
            ("managed", members.All(each => each.IsManaged)), ("disabled", members.First().IsDisabled), lines);
    }

    private static XElement Resource(StatusReport status, ResourceLine resource) => Element(
        "resource", ("id", resource.Id), ("resource_agent", resource.Agent),
        ("role", resource is { State: "Started", InClone.Promotable: true } ? "Unpromoted" : resource.State),
        ("target_role", resource.IsDisabled ? "Stopped" : "Started"), ("active", resource.Node != ""),
        ("orphaned", false), ("blocked", resource.IsBlocked), ("managed", resource.IsManaged),
        ("failed", resource.IsFailed), ("failure_ignored", false), ("nodes_running_on", resource.Node == "" ? 0 : 1),
        resource.Node == ""
            ? null
            : Element("node", ("name", resource.Node), ("id", IdOf(status, resource.Node)), ("cached", true)));

    private static XElement FailCounts(IGrouping<string, FailureLine> node) => Element(
        "node", ("name", node.Key), node.Select(failure => Element(
            "resource_history", ("id", failure.Resource), ("orphan", false),
            ("migration-threshold", failure.Threshold == 0 ? Score.Infinity : failure.Threshold),
            ("fail-count", failure.Count))));

    /// <summary>A failure without an exit code, such as a timeout, has the generic one, as in Pacemaker.</summary>
    private static XElement Failure(FailureLine failure)
    {
        var (action, outcome, code) = failure.Failed ?? new(AgentAction.Monitor, AgentOutcome.Broken, 0);
        if (outcome != AgentOutcome.Exited) code = GenericError;
        var status = outcome switch
        {
            AgentOutcome.Exited => "complete",
            AgentOutcome.TimedOut => "Timed Out",
            _ => "Error",
        };
        return Element(
            "failure", ("op_key", $"{failure.Resource}_{action.Word()}_0"), ("node", failure.Node),
            ("exitstatus", code == AgentVerdict.NotRunning ? "not running" : "error"),
            ("exitreason", failure.Reason), ("exitcode", code), ("call", -1), ("status", status));
    }

    private static XElement FenceEvent(FencingLine action) => Element(
        "fence_event", ("action", "off"), ("target", action.Target), ("client", "ocf"), ("origin", action.Origin),
        ("status", action.Outcome switch { "confirmed" => "success", "pending" => "pending", _ => "failed" }),
        ("extended-status", $"{action.Outcome} {action.Device}".TrimEnd()), ("exit-reason", action.Text));

    private static XElement Ban(LocationStatus ban) => Element(
        "ban", ("id", ban.Id), ("resource", ban.Resource), ("node", ban.Node), ("weight", ban.Score),
        ("promoted-only", ban.PromotedOnly), ("master_only", ban.PromotedOnly));

    private static int IdOf(StatusReport status, string node) => status.Nodes.First(each => each.Name == node).Id;

    /// <summary>Agents print what they like, and XML lacks control characters and two others.</summary>
    private static string Printable(string text) =>
        string.Concat(text.Select(one => char.IsControl(one) || one >= '\ufffe' ? ' ' : one));

    /// <param name="parts">Children, and attributes as pairs.</param>
    private static XElement Element(string name, params object?[] parts) => new(
        name,
        parts.Select(part => part is (string key, { } value)
            ? new XAttribute(key, value is string text ? Printable(text) : value)
            : part));
}
