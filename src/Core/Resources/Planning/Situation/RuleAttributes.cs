using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Holds the node attributes that this cluster's rules read, such as whether a node reaches its router (paper 4.4.5).
/// Agents and operators set them. Other attributes are ignored, so they change no plan.
/// </summary>
internal sealed class RuleAttributes
{
    public const string HealthPrefix = "#health";

    private readonly ClusterConfiguration _configuration;
    private readonly SortedSet<string> _referencedNames = new(StringComparer.Ordinal);

    // By node, then by scope and name. The scope Permanent sorts before Transient, so its value wins if both have the
    // same name.
    private readonly SortedDictionary<(string Scope, string Name), string>?[] _attributesByNode;

    public RuleAttributes(ClusterConfiguration configuration)
    {
        Invariant.That(configuration.Locations.All(location => location.Rules.Count <= 1));
        _configuration = configuration;
        _attributesByNode = new SortedDictionary<(string, string), string>?[configuration.Nodes.Count];
        foreach (var location in configuration.Locations)
            if (location.Rules is [var rule])
                _referencedNames.UnionWith(GetReferencedNames(rule));
        for (var i = 0; i < configuration.Colocations.Count; i++)
            if (configuration.Colocations[i].NodeAttribute is { } attribute)
                _referencedNames.Add(attribute);
        ByNode = [.. _attributesByNode.Select(ListAttributes)];
    }

    /// <summary>
    /// The attributes by node index. A name can occur several times, and readers use its first value. Each change
    /// creates a new list.
    /// </summary>
    public IReadOnlyList<IReadOnlyList<(string Name, string Value)>> ByNode { get; private set; }

    /// <summary>Applies a change of attributes. Returns true if one that rules read may have changed.</summary>
    public bool Apply(AttributesChanged changed)
    {
        var hasChanged = false;

        // A whole change lists all attributes, and so replaces the known ones.
        if (changed.IsWhole)
        {
            hasChanged = Array.Exists(_attributesByNode, attributesOfNode => attributesOfNode is { Count: > 0 });
            Array.Clear(_attributesByNode);
        }

        foreach (var (name, value) in changed.Changes)
        {
            if (name.Scope is not (AttributeName.Permanent or AttributeName.Transient)) continue;
            if (!IsReferenced(name.Name)) continue;
            if (_configuration.FindNode(name.Owner) is not { } node) continue;
            hasChanged = true;
            if (value is null)
            {
                _attributesByNode[node.Index]?.Remove((name.Scope, name.Name));
                continue;
            }

            var attributes = _attributesByNode[node.Index] ??= [];
            attributes[(name.Scope, name.Name)] = value;
        }

        if (hasChanged) ByNode = [.. _attributesByNode.Select(ListAttributes)];
        return hasChanged;
    }

    /// <summary>
    /// Lists a node's attributes: first those set at run time, and then those of the cluster file. The first value of a
    /// name wins, so the cluster file's values act as defaults.
    /// </summary>
    private (string, string)[] ListAttributes(
        SortedDictionary<(string Scope, string Name), string>? attributes, int node) =>
    [
        .. attributes?.Select(attribute => (attribute.Key.Name, attribute.Value)) ?? [],
        .. from each in _configuration.Nodes[node].Attributes where IsReferenced(each.Key)
            select (each.Key, each.Value),
    ];

    /// <summary>Whether a constraint reads the attribute, or the node health strategy does.</summary>
    private bool IsReferenced(string name) => _referencedNames.Contains(name)
        || (_configuration.Properties.NodeHealthStrategy != NodeHealthStrategy.None
            && name.StartsWith(HealthPrefix, StringComparison.Ordinal));

    /// <summary>The names of the attributes that a rule reads.</summary>
    public static IEnumerable<string> GetReferencedNames(Rule rule) => rule.Conditions
        .SelectMany(condition => condition switch
        {
            AttributeCondition attributeCondition => [attributeCondition.Attribute],
            NestedCondition nested => GetReferencedNames(nested.Rule),
            _ => [],
        })
        .Concat(rule.ScoreAttribute is { } score ? [score] : []);
}
