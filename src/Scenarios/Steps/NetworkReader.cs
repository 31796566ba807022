namespace Ocf.Scenarios;

/// <summary>Reads the <c>network</c> section of a scenario: the quality of the links at the start of a run.</summary>
internal static class NetworkReader
{
    public static NetworkModel Read(ScenarioReadContext context, YamlNode? node)
    {
        var quality = LinkQuality.Default;
        var links = new List<LinkRule>();
        if (context.Values.Mapping(node, "'network'") is not { } network) return new NetworkModel(quality, links);
        var defaultNode = network.Get("default");
        if (context.Values.Mapping(defaultNode, "'default'") is { } defaultLink)
        {
            quality = quality.With(LinkYaml.ReadChange(context.Values, defaultLink));
            defaultLink.Finish();
        }

        var parseContext = new VerbParseContext(context, "links", inRolling: false, duration: null);
        foreach (var item in context.Values.List(network.Get("links"), "'links'"))
            if (context.Values.Mapping(item, "a link") is { } link && LinkYaml.ReadRule(parseContext, link) is { } rule)
                links.Add(RequireNamedEndpoints(context, item, rule) with { Line = item.Place.Line });
        network.Finish();
        return new NetworkModel(quality, links) { Line = defaultNode?.Place.Line ?? 0 };
    }

    /// <summary>
    /// Requires the endpoints to be node names or <c>all</c>, because at the start there is no owner or coordinator and
    /// no random choice is made.
    /// </summary>
    private static LinkRule RequireNamedEndpoints(ScenarioReadContext context, YamlNode item, LinkRule rule)
    {
        foreach (var choice in rule.From.Choices.Concat(rule.To.Choices))
            if (choice.Kind is not (ChoiceKind.Named or ChoiceKind.All))
                context.ReportError(
                    item.Place, Codes.Contradiction, "a link of 'network' is between nodes by name, or 'all'");
        return rule;
    }
}
