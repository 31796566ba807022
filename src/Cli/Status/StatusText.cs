using System.Globalization;
using Ocf.Client;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>The status in the sections of <c>crm_mon</c>, under its titles: eyes and scripts carry over.</summary>
internal sealed class StatusText(TextWriter writer, bool showsCounters = false)
{
    private const int MaxNamedLosses = 10;
    private const int MaxFindings = 10;

    /// <summary>What a component tells of itself, in a word.</summary>
    public static string Of(StatusValue value) => value switch
    {
        { Number: { } number } => number.ToString(CultureInfo.InvariantCulture),
        { Flag: { } flag } => flag ? "yes" : "no",
        _ => value.Text ?? "",
    };

    public static string Of(DeviceSummary device)
    {
        var answered = device.AnsweredSecondsAgo is { } ago ? $"answered {ago} s ago" : "has not answered yet";
        return $"{device.Id} ({device.Agent}): {answered}{(device.Problem == "" ? "" : $"; {device.Problem}")}";
    }

    public void Write(ClusterStatus status, DateTimeOffset now)
    {
        var rows = ResourceRow.AllOf(status);
        var verdict = status.Judge();
        WriteHealth(verdict);
        WriteSummary(status, rows, now);
        WriteNodes(status);
        WriteResources(rows);
        foreach (var database in status.Facts.Databases) WriteDatabase(database);
        if (status.Attributes is { } attributes) WriteAttributes(attributes);
        WriteWaits(status);
        WriteSurvival(status.Survival, verdict.Level == HealthLevel.Critical);
        WriteFailures(status);
        WriteNotices(status.Facts.Notices);
        WriteDevices(status);
        WriteFencing(status);
        WriteLocations("Negative Location Constraints", status.Details.Bans, ban =>
            $"prevents {ban.Resource} from running {(ban.IsPromotedOnly ? "as Promoted " : "")}on {ban.Node}");
        WriteLocations("Moved Resources", status.Details.Moves, move => $"keeps {move.Resource} on {move.Node}");
        foreach (var component in status.Details.Components.Where(each => showsCounters && each.Values.Count > 0))
            WriteComponent(component);
    }

    /// <summary>The warnings follow in a section of their own.</summary>
    private void WriteHealth(HealthVerdict verdict)
    {
        string[] findings = [.. verdict.Findings.Where(each => !each.IsReported).Select(each => each.Text).Distinct()];
        writer.WriteLine($"Health: {verdict.Level.Word()}");
        foreach (var finding in findings.Take(MaxFindings)) Item(finding);
        if (findings.Length > MaxFindings) Item($"and {findings.Length - MaxFindings} more");
        writer.WriteLine();
    }

    private void WriteAttributes(IReadOnlyList<Groups.ListedAttribute> all)
    {
        writer.WriteLine();
        Title("Node Attributes");
        if (all.Count == 0) Item("No attributes");
        foreach (var node in all.GroupBy(each => each.Name.Owner))
        {
            Item($"Node: {node.Key}:");
            foreach (var (name, value) in node)
                writer.WriteLine($"    * {name.Name}\t: {value}".ReplaceLineEndings(" ")
                    + (name.Scope == Groups.AttributeName.Transient ? " (until boot)" : ""));
        }
    }

    private void WriteSummary(ClusterStatus status, IReadOnlyList<ResourceRow> rows, DateTimeOffset now)
    {
        if (status.Warnings.Any())
        {
            Title("WARNINGS");
            foreach (var warning in status.Warnings) writer.WriteLine(warning);
            writer.WriteLine();
        }

        Title("Cluster Summary");
        Item($"Cluster: {status.Details.Cluster}");
        Item($"Stack: ocf (version {status.Details.Version})");
        var quorum = status.Details.IsQuorate ? "partition with quorum" : "partition WITHOUT quorum";
        var coordinator = $"{status.Coordinator} (view {status.ViewName}) - {quorum}";
        Item($"Current DC: {(status.Coordinator == "" ? "NONE" : coordinator)}");
        Item($"Last updated: {Words.TimeOf(now.ToUnixTimeSeconds())} UTC on {status.Details.Node}");
        if (status.Details is { ChangedAt: > 0 and var changed, ChangedBy: var by })
            Item($"Last change: {Words.TimeOf(changed)} UTC{(by == "" ? "" : $" by {by}")}");
        Item($"{Words.Count(status.Nodes.Count, "node")} configured");
        var disabled = rows.Count(row => row.Resource.IsDisabled) is > 0 and var count ? $" ({count} DISABLED)" : "";
        Item($"{Words.Count(rows.Count, "resource instance")} configured{disabled}");
        writer.WriteLine();
    }

