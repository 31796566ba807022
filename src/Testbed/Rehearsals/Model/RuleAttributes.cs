using System.Globalization;
using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Finds the node attributes that the constraints of a cluster read, and the agents that set them. A rehearsal runs no
/// real agents, so it must simulate these attributes, or the rules would place the resources differently.
/// </summary>
internal sealed class RuleAttributes(ClusterConfiguration cluster)
{
    /// <summary>
    /// The names of the attributes that constraints read, without the built-in ones: those that begin with '#', and
    /// "routers", which counts the routers that answer a node's pings.
    /// </summary>
    private readonly string[] _referencedNames =
    [
        .. cluster.Locations.SelectMany(AttributeNamesIn).Concat(cluster.Colocations.Select(each => each.NodeAttribute))
            .OfType<string>().Where(name => !name.StartsWith('#') && name != "routers").Distinct(),
    ];

    /// <summary>The attributes that constraints read, but that neither a node nor a known agent defines.</summary>
    public IEnumerable<string> UndefinedAttributes => _referencedNames
        .Except(cluster.Resources.SelectMany(GetAttributesSetBy).Select(each => each.Name))
        .Except(cluster.Resources.Where(each => each.IsPromotable).Select(PromotionScoreName))
        .Except(cluster.Nodes.SelectMany(node => node.Attributes).Select(each => each.Key));

    /// <summary>Whether any location rule depends on the date or time.</summary>
    public bool ReadsDates => cluster.Locations.SelectMany(each => each.Rules).SelectMany(FlattenRule)
        .Any(rule => rule.Conditions.OfType<DateCondition>().Any());

    /// <summary>Returns the ids of the resources that a rule places by the connectivity of the nodes.</summary>
    public IEnumerable<string> FindResourcesPlacedByConnectivity()
    {
        // An attribute measures connectivity if it has a special value for a node that has lost its route.
        var names = cluster.Resources.SelectMany(GetAttributesSetBy).Where(each => each.Unreachable is not null)
            .Select(each => each.Name).Append("routers").ToList();
        return cluster.Locations.Where(each => AttributeNamesIn(each).Any(names.Contains))
            .SelectMany(each => each.Resources);
    }

    /// <summary>
    /// Returns the ids of the resources whose rules read the clone's promotion score and have no negative score. Such
    /// rules attract a resource to the clone's primary, without banning other nodes.
    /// </summary>
    public IEnumerable<string> FindResourcesAttractedTo(Resource clone)
    {
        var locations = cluster.Locations.Where(each => AttributeNamesIn(each).Contains(PromotionScoreName(clone)));
        var rulesByResource = locations
            .SelectMany(each => each.Resources, (each, id) => (id, each.Rules))
            .GroupBy(each => each.id, each => each.Rules);
        return rulesByResource
            .Where(resourceRules => resourceRules.All(rules => rules.All(rule => rule.Score >= 0)))
            .Select(resourceRules => resourceRules.Key);
    }

    /// <summary>Returns the attributes that a resource's agent sets and that a constraint reads.</summary>
    public AgentAttribute[] GetAttributesSetBy(Resource resource) =>
        [.. KnownAttributesOf(resource).Concat(PromotionScoreOf(resource))
            .Where(attribute => _referencedNames.Contains(attribute.Name))];

    /// <summary>
    /// Returns a value for each <see cref="UndefinedAttributes"/> attribute with which its rules admit a node.
    /// </summary>
    public KeyValuePair<string, string>[] ChooseUndefinedAttributeValues() =>
    [
        .. from name in UndefinedAttributes
           from value in ListAcceptedValues(name).Take(1)
           select KeyValuePair.Create(name, value),
    ];

    private static string PromotionScoreName(Resource resource) => $"master-{resource.Id}";

    /// <summary>
    /// Models the promotion score that a resource's agent sets. For an unknown agent, the primary gets the highest
    /// score that a rule asks for.
    /// </summary>
    private IEnumerable<AgentAttribute> PromotionScoreOf(Resource resource)
    {
        var name = PromotionScoreName(resource);
        if (!resource.IsPromotable || resource.IsDatabase || !_referencedNames.Contains(name)) yield break;
        var requiredScores = ListAcceptedValues(name)
            .Select(each => ParseNumber(each, defaultValue: 0))
            .Where(each => each > 1)
            .Distinct()
            .OrderDescending()
            .ToList();
        // The scores of the primary and of a replica: those of a well-known agent, or else the two highest that the
        // rules ask for. If the rules ask for only one, a replica gets half of it.
        var (promoted, replica) = (resource.AgentType, requiredScores) switch
        {
            ("SAPHana" or "SAPHanaController", _) => (150L, 100L),
            ("pgsql", _) => (1000, 100),
            ("pgsqlms", _) => (1001, 1000),
            ("drbd", _) => (10000, 10000),
            ("Stateful", _) or (_, []) => (10, 5),
            (_, [var first, var second, ..]) => (first, second),
            _ => (requiredScores[0], requiredScores[0] / 2),
        };
        yield return new(name, $"{replica}") { Promoted = $"{promoted}" };
    }

