using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>Splits a shell script into commands. Their words keep their quotes, and redirections are dropped.</summary>
internal static partial class ShellLexer
{
    /// <summary>The pattern of a command substitution, with one level of parentheses inside.</summary>
    public const string Substitution = @"\$\((?>[^()]+|\([^()]*\))*\)|`[^`]*`";

    /// <summary>
    /// The pattern of a placeholder in a guide, such as <c>&lt;node name&gt;</c>. A shell would read it as two
    /// redirections.
    /// </summary>
    public const string Placeholder = @"<\w[\w\x20.-]*(?<!\x20\d?)>";

    /// <summary>
    /// Whether the word is a here-document, which the lexer appends as the last word of its command. It counts as
    /// quoted if its delimiter is quoted.
    /// </summary>
    public static bool IsHereDocument(CibWord word) => word.Text is ['\n', ..];

    /// <exception cref="CibFault">A quote is not closed.</exception>
    public static List<ShellCommand> Read(string text)
    {
        var commands = new List<ShellCommand>();
        var current = new ShellCommand(Words: [], PrecedingOperator: "");
        var line = 1;
        var lineStart = 0;
        var redirection = ""; // The operator whose target is the next word, if any.
        var documentEnd = default(Regex); // Finds the end of the here-document that starts on the next line, if any.
        var depth = 0;
        var arithmeticDepth = int.MaxValue; // The depth at which the current arithmetic command opened, if any.
        var isDocumentQuoted = false;
        var documentCommand = current;
        for (var offset = 0; offset < text.Length;)
        {
            var match = TokenPattern().Match(text, offset);
            var word = new CibWord(match.Value, line, offset - lineStart + 1, int.MaxValue);
            if (!match.Success) throw word.Fault("this quote is not closed, or the text ends with a backslash");
            var end = offset + match.Length;
            if (match.Groups["redirection"].Success) redirection = match.Value;
            else if (match.Groups["word"].Success)
            {
                if (redirection == "") current.Words.Add(word);
                else if (redirection is "<<" or "<<-")
                {
                    documentEnd = CreateDocumentEndPattern(word);
                    isDocumentQuoted = word.Text[0] is '"' or '\'' or '\\';
                    documentCommand = current;
                }

                redirection = "";
            }
            else if (match.Groups["end"].Success)
            {
                if (current.Words.Count > 0) commands.Add(current);
                depth = GetDepthAfter(word.Text, depth);
                if (depth < arithmeticDepth)
                    arithmeticDepth = word.Text == "(" && text.AsSpan(offset) is ['(', '(', ..] ? depth : int.MaxValue;
                if (current.Words.Count > 0 || word.Text != "\n")
                    current = new ShellCommand(Words: [], word.Text, depth > 0, depth >= arithmeticDepth);
                if (word.Text == "\n" && documentEnd?.Match(text, end) is { } terminator)
                {
                    var body = CreateDocumentWord(word, text[offset..terminator.Index], isDocumentQuoted);
                    AttachDocument(body, documentCommand, commands);
                    end = terminator.Index + terminator.Length;
                    documentEnd = null;
                }

                redirection = "";
            }

            AdvanceTo(end, text, ref offset, ref line, ref lineStart);
        }

        return current.Words.Count > 0 ? [.. commands, current] : commands;
    }

    /// <summary>Moves the offset to <paramref name="end"/>, and counts the lines that it passes.</summary>
    private static void AdvanceTo(int end, string text, ref int offset, ref int line, ref int lineStart)
    {
        for (; offset < end; offset++)
            if (text[offset] == '\n')
            {
                line++;
                lineStart = offset + 1;
            }
    }

    private static CibWord CreateDocumentWord(CibWord lineBreak, string body, bool isQuoted) =>
        lineBreak with { Text = body, UnquotedLength = isQuoted ? 0 : int.MaxValue };

    /// <summary>Appends a here-document to its command as a word, so that pcs commands in it get reported.</summary>
    private static void AttachDocument(CibWord body, ShellCommand command, List<ShellCommand> commands)
    {
        var owner = command.Words.Count > 0 ? command : commands.LastOrDefault();
        owner?.Words.Add(body);
    }

    /// <summary>
    /// Returns the index of the line that ends the here-document which a command opens, or that of the command if it
    /// opens none. In the copy of a terminal the lines of the document begin with '&gt;'.
    /// </summary>
    public static int LastLineOfDocument(string[] lines, int command)
    {
        if (DocumentStartPattern().Match(lines[command]) is not { Success: true } start) return command;
        var delimiter = start.Groups["delimiter"].Value;
        var last = Array.FindIndex(lines, command + 1, line => line.Trim().TrimStart('>', ' ') == delimiter);
        return last < 0 ? lines.Length - 1 : last;
    }

    /// <summary>Returns the number of open parentheses after an operator.</summary>
    private static int GetDepthAfter(string token, int depth) => token switch
    {
        "(" => depth + 1,
        // The patterns of a 'case' close parentheses that were never opened.
        ")" => Math.Max(0, depth - 1),
        _ => depth,
    };

    /// <summary>Returns a pattern for the line that ends a here-document, or else the end of the text.</summary>
    private static Regex CreateDocumentEndPattern(CibWord delimiter) =>
        new($@"(?m)^[ \t]*{Regex.Escape(delimiter.Text.Trim('"', '\'', '\\'))}[ \t]*$|\z");

    [GeneratedRegex("""(?<!<)<<-?\s*['"\\]?(?<delimiter>[A-Za-z_]\w*)['"]?\s*($|[|>;&])""")]
    private static partial Regex DocumentStartPattern();

    /// <summary>
    /// Matches one token: something to skip (blanks, a line continuation or a comment), a redirection, an operator that
    /// ends a command, or a word with its quotes and substitutions.
    /// </summary>
    [GeneratedRegex(
        $$"""
        \G(?: [^\S\n]+ | \\\n | \#.*
        | (?!{{Placeholder}}) (?<redirection> <<[<-]? | [\d&]?(?:>>|[<>]&?) )
        | (?<end> && | \|\| | [\n;&|()] )
        | (?<word> (?> {{Substitution}} | {{Placeholder}} | \$\{[^}\n]*\} | =\([^()]*\) | \\[\s\S] | '[^']*'
            | \$'(?> \\[\s\S] | [^'\\] )*' | "(?> \\[\s\S] | {{Substitution}} | [^"\\] )*" | [^\s;&|<>()'"`\\] )+ ) )
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex TokenPattern();
}

/// <summary>One simple command of a shell script.</summary>
/// <param name="PrecedingOperator">The operator that precedes the command.</param>
/// <param name="IsArithmetic">Whether the command is between <c>((</c> and <c>))</c>.</param>
internal sealed record ShellCommand(
    List<CibWord> Words, string PrecedingOperator, bool IsInParentheses = false, bool IsArithmetic = false);
