using Ocf.Kernel;
using Ocf.Resources;
using static Ocf.Monitor.Wording;

namespace Ocf.Monitor;

/// <summary>Renders the summary tiles at the top of the page, and the findings that need attention.</summary>
internal sealed class OverviewSection(Assessment cluster)
{
    // The first findings are always shown. Further ones, up to the maximum, are in a collapsed list.
    private const int ShownFindings = 6, MaxFindings = 100;

    public Html Render() => $"""
        <nav id="overview" aria-label="Summary" data-quorate="{cluster.Status.Details.IsQuorate}">
        {RenderTiles()}</nav>{RenderFindings()}
        """;

    private Html RenderTiles() =>
        $"{RenderQuorumTile()}{RenderNodesTile()}{RenderResourcesTile()}{RenderFencingTile()}{RenderSurvivalTile()}";

    private Html RenderFindings()
    {
        var findings = cluster.Findings;
        Html collapsedFindings = $"""
            <details><summary>{findings.Length - ShownFindings} more</summary>
            <ul>{Html.Each(findings.Take(ShownFindings..MaxFindings), RenderFinding)}</ul>
            {Html.If(findings.Length > MaxFindings, $"<p><code>ocf status</code> lists the rest.</p>")}</details>
            """;
        var firstFindings = Html.Each(findings.Take(ShownFindings), RenderFinding);
        return Html.If(findings.Length > 0, $"""
            <section id="findings" class="{cluster.Health}"><h2>Needs attention</h2>
            <ul>{firstFindings}</ul>{Html.If(findings.Length > ShownFindings, collapsedFindings)}</section>
            """);
    }

    private static Html RenderFinding(HealthFinding finding) => $"""
        <li class="sign {finding.Level}" data-key="{finding.Text}">{finding.Text}
        {(finding.Reason == "" ? "" : $"({finding.Reason})")}
        {Html.Each(finding.Remedies, RenderRemedy)}{RenderAdvice(finding)}</li>
        """;

    /// <summary>
    /// Renders the further advice of a finding that a node has reported. A finding that is derived from the whole
    /// cluster's status gets none: it may cover several subjects, and already shows its commands as remedies.
    /// </summary>
    private static Html RenderAdvice(HealthFinding finding) => Html.If(
        finding is { IsReported: true, Finding.FurtherRemedy: not "" },
        $"<p class=\"quiet\">{finding.Finding.FurtherRemedy}</p>");

    private static Html RenderRemedy(Remedy remedy) =>
        $"<p class=\"quiet\">{(remedy.Condition == "" ? "run" : remedy.Condition)}: <code>{remedy.Command}</code></p>";

    private Html RenderQuorumTile()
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
        return RenderTile("nodes", "Quorum", level, isQuorate ? "quorate" : "no quorum", note);
    }

    private Html RenderNodesTile()
    {
        var nodes = cluster.Status.Nodes;
        var online = nodes.Count(node => node.Condition == NodeCondition.Online);
        return RenderTile("nodes", "Nodes", nodes.Max(cluster.LevelOf), $"{online} of {nodes.Count}", "online");
    }

    private Html RenderResourcesTile()
    {
        var resources = cluster.Resources;
        if (resources.Length == 0)
            return RenderTile("resources", "Resources", HealthLevel.Inactive, "none", "configured");
        // The health levels are ordered by severity, so a level above Ok is a problem.
        var runningUnhealthy = resources.Count(each => each.Level > HealthLevel.Ok && each.Resource.RunsOn.Any());
        var disabled = resources.Count(each => each.Level == HealthLevel.Inactive);
        var running = resources.Count(each => each.Resource.RunsOn.Any());
        var note = "running";
        if (runningUnhealthy > 0) note = $"running, {runningUnhealthy:N0} to check";
        else if (disabled > 0) note = $"running, {disabled:N0} more idle";
        var worstLevel = resources[0].Level; // The resources are sorted worst first.
        return RenderTile(
            "resources", "Resources", worstLevel, $"{running:N0} of {resources.Length - disabled:N0}", note);
    }

    private Html RenderFencingTile()
    {
        HealthLevel[] deviceLevels = [.. cluster.Status.Details.Devices.Select(Assessment.LevelOf)];
        if (cluster.Snapshot.Inventory is { IsFencingEnabled: false })
            return RenderTile("fencing", "Fence devices", HealthLevel.Warning, "disabled", "no node is fenced");
        if (deviceLevels.Length == 0)
            return RenderTile("fencing", "Fence devices", HealthLevel.Inactive, "none", "reported");
        var usable = deviceLevels.Count(each => each == HealthLevel.Ok);
        return RenderTile(
            "fencing", "Fence devices", deviceLevels.Max(), $"{usable} of {deviceLevels.Length}", "usable");
    }

    /// <summary>Renders the forecast of whether all services would survive the failure of any one node.</summary>
    private Html RenderSurvivalTile()
    {
        var forecasts = cluster.Survival;
        var criticalNodes = forecasts.Count(each => each.Verdict == SurvivalVerdict.Outage);
        if (criticalNodes > 0)
            return SurvivalTile(HealthLevel.Warning, "at risk", $"{Count(criticalNodes, "node")} must not fail");
        if (forecasts.Length > 0 && forecasts.All(each => each.Verdict == SurvivalVerdict.Survives))
            return SurvivalTile(HealthLevel.Ok, "covered", "any one node may fail");
        return SurvivalTile(HealthLevel.Unknown, "unknown", "no forecast now");

        static Html SurvivalTile(HealthLevel level, string answer, string note) =>
            RenderTile("survival", "Next failure", level, answer, note);
    }

    /// <summary>Renders a tile that links to the page's section with the id <paramref name="section"/>.</summary>
    private static Html RenderTile(string section, string title, HealthLevel level, string value, string note) => $"""
        <a class="card {level}" href="#{section}"><span>{title}</span>
        <b class="sign">{value}</b><span class="quiet">{note}</span></a>
        """;
}