    private void WriteNodes(ClusterStatus status)
    {
        Title("Node List");
        var lost = status.IsBesidePacemaker
            ? "lost (crm_mon shows whether Pacemaker has fenced it)"
            : "UNCLEAN (offline)";
        foreach (var node in status.Nodes)
        {
            if (node.Condition is NodeCondition.Standby or NodeCondition.Maintenance or NodeCondition.Pending)
                Item($"Node {node.Name}: {node.Condition.ToString().ToLowerInvariant()}");
            if (node.Condition is NodeCondition.Detached) Item($"Node {node.Name}: detached (resources left running)");
            if (node.Condition is NodeCondition.Unclean) Item($"Node {node.Name}: {lost}");
        }

        Names("Online", status, NodeCondition.Online);
        Names("OFFLINE", status, NodeCondition.Offline);
        writer.WriteLine();
    }

    private void WriteResources(IReadOnlyList<ResourceRow> rows)
    {
        Title("Full List of Resources");
        var group = "";
        foreach (var row in rows)
        {
            var resource = row.Resource;
            if (row.Group != group && row.Group != "") Item($"Resource Group: {row.Group}:");
            group = row.Group;
            if (group != "") writer.Write("  ");
            Item($"{resource.Id}\t({resource.Agent}):\t {State(row)}");
            if (resource.Obstacle != "") writer.WriteLine($"      {resource.Obstacle}");
        }

        if (rows.Count == 0) Item("No resources");
    }

    private void WriteDatabase(DatabaseSummary database)
    {
        writer.WriteLine();
        Title($"Database {database.Id} ({database.Replication} replication)");
        if (database.Copies.Count == 0) Item("No copies");
        foreach (var copy in database.Copies)
        {
            var role = copy.Role == CopyRole.None ? "" : $"{copy.Role.Word()}, ";
            var position = copy.Timeline == 0 ? "" : $", timeline {copy.Timeline} at {CopyWords.Lsn(copy.Position)}";
            var lag = copy.Lag is { } bytes ? $", lag {CopyWords.Size(bytes)}" : "";
            Item($"{copy.Node}: {role}{copy.Activity}{position}{lag}");
            if (copy.Fault != "") writer.WriteLine($"      {copy.Fault.ReplaceLineEndings(" ")}");
            foreach (var note in copy.Notes) writer.WriteLine($"      {note}");
        }

        if (database.Procedure is { IsShown: true } procedure) Item($"{procedure.Name}: {procedure.Activity}");
    }

    private void WriteWaits(ClusterStatus status)
    {
        if (status.Details.Waits.Count == 0) return;
        writer.WriteLine();
        Title("Waiting");
        foreach (var wait in status.Details.Waits)
        {
            Item($"{wait.Subject}: {wait.Reason}{(wait.Remedies.Count == 0 ? " (needs no command)" : "")}");
            foreach (var (condition, command) in wait.Remedies)
                writer.WriteLine($"      {(condition == "" ? "run" : condition)}: {command}");
        }
    }

