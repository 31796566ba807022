using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>Splits a shell script into commands. Their words keep their quotes, and redirections are dropped.</summary>
/// <remarks>
/// For example, <c>a 'x y' &gt;log &amp;&amp; b</c> gives two commands. The first has the words <c>a</c> and
/// <c>'x y'</c>. The second has the word <c>b</c>, and <c>&amp;&amp;</c> as its preceding operator.
/// </remarks>
internal static partial class ShellLexer
{
    /// <summary>Stands for "outside any <c>(( ))</c>". It is greater than any real depth of parentheses.</summary>
    private const int NotInArithmetic = int.MaxValue;

    /// <summary>The <c>UnquotedLength</c> (characters before the first quote) that marks a word as unquoted.</summary>
    private const int WhollyUnquoted = int.MaxValue;

    /// <summary>The pattern of a command substitution, with one level of parentheses inside.</summary>
    public const string Substitution = @"\$\((?>[^()]+|\([^()]*\))*\)|`[^`]*`";

    /// <summary>
    /// The pattern of a placeholder in commands copied from documentation, such as <c>&lt;node name&gt;</c>. It is kept
    /// as a word, although a shell would read two redirections. It must not end with a blank, or a blank and a digit,
    /// because <c>&lt;in &gt;out</c> and <c>&lt;in 2&gt;out</c> are real redirections.
    /// </summary>
    public const string Placeholder = @"<\w[\w\x20.-]*(?<!\x20\d?)>";

    /// <summary>
    /// Whether the word is a here-document, which the lexer appends as the last word of its command. Only such a word
    /// starts with a line break.
    /// </summary>
    public static bool IsHereDocument(CibWord word) => word.Text is ['\n', ..];

    /// <summary>Splits the script into its simple commands, in the order of the text.</summary>
    /// <exception cref="CibFault">A quote is not closed.</exception>
    public static List<ShellCommand> Read(string text)
    {
        var commands = new List<ShellCommand>();
        var currentCommand = new ShellCommand(Words: [], PrecedingOperator: "");
        var line = 1;
        var lineStart = 0;
        var redirection = ""; // The operator whose target is the next word, if any.
        var pendingDocument = default(PendingDocument); // The here-document that starts on the next line, if any.
        var depth = 0; // The number of open parentheses.
        var arithmeticDepth = NotInArithmetic; // The depth at which the current (( )) command opened.
        for (var offset = 0; offset < text.Length;)
        {
            var match = TokenPattern().Match(text, offset);
            var token = new CibWord(match.Value, line, offset - lineStart + 1, WhollyUnquoted);
            if (!match.Success) throw token.CreateFault("this quote is not closed, or the text ends with a backslash");
            var tokenEnd = offset + match.Length;
            if (match.Groups["redirection"].Success) redirection = match.Value;
            else if (match.Groups["word"].Success)
            {
                // A redirection's target is dropped, unless it is the delimiter of a here-document.
                if (redirection == "") currentCommand.Words.Add(token);
                else if (redirection is "<<" or "<<-") pendingDocument = CreatePendingDocument(token, currentCommand);

                redirection = "";
            }
            else if (match.Groups["end"].Success)
            {
                if (currentCommand.Words.Count > 0) commands.Add(currentCommand);
                depth = GetDepthAfter(token.Text, depth);

                // An arithmetic command, (( ... )), lasts until the depth falls below that of its first parenthesis.
                var opensArithmetic = token.Text == "(" && text.AsSpan(offset) is ['(', '(', ..];
                var isOutsideArithmetic = depth < arithmeticDepth;
                if (isOutsideArithmetic) arithmeticDepth = opensArithmetic ? depth : NotInArithmetic;
                // A line break right after an operator such as && must not replace it as the preceding operator.
                if (currentCommand.Words.Count > 0 || token.Text != "\n")
                    currentCommand = new ShellCommand(
                        Words: [], token.Text, IsInParentheses: depth > 0, IsArithmetic: depth >= arithmeticDepth);

                // A here-document begins after the line break. Attach it to its command, and continue after its end.
                if (token.Text == "\n" && pendingDocument is not null)
                {
                    var terminator = pendingDocument.EndPattern.Match(text, tokenEnd);
                    var body = CreateDocumentWord(token, text[offset..terminator.Index], pendingDocument.IsQuoted);
                    AttachDocument(body, pendingDocument.Command, commands);
                    tokenEnd = terminator.Index + terminator.Length;
                    pendingDocument = null;
                }

                redirection = "";
            }

            AdvanceTo(tokenEnd, text, ref offset, ref line, ref lineStart);
        }

        return currentCommand.Words.Count > 0 ? [.. commands, currentCommand] : commands;
    }

