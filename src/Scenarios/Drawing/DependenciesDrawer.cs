namespace Ocf.Scenarios;

/// <summary>
/// Chooses at random which resources are clones, and how later resources depend on earlier ones. The first resource is
/// left unchanged, because a scenario's claims and workloads can name it.
/// </summary>
internal sealed class DependenciesDrawer
{
    private readonly RandomSource _random;
    private readonly List<YamlNode> _resources = [];
    private readonly List<YamlNode> _constraints = [];
    private readonly List<string> _promotable = [];

    public DependenciesDrawer(IChoices choices, YamlSequence resources)
    {
        _random = new RandomSource(choices, "cluster", "dependencies");
        foreach (var (index, item) in resources.Items.Index())
        {
            var id = $"g{index + 1}";
            _resources.Add(index == 0 || item is not YamlMapping resource ? item : MaybeClone(resource, id));
            if (index > 0) Depend(id, $"g{_random.Between(1, index)}");
        }
    }

    public YamlSequence Resources => new(Place: default, [.. _resources]);

    public YamlSequence Constraints => new(Place: default, [.. _constraints]);

    private YamlMapping MaybeClone(YamlMapping resource, string id)
    {
        if (_random.OneOf(false, true, true)) return resource;
        var clone = new MappingBuilder().AddFlag("interleave", _random.CoinFlip())
            .AddFlag("ordered", _random.CoinFlip());
        if (_random.CoinFlip())
        {
            _promotable.Add(id);
            clone.AddFlag("promotable", true);
        }

        var entry = new YamlEntry(MappingBuilder.Word("clone"), clone.Mapping);
        return resource with { Entries = [.. resource.Entries, entry] };
    }

    private void Depend(string id, string on)
    {
        var isPromotable = _promotable.Contains(on) && _random.CoinFlip();
        var (role, action) = isPromotable ? ("promoted ", "promote ") : ("", "");
        if (_random.CoinFlip())
            Add("colocation", $"{id} with {role}{on}", "score", _random.OneOf("", "", "100", "-INFINITY"));
        if (_random.CoinFlip())
            Add("order", $"{action}{on} then {id}", "kind", _random.OneOf("", "", "Optional", "Serialize"));
    }

    private void Add(string key, string sentence, string option, string value) => _constraints.Add(
        new MappingBuilder().Add(key, sentence).AddUnless(value == "", option, value).Mapping);
}
