using System.Globalization;

namespace Ocf.Scenarios;

/// <summary>
/// A recursive descent parser for the condition language. From lowest to highest precedence: <c>implies</c>, <c>or</c>,
/// <c>and</c>, <c>not</c>, comparison.
/// </summary>
internal sealed class ConditionParser
{
    public const int MaxLength = 2000;

    private const int MaxDepth = 50;

    private static readonly string[] ComparisonOperators = ["==", "!=", "<=", ">=", "<", ">"];

    private static readonly string[] Keywords = ["and", "or", "implies", "not"];

    private readonly List<Token> _tokens;
    private int _next;
    private int _depth;

    private ConditionParser(List<Token> tokens) => _tokens = tokens;

    private Token Current => _tokens[_next];

    public static Syntax Parse(string text)
    {
        if (text.Length > MaxLength)
            throw new ConditionException(
                Codes.ConditionSyntax, at: 0, length: 1, $"a condition has at most {MaxLength} characters");
        var parser = new ConditionParser(ConditionLexer.Tokenize(text));
        var root = parser.ParseImplication();
        if (parser.Current.Kind != TokenKind.End)
            throw parser.CreateUnexpectedTokenError("'and', 'or', 'implies' or the end");
        return root;
    }

    private Syntax ParseImplication()
    {
        _depth++;
        if (_depth > MaxDepth)
            throw new ConditionException(Codes.ConditionSyntax, Current.At, length: 1, "this is nested too deeply");
        var left = ParseBinary("or", () => ParseBinary("and", ParseNegation));
        if (Current.Is("implies"))
        {
            var operatorToken = Advance();
            left = new BinarySyntax(
                operatorToken.At, operatorToken.Text.Length, operatorToken.Text, left, ParseImplication());
        }

        _depth--;
        return left;
    }

    /// <summary>Parses one or more operands that are joined by a left-associative operator.</summary>
    private Syntax ParseBinary(string keyword, Func<Syntax> parseOperand)
    {
        var left = parseOperand();
        while (Current.Is(keyword))
        {
            var operatorToken = Advance();
            left = new BinarySyntax(operatorToken.At, operatorToken.Text.Length, keyword, left, parseOperand());
        }

        return left;
    }

    private Syntax ParseNegation()
    {
        if (!Current.Is("not")) return ParseComparison();
        _depth++;
        if (_depth > MaxDepth)
            throw new ConditionException(Codes.ConditionSyntax, Current.At, length: 3, "this is nested too deeply");
        var operatorToken = Advance();
        var negated = new NotSyntax(operatorToken.At, operatorToken.Text.Length, ParseNegation());
        _depth--;
        return negated;
    }

    private Syntax ParseComparison()
    {
        var left = ParseOperand();
        if (Current.Kind != TokenKind.Symbol || !ComparisonOperators.Contains(Current.Text)) return left;
        var operatorToken = Advance();
        var compared =
            new BinarySyntax(operatorToken.At, operatorToken.Text.Length, operatorToken.Text, left, ParseOperand());
        if (Current.Kind == TokenKind.Symbol && ComparisonOperators.Contains(Current.Text))
            throw CreateUnexpectedTokenError("'and': a comparison has two sides");
        return compared;
    }

    private Syntax ParseOperand()
    {
        var token = Current;
        if (token.Kind == TokenKind.Number) return ParseNumber(Advance());
        if (token.Is("("))
        {
            Advance();
            var inner = ParseImplication();
            Expect(")");
            return inner;
        }

        if (token.Is("["))
        {
            Advance();
            var items = ParseItems("]");
            return new ListSyntax(token.At, GetPreviousTokenEnd() - token.At, items);
        }

        if (token.Kind != TokenKind.Name || Keywords.Contains(token.Text)) throw CreateUnexpectedTokenError("a value");
        Advance();
        if (!Current.Is("(")) return new NameSyntax(token.At, token.Text.Length, token.Text);
        Advance();
        var arguments = ParseItems(")");
        return new CallSyntax(token.At, GetPreviousTokenEnd() - token.At, token.Text, arguments);
    }

    /// <summary>Parses a comma-separated list, up to and including its closing bracket.</summary>
    private List<Syntax> ParseItems(string closingBracket)
    {
        var items = new List<Syntax>();
        if (Current.Is(closingBracket))
        {
            Advance();
            return items;
        }

        while (true)
        {
            items.Add(ParseImplication());
            if (Current.Is(","))
            {
                Advance();
                continue;
            }

            Expect(closingBracket);
            return items;
        }
    }

    private static NumberSyntax ParseNumber(Token token)
    {
        if (!int.TryParse(token.Text, NumberStyles.None, CultureInfo.InvariantCulture, out var value))
            throw new ConditionException(
                Codes.ConditionSyntax, token.At, token.Text.Length, $"{token.Text} is too large");
        return new NumberSyntax(token.At, token.Text.Length, value);
    }

    /// <summary>Where the token before the current one ended.</summary>
    private int GetPreviousTokenEnd() => _tokens[_next - 1].At + _tokens[_next - 1].Text.Length;

    private Token Advance() => _tokens[_next++];

    private void Expect(string symbol)
    {
        if (!Current.Is(symbol)) throw CreateUnexpectedTokenError($"'{symbol}'");
        Advance();
    }

    private ConditionException CreateUnexpectedTokenError(string expected) => new(
        Codes.ConditionSyntax,
        Current.At,
        Math.Max(1, Current.Text.Length),
        $"expected {expected} here, not {Current}");
}
