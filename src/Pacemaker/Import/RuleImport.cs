using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>Inspects and rewrites the rules of location constraints for <see cref="ConstraintImport"/>.</summary>
internal static class RuleImport
{
    /// <summary>
    /// Returns the built-in node attributes of Pacemaker that the rule reads, and Ocf does not have. The names of
    /// built-in attributes begin with '#'.
    /// </summary>
    public static IEnumerable<string> FindUnknownAttributes(Rule rule)
    {
        const string supportedNamePatterns = "#uname #kind #health*";
        return RuleAttributes.GetReferencedNames(rule)
            .Where(name => name.StartsWith('#') && !Leftovers.Matches(supportedNamePatterns, name));
    }

    /// <summary>Returns the rule with its node names replaced by their names in Ocf.</summary>
    public static Rule WithOcfNodeNames(Rule rule, NodeImport nodes) => rule with
    {
        Conditions =
        [
            .. rule.Conditions.Select(condition => condition switch
            {
                // In a rule, the attribute #uname is the node's name.
                NestedCondition nested => new NestedCondition(WithOcfNodeNames(nested.Rule, nodes)),
                AttributeCondition { Attribute: "#uname" } comparison when nodes.Find(comparison.Value) is { } node =>
                    comparison with { Value = nodes.NameOf(node) },
                _ => condition,
            }),
        ],
    };

    /// <summary>
    /// Returns a rule that bans the nodes on which none of the rules holds. Returns null if a condition cannot be
    /// negated.
    /// </summary>
    public static Rule? BanWhereNoneHolds(IEnumerable<Rule> rules)
    {
        // Join the rules with "or". Negating changes only the conditions, so the score of -INFINITY then applies to
        // the nodes on which none of the rules holds.
        var anyHolds = new Rule(
            Id: "", Any: true, Score.MinusInfinity, ScoreAttribute: null, Role.Unknown, [.. rules.Select(AsCondition)]);
        return Negate(anyHolds);
    }

    private static Condition AsCondition(Rule rule) => rule.Conditions is [var only] ? only : new NestedCondition(rule);

    /// <summary>Negates a rule by De Morgan's laws. Returns null if one of its conditions cannot be negated.</summary>
    private static Rule? Negate(Rule rule)
    {
        var negated = rule.Conditions.Select(Negate).OfType<Condition>().ToList();
        return negated.Count == rule.Conditions.Count ? rule with { Any = !rule.Any, Conditions = negated } : null;
    }

    private static Condition? Negate(Condition condition) => condition switch
    {
        NestedCondition nested when Negate(nested.Rule) is { } rule => new NestedCondition(rule),
        AttributeCondition { Operation: "eq" } comparison => comparison with { Operation = "ne" },
        AttributeCondition { Operation: "ne" } comparison => comparison with { Operation = "eq" },
        AttributeCondition { Operation: "defined" } comparison => comparison with { Operation = "not_defined" },
        AttributeCondition { Operation: "not_defined" } comparison => comparison with { Operation = "defined" },
        _ => null,
    };
}
