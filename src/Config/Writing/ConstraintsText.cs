using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Writes <c>constraints</c>. The id of a constraint is the text from which it was parsed, so it is written back as it
/// is.
/// </summary>
internal static class ConstraintsText
{
    public static IReadOnlyList<YamlNode> WriteAll(ClusterConfiguration cluster) =>
    [
        .. cluster.Locations.Select(Write), .. cluster.Tickets.Select(Write), .. cluster.Colocations.Select(Write),
        .. cluster.Orders.Select(Write),
    ];

    private static YamlMapping Write(LocationConstraint location)
    {
        var builder = new MappingBuilder().Add("location", location.Id);
        if (location.Rules is [{ ScoreAttribute: { } attribute }]) builder.Add("score-attribute", attribute);
        else builder.Add("score", ScoreText.Write(location.Rules is [var rule] ? rule.Score : location.Score));
        return builder.AddUnless(
            location.Discovery == LocationConstraint.Always, "resource-discovery", location.Discovery)
            .Mapping;
    }

    private static YamlMapping Write(TicketConstraint ticket) => new MappingBuilder()
        .Add("ticket", ticket.Id)
        .AddUnless(ticket.LossPolicy == "stop", "loss-policy", ticket.LossPolicy)
        .Mapping;

    private static YamlMapping Write(ColocationConstraint colocation) => new MappingBuilder()
        .Add("colocation", colocation.Id)
        .AddUnless(colocation.Score == Score.Infinity, "score", ScoreText.Write(colocation.Score))
        .AddUnless(colocation.NodeAttribute is null, "node-attribute", colocation.NodeAttribute ?? "")
        .AddUnless(colocation.Influence is null, "influence", colocation.Influence == true ? "true" : "false")
        .Mapping;

    private static YamlMapping Write(OrderConstraint order) => new MappingBuilder()
        .Add("order", order.Id)
        .AddUnless(order.Kind == OrderKind.Mandatory, "kind", $"{order.Kind}")
        .AddFlag("symmetrical", order.Symmetrical, order.Kind != OrderKind.Serialize)
        .AddFlag("require-all", order.RequireAll, defaultValue: true)
        .Mapping;
}
