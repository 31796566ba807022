namespace Ocf.Scenarios;

/// <summary>
/// Adds the less common features to a randomly generated cluster file: remote nodes, capacities, policies, templates,
/// tags, tickets, rules and resource sets. Each is added only rarely, so that the invariants L1 (converges) and L2
/// (no-needless-fencing) can still judge most resource groups.
/// </summary>
internal sealed class AdvancedObjectGenerator
{
    private readonly RandomSource _random;
    private readonly string[] _remotes;

    public AdvancedObjectGenerator(IChoices choices, string[] members)
    {
        _random = new RandomSource(choices, "cluster", "objects");
        _remotes = [.. Enumerable.Range(1, _random.OneOf(0, 0, 1, 2)).Select(number => $"x{number}")];
        Nodes = [.. members, .. _remotes];
    }

    /// <summary>The members, and then the remote nodes.</summary>
    public string[] Nodes { get; }

    /// <summary>
    /// Returns the cluster file with the generated groups and constraints of <paramref name="dependencies"/>, and with
    /// the random additions.
    /// </summary>
    public YamlMapping AddObjects(YamlMapping cluster, DependencyGenerator dependencies)
    {
        var options = new ResourceOptionsGenerator(_random, Nodes.Length);
        List<YamlNode> resources =
            [.. dependencies.Resources.Items.OfType<YamlMapping>().Select(options.AddRandomOptions)];
        string[] groupIds = [.. resources.OfType<YamlMapping>().Select(each => each.TextOf("id"))];
        // A unique clone and a bundle are added after the dependencies were generated, because no resource may be
        // colocated with all their instances.
        if (OneIn(3)) resources.Add(options.DrawUniqueClone("u"));
        if (OneIn(4)) resources.Add(options.DrawBundle("b"));
        // Add a template "t", and two resources that use it.
        if (OneIn(4))
        {
            cluster = cluster.PutItems("templates", [CreateMapping(("id", "t"), ("agent", "ocf:heartbeat:Dummy"))]);
            resources.AddRange(
                [CreateMapping(("id", "t1"), ("template", "t")), CreateMapping(("id", "t2"), ("template", "t"))]);
        }

        // The ids of the resources that were added above, after the groups.
        string[] addedResourceIds =
            [.. resources.OfType<YamlMapping>().Skip(groupIds.Length).Select(each => each.TextOf("id"))];
        return AddProperties(cluster)
            .Put("nodes", DrawNodes(cluster))
            .PutItems("resources", resources)
            .Put("tags", new MappingBuilder().Add("tag", MappingBuilder.CreateSequence(groupIds.Take(2))).Mapping)
            .PutItems(
                "constraints",
                [.. dependencies.Constraints.Items,
                    .. groupIds.Concat(addedResourceIds).SelectMany(DrawPlacementConstraints),
                    .. DrawSetConstraints(groupIds, addedResourceIds)]);
    }

    private static YamlMapping CreateMapping(params (string Key, string Value)[] entries) =>
        entries.Aggregate(new MappingBuilder(), (all, each) => all.Add(each.Key, each.Value)).Mapping;

    private bool OneIn(int count) => _random.Below(count) == 0;

    /// <summary>Returns the cluster's nodes plus the remote nodes, each with a random CPU capacity.</summary>
    private YamlMapping DrawNodes(YamlMapping cluster)
    {
        var nodes = cluster.Find("nodes") as YamlMapping ?? CreateMapping();
        // Number the remote nodes above all members.
        foreach (var name in _remotes)
            nodes = nodes.Put(name, CreateMapping(("remote", "true"), ("number", $"{GetNextNodeNumber(nodes)}")));
        foreach (var name in Nodes)
            if (nodes.Find(name) is YamlMapping node)
                nodes = nodes.Put(name, node.Put("utilization", "cpu", _random.OneOf("2", "4", "16")));
        return nodes;
    }

    /// <summary>Returns the highest node number plus one. A node without a number is numbered by position.</summary>
    private static int GetNextNodeNumber(YamlMapping nodes) =>
        nodes.Entries.Select((each, position) =>
            int.TryParse((each.Value as YamlMapping)?.TextOf("number"), out var number) ? number : position).Max() + 1;

    private YamlMapping AddProperties(YamlMapping cluster)
    {
        (string Key, int OneIn, string[] Values)[] candidateProperties =
        [
            ("no-quorum-policy", 6, ["demote"]),
            ("placement-strategy", 8, ["utilization", "balanced", "minimal"]),
            ("node-health-strategy", 10, ["migrate-on-red", "only-green"]),
            ("start-failure-is-fatal", 6, ["false"]),
            ("shutdown-lock", 10, ["true"]),
            ("batch-limit", 6, ["1", "3"]),
            ("node-action-limit", 6, ["1", "2"]),
            ("migration-limit", 6, ["1"]),
        ];
        foreach (var (key, oneIn, values) in candidateProperties)
            if (OneIn(oneIn))
                cluster = cluster.Put("properties", key, _random.OneOf<string>(values));
        return cluster;
    }

    /// <summary>
    /// Generates up to three constraints for a resource: a dependency on the ticket "site", a location rule on the node
    /// attribute "weak" or on the time, and a ban from a node other than the first.
    /// </summary>
    private IEnumerable<YamlNode> DrawPlacementConstraints(string id)
    {
        if (OneIn(8))
            yield return CreateMapping(
                ("ticket", $"{id} needs site"), ("loss-policy", _random.OneOf("stop", "demote", "freeze", "fence")));
        if (OneIn(8))
            yield return CreateMapping(
                ("location", $"{id} if {_random.OneOf("defined weak", "weak gt 1", "date-spec seconds=20-39")}"),
                ("score", _random.OneOf("-INFINITY", "-50", "200")));
        if (Nodes.Length > 1 && OneIn(8))
            yield return CreateMapping(
                ("location", $"{id} on {_random.OneOf<string>(Nodes.AsSpan(1))}"), ("score", "-INFINITY"),
                ("resource-discovery", _random.OneOf("always", "never")));
    }

    /// <summary>
    /// Generates constraints on sets of resources. Resources depend only on earlier ones, so the orders have no cycle.
    /// </summary>
    private IEnumerable<YamlNode> DrawSetConstraints(string[] groupIds, string[] addedResourceIds)
    {
        // "t" is the template of t1 and t2, so this constraint keeps the two apart.
        if (addedResourceIds.Contains("t1"))
            yield return CreateMapping(("colocation", "t with t"), ("score", _random.OneOf("-100", "-INFINITY")));
        foreach (var id in addedResourceIds)
        {
            // The prerequisite is nothing, the tag named "tag" (the first two groups), the last group, or a choice
            // between the first group (g1) and the last.
            var prerequisite =
                _random.OneOf("", "", "tag", groupIds[^1], groupIds.Length > 1 ? $"g1 or {groupIds[^1]}" : "g1");
            if (prerequisite != "") yield return CreateMapping(("order", $"{prerequisite} then {id}"));
            if (OneIn(5)) yield return CreateMapping(("colocation", $"{id} with {_random.OneOf<string>(groupIds)}"));
        }
    }
}
