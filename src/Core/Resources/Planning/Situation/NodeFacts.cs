using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Holds the node attributes that this cluster's rules read, such as whether a node reaches its router (paper 4.4.5).
/// Agents and operators set them. Other attributes are ignored, so they change no plan.
/// </summary>
internal sealed class NodeFacts
{
    public const string Health = "#health";

    private readonly ClusterConfiguration _configuration;
    private readonly SortedSet<string> _askedFor = new(StringComparer.Ordinal);

    // By node, then by scope and name. Permanent attributes come first, and win if both scopes have the name.
    private readonly SortedDictionary<(string Scope, string Name), string>?[] _all;

    public NodeFacts(ClusterConfiguration configuration)
    {
        Invariant.That(configuration.Locations.All(location => location.Rules.Count <= 1));
        _configuration = configuration;
        _all = new SortedDictionary<(string, string), string>?[configuration.Nodes.Count];
        foreach (var location in configuration.Locations)
            if (location.Rules is [var rule])
                _askedFor.UnionWith(AttributesOf(rule));
        for (var i = 0; i < configuration.Colocations.Count; i++)
            if (configuration.Colocations[i].NodeAttribute is { } attribute)
                _askedFor.Add(attribute);
        All = [.. _all.Select(Listed)];
    }

    /// <summary>The attributes by node. Each change creates a new list.</summary>
    public IReadOnlyList<IReadOnlyList<(string Name, string Value)>> All { get; private set; }

    /// <summary>Applies a change of attributes. Returns true if one that rules read may have changed.</summary>
    public bool Apply(AttributesChanged changed)
    {
        var isNew = false;
        if (changed.IsWhole)
        {
            isNew = Array.Exists(_all, facts => facts is { Count: > 0 });
            Array.Clear(_all);
        }

        foreach (var (name, value) in changed.Changes)
        {
            if (name.Scope is not (AttributeName.Permanent or AttributeName.Transient)) continue;
            if (!IsAskedFor(name.Name)) continue;
            if (_configuration.FindNode(name.Owner) is not { } node) continue;
            isNew = true;
            if (value is null)
            {
                _all[node.Index]?.Remove((name.Scope, name.Name));
                continue;
            }

            var attributes = _all[node.Index] ??= [];
            attributes[(name.Scope, name.Name)] = value;
        }

        if (isNew) All = [.. _all.Select(Listed)];
        return isNew;
    }

    /// <summary>
    /// Lists a node's attributes. The first value of a name wins, so those of the cluster file act as defaults.
    /// </summary>
    private (string, string)[] Listed(SortedDictionary<(string Scope, string Name), string>? facts, int node) =>
    [
        .. facts?.Select(fact => (fact.Key.Name, fact.Value)) ?? [],
        .. from each in _configuration.Nodes[node].Attributes where IsAskedFor(each.Key) select (each.Key, each.Value),
    ];

    private bool IsAskedFor(string name) => _askedFor.Contains(name)
        || (_configuration.Properties.NodeHealthStrategy != NodeHealthStrategy.None
            && name.StartsWith(Health, StringComparison.Ordinal));

    /// <summary>The names of the attributes that a rule reads.</summary>
    public static IEnumerable<string> AttributesOf(Rule rule) => rule.Conditions
        .SelectMany(condition => condition switch
        {
            AttributeCondition asked => [asked.Attribute],
            NestedCondition nested => AttributesOf(nested.Rule),
            _ => [],
        })
        .Concat(rule.ScoreAttribute is { } score ? [score] : []);
}
