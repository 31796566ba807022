namespace Ocf.Resources.Scheduling;

/// <summary>
/// Parses and formats rules about node attributes and dates, in the syntax of <c>pcs constraint</c>: <c>pingd lt 1 or
/// date-spec hours=9-16</c>. Parentheses bind tightest, then <c>and</c>, then <c>or</c>.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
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
        var tokens = new Queue<string>(text.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        if (IsTooDeep(text)) return null;
        var rule = ParseOr(tokens);
        return tokens.Count == 0 ? rule : null;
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
        DateCondition date => DateConditionSyntax.Format(date),
        AttributeCondition { Operation: "defined" or "not_defined" } attribute =>
            $"{attribute.Operation} {attribute.Attribute}",
        // The syntax can express a comparison only with a literal value that is one word.
        AttributeCondition { Source: "" or "literal", Value: { } value } attribute when IsSingleWord(value) =>
            string.Join(' ',
                new[] { attribute.Attribute, attribute.Operation, attribute.Type, value }.Where(word => word != "")),
        _ => null,
    };

    private static bool IsSingleWord(string value) => value != "" && !value.Any(each => each is ' ' or '(' or ')');

    private static Rule? ParseOr(Queue<string> tokens) => ParseSeparatedList(tokens, "or", ParseAnd);

    private static Rule? ParseAnd(Queue<string> tokens) => ParseSeparatedList(tokens, "and", ParseTerm);

    /// <summary>
    /// Parses one or more operands separated by <paramref name="separator"/>. Returns null on an error.
    /// </summary>
    private static Rule? ParseSeparatedList(
        Queue<string> tokens, string separator, Func<Queue<string>, Rule?> parsePart)
    {
        var parts = new List<Rule>();
        while (true)
        {
            if (parsePart(tokens) is not { } part) return null;
            parts.Add(part);
            if (!tokens.TryPeek(out var next) || next != separator) break;
            tokens.Dequeue();
        }
        return parts.Count == 1 ? parts[0] : CreateRule(separator == "or", [.. parts.Select(AsCondition)]);
    }

    /// <summary>Parses a rule in parentheses, a date condition or an attribute condition.</summary>
    private static Rule? ParseTerm(Queue<string> tokens)
    {
        if (!tokens.TryDequeue(out var firstToken)) return null;
        if (firstToken == "(")
            return ParseOr(tokens) is { } inner && tokens.TryDequeue(out var end) && end == ")" ? inner : null;
        if (firstToken is "date" or "date-spec")
            return DateConditionSyntax.Parse(firstToken, tokens) is { } date ? CreateRule(isOr: false, [date]) : null;
        // What remains is "defined ATTRIBUTE", "not_defined ATTRIBUTE", or a comparison.
        if (firstToken == ")" || !tokens.TryDequeue(out var secondToken) || secondToken == ")") return null;
        if (firstToken is "defined" or "not_defined")
            return CreateRule(
                isOr: false, [new AttributeCondition(secondToken, firstToken, null, Type: "", Source: "")]);

        if (!Comparisons.Contains(secondToken) || !tokens.TryDequeue(out var value) || value == ")") return null;
        // A comparison is "ATTRIBUTE OPERATOR [TYPE] VALUE". A type name counts as the type only if a value follows.
        var type = "";
        if (tokens.Count > 0 && Types.Contains(value) && tokens.Peek() is not ("and" or "or" or ")"))
        {
            type = value;
            value = tokens.Dequeue();
        }

        return CreateRule(isOr: false, [new AttributeCondition(firstToken, secondToken, value, type, Source: "")]);
    }

    private static Condition AsCondition(Rule rule) =>
        rule.Conditions.Count == 1 ? rule.Conditions[0] : new NestedCondition(rule);

    private static Rule CreateRule(bool isOr, IReadOnlyList<Condition> conditions) =>
        new(Id: "", isOr, Score: 0, ScoreAttribute: null, Role.Unknown, conditions);
}
