namespace Ocf.Scenarios;

/// <summary>Generates the rarer options and kinds of resources, for <see cref="AdvancedObjectGenerator"/>.</summary>
internal sealed class ResourceOptionsGenerator(RandomSource random, int nodeCount)
{
    private const string Agent = "ocf:heartbeat:Dummy";

    public YamlMapping AddRandomOptions(YamlMapping resource)
    {
        var isPrimitive = resource.Find("group") is null;
        var clone = resource.Find("clone") as YamlMapping;
        if (clone is not null && OneIn(2)) resource = resource.Put("clone", "notify", "true");
        if (clone is not null && OneIn(3))
            resource = resource.Put("clone", "clone-max", $"{random.Between(1, nodeCount)}");
        if (clone is not null && OneIn(6)) resource = resource.Put("clone", "clone-min", "1");
        if (clone?.Find("promotable") is not null && nodeCount > 1 && OneIn(4))
            resource = resource.Put("clone", "promoted-max", "2");
        if (clone is null && OneIn(4)) resource = resource.Put("meta", "allow-migrate", "true");
        if (clone is null && OneIn(8))
            resource = resource.Put("meta", "multiple-active", random.OneOf("stop_only", "block"));
        if (OneIn(4)) resource = resource.Put("meta", "priority", random.OneOf("1", "10"));
        if (isPrimitive && OneIn(3)) resource = resource.Put("utilization", "cpu", random.OneOf("1", "2"));
        if (isPrimitive && OneIn(6))
            resource = resource.Put(
                "on-fail", random.OneOf("start", "monitor"), random.OneOf("block", "stop", "standby", "fence"));
        return resource;
    }

    public YamlMapping DrawUniqueClone(string id) => new MappingBuilder()
        .Add("id", id)
        .Add("agent", Agent)
        .Add("clone", new MappingBuilder()
            .AddFlag("globally-unique", true)
            .Add("clone-max", $"{random.Between(1, 4)}")
            .Add("clone-node-max", $"{random.Between(1, 2)}")
            .AddFlag("ordered", OneIn(3))
            .AddFlag("promotable", OneIn(3))
            .Mapping)
        .Mapping;

    public YamlMapping DrawBundle(string id) => new MappingBuilder()
        .Add("id", id)
        .Add("group", new YamlSequence(
            Place: default, [new MappingBuilder().Add("id", $"in-{id}").Add("agent", Agent).Mapping]))
        .Add("bundle", new MappingBuilder()
            .Add("replicas", $"{random.Between(1, 3)}")
            .Add("network", new MappingBuilder().Add("ip-range-start", "192.0.2.10").Mapping)
            .Mapping)
        .Mapping;

    private bool OneIn(int count) => random.Below(count) == 0;
}
