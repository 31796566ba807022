namespace Ocf.Scenarios;

/// <summary>
/// Chooses at random which resources are clones, and how later resources depend on earlier ones. The first resource is
/// left unchanged, because a scenario's claims and workloads can name it.
/// </summary>
internal sealed class DependencyGenerator
{
    private readonly RandomSource _random;
    private readonly List<YamlNode> _resources = [];
    private readonly List<YamlNode> _constraints = [];
    private readonly List<string> _promotableIds = [];

    public DependencyGenerator(IChoices choices, YamlSequence resources)
    {
        _random = new RandomSource(choices, "cluster", "dependencies");
        foreach (var (index, item) in resources.Items.Index())
        {
            // The resources are named g1, g2 and so on. Each but the first may depend on a random earlier one.
            var id = $"g{index + 1}";
            _resources.Add(index > 0 && item is YamlMapping resource ? MaybeClone(resource, id) : item);
            if (index > 0) AddDependency(id, prerequisiteId: $"g{_random.Between(1, index)}");
        }
    }

    public YamlSequence Resources => new(Place: default, [.. _resources]);

    public YamlSequence Constraints => new(Place: default, [.. _constraints]);

    private YamlMapping MaybeClone(YamlMapping resource, string id)
    {
        // Two out of three resources stay as they are.
        var staysPlain = _random.OneOf(false, true, true);
        if (staysPlain) return resource;
        var clone = new MappingBuilder().AddFlag("interleave", _random.CoinFlip())
            .AddFlag("ordered", _random.CoinFlip());
        if (_random.CoinFlip())
        {
            _promotableIds.Add(id);
            clone.AddFlag("promotable", true);
        }

        var entry = new YamlEntry(MappingBuilder.CreateScalar("clone"), clone.Mapping);
        return resource with { Entries = [.. resource.Entries, entry] };
    }

    /// <summary>
    /// Adds a colocation, an order, both or neither. Their option is left at its default (empty) half of the time.
    /// </summary>
    private void AddDependency(string id, string prerequisiteId)
    {
        var dependsOnPromotedRole = _promotableIds.Contains(prerequisiteId) && _random.CoinFlip();
        var (role, action) = dependsOnPromotedRole ? ("promoted ", "promote ") : ("", "");
        if (_random.CoinFlip())
            AddConstraint(
                "colocation", $"{id} with {role}{prerequisiteId}", "score", _random.OneOf("", "", "100", "-INFINITY"));
        if (_random.CoinFlip())
            AddConstraint(
                "order", $"{action}{prerequisiteId} then {id}", "kind", _random.OneOf("", "", "Optional", "Serialize"));
    }

    /// <summary>Adds a constraint. An empty <paramref name="value"/> leaves the option at its default.</summary>
    private void AddConstraint(string key, string sentence, string option, string value) => _constraints.Add(
        new MappingBuilder().Add(key, sentence).AddUnless(value == "", option, value).Mapping);
}
