using Ocf.Resources;
using static Ocf.Monitor.Wording;

namespace Ocf.Monitor;

/// <summary>Renders a card for each node, worst first.</summary>
internal sealed class NodeSection(Assessment cluster)
{
    /// <summary>With more nodes a card counts its resources instead of naming them.</summary>
    private const int MaxNodesWithResourceNames = 6;

    private readonly ILookup<string, string> _resourcesByNode = cluster.Status.Resources
        .SelectMany(each => each.RunsOn, (each, node) => (node, each.Id)).ToLookup(each => each.node, each => each.Id);

    private bool IsDense => cluster.Status.Nodes.Count > MaxNodesWithResourceNames;

    public Html Render()
    {
        // Sort by health level. Within one level, a node whose failure would cause an outage comes first.
        var nodes =
            cluster.Status.Nodes.OrderByDescending(node => (cluster.LevelOf(node), SurvivesLossOf(node) == false));
        return $"""
            <section id="nodes"><h2>Nodes</h2>
            <div class="cards{(IsDense ? " dense" : "")}">{Html.Each(nodes, RenderCard)}</div></section>
            """;
    }

    /// <summary>Whether the cluster is forecast to survive the failure of a node; null if that is unknown.</summary>
    private bool? SurvivesLossOf(NodeSummary node) =>
        Array.Find(cluster.Survival, each => each.Node == node.Name) switch
        {
            { Verdict: SurvivalVerdict.Survives } => true,
            { Verdict: SurvivalVerdict.Outage } => false,
            _ => null,
        };

    private Html RenderCard(NodeSummary node)
    {
        var name = node.Name;
        var survives = SurvivesLossOf(node);
        var state = ToWords(node.Condition) + (cluster.DescribeDegradation(node) is null ? "" : ", degraded");
        var role = name == cluster.Status.Coordinator ? "coordinator" : node.IsRemote ? "remote" : "";
        var hasUnknownResources = node.IsUnclean || node.IsMember != node.HasReported;
        var resourcesText = _resourcesByNode[name].Count() switch
        {
            0 when hasUnknownResources => "resources unknown",
            0 => "no resources",
            var count => IsDense ? Count(count, "resource") : ListFirst(_resourcesByNode[name], limit: 6),
        };
        return $"""
            <a data-node="{name}" data-condition="{node.Condition}" data-survives="{survives}" data-key="{name}"
            class="card {cluster.LevelOf(node)}" href="?filter={Uri.EscapeDataString($"node:{name}")}#resources">
            <b class="sign">{name}</b><span>{state}</span><span class="quiet">{role}</span>
            <span class="quiet load">{resourcesText}</span>
            {Html.If(survives == false, $"<span class=\"sign warning\">must not fail</span>")}</a>
            """;
    }
}
