using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// Parses rules in the syntax of pcs(8) into elements of the CIB, Pacemaker's XML configuration. For example,
/// <c>#uname eq n1 and defined ping</c> becomes a <c>rule</c> element with two <c>expression</c> children.
/// </summary>
/// <remarks>
/// A <c>CibStatement</c> is a cursor over the words of a command, and its <c>Take…</c> methods consume words. A word's
/// <c>CreateElement</c> method creates an XML element with the given attributes.
/// </remarks>
internal static partial class PcsRules
{
    private const int MaxDepth = 16;

    /// <summary>Parses all remaining words as a rule. Since pcs 0.12 a rule is one quoted word.</summary>
    public static XElement TakeRule(this CibStatement command, CibWord keyword)
    {
        var remaining = command.TakeAll(_ => true);
        var tokens = remaining is [var whole] ? Split(whole) : remaining;
        var words = new CibStatement([keyword, .. tokens]);
        var parsed = ParseJoinedOperands(words, depth: 0);
        if (words.Next is not null) throw words.CreateSyntaxFault("'and' or 'or'");

        // Several operands are already joined in a rule element. A single expression must be wrapped in one.
        var isJoined = parsed.Name == "rule";
        var rule = isJoined ? parsed : keyword.CreateElement("rule");
        if (!isJoined) rule.Add(parsed);

        // A joined rule is created with the score 0. Remove that, because the caller sets the outermost rule's score.
        rule.SetAttributeValue("score", null);
        return rule;
    }

    /// <summary>
    /// Parses one expression: <c>date …</c>, <c>date-spec …</c>, <c>ATTRIBUTE COMPARISON [TYPE] VALUE</c>,
    /// <c>defined|not_defined ATTRIBUTE</c>, <c>op NAME [interval=…]</c> or <c>resource STANDARD:PROVIDER:TYPE</c>.
    /// </summary>
    public static XElement TakeExpression(this CibStatement words)
    {
        var first = words.TakeName("an expression, such as '#uname eq NODE'");
        if (first.IsKeyword("date")) return ParseDateExpression(first, words);
        if (first.IsKeyword("date-spec"))
        {
            var date = first.CreateElement("date_expression", ("operation", "date_spec"));
            words.ParseOptions(date.GetOrAddChild("date_spec"));
            return date;
        }

        if (words.TakeKeyword("lt", "gt", "lte", "gte", "eq", "ne") is { } comparison)
            return first.CreateElement(
                "expression", ("attribute", first.Text), ("operation", comparison.Text),
                ("type", words.TakeKeyword("string", "integer", "number", "version")?.Text),
                ("value", words.Take("a value").Text));
        if (!first.IsKeyword("defined", "not_defined", "op", "resource"))
            throw words.CreateSyntaxFault("lt, gt, lte, gte, eq or ne");
        var name = words.Take("a name").Text;
        if (first.IsKeyword("op"))
            return words.ParseOptions(first.CreateElement("op_expression", ("name", name)), "interval");
        var testsDefinition = first.IsKeyword("defined", "not_defined");
        if (testsDefinition) return first.CreateElement("expression", ("operation", first.Text), ("attribute", name));

        // What remains is 'resource'. An empty part of the agent's name matches any value.
        var parts = name.Split(':', 3).Select(part => part == "" ? null : part).ToList();
        if (parts is not [var standard, var provider, var type])
            throw first.CreateFault("write the agent as [STANDARD]:[PROVIDER]:[TYPE]");
        return first.CreateElement("rsc_expression", ("class", standard), ("provider", provider), ("type", type));
    }

    /// <summary>
    /// Parses operands joined by 'and' and 'or', from left to right. In pcs the two have the same precedence.
    /// </summary>
    private static XElement ParseJoinedOperands(CibStatement words, int depth)
    {
        var left = ParseOperand(words, depth);
        while (words.TakeKeyword("and", "or") is { } booleanOperator)
        {
            // If the operator differs from the previous one, everything so far becomes the first operand of a new rule.
            if (left.AttributeText("boolean-op") != booleanOperator.Text)
            {
                var outer = booleanOperator.CreateElement("rule", ("boolean-op", booleanOperator.Text), ("score", "0"));
                outer.Add(left);
                left = outer;
                depth++;
            }

            left.Add(ParseOperand(words, depth));
        }

        return left;
    }

    private static XElement ParseOperand(CibStatement words, int depth)
    {
        if (depth > MaxDepth) throw words.Keyword.CreateFault($"a rule may be nested {MaxDepth} deep");
        if (words.TakeKeyword("(") is null) return words.TakeExpression();
        var inner = ParseJoinedOperands(words, depth + 1);
        words.Require(")");
        return inner;
    }

    /// <summary>Parses <c>gt DATE</c>, <c>lt DATE</c> or <c>in_range [DATE] [to DATE|duration ...]</c>.</summary>
    private static XElement ParseDateExpression(CibWord keyword, CibStatement words)
    {
        var operation = words.Require("gt", "lt", "in_range").Text;
        var date = keyword.CreateElement("date_expression", ("operation", operation));

        // A range may leave out its start, and then continues with 'to'.
        if (words.Next?.IsKeyword("to") != true)
            date.SetAttributeValue(operation == "lt" ? "end" : "start", TakeDate(words));
        if (operation != "in_range" || words.TakeKeyword("to") is null) return date;
        if (words.TakeKeyword("duration") is null) date.SetAttributeValue("end", TakeDate(words));
        else words.ParseOptions(date.GetOrAddChild("duration"));
        return date;
    }

    /// <summary>
    /// Reads a date that may span several words, because pcs prints its time and offset without quotes.
    /// </summary>
    private static string TakeDate(CibStatement words) => string.Join(
        ' ', [words.Take("a date").Text, .. words.TakeAll(word => word.Text.Contains(':')).Select(word => word.Text)]);

    private static IEnumerable<CibWord> Split(CibWord whole) =>
        TokenPattern().Matches(whole.Text).Select(each => whole.WithText(each.Value.Trim('"', '\'')));

    /// <summary>Matches a quoted text, a parenthesis, or a plain word.</summary>
    [GeneratedRegex(""" "[^"]*" | '[^']*' | [()] | [^\s()]+ """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex TokenPattern();
}
