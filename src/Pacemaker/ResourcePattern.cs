using System.Text.RegularExpressions;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>Expands <c>rsc-pattern</c> to one location for each resource that it matches.</summary>
internal static class ResourcePattern
{
    /// <param name="ids">The outermost resources: a pattern does not look into groups and clones.</param>
    public static List<LocationConstraint> Expand(
        CibElement element, LocationConstraint location, IEnumerable<string> ids)
    {
        var pattern = element.GetText("rsc-pattern");
        var isInverted = pattern.StartsWith('!');
        List<LocationConstraint> expanded =
        [
            .. from id in ids
               let match = CibValue.Match(element, isInverted ? pattern[1..] : pattern, id)
               where match.Success != isInverted
               select location with { Resources = [id],
                   Rules = [.. location.Rules.Select(rule => SubstituteCaptures(rule, match))] },
        ];
        // A pattern that matches nothing cannot affect a plan, so it is not reported as unsupported.
        if (expanded.Count == 0) element.IgnoreAttributes("rsc-pattern");
        return expanded;
    }

    private static Rule SubstituteCaptures(Rule rule, Match match) => rule with
    {
        ScoreAttribute = rule.ScoreAttribute is { } name ? SubstituteCaptures(name, match) : null,
        Conditions =
        [
            .. rule.Conditions.Select(condition => condition switch
            {
                NestedCondition nested => new NestedCondition(SubstituteCaptures(nested.Rule, match)),
                AttributeCondition test => test with { Attribute = SubstituteCaptures(test.Attribute, match) },
                _ => condition,
            }),
        ],
    };

    /// <summary>In the name of a node attribute, <c>%0</c> to <c>%9</c> stand for the regex's capture groups.</summary>
    private static string SubstituteCaptures(string name, Match match)
    {
        // An inverted pattern selects the ids that do not match, so there are no captures.
        if (!match.Success) return name;
        for (var digit = 0; digit <= 9; digit++)
            name = name.Replace($"%{digit}", match.Groups[digit].Value, StringComparison.Ordinal);
        return name;
    }
}
