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
/// <param name="nowUnixSeconds">The coordinator's date, in seconds since 1970.</param>
internal sealed class PlacementRuleEvaluator(
    ClusterConfiguration cluster, IReadOnlyList<AttributeValue>? attributes, long? nowUnixSeconds)
{
    public const string HealthAttributePrefix = "#health";

    /// <summary>How long the cluster may take to start a resource after a date rule stops forbidding it.</summary>
    private const int GraceSeconds = 10;

    /// <summary>Returns whether the ticket is not granted; null if the attributes cannot be seen.</summary>
    public bool? IsTicketMissing(TicketConstraint ticket)
    {
        if (attributes is null) return null;
        var grant = new AttributeValue(AttributeName.Ticket(ticket.Ticket), AttributeName.Granted);
        return !attributes.Contains(grant);
    }

    /// <summary>
    /// Returns whether the group may be forbidden on the node in that role. Any negative score counts, even if another
    /// score may outweigh it.
    /// </summary>
    public bool? MayForbid(ResourceGroup group, NodeId node, Role role)
    {
        // A promotion ban is an attribute that keeps a group from being promoted on a node.
        var isForbidden = IsUnhealthy(node) | (role == Role.Promoted && HasPromotionBan(group, node));
        foreach (var ticket in cluster.Tickets.Where(each => group.Has(each.Resource) && AppliesToRole(each.Role)))
            isForbidden |= IsTicketMissing(ticket);
        foreach (var location in cluster.Locations
            .Where(each => each.Resources.Any(group.Has) && AppliesToRole(each.Role)))
        {
            isForbidden |= location.Node == cluster.NameOf(node) && location.Score < 0;
            foreach (var rule in location.Rules.Where(each => AppliesToRole(each.Role)))
            {
                // The sign of a score that comes from a node attribute is unknown here.
                bool? isScoreNegative = rule.ScoreAttribute is null ? rule.Score < 0 : null;
                isForbidden |= Evaluate(rule, node) & isScoreNegative;
            }
        }

        // A colocation by attribute is not evaluated, so it turns "not forbidden" into "unknown".
        var isColocatedByAttribute = cluster.Colocations.Any(
            each => each.NodeAttribute is not null && group.Has(each.Dependent));
        return isColocatedByAttribute && isForbidden == false ? null : isForbidden;

        // A constraint on the promoted role restricts only promotion. Any other constraint restricts every role.
        bool AppliesToRole(Role constraintRole) => constraintRole != Role.Promoted || role == Role.Promoted;
    }

    /// <summary>Returns the conditions of a rule, including those of nested rules.</summary>
    public static IEnumerable<RuleCondition> FlattenConditions(Rule rule) =>
        rule.Conditions.SelectMany(each => each is NestedCondition nested ? FlattenConditions(nested.Rule) : [each]);

    private bool HasPromotionBan(ResourceGroup group, NodeId node) => (attributes ?? []).Any(each =>
        each.Name.Owner == group.Id
            && PromotionBan.Parse(each.Name, each.Value)?.BansNode(cluster.NameOf(node)) == true);

    /// <summary>Returns whether node health is in use, and a health attribute of the node is not green.</summary>
    private bool? IsUnhealthy(NodeId node) => cluster.Properties.NodeHealthStrategy == NodeHealthStrategy.None
        ? false
        : GetNodeAttributes(node)?.Any(each =>
            each.Name.Name.StartsWith(HealthAttributePrefix, StringComparison.Ordinal) && each.Value != "green");

    /// <summary>Returns whether the rule holds on the node, or null if the checker cannot tell.</summary>
    public bool? Evaluate(Rule rule, NodeId node)
    {
        // Rule.Any joins the conditions by "or", which starts from false. Otherwise "and" starts from true.
        bool? result = !rule.Any;
        foreach (var condition in rule.Conditions)
        {
            var holds = EvaluateCondition(condition, node);
            result = rule.Any ? result | holds : result & holds;
        }

        return result;
    }

    private bool? EvaluateCondition(RuleCondition ruleCondition, NodeId node) => ruleCondition switch
    {
        NestedCondition nested => Evaluate(nested.Rule, node),
        AttributeCondition condition => Evaluate(condition, node),
        // A date condition still counts during the grace period after it has ended.
        DateCondition date when nowUnixSeconds is { } unixSeconds =>
            Evaluate(date, unixSeconds) | Evaluate(date, unixSeconds - GraceSeconds),
        _ => null,
    };

    /// <summary>Returns whether the date condition holds at that time, or null if it uses an unknown part.</summary>
    public static bool? Evaluate(DateCondition date, long unixSeconds)
    {
        // Without a specification, the condition is a period from Start to End. A null bound is open, because a
        // comparison with null is false.
        if (date.Specification is not { } specification)
        {
            var isOutsidePeriod = unixSeconds < date.Start || unixSeconds > date.End;
            return !isOutsidePeriod;
        }

        // A specification gives a range for parts of the date, such as hours 9 to 16. All must match.
        var time = DateTimeOffset.FromUnixTimeSeconds(unixSeconds);
        bool? result = true;
        foreach (var range in specification.Ranges)
        {
            bool? isInRange = null;
            if (GetDatePart(time, range.Key) is { } part)
                isInRange = part >= range.Value.Least && part <= range.Value.Most;
            result &= isInRange;
        }

        return result;
    }

    private static int? GetDatePart(DateTimeOffset time, string name) => name switch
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

    /// <summary>
    /// Evaluates a test of a node attribute, in Pacemaker's syntax. <c>#uname</c> is the node's name. Returns null for
    /// what the checker does not model: <c>#id</c>, <c>#kind</c>, versions, values that come from a resource, and the
    /// order of strings.
    /// </summary>
    private bool? Evaluate(AttributeCondition condition, NodeId node)
    {
        if (GetNodeAttributes(node) is not { } nodeAttributes || condition.Attribute is "#id" or "#kind") return null;
        var value = condition.Attribute == "#uname"
            ? cluster.NameOf(node)
            : nodeAttributes.FirstOrDefault(each => each.Name.Name == condition.Attribute).Value;
        if (condition.Operation == "defined") return value is not null;
        if (condition.Operation == "not_defined") return value is null;

        // A missing attribute is unequal to every value, and fails all other comparisons.
        if (value is null) return condition.Operation == "ne";
        if (condition.Type == "version" || condition.Source is "param" or "meta") return null;
        if (condition.Operation is "eq" or "ne")
        {
            var isEqual = string.Equals(value, condition.Value, StringComparison.OrdinalIgnoreCase);
            return condition.Operation == "eq" ? isEqual : !isEqual;
        }

        if (condition.Type == "string" || !long.TryParse(value, out var left)
            || !long.TryParse(condition.Value, out var right))
            return null;
        return condition.Operation switch
        {
            "lt" => left < right,
            "lte" => left <= right,
            "gt" => left > right,
            "gte" => left >= right,
            _ => null,
        };
    }

    /// <summary>
    /// Returns the node's attributes in order of precedence: the permanent ones of the replicated state, its other
    /// ones, and those of the cluster file. Null if the replicated state cannot be seen.
    /// </summary>
    private IEnumerable<AttributeValue>? GetNodeAttributes(NodeId node) => attributes
        ?.Where(each => each.Name.Owner == cluster.NameOf(node))
        .OrderBy(each => each.Name.Scope != AttributeName.Permanent)
        .Concat(cluster.Nodes[node.Index].Attributes.Select(
            each => new AttributeValue(new(AttributeName.Permanent, cluster.NameOf(node), each.Key), each.Value)));
}
