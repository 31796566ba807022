using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Reads a location constraint, which names either a node (<c>promoted db on alice</c>) or a rule
/// (<c>vip if pingd lt 1</c>).
/// </summary>
internal sealed class LocationReader(ValueReader values, GroupIndex groups, SubjectReader subjects, NodeNames nodes)
{
    public static LocationConstraint CreateForNode(Subject subject, string node, int score, string discovery) =>
        new($"{subject} on {node}", [subject.Id], node, score, subject.Role, discovery, Rules: []);

    public List<LocationConstraint> Read(MappingReader constraint, YamlNode locationYaml)
    {
        var scoreNode = constraint.Get("score");
        var scoreAttribute = constraint.Get("score-attribute");
        var hasExactlyOneScore = (scoreNode is null) != (scoreAttribute is null);
        if (!hasExactlyOneScore)
            values.Diagnostics.Error(
                locationYaml.Place, Codes.Contradiction,
                "a location needs 'score' or 'score-attribute', such as -INFINITY");
        var score = ScoreText.Read(values, scoreNode, "'score'", defaultValue: 0);
        var discovery = values.Word(
            constraint.Get("resource-discovery"), "'resource-discovery'", LocationConstraint.Always,
            ("always", LocationConstraint.Always), ("never", LocationConstraint.Never),
            ("exclusive", LocationConstraint.Exclusive));
        if (values.Scalar(locationYaml, "'location'") is not { } text) return [];
        var words = text.Value.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var ifIndex = Array.IndexOf(words, "if");
        List<LocationConstraint> constraints = [];
        if (ifIndex < 0 && scoreAttribute is null && words is [.. var subjectWords, "on", var nodeName])
        {
            // The form "A on NODE". A subject is a resource with an optional role, and each gets its own constraint.
            if (nodes.Find(nodeName, text.Place) is { } found)
                constraints = subjects.Read(text, subjectWords, Subject.RoleWords).ConvertAll(
                    subject => CreateForNode(subject, nodes.NameOf(found), score, discovery));
        }
        else if (ifIndex >= 0 && RuleText.Read(words.AsSpan(ifIndex + 1)) is { } rule
            && RuleText.Write(rule) is { } ruleText)
        {
            // The form "A if RULE". The rule carries the score, and is written back as text to name the constraint.
            var scoreAttributeName = values.Scalar(scoreAttribute, "'score-attribute'")?.Value;
            rule = rule with { Score = score, ScoreAttribute = scoreAttributeName };
            constraints =
                subjects.Read(text, words[..ifIndex], Subject.RoleWords).ConvertAll(subject => new LocationConstraint(
                    $"{subject} if {ruleText}", [subject.Id], Node: null, Score: 0, subject.Role, discovery, [rule]));
        }
        else if (RuleText.IsTooDeep(text.Value))
        {
            values.Diagnostics.Error(
                text.Place, Codes.TooLarge, $"this rule has more than {RuleText.MaxDepth} levels of parentheses");
        }
        else
        {
            subjects.ReportInvalid(
                text,
                "write 'A on NODE' with a score, or 'A if RULE', such as 'vip if pingd lt 1 or not_defined pingd'");
        }

        if (discovery != LocationConstraint.Always && constraints.Count > 0) CheckDiscovery(constraints, text.Place);
        return constraints;
    }

    /// <summary>
    /// Validates <c>resource-discovery</c>, which selects the nodes that probe for a resource. A node that may start a
    /// resource but never probes for it would overlook the running resource after a restart.
    /// </summary>
    private void CheckDiscovery(List<LocationConstraint> constraints, Place place)
    {
        if (FindDiscoveryError(constraints) is { } error) values.Diagnostics.Error(place, Codes.Contradiction, error);
    }

    /// <summary>
    /// Returns why <c>resource-discovery</c> is not allowed here, or null. The constraints come from one sentence and
    /// differ only in their resource, so the first stands for all.
    /// </summary>
    private string? FindDiscoveryError(List<LocationConstraint> constraints)
    {
        var first = constraints[0];
        var id = first.Resources[0];
        var rule = first.Rules.SingleOrDefault();
        var namesCloneRole = first.Role is Role.Unpromoted or Role.Promoted;
        if (namesCloneRole) return "'resource-discovery' is about all roles; remove the role";
        // FixedFacts.Decide is true if the rule tests only the node's name and kind, which never change.
        var mayRuleChangeAtRuntime = rule is not null && !FixedFacts.Decide(rule);
        if (mayRuleChangeAtRuntime)
            return $"a node could cease to probe '{id}' while it runs there; with 'resource-discovery' a rule may ask "
                + "for '#uname' and '#kind' only, or write 'A on NODE'";
        // Every top-level resource counts as a group, so an id that names no group is that of a group's member.
        if (constraints.Find(each => groups.Find(each.Resources[0]) is null) is { } memberConstraint)
            return $"'resource-discovery' is about a whole group; name the group of '{memberConstraint.Resources[0]}'";
        var allowsStart = (rule?.Score ?? first.Score) > Score.MinusInfinity;
        if (first.Discovery == LocationConstraint.Never && allowsStart)
            return $"{first.Node ?? "a node"} could start '{id}' and would not find it again, so it could run twice; "
                + "write 'score: -INFINITY', or remove 'resource-discovery'";
        return null;
    }
}
