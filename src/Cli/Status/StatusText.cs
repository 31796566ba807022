using System.Globalization;
using Ocf.Client;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>
/// Prints the status as text. It uses the sections and titles of <c>crm_mon</c>, so that operators' habits and scripts
/// keep working.
/// </summary>
/// <param name="isFull">Whether to print lists in full, and identical problems separately.</param>
internal sealed class StatusText(TextWriter writer, bool showsCounters = false, bool isFull = false)
{
    private int MaxListed => isFull ? int.MaxValue : 10;

    /// <summary>Formats a value that a component reports.</summary>
    public static string Format(StatusValue value) => value switch
    {
        { Number: { } number } => number.ToString(CultureInfo.InvariantCulture),
        { Flag: { } flag } => flag ? "yes" : "no",
        _ => value.Text ?? "",
    };

    public static string Format(DeviceSummary device)
    {
        var answered = device.AnsweredSecondsAgo is { } ago ? $"answered {ago} s ago" : "has not answered yet";
        return $"{device.Id} ({device.Agent}): {answered}{(device.Problem == "" ? "" : $"; {device.Problem}")}";
    }

    public static string Format(Resources.Remedy remedy) =>
        $"{(remedy.Condition == "" ? "run" : remedy.Condition)}: {remedy.Command}";

