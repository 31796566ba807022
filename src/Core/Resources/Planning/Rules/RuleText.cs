namespace Ocf.Resources.Scheduling;

/// <summary>
/// Parses and formats rules about node attributes and dates, in the syntax of <c>pcs constraint</c>: <c>pingd lt 1 or
/// date-spec hours=9-16</c>. Parentheses bind tightest, then <c>and</c>, then <c>or</c>.
/// </summary>
public static class RuleText
{
    /// <summary>The deepest nesting of parentheses that a rule may have.</summary>
    public const int MaxDepth = 64;

    private static readonly string[] Comparisons = ["lt", "gt", "lte", "gte", "eq", "ne"];
    private static readonly string[] Types = ["string", "integer", "number", "version"];

    /// <summary>Parses a rule, or returns null if the words are not one.</summary>
    public static Rule? Read(ReadOnlySpan<string> words)
    {
        var text = string.Join(' ', words).Replace("(", " ( ", StringComparison.Ordinal)
            .Replace(")", " ) ", StringComparison.Ordinal);
        var rest = new Queue<string>(text.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        if (IsTooDeep(text)) return null;
        var rule = ReadAny(rest);
        return rest.Count == 0 ? rule : null;
    }

    /// <summary>
    /// Whether parentheses nest deeper than <see cref="MaxDepth"/>. The limit protects the stack, because rules are
    /// parsed and evaluated recursively.
    /// </summary>
    public static bool IsTooDeep(string text)
    {
        var depth = 0;
        foreach (var character in text)
        {
            if (character == '(') depth++;
            else if (character == ')') depth--;
            if (depth > MaxDepth) return true;
        }

        return false;
    }

    /// <summary>Formats a rule. Returns null if it tests anything other than node attributes and the date.</summary>
    public static string? Write(Rule rule)
    {
        var parts = rule.Conditions.Select(Write).ToList();
        return parts.Contains(null) || parts.Count == 0 ? null : string.Join(rule.Any ? " or " : " and ", parts);
    }

    private static string? Write(Condition condition) => condition switch
    {
        NestedCondition nested => Write(nested.Rule) is { } text ? $"({text})" : null,
        DateCondition date => DateText.Write(date),
        AttributeCondition { Operation: "defined" or "not_defined" } asked => $"{asked.Operation} {asked.Attribute}",
        AttributeCondition { Source: "" or "literal", Value: { } value } asked when IsPlain(value) =>
            string.Join(' ', new[] { asked.Attribute, asked.Operation, asked.Type, value }.Where(word => word != "")),
        _ => null,
    };

    private static bool IsPlain(string value) => value != "" && !value.Any(each => each is ' ' or '(' or ')');

    private static Rule? ReadAny(Queue<string> rest) => ReadList(rest, "or", ReadAll);

    private static Rule? ReadAll(Queue<string> rest) => ReadList(rest, "and", ReadOne);

    /// <summary>Parses one or more operands separated by <paramref name="word"/>. Returns null on an error.</summary>
    private static Rule? ReadList(Queue<string> rest, string word, Func<Queue<string>, Rule?> readPart)
    {
        var parts = new List<Rule>();
        while (true)
        {
            if (readPart(rest) is not { } part) return null;
            parts.Add(part);
            if (!rest.TryPeek(out var next) || next != word) break;
            rest.Dequeue();
        }
        return parts.Count == 1 ? parts[0] : Of(word == "or", [.. parts.Select(AsCondition)]);
    }

    /// <summary>Parses a rule in parentheses, a date condition or an attribute condition.</summary>
    private static Rule? ReadOne(Queue<string> rest)
    {
        if (!rest.TryDequeue(out var first)) return null;
        if (first == "(")
            return ReadAny(rest) is { } inner && rest.TryDequeue(out var end) && end == ")" ? inner : null;
        if (first is "date" or "date-spec")
            return DateText.Read(first, rest) is { } date ? Of(any: false, [date]) : null;
        if (first == ")" || !rest.TryDequeue(out var second) || second == ")") return null;
        if (first is "defined" or "not_defined")
            return Of(any: false, [new AttributeCondition(second, first, null, Type: "", Source: "")]);
        if (!Comparisons.Contains(second) || !rest.TryDequeue(out var value) || value == ")") return null;
        // A comparison is "ATTRIBUTE OPERATOR [TYPE] VALUE". A type name counts as the type only if a value follows.
        var type = "";
        if (rest.Count > 0 && Types.Contains(value) && rest.Peek() is not ("and" or "or" or ")"))
        {
            type = value;
            value = rest.Dequeue();
        }

        return Of(any: false, [new AttributeCondition(first, second, value, type, Source: "")]);
    }

    private static Condition AsCondition(Rule rule) =>
        rule.Conditions.Count == 1 ? rule.Conditions[0] : new NestedCondition(rule);

    private static Rule Of(bool any, IReadOnlyList<Condition> conditions) =>
        new(Id: "", any, Score: 0, ScoreAttribute: null, Role.Unknown, conditions);
}
