using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// Generates one random cluster. Each part has its own stream of choices, so that adding an option to one part leaves
/// the other parts unchanged for every seed. It never generates options under which no cluster keeps its invariants,
/// such as disabled fencing or a policy that ignores quorum.
/// </summary>
internal sealed class ClusterDrawer(IChoices choices, ClusterDraw draw)
{
    private readonly RandomSource _nodes = new(choices, "cluster", "nodes");
    private readonly RandomSource _options = new(choices, "cluster", "options");

    public YamlMapping Draw(bool isPair = false)
    {
        var count = isPair ? 2 : (int)_nodes.Between(draw.LeastNodes, draw.MostNodes);
        string[] names = [.. Enumerable.Range(1, count).Select(number => $"n{number}")];
        var isTwoNode = isPair || (count == 2 && _options.CoinFlip());
        var cluster = new MappingBuilder()
            .Add("nodes", Nodes(names, isTwoNode))
            .AddUnlessEmpty("quorum", Quorum(isTwoNode))
            .AddUnlessEmpty("timing", Timing())
            .AddUnlessEmpty("properties", Properties());
        var objects = draw.HasAllObjects ? new ObjectsDrawer(choices, names) : null;
        if (objects is not null) names = objects.Nodes;
        cluster.Add("fencing", new FencingDrawer(choices, names, isTwoNode).Draw());
        var resources = new ResourcesDrawer(choices, names).Draw();
        if (objects is not null) return objects.Complete(cluster.Mapping, new DependenciesDrawer(choices, resources));
        if (!draw.HasDependencies) return cluster.Add("resources", resources).Mapping;
        var dependencies = new DependenciesDrawer(choices, resources);
        return cluster
            .Add("resources", dependencies.Resources)
            .Add("constraints", dependencies.Constraints)
            .Mapping;
    }

    /// <summary>
    /// Generates the nodes. The first always has a vote, because a cluster without votes is rejected.
    /// </summary>
    private YamlMapping Nodes(string[] names, bool isTwoNode)
    {
        var nodes = new MappingBuilder();
        var haveEqualVotes = isTwoNode || _nodes.CoinFlip();
        // Some clusters have gaps between their node numbers. A number that equals the node's position is left out.
        var step = _nodes.OneOf(1, 1, 1, 7);
        for (var i = 0; i < names.Length; i++)
        {
            var votes = haveEqualVotes ? 1 : _nodes.OneOf(1, 1, 2, 3, 0);
            var drift = _nodes.OneOf("", "", "", "50ppm", "-200ppm");
            nodes.Add(names[i], new MappingBuilder()
                .AddUnless(votes == 1 || (i == 0 && votes == 0), "votes", $"{votes}")
                .AddUnless(i * step == i, "number", $"{i * step}")
                .AddUnlessEmpty("clock", new MappingBuilder().AddUnless(drift == "", "drift", drift))
                .Mapping);
        }

        return nodes.Mapping;
    }

    private MappingBuilder Quorum(bool isTwoNode) => new MappingBuilder()
        .AddFlag("two-node", isTwoNode)
        .AddFlag("wait-for-all", isTwoNode || _options.OneOf(false, false, false, true), isTwoNode);

    private MappingBuilder Timing()
    {
        var token = TimeSpan.FromMilliseconds(_options.OneOf(1000, 1000, 300, 500, 2000, 5000));
        // The consensus timeout is drawn in tenths of the token. Each time is written only if it is not its default.
        return new MappingBuilder()
            .AddTime("token", token, TimingOptions.Default.Token)
            .AddTime("consensus", token * _options.OneOf(12, 12, 15, 30) / 10, token * 12 / 10)
            .AddTime("join", TimeSpan.FromMilliseconds(_options.OneOf(50, 50, 10, 250)), TimingOptions.Default.Join);
    }

    private MappingBuilder Properties() => new MappingBuilder()
        .AddUnless(_options.OneOf(true, true, false), "no-quorum-policy", "freeze")
        .AddTime("fencing-timeout", Seconds(60, 60, 10, 20), ClusterProperties.Default.FencingTimeout)
        .AddTime("dc-deadtime", Seconds(20, 20, 2, 60), ClusterProperties.Default.DcDeadtime)
        .AddUnless(_options.OneOf(true, true, false), "resource-stickiness", _options.OneOf("1", "100", "INFINITY"));

    private TimeSpan Seconds(params ReadOnlySpan<int> items) => TimeSpan.FromSeconds(_options.OneOf(items));
}
