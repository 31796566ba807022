using Ocf.Resources;
using static Ocf.Monitor.Wording;

namespace Ocf.Monitor;

/// <summary>Renders the forecast for the failure of each node. Nodes with the same outcome share an entry.</summary>
internal static class SurvivalSection
{
    private const int ShownEntries = 3, MaxNames = 12;

    public static Html Render(IReadOnlyList<NodeSurvival> nodes)
    {
        var outages = nodes.OrderByDescending(node => node.Services)
            .SelectMany(node => node.Outages, (node, outage) => (node.Node, Outage: outage))
            .GroupBy(each => (Loss: LossOf(each.Outage), each.Outage.Reason, each.Outage.Remedy), each => each.Node)
            .ToArray();
        var unknown = nodes.Where(node => node.Verdict == SurvivalVerdict.Unknown)
            .GroupBy(node => node.WhyUnknown, node => node.Node);
        string[] spare = [.. nodes.Where(node => node.Verdict == SurvivalVerdict.Survives).Select(node => node.Node)];
        var which = "any one node";
        if (spare.Length != nodes.Count) which = spare.Length > 3 ? "any other node" : AnyOf(spare);
        Html yes = $"""<li class="sign ok"><b>Yes, if {which} fails:</b> all that runs now would run again.</li>""";
        Html more = $"""
            <li data-key="more"><details><summary>{Count(outages.Length - ShownEntries, "more risk")}</summary>
            <ul>{Html.Each(outages.Skip(ShownEntries), RenderOutage)}</ul></details></li>
            """;
        return $"""
            <section id="survival"><h2>Would we survive the next failure?</h2><ul>
            {Html.Each(outages.Take(ShownEntries), RenderOutage)}{Html.If(outages.Length > ShownEntries, more)}
            {Html.Each(unknown, same => Unknown($"Unknown for {Some(same)}", same.Key))}
            {Html.If(nodes.Count == 0, Unknown("Unknown", "this node is no member"))}
            {Html.If(spare.Length > 0, yes)}</ul></section>
            """;
    }

    private static Html RenderOutage(IGrouping<(string Loss, string Reason, string Remedy), string> same) => $"""
        <li class="sign warning"><b>Not if {AnyOf([.. same])} fails:</b> {same.Key.Loss}.
        <p>Cause: {same.Key.Reason}.</p><p class="quiet">Remedy: {same.Key.Remedy}.</p></li>
        """;

    private static Html Unknown(string title, string why) =>
        $"""<li class="sign unknown"><b>{title}:</b> {why}.</li>""";

    private static string AnyOf(string[] nodes) => (nodes.Length > 1 ? "any of " : "") + Some(nodes, MaxNames);

    private static string LossOf(Outage outage)
    {
        string[] named = [.. outage.Down, .. outage.WithoutPrimary.Select(id => $"the primary of {id}")];
        var services = named.Length == 0 ? Count(outage.Services, "service") : Some(named, MaxNames, outage.Services);
        return $"{services} would stay down";
    }
}
