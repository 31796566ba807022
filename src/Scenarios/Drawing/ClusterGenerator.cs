using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// Generates one random cluster. Each part has its own stream of choices, so that adding an option to one part leaves
/// the other parts unchanged for every seed. It never generates options under which no cluster keeps its invariants,
/// such as disabled fencing or a policy that ignores quorum.
/// </summary>
// OneOf draws at random, so an item listed twice is twice as likely. AddUnless omits the key if its first argument is
// true. AddTime and AddFlag omit the key if the value equals the default, which is their optional last argument.
internal sealed class ClusterGenerator(IChoices choices, ClusterDraw settings)
{
    private readonly RandomSource _nodeRandom = new(choices, "cluster", "nodes");
    private readonly RandomSource _optionRandom = new(choices, "cluster", "options");

    /// <summary>
    /// Returns the content of a random cluster file. <paramref name="isPair"/> forces a <c>two-node</c> cluster.
    /// </summary>
    public YamlMapping Draw(bool isPair = false)
    {
        var count = isPair ? 2 : (int)_nodeRandom.Between(settings.LeastNodes, settings.MostNodes);
        string[] names = [.. Enumerable.Range(1, count).Select(number => $"n{number}")];
        var isTwoNode = isPair || (count == 2 && _optionRandom.CoinFlip());
        var cluster = new MappingBuilder()
            .Add("nodes", DrawNodes(names, isTwoNode))
            .AddUnlessEmpty("quorum", DrawQuorum(isTwoNode))
            .AddUnlessEmpty("timing", DrawTiming())
            .AddUnlessEmpty("properties", DrawProperties());

        // With HasAllObjects, the file also gets remote nodes, tickets, rules and so on. The remote nodes join the list
        // of names, from which the fence devices and resources are generated.
        var advancedObjects = settings.HasAllObjects ? new AdvancedObjectGenerator(choices, names) : null;
        if (advancedObjects is not null) names = advancedObjects.Nodes;
        cluster.Add("fencing", new FencingGenerator(choices, names, isTwoNode).Draw());
        var resources = new ResourceGenerator(choices, names).Draw();

        // Add the resources: with all advanced objects, or alone, or with clones and constraints.
        if (advancedObjects is not null)
            return advancedObjects.AddObjects(cluster.Mapping, new DependencyGenerator(choices, resources));
        if (!settings.HasDependencies) return cluster.Add("resources", resources).Mapping;
        var dependencies = new DependencyGenerator(choices, resources);
        return cluster
            .Add("resources", dependencies.Resources)
            .Add("constraints", dependencies.Constraints)
            .Mapping;
    }

    /// <summary>
    /// Generates the nodes. The first always has a vote, because a cluster without votes is rejected.
    /// </summary>
    private YamlMapping DrawNodes(string[] names, bool isTwoNode)
    {
        var nodes = new MappingBuilder();
        var haveEqualVotes = isTwoNode || _nodeRandom.CoinFlip();
        // Some clusters have gaps between their node numbers. A number that equals the node's position is left out.
        var numberStep = _nodeRandom.OneOf(1, 1, 1, 7);
        for (var i = 0; i < names.Length; i++)
        {
            var votes = haveEqualVotes ? 1 : _nodeRandom.OneOf(1, 1, 2, 3, 0);
            var drift = _nodeRandom.OneOf("", "", "", "50ppm", "-200ppm");
            // The default is one vote. The first node gets it too if zero was drawn.
            var hasDefaultVotes = votes == 1 || (i == 0 && votes == 0);
            var number = i * numberStep;
            nodes.Add(names[i], new MappingBuilder()
                .AddUnless(hasDefaultVotes, "votes", $"{votes}")
                .AddUnless(number == i, "number", $"{number}")
                .AddUnlessEmpty("clock", new MappingBuilder().AddUnless(drift == "", "drift", drift))
                .Mapping);
        }

        return nodes.Mapping;
    }

    private MappingBuilder DrawQuorum(bool isTwoNode)
    {
        // The default of wait-for-all is true in a two-node cluster, and false otherwise.
        var waitsForAll = isTwoNode || _optionRandom.OneOf(false, false, false, true);
        return new MappingBuilder()
            .AddFlag("two-node", isTwoNode)
            .AddFlag("wait-for-all", waitsForAll, isTwoNode);
    }

    private MappingBuilder DrawTiming()
    {
        var token = TimeSpan.FromMilliseconds(_optionRandom.OneOf(1000, 1000, 300, 500, 2000, 5000));
        var consensusInTenthsOfToken = _optionRandom.OneOf(12, 12, 15, 30);
        var defaultConsensus = token * 12 / 10;
        var joinInterval = TimeSpan.FromMilliseconds(_optionRandom.OneOf(50, 50, 10, 250));
        return new MappingBuilder()
            .AddTime("token", token, TimingOptions.Default.Token)
            .AddTime("consensus", token * consensusInTenthsOfToken / 10, defaultConsensus)
            .AddTime("join", joinInterval, TimingOptions.Default.Join);
    }

    private MappingBuilder DrawProperties() => new MappingBuilder()
        .AddUnless(_optionRandom.OneOf(true, true, false), "no-quorum-policy", "freeze")
        .AddTime("fencing-timeout", DrawSeconds(60, 60, 10, 20), ClusterProperties.Default.FencingTimeout)
        .AddTime("dc-deadtime", DrawSeconds(20, 20, 2, 60), ClusterProperties.Default.DcDeadtime)
        .AddUnless(
            _optionRandom.OneOf(true, true, false), "resource-stickiness", _optionRandom.OneOf("1", "100", "INFINITY"));

    private TimeSpan DrawSeconds(params ReadOnlySpan<int> items) => TimeSpan.FromSeconds(_optionRandom.OneOf(items));
}
