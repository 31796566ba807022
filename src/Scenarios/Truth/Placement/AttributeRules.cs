using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using RuleCondition = Ocf.Resources.Scheduling.Condition;

namespace Ocf.Scenarios;

/// <summary>
/// Evaluates which placements are forbidden by tickets, node health, promotion bans and location constraints. This is
/// independent of the scheduler, which must not be checked against itself. Results are null where the checker cannot
/// tell, and are combined in three-valued logic by the operators <c>|</c> and <c>&amp;</c>.
/// </summary>
/// <param name="attributes">
/// The attributes in the replicated state, or null if the test environment cannot see them.
/// </param>
/// <param name="now">The coordinator's date, in seconds since 1970.</param>
internal sealed class AttributeRules(ClusterConfiguration cluster, IReadOnlyList<AttributeValue>? attributes, long? now)
{
    public const string Health = "#health";

    /// <summary>How long the cluster may take to start a resource after a date rule stops forbidding it.</summary>
    private const int GraceSeconds = 10;

    public bool? Lacks(TicketConstraint ticket) =>
        !attributes?.Contains(new AttributeValue(AttributeName.Ticket(ticket.Ticket), AttributeName.Granted));

    /// <summary>
    /// Returns whether the group may be forbidden on the node in that role. Any negative score counts, even if another
    /// score may outweigh it.
    /// </summary>
    public bool? Forbid(ResourceGroup group, NodeId node, Role role)
    {
        var isForbidden = IsUnhealthy(node) | (role == Role.Promoted && HasPromotionBan(group, node));
        foreach (var ticket in cluster.Tickets.Where(each => group.Has(each.Resource) && Covers(each.Role)))
            isForbidden |= Lacks(ticket);
        foreach (var location in cluster.Locations.Where(each => each.Resources.Any(group.Has) && Covers(each.Role)))
        {
            isForbidden |= location.Node == cluster.NameOf(node) && location.Score < 0;
            foreach (var rule in location.Rules.Where(each => Covers(each.Role)))
                isForbidden |= Fits(rule, node) & (rule.ScoreAttribute is null ? rule.Score < 0 : null);
        }

        var isByAttribute = cluster.Colocations.Any(
            each => each.NodeAttribute is not null && group.Has(each.Dependent));
        return isByAttribute && isForbidden == false ? null : isForbidden;

        bool Covers(Role named) => named != Role.Promoted || role == Role.Promoted;
    }

    /// <summary>Returns the conditions of a rule, including those of nested rules.</summary>
    public static IEnumerable<RuleCondition> ConditionsOf(Rule rule) =>
        rule.Conditions.SelectMany(each => each is NestedCondition nested ? ConditionsOf(nested.Rule) : [each]);

    private bool HasPromotionBan(ResourceGroup group, NodeId node) => (attributes ?? []).Any(each =>
        each.Name.Owner == group.Id && PromotionBan.Read(each.Name, each.Value)?.Covers(cluster.NameOf(node)) == true);

    private bool? IsUnhealthy(NodeId node) => cluster.Properties.NodeHealthStrategy == NodeHealthStrategy.None
        ? false
        : Of(node)?.Any(each => each.Name.Name.StartsWith(Health, StringComparison.Ordinal) && each.Value != "green");

    /// <summary>Returns whether the rule holds on the node, or null if the checker cannot tell.</summary>
    public bool? Fits(Rule rule, NodeId node) => rule.Conditions
        .Select(each => each switch
        {
            NestedCondition nested => Fits(nested.Rule, node),
            AttributeCondition asked => Fits(asked, node),
            DateCondition date when now is { } second => Fits(date, second) | Fits(date, second - GraceSeconds),
            _ => null,
        })
        .Aggregate((bool?)!rule.Any, (all, each) => rule.Any ? all | each : all & each);

    /// <summary>Returns whether the date condition holds at that time, or null if it uses an unknown part.</summary>
    public static bool? Fits(DateCondition date, long second)
    {
        if (date.Specification is not { } parts) return !(second < date.Start) && !(second > date.End);
        var time = DateTimeOffset.FromUnixTimeSeconds(second);
        return parts.Ranges.Aggregate((bool?)true, (all, each) =>
            all & (PartOf(time, each.Key) is { } part ? part >= each.Value.Least && part <= each.Value.Most : null));
    }

    private static int? PartOf(DateTimeOffset time, string name) => name switch
    {
        "years" => time.Year,
        "months" => time.Month,
        "monthdays" => time.Day,
        "yeardays" => time.DayOfYear,
        // Weekdays count from 1 for Monday, but DayOfWeek from 0 for Sunday.
        "weekdays" => ((int)time.DayOfWeek + 6) % 7 + 1,
        "hours" => time.Hour,
        "minutes" => time.Minute,
        "seconds" => time.Second,
        _ => null,
    };

    private bool? Fits(AttributeCondition asked, NodeId node)
    {
        if (Of(node) is not { } known || asked.Attribute is "#id" or "#kind") return null;
        var value = asked.Attribute == "#uname"
            ? cluster.NameOf(node)
            : known.FirstOrDefault(each => each.Name.Name == asked.Attribute).Value;
        if (asked.Operation == "defined") return value is not null;
        if (asked.Operation == "not_defined") return value is null;
        if (value is null) return asked.Operation == "ne";
        if (asked.Type == "version" || asked.Source is "param" or "meta") return null;
        if (asked.Operation is "eq" or "ne")
            return string.Equals(value, asked.Value, StringComparison.OrdinalIgnoreCase) == (asked.Operation == "eq");
        if (asked.Type == "string" || !long.TryParse(value, out var left) || !long.TryParse(asked.Value, out var right))
            return null;
        return asked.Operation switch
        {
            "lt" => left < right,
            "lte" => left <= right,
            "gt" => left > right,
            "gte" => left >= right,
            _ => null,
        };
    }

    /// <summary>Returns the node's attributes, with permanent ones first because they take precedence.</summary>
    private IEnumerable<AttributeValue>? Of(NodeId node) => attributes
        ?.Where(each => each.Name.Owner == cluster.NameOf(node))
        .OrderBy(each => each.Name.Scope != AttributeName.Permanent)
        .Concat(cluster.Nodes[node.Index].Attributes.Select(
            each => new AttributeValue(new(AttributeName.Permanent, cluster.NameOf(node), each.Key), each.Value)));
}
