using Ocf.Resources;
using static Ocf.Monitor.Wording;

namespace Ocf.Monitor;

/// <summary>Renders the forecast for the failure of each node. Nodes with the same outcome share an entry.</summary>
internal static class SurvivalSection
{
    // How many risks are shown before the rest are collapsed, and how many names one entry lists.
    private const int ShownEntries = 3, MaxNames = 12;

    public static Html Render(IReadOnlyList<NodeSurvival> nodes)
    {
        // A risk is an outage with the nodes whose failure would cause it. Nodes that affect most services come first.
        var risks = nodes.OrderByDescending(node => node.Services)
            .SelectMany(node => node.Outages, (node, outage) => (node.Node, Outage: outage))
            .GroupBy(
                each => (Loss: DescribeLoss(each.Outage), each.Outage.Reason, each.Outage.Remedy), each => each.Node)
            .ToArray();
        var nodesByUnknownReason = nodes.Where(node => node.Verdict == SurvivalVerdict.Unknown)
            .GroupBy(node => node.WhyUnknown, node => node.Node);
        string[] survivableNodes =
            [.. nodes.Where(node => node.Verdict == SurvivalVerdict.Survives).Select(node => node.Node)];
        // Name the nodes whose failure is harmless only if there are at most three of them.
        var survivableText = "any one node";
        if (survivableNodes.Length != nodes.Count)
            survivableText = survivableNodes.Length > 3 ? "any other node" : DescribeAnyOf(survivableNodes);
        Html survivableEntry =
            $"""<li class="sign ok"><b>Yes, if {survivableText} fails:</b> all that runs now would run again.</li>""";
        Html collapsedRisks = $"""
            <li data-key="more"><details><summary>{Count(risks.Length - ShownEntries, "more risk")}</summary>
            <ul>{Html.Each(risks.Skip(ShownEntries), RenderOutage)}</ul></details></li>
            """;
        var firstRisks = Html.Each(risks.Take(ShownEntries), RenderOutage);
        return $"""
            <section id="survival"><h2>Would we survive the next failure?</h2><ul>
            {firstRisks}{Html.If(risks.Length > ShownEntries, collapsedRisks)}
            {Html.Each(nodesByUnknownReason, each => RenderUnknown($"Unknown for {ListFirst(each)}", each.Key))}
            {Html.If(nodes.Count == 0, RenderUnknown("Unknown", "this node is no member"))}
            {Html.If(survivableNodes.Length > 0, survivableEntry)}</ul></section>
            """;
    }

    private static Html RenderOutage(IGrouping<(string Loss, string Reason, string Remedy), string> nodeGroup) => $"""
        <li class="sign warning"><b>Not if {DescribeAnyOf([.. nodeGroup])} fails:</b> {nodeGroup.Key.Loss}.
        <p>Cause: {nodeGroup.Key.Reason}.</p><p class="quiet">Remedy: {nodeGroup.Key.Remedy}.</p></li>
        """;

    private static Html RenderUnknown(string title, string reason) =>
        $"""<li class="sign unknown"><b>{title}:</b> {reason}.</li>""";

    private static string DescribeAnyOf(string[] nodes) =>
        (nodes.Length > 1 ? "any of " : "") + ListFirst(nodes, MaxNames);

    private static string DescribeLoss(Outage outage)
    {
        string[] lostNames = [.. outage.Down, .. outage.WithoutPrimary.Select(id => $"the primary of {id}")];
        var services =
            lostNames.Length == 0 ? Count(outage.Services, "service") : ListFirst(lostNames, MaxNames, outage.Services);
        return $"{services} would stay down";
    }
}
