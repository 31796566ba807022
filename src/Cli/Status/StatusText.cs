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
    private int MostListed => isFull ? int.MaxValue : 10;

    /// <summary>Formats a value that a component reports.</summary>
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

    public static string Of(Resources.Remedy remedy) =>
        $"{(remedy.Condition == "" ? "run" : remedy.Condition)}: {remedy.Command}";

    public void Write(ClusterStatus status, DateTimeOffset now)
    {
        var rows = ResourceRow.AllOf(status);
        var verdict = status.Judge();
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
    /// Prints the health level and an index of the problems, whose details follow in later sections. The failures of a
    /// resource that is down are left out, because the section of failed actions lists them.
    /// </summary>
    private void WriteHealth(HealthVerdict verdict)
    {
        var down = verdict.Findings.Where(each => each.Level == HealthLevel.Critical)
            .Select(each => each.Finding.Subject).ToHashSet();
        var findings = verdict.Findings.Where(each => !each.IsReported)
            .Where(each => isFull || !(each.Finding.Is(ResourceJudge.Failed) && down.Contains(each.Finding.Subject)))
            .Select(each => each.Text).Distinct().ToList();
        writer.WriteLine($"Health: {verdict.Level.Word()}");
        foreach (var finding in findings.Take(MostListed)) Item(finding);
        if (findings.Count > MostListed) Item($"and {findings.Count - MostListed} more, which '--full' lists");
        writer.WriteLine();
    }

    /// <summary>Prints the warnings. Identical warnings from several nodes are shown as one.</summary>
    private void WriteWarnings(ClusterStatus status)
    {
        if (!status.Warnings.Any()) return;
        Title("WARNINGS");
        var all = status.ToSnapshot().Findings;
        // A node's own problem, such as "disk-low", may also be reported by its peers, as "peer-disk-low". Drop the
        // peers' reports in that case.
        var ownProblems = all.Select(each => ($"peer-{each.Code}", each.Node)).ToHashSet();
        var findings = all.Where(each => isFull || !ownProblems.Contains((each.Code, each.Subject)));
        foreach (var same in findings.GroupBy(each => (isFull ? each.Node : "", each.Text)))
        {
            var first = same.First();
            Item(first.Sentence);
            if (same.Skip(1).Any()) Detail($"also on {string.Join(", ", same.Skip(1).Select(each => each.Node))}");
            if (first.FurtherRemedy != "" && !first.Is(ReleasedTexts.Other)) Detail($"remedy: {first.FurtherRemedy}");
        }

        foreach (var warning in status.WarningsOfRelease.Concat(status.WarningsOfReports)) Item(warning);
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
        Title("Cluster Summary");
        Item($"Cluster: {status.Details.Cluster}");
        Item($"Stack: ocf (version {status.Details.Version})");
        var quorum = status.Details.IsQuorate ? "partition with quorum" : "partition WITHOUT quorum";
        var coordinator = $"{status.Coordinator} (view {status.ViewName}) - {quorum}";
        StateItem($"Current DC: {(status.Coordinator == "" ? "NONE" : coordinator)}");
        Item($"Last updated: {Words.TimeOf(now.ToUnixTimeSeconds())} UTC on {status.Details.Node}");
        if (status.Details is { ChangedAt: > 0 and var changed, ChangedBy: var by })
        {
            var author = by == "" ? "" : $" by {by}";
            Item($"Last change: {Words.TimeOf(changed)} UTC{author}");
        }

        Item($"{Words.Count(status.Nodes.Count, "node")} configured");
        var count = rows.Count(row => row.Resource.IsDisabled);
        var disabled = count > 0 ? $" ({count} DISABLED)" : "";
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
                StateItem($"Node {node.Name}: {node.Condition.ToString().ToLowerInvariant()}");
            if (node.Condition is NodeCondition.Detached)
                StateItem($"Node {node.Name}: detached (resources left running)");
            if (node.Condition is NodeCondition.Unclean) StateItem($"Node {node.Name}: {lost}");
        }

        Names("Online", status, NodeCondition.Online);
        Names("OFFLINE", status, NodeCondition.Offline);
        writer.WriteLine();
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
            if (copy.Fault != "") Detail(copy.Fault.ReplaceLineEndings(" "));
            foreach (var note in copy.Notes) Detail(note);
        }

        if (database.Procedure is { IsShown: true } procedure) Item($"{procedure.Name}: {procedure.Activity}");
    }

    private void WriteWaits(ClusterStatus status)
    {
        if (status.Details.Waits.Count == 0) return;
        writer.WriteLine();
        Title("Waiting");
        var alike = status.Details.Waits.GroupBy(
            wait => (isFull ? wait.Subject : "", wait.Reason, string.Join('\n', wait.Remedies)));
        foreach (var same in alike)
        {
            var wait = same.First();
            Item($"{wait.Subject}: {wait.Reason}{(wait.Remedies.Count == 0 ? " (needs no command)" : "")}");
            if (same.Skip(1).Any()) Detail(ResourceListText.SameFor(same.Skip(1).Select(each => each.Subject)));
            foreach (var remedy in wait.Remedies) Detail(Of(remedy));
        }
    }

    /// <summary>Prints what the failure of each node would cost. Nodes with the same forecast share a line.</summary>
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
                    .Take(MostListed).ToList();
                var more = outage.Services - lost.Count;
                if (more > 0) lost.Add(Words.Count(more, "more service"));
                Item($"{nodes}: WOULD LOSE {string.Join(", ", lost)}: {outage.Reason}");
                Detail($"remedy: {outage.Remedy}");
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
        foreach (var notice in notices.Take(MostListed))
        {
            Item(notice.Sentence);
            if (notice.FurtherRemedy != "") Detail($"remedy: {notice.FurtherRemedy}");
        }

        if (notices.Count > MostListed) Item($"and {notices.Count - MostListed} more, which '--full' lists");
    }

    private void WriteDevices(ClusterStatus status)
    {
        if (status.Details.Devices.Count == 0) return;
        writer.WriteLine();
        Title("Fence Devices");
        var warnedOf = status.ToSnapshot().Findings.Where(each => each.Is(DeviceTable.Unreliable))
            .Select(each => each.Subject).ToHashSet();
        foreach (var device in status.Details.Devices)
            Item(Of(warnedOf.Contains(device.Id) ? device with { Problem = "failing (see WARNINGS)" } : device));
    }

    private void WriteFencing(ClusterStatus status)
    {
        if (status.Details.Fencing.Count == 0) return;
        writer.WriteLine();
        Title("Fencing History");
        var attempts = status.Details.Fencing;
        for (var i = 0; i < attempts.Count; i++)
        {
            var attempt = attempts[i];
            var repetitions = isFull ? 0 : attempts.Skip(i + 1).TakeWhile(each => Repeats(attempt, each)).Count();
            Item(FenceHistoryLine.Describe(attempt));
            if (attempt.Why != "") Detail($"reason: {attempt.Why}");
            if (repetitions > 0) Detail($"{Words.Count(repetitions, "earlier attempt")} ended the same way");
            i += repetitions;
        }
    }

    /// <summary>
    /// Returns whether two fencing attempts failed in the same way. The cluster retries a failing device from one node
    /// after another for as long as it fails, so such attempts are folded.
    /// </summary>
    private static bool Repeats(FenceLine attempt, FenceLine earlier) => attempt.Outcome != FenceLine.Confirmed
        && (attempt.Target, attempt.Device, attempt.Outcome, attempt.Text, attempt.Why)
        == (earlier.Target, earlier.Device, earlier.Outcome, earlier.Text, earlier.Why);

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

    /// <summary>Lists the nodes in a given condition, with separate lines for members and remote nodes.</summary>
    private void Names(string title, ClusterStatus status, NodeCondition state)
    {
        foreach (var same in status.Nodes.Where(node => node.Condition == state).GroupBy(node => node.IsRemote))
            StateItem($"{(same.Key ? "Remote" : "")}{title}: [ {string.Join(' ', same.Select(node => node.Name))} ]");
    }

    private static string At(long seconds) => seconds == 0 ? "" : $" at {Words.TimeOf(seconds)} UTC";

    private void Title(string title) => writer.WriteLine(title + ":");

    private void Item(string text) => writer.WriteLine("  * " + text);

    /// <summary>
    /// Prints an item without wrapping it, because scripts search these lines, even through a terminal such as that of
    /// <c>ssh -t</c>.
    /// </summary>
    private void StateItem(string text) => writer.WriteUnwrapped("  * " + text);

    private void Detail(string text) => writer.WriteLine("      " + text);
}