    private static PendingDocument CreatePendingDocument(CibWord delimiter, ShellCommand command)
    {
        var isQuoted = delimiter.Text[0] is '"' or '\'' or '\\';
        return new PendingDocument(CreateDocumentEndPattern(delimiter), isQuoted, command);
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
        lineBreak with { Text = body, UnquotedLength = isQuoted ? 0 : WhollyUnquoted };

    /// <summary>
    /// Appends a here-document to its command as a word, so that pcs commands in it get reported. If the command has no
    /// words, as in <c>(...) &lt;&lt;EOF</c>, the document goes to the last command that has some.
    /// </summary>
    private static void AttachDocument(CibWord body, ShellCommand command, List<ShellCommand> commands)
    {
        var owner = command.Words.Count > 0 ? command : commands.LastOrDefault();
        owner?.Words.Add(body);
    }

    /// <summary>
    /// If the line at <paramref name="commandIndex"/> opens a here-document, returns the index of the document's last
    /// line. Otherwise returns <paramref name="commandIndex"/>. In text that was copied from a terminal, the lines of
    /// the document begin with the prompt '&gt;'.
    /// </summary>
    public static int FindLastLineOfDocument(string[] lines, int commandIndex)
    {
        if (DocumentStartPattern().Match(lines[commandIndex]) is not { Success: true } start) return commandIndex;
        var delimiter = start.Groups["delimiter"].Value;
        var last = Array.FindIndex(lines, commandIndex + 1, line => line.Trim().TrimStart('>', ' ') == delimiter);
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

    /// <summary>Matches the redirection that opens a here-document, such as <c>&lt;&lt;'EOF'</c>.</summary>
    [GeneratedRegex("""(?<!<)<<-?\s*['"\\]?(?<delimiter>[A-Za-z_]\w*)['"]?\s*($|[|>;&])""")]
    private static partial Regex DocumentStartPattern();

    /// <summary>
    /// Matches one token: something to skip (blanks, a line continuation or a comment), a redirection, an operator that
    /// ends a command, or a word with its quotes and substitutions.
    /// </summary>
    /// <remarks>
    /// A word is a sequence of these parts, in the order of the pattern: a command substitution, a placeholder,
    /// <c>${variable}</c>, an array assignment <c>=(...)</c>, an escaped character, <c>'text'</c>, <c>$'text'</c>,
    /// <c>"text"</c>, or any character without a special meaning.
    /// </remarks>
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

    /// <summary>A here-document whose delimiter has been read, and whose text starts on the next line.</summary>
    /// <param name="EndPattern">Finds the line that ends the document.</param>
    /// <param name="IsQuoted">Whether the delimiter is quoted, so that the shell expands nothing in the text.</param>
    /// <param name="Command">The command that reads the document.</param>
    private sealed record PendingDocument(Regex EndPattern, bool IsQuoted, ShellCommand Command);
}

/// <summary>One simple command of a shell script.</summary>
/// <param name="PrecedingOperator">
/// The operator or line break that precedes the command, such as <c>|</c>. Empty at the start of the script.
/// </param>
/// <param name="IsArithmetic">Whether the command is between <c>((</c> and <c>))</c>.</param>
internal sealed record ShellCommand(
    List<CibWord> Words, string PrecedingOperator, bool IsInParentheses = false, bool IsArithmetic = false);
