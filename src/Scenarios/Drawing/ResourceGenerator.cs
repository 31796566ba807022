namespace Ocf.Scenarios;

/// <summary>
/// Generates the resources. The top-level ones are named g1, g2 and so on, and each is a single resource or an ordered
/// group. Every cluster has g1, so that a scenario's claims and workloads can name it.
/// </summary>
/// <remarks><c>OneOf</c> draws one argument at random, so a value that is listed twice is twice as likely.</remarks>
internal sealed class ResourceGenerator(IChoices choices, string[] nodes)
{
    private const int MaxResources = 4;

    private readonly RandomSource _random = new(choices, "cluster", "resources");
    private int _memberCount;

    public YamlSequence Draw()
    {
        var count = _random.Between(1, MaxResources);
        var resources = new List<YamlNode>();
        for (var number = 1; number <= count; number++) resources.Add(DrawResource($"g{number}"));
        return new YamlSequence(Place: default, resources);
    }

    private YamlMapping DrawResource(string id)
    {
        var resource = new MappingBuilder().Add("id", id);
        var size = _random.OneOf(1, 1, 2, 3);
        if (size == 1) AddPrimitive(resource);
        else resource.Add(
            "group", new YamlSequence(Place: default, [.. Enumerable.Range(0, size).Select(_ => DrawGroupMember())]));
        return resource
            .AddUnlessEmpty("meta", DrawMetaOptions())
            .AddUnlessEmpty("prefer", DrawScores(nodes))
            // No resource avoids the first node, so each has a node to run on.
            .AddUnlessEmpty("avoid", DrawScores(nodes[1..]))
            .Mapping;
    }

    private YamlMapping DrawGroupMember()
    {
        _memberCount++;
        var member = new MappingBuilder().Add("id", $"r{_memberCount}");
        AddPrimitive(member);
        return member.Mapping;
    }

    private void AddPrimitive(MappingBuilder resource) => resource
        .Add("agent", "ocf:heartbeat:Dummy")
        .Add("monitor", _random.OneOf("5s", "5s", "1s", "20s"))
        // One resource in three gets a stop timeout.
        .AddUnless(_random.OneOf(true, true, false), "stop-timeout", "5s");

    private MappingBuilder DrawMetaOptions()
    {
        var threshold = _random.OneOf(0, 0, 1, 3);
        return new MappingBuilder()
            .AddUnless(threshold == 0, "migration-threshold", $"{threshold}")
            .AddTime("failure-timeout", TimeSpan.FromSeconds(_random.OneOf(0, 0, 10, 60)))
            .AddUnless(_random.OneOf(true, true, false), "resource-stickiness", _random.OneOf("0", "100", "INFINITY"));
    }

    /// <summary>
    /// Generates location scores. Half of the calls return none. The others score each candidate with a chance of one
    /// in three.
    /// </summary>
    private MappingBuilder DrawScores(ReadOnlySpan<string> candidates)
    {
        var scores = new MappingBuilder();
        if (_random.CoinFlip()) return scores;
        foreach (var node in candidates)
            if (_random.OneOf(false, false, true))
                scores.Add(node, _random.OneOf("1", "100", "INFINITY"));
        return scores;
    }
}