    public void Write(ClusterStatus status, DateTimeOffset now)
    {
        var rows = ResourceRow.ListRows(status);
        var verdict = status.EvaluateHealth();
        WriteHealth(verdict);
        WriteWarnings(status);
        WriteSummary(status, rows, now);
        WriteNodes(status);
        new ResourceListText(writer, status.Details.Waits).Write(rows);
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

    /// <summary>
    /// Prints the health level and an index of the problems, whose details follow in later sections. It leaves out the
    /// findings that a node has reported, because the warnings list them. Without <c>--full</c> it also leaves out the
    /// failures of a resource that is down, because the section of failed actions lists them.
    /// </summary>
    private void WriteHealth(HealthVerdict verdict)
    {
        var downResources = verdict.Findings.Where(each => each.Level == HealthLevel.Critical)
            .Select(each => each.Finding.Subject).ToHashSet();
        bool IsFailureOfDownResource(Finding candidate) =>
            candidate.IsOfKind(ResourceHealthEvaluator.Failed) && downResources.Contains(candidate.Subject);
        var findings = verdict.Findings.Where(each => !each.IsReported)
            .Where(each => isFull || !IsFailureOfDownResource(each.Finding))
            .Select(each => each.Text).Distinct().ToList();
        writer.WriteLine($"Health: {verdict.Level.ToLowerName()}");
        foreach (var finding in findings.Take(MaxListed)) WriteItem(finding);
        if (findings.Count > MaxListed) WriteItem($"and {findings.Count - MaxListed} more, which '--full' lists");
        writer.WriteLine();
    }

    /// <summary>Prints the warnings. Identical warnings from several nodes are shown as one.</summary>
    private void WriteWarnings(ClusterStatus status)
    {
        if (!status.Warnings.Any()) return;
        WriteTitle("WARNINGS");
        var allFindings = status.ToSnapshot().Findings;
        // A node's own problem, such as "disk-low" reported by alice, may also be reported by its peers, as
        // "peer-disk-low" with alice as the subject. Collect the code and subject of such duplicates, and drop them.
        var peerDuplicates = allFindings.Select(each => ($"peer-{each.Code}", each.Node)).ToHashSet();
        var findings = allFindings.Where(each => isFull || !peerDuplicates.Contains((each.Code, each.Subject)));
        // Group by text. With --full the node is part of the key, so that each node's warning is printed separately.
        foreach (var group in findings.GroupBy(each => (isFull ? each.Node : "", each.Text)))
        {
            var first = group.First();
            WriteItem(first.Sentence);
            if (group.Skip(1).Any())
                WriteDetail($"also on {string.Join(", ", group.Skip(1).Select(each => each.Node))}");
            // FurtherRemedy is empty if the text includes the remedy. A finding of the kind Other was reported as plain
            // text, and its remedy says only "see the text".
            if (first.FurtherRemedy != "" && !first.IsOfKind(LegacyFindingConverter.Other))
                WriteDetail($"remedy: {first.FurtherRemedy}");
        }

        foreach (var warning in status.ReleaseWarnings.Concat(status.ReportWarnings)) WriteItem(warning);
        writer.WriteLine();
    }

    private void WriteAttributes(IReadOnlyList<Groups.ListedAttribute> attributes)
    {
        writer.WriteLine();
        WriteTitle("Node Attributes");
        if (attributes.Count == 0) WriteItem("No attributes");
        foreach (var node in attributes.GroupBy(each => each.Name.Owner))
        {
            WriteItem($"Node: {node.Key}:");
            foreach (var (name, value) in node)
                writer.WriteLine($"    * {name.Name}\t: {value}".ReplaceLineEndings(" ")
                    + (name.Scope == Groups.AttributeName.Transient ? " (until boot)" : ""));
        }
    }

    private void WriteSummary(ClusterStatus status, IReadOnlyList<ResourceRow> rows, DateTimeOffset now)
    {
        WriteTitle("Cluster Summary");
        WriteItem($"Cluster: {status.Details.Cluster}");
        WriteItem($"Stack: ocf (version {status.Details.Version})");
        var quorum = status.Details.IsQuorate ? "partition with quorum" : "partition WITHOUT quorum";
        var coordinator = $"{status.Coordinator} (view {status.ViewName}) - {quorum}";
        WriteUnwrappedItem($"Current DC: {(status.Coordinator == "" ? "NONE" : coordinator)}");
        WriteItem($"Last updated: {HumanFormat.UnixTime(now.ToUnixTimeSeconds())} UTC on {status.Details.Node}");
        var changedAt = status.Details.ChangedAt;
        if (changedAt > 0)
        {
            var by = status.Details.ChangedBy;
            var author = by == "" ? "" : $" by {by}";
            WriteItem($"Last change: {HumanFormat.UnixTime(changedAt)} UTC{author}");
        }

        WriteItem($"{HumanFormat.Count(status.Nodes.Count, "node")} configured");
        var disabledCount = rows.Count(row => row.Resource.IsDisabled);
        var disabled = disabledCount > 0 ? $" ({disabledCount} DISABLED)" : "";
        WriteItem($"{HumanFormat.Count(rows.Count, "resource instance")} configured{disabled}");
        writer.WriteLine();
    }

    private void WriteNodes(ClusterStatus status)
    {
        WriteTitle("Node List");
        var uncleanText = status.IsBesidePacemaker
            ? "lost (crm_mon shows whether Pacemaker has fenced it)"
            : "UNCLEAN (offline)";
        foreach (var node in status.Nodes)
        {
            if (node.Condition is NodeCondition.Standby or NodeCondition.Maintenance or NodeCondition.Pending)
                WriteUnwrappedItem($"Node {node.Name}: {node.Condition.ToString().ToLowerInvariant()}");
            if (node.Condition is NodeCondition.Detached)
                WriteUnwrappedItem($"Node {node.Name}: detached (resources left running)");
            if (node.Condition is NodeCondition.Unclean) WriteUnwrappedItem($"Node {node.Name}: {uncleanText}");
        }

        WriteNodeNames("Online", status, NodeCondition.Online);
        WriteNodeNames("OFFLINE", status, NodeCondition.Offline);
        writer.WriteLine();
    }

    private void WriteDatabase(DatabaseSummary database)
    {
        writer.WriteLine();
        WriteTitle($"Database {database.Id} ({database.Replication} replication)");
        if (database.Copies.Count == 0) WriteItem("No copies");
        foreach (var copy in database.Copies)
        {
            var role = copy.Role == CopyRole.None ? "" : $"{copy.Role.ToDisplayName()}, ";
            var position = copy.Timeline == 0
                ? ""
                : $", timeline {copy.Timeline} at {DatabaseCopyFormatter.FormatLsn(copy.Position)}";
            var lag = copy.Lag is { } bytes ? $", lag {DatabaseCopyFormatter.FormatSize(bytes)}" : "";
            WriteItem($"{copy.Node}: {role}{copy.Activity}{position}{lag}");
            if (copy.Fault != "") WriteDetail(copy.Fault.ReplaceLineEndings(" "));
            foreach (var note in copy.Notes) WriteDetail(note);
        }

        if (database.Procedure is { IsShown: true } procedure) WriteItem($"{procedure.Name}: {procedure.Activity}");
    }

    private void WriteWaits(ClusterStatus status)
    {
        if (status.Details.Waits.Count == 0) return;
        writer.WriteLine();
        WriteTitle("Waiting");
        // Waits with the same reason and remedies are printed once. With --full each subject has its own item.
        var groupedWaits = status.Details.Waits.GroupBy(
            wait => (isFull ? wait.Subject : "", wait.Reason, string.Join('\n', wait.Remedies)));
        foreach (var group in groupedWaits)
        {
            var wait = group.First();
            WriteItem($"{wait.Subject}: {wait.Reason}{(wait.Remedies.Count == 0 ? " (needs no command)" : "")}");
            if (group.Skip(1).Any())
                WriteDetail(ResourceListText.FormatSameFor(group.Skip(1).Select(each => each.Subject)));
            foreach (var remedy in wait.Remedies) WriteDetail(Format(remedy));
        }
    }

    /// <summary>Prints what the failure of each node would cost. Nodes with the same forecast share a line.</summary>
    private void WriteSurvival(IReadOnlyList<NodeSurvival> forecasts, bool isAnyDown)
    {
        if (forecasts.Count == 0) return;
        writer.WriteLine();
        WriteTitle("If One Node Fails");
        // Blanking the node's name makes equal forecasts of different nodes fall into one group.
        foreach (var group in forecasts.OrderByDescending(each => each.Verdict)
            .GroupBy(each => each with { Node = "" }))
        {
            var nodes = string.Join(", ", group.Select(each => each.Node));
            if (group.Key.Verdict == SurvivalVerdict.Survives)
                WriteItem($"{nodes}: no {(isAnyDown ? "further " : "")}service is lost");
            if (group.Key.Verdict == SurvivalVerdict.Unknown) WriteItem($"{nodes}: unknown ({group.Key.WhyUnknown})");
            foreach (var outage in group.Key.Outages)
            {
                var lost = outage.Down.Concat(outage.WithoutPrimary.Select(id => $"the primary of {id}"))
                    .Take(MaxListed).ToList();
                // Services is the total number of lost services, which may exceed the number that is listed.
                var unlistedCount = outage.Services - lost.Count;
                if (unlistedCount > 0) lost.Add(HumanFormat.Count(unlistedCount, "more service"));
                WriteItem($"{nodes}: WOULD LOSE {string.Join(", ", lost)}: {outage.Reason}");
                WriteDetail($"remedy: {outage.Remedy}");
            }
        }
    }

    private void WriteFailures(ClusterStatus status)
    {
        var failures = ResourceRow.ListFailures(status);
        if (failures.Count == 0) return;
        writer.WriteLine();
        WriteTitle("Failed Resource Actions");
        foreach (var (resource, failure) in failures)
            WriteItem(
                $"{resource.Id} on {failure.Node}: {failure.Reason} ({HumanFormat.Count(failure.FailCount, "failure")})"
                    + FormatTimeSuffix(failure.FailedAt));
    }

    private void WriteNotices(IReadOnlyList<Finding> notices)
    {
        if (notices.Count == 0) return;
        writer.WriteLine();
        WriteTitle("Notices");
        foreach (var notice in notices.Take(MaxListed))
        {
            WriteItem(notice.Sentence);
            if (notice.FurtherRemedy != "") WriteDetail($"remedy: {notice.FurtherRemedy}");
        }

        if (notices.Count > MaxListed) WriteItem($"and {notices.Count - MaxListed} more, which '--full' lists");
    }

    private void WriteDevices(ClusterStatus status)
    {
        if (status.Details.Devices.Count == 0) return;
        writer.WriteLine();
        WriteTitle("Fence Devices");
        var devicesWithWarning =
            status.ToSnapshot().Findings.Where(each => each.IsOfKind(DeviceHealthTable.UnreliableDeviceFinding))
                .Select(each => each.Subject).ToHashSet();
        foreach (var device in status.Details.Devices)
            WriteItem(Format(
                devicesWithWarning.Contains(device.Id) ? device with { Problem = "failing (see WARNINGS)" } : device));
    }

    private void WriteFencing(ClusterStatus status)
    {
        if (status.Details.Fencing.Count == 0) return;
        writer.WriteLine();
        WriteTitle("Fencing History");
        // The newest attempt comes first. A run of equal failures is printed as its newest attempt and a count.
        var attempts = status.Details.Fencing;
        for (var i = 0; i < attempts.Count; i++)
        {
            var attempt = attempts[i];
            var repetitions = isFull ? 0 : attempts.Skip(i + 1).TakeWhile(each => IsSameFailure(attempt, each)).Count();
            WriteItem(FenceHistoryLine.Describe(attempt));
            if (attempt.Why != "") WriteDetail($"reason: {attempt.Why}");
            if (repetitions > 0) WriteDetail($"{HumanFormat.Count(repetitions, "earlier attempt")} ended the same way");
            i += repetitions;
        }
    }

    /// <summary>
    /// Returns whether two fencing attempts failed in the same way. The cluster retries a failing device from one node
    /// after another for as long as it fails, so such attempts are folded.
    /// </summary>
    private static bool IsSameFailure(FenceLine attempt, FenceLine earlier) => attempt.Outcome != FenceLine.Confirmed
        && (attempt.Target, attempt.Device, attempt.Outcome, attempt.Text, attempt.Why)
        == (earlier.Target, earlier.Device, earlier.Outcome, earlier.Text, earlier.Why);

    private void WriteLocations(
        string title, IReadOnlyList<LocationSummary> locations, Func<LocationSummary, string> describe)
    {
        if (locations.Count == 0) return;
        writer.WriteLine();
        WriteTitle(title);
        foreach (var each in locations)
        {
            var end = each.Until == 0 ? "" : $" until {DateTimeOffset.FromUnixTimeSeconds(each.Until):u}";
            WriteItem($"{each.Id}\t{describe(each)}{end}");
        }
    }

    private void WriteComponent(StatusSection component)
    {
        writer.WriteLine();
        WriteTitle($"Component {component.Component}");
        foreach (var value in component.Values) WriteItem($"{value.Name}: {Format(value)}");
    }

    /// <summary>Lists the nodes in a given condition, with separate lines for members and remote nodes.</summary>
    private void WriteNodeNames(string title, ClusterStatus status, NodeCondition state)
    {
        foreach (var group in status.Nodes.Where(node => node.Condition == state).GroupBy(node => node.IsRemote))
            WriteUnwrappedItem(
                $"{(group.Key ? "Remote" : "")}{title}: [ {string.Join(' ', group.Select(node => node.Name))} ]");
    }

    private static string FormatTimeSuffix(long seconds) =>
        seconds == 0 ? "" : $" at {HumanFormat.UnixTime(seconds)} UTC";

    private void WriteTitle(string title) => writer.WriteLine(title + ":");

    private void WriteItem(string text) => writer.WriteLine("  * " + text);

    /// <summary>
    /// Prints an item without wrapping it, because scripts search these lines, even through a terminal such as that of
    /// <c>ssh -t</c>.
    /// </summary>
    private void WriteUnwrappedItem(string text) => writer.WriteUnwrapped("  * " + text);

    private void WriteDetail(string text) => writer.WriteLine("      " + text);
}
