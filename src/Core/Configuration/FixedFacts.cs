using Ocf.Resources.Scheduling;

namespace Ocf.Configuration;

/// <summary>
/// The node attributes that only a new configuration can change: the node's name and kind. Each node knows them before
/// it has met any other, so a rule over them may decide whether the node probes a resource.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class FixedFacts
{
    private const string NameAttribute = "#uname";
    private const string KindAttribute = "#kind";

    /// <summary>Whether the node's name and kind alone decide the rule, because it tests nothing else.</summary>
    public static bool Decide(Rule rule) => rule.Conditions.All(condition => condition switch
    {
        NestedCondition nested => Decide(nested.Rule),
        _ => condition is AttributeCondition { Attribute: NameAttribute or KindAttribute },
    });

    internal static Values GetAttributes(NodeConfiguration node) =>
        Values.Create(new(KindAttribute, node.IsRemote ? "remote" : "cluster"), new(NameAttribute, node.Name));

    /// <summary>
    /// Whether the location constraint applies to the node, by its name or by a rule over these attributes.
    /// </summary>
    internal static bool AppliesToNode(LocationConstraint location, NodeConfiguration node)
    {
        // A location constraint has either one rule, or none and the name of a node.
        if (location.Rules is not [var rule]) return location.Node == node.Name;
        // The rule uses only these attributes, so the date that the context gets does not matter.
        return new RuleContext(0) { NodeAttributes = GetAttributes(node) }.IsSatisfied(rule);
    }
}
