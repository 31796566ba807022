namespace Ocf.Scenarios;

/// <summary>
/// Reads and writes the YAML that describes network links, in a scenario's <c>network</c> section and in its steps.
/// </summary>
internal static class LinkYaml
{
    /// <summary>The default queue size in bytes, typical of one port of a small switch.</summary>
    private const long DefaultQueueBytes = 64_000;

    /// <summary>Reads the link properties that a mapping sets.</summary>
    public static LinkChange ReadChange(ValueReader values, MappingReader link)
    {
        var bandwidth = values.Rate(link.Get("bandwidth"), "'bandwidth'");
        var queueNode = link.Get("queue");
        var queue = values.Size(queueNode, "'queue'");
        if (queueNode is not null && bandwidth is null)
            values.Diagnostics.Error(
                queueNode.Place,
                Codes.Contradiction,
                "'queue' needs 'bandwidth': nothing waits for a link without one");
        return new LinkChange
        {
            Latency = values.Span(link.Get("latency"), "'latency'"),
            Loss = values.Percent(link.Get("loss"), "'loss'"),
            Duplicate = values.Percent(link.Get("duplicate"), "'duplicate'"),
            Reorder = values.Percent(link.Get("reorder"), "'reorder'"),
            Corrupt = values.Percent(link.Get("corrupt"), "'corrupt'"),
            Bandwidth = bandwidth,
            Queue = queue ?? (bandwidth is null ? null : DefaultQueueBytes),
            DropLarger = values.Size(link.Get("drop-larger"), "'drop-larger'"),
        };
    }

    /// <summary>Reads a link rule: its endpoints and the properties that it changes.</summary>
    public static LinkRule? ReadRule(VerbParseContext context, MappingReader link)
    {
        var from = context.ReadNodes(link.Get("from"), "'from'") ?? NodeSelector.All;
        var to = context.ReadNodes(link.Get("to"), "'to'") ?? NodeSelector.All;
        var bothWays = context.Values.Flag(link.Get("both-ways"), "'both-ways'", otherwise: false);
        var change = ReadChange(context.Values, link);
        link.Finish();
        RejectSelfLink(context, link.Mapping, from, to);
        if (change != LinkChange.None) return new LinkRule(from, to, bothWays, change);
        context.ReportError(
            link.Mapping.Place,
            Codes.MissingKey,
            $"{link.Where} changes nothing; give it latency, loss, duplicate, reorder, corrupt, bandwidth or "
            + "drop-larger");
        return null;
    }

    public static void RejectSelfLink(VerbParseContext context, YamlNode location, NodeSelector? from, NodeSelector? to)
    {
        var isSameSingleNode = from is { Choices: [{ Kind: ChoiceKind.Named, Nodes: { Count: 1 } source }] }
            && to is { Choices: [{ Kind: ChoiceKind.Named, Nodes: var target }] }
            && source == target;
        if (isSameSingleNode)
            context.ReportError(
                location.Place, Codes.Contradiction,
                "'from' and 'to' are the same node, and a node always hears itself");
    }

    public static YamlMapping WriteRule(SelectorWriter nodes, LinkRule rule) =>
        AddChange(WriteEndpoints(nodes, rule.From, rule.To, rule.BothWays), rule.Change).Mapping;

    public static MappingBuilder AddChange(MappingBuilder link, LinkChange change) => link
        .AddSpan("latency", change.Latency)
        .AddPercent("loss", change.Loss)
        .AddPercent("duplicate", change.Duplicate)
        .AddPercent("reorder", change.Reorder)
        .AddPercent("corrupt", change.Corrupt)
        .AddUnless(change.Bandwidth is null, "bandwidth", AmountText.WriteRate(change.Bandwidth ?? 0))
        .AddUnless(change.Queue is null, "queue", AmountText.WriteSize(change.Queue ?? 0))
        .AddUnless(change.DropLarger is null, "drop-larger", AmountText.WriteSize(change.DropLarger ?? 0));

    /// <summary>Writes the endpoints of a link.</summary>
    /// <param name="bothWaysByDefault">The default of <c>both-ways</c>.</param>
    public static MappingBuilder WriteEndpoints(
        SelectorWriter nodes, NodeSelector from, NodeSelector to, bool bothWays, bool bothWaysByDefault = false) =>
        new MappingBuilder()
            .Add("from", nodes.Write(from))
            .Add("to", nodes.Write(to))
            .AddFlag("both-ways", bothWays, bothWaysByDefault);
}
