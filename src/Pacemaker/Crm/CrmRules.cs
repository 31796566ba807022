using System.Globalization;
using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>Parses scores and rules in the syntax of the crm shell.</summary>
/// <remarks>
/// A statement is consumed word by word. Each <c>Take…</c> method consumes the next word if it fits. Otherwise it
/// returns null or, if it was given a description of what is expected, throws. A "label" is a word that ends in a
/// colon, and a "pair" has the form <c>NAME=VALUE</c>.
/// </remarks>
internal static class CrmRules
{
    private static readonly string[] DateParts =
    [
        "years", "months", "weeks", "days", "hours", "minutes", "seconds", "monthdays", "weekdays", "yeardays",
        "yearsdays", "weekyears", "moon",
    ];

    /// <summary>
    /// Converts a label such as <c>inf:</c> to a CIB score. Returns null if the label is not a score.
    /// </summary>
    public static string? ParseScore(CibWord label) => label.Name.ToLowerInvariant() switch
    {
        "inf" or "+inf" or "infinity" or "+infinity" or "mandatory" => "INFINITY",
        "-inf" or "-infinity" => "-INFINITY",
        "advisory" => "0",
        var text => long.TryParse(text, CultureInfo.InvariantCulture, out _) ? text : null,
    };

    /// <summary>Consumes the next word if it is a score label, and returns the score. Otherwise returns null.</summary>
    public static string? TakeScore(this CibStatement words) =>
        words.TakeIf(word => word.IsLabel && ParseScore(word) is not null) is { } label ? ParseScore(label) : null;

    /// <summary>Parses all consecutive <c>rule</c> clauses, and adds them to the parent.</summary>
    public static void ParseRules(this CibStatement words, XElement parent)
    {
        while (words.TakeKeyword("rule") is { } keyword)
        {
            // Element creates an XML element for the word, and ParseOptions copies these options onto it, if present.
            var rule = words.ParseOptions(keyword.CreateElement("rule"), "$id", "$id-ref", "$role", "role");
            parent.Add(rule);
            // A reference to another rule has no score or expressions of its own.
            if (rule.Attribute("id-ref") is not null) continue;
            var score = words.TakeScore();
            // A label that is not a score names the node attribute that holds the score.
            if (score is null && words.TakeLabel() is { } label) rule.SetAttributeValue("score-attribute", label.Name);
            else rule.SetAttributeValue("score", score ?? "INFINITY");
            rule.Add(ParseExpression(words));
            // If a second expression follows, the next word is "and" or "or", and all later operators must match it.
            var firstOperator = words.Next?.Text;
            while (words.TakeKeyword("and", "or") is { } booleanOperator)
            {
                if (booleanOperator.Text != firstOperator)
                    throw booleanOperator.CreateFault("a rule cannot mix 'and' and 'or'; write two rules");
                if (firstOperator == "or") rule.SetAttributeValue("boolean-op", firstOperator);
                rule.Add(ParseExpression(words));
            }
        }
    }

    /// <summary>
    /// Parses <c>date ...</c>, <c>defined ATTRIBUTE</c>, <c>not_defined ATTRIBUTE</c> or
    /// <c>ATTRIBUTE [TYPE:]OPERATOR VALUE</c>.
    /// </summary>
    private static XElement ParseExpression(CibStatement words)
    {
        var firstWord = words.TakeName("an expression, such as '#uname eq NODE'");
        if (firstWord.IsKeyword("date")) return ParseDateExpression(firstWord, words);
        if (firstWord.IsKeyword("defined", "not_defined"))
            return firstWord.CreateElement(
                "expression", ("operation", firstWord.Text), ("attribute", words.TakeName("an attribute").Text));
        var comparison = words.TakeIf(IsComparison)?.Text.Split(':')
            ?? throw words.CreateSyntaxFault("lt, gt, lte, gte, eq or ne");
        var value = words.Take("a value").Text;

        // A value of the form param{NAME} or meta{NAME} refers to a parameter or meta-attribute of the resource. The
        // source is then "param" or "meta", and the operand is NAME.
        var valueSource = value.Split('{') is [("param" or "meta") and var prefix, [.., '}']] ? prefix : null;
        var operand = valueSource is null ? value : value[(valueSource.Length + 1)..^1];

        // The comparison is [OPERATOR] or [TYPE, OPERATOR].
        var valueType = comparison is [var type, _] ? type : null;
        return firstWord.CreateElement(
            "expression", ("operation", comparison[^1]), ("attribute", firstWord.Text), ("type", valueType),
            ("value-source", valueSource), ("value", operand));
    }

    /// <summary>Whether the word has the form <c>[TYPE:]OPERATOR</c>, such as <c>eq</c> or <c>number:gt</c>.</summary>
    private static bool IsComparison(CibWord word)
    {
        var parts = word.Text.Split(':');
        var hasValidType = parts is [_] or ["string" or "number" or "integer" or "version", _];
        return hasValidType && parts is [.., "lt" or "gt" or "lte" or "gte" or "eq" or "ne"];
    }

    private static XElement ParseDateExpression(CibWord keyword, CibStatement words)
    {
        var kind = words.TakeKeyword("lt", "gt", "in", "in_range", "spec", "date_spec")
            ?? throw words.CreateSyntaxFault("lt, gt, in or spec");
        var operation = kind.Text switch { "in" => "in_range", "spec" => "date_spec", var other => other };
        var date = keyword.CreateElement("date_expression", ("operation", operation));
        if (operation is "lt" or "gt")
        {
            // "Before a date" is a range with only an end, and "after a date" a range with only a start.
            date.SetAttributeValue(operation == "lt" ? "end" : "start", words.Take("a date").Value);
            return date;
        }

        // "start" and "end" are attributes of the expression. Parts such as "hours" go into a child element: the
        // duration of a range, or the date_spec of a recurring time.
        var datePartsElement = kind.CreateElement(operation == "in_range" ? "duration" : operation);
        while (words.TakePair([.. DateParts, "start", "end"]) is { } pair)
            pair.SetAsAttributeOn(pair.Name is "start" or "end" ? date : datePartsElement);

        // The expression always has the attribute "operation".
        var lacksStartAndEnd = date.Attributes().Count() == 1;
        if (datePartsElement.HasAttributes) date.Add(datePartsElement);
        else if (lacksStartAndEnd) throw words.CreateSyntaxFault("a date, such as start=2030-01-01 or hours=9-16");
        return date;
    }
}