    /// <summary>
    /// Returns the values of an attribute that the rules would accept. Values from comparisons come before those from
    /// tests that only ask whether the attribute is defined.
    /// </summary>
    private IEnumerable<string> ListAcceptedValues(string name) => (
        from rule in cluster.Locations.SelectMany(each => each.Rules)
        from test in GetAttributeConditions(rule)
        where test.Attribute == name
        orderby test.Value is null
        select FindAcceptedValue(test, isBan: rule.Score < 0)).OfType<string>();

    /// <summary>
    /// Returns a value that fails the test of a banning rule, or passes that of any other rule; null if the operation
    /// suggests none. For example, a ban with "pingd lt 2" gives 2, and one with "pingd lte 2" gives 3.
    /// </summary>
    private static string? FindAcceptedValue(AttributeCondition test, bool isBan) => (isBan, test.Operation) switch
    {
        (true, "ne" or "lt") or (false, "eq" or "gte") => test.Value,
        (true, "lte") or (false, "gt") => $"{ParseNumber(test.Value, defaultValue: 0) + 1}",
        (true, "not_defined") or (false, "defined") => "1",
        _ => null,
    };

    /// <summary>
    /// Returns the attributes that a well-known agent sets. Each has a name and the value for a running instance. It
    /// may have other values for an instance that is promoted or stopped, or whose node has lost its route.
    /// </summary>
    private static AgentAttribute[] KnownAttributesOf(Resource resource)
    {
        var multiplier = ParseNumber(Parameter("multiplier"), defaultValue: 1);
        var hostCount = (Parameter("host_list") ?? "router").Split(' ', StringSplitOptions.RemoveEmptyEntries).Length;
        // How long a changed value is held back before it takes effect: 5 s by default, and at most an hour.
        var dampen = TimeSpan.FromSeconds(
            Math.Clamp(ParseNumber(Parameter("dampen")?.TrimEnd('s'), defaultValue: 5), 0, 3600));
        var hanaPrefix = $"hana_{Parameter("SID")?.ToLowerInvariant()}";
        return resource.AgentType switch
        {
            "ping" or "pingd" or "healthLNET" =>
                [new(Parameter("name") ?? "pingd", $"{hostCount * multiplier}") { Unreachable = "0", Dampen = dampen }],
            "healthLUSTRE" => [new(Parameter("name") ?? "lustred", "1") { Dampen = dampen }],
            "ethmonitor" =>
            [
                new(Parameter("name") ?? $"ethmonitor-{Parameter("interface")}", $"{multiplier}") { Unreachable = "0" },
            ],
            "attribute" =>
            [
                new(Parameter("name") ?? $"opa-{resource.Id}", Parameter("active_value") ?? "1")
                {
                    Stopped = Parameter("inactive_value") ?? "0",
                },
            ],
            "SAPInstance" when Parameter("IS_ERS")?.ToLowerInvariant() is "true" or "yes" or "on" or "1" =>
                [new($"runs_ers_{Parameter("InstanceName")?.Split('_')[0]}", "1") { Stopped = "0" }],
            "SAPHana" or "SAPHanaController" =>
            [
                new($"{hanaPrefix}_clone_state", "DEMOTED") { Promoted = "PROMOTED", Stopped = "UNDEFINED" },
                new($"{hanaPrefix}_sync_state", "SOK") { Promoted = "PRIM", Stopped = "SFAIL" },
                new($"{hanaPrefix}_roles", "4:S:master1:master:worker:master")
                {
                    Promoted = "4:P:master1:master:worker:master",
                },
            ],
            "pgsql" => [new($"{resource.Id}-status", "HS:sync") { Promoted = "PRI", Stopped = "STOP" }],
            "mysql" => [new(Parameter("reader_attribute") ?? "readable", "1") { Stopped = "0" }],
            "rabbitmq-cluster" => [new($"rmq-node-attr-{resource.Id}", "rabbit")],
            _ => [],
        };

        string? Parameter(string name) => resource.Parameters.FirstOrDefault(each => each.Key == name).Value;
    }

    private static long ParseNumber(string? text, int defaultValue) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : defaultValue;

    private static IEnumerable<string> AttributeNamesIn(LocationConstraint location) => location.Rules
        .SelectMany(rule => GetAttributeConditions(rule).Select(test => test.Attribute).Append(rule.ScoreAttribute))
        .OfType<string>();

    private static IEnumerable<AttributeCondition> GetAttributeConditions(Rule rule) =>
        FlattenRule(rule).SelectMany(each => each.Conditions.OfType<AttributeCondition>());

    private static IEnumerable<Rule> FlattenRule(Rule rule) =>
        rule.Conditions.OfType<NestedCondition>().SelectMany(each => FlattenRule(each.Rule)).Prepend(rule);
}