    private void WriteSurvival(IReadOnlyList<NodeSurvival> all, bool isAnyDown)
    {
        if (all.Count == 0) return;
        writer.WriteLine();
        Title("If One Node Fails");
        foreach (var same in all.OrderByDescending(each => each.Verdict).GroupBy(each => each with { Node = "" }))
        {
            var nodes = string.Join(", ", same.Select(each => each.Node));
            if (same.Key.Verdict == SurvivalVerdict.Survives)
                Item($"{nodes}: no {(isAnyDown ? "further " : "")}service is lost");
            if (same.Key.Verdict == SurvivalVerdict.Unknown) Item($"{nodes}: unknown ({same.Key.WhyUnknown})");
            foreach (var outage in same.Key.Outages)
            {
                var lost = outage.Down.Concat(outage.WithoutPrimary.Select(id => $"the primary of {id}"))
                    .Take(MaxNamedLosses).ToList();
                if (outage.Services - lost.Count is > 0 and var more) lost.Add(Words.Count(more, "more service"));
                Item($"{nodes}: WOULD LOSE {string.Join(", ", lost)}: {outage.Reason}");
                writer.WriteLine($"      remedy: {outage.Remedy}");
            }
        }
    }

    private void WriteFailures(ClusterStatus status)
    {
        var failures = ResourceRow.FailuresOf(status);
        if (failures.Count == 0) return;
        writer.WriteLine();
        Title("Failed Resource Actions");
        foreach (var (resource, failure) in failures)
            Item($"{resource.Id} on {failure.Node}: {failure.Reason} ({Words.Count(failure.FailCount, "failure")})"
                + At(failure.FailedAt));
    }

    private void WriteNotices(IReadOnlyList<Finding> notices)
    {
        if (notices.Count == 0) return;
        writer.WriteLine();
        Title("Notices");
        foreach (var notice in notices.Take(MaxFindings))
        {
            Item(notice.Sentence);
            writer.WriteLine($"      remedy: {notice.Remedy}");
        }

        if (notices.Count > MaxFindings) Item($"and {notices.Count - MaxFindings} more, which '-o json' lists");
    }

    private void WriteDevices(ClusterStatus status)
    {
        if (status.Details.Devices.Count == 0) return;
        writer.WriteLine();
        Title("Fence Devices");
        foreach (var device in status.Details.Devices) Item(Of(device));
    }

    private void WriteFencing(ClusterStatus status)
    {
        if (status.Details.Fencing.Count == 0) return;
        writer.WriteLine();
        Title("Fencing History");
        foreach (var action in status.Details.Fencing)
        {
            var device = action.Device == "" ? "" : $" device={action.Device}";
            var origin = $"origin={action.Coordinator}{device}";
            Item($"off of {action.Target} {action.Outcome}: {origin} {action.Text}".TrimEnd() + At(action.At / 1000));
            if (action.Why != "") writer.WriteLine($"      reason: {action.Why}");
        }
    }

    private void WriteLocations(string title, IReadOnlyList<LocationSummary> all, Func<LocationSummary, string> does)
    {
        if (all.Count == 0) return;
        writer.WriteLine();
        Title(title);
        foreach (var each in all)
        {
            var end = each.Until == 0 ? "" : $" until {DateTimeOffset.FromUnixTimeSeconds(each.Until):u}";
            Item($"{each.Id}\t{does(each)}{end}");
        }
    }

    private void WriteComponent(StatusSection component)
    {
        writer.WriteLine();
        Title($"Component {component.Component}");
        foreach (var value in component.Values) Item($"{value.Name}: {Of(value)}");
    }

    private void Names(string title, ClusterStatus status, NodeCondition state)
    {
        foreach (var same in status.Nodes.Where(node => node.Condition == state).GroupBy(node => node.IsRemote))
            Item($"{(same.Key ? "Remote" : "")}{title}: [ {string.Join(' ', same.Select(node => node.Name))} ]");
    }

    private static string State(ResourceRow row)
    {
        string[] words =
        [
            row.IsFailed ? "FAILED" : row.State.ToString(),
            row.Node,
            row.Resource.IsDisabled ? "(disabled)" : "",
            row.IsBlocked ? "(blocked)" : "",
            row.IsManaged ? "" : "(unmanaged)",
        ];
        return string.Join(' ', words.Where(word => word != ""));
    }

    private static string At(long seconds) => seconds == 0 ? "" : $" at {Words.TimeOf(seconds)} UTC";

    private void Title(string title) => writer.WriteLine(title + ":");

    private void Item(string text) => writer.WriteLine("  * " + text);
}
