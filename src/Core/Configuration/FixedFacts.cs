using Ocf.Resources.Scheduling;

namespace Ocf.Configuration;

/// <summary>
/// What a rule can ask of a node that only a new configuration changes. Each node knows the answer by itself, before it
/// has met another one, so such a rule may decide whether the node looks for a resource.
/// </summary>
public static class FixedFacts
{
    private const string Name = "#uname";
    private const string Kind = "#kind";

    /// <summary>Whether the rule asks for nothing else.</summary>
    public static bool Decide(Rule rule) => rule.Conditions.All(condition => condition switch
    {
        NestedCondition nested => Decide(nested.Rule),
        _ => condition is AttributeCondition { Attribute: Name or Kind },
    });

    internal static Values Of(NodeConfiguration node) =>
        Values.Of(new(Kind, node.IsRemote ? "remote" : "cluster"), new(Name, node.Name));

    /// <summary>Whether the location is about the node, by its name or by a rule over these facts.</summary>
    internal static bool Fit(LocationConstraint location, NodeConfiguration node) => location.Rules is [var rule]
        ? new RuleContext(0) { NodeAttributes = Of(node) }.Holds(rule)
        : location.Node == node.Name;
}
