namespace Ocf.Scenarios;

internal enum TokenKind
{
    Name,
    Number,
    Symbol,
    End,
}

/// <summary>A token of the condition language. <paramref name="At"/> is its offset in the text.</summary>
internal readonly record struct Token(TokenKind Kind, int At, string Text)
{
    public bool Is(string text) => Kind is TokenKind.Name or TokenKind.Symbol && Text == text;

    public override string ToString() => Kind == TokenKind.End ? "the end" : $"'{Text}'";
}

/// <summary>The lexer: splits a condition into names, numbers and symbols.</summary>
internal static class ConditionLexer
{
    private static readonly string[] Symbols = ["==", "!=", "<=", ">=", "<", ">", "(", ")", "[", "]", ","];

    public static List<Token> Tokenize(string text)
    {
        var tokens = new List<Token>();
        var offset = 0;
        while (offset < text.Length)
        {
            if (char.IsWhiteSpace(text[offset]))
            {
                offset++;
                continue;
            }

            var token = ReadToken(text, offset);
            tokens.Add(token);
            offset += token.Text.Length;
        }

        tokens.Add(new Token(TokenKind.End, text.Length, Text: ""));
        return tokens;
    }

    private static Token ReadToken(string text, int offset)
    {
        foreach (var symbol in Symbols)
            if (text.AsSpan(offset).StartsWith(symbol))
                return new Token(TokenKind.Symbol, offset, symbol);
        var end = offset;
        while (end < text.Length && IsNameCharacter(text[end])) end++;
        if (end == offset) throw new ConditionException(
            Codes.ConditionSyntax, offset, length: 1, DescribeUnexpectedCharacter(text, offset));
        var word = text[offset..end];
        return new Token(word.All(char.IsAsciiDigit) ? TokenKind.Number : TokenKind.Name, offset, word);
    }

    private static bool IsNameCharacter(char character) =>
        char.IsAsciiLetterOrDigit(character) || character is '_' or '-' or '.' or '$';

    private static string DescribeUnexpectedCharacter(string text, int offset) => text[offset] switch
    {
        '=' => "'=' alone means nothing here; write == to compare",
        '!' => "'!' alone means nothing here; write not",
        '&' => "'&' means nothing here; write and",
        '|' => "'|' means nothing here; write or",
        '+' or '*' or '/' => $"'{text[offset]}' means nothing here: conditions compare, they do not calculate",
        _ => $"'{text[offset]}' means nothing here",
    };
}
