using Ocf.Kernel;
using Ocf.Resources;
using static Ocf.Monitor.Wording;

namespace Ocf.Monitor;

/// <summary>Renders the summary tiles at the top of the page, and the findings that need attention.</summary>
internal sealed class OverviewSection(Assessment cluster)
{
    private const int ShownFindings = 6, MaxFindings = 100;

    public Html Render() => $"""
        <nav id="overview" aria-label="Summary" data-quorate="{cluster.Status.Details.IsQuorate}">
        {Quorum()}{Nodes()}{Resources()}{Fencing()}{Survival()}</nav>{Findings()}
        """;

    private Html Findings()
    {
        var all = cluster.Findings;
        Html more = $"""
            <details><summary>{all.Length - ShownFindings} more</summary>
            <ul>{Html.Each(all.Take(ShownFindings..MaxFindings), Item)}</ul>
            {Html.If(all.Length > MaxFindings, $"<p><code>ocf status</code> lists the rest.</p>")}</details>
            """;
        return Html.If(all.Length > 0, $"""
            <section id="findings" class="{cluster.Health}"><h2>Needs attention</h2>
            <ul>{Html.Each(all.Take(ShownFindings), Item)}</ul>{Html.If(all.Length > ShownFindings, more)}</section>
            """);
    }

    private static Html Item(HealthFinding finding) => $"""
        <li class="sign {finding.Level}" data-key="{finding.Text}">{finding.Text}
        {(finding.Reason == "" ? "" : $"({finding.Reason})")}
        {Html.Each(finding.Remedies, Command)}{Advice(finding)}</li>
        """;

    /// <summary>
    /// Renders the further advice of a reported finding. Other findings get none, because they are merged across
    /// subjects and already show the commands for what they wait on.
    /// </summary>
    private static Html Advice(HealthFinding finding) => Html.If(
        finding is { IsReported: true, Finding.FurtherRemedy: not "" },
        $"<p class=\"quiet\">{finding.Finding.FurtherRemedy}</p>");

    private static Html Command(Remedy remedy) =>
        $"<p class=\"quiet\">{(remedy.Condition == "" ? "run" : remedy.Condition)}: <code>{remedy.Command}</code></p>";

    private Html Quorum()
    {
        var report = cluster.Snapshot.Quorum;
        var isQuorate = cluster.Status.Details.IsQuorate;
        var note = report is null ? "votes unknown"
            : $"{report.PresentVotes} of {Count(report.ExpectedVotes, "vote")}";
        if (report?.Witness is { } witness)
            note += $", {(witness.IsDisk ? "disk" : "arbiter")} {(witness.IsEnrolled ? "reached" : "unavailable")}";
        else if (report is { Rule: not "majority" }) note += $", {report.Rule}";
        var level = HealthLevel.Ok;
        if (!isQuorate) level = HealthLevel.Critical;
        else if (report?.Witness is { IsEnrolled: false }) level = HealthLevel.Warning;
        return Tile("nodes", "Quorum", level, isQuorate ? "quorate" : "no quorum", note);
    }

    private Html Nodes()
    {
        var nodes = cluster.Status.Nodes;
        var online = nodes.Count(node => node.Condition == NodeCondition.Online);
        return Tile("nodes", "Nodes", nodes.Max(cluster.LevelOf), $"{online} of {nodes.Count}", "online");
    }

    private Html Resources()
    {
        var all = cluster.Resources;
        if (all.Length == 0) return Tile("resources", "Resources", HealthLevel.Inactive, "none", "configured");
        var troubled = all.Count(each => each.Level > HealthLevel.Ok && each.Resource.RunsOn.Any());
        var disabled = all.Count(each => each.Level == HealthLevel.Inactive);
        var running = all.Count(each => each.Resource.RunsOn.Any());
        var note = "running";
        if (troubled > 0) note = $"running, {troubled:N0} to check";
        else if (disabled > 0) note = $"running, {disabled:N0} more idle";
        var worstLevel = all[0].Level;
        return Tile("resources", "Resources", worstLevel, $"{running:N0} of {all.Length - disabled:N0}", note);
    }

    private Html Fencing()
    {
        HealthLevel[] devices = [.. cluster.Status.Details.Devices.Select(Assessment.LevelOf)];
        if (cluster.Snapshot.Inventory is { IsFencingEnabled: false })
            return Tile("fencing", "Fence devices", HealthLevel.Warning, "disabled", "no node is fenced");
        if (devices.Length == 0) return Tile("fencing", "Fence devices", HealthLevel.Inactive, "none", "reported");
        var usable = devices.Count(each => each == HealthLevel.Ok);
        return Tile("fencing", "Fence devices", devices.Max(), $"{usable} of {devices.Length}", "usable");
    }

    private Html Survival()
    {
        var all = cluster.Survival;
        var vital = all.Count(each => each.Verdict == SurvivalVerdict.Outage);
        if (vital > 0) return SurvivalTile(HealthLevel.Warning, "at risk", $"{Count(vital, "node")} must not fail");
        if (all.Length > 0 && all.All(each => each.Verdict == SurvivalVerdict.Survives))
            return SurvivalTile(HealthLevel.Ok, "covered", "any one node may fail");
        return SurvivalTile(HealthLevel.Unknown, "unknown", "no forecast now");

        static Html SurvivalTile(HealthLevel level, string answer, string note) =>
            Tile("survival", "Next failure", level, answer, note);
    }

    private static Html Tile(string section, string title, HealthLevel level, string value, string note) => $"""
        <a class="card {level}" href="#{section}"><span>{title}</span>
        <b class="sign">{value}</b><span class="quiet">{note}</span></a>
        """;
}
