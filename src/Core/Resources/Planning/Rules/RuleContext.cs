using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Evaluates rules against a time, node, resource and operation. Conditions on anything that is not given are false.
/// </summary>
/// <remarks>
/// This folder parses and evaluates rules about attributes and dates. <c>RuleText</c> and <c>DateConditionSyntax</c>
/// convert them to and from text, and <c>RuleContext</c> evaluates them. <c>DateChanges</c> finds the next moment at
/// which a result may change.
/// </remarks>
internal readonly record struct RuleContext(long Now)
{
    /// <summary>The attributes of the node for which the rule is evaluated.</summary>
    public Values NodeAttributes { get; init; }

    /// <summary>The resource's parameters, with which a condition may compare a node attribute.</summary>
    public Values Parameters { get; init; }

    /// <summary>The resource's meta attributes, with which a condition may compare a node attribute.</summary>
    public Values Meta { get; init; }

    public ResourceDefinition? Resource { get; init; }

    public string? Operation { get; init; }

    public long OperationIntervalMs { get; init; }

    /// <summary>
    /// Merges the values of all blocks whose rule holds. If two blocks set the same name, the one with the higher score
    /// wins, and on a tie the first. The values already in <paramref name="merged"/> override those of every block.
    /// </summary>
    public Values MergeBlocks(IReadOnlyList<AttributeBlock> blocks, Values merged = default)
    {
        // Sort only if the blocks are out of order.
        var sorted = blocks;
        for (var index = 1; index < blocks.Count; index++)
            if (blocks[index].Score > blocks[index - 1].Score)
                sorted = [.. blocks.OrderByDescending(block => block.Score)];
        for (var index = 0; index < sorted.Count; index++)
            if (sorted[index].Rule is not { } rule || IsSatisfied(rule))
                merged = merged.WithFallback(sorted[index].Values);
        return merged;
    }

    public bool IsSatisfied(Rule rule) =>
        rule.Any ? rule.Conditions.Any(IsSatisfied) : rule.Conditions.All(IsSatisfied);

    private bool IsSatisfied(Condition condition) => condition switch
    {
        NestedCondition nested => IsSatisfied(nested.Rule),
        AttributeCondition attribute => IsSatisfied(attribute),
        DateCondition date => IsSatisfied(date),
        AgentCondition agent => MatchesAgent(agent),
        OperationCondition operation => operation.Name == Operation
            && (operation.IntervalMs is null || operation.IntervalMs == OperationIntervalMs),
        _ => false,
    };

    private bool MatchesAgent(AgentCondition agent)
    {
        if (Resource is null) return false;
        var matchesClass = agent.Class is null || agent.Class == Resource.Class;
        var matchesProvider = agent.Provider is null || agent.Provider == Resource.Provider;
        var matchesType = agent.Type is null || agent.Type == Resource.Type;
        return matchesClass && matchesProvider && matchesType;
    }

    private bool IsSatisfied(DateCondition date) => date.Operation switch
    {
        "gt" => Now > date.Start,
        "lt" => Now < date.End,
        "date_spec" => date.Specification is { } parts && new CivilTime(Now).Matches(parts),
        // What remains is "in_range", in which a missing bound is open.
        _ => (date.Start is null || Now >= date.Start) && (date.End is null || Now <= date.End),
    };

    private bool IsSatisfied(AttributeCondition condition)
    {
        var actual = NodeAttributes[condition.Attribute];
        // The condition's value is a literal, or the name of a parameter or meta attribute of the resource.
        var expected = condition.Source switch
        {
            "param" => condition.Value is null ? null : Parameters[condition.Value],
            "meta" => condition.Value is null ? null : Meta[condition.Value],
            _ => condition.Value,
        };
        switch (condition.Operation)
        {
            case "defined": return actual is not null;
            case "not_defined": return actual is null;
            case "ne" when actual is null || expected is null: return actual != expected;
        }

        if (actual is null || expected is null) return false;
        Invariant.That(condition.Operation.Length > 0);
        var comparison = Compare(actual, expected, condition);
        return condition.Operation switch
        {
            "eq" => comparison == 0,
            "ne" => comparison != 0,
            "lt" => comparison < 0,
            "lte" => comparison <= 0,
            "gt" => comparison > 0,
            "gte" => comparison >= 0,
            _ => false,
        };
    }

    private static int Compare(string left, string right, AttributeCondition condition)
    {
        var type = condition.Type == "" ? InferType(left, right, condition.Operation) : condition.Type;
        if (type == "version") return CompareVersions(left, right);
        if (type is "number" or "integer"
            && decimal.TryParse(left, NumberStyles.Float, CultureInfo.InvariantCulture, out var leftNumber)
            && decimal.TryParse(right, NumberStyles.Float, CultureInfo.InvariantCulture, out var rightNumber))
        {
            return type == "number"
                ? leftNumber.CompareTo(rightNumber)
                : decimal.Truncate(leftNumber).CompareTo(decimal.Truncate(rightNumber));
        }

        // Strings, and numbers that cannot be parsed, are compared as text.
        return string.Compare(left, right, StringComparison.OrdinalIgnoreCase);
    }

    private static string InferType(string left, string right, string operation)
    {
        if (operation is "eq" or "ne") return "string";
        return left.Contains('.') || right.Contains('.') ? "number" : "integer";
    }

    private static int CompareVersions(string left, string right)
    {
        var leftParts = left.Split('.');
        var rightParts = right.Split('.');
        for (var index = 0; index < Math.Max(leftParts.Length, rightParts.Length); index++)
        {
            // A missing or non-numeric part counts as 0.
            _ = int.TryParse(leftParts.ElementAtOrDefault(index), CultureInfo.InvariantCulture, out var leftPart);
            _ = int.TryParse(rightParts.ElementAtOrDefault(index), CultureInfo.InvariantCulture, out var rightPart);
            if (leftPart != rightPart) return leftPart.CompareTo(rightPart);
        }

        return 0;
    }
}
